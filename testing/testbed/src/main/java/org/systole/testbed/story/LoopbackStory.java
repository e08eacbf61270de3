package org.systole.testbed.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.systole.testbed.BedException;
import org.systole.testbed.loopback.LoopbackCluster;
import org.systole.testbed.loopback.ManagementPorts;

/** The failover demo on a loopback cluster. A client, the kernel and the power strip's log judge each failover. */
public final class LoopbackStory {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(100);

    private final LoopbackCluster cluster;
    private final Telling report;

    /** An instance of the daemon, as it describes itself to a client. */
    private record Instance(String node, long pid) {}

    public LoopbackStory(LoopbackCluster cluster, PrintStream out) {
        this.cluster = cluster;
        this.report = new Telling(out);
    }

    /** Returns the number of steps that were not observed. */
    public int play() throws IOException, InterruptedException {
        report.act("The nodes start, and one of them runs the daemon");
        if (step("running", "the client reaches " + cluster.serviceUrl(), () -> isReady(cluster))) {
            report.show(cluster.command("node1", "systole", "status").text());
            management();
            deployment();
            if (failover("freeze", "hangs, while its daemon keeps running") && failover("cut", "loses power")) {
                daemonCrash();
            }
        }
        report.act("Result of the daemon's file lock");
        report.check("exclusive", cluster.overlaps().isEmpty(), "the daemon never ran twice " + cluster.overlaps());
        if (report.missing() > 0) {
            report.show(cluster.logs());
        }
        return report.missing();
    }

    /** Whether the daemon responds, and every node reports that all are online. */
    static boolean isReady(LoopbackCluster cluster) {
        return instance(cluster).isPresent()
                && cluster.nodes().stream()
                        .allMatch(node -> StoryCluster.online(
                                        cluster.command(node, "crm_mon", "-1").output())
                                .containsAll(cluster.nodes()));
    }

    private void management() throws InterruptedException {
        report.act("The management interfaces of node1 respond");
        byte[] login = (LoopbackCluster.USER + ":" + cluster.createUser()).getBytes(UTF_8);
        Map<String, String> headers =
                Map.of("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        ManagementPorts ports = cluster.management("node1");
        String bean = ports.jolokiaUrl() + "read/org.systole:type=Quorum";
        step(
                "console",
                ports.consoleUrl(),
                () -> get(ports.consoleUrl(), Map.of()).contains("Systole"));
        step("jolokia", bean, () -> get(bean, headers).contains("\"status\":200"));
        step(
                "metrics",
                ports.metricsUrl(),
                () -> get(ports.metricsUrl(), Map.of()).contains("systole_quorum_margin"));
    }

    private void deployment() throws IOException, InterruptedException {
        report.act("A plug-in is copied into deploy/ of node1, and removed again");
        Path jar = cluster.directory().resolve("node1/deploy/notify-webhook.jar");
        BooleanSupplier active = () -> cluster.command("node1", "systole", "plugin", "list")
                .output()
                .lines()
                .anyMatch(line -> line.contains(" local ") && line.contains(" active"));
        Files.copy(cluster.directory().resolve("systole/plugins/notify-webhook.jar"), jar);
        step("deployed", "node1 has activated the copy", active);
        Files.delete(jar);
        step("removed", "node1 has deactivated the copy", () -> !active.getAsBoolean());
    }

    private boolean failover(String fault, String description) throws InterruptedException {
        String node = currentInstance().node();
        long fencings = cluster.fencings(node);
        report.act(node + " " + description);
        long start = System.nanoTime();
        cluster.control(fault, node);
        return step(
                        start,
                        "fence",
                        "the power strip has killed all processes of " + node,
                        () -> cluster.fencings(node) > fencings)
                && step(
                        start,
                        "client",
                        "another node responds to the client",
                        () -> instance(cluster)
                                .filter(now -> !now.node().equals(node))
                                .isPresent())
                && step(start, "rejoin", node + " is switched on again and rejoins", () -> isReady(cluster));
    }

    private void daemonCrash() throws InterruptedException {
        Instance before = currentInstance();
        report.act("The daemon is killed on " + before.node());
        ProcessHandle.of(before.pid()).ifPresent(ProcessHandle::destroyForcibly);
        step(
                "restart",
                "a new process responds to the client",
                () -> instance(cluster).filter(now -> now.pid() != before.pid()).isPresent());
    }

    private boolean step(String name, String text, BooleanSupplier condition) throws InterruptedException {
        return step(System.nanoTime(), name, text, condition);
    }

    private boolean step(long start, String name, String text, BooleanSupplier condition) throws InterruptedException {
        boolean observed = StoryCluster.await(LIMIT, POLL, condition);
        report.step(name, observed ? (System.nanoTime() - start) / 1e9 : Double.NaN, text);
        return observed;
    }

    private Instance currentInstance() {
        return instance(cluster)
                .orElseThrow(() -> new BedException("the daemon has stopped responding\n" + cluster.logs()));
    }

    private static Optional<Instance> instance(LoopbackCluster cluster) {
        String[] fields = get(cluster.serviceUrl(), Map.of()).strip().split(" ", -1);
        return fields.length == 2 ? Optional.of(new Instance(fields[0], Long.parseLong(fields[1]))) : Optional.empty();
    }

    /** Returns the response's body, or an empty string if the request fails. */
    private static String get(String url, Map<String, String> headers) {
        try {
            URLConnection connection = URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(10_000);
            connection.setReadTimeout(10_000);
            headers.forEach(connection::setRequestProperty);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), UTF_8);
            }
        } catch (IOException e) {
            return "";
        }
    }
}
