package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.PlatformUnderTest.SOON;
import static org.systole.itests.platform.SampleBundles.HANG;
import static org.systole.itests.platform.SampleBundles.THROW;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;
import org.systole.boot.NodePlugins;

/** Which version the core uses when an update, or the version that it replaces, misbehaves. */
class FaultyUpdatesIT {
    private static final Duration LIMIT = Duration.ofSeconds(4);

    /** Waits until the thread is interrupted. */
    private static final String WAIT = "new java.util.concurrent.CountDownLatch(1).await();";

    @RegisterExtension
    final PlatformUnderTest platform = new PlatformUnderTest(LIMIT);

    @TempDir
    Path work;

    private SampleBundles bundles;

    @BeforeEach
    void prepare() {
        bundles = new SampleBundles(work);
    }

    private void deploy(Path jar, String version) throws IOException {
        platform.drop(jar, "chat.jar");
        platform.awaitNotifier("chat", version);
    }

    private void assertRejected(Path jar, String cause) throws IOException {
        platform.drop(jar, "chat.jar");
        platform.awaitProblem("deploy/chat.jar", "failed to start, so the previous version stays active", cause);
        assertThat(platform.notifier("chat")).contains("1.0.0");
        await().atMost(SOON).until(() -> platform.bundles("demo.chat").count() == 1);
    }

    @Test
    void theWorkingVersionStaysUntilAnUpdateWorks() throws IOException {
        deploy(bundles.notifier("chat", "1.0.0"), "1.0.0");

        assertRejected(bundles.constructor("chat", "2.0.0", THROW), "demo.Sample threw java.io.IOException: no lic");
        assertRejected(bundles.activator("chat", "3.0.0", THROW, ""), "active: java.io.IOException: no license file");
        assertRejected(
                bundles.notifier(
                        "chat",
                        "4.0.0",
                        "immediate = true,",
                        "@Activate void on() { throw new InternalError(\"x\"); }",
                        Map.of()),
                "threw java.lang.InternalError: x");
        assertRejected(
                bundles.notifier("chat", "5.0.0", "", "@Reference java.sql.Driver database;", Map.of()),
                "waits for the service java.sql.Driver");
        assertRejected(
                bundles.notifier(
                        "chat",
                        "6.0.0",
                        "",
                        "",
                        Map.of("Private-Package", "demo,org.systole.api.*", "Import-Package", "!*")),
                "private copy of org.systole.api.notify.Notifier");
        assertRejected(
                bundles.notifier("chat", "7.0.0", "", "", Map.of("Import-Package", "!org.systole.*,*")),
                "cannot be loaded: java.lang.ClassNotFoundException: org.systole.api.notify.Notifier");
        assertThat(platform.plugins().list())
                .filteredOn(plugin -> plugin.symbolicName().equals("demo.chat"))
                .extracting(plugin -> plugin.version() + " " + plugin.state() + " " + plugin.services())
                .containsExactly(
                        "1.0.0 ACTIVE " + List.of(new NodePlugins.Service("notifier", "chat")), "7.0.0 FAILED []");

        deploy(bundles.notifier("chat", "8.0.0"), "8.0.0");
        platform.awaitNoProblem();
    }

    @Test
    @Tag("slow")
    void theServiceOfAHangingUpdateIsNeverUsedAndOtherBundlesFollowAtItsLimit() throws IOException {
        String outrank = "context.registerService(Notifier.class, this,"
                + " new Hashtable<>(Map.of(Notifier.TYPE, \"chat\", \"service.ranking\", 9)));";
        Path hanging = bundles.activator("chat", "2.0.0", outrank + WAIT, "");
        Path other = bundles.notifier("other", "1.0.0");
        deploy(bundles.notifier("chat", "1.0.0"), "1.0.0");

        platform.drop(hanging, "chat.jar");
        await().atMost(SOON).until(() -> platform.bundles("demo.chat").count() == 2);
        platform.drop(other, "other.jar");

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(platform.plugins().list())
                        .extracting(NodePlugins.Plugin::state)
                        .contains(NodePlugins.State.STARTING));
        assertThat(platform.notifier("chat")).contains("1.0.0");
        platform.awaitProblem("did not finish within 4 s", "demo.Sample.start");
        platform.awaitNotifier("other", "1.0.0");
        await().atMost(SOON).until(() -> platform.bundles("demo.chat").count() == 1);
    }

    @Test
    @Tag("slow")
    void anUpdateTakesOverFromAVersionThatDoesNotStop() throws IOException {
        deploy(bundles.activator("chat", "1.0.0", "", HANG), "1.0.0");

        deploy(bundles.notifier("chat", "2.0.0"), "2.0.0");

        platform.awaitProblem("deploy/chat.jar (demo.chat 1.0.0) did not stop within 4 s");
        deploy(bundles.notifier("chat", "3.0.0"), "3.0.0");
    }

    @Test
    @Tag("slow")
    void aCallInProgressMayOutlastTheLimit() throws Exception {
        deploy(bundles.notifier("chat", "1.0.0"), "1.0.0");
        try (AutoCloseable call = platform.lease("Notifiers", "chat", SOON)) {
            assertThat(call).isNotNull();
            platform.remove("chat.jar");

            await().during(LIMIT.plusSeconds(2))
                    .atMost(SOON)
                    .until(() -> platform.bundle("demo.chat").isPresent()
                            && platform.problems().isEmpty());
        }
        await().atMost(SOON).until(() -> platform.bundle("demo.chat").isEmpty());
    }

    @Test
    @Tag("slow")
    void anAttemptToStopTheFrameworkFromAThreadIsReported() throws IOException {
        String later = "new Thread(() -> { try { context.getBundle(0).stop(); } catch (Exception e) { } }).start();";

        deploy(bundles.activator("chat", "1.0.0", later, ""), "1.0.0");

        platform.awaitProblem("deploy/chat.jar (demo.chat 1.0.0) tried to stop the OSGi framework");
        assertThat(platform.context().getBundle().getState()).isEqualTo(Bundle.ACTIVE);
    }

    @Test
    @Tag("slow")
    void aComponentThatWaitedForAServiceOfTheCoreDoesNotBlockTheCore() throws Exception {
        String ticker = "org.systole.api.process.Ticker";
        String reference = "@Reference " + ticker + " ticker;";
        String hangs = reference + " @Activate void on() throws Exception { " + WAIT + " }";
        platform.drop(bundles.notifier("hangs", "1.0.0", "immediate = true,", hangs, Map.of()), "hangs.jar");
        platform.drop(bundles.notifier("chat", "1.0.0", "", reference, Map.of()), "chat.jar");
        platform.awaitProblem(
                "hangs.jar", "is not fully active: component demo.Sample waits for the service " + ticker);
        platform.awaitProblem("chat.jar", "waits for the service");
        Bundle core = platform.bundle("org.systole.ha-core").orElseThrow();
        Class<?> type = core.loadClass(ticker);
        Object service = Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> method.invoke(this, args));

        await().atMost(SOON).until(() -> core.getBundleContext().registerService(ticker, service, null) != null);

        platform.awaitNotifier("chat", "1.0.0");
        platform.awaitProblem("hangs.jar", "did not finish its activation within 4 s");
        assertThat(platform.notifier("hangs")).isEmpty();
    }

    private Path settings(String name, String text) throws IOException {
        byte[] jar = platform.plugins().packageSettings(name, text.getBytes(StandardCharsets.UTF_8));
        return Files.write(Files.createTempFile(work, "settings", ""), jar);
    }

    private NodePlugins.Outcome install(Path... files) throws InterruptedException {
        return platform.plugins().change(List.of(files), List.of());
    }

    /** A notifier that says its version, what its library says, and its port. */
    private Path user(String version, Path library) {
        String members = """
                @Activate @Modified void set(Map<String, String> s) {
                    text = "%s " + demo.lib.Library.get() + " " + Integer.parseInt(s.get("port"));
                }
                """;
        return new SampleBundles(work, library).notifier("chat", version, "", members.formatted(version), Map.of());
    }

    /** The trial refuses a notifier that says "wrong" or the port 13, and records what the core uses meanwhile. */
    private List<String> observeTrials() {
        List<String> used = new CopyOnWriteArrayList<>();
        platform.plugins()
                .checkUpdatesWith(
                        (_, candidates) -> {
                            used.add(platform.notifier("chat").orElse("none"));
                            return candidates.values().stream()
                                    .map(Object::toString)
                                    .filter(text -> text.contains("wrong") || text.endsWith(" 13"))
                                    .findFirst()
                                    .map(text -> "it says " + text);
                        },
                        () -> true);
        return used;
    }

    @Test
    @Tag("slow")
    void faultySettingsLibrariesAndSetsChangeNothingNotEvenAfterARestart() throws Throwable {
        record Case(String cause, List<Path> files) {
            Case(String cause, Path... files) {
                this(cause, List.of(files));
            }
        }
        String cfg = "demo.Sample.cfg";
        Path first = bundles.library("1.0.0", "return \"one\";");
        Path major = bundles.library("2.0.0", "return \"two\";");
        Path second = user("2.0.0", major);
        assertThat(install(user("1.0.0", first), settings(cfg, "port=1"), first).succeeded())
                .isTrue();
        List<String> used = observeTrials();

        for (Case faulty : List.of(
                new Case("NumberFormatException", settings(cfg, "port=5s")),
                new Case("it says 1.0.0 one 13", settings(cfg, "port=13")),
                new Case("no license file", bundles.library("1.1.0", THROW + " return null;")),
                new Case("it says 1.0.0 wrong 1", bundles.library("1.2.0", "return \"wrong\";")),
                new Case("did not finish", bundles.library("1.3.0", "try {" + WAIT + "} finally { return null; }")),
                new Case("below 2.0.0, but this node has version 2.0.0", major),
                new Case("below 3.0.0, but this node has version 1.0.0", second),
                new Case("it says 2.0.0 two 13", major, second, settings(cfg, "port=13")),
                new Case("no license file", major, second, bundles.constructor("other", "1.0.0", THROW)))) {
            NodePlugins.Outcome outcome = install(faulty.files().toArray(Path[]::new));
            assertThat(outcome.message()).contains(faulty.cause());
            assertThat(outcome.succeeded()).isFalse();
            assertThat(platform.notifier("chat")).contains("1.0.0 one 1");
            assertThat(platform.problems()).isEmpty();
        }
        assertThat(used).hasSize(3).containsOnly("1.0.0 one 1");
        platform.restart(() -> {});
        assertThat(platform.notifier("chat")).contains("1.0.0 one 1");

        assertThat(install(second, settings(cfg, "port=2"), major).succeeded()).isTrue();
        platform.awaitNotifier("chat", "2.0.0 two 2");
        await().atMost(SOON).until(() -> platform.bundles("demo.lib").count() == 1);
        platform.restart(() -> {});
        assertThat(platform.notifier("chat")).contains("2.0.0 two 2");
    }

    @Test
    @Tag("slow")
    void localSettingsAreUsedOnlyAfterTheirTrialAlsoIfTheyChangedWhileTheNodeWasStopped() throws Throwable {
        Path cfg = platform.deploy().resolve("demo.Sample.cfg");
        Path library = bundles.library("1.0.0", "return \"one\";");
        Path user = user("1.0.0", library);
        platform.restart(() -> {
            platform.drop(user, "chat.jar");
            platform.drop(library, "z.jar");
            Files.writeString(cfg, "port=1");
        });
        assertThat(platform.notifier("chat")).contains("1.0.0 one 1");

        Files.writeString(cfg, "port=5s\n");
        platform.awaitProblem("deploy/demo.Sample.cfg is refused, so the previous version stays", "NumberFormat");
        platform.restart(() -> Files.writeString(cfg, "port=13"));
        assertThat(platform.notifier("chat")).contains("1.0.0 one 1");

        observeTrials();
        platform.awaitProblem("demo.Sample.cfg.refused", "it says 1.0.0 one 13");
        assertThat(cfg).hasContent("port=1");
        Files.writeString(cfg, "port=22");
        platform.awaitNotifier("chat", "1.0.0 one 22");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {true, false})
    void aBundleThatCannotRunTwiceIsStoppedFirstAndReturnsIfItsUpdateFails(boolean byHeader) throws Exception {
        String lock = work.resolve("lock").toString();
        String members = """
                private final java.io.File lock = new java.io.File("%s");
                @Activate void on() { if (!lock.mkdir()) throw new IllegalStateException("address in use"); }
                @Deactivate void off() { lock.delete(); }
                """.formatted(lock);
        Map<String, String> header = byHeader ? Map.of("Systole-Update", "stop-first") : Map.of();
        install(bundles.notifier("chat", "1.0.0", "", members, Map.of()));
        assertThat(install(bundles.notifier("chat", "2.0.0", "", members, Map.of()))
                        .message())
                .contains("address in use");
        if (!byHeader) {
            install(settings("systole.plugins.cfg", "stop-first = demo.other, demo.chat"));
        }
        List<String> used = observeTrials();

        assertThat(install(bundles.notifier("chat", "3.0.0.wrong", "", members, header))
                        .message())
                .contains("it says 3.0.0.wrong");
        assertThat(platform.notifier("chat")).contains("1.0.0");
        install(bundles.notifier("chat", "4.0.0", "", members, header));

        assertThat(platform.notifier("chat")).contains("4.0.0");
        assertThat(used).containsExactly("none", "none");
        assertThat(platform.problems()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aPlugInIsTriedWithTheNewVersionOfAServiceThatItUses() throws Exception {
        String supplier = """
                @Component public class Sample implements java.util.function.Supplier<String> {
                    private final String room;
                    @Activate public Sample(Map<String, String> s) { room = s.getOrDefault("room", "lobby"); }
                    public String get() { return room; }
                }
                """;
        String members = "@Reference(policyOption = ReferencePolicyOption.GREEDY)"
                + " void set(java.util.function.Supplier<String> room) { text = room.get(); }";
        install(
                bundles.notifier("chat", "1.0.0", "configurationPid = \"chat\",", members, Map.of()),
                bundles.of("rooms", "1.0.0", supplier, Map.of()));
        List<String> used = observeTrials();

        assertThat(install(settings("demo.Sample.cfg", "room=wrong\nservice.ranking=9"))
                        .message())
                .contains("it says wrong");
        install(settings("demo.Sample.cfg", "room=attic"));

        platform.awaitNotifier("chat", "attic");
        assertThat(used).containsExactly("lobby", "lobby");
    }

    @Test
    @Tag("slow")
    void aManagedServiceIsStoppedBeforeItCouldGetUntriedSettings() throws Exception {
        String source = """
                public class Sample implements BundleActivator, org.osgi.service.cm.ManagedService, Notifier {
                    private volatile String text = "";
                    public void start(BundleContext context) {
                        context.registerService(Notifier.class, this, new Hashtable<>(Map.of(Notifier.TYPE, "chat")));
                        context.registerService(org.osgi.service.cm.ManagedService.class, this,
                                new Hashtable<>(Map.of("service.pid", "chat")));
                    }
                    public void stop(BundleContext context) {}
                    public void updated(Dictionary<String, ?> s) { text = s == null ? "lobby" : "" + s.get("room"); }
                    public String toString() { return text; }
                    public List<ResourceAgent.Parameter> parameters() { return List.of(); }
                    public Delivery deliver(Request request) { return new Delivery.Delivered(); }
                }
                """;
        install(new SampleBundles(work, Shipped.home().resolve("bundle/10-framework/org.apache.felix.configadmin.jar"))
                .of("chat", "1.0.0", source, Map.of("Bundle-Activator", "demo.Sample")));
        List<String> used = observeTrials();

        assertThat(install(settings("chat.cfg", "room=wrong")).message()).contains("it says wrong");
        assertThat(platform.notifier("chat")).contains("lobby");
        install(settings("chat.cfg", "room=attic"));

        assertThat(platform.notifier("chat")).contains("attic");
        assertThat(used).containsExactly("none", "none");
    }

    @Test
    void aPlugInThatFailedForLackOfSpaceStartsWhenThereIsSpace() throws IOException {
        Path data = Files.createSymbolicLink(work.resolve("data"), Path.of("/dev/full"));
        String write = "java.nio.file.Files.writeString(java.nio.file.Path.of(\"" + data + "\"), \"x\");";
        platform.drop(bundles.constructor("chat", "1.0.0", write), "chat.jar");
        platform.awaitProblem("deploy/chat.jar", "No space left on device");

        Files.delete(data);

        platform.awaitNotifier("chat", "1.0.0");
        platform.awaitNoProblem();
    }
}
