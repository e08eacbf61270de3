package org.systole.itests.acceptance;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.systole.itests.cluster.LinkCuts;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** The faults that scenarios are made of, and the start of their measurement. */
final class Incident {
    final TestCluster cluster;
    final LinkCuts links;
    private long start;
    private int earlierFencings;
    private Optional<String> forecastNode = Optional.empty();

    Incident(TestCluster cluster) {
        this.cluster = cluster;
        this.links = new LinkCuts(cluster.bed());
        startMeasuring();
    }

    String active() {
        return Role.ACTIVE.node(cluster.layout());
    }

    String standby() {
        return Role.STANDBY.node(cluster.layout());
    }

    String third() {
        return Role.THIRD.node(cluster.layout());
    }

    List<String> allBut(String node) {
        return cluster.members().stream().filter(other -> !other.equals(node)).toList();
    }

    /** Both directions between this node and all others. */
    BiPredicate<Integer, Integer> linksOf(String node) {
        int number = cluster.bed().number(node);
        return (from, to) -> from == number || to == number;
    }

    /** The steps so far were preparation. */
    void startMeasuring() {
        start = System.nanoTime();
        earlierFencings = cluster.fencings().size();
    }

    Duration longestOutage() {
        return cluster.longestOutage(start);
    }

    List<String> fencings() {
        return cluster.fencings().stream().skip(earlierFencings).toList();
    }

    /** Keeps the current faults in place. Their duration is an input of the scenario. */
    void lastFor(double seconds) {
        await().pollDelay(Duration.ofMillis(Math.round(seconds * 1000)))
                .forever()
                .until(() -> true);
    }

    /** Systole's status must first promise that this is survived. {@link #verifyForecast} checks on which node. */
    void cutPower(String node) {
        if (cluster.stack() instanceof SystoleStack) {
            String status = awaitForecast(node, "survived:");
            String current = cell(status, "ON");
            forecastNode = Optional.of(current.equals(node) ? cell(status, "NEXT-IF-LOST") : current);
        }
        cluster.cutPower(node);
    }

    /** The first word in this column of the service's row. */
    private static String cell(String status, String column) {
        int start = line(status, "RESOURCE ").indexOf(" " + column) + 1;
        return line(status, "service ").substring(start).split(" ", 2)[0];
    }

    private static String line(String text, String prefix) {
        return text.lines().filter(line -> line.startsWith(prefix)).findFirst().orElseThrow();
    }

    /** Systole's status must first say that this would not be survived, for this reason. */
    void cutPowerUnprotected(String node, String reason) {
        if (cluster.stack() instanceof SystoleStack) {
            awaitForecast(node, "not survived: .*" + reason);
        }
        cluster.cutPower(node);
    }

    private String awaitForecast(String node, String verdict) {
        return await().pollDelay(Duration.ZERO)
                .until(
                        () -> cluster.run(node, "systole status").output(),
                        Pattern.compile("LOSS +of [\\w ]*" + node + "[\\w ]* is " + verdict)
                                .asPredicate());
    }

    void verifyForecast() {
        if (forecastNode.isPresent()) {
            cluster.awaitService(forecastNode.get());
        }
    }

    /** The nodes cannot reach each other. The client and the power switch still reach them. */
    void cutAllLinks() {
        links.only((from, to) -> true);
    }

    void restoreLinks() {
        links.only((from, to) -> false);
    }

    void killDaemon(String node, String resource) {
        cluster.require(node, "kill -9 $(cat /run/" + resource + ".pid)");
    }

    /** The action fails until the node reboots. */
    void failAction(String node, String resource, String action) {
        cluster.require(node, "touch /run/" + resource + ".fail-" + action);
    }

    void signalSoftware(String node, String signal) {
        Programs.require(List.of(
                "kill",
                "-" + signal,
                String.valueOf(cluster.pid(node, cluster.stack().membershipProcess()))));
    }

    void exhaustDescriptors(String node, int seconds) {
        String pid = "--pid=" + cluster.pid(node, cluster.stack().executorProcess());
        String limit = Programs.require(List.of("prlimit", pid, "--nofile", "--noheadings", "--output=SOFT"))
                .strip();
        Programs.require(List.of("prlimit", pid, "--nofile=10:"));
        lastFor(seconds);
        // The node may have been fenced meanwhile.
        Programs.run(List.of("prlimit", pid, "--nofile=" + limit + ":"));
    }

    void awaitFencings(int count) {
        await("fencing " + count)
                .atMost(TestCluster.LIMIT)
                .until(() -> fencings().size() >= count);
    }
}
