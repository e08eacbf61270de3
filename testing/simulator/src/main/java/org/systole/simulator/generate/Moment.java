package org.systole.simulator.generate;

import java.util.Optional;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.simulator.check.Configured;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.SimulatedCluster;

/** The cluster at the moment of a step, from which an {@link EventKind} picks its nodes and resources. */
final class Moment {
    final SimulatedCluster cluster;
    final Dice dice;
    final Configured configured;

    /** A primitive on a machine. */
    record Instance(NodeId node, String resource) {
        @Override
        public String toString() {
            return node + " " + resource;
        }
    }

    Moment(SimulatedCluster cluster, Dice dice) {
        this.cluster = cluster;
        this.dice = dice;
        this.configured = new Configured(cluster.log.committed().configuration());
    }

    NodeId node() {
        return dice.pick(cluster.nodes());
    }

    Optional<NodeId> node(Predicate<NodeId> wanted) {
        return dice.any(cluster.nodes().stream().filter(wanted).toList());
    }

    /** Mostly a node that leads, or has services. */
    NodeId victim() {
        return (dice.chance(0.25)
                        ? cluster.log.leader()
                        : dice.chance(0.5) ? running().map(Instance::node) : Optional.<NodeId>empty())
                .orElseGet(this::node);
    }

    Optional<String> top() {
        return dice.any(configured.tops()).map(Resource::id);
    }

    /** A primitive, group or clone. */
    Optional<String> resource() {
        return dice.chance(0.6) ? top() : primitive();
    }

    Optional<String> resource(Predicate<Resource> wanted) {
        return dice.any(configured.resources().stream().filter(wanted).toList()).map(Resource::id);
    }

    Optional<String> primitive() {
        return resource(Resource::isPrimitive);
    }

    Optional<Instance> running() {
        return dice.any(cluster.machines().stream()
                .flatMap(machine -> machine.services.keySet().stream().map(id -> new Instance(machine.node, id)))
                .toList());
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
        return user + "@" + node(node -> cluster.process(node).isPresent()).orElseGet(this::node) + "$ " + line;
    }

    /** The same for a change, sometimes with one of the common options. */
    String change(String line) {
        if (dice.chance(0.03)) {
            // As in a script whose variable for the reason is empty.
            return command(line + dice.maybe(0.5, " --reason") + " --dry-run");
        }
        return command(
                line + (dice.chance(0.15) ? " --safe" : line.startsWith("systole") ? dice.maybe(0.05, " --wait") : ""));
    }
}
