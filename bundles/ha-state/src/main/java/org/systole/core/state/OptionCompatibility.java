package org.systole.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

/** Keeps a cluster safe while some of its nodes read cluster options with {@link LegacyOptions}. */
public final class OptionCompatibility {
    private static final List<AppliedOption> SAFETY_OPTIONS =
            List.of(AppliedOption.FENCING_ENABLED, AppliedOption.STARTUP_FENCING, AppliedOption.MAINTENANCE_MODE);

    private OptionCompatibility() {}

    /** The safety options that an older node would read differently, by the names it knows. */
    static List<String> misread(ClusterState state) {
        List<String> names = new ArrayList<>();
        for (AppliedOption option : SAFETY_OPTIONS) {
            if (option.resolved(state) != option.legacy(state)) {
                names.add(option.optionName());
            }
        }
        if (state.options().reliesOnWatchdogs() != new LegacyOptions(state.configuration()).reliesOnWatchdogs()) {
            names.add("stonith-watchdog-timeout");
        }
        return names;
    }

    /** What the status says while a node misreads a stored option. */
    public static Optional<String> problem(ClusterState state) {
        return isResolvedEverywhere(state) ? Optional.empty() : describe(state, misread(state));
    }

    /**
     * Why the configuration may not be changed to this one yet. What is misread already does not prevent other changes.
     *
     * @param at cluster time, in seconds since the epoch
     */
    public static Optional<String> refusal(ClusterState state, Element configuration, long at) {
        if (isResolvedEverywhere(state)) {
            return Optional.empty();
        }
        ClusterState before = state.withTime(at);
        List<String> names = misread(before.withConfiguration(state.clusterId(), configuration, state.version(), ""));
        names.removeAll(misread(before));
        return describe(state, names);
    }

    /** Whether {@link Entry.Lost} would take the node for dead without the fencing that is configured. */
    public static boolean wouldSkipFencing(ClusterState state, NodeRecord node) {
        if (isResolvedEverywhere(state) || node.harmless()) {
            return false;
        }
        boolean seen = node.life() != Life.UNSEEN;
        boolean configured = AppliedOption.FENCING_ENABLED.resolved(state)
                && (seen || AppliedOption.STARTUP_FENCING.resolved(state));
        boolean applied =
                AppliedOption.FENCING_ENABLED.legacy(state) && (seen || AppliedOption.STARTUP_FENCING.legacy(state));
        return configured && !applied;
    }

    /** Whether the node, if it is cut off, understands that the others rely on its watchdog. */
    public static boolean readsWatchdogTimeout(ClusterState state, NodeId node) {
        return state.node(node).level() >= LogLevel.RESOLVED_OPTIONS
                || new LegacyOptions(state.configuration()).reliesOnWatchdogs();
    }

    private static boolean isResolvedEverywhere(ClusterState state) {
        return state.level() >= LogLevel.RESOLVED_OPTIONS;
    }

    private static Optional<String> describe(ClusterState state, List<String> names) {
        if (names.isEmpty()) {
            return Optional.empty();
        }
        List<String> older = state.nodes().values().stream()
                .filter(node -> node.level() < LogLevel.RESOLVED_OPTIONS)
                .map(node -> node.node().value())
                .toList();
        return Optional.of(String.join(" and ", names) + " would be misread by earlier versions, which ignore rules,"
                + " scores, references and newer names, and these nodes run one or have not joined yet: "
                + String.join(", ", older) + ". Set the option once, under this name and without a rule, or update and"
                + " start all nodes");
    }
}
