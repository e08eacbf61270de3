package org.systole.testbed.operator;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.watch.Operations;

/**
 * Says whether the kernels of the nodes have what the configuration wants, and whether the cluster did too much for it.
 */
final class Judge {
    private static final Duration CALM = Duration.ofSeconds(150);

    /** A coordinator that has nothing to do for so long does not mean to do anything. */
    private static final Duration GIVEN_UP = Duration.ofSeconds(20);

    /** Looking at five kernels is work for a machine that carries them. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration BUSY = Duration.ofMillis(1500);

    private final OperatedCluster cluster;
    private final Bed bed;
    private final Kernel kernel;
    private final Hands hands;
    private final Losses losses;
    private final Soundness soundness;
    private final Operations operations;

    Judge(OperatedCluster cluster, Kernel kernel, Hands hands, Losses losses) {
        this.cluster = cluster;
        this.bed = cluster.bed();
        this.kernel = kernel;
        this.hands = hands;
        this.losses = losses;
        this.soundness = new Soundness(cluster.supplies());
        this.operations = new Operations(bed);
    }

    /** Waits a moment for something that is not yet as configured; whether there was something. */
    boolean awaitBusy() throws InterruptedException {
        return StoryCluster.await(BUSY, PAUSE, () -> !differences().isEmpty());
    }

    private List<String> differences() {
        return Differences.between(Expected.of(hands.configuration(), soundness), kernel.look());
    }

    /**
     * Waits until the cluster has nothing left to do and the kernels agree with the configuration.
     *
     * @param after what was done last, for the message
     * @param done how many things were done since the cluster was calm
     * @param scope what they were done to
     * @throws Unexpected if they do not, or if more happened than had to
     */
    void awaitCalm(String after, int done, Scope scope) throws InterruptedException {
        long start = System.nanoTime();
        AtomicLong idleSince = new AtomicLong(Long.MAX_VALUE);
        boolean ended = StoryCluster.await(CALM, PAUSE, () -> {
            lookForHarm();
            boolean idle = hands.configuration().online().size() == bed.nodes().size() && isIdle();
            idleSince.set(idle ? Math.min(idleSince.get(), System.nanoTime()) : Long.MAX_VALUE);
            return idle && differences().isEmpty() || idle && System.nanoTime() - idleSince.get() > GIVEN_UP.toNanos();
        });
        lookForHarm();
        if (!ended || !differences().isEmpty()) {
            long seconds = (System.nanoTime() - start) / 1_000_000_000;
            throw new Unexpected("after " + after + ", " + seconds + " s later, the cluster "
                    + (ended ? "has nothing left to do" : "is still busy") + ":\n" + state());
        }
        lookForExcess(after, done, scope);
    }

    /** Whether the coordinator has nothing left to do. */
    private boolean isIdle() {
        return hands.coordinator()
                .map(node -> bed.command(Duration.ofSeconds(10), node, List.of("crm_resource", "--wait", "-T", "5"))
                                .exit()
                        == 0)
                .orElse(false);
    }

    /** What must never be, not even for a moment. */
    private void lookForHarm() {
        if (!cluster.watcher().doublings().isEmpty()) {
            throw new Unexpected("on two nodes at once: " + cluster.watcher().doublings() + "\n" + state());
        }
        if (losses.areExceeded()) {
            throw new Unexpected(
                    "a node was fenced although the test did not cut its power: " + losses.cuts() + "\n" + state());
        }
        for (String node : bed.nodes()) {
            Optional<NodeProcess> ended = bed.nodeProcess(node).filter(process -> !process.isAlive());
            if (ended.isPresent() && !losses.nodes().contains(node)) {
                throw new Unexpected("Systole ended by itself on " + node + " with "
                        + ended.get().exitValue() + "\n" + state());
            }
        }
    }

    /** What was done more often than needed, or to resources that nothing had happened to. */
    private void lookForExcess(String after, int done, Scope scope) {
        List<Operations.Operation> ended = operations.news();
        Configuration now = hands.configuration();
        List<String> tooMany = Restarts.tooMany(ended, done, now, soundness);
        List<Operations.Operation> beyond = scope.beyond(ended, now);
        if (!tooMany.isEmpty() || !beyond.isEmpty()) {
            throw new Unexpected("after " + after + ": " + tooMany + ", touched without a reason: " + beyond
                    + "\nall operations: " + ended);
        }
    }

    private String state() {
        Configuration now = hands.configuration();
        StringBuilder text = new StringBuilder();
        differences().forEach(line -> text.append("  " + line + "\n"));
        text.append("online: " + now.online() + ", standby: " + now.standby() + "\nexpected:\n");
        Expected.of(now, soundness).forEach(unit -> text.append("  " + unit + "\n"));
        text.append("there:\n");
        kernel.look().forEach((node, things) -> text.append("  " + node + " " + things + "\n"));
        return text.toString();
    }
}
