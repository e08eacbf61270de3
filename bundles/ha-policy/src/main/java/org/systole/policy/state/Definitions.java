package org.systole.policy.state;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Digest;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.RuleContext;
import org.systole.policy.ClusterSnapshot;

/**
 * Whether an operation ran with other parameters than those configured now (Pacemaker Explained, Resource Operations,
 * Reloading an Agent After a Definition Change).
 */
public enum Definitions {
    /** Nothing that the digests show. */
    SAME,
    /** Only parameters that the agent can take over while running. */
    RELOADABLE,
    CHANGED;

    /** What a resource runs with the parameters of. */
    private static final List<String> BEGINS = List.of("start", "migrate_from", "promote", "reload-agent");

    /** What it became what it is with: a start, a promotion, an arrival, a reload, a probe that found it; or null. */
    public static HistoryEntry begun(ResourceState state) {
        HistoryEntry begun = null;
        for (HistoryEntry entry : state.entries()) {
            boolean renewed = BEGINS.contains(entry.operation()) || tells(entry);
            // Pacemaker records an unexpected probe result twice, and the first entry allows no reload.
            boolean duplicate = begun != null
                    && begun.probe()
                    && begun.callId() == entry.callId()
                    && begun.element().id().endsWith("_last_failure_0");
            if (renewed || !duplicate && entry.probe() && (entry.code() == 0 || entry.code() == 8)) {
                begun = entry;
            }
        }
        return begun;
    }

    /**
     * A copy that is demoted to be started anew has lost the line of its start; nodes of ours write down with each
     * operation what the resource was started with, so a demotion tells as well.
     */
    private static boolean tells(HistoryEntry entry) {
        return entry.operation().equals("demote")
                && !entry.pending()
                && entry.element().attribute("crm-debug-origin", "").equals("systole");
    }

    /** What the resource is to be operated with on the node, by the configuration; empty for what the cluster makes. */
    public static Optional<Definition> of(Primitive primitive, NodeStatus node, ClusterSnapshot snapshot) {
        if (primitive.implied()) {
            return Optional.empty();
        }
        return Optional.of(
                primitive.parametersVary() ? primitive.definition(context(node, snapshot)) : primitive.definition());
    }

    private static RuleContext context(NodeStatus node, ClusterSnapshot snapshot) {
        return snapshot.rules().onNode(node.report().attributes());
    }

    /** Compares digests; the history has one of its own for the parameters that only a restart takes over. */
    public static Definitions compare(
            Primitive primitive, HistoryEntry entry, NodeStatus node, ClusterSnapshot snapshot) {
        if (snapshot.lacksSecret(primitive)) {
            return SAME; // it could not start with the configured parameters
        }
        Operation operation = primitive.operation(entry.operation(), entry.interval());
        if (primitive.implied() && primitive.connection()) {
            return SAME; // its address follows the container, with which it restarts
        }
        if (!primitive.parametersVary() && primitive.digest(operation).equals(entry.digest())) {
            return SAME; // so it is with nearly all, and takes no context
        }
        RuleContext context = context(node, snapshot);
        if (primitive.digest(operation, context).equals(entry.digest())) {
            return SAME;
        }
        // Monitors of different roles may share an interval, and with it an entry.
        if (primitive.recurring().stream()
                .filter(o -> o.name().equals(entry.operation()) && o.interval().equals(entry.interval()))
                .anyMatch(o -> primitive.digest(o, context).equals(entry.digest()))) {
            return SAME;
        }
        SortedMap<String, String> parameters = primitive.parameters(context);
        if (masked(primitive, parameters, entry)) {
            return SAME;
        }
        String restart = entry.element().attribute("op-restart-digest", "");
        if (restart.isEmpty() || !operation.parameters().isEmpty()) {
            return CHANGED;
        }
        String names = entry.element().attribute("op-force-restart", "").strip();
        SortedMap<String, String> counting = new TreeMap<>(parameters);
        counting.keySet().retainAll(List.of(names.split("\\s+")));
        return Digest.ofParameters(counting).equals(restart) ? RELOADABLE : CHANGED;
    }

    /**
     * Whether the last failure there, which the history keeps beside the later operations, was one of other parameters:
     * it does not count any more (Pacemaker Explained, Resource Operations, Handling Resource Failure).
     */
    public static boolean outdated(Instance instance, NodeStatus node, ClusterSnapshot snapshot) {
        Primitive primitive = instance.primitive();
        return instance.on(node.id()).stream()
                .flatMap(t -> Stream.concat(t.entries().stream(), failuresBeforeProbe(t, node.report())))
                .filter(e -> e.element().id().endsWith("_last_failure_0"))
                .filter(e -> e.operation().equals("start") || e.operation().equals("monitor"))
                .filter(e -> !e.pending() && !e.digest().isEmpty())
                .anyMatch(e -> compare(primitive, e, node, snapshot) != SAME);
    }

    /** The probe at the end of a hold replaces the history of a failed start, whose ban remains. */
    private static Stream<HistoryEntry> failuresBeforeProbe(ResourceState state, NodeReport report) {
        if (!report.transientAttributes().containsKey("fail-count-" + state.id() + "#start_0")) {
            return Stream.empty();
        }
        return report.history().stream()
                .filter(history -> history.id().equals(state.id()))
                .flatMap(history -> history.element().children("lrm_rsc_op"))
                .map(operation -> HistoryEntry.of(state.id(), operation));
    }

    /**
     * In a document made fit for publication, secrets are asterisks; then the digest without them decides, which for a
     * fence device is also without what is meant for the cluster and not for the device.
     */
    private static boolean masked(Primitive primitive, SortedMap<String, String> parameters, HistoryEntry entry) {
        String names = entry.element().attribute("op-secure-params", "").strip();
        String digest = entry.element().attribute("op-secure-digest", "");
        List<String> secret = List.of(names.split("\\s+"));
        boolean asterisks =
                secret.stream().map(n -> parameters.getOrDefault(n, "")).anyMatch(v -> v.matches("\\*+"));
        SortedMap<String, String> open = new TreeMap<>(parameters);
        open.keySet().removeAll(secret);
        if (asterisks && Digest.ofParameters(open).equals(digest)) {
            return true;
        }
        open.keySet().removeIf(n -> n.startsWith("pcmk_"));
        return asterisks && primitive.fencing() && Digest.ofParameters(open).equals(digest);
    }
}
