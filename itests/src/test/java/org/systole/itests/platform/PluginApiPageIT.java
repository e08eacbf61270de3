package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.page.Block;
import org.systole.itests.page.Page;
import org.systole.itests.page.Shell;

/** The example of docs/reference/plugin-api.md, built by plain Maven and used in a running node. */
class PluginApiPageIT {
    private static final Page PAGE = Page.of("reference/plugin-api.md");
    private static final String KEY = "replace-me";

    @TempDir
    Path work;

    private final List<String> posts = new CopyOnWriteArrayList<>();
    private HttpServer chat;
    private NodeUnderTest node;
    private Shell shell;
    private int jolokiaPort;
    private int metricsPort;

    @AfterEach
    void end() throws InterruptedException {
        if (node != null) {
            node.kill();
        }
        if (chat != null) {
            chat.stop(0);
        }
    }

    @Test
    void theDistributionHasTheTemplateTheSourcesAndTheJavadoc() throws IOException {
        assertThat(PAGE.files())
                .containsKey("pom.xml")
                .allSatisfy((name, text) -> assertThat(Shipped.home()
                                .resolve("share/notifier-template")
                                .resolve(name))
                        .hasContent(text));
        assertThat(entry("ha-api", "sources", "org/systole/api/notify/Notifier.java"))
                .contains("interface Notifier");
        assertThat(entry("ha-api", "javadoc", "org/systole/api/cluster/ClusterListener.html"))
                .contains("Each listener has its own thread");
        assertThat(entry("testkit", "sources", "org/systole/testkit/NotifierContract.java"))
                .contains("interface NotifierContract");
    }

    private static String entry(String artifact, String classifier, String name) throws IOException {
        String jar =
                "maven/org/systole/%1$s/%3$s/%1$s-%3$s-%2$s.jar".formatted(artifact, classifier, Shipped.version());
        try (FileSystem content = FileSystems.newFileSystem(Shipped.home().resolve(jar))) {
            return Files.readString(content.getPath(name));
        }
    }

    @Test
    @Tag("slow")
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void theExampleWorksAsThePageSays() throws Exception {
        start();
        List<Block> blocks = PAGE.blocks();
        shell.type(blocks.get(0).commands());
        node.awaitPrinted("chat is available");
        await().atMost(NodeUnderTest.SOON).until(() -> Files.exists(node.base().resolve("var/secret-names")));

        String printed = shell.type(blocks.get(1).commands()).text();
        assertThat(blocks.get(1).missing(printed)).as(printed).isEmpty();
        assertThat(posts)
                .contains(KEY + " {\"room\":\"operators\",\"sender\":\"Systole\","
                        + "\"text\":\"This is a test message from the cluster\",\"onlineNodes\":1}");
        await().atMost(NodeUnderTest.SOON).untilAsserted(() -> {
            assertThat(metrics()).containsPattern("(?m)^chat_messages_total [1-9]");
            assertThat(sentMessages()).containsPattern("\"value\":[1-9]");
        });
        shell.type(blocks.get(2).commands());
        node.awaitPrinted("Chat messages are sent as Storage cluster.");
        node.awaitPrinted("Removed chat-notifier "); // the copy with the previous settings
        shell.type("systole notify test chat");
        assertThat(posts).anyMatch(post -> post.contains("\"sender\":\"Storage cluster\""));
        shell.type("systole standby n1");
        await().atMost(NodeUnderTest.SOON)
                .untilAsserted(() -> assertThat(node.base().resolve("var/log/systole.log"))
                        .content()
                        .contains("ChangeLogger: n1 saw org.systole.node.changed: n1 changed from online to standby"));

        node.remove("chat-notifier.jar");
        await().atMost(NodeUnderTest.SOON).untilAsserted(() -> {
            assertThat(metrics()).contains("systole_quorum_margin").doesNotContain("chat_");
            assertThat(sentMessages()).contains("\"status\":404");
        });
        assertThat(node.printed()).doesNotContain("SY-203", KEY);
        theReportOfTheStoppedNodeHasNoKey();
    }

    private void theReportOfTheStoppedNodeHasNoKey() throws IOException, InterruptedException {
        node.terminate();
        shell.type("systole report --output report.tar.gz");
        assertThat(shell.type("tar -xzOf report.tar.gz").text())
                .contains("name=\"chat_key\" value=\"***\"")
                .doesNotContain(KEY);
    }

    private String metrics() throws IOException, InterruptedException {
        return shell.ask("curl -s http://127.0.0.1:" + metricsPort + "/metrics").text();
    }

    private String sentMessages() throws IOException, InterruptedException {
        return shell.ask("printf 'user = \"admin:%s\"' \"$(cat /var/lib/systole/var/admin.password)\" | curl -s -K -"
                        + " http://127.0.0.1:" + jolokiaPort
                        + "/jolokia/read/org.systole.plugin:type=Chat/SentMessages")
                .text();
    }

    private void start() throws Exception {
        chat = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        chat.createContext("/api/messages", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            posts.add(exchange.getRequestHeaders().getFirst("X-Api-Key") + " " + body);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        chat.start();
        node = new NodeUnderTest(work);
        node.configuration("");
        try (ServerSocket first = new ServerSocket(0);
                ServerSocket second = new ServerSocket(0)) {
            jolokiaPort = first.getLocalPort();
            metricsPort = second.getLocalPort();
        }
        Files.writeString(
                node.base().resolve("management.conf"),
                "jmx.port=0\nconsole.port=0\njolokia.port=" + jolokiaPort + "\nmetrics.port=" + metricsPort);
        node.start();
        node.awaitPrinted("n1 is online");
        shell = node.shell(
                Files.createDirectories(work.resolve("project")),
                Map.of(
                        "/opt/systole", Shipped.home().toString(),
                        "/var/lib/systole", node.base().toString(),
                        "chat.example.org", "127.0.0.1:" + chat.getAddress().getPort()));
        for (Map.Entry<String, String> file : PAGE.files().entrySet()) {
            shell.write(file.getKey(), file.getValue());
        }
        // Everything but Systole comes from this build's local repository, so that no network is needed.
        Path local =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        shell.write(
                "settings.xml",
                "<settings><mirrors><mirror><id>here</id><mirrorOf>*,!systole</mirrorOf><url>" + local.toUri()
                        + "</url></mirror></mirrors></settings>\n");
        shell.write(
                ".mvn/maven.config", "-B\n-s\nsettings.xml\n-Dmaven.repo.local=" + work.resolve("repository") + "\n");
    }
}
