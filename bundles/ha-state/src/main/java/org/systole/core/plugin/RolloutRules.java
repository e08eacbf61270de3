package org.systole.core.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;

/**
 * The state machine of a rollout. The log alone decides whose turn it is, so a rollout needs no particular
 * coordinator. See {@code docs/internals/decisions/0035-plug-in-rollouts.md}.
 */
public final class RolloutRules {
    private static final int KEPT_RESULTS = 10;

    private final ClusterPlugins plugins;
    private final SortedSet<NodeId> online;

    /** @param online the nodes that can take a turn */
    public RolloutRules(ClusterPlugins plugins, SortedSet<NodeId> online) {
        this.plugins = plugins;
        this.online = online;
    }

    /** Why the rollout cannot start; empty if it can. */
    public Optional<String> refusal(PluginChange.Start start) {
        if (plugins.rollout().isPresent()) {
            return Optional.of(plugins.rollout().get().describe() + " is in progress; retry when it has ended");
        }
        for (String name : start.set().removed()) {
            if (plugins.current(name).isEmpty()) {
                return Optional.of(name + " is not installed cluster-wide");
            }
        }
        return online.isEmpty() ? Optional.of("no node is online yet; retry in a moment") : Optional.empty();
    }

    /** Gives the first turn to the first node. Requires that there is no {@link #refusal}. */
    public ClusterPlugins start(PluginChange.Start start) {
        return plugins.withRollout(new Rollout(
                start.id(),
                start.set(),
                new TreeSet<>(),
                new TreeSet<>(),
                new Rollout.Turn(1, online.first(), false),
                false,
                Optional.empty()));
    }

    /** The state after the event; empty if its turn is over. */
    public Optional<ClusterPlugins> progress(PluginChange.Progress progress) {
        return plugins.rollout()
                .filter(r -> r.id().equals(progress.id()) && r.turn().number() == progress.turn())
                .map(rollout -> progress(rollout, progress));
    }

    private ClusterPlugins progress(Rollout rollout, PluginChange.Progress progress) {
        NodeId node = rollout.turn().node();
        return switch (progress.step()) {
            case ACTIVATING -> plugins.withRollout(rollout.withTurn(new Rollout.Turn(progress.turn(), node, true)));
            case SUCCEEDED -> nextTurn(rollout.withChanged(node, !rollout.isRollingBack()));
            case FAILED -> nextTurn(fail(rollout, "it failed on " + node + ": " + progress.detail()));
            case EXPIRED ->
                nextTurn(
                        rollout.turn().activating()
                                ? fail(rollout, node + " did not finish its activation in time")
                                : rollout.withSkipped(node, false));
        };
    }

    /** A failure during a rollback does not stop it. That node retries when it catches up. */
    private static Rollout fail(Rollout rollout, String reason) {
        return rollout.isRollingBack()
                ? rollout.withSkipped(rollout.turn().node(), false)
                : rollout.withFailure(reason);
    }

    /** Passes the turn on if its node is no longer online; otherwise returns the same object. */
    public ClusterPlugins afterMembershipChange() {
        return plugins.rollout()
                .filter(rollout -> !online.contains(rollout.turn().node()))
                .map(rollout -> nextTurn(afterLoss(rollout)))
                .orElse(plugins);
    }

    /** The jar may have ended that node. It must not get the chance to end one node after another. */
    private static Rollout afterLoss(Rollout rollout) {
        NodeId node = rollout.turn().node();
        if (!rollout.turn().activating()) {
            return rollout;
        }
        boolean suspect =
                !rollout.set().jars().isEmpty() && (rollout.changed().isEmpty() || rollout.lostWhileActivating());
        return suspect
                ? fail(rollout, node + " was lost while it activated the plug-in")
                : rollout.withSkipped(node, true);
    }

    private ClusterPlugins nextTurn(Rollout rollout) {
        return online.stream()
                .filter(node -> !rollout.skipped().contains(node))
                .filter(node -> rollout.changed().contains(node) == rollout.isRollingBack())
                .findFirst()
                .map(node -> new Rollout.Turn(rollout.turn().number() + 1, node, false))
                .map(turn -> plugins.withRollout(rollout.withTurn(turn)))
                .orElseGet(() -> finish(rollout));
    }

    private ClusterPlugins finish(Rollout rollout) {
        Optional<String> failure = rollout.failure()
                .or(() -> rollout.changed().isEmpty() ? Optional.of("no node took its turn") : Optional.empty());
        String message = rollout.describe()
                + failure.map(reason -> " was rolled back, because " + reason)
                        .orElse(" succeeded on "
                                + rollout.changed().stream().map(NodeId::value).collect(Collectors.joining(", ")));
        List<RolloutResult> results = new ArrayList<>(plugins.results());
        results.add(new RolloutResult(rollout.id(), rollout.set().targets().firstKey(), failure.isEmpty(), message));
        return new ClusterPlugins(
                failure.isEmpty() ? installedAfter(rollout) : plugins.installed(),
                Optional.empty(),
                results.subList(Math.max(0, results.size() - KEPT_RESULTS), results.size()),
                plugins.inventories());
    }

    private SortedMap<String, ClusterPlugins.Installed> installedAfter(Rollout rollout) {
        SortedMap<String, ClusterPlugins.Installed> installed = new TreeMap<>(plugins.installed());
        if (!rollout.set().removed().isEmpty()) {
            // Only the latest removal can be undone, so that the jars of removed plug-ins do not accumulate.
            installed.values().removeIf(other -> other.current().isEmpty());
        }
        Optional<String> set =
                Optional.of(rollout.id()).filter(_ -> !rollout.set().isSingle());
        rollout.set().targets().forEach((name, target) -> {
            if (!plugins.current(name).equals(target)) {
                installed.put(name, new ClusterPlugins.Installed(target, plugins.current(name), set));
            }
        });
        return installed;
    }
}
