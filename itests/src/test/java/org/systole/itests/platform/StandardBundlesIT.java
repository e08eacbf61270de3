package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.PlatformUnderTest.SOON;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.systole.boot.NodePlugins;

/** Config Admin, libraries, and well-known bundles as their projects release them. */
class StandardBundlesIT {
    private static final String GSON_CALL = "public Sample() { text = new com.google.gson.Gson().toJson(List.of(1)); }";
    private static final String REQUIRE = "configurationPolicy = ConfigurationPolicy.REQUIRE,";

    @RegisterExtension
    final PlatformUnderTest platform = new PlatformUnderTest();

    @TempDir
    Path work;

    private static Path released(String artifact) {
        return Path.of("target/third-party", artifact + ".jar").toAbsolutePath();
    }

    private void drop(String... artifacts) throws IOException {
        for (String artifact : artifacts) {
            platform.drop(released(artifact), artifact + ".jar");
        }
    }

    private void settings(String file, String text) throws IOException {
        platform.drop(Files.writeString(work.resolve("settings"), text), file);
    }

    @Test
    void aNewCopyOfAComponentGetsTheSettingsWhenTheyChange() throws IOException {
        String members = """
                @interface Settings { String room() default "lobby"; int retries() default 1; }
                private int calls;
                @Activate @Modified void set(Settings s) { text = s.room() + " " + s.retries() + " call " + ++calls; }
                """;
        settings("demo.Sample.cfg", "room = ops-secret\nretries = 3");
        platform.drop(new SampleBundles(work).notifier("chat", "1.0.0", "", members, Map.of()), "chat.jar");
        platform.awaitNotifier("chat", "ops-secret 3 call 1");
        try (Stream<Path> cache = Files.walk(platform.directory().resolve("cache"))) {
            assertThat(cache).noneMatch(file -> file.toString().endsWith(".config"));
        }

        settings("demo.Sample.cfg", "room = night");
        platform.awaitNotifier("chat", "night 1 call 1");

        platform.remove("demo.Sample.cfg");
        platform.awaitNotifier("chat", "lobby 1 call 1");
        assertThat(platform.problems()).isEmpty();
    }

    @Test
    @Tag("slow")
    void missingAndWrongSettingsAreProblemsUntilTheyAreCorrected() throws IOException {
        String members = "@Activate public Sample(Map<String, String> s) {"
                + " text = \"port \" + Integer.parseInt(s.get(\"port\")); }";
        SampleBundles bundles = new SampleBundles(work);
        platform.drop(bundles.notifier("chat", "1.0.0", REQUIRE, members, Map.of()), "chat.jar");
        platform.awaitProblem("chat.jar", "waits for its settings in deploy/demo.Sample.cfg");

        settings("demo.Sample.cfg", "port=x");
        platform.awaitProblem("deploy/demo.Sample.cfg is refused", "NumberFormatException");

        settings("demo.Sample.cfg", "port=80");
        platform.awaitNotifier("chat", "port 80");
        platform.awaitNoProblem();
    }

    @Test
    @Tag("slow")
    void clusterSettingsThatAComponentRejectsAreRefusedAndThePreviousOnesStay() throws Exception {
        String members = "@Activate public Sample(Map<String, String> s) {"
                + " text = \"port \" + Integer.parseInt(s.getOrDefault(\"port\", \"25\")); }";
        platform.drop(new SampleBundles(work).notifier("chat", "1.0.0", "", members, Map.of()), "chat.jar");
        platform.awaitNotifier("chat", "port 25");

        assertThat(install("demo.Sample.cfg", "port=x").message()).contains("refused", "NumberFormatException");
        platform.awaitNotifier("chat", "port 25");
        assertThat(install("demo.Sample.cfg", "port=80").succeeded()).isTrue();
        platform.awaitNotifier("chat", "port 80");
        assertThat(install("demo.Sample.cfg", "port=y").succeeded()).isFalse();

        platform.awaitNotifier("chat", "port 80");
        platform.awaitNoProblem();
    }

    @Test
    @Tag("slow")
    void settingsThatNoPlugInReadsAreAProblemUntilOneDoes() throws Exception {
        assertThat(install("demo.Sample.cfg", "room=ops").succeeded()).isTrue();
        settings("login_pam.cfg", "viewers=staff");
        platform.awaitProblem("no active plug-in reads the settings demo.Sample.cfg");
        platform.awaitProblem("no active plug-in reads the settings login_pam.cfg");

        platform.drop(new SampleBundles(work).notifier("chat", "1.0.0"), "chat.jar");
        platform.remove("login_pam.cfg");

        platform.awaitNoProblem();
    }

    @Test
    @Tag("slow")
    void settingsWithAndWithoutAnInstanceNameAreNotCombined() throws Exception {
        String members = "@Activate public Sample(Map<String, String> s) {"
                + " text = \"port \" + Integer.parseInt(s.getOrDefault(\"port\", \"25\")); }";
        platform.drop(new SampleBundles(work).notifier("chat", "1.0.0", "", members, Map.of()), "chat.jar");
        platform.awaitNotifier("chat", "port 25");
        assertThat(install("demo.Sample.cfg", "port=80").succeeded()).isTrue();

        assertThat(install("demo.Sample~night.cfg", "port=x").message())
                .contains("refused", "demo.Sample.cfg and demo.Sample~night.cfg cannot be combined");

        settings("demo.Sample~day.cfg", "port=81");
        platform.awaitProblem("demo.Sample.cfg and demo.Sample~day.cfg cannot be combined");
        platform.remove("demo.Sample~day.cfg");
        platform.awaitNoProblem();

        platform.plugins().change(List.of(), List.of("demo.Sample.cfg"));
        assertThat(install("demo.Sample~night.cfg", "port=x").message()).contains("NumberFormatException");
        platform.awaitNotifier("chat", "port 25");
        assertThat(install("demo.Sample~night.cfg", "port=83").succeeded()).isTrue();
        platform.awaitNotifier("chat", "port 83");
    }

    private NodePlugins.Outcome install(String file, String text) throws IOException, InterruptedException {
        byte[] jar = platform.plugins().packageSettings(file, text.getBytes(StandardCharsets.UTF_8));
        return platform.plugins().change(List.of(Files.write(work.resolve("settings.jar"), jar)), List.of());
    }

    @Test
    @Tag("slow")
    void eachFactoryConfigurationCreatesAService() throws IOException {
        settings("demo.Sample~day.cfg", "org.systole.notify.type=day");
        settings("demo.Sample~night.cfg", "org.systole.notify.type=night");
        platform.drop(new SampleBundles(work).notifier("chat", "1.0.0", REQUIRE, "", Map.of()), "chat.jar");
        platform.awaitNotifier("day", "1.0.0");
        platform.awaitNotifier("night", "1.0.0");

        platform.remove("demo.Sample~day.cfg");

        await().atMost(SOON).until(() -> platform.notifier("day").isEmpty());
        assertThat(platform.notifier("night")).isPresent();
    }

    @Test
    @Tag("slow")
    void aLibraryIsEmbeddedOrDeployedAsABundle() throws IOException {
        SampleBundles bundles = new SampleBundles(work, released("gson"));
        Map<String, String> embed = Map.of(
                "-conditionalpackage", "com.google.gson.*", "Import-Package", "!com.google.errorprone.*,!sun.misc,*");
        platform.drop(bundles.notifier("embeds", "1.0.0", "", GSON_CALL, embed), "embeds.jar");
        platform.awaitNotifier("embeds", "[1]");

        platform.drop(bundles.notifier("imports", "1.0.0", "", GSON_CALL, Map.of()), "imports.jar");
        platform.awaitProblem("imports.jar", "it needs the package com.google.gson in version 2.");
        drop("gson");

        platform.awaitNotifier("imports", "[1]");
        platform.awaitNoProblem();
    }

    @Test
    @Tag("slow")
    void eventAdminDeliversEventsAndGogoExecutesCommands() throws IOException {
        SampleBundles bundles = new SampleBundles(
                work, released("org.apache.felix.eventadmin"), released("org.apache.felix.gogo.runtime"));
        String events = """
                @Activate public Sample(BundleContext context, @Reference org.osgi.service.event.EventAdmin admin) {
                    context.registerService(org.osgi.service.event.EventHandler.class, event -> text = event.getTopic(),
                            new Hashtable<>(Map.of("event.topics", "demo/*")));
                    admin.postEvent(new org.osgi.service.event.Event("demo/ping", Map.of()));
                }
                """;
        String commands = """
                @Reference org.apache.felix.service.command.CommandProcessor gogo;
                @Activate void run() throws Exception {
                    var out = new java.io.ByteArrayOutputStream();
                    var session = gogo.createSession(java.io.InputStream.nullInputStream(), out, out);
                    text = "" + (session.execute("felix:lb -s") + out.toString()).contains("demo.commands");
                    session.close();
                }
                """;
        drop("org.apache.felix.eventadmin", "org.apache.felix.gogo.runtime", "org.apache.felix.gogo.command");
        platform.drop(bundles.notifier("events", "1.0.0", "", events, Map.of()), "events.jar");
        platform.awaitNotifier("events", "demo/ping");
        await().atMost(SOON)
                .until(() -> platform.plugins().list().stream()
                        .allMatch(plugin -> plugin.state() == NodePlugins.State.ACTIVE));
        platform.drop(bundles.notifier("commands", "1.0.0", "", commands, Map.of()), "commands.jar");

        platform.awaitNotifier("commands", "true");
        assertThat(platform.problems()).isEmpty();
    }

    @Test
    void theGogoShellAriesJmxAndASecondConfigAdminAreRefusedWithTheReason() throws IOException {
        drop("org.apache.felix.gogo.shell", "org.apache.aries.util", "org.apache.aries.jmx.api");
        drop("org.apache.aries.jmx.core", "org.apache.aries.jmx.whiteboard");
        platform.drop(Shipped.home().resolve("bundle/10-framework/org.apache.felix.configadmin.jar"), "cm.jar");
        platform.drop(new SampleBundles(work).notifier("chat", "1.0.0"), "chat.jar");

        platform.awaitProblem("gogo.shell.jar", "is refused", "standard input");
        platform.awaitProblem("jmx.core.jar", "is refused", "audit trail");
        platform.awaitProblem("jmx.whiteboard.jar", "is refused", "MBeanServer");
        platform.awaitProblem("deploy/cm.jar", "is refused", "already part of the core");
        platform.awaitNotifier("chat", "1.0.0");
        assertThat(platform.notifier("email")).isPresent();
    }
}
