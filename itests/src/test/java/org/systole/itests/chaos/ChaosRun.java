package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.RegisterOperation.OperationType;
import org.systole.itests.fixture.BackgroundTasks;
import org.systole.testbed.story.StoryCluster;

/** Plays rounds of faults on one cluster under load, and fails at the first violation. */
final class ChaosRun implements AutoCloseable {
    /** Covers a boot, and the two minutes after which TCP retries a link that was broken for long. */
    private static final Duration SETTLING = Duration.ofMinutes(4);

    private final ChaosCluster cluster;
    private final List<String> nodes;
    private final Random random;
    private final FaultInjector injector;
    private final RegisterClients clients;
    private final StatusMonitor monitor;
    private final BackgroundTasks load = new BackgroundTasks();
    private final Map<String, Long> fencings = new TreeMap<>();
    private int rounds;
    private long stalledMembers;

    ChaosRun(ChaosCluster cluster, long seed) {
        this.cluster = cluster;
        this.nodes = cluster.bed().nodes();
        this.random = new Random(seed);
        this.injector = new FaultInjector(cluster, seed);
        this.clients = new RegisterClients(cluster.bed());
        this.monitor = new StatusMonitor(cluster.story());
    }

    /** Waits for a healthy cluster and starts the clients. */
    void begin() throws IOException, InterruptedException, ExecutionException {
        awaitHealthy();
        for (String node : nodes) {
            cluster.disks().snapshot(node);
            fencings.put(node, 0L);
        }
        clients.start(load, random.nextInt());
        monitor.start(load);
    }

    void play(List<Fault> faults) throws IOException, InterruptedException, ExecutionException {
        report("round " + ++rounds + ": " + faults);
        stalledMembers += faults.stream().filter(ChaosRun::stallsAMember).count();
        ChaosRound round = new ChaosRound(cluster, faults);
        Duration recovery = round.play(injector, random);
        checkSafety();
        awaitHealthy();
        clients.readEverywhere();
        List<String> fenced = nodes.stream()
                .filter(node -> cluster.fencings(node) > fencings.get(node))
                .toList();
        nodes.forEach(node -> fencings.put(node, cluster.fencings(node)));
        report("  recovered after %.1f s of %d allowed; fenced %s"
                .formatted(recovery.toMillis() / 1000.0, round.bound().toSeconds(), fenced));
        assertThat(fenced).as("every fencing has a cause").allMatch(round::mayFence);
        checkSafety();
        cluster.disks().snapshot(nodes.get(random.nextInt(nodes.size())));
    }

    /** The circuit breaker delays the fencing of a running member on purpose, so that has no recovery bound. */
    boolean isHeldByTheBreaker(List<Fault> faults) {
        return faults.stream().anyMatch(ChaosRun::stallsAMember) && warnsOnlyOfTheBreaker(cluster.status(nodes.get(0)));
    }

    private static boolean stallsAMember(Fault fault) {
        return fault.kind() == FaultKind.LARGE_PACKET_LOSS || fault.kind() == FaultKind.DISK_HANG;
    }

    private static boolean warnsOnlyOfTheBreaker(String status) {
        return status.contains("DEGRADED (1 problem)") && status.contains("[warning circuit-breaker]");
    }

    private void checkSafety() throws InterruptedException, ExecutionException {
        assertThat(cluster.story().doublings()).as("held by two nodes").isEmpty();
        assertThat(monitor.violations().stream().findFirst()).isEmpty();
        load.check();
        cluster.tasks().check();
    }

    /** No operator helps. A process that has exited is restarted only if systemd would restart it. */
    private void awaitHealthy() throws InterruptedException, ExecutionException {
        StoryCluster story = cluster.story();
        await("all servers answer and all nodes report HEALTHY", () -> {
            nodes.forEach(node -> cluster.machine(node).restartIfFailed());
            return story.served().size() == story.groups()
                    && cluster.flag().holders().size() == 1
                    && nodes.stream().allMatch(this::isHealthy);
        });
    }

    private boolean isHealthy(String node) {
        String status = cluster.status(node);
        return (StatusMonitor.isHealthy(status) || (stalledMembers >= 2 && warnsOnlyOfTheBreaker(status)))
                && (cluster.settings().fencing() == Fencing.POWER
                        || cluster.machine(node).isWatchdogRunning());
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException, ExecutionException {
        boolean reached = StoryCluster.await(SETTLING, Duration.ofMillis(500), condition);
        cluster.tasks().check();
        assertThat(reached)
                .withFailMessage(() -> "waited in vain until " + what + "\n" + cluster.statuses())
                .isTrue();
    }

    /** Stops the clients and checks their history. */
    void finish() throws InterruptedException, ExecutionException {
        load.close();
        checkSafety();
        clients.readEverywhere();
        List<RegisterOperation> history = clients.history();
        Map<OperationType, Long> counts = history.stream()
                .collect(Collectors.groupingBy(RegisterOperation::type, TreeMap::new, Collectors.counting()));
        long total = fencings.values().stream().mapToLong(Long::longValue).sum();
        report("%d rounds, %d fencings, %s, register %s".formatted(rounds, total, monitor.summary(), counts));
        assertThat(LinearizabilityChecker.violation(RegisterClients.INITIAL, history))
                .isEmpty();
        assertThat(counts).as("the clients got through").containsKeys(OperationType.READ, OperationType.WRITE);
    }

    private void report(String text) {
        System.out.printf("%tT %s %s%n", System.currentTimeMillis(), cluster.settings(), text);
    }

    @Override
    public void close() {
        load.close();
    }
}
