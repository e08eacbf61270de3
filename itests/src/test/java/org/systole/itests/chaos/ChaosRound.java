package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.FaultInjector.Repair;
import org.systole.itests.chaos.FaultKind.Scope;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.story.StoryCluster;

/** Injects faults, breaks a server, requires recovery while the faults last, and repairs them. */
final class ChaosRound {
    /** For the monitor interval, the detection of a dead node, its fencing, and the start of a group. */
    private static final Duration BOUND = Duration.ofSeconds(45);

    /** For the reset of a node that stops feeding, and the wait that proves it. */
    private static final Duration WATCHDOG_ALLOWANCE = Duration.ofSeconds(40);

    /** For nodes to boot when the majority returns. */
    private static final Duration BOOT_ALLOWANCE = Duration.ofSeconds(45);

    /** Long enough for a wrong verdict about a node. */
    private static final Duration SHORTEST = Duration.ofSeconds(12);

    private final ChaosCluster cluster;
    private final StoryCluster story;
    private final Bed bed;
    private final List<Fault> faults;
    private final List<Repair> repairs = new ArrayList<>();
    private final List<Future<?>> timedRepairs = new ArrayList<>();

    /** The boot of each node whose fault lasts. Recovery includes the end of that boot. */
    private final Map<String, OptionalLong> faultyBoots = new TreeMap<>();

    /** The boots of two nodes whose link stays broken. Exactly one of them must end. */
    private final Map<String, OptionalLong> pairBoots = new TreeMap<>();

    ChaosRound(ChaosCluster cluster, List<Fault> faults) {
        this.cluster = cluster;
        this.story = cluster.story();
        this.bed = cluster.bed();
        this.faults = faults;
    }

    /** Whether a fencing of the node has a cause. */
    boolean mayFence(String node) {
        return (losesQuorum()
                        && bed.number(node) > ChaosSettings.workers(bed.nodes().size()))
                || faults.stream()
                        .anyMatch(fault -> fault.kind().scope() == Scope.NODE
                                && (fault.nodeName().equals(node) || splitsPair(fault)));
    }

    /** Isolating either of two nodes breaks the same link, and the one that runs less is fenced. */
    private boolean splitsPair(Fault fault) {
        return bed.nodes().size() == 2 && fault.kind() == FaultKind.ISOLATION;
    }

    private boolean losesQuorum() {
        return faults.stream().anyMatch(fault -> fault.kind().scope() == Scope.CLUSTER);
    }

    Duration bound() {
        Duration detection = faults.stream()
                .map(fault -> fault.kind().detection())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return BOUND.plus(detection)
                .plus(cluster.settings().fencing() != Fencing.POWER ? WATCHDOG_ALLOWANCE : Duration.ZERO)
                .plus(losesQuorum() ? BOOT_ALLOWANCE : Duration.ZERO);
    }

    /** Returns the time from the last fault, or from the return of the majority, until all servers answered. */
    Duration play(FaultInjector injector, Random random) throws IOException, InterruptedException, ExecutionException {
        for (Fault fault : faults) {
            cluster.tasks().after(offset(random), () -> inject(injector, fault)).get();
            if (fault.kind() == FaultKind.DISK_STALL || losesQuorum()) {
                awaitTimedRepairs();
            }
        }
        int group = random.nextInt(story.groups());
        boolean killDaemon = random.nextBoolean();
        cluster.tasks()
                .after(offset(random), () -> breakServer(group, killDaemon))
                .get();
        Duration recovery = awaitRecovery();
        awaitTimedRepairs();
        for (Repair repair : repairs) {
            repair.run();
        }
        return recovery;
    }

    /** The time between two faults of a round, so that one can strike while another is being handled. */
    private static Duration offset(Random random) {
        return Duration.ofMillis(random.nextInt(2000));
    }

    /** A short fault can strike after the first recovery, so the last moment without one counts. */
    private Duration awaitRecovery() throws InterruptedException {
        long start = System.nanoTime();
        AtomicLong lastOutage = new AtomicLong(start);
        boolean recovered = StoryCluster.await(bound(), Duration.ofMillis(100), () -> {
            long now = System.nanoTime();
            if (!isRecovered(start)) {
                lastOutage.set(now);
                return false;
            }
            return now - start > SHORTEST.toNanos();
        });
        assertThat(recovered)
                .withFailMessage(() -> "not recovered within %d s; served: %s, flag on %s%n%s"
                        .formatted(
                                bound().toSeconds(),
                                story.served(),
                                cluster.flag().holders(),
                                cluster.statuses()))
                .isTrue();
        return Duration.ofNanos(lastOutage.get() - start);
    }

    private void inject(FaultInjector injector, Fault fault) throws IOException {
        if (splitsPair(fault) && fault.length().isEmpty()) {
            bed.nodes().forEach(node -> pairBoots.put(node, bed.pid1(node)));
        } else if (fault.kind().scope() == Scope.NODE && fault.length().isEmpty()) {
            faultyBoots.put(fault.nodeName(), bed.pid1(fault.nodeName()));
        }
        Repair repair = injector.inject(fault);
        fault.length()
                .ifPresentOrElse(
                        length -> timedRepairs.add(cluster.tasks().after(length, repair::run)),
                        () -> repairs.add(repair));
    }

    private void awaitTimedRepairs() throws InterruptedException, ExecutionException {
        for (Future<?> repair : timedRepairs) {
            repair.get();
        }
    }

    private void breakServer(int group, boolean killDaemon) {
        String script = killDaemon
                ? "kill -9 $(cat /run/virtual" + (group + 1) + ".pvfs2.pid)"
                : "ip address flush to " + story.address(group) + "/32";
        story.watcher().holder(story.address(group)).ifPresent(node -> {
            try {
                bed.exec(node, "sh", "-c", script);
            } catch (BedException e) {
                assertThat(bed.pid1(node)).as(e.getMessage()).isEmpty();
            }
        });
    }

    private boolean isRecovered(long since) {
        List<String> flag = cluster.flag().holders();
        return flag.size() == 1
                && (pairBoots.isEmpty()
                        || pairBoots.entrySet().stream()
                                        .filter(boot -> boot.getValue().equals(bed.pid1(boot.getKey())))
                                        .count()
                                == 1)
                && faultyBoots.keySet().stream().allMatch(this::hasLostPower)
                && IntStream.range(0, story.groups())
                        .allMatch(group -> story.serving(group).isPresent()
                                && story.client()
                                        .latest(story.address(group))
                                        .filter(answer -> answer.asked() > since)
                                        .isPresent());
    }

    private boolean hasLostPower(String node) {
        return !bed.pid1(node).equals(faultyBoots.get(node));
    }
}
