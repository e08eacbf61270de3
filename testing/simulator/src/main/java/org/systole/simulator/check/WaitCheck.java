package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.simulator.cluster.NodeProcess;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.story.Step;

/**
 * Every wait ends or is reported. The machines show what is waiting: a node that is gone and not fenced, or a service
 * that could run. The coordinator must then list a wait, which ends by the deadline that it first had, or has a remedy.
 */
public final class WaitCheck implements Check {
    private static final long LOOK_MILLIS = 1000;

    /** Covers the rounding of a deadline, and a slow commit or plan. */
    private static final long SLACK_MILLIS = 5000;

    private final Facts facts;
    private final SimulatedCluster cluster;
    private final ServiceCheck services;

    /** Since when something has been waiting without a report. */
    private final SortedMap<String, Long> unreportedSince = new TreeMap<>();

    /** The virtual time by which each listed wait had to end when it was first seen. */
    private final SortedMap<String, Long> promised = new TreeMap<>();

    private long term;

    public WaitCheck(Facts facts) {
        this.facts = facts;
        this.cluster = facts.cluster;
        this.services = new ServiceCheck(facts);
        cluster.agenda.after(LOOK_MILLIS, this::look);
    }

    @Override
    public void beforeStep(Step step) {
        promised.clear();
    }

    /** A new fault may begin a wait again. */
    @Override
    public void observed(Observation seen) {
        if (seen.resource().isEmpty() && seen.kind() != Observation.Kind.FENCE_COMMAND) {
            promised.clear();
        }
    }

    private Optional<NodeProcess> coordinator() {
        return cluster.processes().stream()
                .filter(process -> !process.isPaused()
                        && process.controller().quorate()
                        && process.controller().coordinating())
                .filter(process -> process.controller().leadership().term()
                        == cluster.log.committed().coordinatorTerm())
                .findFirst();
    }

    private void look() {
        cluster.agenda.after(LOOK_MILLIS, this::look);
        Optional<NodeProcess> coordinator = coordinator();
        if (coordinator.isEmpty() || term != cluster.log.committed().coordinatorTerm()) {
            term = cluster.log.committed().coordinatorTerm();
            unreportedSince.clear();
            promised.clear();
            return;
        }
        List<Wait> waits = coordinator.get().controller().waits();
        checkDeadlines(waits, coordinator.get().controller().time());
        // The views follow a fault after deadtime.
        long patience = 2 * coordinator.get().deadtimeMillis() + SLACK_MILLIS;
        for (NodeId node : cluster.nodes()) {
            boolean listed = waits.stream()
                    .anyMatch(wait -> wait.kind().action() != Wait.Action.START
                            && wait.nodes().contains(node.value()));
            expect(
                    "fencing",
                    node + " is neither a member nor fenced",
                    !listed && awaitsFencing(node, coordinator.get()),
                    patience);
        }
        boolean idle = !cluster.isBusy() && cluster.agenda.now() - cluster.lastActivity() > SLACK_MILLIS;
        boolean listed = waits.stream().anyMatch(wait -> wait.kind().action() == Wait.Action.START);
        expect(
                "start",
                "a service that could run is not started",
                idle && !listed && hasStartableService(waits),
                patience);
    }

    private boolean awaitsFencing(NodeId node, NodeProcess coordinator) {
        ClusterState state = cluster.log.committed();
        Life life = state.node(node).life();
        boolean gone =
                life == Life.UNCLEAN || (life != Life.DOWN && !cluster.network.reaches(coordinator.node(), node));
        boolean attempted = state.fencings().containsKey(node)
                || state.fencingHistory().stream()
                        .anyMatch(attempt -> attempt.target().equals(node)
                                && attempt.ended() >= coordinator.controller().time() - 1);
        return gone && !attempted;
    }

    /** The pauses after a failure are the subject of {@link CrashLoopCheck} and {@link ServiceCheck}. */
    private boolean hasStartableService(List<Wait> waits) {
        Set<NodeId> toBeFenced = waits.stream()
                .filter(wait -> wait.kind().action() == Wait.Action.EXPULSION)
                .flatMap(wait -> wait.nodes().stream())
                .map(NodeId::new)
                .collect(Collectors.toSet());
        return services.unmetWithout(toBeFenced)
                .filter(violation -> !violation.kind().endsWith("/after-failure"))
                .isPresent();
    }

    private void expect(String what, String text, boolean unreported, long patience) {
        long now = cluster.agenda.now();
        if (!unreported) {
            unreportedSince.remove(text);
        } else if (now - unreportedSince.computeIfAbsent(text, first -> now) > patience) {
            cluster.report("unreported-wait/" + what, text + ", and the coordinator lists no wait for that");
        }
    }

    private void checkDeadlines(List<Wait> waits, long clusterSeconds) {
        SortedMap<String, Long> before = new TreeMap<>(promised);
        promised.clear();
        long now = cluster.agenda.now();
        // A wrong clock can make cluster time stand still. Each pause between attempts is a wait of its own.
        boolean timeRuns = Math.abs(clusterSeconds - cluster.wallMillis() / 1000) <= 2;
        waits.stream()
                .filter(wait -> timeRuns && wait.deadline().isPresent() && wait.kind() != Wait.Kind.RETRY)
                .forEach(wait -> {
                    String id = wait.reason() + wait.nodes();
                    long end = before.getOrDefault(
                            id, now + 1000 * (wait.deadline().get().getEpochSecond() - clusterSeconds));
                    promised.put(id, end);
                    if (now > end + SLACK_MILLIS) {
                        cluster.report("overdue-wait", "'" + wait.reason() + "' outlasts its deadline");
                    }
                });
    }

    /** What still waits is printed with its remedy, also on a node that does not coordinate. */
    @Override
    public void settled() {
        coordinator().filter(process -> !process.controller().waits().isEmpty()).ifPresent(process -> {
            List<Wait> waits = process.controller().waits();
            NodeId node = facts.members().stream()
                    .filter(member -> !cluster.isWorker(member) && cluster.network.reaches(member, process.node()))
                    .filter(member -> cluster.process(member)
                                    .orElseThrow()
                                    .controller()
                                    .leadership()
                                    .term()
                            == term)
                    .reduce((one, other) -> one.equals(process.node()) ? other : one)
                    .orElse(process.node());
            expectPrinted(
                    waits.stream().flatMap(wait -> Stream.of(wait.reason(), wait.remedy())), node, "status", "--json");
            facts.configured().tops().stream()
                    .findFirst()
                    .ifPresent(service -> expectPrinted(waits.stream().map(Wait::reason), node, "why", service.id()));
        });
    }

    private void expectPrinted(Stream<String> texts, NodeId node, String command, String argument) {
        String output = new Shell(cluster)
                .run(node, "root", List.of("systole", command, argument), "")
                .output();
        texts.filter(text -> !output.replace("\\\"", "\"").contains(text))
                .findFirst()
                .ifPresent(text -> cluster.report("unreported-wait/" + command, node + " does not print: " + text));
    }
}
