package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.PlatformUnderTest.SOON;
import static org.systole.itests.platform.SampleBundles.HANG;
import static org.systole.itests.platform.SampleBundles.THROW;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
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
    void theServiceOfAHangingUpdateIsNeverUsedAndOtherBundlesDoNotWait() throws IOException {
        String outrank = "context.registerService(Notifier.class, this,"
                + " new Hashtable<>(Map.of(Notifier.TYPE, \"chat\", \"service.ranking\", 9)));";
        Path hanging = bundles.activator("chat", "2.0.0", outrank + WAIT, "");
        Path other = bundles.notifier("other", "1.0.0");
        deploy(bundles.notifier("chat", "1.0.0"), "1.0.0");

        platform.drop(hanging, "chat.jar");
        await().atMost(SOON).until(() -> platform.bundles("demo.chat").count() == 2);
        platform.drop(other, "other.jar");
        platform.awaitNotifier("other", "1.0.0");

        assertThat(platform.plugins().list())
                .extracting(NodePlugins.Plugin::state)
                .contains(NodePlugins.State.STARTING);
        assertThat(platform.notifier("chat")).contains("1.0.0");
        platform.awaitProblem("did not finish within 4 s", "demo.Sample.start");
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
