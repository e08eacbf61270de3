package org.systole.core.node.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.boot.NodePlugins;
import org.systole.core.model.Incarnation;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.plugin.Rollout;

/**
 * Makes this node's cluster-wide plug-ins equal to what the log asks for, and publishes what the node runs. Each call
 * works from the current state alone, so it can follow a restart or a lost message. Used by one thread, which it
 * blocks.
 */
final class PluginReconciler {
    static final Duration FETCH_RETRY = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(PluginReconciler.class);

    /** Supplies a verified jar by its checksum. */
    interface Jars {
        Path fetch(String sha256) throws IOException, InterruptedException;
    }

    /** Appends to the Raft log; returns whether the change was certainly accepted. */
    interface Proposals {
        boolean submit(PluginChange change) throws InterruptedException;
    }

    /**
     * A change that failed while this node was catching up.
     *
     * @param active the checksums of the plug-ins that were active then
     * @param retryAt for a transfer, in nanoseconds; an activation is not repeated on a timer, as it may hang
     */
    private record Failure(PluginSet set, String reason, Set<String> active, OptionalLong retryAt) {}

    private final NodeId self;
    private final NodePlugins launcher;
    private final JarActivator activator;
    private final Jars jars;
    private final Proposals proposals;
    private final LongSupplier nanos;
    private final boolean runsPlugins;
    private final LocalInventory inventory = new LocalInventory();
    private final SortedMap<String, Failure> failures = new TreeMap<>();
    private List<NodePlugins.Plugin> localSettings = List.of();
    private volatile List<PluginFile> rejected = List.of();
    private Optional<PluginChange.Progress> lastResult = Optional.empty();
    private boolean settled;

    /** @param directory for the records of {@link JarActivator} */
    PluginReconciler(
            NodeId self,
            NodePlugins launcher,
            Path directory,
            Jars jars,
            Proposals proposals,
            LongSupplier nanos,
            boolean runsPlugins) {
        this.runsPlugins = runsPlugins;
        this.activator = new JarActivator(launcher, directory);
        this.self = self;
        this.launcher = launcher;
        this.jars = jars;
        this.proposals = proposals;
        this.nanos = nanos;
    }

    void setLocalSettings(List<NodePlugins.Plugin> files) {
        localSettings = files;
    }

    /** Sets the rejected files of the inbox, which the next call publishes. Thread-safe. */
    void setRejected(List<PluginFile> files) {
        rejected = List.copyOf(files);
    }

    /**
     * Takes a turn or catches up once, so that each step is based on a recent state.
     *
     * @return whether there may be more to do at once
     */
    boolean reconcile(ClusterPlugins wanted, Incarnation incarnation) throws InterruptedException {
        settled = false;
        Optional<Rollout> ownTurn = wanted.rollout().filter(r -> r.turn().node().equals(self));
        if (ownTurn.isPresent()) {
            takeTurn(ownTurn.get(), wanted, incarnation);
            return false;
        }
        boolean attempted = runsPlugins && catchUp(wanted);
        if (!attempted) {
            settled = publish(wanted, incarnation) && failures.isEmpty();
        }
        return attempted;
    }

    /** Whether the last call has left nothing to retry, so that only a change needs another one. */
    boolean isSettled() {
        return settled;
    }

    private void takeTurn(Rollout rollout, ClusterPlugins wanted, Incarnation incarnation) throws InterruptedException {
        boolean executed = lastResult
                .filter(result -> result.id().equals(rollout.id())
                        && result.turn() == rollout.turn().number())
                .isPresent();
        if (!executed) {
            lastResult = execute(
                    rollout,
                    rollout.isRollingBack() ? wanted.current(rollout.set().names()) : rollout.set());
        }
        if (lastResult.isPresent()) {
            publish(wanted, incarnation); // first, so that the list is complete when the rollout ends
            proposals.submit(lastResult.get());
        }
    }

    /** Empty if the log did not confirm the turn. */
    private Optional<PluginChange.Progress> execute(Rollout rollout, PluginSet set) throws InterruptedException {
        if (!runsPlugins) {
            // A success would count as evidence that the jar is safe to activate.
            return Optional.of(progress(rollout, PluginChange.Step.EXPIRED, ""));
        }
        List<Path> files;
        try {
            files = fetch(set);
        } catch (IOException e) {
            return Optional.of(progress(rollout, PluginChange.Step.FAILED, e.getMessage()));
        }
        if (!proposals.submit(progress(rollout, PluginChange.Step.ACTIVATING, ""))) {
            return Optional.empty();
        }
        NodePlugins.Outcome outcome =
                apply(set, files, rollout.turn().activating() ? JarActivator.Retry.NEVER : JarActivator.Retry.ALWAYS);
        return Optional.of(
                outcome.succeeded()
                        ? progress(rollout, PluginChange.Step.SUCCEEDED, "")
                        : progress(rollout, PluginChange.Step.FAILED, outcome.message()));
    }

    private static PluginChange.Progress progress(Rollout rollout, PluginChange.Step step, String detail) {
        return new PluginChange.Progress(rollout.id(), rollout.turn().number(), step, LocalInventory.text(detail));
    }

    private List<Path> fetch(PluginSet set) throws IOException, InterruptedException {
        List<Path> files = new ArrayList<>();
        for (PluginJar jar : set.jars()) {
            files.add(jars.fetch(jar.sha256()));
        }
        return files;
    }

    private NodePlugins.Outcome apply(PluginSet set, List<Path> files, JarActivator.Retry retry)
            throws InterruptedException {
        NodePlugins.Outcome outcome = activator.activate(set, files, retry);
        if (outcome.succeeded()) {
            failures.keySet().removeAll(set.names());
        }
        return outcome;
    }

    /**
     * Attempts a change if one is due, and returns whether there was one. The node may have missed several rollouts
     * that only work together, so it tries all of them as one set. If that fails, each gets its own attempt.
     */
    private boolean catchUp(ClusterPlugins wanted) throws InterruptedException {
        List<NodePlugins.Plugin> present = launcher.list();
        SortedSet<String> differing = new TreeSet<>(wanted.installed().keySet());
        present.forEach(plugin -> differing.add(plugin.symbolicName()));
        differing.removeIf(name -> matches(present, name, wanted.current(name)));
        failures.keySet().retainAll(differing);
        wanted.rollout().ifPresent(rollout -> differing.removeAll(rollout.set().names()));
        if (differing.stream().noneMatch(name -> isDue(name, wanted.current(name)))) {
            return false;
        }
        List<SortedSet<String>> sets = differing.stream()
                .<SortedSet<String>>map(name -> Stream.concat(Stream.of(name), wanted.changedWith(name).stream())
                        .filter(other -> differing.contains(other))
                        .collect(Collectors.toCollection(TreeSet::new)))
                .distinct()
                .toList();
        if (sets.size() > 1 && catchUp(wanted.current(differing)).isEmpty()) {
            return true;
        }
        for (SortedSet<String> names : sets) {
            catchUp(wanted.current(names)).ifPresent(this::failed);
        }
        return true;
    }

    private static boolean matches(List<NodePlugins.Plugin> present, String name, Optional<PluginJar> wanted) {
        Stream<NodePlugins.Plugin> stored = present.stream()
                .filter(plugin -> plugin.symbolicName().equals(name) && plugin.origin() == NodePlugins.Origin.CLUSTER);
        return wanted.isEmpty()
                ? stored.findAny().isEmpty()
                : stored.anyMatch(plugin -> plugin.sha256().equals(wanted.get().sha256())
                        && plugin.problem().isEmpty());
    }

    /** A failed activation is repeated when other plug-ins have changed, as it may have lacked one of them. */
    private boolean isDue(String name, Optional<PluginJar> jar) {
        Failure last = failures.get(name);
        return last == null
                || !last.set().targets().get(name).equals(jar)
                || !last.active().equals(activeChecksums())
                || last.retryAt().stream().anyMatch(at -> nanos.getAsLong() - at >= 0);
    }

    private Set<String> activeChecksums() {
        return launcher.list().stream()
                .filter(plugin -> plugin.state() == NodePlugins.State.ACTIVE)
                .map(NodePlugins.Plugin::sha256)
                .collect(Collectors.toSet());
    }

    private Optional<Failure> catchUp(PluginSet set) throws InterruptedException {
        try {
            NodePlugins.Outcome outcome = apply(set, fetch(set), JarActivator.Retry.ONCE);
            List<NodePlugins.Plugin> present = launcher.list();
            if (outcome.succeeded()
                    && set.names().stream()
                            .allMatch(
                                    name -> matches(present, name, set.targets().get(name)))) {
                log.info("Caught up with the cluster's plug-ins: {}", outcome.message());
                return Optional.empty();
            }
            return Optional.of(new Failure(set, outcome.message(), activeChecksums(), OptionalLong.empty()));
        } catch (IOException e) {
            OptionalLong retryAt = OptionalLong.of(nanos.getAsLong() + FETCH_RETRY.toNanos());
            return Optional.of(new Failure(set, e.getMessage(), activeChecksums(), retryAt));
        }
    }

    private void failed(Failure failure) {
        PluginSet set = failure.set();
        Failure before = failures.get(set.targets().firstKey());
        set.names().forEach(name -> failures.put(name, failure));
        if (before == null || !before.reason().equals(failure.reason())) {
            log.warn(
                    "SY-2003 This node cannot catch up with the cluster's plug-in {}: {}",
                    String.join(", ", set.names()),
                    failure.reason());
        }
    }

    /** Returns whether the Raft log had this inventory already. */
    private boolean publish(ClusterPlugins wanted, Incarnation incarnation) throws InterruptedException {
        List<PluginFile> files = new ArrayList<>(inventory.describe(
                Stream.concat(localSettings.stream(), launcher.list().stream()).toList()));
        failures.forEach((name, failure) ->
                files.add(LocalInventory.failed(name, failure.set().targets().get(name), failure.reason())));
        files.addAll(rejected);
        ClusterPlugins.Inventory current = new ClusterPlugins.Inventory(incarnation, files);
        boolean published = current.equals(wanted.inventories().get(self));
        if (!published) {
            proposals.submit(new PluginChange.Publish(self, current));
        }
        return published;
    }
}
