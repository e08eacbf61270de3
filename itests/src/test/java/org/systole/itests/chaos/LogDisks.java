package org.systole.itests.chaos;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.systole.itests.cluster.FrozenDirectory;
import org.systole.itests.fixture.NodeMachine;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;

/** The disk of each node's replicated log, and a snapshot of each node's state. Thread-safe. */
final class LogDisks implements NodeMachine.Hooks, AutoCloseable {
    private static final String STATE = "/var/lib/systole/var";
    private static final String LOG = STATE + "/raft";
    private static final String FILLER = LOG + "/filler";
    private static final String SNAPSHOT = "/var/tmp/snapshot";

    private final Bed bed;
    private final Map<String, FrozenDirectory> frozen = new HashMap<>();
    private final Set<String> toRestore = ConcurrentHashMap.newKeySet();
    private final Set<String> toClean = ConcurrentHashMap.newKeySet();

    LogDisks(Bed bed) {
        this.bed = bed;
    }

    @Override
    public void afterBoot(String node, long pid1) throws IOException {
        FrozenDirectory.prepare(bed, node, pid1, LOG);
        NodeClocks.disableSharedMemory(pid1);
        if (toClean.contains(node)) {
            removeFiller(node);
        }
        if (toRestore.contains(node)) {
            restore(node);
            toRestore.remove(node);
        }
    }

    /** The kernel cannot kill a process that waits for a frozen file system. */
    @Override
    public void beforePowerCut(String node) {
        thaw(node);
    }

    void restoreAtNextBoot(String node) {
        toRestore.add(node);
    }

    /** The disk stays full through reboots, until {@link #clean}. */
    void fill(String node) {
        toClean.remove(node);
        run(node, "fallocate -l 1G %1$s; cat /dev/zero 2>&1 >>%1$s | grep -q 'No space left'".formatted(FILLER));
    }

    /** A node that is off or booting is cleaned when it has booted. */
    void clean(String node) {
        toClean.add(node);
        await().atMost(TestCluster.LIMIT).ignoreException(BedException.class).until(() -> {
            if (bed.pid1(node).isPresent()) {
                removeFiller(node);
            }
            return true;
        });
    }

    private void removeFiller(String node) {
        run(node, "mountpoint -q %s && rm -f %s".formatted(LOG, FILLER));
        toClean.remove(node);
    }

    synchronized void freeze(String node) throws IOException {
        if (!frozen.containsKey(node)) {
            frozen.put(node, FrozenDirectory.freeze(bed, node, LOG));
        }
    }

    synchronized void thaw(String node) {
        FrozenDirectory directory = frozen.remove(node);
        if (directory != null) {
            try {
                directory.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Copies the state of a running node, consistent as after a crash. */
    void snapshot(String node) throws IOException {
        freeze(node);
        try {
            // A temporary file outside the frozen file system can vanish during the copy.
            run(node, "copy() { rm -rf %2$s && cp -a %1$s %2$s; }; copy || copy || copy".formatted(STATE, SNAPSHOT));
        } finally {
            thaw(node);
        }
    }

    /** Replaces the state of a node on which Systole does not run. Its log files stay for the search. */
    private void restore(String node) {
        String clear = "find %1$s -mindepth 1 ! -path %2$s ! -path %1$s/log ! -path '%1$s/log/*' -delete";
        run(node, clear.formatted(STATE, LOG) + " && rm -rf %1$s/log && cp -a %1$s/. %2$s".formatted(SNAPSHOT, STATE));
    }

    private void run(String node, String script) {
        Programs.Ended ended = bed.exec(node, "sh", "-c", script);
        if (ended.exit() != 0) {
            throw new BedException(script + " on " + node + ": " + ended.text());
        }
    }

    @Override
    public void close() {
        bed.nodes().forEach(this::thaw);
    }
}
