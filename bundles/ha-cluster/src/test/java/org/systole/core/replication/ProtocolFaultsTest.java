package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.replication.storage.LogStore;

/**
 * Runs the real Raft, election, membership and relay classes under faults while a client writes to every node that
 * believes it leads. The seed chooses the faults and their victims; the threads' interleaving differs between runs.
 */
class ProtocolFaultsTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int WRITES_PER_STEP = 15;

    @TempDir
    private Path base;

    private final RaftInvariants invariants = new RaftInvariants();
    private final List<FaultyNode> nodes = new ArrayList<>();
    private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger ticks = new AtomicInteger();
    private FaultyNetwork network;
    private Random random;

    private enum Fault {
        LOSS_AND_REORDERING,
        BROKEN_LINKS,
        ISOLATED_MINORITY,
        ONE_WAY_LOSS,
        HANGING_DISK,
        FAILING_DISK,
        POWER_CUT,
        POWER_CUT_OF_ALL
    }

    @Test
    @Tag("slow")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void everyFaultOnce() throws IOException {
        run(3, 1, Fault.values().length);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Tag("soak")
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void randomFaults(int size) throws IOException {
        run(size, Long.getLong("faults.seed", 2), Integer.getInteger("protocol.rounds", Fault.values().length));
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        network.heal();
        nodes.parallelStream().forEach(FaultyNode::stop);
        network.close();
    }

    private void run(int size, long seed, int rounds) throws IOException {
        start(size, seed);
        List<Fault> faults = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            if (faults.isEmpty()) {
                faults.addAll(List.of(Fault.values()));
                Collections.shuffle(faults, random);
            }
            Fault fault = faults.remove(0);
            System.out.printf("seed %d, %d nodes, round %d: %s%n", seed, size, round, fault);
            inject(fault);
            recover();
        }
        client.shutdown();
        await().atMost(LIMIT).until(client::isTerminated);
        await("all nodes have the same entries")
                .during(Duration.ofSeconds(1))
                .atMost(LIMIT)
                .until(() -> nodes.stream().map(FaultyNode::entries).distinct().count() == 1);
        invariants.assertComplete(nodes.get(0).entries());
        assertThat(invariants.terms()).as("terms with a leader").isGreaterThan(1);
        System.out.printf("%d entries acknowledged in %d terms%n", invariants.acknowledgedCount(), invariants.terms());
    }

    private void start(int size, long seed) throws IOException {
        random = new Random(seed * 31 + size);
        network = new FaultyNetwork(random.nextLong());
        try (TestCluster addresses = new TestCluster(base, size, LogStore.Limits.NORMAL)) {
            for (int number = 1; number <= size; number++) {
                nodes.add(new FaultyNode(
                        number, addresses.settings(new NodeId("n" + number)), random.nextLong(), network, invariants));
            }
        }
        var _ = client.scheduleWithFixedDelay(this::write, 0, 20, TimeUnit.MILLISECONDS);
        recover();
    }

    private void write() {
        int tick = ticks.incrementAndGet();
        nodes.stream().filter(FaultyNode::leads).forEach(node -> node.propose("e" + tick + "-n" + node.number));
    }

    /** A minority; two times in three the leader is in it. */
    private List<FaultyNode> victims() {
        List<FaultyNode> all = new ArrayList<>(nodes);
        Collections.shuffle(all, random);
        if (random.nextInt(3) > 0) {
            all.sort((a, b) -> Boolean.compare(b.leads(), a.leads()));
        }
        return all.subList(0, 1 + random.nextInt(nodes.size() / 2));
    }

    private void inject(Fault fault) throws IOException {
        List<FaultyNode> victims = victims();
        List<Integer> numbers = victims.stream().map(node -> node.number).toList();
        network.degrade(random.nextInt(2) * 0.02, random.nextInt(3) * 0.1);
        switch (fault) {
            case LOSS_AND_REORDERING -> network.degrade(0.1 + random.nextDouble() * 0.2, 0.3);
            case BROKEN_LINKS -> {
                // Everybody keeps the link to one node, so the cluster stays connected.
                int hub = 1 + random.nextInt(nodes.size());
                network.cut((from, to) -> from != hub && to != hub);
            }
            case ISOLATED_MINORITY -> network.cut((from, to) -> numbers.contains(from) != numbers.contains(to));
            case ONE_WAY_LOSS -> {
                boolean deaf = random.nextBoolean();
                network.cut((from, to) -> (deaf ? to : from).equals(numbers.get(0)));
            }
            case HANGING_DISK -> victims.forEach(node -> node.disk.freeze());
            case FAILING_DISK -> victims.forEach(node -> node.failDiskIn(random.nextInt(20)));
            case POWER_CUT -> cutPower(victims);
            case POWER_CUT_OF_ALL -> cutPower(nodes);
        }
        if (fault != Fault.POWER_CUT_OF_ALL) {
            awaitTicks(25 + random.nextInt(100));
            awaitProgress("a majority commits during " + fault + " of " + numbers);
        }
        if (fault == Fault.FAILING_DISK) {
            cutPower(victims);
        }
    }

    /** The disks stop first, in the middle of whatever they write. */
    private void cutPower(List<FaultyNode> victims) throws IOException {
        victims.forEach(node -> node.failDiskIn(random.nextInt(6)));
        awaitTicks(random.nextInt(4));
        for (FaultyNode node : victims) {
            node.cutPower();
        }
    }

    private void recover() throws IOException {
        network.heal();
        for (FaultyNode node : nodes) {
            node.disk.thaw();
            if (!node.isRunning()) {
                node.start();
            }
        }
        await("all nodes are in one view")
                .atMost(LIMIT)
                .until(() -> nodes.stream().allMatch(node -> node.viewSize() == nodes.size()));
        awaitProgress("the whole cluster commits");
        int length =
                nodes.stream().mapToInt(node -> node.entries().size()).max().orElseThrow();
        await("all nodes catch up").atMost(LIMIT).until(() -> {
            invariants.assertNoViolation();
            return nodes.stream().allMatch(node -> node.entries().size() >= length);
        });
    }

    private void awaitTicks(int count) {
        int end = ticks.get() + count;
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(5)).until(() -> ticks.get() >= end);
    }

    private void awaitProgress(String description) {
        int end = invariants.acknowledgedCount() + WRITES_PER_STEP;
        await(description).atMost(LIMIT).until(() -> {
            invariants.assertNoViolation();
            return invariants.acknowledgedCount() >= end;
        });
    }
}
