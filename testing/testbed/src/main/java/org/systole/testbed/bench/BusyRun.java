package org.systole.testbed.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.watch.Operations;

/**
 * Five nodes on two networks, all called physical, beside fifty processes that want all the processor time there is.
 * Exit codes: 0 no node was given up, none was fenced, and no service was stopped or started; 1 one was; 2 this machine
 * cannot carry the cluster.
 */
public final class BusyRun {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private BusyRun() {}

    /** Arguments: for how many minutes (default 10), beside how many processes (default 50). */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        Optional<String> obstacle = Bed.obstacle();
        if (obstacle.isPresent()) {
            System.err.println("busy: " + obstacle.get());
            System.exit(2);
        }
        Duration time = Duration.ofMinutes(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10);
        int processes = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 50;
        int exit;
        try (StoryCluster cluster = StoryCluster.create("busy", "cib-pvfs2.xml", StoryCluster.TWO_NETWORKS)) {
            cluster.client().measurePrecisely();
            exit = run(cluster, time, processes);
        }
        System.exit(exit);
    }

    private static int run(StoryCluster cluster, Duration time, int processes)
            throws InterruptedException, IOException {
        cluster.startAll();
        if (!cluster.awaitAllServed(LIMIT)) {
            throw new BedException("not all servers answer; " + cluster.served());
        }
        cluster.bed().exec(LIMIT, "node1", "crm_resource", "--wait"); // a daemon answers before its start has ended
        int before = views(cluster).size();
        Operations operations = new Operations(cluster.bed());
        operations.news();
        String busy = "for i in $(seq " + processes + "); do (while :; do :; done) & done; sleep " + time.toSeconds()
                + "; cat /proc/loadavg; kill $(jobs -p)";
        Programs.Ended ended = cluster.bed().exec(time.plus(LIMIT), "node5", "bash", "-c", busy);
        if (ended.output().isBlank()) {
            throw new BedException("the busy processes ended before their time");
        }
        List<String> since = views(cluster);
        since.subList(0, before).clear();
        List<String> touched = operations.news().stream()
                .map(operation -> operation.name() + " " + operation.resource())
                .toList();
        boolean calm = since.isEmpty()
                && touched.isEmpty()
                && cluster.bed().powerEvents().isEmpty();
        System.out.printf(
                "%d minutes beside %d busy processes, load at the end %s%n",
                time.toMinutes(), processes, ended.output().strip());
        System.out.println(
                calm
                        ? "no node was given up, none was fenced, no service was stopped or started"
                        : "NOT calm: " + since + " " + cluster.bed().powerEvents() + " " + touched);
        return calm ? 0 : 1;
    }

    /** Every view that a node has had so far, and every verdict. */
    private static List<String> views(StoryCluster cluster) throws IOException {
        List<String> views = new ArrayList<>();
        for (String node : cluster.bed().nodes()) {
            Files.readAllLines(cluster.bed().nodeProcess(node).orElseThrow().console()).stream()
                    .filter(line -> line.contains("JGroupsMembership: ") || line.contains("SY-1101 "))
                    .forEach(views::add);
        }
        return views;
    }
}
