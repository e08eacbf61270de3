package org.systole.testbed.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** Compares the outage that the cluster records for the file system with the stall of a mounted client. */
final class FileSystemOutages {
    /** Of each kind. */
    private static final int EVENTS = Integer.getInteger("pvfs2.outages", 8);

    private static final Pattern DURATION = Pattern.compile("\"duration_ms\": *([0-9]+)");

    private final StoryCluster cluster;
    private final PowerCuts cuts;
    private final Figures figures;

    FileSystemOutages(StoryCluster cluster, Figures figures) {
        this.cluster = cluster;
        this.cuts = new PowerCuts(cluster);
        this.figures = figures;
    }

    /** Returns whether each event has left exactly one record. */
    boolean measure() throws InterruptedException, IOException {
        require("pvfs2 setup /etc/pvfs2/pvfs2-fs.conf");
        awaitHealthy();
        try (MountedClient client = new MountedClient(cluster, 0.1)) {
            for (int event = 0; event < 2 * EVENTS; event++) {
                measure(client, event / 2 % cluster.groups(), event % 2 == 0);
            }
            System.out.println("errors of the mounted client: " + client.errors());
        }
        return recorded().size() == 2 * EVENTS;
    }

    private void measure(MountedClient client, int group, boolean cutsPower) throws InterruptedException {
        int known = recorded().size();
        long from = awaitRoundAfter(client, System.nanoTime());
        if (cutsPower) {
            cuts.rejoin(cuts.cut(group).node());
        } else {
            require("resource move server" + group + " " + idleNode());
        }
        awaitHealthy();
        long to = awaitRoundAfter(client, System.nanoTime());
        double stall = client.rounds().subSet(from, false, to, true).stream()
                        .mapToLong(round -> round - client.rounds().lower(round))
                        .max()
                        .orElseThrow()
                / 1e9;
        double outage =
                recorded().stream().skip(known).mapToLong(Long::longValue).sum() / 1e3;
        String kind = cutsPower ? "power cut: " : "move: ";
        figures.add(kind + "recorded outage (s)", outage);
        figures.add(kind + "stall of the client (s)", stall);
        figures.add(kind + "stall minus outage (s)", stall - outage);
    }

    private static long awaitRoundAfter(MountedClient client, long nanos) throws InterruptedException {
        PowerCuts.require("the client writes", () -> client.rounds().higher(nanos) != null);
        return client.rounds().higher(nanos);
    }

    private String idleNode() {
        return cluster.bed().nodes().stream()
                .filter(node -> !cluster.served().containsValue(node))
                .findFirst()
                .orElseThrow();
    }

    /** In milliseconds, oldest first. */
    private List<Long> recorded() {
        return DURATION.matcher(require("availability pvfs2-fs --output-as json"))
                .results()
                .map(found -> Long.parseLong(found.group(1)))
                .toList();
    }

    private void awaitHealthy() throws InterruptedException {
        PowerCuts.require(
                "the cluster is HEALTHY", () -> systole("status").output().contains("HEALTHY"));
    }

    private Programs.Ended systole(String arguments) {
        return cluster.bed().exec(Duration.ofMinutes(2), "node1", ("systole " + arguments).split(" ", -1));
    }

    private String require(String arguments) {
        Programs.Ended ended = systole(arguments);
        if (ended.exit() != 0) {
            throw new BedException("systole " + arguments + ": " + ended.text());
        }
        return ended.output();
    }
}
