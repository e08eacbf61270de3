package org.systole.testbed.bench;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.systole.testbed.BedException;
import org.systole.testbed.story.Failover;
import org.systole.testbed.story.StoryCluster;

/** Cuts the power of PVFS2 servers' nodes, with the loss of their page cache, and lets each node return. */
public record PowerCuts(StoryCluster cluster) {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(250);

    /**
     * One power cut.
     *
     * @param nanos when the node stopped, by {@link System#nanoTime}
     */
    public record Cut(String node, long nanos, Failover failover) {}

    /** Starts the cluster, and returns when files can be written. */
    public void start() throws InterruptedException {
        cluster.startAll();
        require("all servers run", () -> cluster.served().size() == cluster.groups());
        if (!cluster.files().awaitWritable(LIMIT)) {
            throw new BedException("no file can be written: " + cluster.files().write("probe", new byte[1]));
        }
    }

    /** Returns when the group's server responds on another node. */
    public Cut cut(int group) throws InterruptedException {
        String node = cluster.watcher().holder(cluster.address(group)).orElseThrow();
        long nanos = System.nanoTime();
        cluster.bed().powerCutDiscardingCache(node);
        Failover failover = Failover.observe(cluster, group, node, nanos, LIMIT)
                .orElseThrow(() -> new BedException("server" + group + " did not fail over from " + node));
        return new Cut(node, nanos, failover);
    }

    /** Starts Systole on the node when it has booted, as systemd would, and waits until it is a member. */
    public void rejoin(String node) throws InterruptedException {
        require(node + " has booted", () -> cluster.bed().pid1(node).isPresent());
        cluster.bed().startNode(node);
        require(
                node + " has joined",
                () -> StoryCluster.online(cluster.status(node)).size()
                        == cluster.bed().nodes().size());
    }

    public static void require(String what, BooleanSupplier condition) throws InterruptedException {
        if (!StoryCluster.await(LIMIT, POLL, condition)) {
            throw new BedException("timed out waiting until " + what);
        }
    }

    /** Runs a script on the node of each server, in the directory on which its disk is mounted. */
    public void onEachDisk(String script) {
        for (int group = 0; group < cluster.groups(); group++) {
            String node = cluster.watcher().holder(cluster.disk(group)).orElseThrow();
            var ended = cluster.bed().exec(LIMIT, node, "bash", "-ec", "cd /san/" + group + "; " + script);
            if (ended.exit() != 0) {
                throw new BedException(script + " failed on " + node + ": " + ended.text());
            }
        }
    }

    /** Makes the storage spaces like those of an earlier version, whose writes are cached. */
    public void cacheWrites() {
        var ended = cluster.bed()
                .exec("node1", "crm_attribute", "-t", "rsc_defaults", "-n", "pvfs2-accept-cached-writes", "-v", "true");
        if (ended.exit() != 0) {
            throw new BedException(ended.text());
        }
        onEachDisk("chattr -R -S data/*/bstreams; sync -f .");
    }
}
