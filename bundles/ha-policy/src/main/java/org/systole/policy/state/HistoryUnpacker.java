package org.systole.policy.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.Primitive;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Origin;

/**
 * Replays a resource's operations on a node, oldest first, to learn what it is there now (Pacemaker Explained, Status,
 * Operation History). What a failed start, promotion, demotion or stop leaves behind counts as still running.
 */
final class HistoryUnpacker {
    private static final int OK = 0;
    private static final int INVALID_PARAMETER = 2;
    private static final int UNIMPLEMENTED = 3;
    private static final int NO_PRIVILEGES = 4;
    private static final int NOT_INSTALLED = 5;
    private static final int NOT_CONFIGURED = 6;
    private static final int NOT_RUNNING = 7;
    private static final int PROMOTED = 8;
    private static final int PROMOTED_FAILED = 9;
    private static final int DEGRADED_PROMOTED = 191;
    // what the executor itself says: lrm_rsc_op, op-status
    private static final int PLAIN_ERROR = 4;
    private static final int HARD_ERROR = 5;
    private static final int FATAL_ERROR = 6;
    private static final int AGENT_MISSING = 7;

    private final Optional<Primitive> primitive;
    private final Instant now;
    private final boolean failuresExpired;
    private final Origin origin;
    /** Whether nobody answers failures: what an operator keeps to himself may be found stopped by him. */
    private final boolean handsOff;
    /** What the cluster does where a stop fails, if nothing says otherwise. */
    private final OnFail unstopped;

    private Role role = Role.STOPPED;
    private boolean known;
    private HistoryEntry failure;
    private boolean demotedAfterFailure;
    private OnFail answer;
    private HistoryEntry pending;
    private String banned = "";
    private boolean ignored;

    /** After which time a connection that broke is made anew; zero where something else has to happen first. */
    private final Duration cut;

    private HistoryUnpacker(
            String id, Optional<Primitive> primitive, boolean failuresExpired, ClusterSnapshot snapshot) {
        ClusterOptions options = snapshot.configuration().options();
        this.cut = primitive
                .map(Connections::interval)
                .filter(i -> !i.isZero() && Connections.seenTo(snapshot, primitive.get()))
                .orElse(Duration.ZERO);
        this.primitive = primitive;
        this.now = snapshot.now();
        this.origin = snapshot.origin();
        this.failuresExpired = failuresExpired;
        this.handsOff = Management.handsOff(primitive, options);
        boolean blocks = snapshot.removed().of(id).filter(was -> was.blocks()).isPresent();
        this.unstopped = options.fencingEnabled() && !blocks ? OnFail.FENCE : OnFail.BLOCK;
    }

    /** Replays one history. */
    static ResourceState read(
            NodeReport.ResourceHistory history,
            NodeId node,
            Optional<Primitive> primitive,
            SortedMap<String, String> transientAttributes,
            ClusterSnapshot snapshot) {
        String name = primitive
                .map(p -> p.anonymous() ? p.id().value() : history.id())
                .orElse(history.id());
        boolean anonymous = primitive.map(Primitive::anonymous).orElse(false);
        FailCounts counts = FailCounts.of(transientAttributes, name, anonymous);
        boolean expired =
                primitive.isPresent() && (counts.count() == 0 || counts.expired(primitive.get(), snapshot.now()));
        HistoryUnpacker reader = new HistoryUnpacker(history.id(), primitive, expired, snapshot);
        List<HistoryEntry> entries = reader.inOrder(history.entries());
        for (HistoryEntry entry : entries) {
            if (!entry.cancelled() && (entry.pending() || !telling(entry))) {
                reader.replay(entry);
            }
        }
        String agent =
                primitive.map(Primitive::agent).filter(history.agent()::equals).orElse(history.agent());
        return new ResourceState(
                history.id(),
                agent,
                node,
                reader.role,
                reader.known,
                reader.failure,
                reader.answer,
                reader.pending,
                reader.banned,
                entries,
                false,
                null,
                reader.ignored);
    }

    /**
     * Oldest first; what is under way has no number yet and comes last. What was given up comes before the results of
     * what was asked for later, as it was given up then.
     */
    private List<HistoryEntry> inOrder(List<HistoryEntry> entries) {
        if (entries.size() < 2) {
            return entries;
        }
        List<HistoryEntry> sorted = new ArrayList<>(entries);
        sorted.sort(Comparator.comparingInt((HistoryEntry e) -> e.callId() < 0 ? Integer.MAX_VALUE : e.callId())
                .thenComparing(HistoryEntry::lastChange));
        for (HistoryEntry begun : entries) {
            Optional<HistoryEntry> later = sorted.stream()
                    .filter(e -> begun.pending() && !e.pending() && begun.overtakenBy(e))
                    .findFirst();
            if (later.isPresent()) {
                sorted.remove(begun);
                sorted.add(sorted.indexOf(later.get()), begun);
            }
        }
        return sorted;
    }

    /** Operations that only exchange words with the agent: how they end says nothing about the resource. */
    private static boolean telling(HistoryEntry entry) {
        return entry.operation().equals("notify") || entry.operation().equals("meta-data");
    }

    private void replay(HistoryEntry entry) {
        if (entry.pending()) {
            if (!expired(entry) || !forgets(entry)) {
                begun(entry);
            }
            return;
        }
        boolean monitor = entry.operation().equals("monitor");
        if (pending != null && (!monitor || pending.operation().equals("monitor"))) {
            pending = null; // what was asked for later has ended
        }
        boolean bad = failed(entry) || entry.code() == NOT_INSTALLED;
        if (bad && expired(entry) && forgets(entry)) {
            return; // it is as if it had never been asked
        }
        known = true;
        if (!failed(entry)) {
            success(entry);
        } else if (!expired(entry)) {
            failure(entry);
        } else if (!origin.doubtsErrors()) {
            success(entry);
        } else {
            leftover(entry);
        }
    }

    /**
     * Where errors are believed an old failure of these was never there. Else only a probe is as good as not asked, as
     * it will be asked again: a failed start may have left something behind, and a monitor that goes on to fail is not
     * news.
     */
    private boolean forgets(HistoryEntry entry) {
        return entry.probe()
                || !origin.doubtsErrors()
                        && Set.of("monitor", "start", "promote", "demote").contains(entry.operation());
    }

    /** An operation under way may already have taken effect, and may not have. */
    private void begun(HistoryEntry entry) {
        switch (entry.operation()) {
            case "start" -> role = Role.STARTED;
            case "migrate_from" -> role = role == Role.STOPPED ? Role.STARTED : role;
            case "promote" -> role = Role.PROMOTED;
            case "monitor", "stop", "demote", "notify", "migrate_to", "reload-agent" -> {
                // nothing is known to have changed yet
            }
            default -> {
                return;
            }
        }
        boolean ends = Set.of("stop", "demote", "migrate_to").contains(entry.operation());
        if (ends && known && role == Role.STOPPED) {
            return; // there is nothing that it could change
        }
        boolean monitor = entry.operation().equals("monitor");
        if (!monitor || entry.probe()) {
            pending = entry;
        }
        known |= !monitor;
    }

    /** Whether the result is one to act on, and not merely a finding. */
    private boolean failed(HistoryEntry entry) {
        int rc = entry.code();
        if (erred(entry)) {
            return !hopeless(entry);
        }
        if (entry.probe()) {
            boolean demoted = rc == OK && entry.target() == PROMOTED;
            return (demoted || rc != OK && rc != NOT_RUNNING && rc != PROMOTED) && !hopeless(entry);
        }
        if (handsOff && rc == NOT_RUNNING) {
            return false; // whatever was asked: it does not run, and nobody minds
        }
        if (rc > OK && rc < NOT_RUNNING) {
            return true; // an error, whatever was expected
        }
        int target = entry.target() >= 0 ? entry.target() : expected(entry);
        return rc != target;
    }

    /**
     * Answers of a probe that say that the resource can neither run nor be started there. In a cluster of ours neither
     * an error of the executor nor an agent that does not understand its parameters has said that nothing runs.
     */
    private boolean hopeless(HistoryEntry entry) {
        boolean absent = entry.code() == NOT_INSTALLED && (!origin.doubtsErrors() || !entry.executorError());
        boolean unusable = entry.code() == INVALID_PARAMETER && !origin.doubtsErrors() && !erred(entry);
        boolean agentless = entry.status() == AGENT_MISSING
                && (!origin.doubtsErrors() || entry.code() == NOT_INSTALLED || entry.code() == NOT_RUNNING);
        return entry.probe() && (absent || unusable || agentless);
    }

    /**
     * Whether the executor reports an error; where errors are believed a plain one says no more than the exit code
     * beside it.
     */
    private boolean erred(HistoryEntry entry) {
        return entry.executorError() && (origin.doubtsErrors() || entry.status() != PLAIN_ERROR);
    }

    private int expected(HistoryEntry entry) {
        return promotedRole(entry) ? PROMOTED : OK;
    }

    private boolean promotedRole(HistoryEntry entry) {
        return entry.operation().equals("monitor")
                && primitive
                        .map(p -> p.operation("monitor", entry.interval()).role())
                        .map(r -> r.equalsIgnoreCase("promoted") || r.equalsIgnoreCase("master"))
                        .orElse(false);
    }

    /** Failures of probes and recurring monitors are forgotten after the failure timeout; so are counted ones. */
    private boolean expired(HistoryEntry entry) {
        if (primitive.isEmpty() || entry.operation().equals("stop")) {
            return false;
        }
        if (origin.doubtsErrors() && entry.operation().equals("monitor") && entry.code() == NOT_CONFIGURED) {
            return false; // only a cleanup probes the node again, so nothing else shows that the cause is gone
        }
        Duration timeout = FailCounts.timeout(primitive.get());
        Duration lasts = timeout.isZero() && entry.recurring() ? cut : timeout;
        if (lasts.isZero()) {
            return false;
        }
        if (primitive.get().operation(entry.operation(), entry.interval()).onFail() == OnFail.BLOCK) {
            return false; // what is blocked waits for the operator, however long
        }
        long age = now.getEpochSecond() - entry.lastChange();
        return failuresExpired && entry.lastChange() > 0 && age >= lasts.toSeconds();
    }

    private void success(HistoryEntry entry) {
        boolean begins = Set.of("start", "promote", "demote").contains(entry.operation());
        if (begins && entry.code() == NOT_RUNNING) {
            role = Role.STOPPED; // as expected, whatever it was to do
            return;
        }
        switch (entry.operation()) {
            case "start", "migrate_from" -> {
                role = Role.STARTED;
                settle();
            }
            case "demote" -> {
                role = Role.STARTED;
                demotedAfterFailure = failure != null;
                if (answer == OnFail.DEMOTE) {
                    settle(); // any other failure is answered by a stop, of which a demotion is the first part
                }
            }
            case "promote" -> {
                role = Role.PROMOTED;
                settle();
            }
            case "stop", "migrate_to" -> {
                role = Role.STOPPED;
                boolean sent = entry.operation().equals("migrate_to"); // with all that was wrong with it
                if (!cutOff() && !sent) {
                    settleByStop();
                }
            }
            case "monitor" -> found(entry);
            default -> role = role == Role.STOPPED ? Role.STARTED : role; // it was there to answer
        }
    }

    /** A connection that broke, and is made anew only after a while, stays broken when it has stopped. */
    private boolean cutOff() {
        return failure != null
                && failure.recurring()
                && primitive.filter(p -> !Connections.interval(p).isZero()).isPresent();
    }

    /** A stop does not correct the configuration error that a monitor found, so the resource stays banned. */
    private void settleByStop() {
        boolean misconfigured =
                failure != null && failure.operation().equals("monitor") && banned.equals(ResourceState.FATAL);
        settle();
        if (misconfigured) {
            banned = ResourceState.FATAL;
        }
    }

    /** A later success forgets a failure, but not one whose answer is meant to last until the operator clears it. */
    private void settle() {
        if (answer == OnFail.STOP || answer == OnFail.FENCE || answer == OnFail.STANDBY) {
            return;
        }
        failure = null;
        answer = null;
        if (origin.retriesAfterHardErrors()) {
            banned = "";
        }
    }

    /** What a monitor saw. */
    private void found(HistoryEntry entry) {
        boolean nothing = hopeless(entry); // without an agent nothing was asked
        switch (nothing ? NOT_RUNNING : entry.code()) {
            case OK -> role = role == Role.PROMOTED ? Role.PROMOTED : Role.STARTED; // only a demotion ends that
            case PROMOTED -> role = Role.PROMOTED;
            case NOT_RUNNING -> role = Role.STOPPED;
            case NOT_INSTALLED, INVALID_PARAMETER -> role = entry.probe() ? Role.STOPPED : role; // by then it ran
            default -> {
                // an expired failure tells nothing
            }
        }
        if (hopeless(entry) && !expired(entry)) {
            banned = forbidden(entry);
        }
        // One monitor can serve both roles, and its success after the demotion does not replace the stop.
        if (failure != null
                && failure.operation().equals("monitor")
                && failure.key().equals(entry.key())
                && !(demotedAfterFailure && origin.watchesEveryRole())) {
            settle();
        }
    }

    private void failure(HistoryEntry entry) {
        OnFail wish = primitive
                .map(p -> p.operation(entry.operation(), entry.interval()).onFail())
                .orElse(entry.operation().equals("stop") ? unstopped : OnFail.RESTART);
        if (wish == OnFail.IGNORE) {
            boolean missing = entry.status() == AGENT_MISSING && !origin.recordsOnlyAgentResults();
            if (!missing || entry.operation().equals("stop")) {
                ignored(entry);
                return;
            }
            wish = OnFail.RESTART; // on-fail=ignore is about the agent's results, and here no agent ran
        }
        boolean connection = primitive.map(Primitive::connection).orElse(false);
        if (!connection && answer != null && outlasts(entry, wish)) {
            role = leftBehind(entry);
            return; // the monitor usually fails after a failed stop, which must not make that a restart
        }
        failure = entry;
        demotedAfterFailure = false;
        if (!connection && stoppedWithContainer(entry)) {
            answer = OnFail.RESTART;
            role = Role.STOPPED;
            ignored = true;
            return;
        }
        boolean harmless =
                connection && (wish == OnFail.FENCE || entry.operation().equals("stop"));
        answer = harmless ? OnFail.RESTART : wish; // what is behind it is fenced
        role = leftBehind(entry);
        banned = forbidden(entry);
        if (banned.isEmpty() && entry.operation().equals("stop")) {
            banned = "stop failed"; // not again where it could not be stopped
        }
    }

    /** Whether the present failure stays. A monitor that replaced a blocking one would clear it by recovering. */
    private boolean outlasts(HistoryEntry later, OnFail wish) {
        boolean recoverable =
                answer == OnFail.BLOCK && wish == OnFail.BLOCK && later.recurring() && !failure.recurring();
        return recoverable || answer.outlasts(wish);
    }

    /** An old failure keeps the resource away from nowhere; what it left behind is to be stopped and started anew. */
    private void leftover(HistoryEntry entry) {
        if (answer != null && answer.isLasting()) {
            role = leftBehind(entry);
            return; // an earlier failure, such as that of a stop, has not expired
        }
        String before = banned;
        failure(entry);
        banned = before;
        answer = answer == OnFail.IGNORE || answer == OnFail.DEMOTE ? answer : OnFail.RESTART;
    }

    private void ignored(HistoryEntry entry) {
        if (failure == null
                || answer == OnFail.IGNORE
                || entry.operation().equals("stop")) { // an earlier failure still needs its recovery
            failure = entry;
            answer = OnFail.IGNORE;
        }
        ignored = true;
        role = switch (entry.operation()) {
            case "start", "demote" -> Role.STARTED;
            case "promote" -> Role.PROMOTED;
            case "stop" -> Role.STOPPED;
            default -> role == Role.STOPPED ? Role.STARTED : role;
        };
    }

    private Role leftBehind(HistoryEntry entry) {
        boolean promoted = entry.rc() == PROMOTED || entry.rc() == PROMOTED_FAILED || entry.rc() == DEGRADED_PROMOTED;
        if (promoted && !Set.of("demote", "migrate_from").contains(entry.operation())) {
            return Role.PROMOTED; // whatever it was to do
        }
        return switch (entry.operation()) {
            case "promote" -> Role.PROMOTED;
            case "demote" -> answer == OnFail.BLOCK ? Role.PROMOTED : Role.STARTED;
            case "start", "stop", "migrate_from" -> role == Role.STOPPED ? Role.STARTED : role; // it is as it was
            default -> monitored(entry);
        };
    }

    private Role monitored(HistoryEntry entry) {
        int rc = entry.code();
        if (rc == PROMOTED || rc == PROMOTED_FAILED) {
            return Role.PROMOTED;
        }
        return role == Role.STOPPED ? Role.STARTED : role;
    }

    /** Some exit codes say that trying again on this node is no use. */
    private String forbidden(HistoryEntry entry) {
        if (erred(entry)) {
            return switch (entry.status()) {
                case HARD_ERROR -> "hard error";
                case FATAL_ERROR -> ResourceState.FATAL;
                case AGENT_MISSING -> "not installed";
                default -> hopeless(entry) ? "not installed" : banned; // a timeout says nothing, whatever the exit code
            };
        }
        return switch (entry.code()) {
            case INVALID_PARAMETER -> "invalid parameter";
            case UNIMPLEMENTED -> entry.recurring() ? banned : "unimplemented"; // it ran without that monitor
            case NO_PRIVILEGES -> "insufficient privileges";
            case NOT_INSTALLED -> "not installed";
            case NOT_CONFIGURED -> ResourceState.FATAL;
            default -> banned;
        };
    }

    /** Whether it is a failed stop that the restart of the resource's container makes up for. */
    private boolean stoppedWithContainer(HistoryEntry entry) {
        return !origin.doubtsErrors()
                && entry.operation().equals("stop")
                && primitive
                        .filter(p -> p.container().isPresent())
                        .filter(p -> !p.operation("stop", Duration.ZERO).meta().containsKey("on-fail"))
                        .isPresent();
    }
}
