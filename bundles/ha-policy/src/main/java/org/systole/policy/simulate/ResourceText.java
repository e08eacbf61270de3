package org.systole.policy.simulate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.view.Bundle;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.OnFail;
import org.systole.cib.view.Resource;
import org.systole.cib.view.TargetRole;
import org.systole.policy.Scheduler;
import org.systole.policy.state.HistoryEntry;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Management;
import org.systole.policy.state.NaturalOrder;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/** The lines about resources in a status. */
final class ResourceText {
    private static final int INVALID = 2;
    private static final int NOT_INSTALLED = 5;

    private final Scheduler.Outcome outcome;
    private final boolean underWay;

    /** @param underWay whether it is said what is under way */
    ResourceText(Scheduler.Outcome outcome, boolean underWay) {
        this.outcome = outcome;
        this.underWay = underWay;
    }

    void unit(RuntimeResource unit, int level, StringBuilder out) {
        if (outOfSight(unit)) {
            return;
        }
        if (unit instanceof RuntimeResource.Single single) {
            line(level, describe(single.instance()), out);
        } else if (unit instanceof RuntimeResource.Group group) {
            group(group, level, out);
        } else if (unit instanceof RuntimeResource.Clone clones && bundle(clones) != null) {
            new BundleText(outcome, this).write(bundle(clones), clones, flags(bundle(clones)), level, out);
        } else if (unit instanceof RuntimeResource.Clone clones) {
            clones(clones, level, out);
        }
    }

    /** A group or clone that an operator keeps to himself is not listed while it runs only on nodes that are gone. */
    private boolean outOfSight(RuntimeResource unit) {
        boolean whole = unit instanceof RuntimeResource.Group
                || unit instanceof RuntimeResource.Clone clones && bundle(clones) == null;
        if (!whole) {
            return false;
        }
        List<Instance> active =
                unit.instances().filter(i -> !i.active().isEmpty()).toList();
        return !active.isEmpty()
                && active.stream()
                        .allMatch(i -> leftAlone(i)
                                && i.active().stream()
                                        .noneMatch(t ->
                                                outcome.health().node(t.node()).online()));
    }

    void orphan(Instance instance, int level, StringBuilder out) {
        line(level, describe(instance), out);
    }

    private Bundle bundle(RuntimeResource.Clone clones) {
        return outcome.snapshot()
                .configuration()
                .resource(clones.id())
                .filter(Bundle.class::isInstance)
                .map(Bundle.class::cast)
                .orElse(null);
    }

    static void line(int level, String text, StringBuilder out) {
        out.append("  ".repeat(level)).append("* ").append(text).append('\n');
    }

    private void group(RuntimeResource.Group group, int level, StringBuilder out) {
        line(level, "Resource Group: " + group.id() + flags(group.group()) + ":", out);
        group.members().forEach(m -> line(level + 1, describe(m.instance()), out));
    }

    /** The flags of a group, clone or bundle; that a bundle is disabled is said of its replicas only. */
    private String flags(Resource resource, String... first) {
        List<String> flags = new ArrayList<>(List.of(first));
        boolean maintenance = resource.maintenance()
                || outcome.snapshot().configuration().options().maintenance();
        if (maintenance) {
            flags.add("maintenance");
        } else if (!resource.managed()) {
            flags.add("unmanaged");
        }
        boolean unpromoted = flags.contains("promotable") && resource.targetRole() == TargetRole.UNPROMOTED;
        if (unpromoted || resource.targetRole() == TargetRole.STOPPED && !(resource instanceof Bundle)) {
            flags.add(first.length, "disabled");
        }
        return flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")";
    }

    private String describe(Instance instance) {
        StringBuilder text = new StringBuilder();
        text.append(instance.primitive().anonymous() ? instance.primitive().id() : instance.id())
                .append("\t(")
                .append(instance.primitive().agent())
                .append("):\t ");
        text.append(instance.orphan() ? "ORPHANED " : "");
        List<ResourceState> active = instance.active();
        ResourceState first = places(instance, outcome).stream()
                .findFirst()
                .flatMap(n -> instance.on(n.id()))
                .orElse(null);
        ResourceState ending = first != null
                ? null
                : instance.states().stream()
                        .filter(ResourceState::ending)
                        .findFirst()
                        .orElse(null);
        text.append(
                ending != null && underWay
                        ? underWay(ending.entries().get(ending.entries().size() - 1))
                        : state(instance, first));
        boolean several = active.size() > 1;
        Optional<NodeId> lock = first == null ? outcome.health().locks().of(instance) : Optional.empty();
        if (first != null && !several || lock.isPresent()) {
            text.append(' ').append(lock.isPresent() ? lock.get() : first.node());
        } else if (ending != null) {
            text.append(' ').append(ending.node()); // though nothing ran there that could be stopped
        }
        String flags = flags(instance, first);
        text.append(flags.isEmpty() ? "" : " (" + flags + ")");
        if (several) {
            String places =
                    places(instance, outcome).stream().map(n -> n.id().value()).collect(Collectors.joining(" "));
            text.append(" [ ").append(places).append(" ]");
        }
        return text.toString();
    }

    /** Where it is active: in the order of the status, but who sent it elsewhere, and guests that are lost, last. */
    static List<NodeStatus> places(Instance instance, Scheduler.Outcome outcome) {
        List<ResourceState> active = instance.active();
        List<NodeId> order = outcome.snapshot().statusOrder();
        return active.stream()
                .sorted(Comparator.comparing((ResourceState t) -> lostGuest(t, outcome))
                        .thenComparing(t -> active.stream().anyMatch(a -> sent(t, a.node())))
                        .thenComparing(t -> order.indexOf(t.node())))
                .map(t -> outcome.health().node(t.node()))
                .toList();
    }

    private static boolean sent(ResourceState state, NodeId target) {
        return state.entries().stream()
                .anyMatch(e -> e.operation().equals("migrate_to")
                        && e.element().attribute("migrate_target", "").equals(target.value()));
    }

    private boolean leftAlone(Instance instance) {
        Management management = Management.of(
                instance, outcome.health(), outcome.snapshot().configuration().options());
        return Set.of("MAINTENANCE", "UNMANAGED").contains(management.rule());
    }

    /** What ran in a guest that is lost has failed with it. */
    private boolean lostGuest(ResourceState state) {
        return lostGuest(state, outcome);
    }

    private static boolean lostGuest(ResourceState state, Scheduler.Outcome outcome) {
        NodeStatus node = outcome.health().node(state.node());
        return node.guest() && node.unclean() && !node.online();
    }

    /** What contains a guest that must be fenced has failed if something ran in there. */
    private boolean burns(Instance instance) {
        return outcome.health().nodes().stream()
                .anyMatch(n -> n.guest()
                        && n.unclean()
                        && !n.remote().active().isEmpty()
                        && n.remote().remote().container().orElseThrow().equals(instance.id()));
    }

    String state(Instance instance, ResourceState state) {
        boolean broken =
                instance.notable().stream().anyMatch(t -> outcome.health().cutOff(instance, t));
        if (state == null && (broken || burns(instance))) {
            return "FAILED";
        }
        if (state == null) {
            String probed = probeError(instance.states().stream());
            return probed.isEmpty() ? "Stopped" : "Stopped (" + probed + ")";
        }
        boolean promotable = instance.promotable();
        boolean failed =
                instance.active().stream().anyMatch(t -> t.failed() || lostGuest(t)) || broken || burns(instance);
        boolean promoted = state.role() == Role.PROMOTED;
        if (failed) {
            return promoted ? "FAILED Promoted" : "FAILED";
        }
        if (underWay && state.busy()) {
            return underWay(state.pending());
        }
        return promoted ? "Promoted" : promotable ? "Unpromoted" : "Started";
    }

    private static String underWay(HistoryEntry begun) {
        return switch (begun.operation()) {
            case "start" -> "Starting";
            case "stop" -> "Stopping";
            case "promote" -> "Promoting";
            case "demote" -> "Demoting";
            case "migrate_to", "migrate_from" -> "Migrating";
            default -> "Started";
        };
    }

    /** Why a probe could not tell whether it runs, where a node gave its name with the answer; empty for no such. */
    private String probeError(Stream<ResourceState> states) {
        List<NodeId> order = outcome.snapshot().statusOrder();
        return states.filter(t -> !t.banned().isEmpty())
                .sorted(Comparator.comparing(t -> order.indexOf(t.node())))
                .flatMap(t -> t.entries().stream())
                .filter(e -> e.probe() && !e.element().attribute("on_node", "").isEmpty())
                .map(e -> e.rc() == NOT_INSTALLED ? "Not installed" : e.rc() == INVALID ? "Invalid parameter" : "")
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    String flags(Instance instance, ResourceState state) {
        List<String> flags = new ArrayList<>();
        boolean unclean = instance.active().stream()
                .map(t -> outcome.health().node(t.node()))
                .anyMatch(n -> n.doubtful() && !n.online() && !n.guest());
        if (unclean && instance.active().size() == 1) { // of several nodes it would not say which
            flags.add("UNCLEAN");
        }
        if (state == null && outcome.health().locks().of(instance).isPresent()) {
            flags.add("LOCKED");
        }
        if (underWay && instance.active().stream().anyMatch(ResourceState::monitoring)) {
            flags.add("Monitoring");
        }
        TargetRole target = instance.primitive().targetRole();
        if (target == TargetRole.STOPPED && !instance.orphan()) {
            flags.add("disabled");
        } else if (target == TargetRole.UNPROMOTED && instance.primitive().promotable()) {
            flags.add("target-role:Unpromoted");
        }
        ClusterOptions options = outcome.snapshot().configuration().options();
        Management management = Management.of(instance, outcome.health(), options);
        switch (management.rule()) {
            case "BLOCKED" -> flags.add("blocked");
            case "MAINTENANCE" -> flags.add("maintenance");
            case "UNMANAGED" -> flags.add(options.maintenance() ? "maintenance" : "unmanaged");
            default -> {
                // managed: nothing to say
            }
        }
        if (instance.states().stream().anyMatch(ResourceState::ignored)) {
            flags.add("failure ignored");
        }
        return String.join(", ", flags);
    }

    private void clones(RuntimeResource.Clone clones, int level, StringBuilder out) {
        List<String> kinds = new ArrayList<>();
        if (clones.config().promotable()) {
            kinds.add("promotable");
        }
        if (clones.config().unique()) {
            kinds.add("unique");
        }
        line(
                level,
                "Clone Set: " + clones.id() + " [" + clones.config().child().id() + "]"
                        + flags(clones.config(), kinds.toArray(String[]::new)),
                out);
        int last = out.length() - 1;
        out.insert(last, ":");
        Folded folded = new Folded();
        for (RuntimeResource copy : clones.copies()) {
            if (clones.config().unique() || !folded.add(copy)) {
                boolean silent = idleOrphan(copy);
                if (!silent) {
                    unit(copy, level + 1, out);
                }
            }
        }
        folded.print(clones, level + 1, out);
    }

    private static boolean idleOrphan(RuntimeResource copy) {
        return copy.instances().allMatch(i -> i.orphan() && i.active().isEmpty());
    }

    /** The guest nodes of bundles are no places for a clone, but where somebody has written them down as nodes. */
    private boolean hidden(NodeStatus node) {
        return node.remote() != null
                && node.remote().remote().bundle()
                && !outcome.snapshot().configuration().written(node.id());
    }

    /** Copies that are plainly in one state, folded into one line for each state. */
    private final class Folded {
        private final Set<String> promoted = new TreeSet<>(NaturalOrder.INSTANCE);
        private final Set<String> started = new TreeSet<>(NaturalOrder.INSTANCE);
        private final Set<String> active = new LinkedHashSet<>();
        private final Map<String, Set<String>> byError = new TreeMap<>();
        private boolean stopped;

        /** Takes the copy in, if it is plain. */
        boolean add(RuntimeResource copy) {
            copy.instances()
                    .flatMap(i -> i.active().stream().filter(t -> !forsaken(i, t)))
                    .forEach(t -> active.add(t.node().value()));
            List<Instance> members = copy.instances().toList();
            if (members.stream().allMatch(i -> i.active().isEmpty())) {
                boolean plain = members.stream().noneMatch(i -> i.orphan());
                stopped |= plain;
                return plain;
            }
            stopped |= members.stream().anyMatch(i -> i.active().isEmpty() && !i.orphan()); // it is not active in whole
            if (members.stream().flatMap(i -> i.active().stream()).allMatch(ResourceText.this::lostGuest)) {
                // what ran in a guest that is lost is not listed, nor counted among the copies that run
                stopped |= members.stream().noneMatch(Instance::orphan);
                return true;
            }
            boolean plain = members.stream().allMatch(this::plain)
                    && members.stream()
                                    .map(i -> i.active().get(0).node())
                                    .distinct()
                                    .count()
                            == 1;
            if (plain) {
                boolean top = members.stream().allMatch(i -> i.active().get(0).role() == Role.PROMOTED);
                (top ? promoted : started)
                        .add(members.get(0).active().get(0).node().value());
            }
            // what has a line of its own is not counted among the copies that run
            stopped |= !plain && members.stream().noneMatch(Instance::orphan);
            return plain;
        }

        /** What is unmanaged on a lost node has a line of its own, and the node is listed as one without it too. */
        private boolean forsaken(Instance instance, ResourceState state) {
            return leftAlone(instance) && !outcome.health().node(state.node()).online();
        }

        private boolean plain(Instance instance) {
            boolean one = instance.active().size() == 1 && !instance.orphan();
            ResourceState state = one ? instance.active().get(0) : null;
            if (state == null) {
                return false;
            }
            NodeStatus node = outcome.health().node(state.node());
            Management management = Management.of(
                    instance,
                    outcome.health(),
                    outcome.snapshot().configuration().options());
            return (state.failure() == null || state.answer() == OnFail.IGNORE)
                    && !(underWay && state.busy())
                    && node.online()
                    && (management.managed() || Set.of("TICKET", "NO-DEVICE").contains(management.rule()));
        }

        void print(RuntimeResource.Clone clones, int level, StringBuilder out) {
            boolean promotable = clones.config().promotable();
            list("Promoted", promoted, level, out);
            TargetRole target = clones.config().meta("target-role", "").isEmpty()
                    ? clones.config().child().targetRole()
                    : clones.config().targetRole();
            String unpromoted = target == TargetRole.UNPROMOTED ? "Unpromoted (target-role)" : "Unpromoted";
            list(promotable ? unpromoted : "Started", started, level, out);
            if (!stopped || clones.config().unique()) {
                return;
            }
            // where a constraint must name a node first, one that knows nothing of it is out of the question
            boolean symmetric = outcome.snapshot().configuration().options().symmetric();
            Set<String> without = new TreeSet<>(NaturalOrder.INSTANCE);
            outcome.health().nodes().stream()
                    .filter(n -> !n.report().node().type().equals("ping") && !hidden(n))
                    .filter(n -> symmetric || knows(clones, n))
                    .map(n -> n.id().value())
                    .filter(n -> !active.contains(n))
                    .forEach(without::add);
            for (NodeStatus node : outcome.health().nodes()) {
                String error = probeError(clones.instances()
                        .limit(1)
                        .flatMap(i -> outcome.instances().states(i.name(), node.id()).stream()
                                .filter(t -> t.id().equals(i.name().value()))));
                if (!error.isEmpty() && without.remove(node.id().value())) {
                    byError.computeIfAbsent(error, e -> new LinkedHashSet<>())
                            .add(node.id().value());
                }
            }
            list(target == TargetRole.STOPPED ? "Stopped (disabled)" : "Stopped", without, level, out);
            byError.forEach((error, nodes) -> list("Stopped (" + error + ")", nodes, level, out));
        }

        private boolean knows(RuntimeResource.Clone clones, NodeStatus node) {
            return clones.instances()
                    .anyMatch(i ->
                            !outcome.instances().states(i.name(), node.id()).isEmpty());
        }

        private void list(String title, Set<String> nodes, int level, StringBuilder out) {
            if (!nodes.isEmpty()) {
                line(level, title + ": [ " + String.join(" ", nodes) + " ]", out);
            }
        }
    }
}
