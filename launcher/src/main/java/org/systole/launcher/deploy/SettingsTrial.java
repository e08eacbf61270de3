package org.systole.launcher.deploy;

import static org.systole.launcher.deploy.ForeignService.field;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Gives new settings of the cluster to their components before they are stored. Used by the deployer's thread. */
final class SettingsTrial {
    /** A component that takes longer is reported by {@link ActivePlugIn} if it fails. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final ConfigAdmin admin;
    private final SettingsReaders readers;
    private final String pid;
    private final SortedMap<String, String> values;
    private final Optional<SortedMap<String, String>> previous;
    private final List<String> failedBefore;
    private final CompletableFuture<Void> delivered;
    private final long begin = System.nanoTime();

    /** Applies the values. Config Admin delivers them on a thread of its own. */
    SettingsTrial(ConfigAdmin admin, SettingsReaders readers, String pid, SortedMap<String, String> values) {
        this.admin = admin;
        this.readers = readers;
        this.pid = pid;
        this.values = values;
        this.previous = admin.current(pid);
        this.failedBefore = failures().toList();
        admin.update(pid, values);
        this.delivered = admin.delivered();
    }

    /** Whether each component has accepted or rejected the values, or the time is up. */
    boolean hasEnded() {
        return System.nanoTime() - begin > LIMIT.toNanos()
                || (delivered.isDone()
                        && readers.of(pid).stream()
                                .allMatch(reader -> reader.instances().stream()
                                        .allMatch(instance -> isSettled(reader.component(), instance))));
    }

    /** What fails with these values, and did not fail in the same way with the previous ones. */
    Optional<String> failure() {
        return failures().filter(failure -> !failedBefore.contains(failure)).findFirst();
    }

    /** Restores the previous settings, unless a local file has replaced the values meanwhile. */
    void undo() {
        if (admin.current(pid).equals(Optional.of(values))) {
            previous.ifPresentOrElse(settings -> admin.update(pid, settings), () -> admin.delete(pid));
        }
    }

    private Stream<String> failures() {
        return readers.of(pid).stream()
                .flatMap(reader -> reader.instances().stream()
                        .filter(instance -> (Integer) field(instance, "state") == ComponentStates.FAILED_ACTIVATION)
                        .map(instance -> "component " + field(reader.component(), "name") + " "
                                + ComponentStates.failure(reader.component(), instance)));
    }

    /** The node uses each service of its API at once, so such a component is satisfied only while it starts. */
    private static boolean isSettled(Object component, Object instance) {
        return (Integer) field(instance, "state") != ComponentStates.SATISFIED
                || !ComponentStates.providesApi(component);
    }
}
