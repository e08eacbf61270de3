package org.systole.testbed.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.systole.testbed.BedException;
import org.systole.testbed.story.Pvfs2Programs;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;

/** What real PVFS2 clients see of four real servers: damaged files, stalls, and the cost of synchronous writes. */
public final class Pvfs2Benchmark {
    private static final int CUTS = 6;
    private static final int FILES = 1000;
    private static final int ROUNDS = 5;
    private static final int LARGE_MB = 64;
    private static final int SMALL_FILES = 100;

    private static final List<Map.Entry<String, String>> WRITE_MODES = List.of(
            Map.entry("cached", "chattr -R -S data/*/bstreams; mount -o remount,async \"$PWD\""),
            Map.entry("attribute", "chattr -R +S data/*/bstreams"),
            Map.entry("mount option", "chattr -R -S data/*/bstreams; mount -o remount,sync \"$PWD\""));

    private final StoryCluster cluster;
    private final PowerCuts cuts;
    private final Figures figures = new Figures();

    private Pvfs2Benchmark(StoryCluster cluster) {
        this.cluster = cluster;
        this.cuts = new PowerCuts(cluster);
    }

    /** Takes the parts to run. Exits with 1 if synchronous files are damaged, or cached ones are not. */
    public static void main(String[] parts) throws InterruptedException, IOException {
        Pvfs2Programs programs = Pvfs2Programs.installedOrStandIn(Workspace.find());
        System.out.println(programs.description());
        if (!programs.isReal()) {
            System.err.println(
                    "This benchmark needs OrangeFS with pvfs2fuse; install it, or set " + Pvfs2Programs.HOME);
            System.exit(2);
        }
        boolean asExpected = true;
        for (String part : parts) {
            try (StoryCluster cluster =
                    StoryCluster.create("bench/pvfs2-" + part, 5, "cib-pvfs2.xml", List.of(), programs)) {
                asExpected &= new Pvfs2Benchmark(cluster).run(part);
            }
        }
        System.exit(asExpected ? 0 : 1);
    }

    private boolean run(String part) throws InterruptedException, IOException {
        cuts.start();
        boolean asExpected = true;
        switch (part) {
            case "files" -> asExpected = countDamagedFiles("synchronous") == 0;
            case "cached-files" -> {
                cuts.cacheWrites();
                asExpected = countDamagedFiles("cached") > 0;
            }
            case "stall" -> measureStalls();
            case "outage" -> asExpected = new FileSystemOutages(cluster, figures).measure();
            case "cost" -> measureCost();
            default -> throw new BedException("unknown part " + part);
        }
        System.out.print(figures.table().isEmpty() ? "" : part + ": minimum / median / maximum\n" + figures.table());
        return asExpected && cluster.doublings().isEmpty();
    }

    private int countDamagedFiles(String mode) throws InterruptedException {
        try (WriteLoad load = new WriteLoad(cluster.files(), "file-")) {
            for (int cut = 1; cut <= CUTS + 1; cut++) {
                for (int due = FILES * cut / (CUTS + 1); load.acknowledged() < due; ) {
                    int before = load.acknowledged();
                    PowerCuts.require("a file is written", () -> load.acknowledged() > before);
                }
                if (cut <= CUTS) {
                    cuts.rejoin(cuts.cut(cut % cluster.groups()).node());
                }
            }
            List<String> damaged = load.damaged();
            System.out.printf(
                    "%s writes, %d power cuts: %d of %d acknowledged files are damaged; failed writes: %s%n",
                    mode, CUTS, damaged.size(), load.acknowledged(), load.errors());
            return damaged.size();
        }
    }

    private void measureStalls() throws InterruptedException, IOException {
        try (MountedClient client = new MountedClient(cluster, 0.1)) {
            for (int round = 0; round < 2 * cluster.groups(); round++) {
                int done = client.rounds().size();
                PowerCuts.require("the client writes", () -> client.rounds().size() > done + 10);
                PowerCuts.Cut cut = cuts.cut(round % cluster.groups());
                long back = cut.nanos() + (long) (cut.failover().daemon() * 1e9);
                PowerCuts.require("the client resumes", () -> client.rounds().higher(back) != null);
                long resumed = client.rounds().higher(back);
                figures.add("server back after the cut (s)", cut.failover().daemon());
                figures.add(
                        "stall of the client (s)", (resumed - client.rounds().lower(back)) / 1e9);
                figures.add("client resumes after the server (s)", (resumed - back) / 1e9);
                cuts.rejoin(cut.node());
            }
            System.out.println("errors of the mounted client: " + client.errors());
        }
    }

    private void measureCost() throws InterruptedException, IOException {
        byte[] large = new byte[LARGE_MB * 1_000_000];
        new Random(1).nextBytes(large);
        cuts.cacheWrites(); // or the agent would remount the disks
        for (int round = 0; round < ROUNDS; round++) {
            for (Map.Entry<String, String> mode : WRITE_MODES) {
                cuts.onEachDisk(mode.getValue() + "; sync -f .");
                long flushes = flushes();
                long start = System.nanoTime();
                if (cluster.files().write("large-" + start, large).exit() != 0) {
                    throw new BedException("cannot write a large file");
                }
                figures.add(mode.getKey() + ": large file (MB/s)", LARGE_MB * 1e9 / (System.nanoTime() - start));
                figures.add(mode.getKey() + ": flushes for each MB", (flushes() - flushes) / (double) LARGE_MB);
                measureSmallFiles(mode.getKey());
            }
        }
    }

    private void measureSmallFiles(String mode) throws InterruptedException, IOException {
        try (MountedClient client = new MountedClient(cluster, 0)) {
            PowerCuts.require("the client writes", () -> !client.rounds().isEmpty());
            int first = client.rounds().size();
            long flushes = flushes();
            long start = System.nanoTime();
            PowerCuts.require("the files are written", () -> client.rounds().size() >= first + SMALL_FILES);
            double files = client.rounds().size() - first;
            figures.add(mode + ": small files (1/s)", files * 1e9 / (System.nanoTime() - start));
            figures.add(mode + ": flushes for each small file", (flushes() - flushes) / files);
        }
    }

    /** The kernel's count for all disks. */
    private long flushes() throws IOException {
        long total = 0;
        for (String device : cluster.bed().disks().values()) {
            total += Long.parseLong(Files.readString(Path.of("/sys/dev/block", device, "stat"))
                    .strip()
                    .split("\\s+", -1)[15]);
        }
        return total;
    }
}
