package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped notifiers and metrics in a running node, where each sees only what its bundle carries. */
class WatchedNodeIT {
    private static final int LONGEST_PACKET = 2000;

    private final List<String> posts = new CopyOnWriteArrayList<>();
    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private HttpServer hook;
    private NodeUnderTest node;

    @TempDir
    Path work;

    @BeforeEach
    void start() throws Exception {
        hook = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        hook.createContext("/", exchange -> {
            posts.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        hook.start();
        node = new NodeUnderTest(work);
        node.configuration("");
    }

    @AfterEach
    void end() throws InterruptedException {
        hook.stop(0);
        node.kill();
    }

    @Test
    void tellsWhoeverIsToBeTold() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, loopback)) {
            port = free.getLocalPort();
        }
        Files.writeString(
                node.base().resolve("management.conf"),
                "jolokia.port=0\njmx.port=0\nconsole.port=0\nmetrics.port=" + port + "\n");
        node.start();
        node.awaitPrinted("n1 is online");
        try (DatagramSocket station = new DatagramSocket(0, loopback)) {
            NodeUnderTest.Ended created =
                    node.ask("cibadmin", "-C", "-o", "alerts", "-X", alerts(station.getLocalPort()));
            assertThat(created.code()).as(created.text()).isZero();

            NodeUnderTest.Ended told = node.ask("systole", "notify", "test");

            assertThat(told.text())
                    .contains("room http://127.0.0.1")
                    .contains("nms 127.0.0.1")
                    .contains(": delivered");
            assertThat(told.code()).as(told.text()).isZero();
            assertThat(posts).anyMatch(post -> post.contains("This is a test message"));
            station.setSoTimeout((int) NodeUnderTest.SOON.toMillis());
            DatagramPacket trap = new DatagramPacket(new byte[LONGEST_PACKET], LONGEST_PACKET);
            do {
                station.receive(trap);
            } while (!new String(trap.getData(), 0, trap.getLength(), StandardCharsets.UTF_8).contains("test message"));
        }
        await().atMost(NodeUnderTest.SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(scraped(port)).contains("\nha_cluster_corosync_quorate 1.0\n"));
        assertThat(node.printed()).doesNotContain(" ERROR ");
    }

    private String alerts(int station) {
        return "<alerts><alert id=\"room\" path=\"webhook\"><recipient id=\"room-r\" value=\"http://127.0.0.1:"
                + hook.getAddress().getPort() + "/x\"/></alert><alert id=\"nms\" path=\"snmp\">"
                + "<instance_attributes id=\"nms-p\"><nvpair id=\"nms-c\" name=\"confirmed\" value=\"no\"/>"
                + "</instance_attributes><recipient id=\"nms-r\" value=\"127.0.0.1:" + station
                + "\"/></alert></alerts>";
    }

    private static String scraped(int port) throws IOException {
        try (var text =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
