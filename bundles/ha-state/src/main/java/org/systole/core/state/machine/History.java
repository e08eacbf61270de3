package org.systole.core.state.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LastFailures;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NewResources;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.operation.Restart;
import org.systole.core.state.secret.MissingSecrets;

/** Writes results into a node's operation history: what is known afterwards, and what counts as a failure. */
public class History {
    private static final int RC_OK = 0;
    private static final int RC_NOT_INSTALLED = 5;
    private static final int RC_NOT_RUNNING = 7;
    private static final int RC_PROMOTED = 8;
    private static final int RC_PROMOTED_FAILED = 9;

    private final ClusterState state;
    private final long at;
    private final List<String> refusals = new ArrayList<>();
    private NodeRecord node;
    private long lines;
    private NewResources newResources;

    protected History(ClusterState state, NodeRecord node, long at) {
        this.state = state;
        this.node = node;
        this.at = at;
        this.newResources = state.newResources();
    }

    NewResources newResources() {
        return newResources;
    }

    NodeRecord node() {
        return node;
    }

    long lines() {
        return lines;
    }

    List<String> refusals() {
        return refusals;
    }

    /**
     * A node to which an agent came. What it said for want of that agent is forgotten, so that it is asked again:
     * "not installed" would keep the resource away from it for good.
     */
    NodeRecord askedAgain(Set<String> offered) {
        TreeMap<ResourceId, ResourceRecord> all = new TreeMap<>(node.resources());
        all.values()
                .removeIf(record ->
                        offers(offered, record) && !offers(node.agents(), record) && record.saidOnlyNotInstalled());
        return node.withResources(all);
    }

    protected boolean offers(Set<String> agents, ResourceRecord record) {
        return agents.contains(record.agent()) || AgentTemplate.covers(agents, record.agent());
    }

    void settle(Entry.Result result) {
        ResourceRecord record = node.resources().get(result.resource());
        if (record == null) {
            refuse(result, "the resource has no recorded state");
        } else if (result.intervalMillis() > 0) {
            settleRecurring(result, record);
        } else if (record.pending().filter(p -> p.id().equals(result.intent())).isEmpty()) {
            refuse(result, "intent " + result.intent() + " is not pending");
        } else if (record.pending().get().intent().notice().isPresent()) {
            settleNotice(result, record, record.pending().get().intent());
        } else if (result.notRun() && MovesByHand.mayHaveArrived(state, node, result.resource())) {
            put(result.resource(), record.withoutPending());
        } else if (isExcusedProbe(result, record)) {
            put(result.resource(), record.withoutPending().withKnown(Known.STOPPED));
        } else if (result.notRun()) {
            settleNotRun(result, record);
        } else {
            settleIntent(result, record, record.pending().get().intent());
            if (record.hasOutdatedProbe() && saysOnlyStopped(node, result.resource())) {
                node = EndedHolds.unprobed(state, node, result.resource());
            }
        }
    }

    /** Whether the resource is stopped, with no operation in progress and no shutdown lock. */
    static boolean saysOnlyStopped(NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        return record != null
                && record.certainlyInactive()
                && record.pending().isEmpty()
                && record.lockedSince() == 0
                && !record.isFenceDevice();
    }

    /** After a hold, a record with a history counts as stopped in the same cases as one without. */
    private boolean isExcusedProbe(Entry.Result result, ResourceRecord record) {
        Intent intent = record.pending().orElseThrow().intent();
        if (!intent.isProbe() || !record.awaitsProbeDespiteHistory()) {
            return false;
        }
        return result.notRun()
                ? !offers(node.agents(), record)
                : EndedHolds.isInMaintenance(state, node)
                        && isFailure(line(result, intent, ended(result), result.rc()));
    }

    private void refuse(Entry.Result result, String why) {
        refusals.add("result of " + result.operation() + " of " + result.resource() + " dropped: " + why);
    }

    /**
     * The agent is missing: nothing happened. A probe of what nobody ever heard of here then means "not here", unless
     * the agent came while the probe was answered: then it is asked again, as {@link #askedAgain} would have had it.
     */
    private void settleNotRun(Entry.Result result, ResourceRecord record) {
        Intent intent = record.pending().orElseThrow().intent();
        boolean unheard = intent.isProbe() && record.awaitsFirstProbe() && !record.awaitsProbeDespiteHistory();
        boolean left = intent.isProbe() && MovesByHand.hasLeft(state, node, result.resource());
        if (unheard && offers(node.agents(), record)) {
            node = node.without(result.resource());
        } else if (unheard || (left && !offers(node.agents(), record))) {
            newResources = newResources.withProbe(result.resource(), node.node(), Optional.empty());
            OperationRecord line = line(result, intent, Ended.NOT_INSTALLED, RC_NOT_INSTALLED);
            put(result.resource(), record.settled(Known.STOPPED, result.intent(), lastId(result), line, false));
        } else {
            put(result.resource(), record.withoutPending());
        }
    }

    /** However it ended, it is told; a failure is written down and has no consequences. */
    private void settleNotice(Entry.Result result, ResourceRecord record, Intent intent) {
        String id = intent.notice().orElseThrow().line(result.resource());
        put(result.resource(), record.withoutPending().withLine(id, line(result, intent, ended(result), result.rc())));
    }

    /** What was begun and given up may have done anything, and is no mere line about something that did not happen. */
    private static Ended ended(Entry.Result result) {
        return result.ended() == Ended.CANCELLED ? Ended.ERROR : result.ended();
    }

    private void settleIntent(Entry.Result result, ResourceRecord record, Intent intent) {
        OperationRecord line = StrayDelivery.judged(record, line(result, intent, ended(result), result.rc()));
        boolean failed = isFailure(line);
        boolean optional = record.awaitsOptionalProbe() || record.awaitsProbeAfterDeletion();
        if (failed && intent.isProbe() && optional && !newResources.contains(result.resource())) {
            recordAsStopped(result, record, intent);
            return;
        }
        if (failed && record.known() == Known.UNHEARD && MissingSecrets.isProbeWithoutSecret(state, intent)) {
            newResources = newResources.including(result.resource()); // a stop would fail too, and fence the node
        }
        if (intent.isProbe() && newResources.contains(result.resource()) && !record.runs()) {
            if (failed) {
                settleFailedFirstProbe(result, record, intent);
                return;
            }
            newResources = newResources.withProbe(result.resource(), node.node(), Optional.empty());
        }
        String id = intent.inPassing() ? result.resource() + "_" + intent.operation() + "_0" : lastId(result);
        OperationRecord kept = confirmsRecovery(result, record, intent, line)
                ? record.history().get(id)
                : line;
        ResourceRecord after =
                record.settled(after(record.known(), intent, line), result.intent(), id, kept, line.asExpected());
        if (!intent.isProbe() || failed) {
            // what failed while it ran is not mended by a demotion, the first part of its restart, nor by a stop:
            // the answer may be one that lasts until somebody cleans it up (on-fail stop, standby)
            boolean ends = Set.of("demote", "stop").contains(intent.operation());
            after = after.withoutRecurringBut(ends || keepsFailure(record, result, line) ? failureId(result) : "");
        }
        if (!failed && (intent.operation().equals("start") || intent.operation().equals("stop"))) {
            after = after.withoutPassing(intent.resource());
        }
        if (!failed && intent.operation().equals("stop")) {
            after = ShutdownLocks.stopped(state, node, intent, after);
            if (record.runs() && state.level() >= LogLevel.CRASH_LOOPS) {
                node = CrashLoops.afterStop(node, result.resource(), at);
            }
        }
        if (intent.isReload() && !failed) {
            after = after.reloaded(lastId(result), line);
        }
        if (failed) {
            after = withFailure(after, result, line);
        } else if (Set.of("start", "migrate_from").contains(intent.operation())) {
            after = recovered(after, result);
        }
        put(result.resource(), after);
        if (failed && !intent.isProbe()) {
            count(result);
        }
    }

    /** Without the line of the stop that followed a failure, the scheduler would recover from that failure again. */
    private boolean confirmsRecovery(Entry.Result result, ResourceRecord record, Intent intent, OperationRecord line) {
        return state.level() >= LogLevel.PROBE_KEEPS_STOP
                && intent.isProbe()
                && line.asExpected()
                && (record.known() == Known.STOPPED || record.known() == Known.UNKNOWN)
                && record.history().containsKey(failureId(result))
                && record.history().containsKey(lastId(result));
    }

    /** Once a demotion has replaced the line of a start, the scheduler would recover from an earlier failure again. */
    protected ResourceRecord recovered(ResourceRecord record, Entry.Result start) {
        return record.withoutLine(failureId(start));
    }

    /** The scheduler sees "not running", so it stops nothing; {@link Admission} refuses the start. */
    private void settleFailedFirstProbe(Entry.Result result, ResourceRecord record, Intent intent) {
        ResourceId id = result.resource();
        boolean current = state.facts()
                .primitive(id)
                .filter(primitive -> primitive.parametersVary()
                        || state.facts().timed().dependsOnTime()
                        || intent.definition()
                                .map(primitive.definition()::equals)
                                .orElse(true))
                .isPresent();
        if (!current) {
            node = node.without(id); // changed or deleted during the probe
            return;
        }
        newResources = newResources.withProbe(
                id, node.node(), Optional.of(result.reason().isBlank() ? "exit code " + result.rc() : result.reason()));
        recordAsStopped(result, record, intent);
    }

    private void recordAsStopped(Entry.Result result, ResourceRecord record, Intent intent) {
        put(
                result.resource(),
                record.settled(
                        Known.STOPPED,
                        result.intent(),
                        lastId(result),
                        line(result, intent, Ended.DONE, RC_NOT_RUNNING),
                        false));
    }

    private static String lastId(Entry.Result result) {
        return result.resource() + "_last_0";
    }

    private static String failureId(Entry.Result result) {
        return LastFailures.lineId(result.resource());
    }

    private ResourceRecord withFailure(ResourceRecord record, Entry.Result result, OperationRecord failure) {
        node = node.withFailures(node.failures().with(result.resource(), failure));
        return keepsFailure(record, result, failure) ? record : record.withLine(failureId(result), failure);
    }

    private boolean keepsFailure(ResourceRecord record, Entry.Result result, OperationRecord later) {
        return isFailure(later)
                && LastingFailures.outlasts(
                        state, result.resource(), record.history().get(failureId(result)), later);
    }

    private OperationRecord line(Entry.Result result, Intent intent, Ended ended, int rc) {
        lines++;
        return new OperationRecord(
                intent.operation(),
                0,
                state.calls() + lines,
                rc,
                ended,
                intent.targetRc(),
                intent.digest(),
                at,
                result.tookMillis(),
                result.reason(),
                result.intent(),
                result.restart(),
                intent.peer());
    }

    /** What a probe finds is no failure, even if it is not what was expected. A notification has none. */
    static boolean isFailure(OperationRecord line) {
        if (!line.operation().equals("monitor") || line.intervalMillis() > 0) {
            return !line.asExpected() && !line.operation().equals(Intent.NOTIFY);
        }
        boolean answer = line.meaning() == RC_OK
                || line.meaning() == RC_NOT_RUNNING
                || line.meaning() == RC_PROMOTED
                || line.meaning() == RC_NOT_INSTALLED;
        return !answer || line.status() != Ended.DONE && line.status() != Ended.NOT_INSTALLED;
    }

    private static Known after(Known before, Intent intent, OperationRecord line) {
        if (intent.isProbe()) {
            return afterProbe(before, line);
        }
        if (!line.asExpected()) {
            return afterFailure(before, line);
        }
        return switch (intent.operation()) {
            case "start", "demote", "migrate_from" -> Known.STARTED;
            case "promote" -> Known.PROMOTED;
            case "migrate_to" -> Known.SENT;
            case "stop" -> Known.STOPPED;
            default -> before;
        };
    }

    private static Known afterFailure(Known before, OperationRecord line) {
        boolean said = line.meaning() == RC_PROMOTED || line.meaning() == RC_PROMOTED_FAILED;
        boolean promoted = before.perhapsPromoted() || line.operation().equals("promote") || said;
        return promoted ? Known.FAILED_PROMOTED : Known.FAILED;
    }

    private static Known afterProbe(Known before, OperationRecord line) {
        if (line.status() != Ended.DONE && line.status() != Ended.NOT_INSTALLED) {
            return afterFailure(before, line);
        }
        return switch (line.meaning()) {
            case RC_OK -> Known.STARTED;
            case RC_PROMOTED -> Known.PROMOTED;
            case RC_NOT_RUNNING, RC_NOT_INSTALLED -> Known.STOPPED;
            default -> afterFailure(before, line);
        };
    }

    /** A recurring monitor counts only if no later operation was decided since it was begun. */
    private void settleRecurring(Entry.Result result, ResourceRecord record) {
        if (!record.last().equals(result.intent())
                || record.pending().isPresent()
                || isArriving(record)
                || result.notRun()) {
            refuse(result, "a later operation superseded it");
            return;
        }
        if (isRecorded(result, record)) {
            refuse(result, "it is already recorded");
            return;
        }
        boolean stopped = isStopped(record);
        if (stopped && result.rc() != RC_NOT_RUNNING) {
            settleFound(result, record);
            return;
        }
        boolean either = record.known() == Known.FAILED_PROMOTED && result.rc() == RC_PROMOTED;
        int running = record.known() == Known.PROMOTED || either ? RC_PROMOTED : RC_OK;
        int target = stopped ? RC_NOT_RUNNING : running;
        lines++;
        OperationRecord line = new OperationRecord(
                result.operation(),
                result.intervalMillis(),
                state.calls() + lines,
                result.rc(),
                ended(result),
                target,
                result.digest(),
                at,
                result.tookMillis(),
                result.reason(),
                IntentId.NONE,
                Restart.NONE,
                "");
        ResourceRecord after = record.withLine(recurringId(result), line);
        if (!line.asExpected()) {
            after = withFailure(after, result, line).withKnown(afterFailure(record.known(), line));
        }
        put(result.resource(), after);
        // A failure that an operator reports has no digest, and is no crash.
        if (!line.asExpected()
                && record.runs()
                && !result.digest().isEmpty()
                && state.level() >= LogLevel.CRASH_LOOPS) {
            node = CrashLoops.afterFailure(node, result, at);
        }
        if (!line.asExpected()) {
            count(result);
        }
    }

    protected boolean isArriving(ResourceRecord record) {
        return record.known() == Known.ARRIVING;
    }

    /** Whether the monitor is expected to find nothing. */
    protected boolean isStopped(ResourceRecord record) {
        return record.certainlyInactive();
    }

    /**
     * A node submits only changed results, but repeats each until it has applied the entry itself. A failure that an
     * operator reports has no digest, and is submitted once.
     */
    private boolean isRecorded(Entry.Result result, ResourceRecord record) {
        OperationRecord line = record.history().get(recurringId(result));
        return line != null
                && !result.digest().isEmpty()
                && line.digest().equals(result.digest())
                && repeats(line, result, result.reason());
    }

    protected boolean repeats(OperationRecord line, Entry.Result result, String reason) {
        return line.hasResult(result.rc(), ended(result), reason);
    }

    private static String recurringId(Entry.Result result) {
        return result.resource() + "_monitor_" + result.intervalMillis();
    }

    /** What was stopped here runs, or nobody can tell: somebody else started it. It is as if a probe had found that. */
    private void settleFound(Entry.Result result, ResourceRecord record) {
        Intent probe = new Intent(
                result.operation(),
                result.resource(),
                node.node(),
                node.incarnation().orElseThrow(),
                result.tookMillis(),
                RC_NOT_RUNNING,
                result.digest(),
                at);
        ResourceRecord asked = record.withoutRecurringBut("")
                .withPending(result.intent(), probe, () -> state.facts().definition(result.resource()));
        settleIntent(result, asked, probe);
    }

    private void put(ResourceId resource, ResourceRecord record) {
        node = node.with(resource, record);
    }

    /** The fail count of the operation, as the transient attribute the field uses for it. */
    private void count(Entry.Result result) {
        String suffix = result.resource() + "#" + result.operation() + "_" + result.intervalMillis();
        boolean fatal = result.operation().equals("stop")
                || (result.operation().equals("start")
                        && (state.isEnabled("start-failure-is-fatal", true) || isFatalStart(result)));
        if (!fatal && result.operation().equals("start") && state.level() >= LogLevel.CRASH_LOOPS) {
            node = CrashLoops.afterFailure(node, result, at);
        }
        String before = node.attributes().getOrDefault("fail-count-" + suffix, "0");
        String now = fatal || before.equals("INFINITY") ? "INFINITY" : incremented(before);
        node = node.withAttribute("fail-count-" + suffix, Optional.of(now))
                .withAttribute("last-failure-" + suffix, Optional.of(String.valueOf(at)));
    }

    /** The scheduler moves a resource away after such a result, so a retry would send it to and fro without end. */
    private boolean isFatalStart(Entry.Result result) {
        return state.level() >= LogLevel.FATAL_HARD_ERRORS && isHardError(result.rc());
    }

    private static boolean isHardError(int rc) {
        return rc >= ResourceAgent.Status.INVALID_PARAMETER.code() && rc <= ResourceAgent.Status.NOT_CONFIGURED.code();
    }

    /** An operator can set the attribute to any text. */
    protected String incremented(String count) {
        return Score.text(Score.add(Math.max(0, Score.of(count, 0)), 1));
    }
}
