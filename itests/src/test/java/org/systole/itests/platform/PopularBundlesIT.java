package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.NodeUnderTest.SOON;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs, updates and removes popular jars from Maven Central under a running service, and restarts the node after
 * each of these steps. A plug-in shows that they work by calling them.
 */
@Tag("extended")
@ExtendWith(SoftAssertionsExtension.class)
class PopularBundlesIT {
    /**
     * Way, group, artifact, symbolic name (if it is not the artifact), an earlier
     * release and the latest one. A library precedes its users. Those that need others go through {@code deploy/}.
     * No earlier Servlet API fits Jetty 2.
     */
    private static final List<Row> ROWS = """
            install org.apache.felix org.apache.felix.log - 1.3.0 1.3.2
            install org.apache.felix org.apache.felix.eventadmin - 1.6.2 1.6.4
            install org.apache.felix org.apache.felix.coordinator - 1.0.0 1.0.2
            install org.apache.felix org.apache.felix.metatype - 1.2.2 1.2.4
            install org.apache.felix org.apache.felix.gogo.runtime - 1.1.4 1.1.6
            deploy org.apache.felix org.apache.felix.gogo.command - 1.1.0 1.1.2
            refuse org.apache.felix org.apache.felix.gogo.shell - 1.1.2 1.1.4
            install org.owasp.encoder encoder org.owasp.encoder 1.5.1 1.6.0
            install org.apache.felix org.apache.felix.http.servlet-api - 6.1.0 6.1.0
            deploy org.apache.felix org.apache.felix.http.jetty12 - 2.0.8 2.0.10
            deploy org.apache.felix org.apache.felix.inventory - 1.1.0 2.0.0
            deploy org.apache.felix org.apache.felix.webconsole - 5.0.18 5.1.0
            install ch.qos.logback logback-core ch.qos.logback.core 1.6.9 1.6.10
            deploy ch.qos.logback logback-classic ch.qos.logback.classic 1.6.9 1.6.10
            install org.apache.kafka kafka-clients org.apache.kafka 4.3.2 4.4.0
            install org.apache.commons commons-lang3 org.apache.commons.lang3 3.21.0 3.22.0
            install com.google.code.gson gson com.google.gson 2.14.0 2.15.0
            install org.postgresql postgresql org.postgresql.jdbc 42.7.14 42.7.15
            install jakarta.json jakarta.json-api - 2.1.2 2.1.3
            deploy org.eclipse.parsson parsson org.eclipse.parsson 1.1.8 1.1.9
            deploy org.apache.httpcomponents.client5 httpclient5 org.apache.httpcomponents.client5.httpclient5 5.6.6 5.7
            deploy org.apache.httpcomponents.core5 httpcore5-h2 org.apache.httpcomponents.core5.httpcore5.h2 5.4.4 5.5.1
            deploy org.apache.httpcomponents.core5 httpcore5 org.apache.httpcomponents.core5.httpcore5 5.4.4 5.5.1
            """.lines().map(Row::parse).toList();

    /** The agent's daemon is a process of its own, which outlives the node. */
    private static final String AGENT = """
            @Component(property = ResourceAgent.TYPE + "=ocf:demo:Daemon")
            public class Sample implements ResourceAgent {
                public Metadata metadata() { return new Metadata("sample", List.of(), Map.of()); }
                public Result run(Request request) {
                    var file = java.nio.file.Path.of("%s");
                    try {
                        var daemon = java.nio.file.Files.exists(file)
                                ? ProcessHandle.of(Long.parseLong(java.nio.file.Files.readString(file)))
                                : Optional.<ProcessHandle>empty();
                        switch (request.operation()) {
                            case START -> java.nio.file.Files.writeString(
                                    file, "" + new ProcessBuilder("sleep", "1800").start().pid());
                            case STOP -> {
                                daemon.ifPresent(ProcessHandle::destroy);
                                java.nio.file.Files.deleteIfExists(file);
                            }
                            case MONITOR -> { return daemon.isPresent() ? Result.ok() : Result.notRunning("none"); }
                            default -> {}
                        }
                        return Result.ok();
                    } catch (java.io.IOException e) {
                        return Result.failed(e.toString());
                    }
                }
            }
            """;

    @TempDir
    Path work;

    @InjectSoftAssertions
    SoftAssertions softly;

    private NodeUnderTest node;
    private Path caller;
    private Optional<ProcessHandle> daemon = Optional.empty();

    private record Row(String way, String group, String artifact, String name, String earlier, String latest) {
        static Row parse(String line) {
            String[] it = line.split(" ", -1);
            return new Row(it[0], it[1], it[2], it[3].equals("-") ? it[2] : it[3], it[4], it[5]);
        }

        String coordinates(String version) {
            return group + ":" + artifact + ":" + version;
        }

        Path jar(String version) {
            return MavenJars.path(coordinates(version));
        }
    }

    @AfterEach
    void end() throws InterruptedException {
        if (node != null) {
            node.kill();
        }
        daemon.ifPresent(ProcessHandle::destroy);
    }

    @Test
    void eachWorksOrIsRefusedAndTheServiceKeepsItsProcess() throws Exception {
        MavenJars.fetch(
                ROWS.stream()
                        .flatMap(row -> Stream.of(row.coordinates(row.earlier()), row.coordinates(row.latest())))
                        .toList(),
                work);
        startService();

        installAll(Row::earlier);
        assertThatAllWork();
        restart();
        assertThatAllWork();

        Path settings = Files.writeString(
                work.resolve("systole.plugins.cfg"),
                "stop-first = org.apache.felix.http.jetty12, org.apache.felix.webconsole\n");
        systole("plugin", "install", settings.toString());
        installAll(Row::latest);
        assertThatAllWork();
        assertThatNoPlugInIsAProblem();
        restart();
        assertThatAllWork();

        for (Row row : ROWS.reversed()) {
            remove(row);
        }
        restart();
        assertThat(systole("plugin", "list").lines())
                .noneMatch(line -> ROWS.stream().anyMatch(row -> line.startsWith(row.name() + " ")));
        assertThat(node.terminate()).as(node.printed()).isZero();
        await().atMost(SOON).until(() -> !daemon.orElseThrow().isAlive());
    }

    private void startService() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        Path pid = work.resolve("pid");
        node = new NodeUnderTest(work);
        node.environment(
                "SYSTOLE_JAVA_OPTS", "-Dorg.apache.felix.http.host=127.0.0.1 -Dorg.osgi.service.http.port=" + port);
        node.configuration("""
                <primitive id="daemon" class="ocf" provider="demo" type="Daemon">
                  <operations><op id="daemon-m" name="monitor" interval="1s" timeout="20s"/></operations>
                </primitive>
                """);
        node.drop(new SampleBundles(work).of("daemon", "1.0.0", AGENT.formatted(pid), Map.of()), "daemon.jar");
        node.start();
        caller = buildCaller(port);
        await().atMost(SOON).until(() -> Files.exists(pid) && Files.size(pid) > 0);
        daemon = ProcessHandle.of(Long.parseLong(Files.readString(pid)));
    }

    private Path buildCaller(int port) throws IOException {
        String source;
        try (var stream = PopularBundlesIT.class.getResourceAsStream("/demo/PopularCalls.java.txt")) {
            source = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
        Stream<Path> libraries = Stream.concat(
                ROWS.stream().map(row -> row.jar(row.earlier())),
                Stream.of(Shipped.home().resolve("lib/slf4j-api.jar")));
        return new SampleBundles(work, libraries.toArray(Path[]::new))
                .of(
                        "caller",
                        "1.0.0",
                        source.replace("PORT", "" + port)
                                .replace("RESULT", work.resolve("result").toString()),
                        Map.of(
                                "Bundle-Activator", "demo.Sample",
                                "Import-Package", "org.osgi.framework",
                                "DynamicImport-Package", "*"));
    }

    private String systole(String... words) throws IOException, InterruptedException {
        NodeUnderTest.Ended ended = node.ask("systole", words);
        assertThat(ended.code()).as("%s: %s", List.of(words), ended.text()).isZero();
        return ended.text();
    }

    private void installAll(Function<Row, String> version) throws Exception {
        for (Row row : ROWS) {
            Path jar = row.jar(version.apply(row));
            switch (row.way()) {
                case "install" -> systole("plugin", "install", jar.toString());
                case "deploy" -> node.drop(jar, row.artifact() + ".jar");
                default -> {
                    NodeUnderTest.Ended refusal = node.ask("systole", "plugin", "install", jar.toString());
                    assertThat(refusal.code()).isNotZero();
                    assertThat(refusal.text()).contains("reads commands from standard input");
                }
            }
            if (!row.way().equals("refuse")) {
                awaitActive(row, jar);
            }
        }
        assertThatTheServiceIsUntouched();
    }

    private void awaitActive(Row row, Path jar) throws Exception {
        String checksum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar)));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(systole("plugin", "show", row.name()))
                        .containsPattern("(?m)^(?=.* active ).*" + checksum));
    }

    private void remove(Row row) throws Exception {
        switch (row.way()) {
            case "install" -> systole("plugin", "remove", row.name(), "--yes");
            case "deploy" -> node.remove(row.artifact() + ".jar");
            default -> {
                return;
            }
        }
        node.awaitPrinted("Removed " + row.name() + " ");
    }

    private void assertThatAllWork() throws IOException {
        Path result = work.resolve("result");
        node.drop(caller, "caller.jar");
        await().atMost(SOON).until(() -> Files.exists(result));
        softly.assertThat(Files.readAllLines(result)).hasSize(13).allMatch(line -> line.endsWith(" works"));
        Files.delete(result);
        long removals = removalsOfCaller();
        node.remove("caller.jar");
        await().atMost(SOON).until(() -> removalsOfCaller() > removals);
    }

    private long removalsOfCaller() throws IOException {
        try (Stream<String> log = Files.lines(node.base().resolve("var/log/systole.log"))) {
            return log.filter(line -> line.contains("Removed demo.caller")).count();
        }
    }

    private void restart() throws Exception {
        systole("maintenance", "on");
        assertThat(node.terminate()).as(node.printed()).isZero();
        assertThat(node.printed()).contains("leaving the cluster cleanly");
        node.start();
        node.awaitPrinted("n1 is online");
        await().atMost(SOON).untilAsserted(() -> systole("maintenance", "off"));
        systole("wait");
        assertThatTheServiceIsUntouched();
        assertThatNoPlugInIsAProblem();
    }

    private void assertThatNoPlugInIsAProblem() {
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(node.ask("systole", "status").text()).doesNotContain("plug-in", ".jar"));
    }

    private void assertThatTheServiceIsUntouched() throws IOException {
        assertThat(work.resolve("pid")).hasContent("" + daemon.orElseThrow().pid());
        assertThat(daemon.orElseThrow().isAlive()).isTrue();
    }
}
