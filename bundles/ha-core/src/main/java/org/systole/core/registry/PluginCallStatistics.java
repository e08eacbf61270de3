package org.systole.core.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A read-only view of this node's calls into the plug-ins that are deployed now. Thread-safe. */
public final class PluginCallStatistics {
    private static final Comparator<Calls> ORDER = Comparator.comparingLong(Calls::bundleId)
            .thenComparing(Calls::kind)
            .thenComparing(Calls::type)
            .thenComparing(Calls::operation);

    private final List<Offers<?>> registries;

    /**
     * The calls of one operation of one type, since its service was registered.
     *
     * @param bundleId the bundle that registered the service; -1 if there is none
     * @param kind {@code agent}, {@code fencing driver} or {@code notifier}
     * @param operation such as {@code start}, {@code metadata} or {@code deliver}
     * @param calls how many have started
     * @param failures how many threw an exception or an error; a result that reports a failure does not count
     * @param timeouts how many exceeded their deadline
     * @param inProgress how many have not returned
     * @param totalTime of those that have returned
     */
    public record Calls(
            long bundleId,
            String kind,
            String type,
            String operation,
            long calls,
            long failures,
            long timeouts,
            int inProgress,
            Duration totalTime,
            Duration longestTime,
            Optional<LastError> lastError) {}

    /**
     * The latest failure or timeout.
     *
     * @param description never contains the message of an exception, which may contain a secret
     */
    public record LastError(Instant time, String description) {}

    public PluginCallStatistics(List<Offers<?>> registries) {
        this.registries = List.copyOf(registries);
    }

    /** Every operation that was called, sorted by bundle, kind, type and operation. */
    public List<Calls> all() {
        return registries.stream()
                .flatMap(registry -> registry.calls().stream())
                .sorted(ORDER)
                .toList();
    }

    /** The same for the services of one bundle. */
    public List<Calls> ofBundle(long bundleId) {
        return all().stream().filter(calls -> calls.bundleId() == bundleId).toList();
    }
}
