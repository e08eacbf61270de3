package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.NodeUnderTest.SOON;
import static org.systole.itests.platform.SampleBundles.HANG;
import static org.systole.itests.platform.SampleBundles.THROW;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Misbehaving bundles in a real node that serves a client. */
class BadBundlesIT {
    private static final int LIMIT_SECONDS = 5;

    @TempDir
    Path work;

    private NodeUnderTest node;
    private SampleBundles bundles;
    private int port;

    /** A jar, the log message after which the next one is dropped, and the problem that the status shows at the end. */
    private record Case(String file, Path jar, String logged, String problem) {
        Case(String file, Path jar, String problem) {
            this(file, jar, problem, problem);
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        bundles = new SampleBundles(work);
        node = new NodeUnderTest(work);
        node.configuration("""
                <primitive id="counter" class="ocf" provider="demo" type="Counter">
                  <operations><op id="counter-m" name="monitor" interval="1s" timeout="20s"/></operations>
                </primitive>
                """);
        node.drop(bundles.counterAgent(port), "counter.jar");
    }

    @AfterEach
    void end() throws InterruptedException {
        node.kill();
    }

    private void useShortLimit() {
        node.environment("SYSTOLE_PLUGIN_LIMIT", String.valueOf(LIMIT_SECONDS));
    }

    private void startAndAwaitService() throws IOException {
        node.start();
        await().atMost(SOON).ignoreExceptions().until(() -> CounterClient.query(port) > 0);
    }

    private void awaitStatus(List<String> problems) {
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(node.ask("systole", "status").text().replaceAll("\\s+", " "))
                                .contains(problems));
    }

    private List<Case> cases() throws IOException {
        byte[] whole = Files.readAllBytes(bundles.notifier("cut", "1.0.0"));
        String leak = "new Thread(() -> { " + HANG + " }, \"poller\").start();";
        Map<String, String> futureApi = Map.of("Import-Package", "org.systole.api.notify;version=\"[9,10)\",*");
        return List.of(
                new Case(
                        "hangs.jar",
                        bundles.constructor("hangs", "1.0.0", HANG),
                        "",
                        "deploy/hangs.jar (demo.hangs 1.0.0) failed to start: its activation did not finish within "
                                + LIMIT_SECONDS + " s; it was in demo.Sample.<init>"),
                new Case(
                        "throws.jar",
                        bundles.constructor("throws", "1.0.0", THROW),
                        "deploy/throws.jar (demo.throws 1.0.0) failed to start: component demo.Sample threw"
                                + " java.io.IOException: no license file"),
                new Case(
                        "stops.jar",
                        bundles.activator("stops", "1.0.0", "context.getBundle(0).stop();", ""),
                        "deploy/stops.jar (demo.stops 1.0.0) failed to start: org.osgi.framework.BundleException: a"
                                + " plug-in must not stop the OSGi framework"),
                new Case(
                        "leaks.jar",
                        bundles.constructor("leaks", "1.0.0", leak),
                        "Deployed demo.leaks",
                        "deploy/leaks.jar (demo.leaks 1.0.0) was removed but left 1 thread running (poller)"),
                new Case(
                        "api.jar",
                        bundles.notifier("api", "1.0.0", "", "", futureApi),
                        "deploy/api.jar (demo.api 1.0.0) failed to start: it needs the package org.systole.api.notify"
                                + " in version 9.0.0 or later, below 10.0.0, but this node has version 1."),
                new Case(
                        "cut.jar",
                        Files.write(work.resolve("cut"), Arrays.copyOf(whole, whole.length / 2)),
                        "deploy/cut.jar is not used: it is not a jar file"));
    }

    @Test
    void eachBadBundleIsReportedAndTheClientNoticesNone() throws Exception {
        List<Case> cases = cases();
        Path good = bundles.notifier("good", "1.0.0");
        useShortLimit();
        startAndAwaitService();

        try (CounterClient client = new CounterClient(port)) {
            for (Case bad : cases) {
                node.drop(bad.jar(), bad.file());
                node.awaitPrinted(bad.logged());
            }
            node.remove("leaks.jar");
            node.drop(good, "good.jar");
            node.awaitPrinted("Notifier good is available");
            awaitStatus(cases.stream().map(Case::problem).toList());

            System.out.printf(
                    "longest gap: %d ms between answers, %d ms between monitors%n",
                    client.longestGapBetweenAnswers().toMillis(),
                    client.longestGapBetweenMonitors().toMillis());
            assertThat(client.failures()).isEmpty();
            assertThat(client.longestGapBetweenAnswers()).isLessThan(Duration.ofSeconds(2));
            assertThat(client.longestGapBetweenMonitors()).isLessThan(Duration.ofSeconds(LIMIT_SECONDS - 1));
        }
        assertThat(node.printed())
                .doesNotContain("stop counter", "Notifier hangs is", "Notifier throws is", "Notifier stops is");
    }

    @Test
    @Tag("slow")
    void aNodeStartsAndStopsWithABundleThatHangs() throws Exception {
        node.drop(bundles.activator("blocks", "1.0.0", HANG, ""), "blocks.jar");
        useShortLimit();

        startAndAwaitService();

        awaitStatus(List.of("deploy/blocks.jar (demo.blocks 1.0.0) failed to start: its activation did not finish"));
        assertThat(node.terminate()).isZero();
        assertThat(node.base().resolve("var/quarantine")).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void bundlesThatEndTheProcessDuringTheirActivationAreQuarantined() throws Exception {
        node.drop(bundles.constructor("halts", "1.0.0", "Runtime.getRuntime().halt(9);"), "halts.jar");
        node.start();
        assertThat(node.awaitEnd()).isEqualTo(9);

        startAndAwaitService();
        node.drop(bundles.constructor("exits", "1.0.0", "System.exit(0);"), "exits.jar");
        assertThat(node.awaitEnd()).isEqualTo(71);
        assertThat(node.printed()).contains("A plug-in called System.exit in demo.Sample.<init>", "stop counter");

        startAndAwaitService();
        awaitStatus(List.of(
                "deploy/halts.jar (demo.halts 1.0.0) is quarantined",
                "deploy/exits.jar (demo.exits 1.0.0) is quarantined"));
        node.drop(bundles.notifier("halts", "1.0.1"), "halts.jar");
        node.awaitPrinted("Notifier halts is available");
    }

    @Test
    @Tag("slow")
    void aNodeWhoseCoreWasStoppedExitsAndNamesThePlugIn() throws Exception {
        String stop = "context.getAllServiceReferences(\"org.systole.boot.Drainable\", null)[0].getBundle().stop();";
        Path jar = bundles.activator("core", "1.0.0", stop + HANG, "");
        startAndAwaitService();

        node.drop(jar, "core.jar");

        assertThat(node.awaitEnd()).isEqualTo(71);
        assertThat(node.printed()).contains("plug-in demo.core stopped the node's bundle org.systole.ha-core");
        assertThat(node.base().resolve("var/quarantine")).isNotEmptyDirectory();
    }

    @Test
    @Tag("slow")
    void aComponentOfARealNodeGetsItsSettingsAtTheStartAndWhenTheyChange() throws Exception {
        Path file = node.base().resolve("deploy/chat.cfg");
        Files.writeString(file, "room=first");
        String members = "@Activate @Modified void set(Map<String, Object> settings) {"
                + " System.out.println(\"room is \" + settings.get(\"room\")); }";
        node.drop(bundles.notifier("chat", "1.0.0", "configurationPid = \"chat\",", members, Map.of()), "chat.jar");
        startAndAwaitService();
        assertThat(node.printed()).containsOnlyOnce("room is").contains("room is first");

        Files.writeString(file, "room=second");

        node.awaitPrinted("Removed demo.chat");
        assertThat(node.printed()).containsOnlyOnce("room is second").doesNotContain("SY-1905", "SY-1912");
    }
}
