package org.systole.core.model;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.systole.api.model.ResourceId;

/**
 * A reason for which the coordinator postpones starts, a declaration of loss or a fencing. It has a deadline, or else
 * a remedy.
 *
 * @param nodes the nodes that are waited for, or whose loss or fencing is postponed
 * @param deadline the cluster time at which it ends at the latest
 * @param remedy empty only if there is a deadline
 * @param resources what the nodes may be running without a record, which the Raft log does not show
 */
public record Wait(
        Kind kind,
        List<String> nodes,
        String reason,
        Optional<Instant> deadline,
        String remedy,
        List<ResourceId> resources) {

    public Wait(Kind kind, List<String> nodes, String reason, Optional<Instant> deadline, String remedy) {
        this(kind, nodes, reason, deadline, remedy, List.of());
    }
    /** What is postponed. A start includes a promotion and a live migration, and a fencing includes an unfencing. */
    public enum Action {
        START,
        /** Declaring an absent node lost. */
        LOSS,
        /** Declaring a running member lost, in order to fence it. */
        EXPULSION,
        FENCING
    }

    /** All reasons to wait. docs/reference/waits.md explains each. */
    public enum Kind {
        QUORUM_REPORTS(Action.START, null),
        QUORUM_GRACE(Action.START, ProblemCode.RECOVERY_BLOCKED),
        PEER_UNKNOWN(Action.START, null),
        NEW_WORKERS(Action.START, null),
        UNRECORDED_RESOURCE(Action.START, ProblemCode.UNRECORDED_RESOURCE),
        ABSENT_PREREQUISITE(Action.START, null),
        UNFENCING(Action.START, null),
        OPERATION_REFUSED(Action.START, null),
        BLOCKED_STEP(Action.START, ProblemCode.RECOVERY_BLOCKED),
        FEATURE_LEVEL(Action.START, ProblemCode.RECOVERY_BLOCKED),
        STARTUP(Action.LOSS, null),
        VIEWS_DIFFER(Action.LOSS, null),
        NEW_INCARNATION(Action.LOSS, null),
        WORKER_CONNECTING(Action.LOSS, null),
        MAINTENANCE(Action.LOSS, ProblemCode.NODE_OFFLINE),
        LAST_VOTER(Action.LOSS, ProblemCode.PEER_AWAITED),
        PEER_SHUT_DOWN(Action.LOSS, ProblemCode.PEER_AWAITED),
        FENCE_LOOP(Action.LOSS, ProblemCode.PEER_AWAITED),
        LEFT_RESOURCES(Action.LOSS, null),
        STALLED_MEMBER(Action.LOSS, ProblemCode.NODE_STALLED),
        CIRCUIT_BREAKER(Action.EXPULSION, ProblemCode.FENCING_BLOCKED),
        WORKERS_SUSPENDED(Action.FENCING, ProblemCode.FENCING_BLOCKED),
        REJOINING(Action.FENCING, null),
        NOT_PLANNED(Action.FENCING, null),
        NO_ATTEMPT(Action.FENCING, ProblemCode.FENCING_BLOCKED),
        DEVICE_BUSY(Action.FENCING, ProblemCode.FENCING_BLOCKED),
        RETRY(Action.FENCING, null),
        WATCHDOG(Action.FENCING, null),
        LATE_ATTEMPT(Action.FENCING, ProblemCode.FENCING_BLOCKED);

        private final Action action;
        private final ProblemCode code;

        Kind(Action action, ProblemCode code) {
            this.action = action;
            this.code = code;
        }

        public Action action() {
            return action;
        }

        public boolean postponesAllStarts() {
            return switch (this) {
                case QUORUM_REPORTS, QUORUM_GRACE, PEER_UNKNOWN, NEW_WORKERS, FEATURE_LEVEL -> true;
                default -> false;
            };
        }

        public String key() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Without a remedy of its own, a wait that is a problem has that of the problem's code. */
    public Wait {
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
        if (remedy.isEmpty() && deadline.isEmpty() && kind.code == null) {
            throw new IllegalArgumentException("a wait needs a deadline or a remedy: " + reason);
        }
        remedy =
                remedy.isEmpty() && kind.code != null ? kind.code.of("", reason).remedy() : remedy;
    }

    /** Whether it ends without an operator. */
    public boolean endsByItself() {
        return deadline.isPresent() || kind == Kind.REJOINING || kind == Kind.DEVICE_BUSY;
    }

    /** The problem as which the status reports this wait. The others are part of normal operation. */
    public Optional<Problem> problem() {
        String subject = kind == Kind.MAINTENANCE || kind == Kind.UNRECORDED_RESOURCE ? String.join(" ", nodes) : "";
        return Optional.ofNullable(kind.code).map(code -> new Problem(code, subject, reason, remedy));
    }

    public String text() {
        return reason
                + deadline.map(end -> "; until " + end + " at the latest").orElse("")
                + (remedy.isEmpty() ? "" : ". " + remedy);
    }
}
