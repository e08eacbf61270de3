package org.systole.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange.AddDuplicate;
import org.systole.cib.change.NodesChange.Identify;
import org.systole.cib.view.resource.Digest;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;

/**
 * The rules for machines that have run at the same time under one node name. A fence device acts on the name, and the
 * cluster cannot know which machine it reaches. See docs/internals/membership.md.
 */
public final class DuplicateMachines {
    /** With a voter's name, the attribute of a worker beside which it hears a machine with the same identifiers. */
    public static final String COPY_HEARD_BY = NodeRecord.PRIVATE + "#second-machine-";

    /** Begins the entry of a single boot. No machine's UUID has a slash. */
    private static final String BOOT = "boot/";

    private static final int MAX_PER_NAME = 16;
    private static final int MAX_BOOTS = 8;
    private static final int SHOWN_LENGTH = 8;

    /**
     * A machine that must not join under a name.
     *
     * @param machine the UUID of its {@link Incarnation}
     * @param rejected whether an operator has identified another machine as the node
     */
    public record Duplicate(String machine, String address, boolean rejected) {}

    private DuplicateMachines() {}

    private static List<Duplicate> of(ClusterState state, NodeId node) {
        return entries(state, node, false);
    }

    private static List<Duplicate> entries(ClusterState state, NodeId node, boolean ofBoots) {
        return state.roll().duplicates().getOrDefault(node, List.of()).stream()
                .filter(entry -> isBoot(state, entry.machine()) == ofBoots)
                .toList();
    }

    private static boolean isBoot(ClusterState state, String machine) {
        return machine.startsWith(BOOT) && state.level() >= LogLevel.IDENTICAL_COPIES;
    }

    private static ClusterState with(ClusterState state, NodeId node, List<Duplicate> machines, List<Duplicate> boots) {
        List<Duplicate> all = new ArrayList<>(machines);
        all.addAll(newest(boots, MAX_BOOTS));
        return state.withRoll(state.roll().withDuplicates(node, all));
    }

    private static List<Duplicate> newest(List<Duplicate> entries, int most) {
        return entries.subList(Math.max(0, entries.size() - most), entries.size());
    }

    /** A digest, because the sender chooses the text of its boot. */
    private static String entryOf(String boot) {
        return BOOT + Digest.ofParameters(Map.of("boot", boot));
    }

    /** The change that keeps out a boot which the worker's power switch does not control. */
    public static AddDuplicate uncontrolled(NodeId node, String boot) {
        return new AddDuplicate(node, entryOf(boot), "");
    }

    /** The entries of those boots, as {@link AddDuplicate#machine} has them. */
    public static List<String> uncontrolledBoots(ClusterState state, NodeId node) {
        return entries(state, node, true).stream().map(Duplicate::machine).toList();
    }

    /** Adds such entries from a backup. */
    public static ClusterState withUncontrolledBoots(ClusterState state, NodeId node, List<String> saved) {
        List<Duplicate> boots = saved.stream()
                .filter(entry -> isBoot(state, entry))
                .map(entry -> new Duplicate(entry, "", true))
                .toList();
        return boots.isEmpty() ? state : with(state, node, of(state, node), boots);
    }

    public static boolean isUncontrolled(ClusterState state, NodeId node, Incarnation candidate) {
        return state.roll().duplicates().containsKey(node)
                && state.node(node).incarnation().filter(candidate::sameBoot).isEmpty()
                && entries(state, node, true).contains(new Duplicate(entryOf(candidate.boot()), "", true));
    }

    private static String recorded(ClusterState state, NodeId node) {
        return state.node(node).incarnation().map(Incarnation::uuid).orElse("");
    }

    public static boolean isListed(ClusterState state, NodeId node, String machine) {
        return of(state, node).stream().anyMatch(other -> other.machine().equals(machine));
    }

    /** Whether an operator has yet to say which machine is the node. */
    public static boolean isUnresolved(ClusterState state, NodeId node) {
        return of(state, node).stream().anyMatch(other -> !other.rejected());
    }

    /** Why the machine must not be a member under this name. */
    public static Optional<String> refusal(ClusterState state, NodeId node, String machine) {
        boolean refused =
                isListed(state, node, machine) || (isUnresolved(state, node) && !machine.equals(recorded(state, node)));
        return refused
                ? Optional.of("another machine uses the name " + node + "; rename the machine " + shown(machine)
                        + ", or, if it is the real " + node + ", run: systole identify " + node + " " + shown(machine))
                : Optional.empty();
    }

    /** Whether a voter that is online refuses a machine that has the worker's identifiers. */
    public static boolean hasIdenticalCopy(ClusterState state, NodeId node) {
        return state.level() >= LogLevel.IDENTICAL_COPIES
                && state
                        .node(node)
                        .attributes()
                        .subMap(COPY_HEARD_BY, COPY_HEARD_BY + Character.MAX_VALUE)
                        .keySet()
                        .stream()
                        .map(name -> name.substring(COPY_HEARD_BY.length()))
                        .anyMatch(voter -> !voter.isBlank()
                                && state.node(new NodeId(voter)).online());
    }

    /** Why a fencing of the node would prove nothing. */
    public static Optional<String> fencingObstacle(ClusterState state, NodeId node) {
        if (hasIdenticalCopy(state, node)) {
            return Optional.of(node + " cannot be fenced, because its fence device may switch off another machine with"
                    + " its identifiers. Switch off the wrong one. If " + node + " has failed, make sure that the"
                    + " machine that had joined is off, and run: systole fence confirm " + node + " --is-off");
        }
        return isUnresolved(state, node)
                ? Optional.of(node + " cannot be fenced, because its fence device may switch off another machine of"
                        + " that name; run: systole identify " + node + " MACHINE")
                : Optional.empty();
    }

    public static List<Problem> problems(ClusterState state) {
        return state.roll().duplicates().keySet().stream()
                .filter(node -> isUnresolved(state, node))
                .map(node -> ProblemCode.DUPLICATE_NAME.of(
                        node,
                        "several machines have used the name " + node + " at the same time, so it cannot be fenced: "
                                + describeAll(state, node)))
                .toList();
    }

    public static String describe(String machine, String address) {
        return shown(machine) + (address.isEmpty() ? "" : " at " + address);
    }

    private static String describeAll(ClusterState state, NodeId node) {
        return Stream.concat(
                        Stream.of(recorded(state, node))
                                .filter(machine -> !machine.isEmpty() && !isListed(state, node, machine))
                                .map(machine -> shown(machine) + " (the member)"),
                        of(state, node).stream().map(other -> describe(other.machine(), other.address())))
                .collect(Collectors.joining(", "));
    }

    private static String shown(String machine) {
        return machine.length() > 2 * SHOWN_LENGTH ? machine.substring(0, SHOWN_LENGTH) : machine;
    }

    public static Optional<String> refusal(ClusterState state, AddDuplicate change) {
        NodeId node = change.node();
        if (isBoot(state, change.machine()) && state.isWorker(node)) {
            return Optional.empty();
        }
        boolean applies = state.nodes().containsKey(node)
                && !change.machine().equals(recorded(state, node))
                && !isListed(state, node, change.machine())
                && !isListed(state, node, recorded(state, node));
        return applies ? Optional.empty() : Optional.of("the machine is no new duplicate of " + node);
    }

    public static ClusterState added(ClusterState state, AddDuplicate change) {
        List<Duplicate> machines = new ArrayList<>(of(state, change.node()));
        List<Duplicate> boots = new ArrayList<>(entries(state, change.node(), true));
        boolean boot = isBoot(state, change.machine());
        (boot ? boots : machines).add(new Duplicate(change.machine(), change.address(), boot));
        return with(state, change.node(), newest(machines, MAX_PER_NAME), boots);
    }

    public static Optional<String> refusal(ClusterState state, Identify change) {
        NodeId node = change.node();
        if (of(state, node).isEmpty()) {
            return Optional.of("no two machines have used the name " + node);
        }
        List<String> matches = matches(state, change);
        if (matches.size() != 1) {
            return Optional.of("'" + change.machine() + "' does not identify one of the machines named " + node + ": "
                    + describeAll(state, node));
        }
        if (!matches.get(0).equals(recorded(state, node)) && !state.node(node).isDownAndIdle()) {
            return Optional.of("the machine " + shown(recorded(state, node)) + " may be running resources as " + node
                    + "; first run 'systole drain " + node + "', or switch that machine off and run 'systole"
                    + " fence confirm " + node + "'");
        }
        return Optional.empty();
    }

    private static List<String> matches(ClusterState state, Identify change) {
        return Stream.concat(
                        Stream.of(recorded(state, change.node())),
                        of(state, change.node()).stream().map(Duplicate::machine))
                .filter(machine -> !change.machine().isEmpty() && machine.startsWith(change.machine()))
                .distinct()
                .toList();
    }

    public static ClusterState identified(ClusterState state, Identify change) {
        NodeId node = change.node();
        String chosen = matches(state, change).get(0);
        List<Duplicate> others = new ArrayList<>();
        of(state, node).forEach(other -> others.add(new Duplicate(other.machine(), other.address(), true)));
        if (!recorded(state, node).isEmpty() && !isListed(state, node, recorded(state, node))) {
            others.add(new Duplicate(recorded(state, node), "", true));
        }
        others.removeIf(other -> other.machine().equals(chosen));
        return with(state, node, others, entries(state, node, true));
    }
}
