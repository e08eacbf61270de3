package org.systole.simulator.generate;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.simulator.check.Configured;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.AgentCall;
import org.systole.simulator.cluster.ObservedCluster;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;

/** The cluster at the moment of a step, from which an {@link EventKind} picks its nodes and resources. */
final class Moment {
    private static final long RECENT_MILLIS = 100;

    final ObservedCluster cluster;
    final Dice dice;
    final Configured configured;
    private final Collection<String> recent;

    /** A primitive on a machine. */
    record Instance(NodeId node, String resource) {
        @Override
        public String toString() {
            return node + " " + resource;
        }
    }

    /** @param recent the words of the last steps */
    Moment(ObservedCluster cluster, Dice dice, Collection<String> recent) {
        this.recent = recent;
        this.cluster = cluster;
        this.dice = dice;
        this.configured = new Configured(cluster.configuration());
    }

    /** For the kinds of event that only the simulator uses. */
    SimulatedCluster simulated() {
        return (SimulatedCluster) cluster;
    }

    /** Events meet only if they concern the same things, so half of the choices are among those named last. */
    private <T> Optional<T> related(List<T> all, Function<T, Stream<String>> names) {
        List<T> named = all.stream()
                .filter(one -> names.apply(one).anyMatch(recent::contains))
                .toList();
        return dice.any(!named.isEmpty() && dice.chance(0.5) ? named : all);
    }

    /** Whether the last step has this word. */
    boolean follows(String word) {
        return recent.contains(word);
    }

    NodeId node() {
        return node(any -> true).orElseThrow();
    }

    Optional<NodeId> node(Predicate<NodeId> wanted) {
        return related(cluster.nodes().stream().filter(wanted).toList(), node -> Stream.of(node.value()));
    }

    /** Mostly a node that leads, that has services, or that the others would need: one that the last step spared. */
    NodeId victim() {
        boolean namedANode = cluster.nodes().stream().anyMatch(node -> follows(node.value()));
        if (namedANode && dice.chance(0.25)) {
            return node(node -> !follows(node.value()) && cluster.isRunning(node))
                    .orElseGet(this::node);
        }
        return (dice.chance(0.25)
                        ? cluster.leader()
                        : dice.chance(0.5) ? running().map(Instance::node) : Optional.<NodeId>empty())
                .or(() -> node(node -> cluster.machine(node).power || dice.chance(0.2)))
                .orElseGet(this::node);
    }

    /** Mostly a node on which an agent has just been called, such as the target of a move in progress. */
    NodeId involved() {
        return recentCall().map(AgentCall::node).filter(any -> dice.chance(0.7)).orElseGet(this::victim);
    }

    /** A call of an agent that is in progress, or has just ended. */
    Optional<AgentCall> recentCall() {
        return dice.any(cluster.calls().stream()
                .filter(call -> call.end() >= cluster.now() - RECENT_MILLIS)
                .toList());
    }

    Optional<String> top() {
        return resource(resource -> resource.path().size() == 1);
    }

    /** A primitive, group or clone. */
    Optional<String> resource() {
        return dice.chance(0.6) ? top() : primitive();
    }

    Optional<String> resource(Predicate<Resource> wanted) {
        return related(
                        configured.resources().stream().filter(wanted).toList(),
                        resource -> resource.descendants().map(Resource::id))
                .map(Resource::id);
    }

    Optional<String> primitive() {
        return resource(Resource::isPrimitive);
    }

    Optional<Instance> running() {
        return related(
                cluster.machines().stream()
                        .flatMap(
                                machine -> machine.services.keySet().stream().map(id -> new Instance(machine.node, id)))
                        .toList(),
                instance -> Stream.of(instance.resource()));
    }

    /** A running instance after which a resource of the last step is ordered. */
    Optional<Instance> prerequisite() {
        return dice.any(configured.dependencies().stream()
                .filter(need -> need.dependent().descendants().anyMatch(part -> follows(part.id())))
                .flatMap(need -> need.primary().primitives().stream())
                .flatMap(primary -> cluster.machines().stream()
                        .filter(machine -> machine.runs(primary.id()))
                        .map(machine -> new Instance(machine.node, primary.id())))
                .toList());
    }

    /** Mostly a running node that does not have the resource, nor was named last. */
    NodeId target(String resource) {
        List<Resource> primitives = configured.resource(resource).orElseThrow().primitives();
        return dice.any(cluster.nodes().stream()
                        .filter(node -> cluster.isRunning(node) && !follows(node.value()))
                        .filter(node -> primitives.stream()
                                .noneMatch(primitive -> cluster.machine(node).runs(primitive.id())))
                        .toList())
                .filter(any -> dice.chance(0.7))
                .orElseGet(this::node);
    }

    /** A primitive on any node. */
    Optional<Instance> anywhere() {
        return primitive().map(id -> new Instance(node(), id));
    }

    /** A step in which root types the line on some running node. */
    String command(String line) {
        return command("root", line);
    }

    String command(String user, String line) {
        return user + "@"
                + node(node -> cluster.isRunning(node) && (!cluster.hasWorkersKey(node) || dice.chance(0.2)))
                        .orElseGet(this::node)
                + "$ " + line;
    }

    /** A change that can lead to a fencing, which the operator mostly confirms. */
    String confirmedChange(String line) {
        return change(line + dice.maybe(0.7, " --yes"));
    }

    /** The same for a change, sometimes with one of the common options. */
    String change(String line) {
        if (line.startsWith("attrd_updater")) {
            return command(line);
        }
        if (dice.chance(0.03)) {
            // As in a script whose variable for the reason is empty.
            return command(line + dice.maybe(0.5, " --reason") + " --dry-run");
        }
        if (line.startsWith("systole")
                && !line.matches(".* (--|<<<|>) .*")
                && !cluster.setup().isReal()
                && dice.chance(0.1)) {
            return command(line + " " + Shell.FRESH_TOKEN);
        }
        return command(
                line + (dice.chance(0.15) ? " --safe" : line.startsWith("systole") ? dice.maybe(0.05, " --wait") : ""));
    }
}
