package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.NodeUnderTest.SOON;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exit code of a shutdown, and the log levels of a running node. */
@Tag("extended")
class NodeProcessIT {
    @TempDir
    Path work;

    private NodeUnderTest node;
    private Path service;

    @BeforeEach
    void startAService() throws Exception {
        service = work.resolve("hello");
        node = new NodeUnderTest(work);
        node.configuration("""
                <primitive id="hello" class="ocf" provider="demo" type="Hello">
                  <instance_attributes id="a"><nvpair id="a-file" name="file" value="%s"/></instance_attributes>
                </primitive>
                """.formatted(service));
        node.drop(new PlugInBuilder(work).hello("1.0.0"), "hello.jar");
        node.start();
        await().atMost(SOON).until(() -> Files.exists(service));
    }

    @AfterEach
    void end() throws InterruptedException {
        node.kill();
    }

    @Test
    void aShutdownWithoutTheNodesComponentDoesNotExitWithZero() throws Exception {
        String disable = """
                var runtime = context.getService(
                        context.getServiceReference(org.osgi.service.component.runtime.ServiceComponentRuntime.class));
                var core = context.getAllServiceReferences("org.systole.boot.Drainable", null)[0].getBundle();
                runtime.disableComponent(runtime.getComponentDescriptionDTO(core, "org.systole.core.node.SystoleNode"))
                        .getValue();
                """;
        Path framework = Shipped.home().resolve("bundle/10-framework");
        SampleBundles bundles = new SampleBundles(
                work,
                framework.resolve("org.osgi.service.component.jar"),
                framework.resolve("org.osgi.util.promise.jar"));
        node.drop(bundles.activator("console", "1.0.0", disable, ""), "console.jar");
        node.awaitPrinted("Deployed demo.console");

        assertThat(node.terminate()).as(node.printed()).isEqualTo(1);
        assertThat(node.printed()).contains("SY-1903");
        assertThat(service).exists();
    }

    @Test
    void aShutdownDuringTheStartStopsWhatAnEarlierProcessLeftRunning() throws Exception {
        assertThat(node.ask("systole", "wait").code()).isZero();
        node.kill();
        try (ServerSocket hold = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            hold.setSoTimeout((int) SOON.toMillis());
            String waits = "new java.net.Socket(\"127.0.0.1\", %d).getInputStream().read();";
            node.drop(
                    new SampleBundles(work).activator("slow", "1.0.0", waits.formatted(hold.getLocalPort()), ""),
                    "slow.jar");
            node.start();
            try (Socket activation = hold.accept()) {
                node.requestShutdown();
                node.awaitPrinted("Shutdown requested");
                activation.getOutputStream().write(0);
            }
        }

        assertThat(node.awaitEnd()).as(node.printed()).isZero();
        assertThat(service).as(node.printed()).doesNotExist();
    }

    @Test
    void aLogLevelChangesAtOnce() throws Exception {
        assertThat(level().text()).contains("ROOT INFO");
        assertThat(level("org.example", "loud").text()).contains("'loud' is not a log level");
        assertThat(level("debug").text()).contains("name the logger before the level");
        String logs = "org.slf4j.LoggerFactory.getLogger(\"org.example.Pager\").debug(\"a detail\");";

        assertThat(level("org.example", "debug").text()).contains("org.example on n1 is DEBUG until the node restarts");
        node.drop(
                new SampleBundles(work, Shipped.home().resolve("lib/slf4j-api.jar")).constructor("logs", "1.0.0", logs),
                "logs.jar");

        node.awaitPrinted("DEBUG Pager: a detail");
        assertThat(level("org.example.Pager").text()).isEqualTo("org.example.Pager DEBUG\n");
        assertThat(level("org.example", "default").text()).contains("is INFO.");
    }

    private NodeUnderTest.Ended level(String... operands) throws Exception {
        return node.ask(
                "systole", ("log level " + String.join(" ", operands)).strip().split(" ", -1));
    }
}
