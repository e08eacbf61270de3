package org.systole.core.node.crash;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.core.registry.CallTarget;
import org.systole.core.status.PluginCrash;
import org.systole.core.status.PluginCrash.Evidence;

/**
 * Decides which calls are suspended; decision 0050 has the reasons.
 *
 * @param canLoseNode whether the cluster would keep its quorum after another crash
 * @param now cluster time in seconds
 */
record SuspensionRules(List<PluginCrash> crashes, boolean canLoseNode, long now) {
    static final String AGENT = "agent";
    static final String DRIVER = "fencing driver";

    /** Two nodes that fall silent during the same call within this time may not be a coincidence. */
    static final Duration SILENCE_MEMORY = Duration.ofMinutes(10);

    static final Duration SILENCE_PAUSE = Duration.ofMinutes(2);

    /** The count of votes may include the crashed node for this long. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** A process that is killed is often in a monitor by chance, so one crash must not end monitoring for good. */
    private static final Duration MONITOR_PAUSE = Duration.ofMinutes(5);

    private static final Set<String> MONITORS = Set.of("monitor", "liveness");

    /** A service is down without these, so they get a second attempt if the cluster can afford it. */
    private static final Set<String> RETRIED = Set.of("start", "promote", "probe");

    private static final Set<String> OTHER_AGENT_CALLS = Set.of("monitor", "liveness", "validate-all");
    private static final Set<String> DEVICE_CHECKS = Set.of("monitor", "status", "list");

    /** Stopping, demoting, migrating, unfencing and metadata are never suspended. */
    static boolean canSuspend(String kind, String operation) {
        return switch (kind) {
            case AGENT -> RETRIED.contains(operation) || OTHER_AGENT_CALLS.contains(operation);
            case DRIVER -> DEVICE_CHECKS.contains(operation) || operation.equals("off");
            default -> operation.equals("deliver");
        };
    }

    /**
     * The crash that suspends a call. For {@code off}, the caller must also check that there is another way to fence.
     *
     * @param checksum of this node's version of the plug-in; empty if unknown
     */
    Optional<PluginCrash> cause(CallTarget call, String checksum) {
        return crashes.stream()
                .filter(crash -> isSameCode(crash, call, checksum) || delaysFirstProbe(crash, call, checksum))
                .filter(crash -> crash.subject().equals(call.subject()) || coversOtherSubjects(crash))
                .filter(this::suspends)
                .findFirst();
    }

    /** The probe follows the validation at once, and would probably end a second node. */
    private boolean delaysFirstProbe(PluginCrash crash, CallTarget call, String checksum) {
        return call.operation().equals("probe")
                && isQuorumAtRisk(crash)
                && now - crash.time() < MONITOR_PAUSE.toSeconds()
                && isSameCode(
                        crash, new CallTarget(call.kind(), call.type(), "validate-all", call.subject()), checksum);
    }

    /** Another alert or device check would run the same code, and no service depends on it. */
    private boolean coversOtherSubjects(PluginCrash crash) {
        return !crash.kind().equals(AGENT)
                && !crash.operation().equals("off")
                && crash.evidence() != Evidence.SILENCE
                && isQuorumAtRisk(crash);
    }

    private boolean isQuorumAtRisk(PluginCrash crash) {
        return !canLoseNode || now - crash.time() < SETTLING.toSeconds();
    }

    /** Whether this crash suspends its call now. */
    boolean suspends(PluginCrash crash) {
        if (!canSuspend(crash.kind(), crash.operation())) {
            return false;
        }
        return switch (crash.evidence()) {
            case EXIT -> true;
            case CRASH -> !isRetryDue(crash) || isQuorumAtRisk(crash) || isRepeated(crash);
            case SILENCE -> isRepeated(crash) && now - crash.time() < SILENCE_PAUSE.toSeconds();
        };
    }

    private boolean isRetryDue(PluginCrash crash) {
        boolean monitor = crash.kind().equals(AGENT) && MONITORS.contains(crash.operation());
        return RETRIED.contains(crash.operation()) || (monitor && now - crash.time() >= MONITOR_PAUSE.toSeconds());
    }

    private boolean isRepeated(PluginCrash crash) {
        CallTarget call = new CallTarget(crash.kind(), crash.type(), crash.operation(), crash.subject());
        return crashes.stream()
                .filter(other -> other.evidence() != Evidence.SILENCE || crash.evidence() == Evidence.SILENCE)
                .anyMatch(other -> !other.process().equals(crash.process())
                        && other.subject().equals(crash.subject())
                        && isSameCode(other, call, crash.checksum()));
    }

    private static boolean isSameCode(PluginCrash crash, CallTarget call, String checksum) {
        boolean sameOperation = crash.operation().equals(call.operation())
                || (call.kind().equals(DRIVER)
                        && DEVICE_CHECKS.containsAll(List.of(crash.operation(), call.operation())));
        return sameOperation
                && crash.kind().equals(call.kind())
                && crash.type().equals(call.type())
                && (checksum.isEmpty()
                        || crash.checksum().isEmpty()
                        || crash.checksum().equals(checksum));
    }
}
