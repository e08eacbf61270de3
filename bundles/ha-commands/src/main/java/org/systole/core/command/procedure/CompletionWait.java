package org.systole.core.command.procedure;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.systole.cib.CibVersion;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.operation.ResourceRepair;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.NodeRecord;

/** {@code --wait}: runs a command, and then waits until the cluster has no actions pending. */
public record CompletionWait(Session session) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(100);

    /**
     * How long no action must be pending if the coordinator may know more: because this node could not ask it, or
     * because it may be about to notify a clone.
     */
    private static final Duration QUIET_TIME = Duration.ofMillis(300);

    private static final long MIN_PAUSE_MILLIS = 5;
    private static final long MAX_PAUSE_MILLIS = 100;
    private static final long MAX_REST_MILLIS = 1000;

    /** {@code systole wait}. */
    public static ExitCode untilIdle(Session session) throws Refusal, UsageError {
        new CompletionWait(session).await(session.patience(DEFAULT_TIMEOUT), true);
        return ExitCode.OK;
    }

    public ExitCode run(Command command) throws Refusal, UsageError {
        Parsed arguments = session.words();
        Duration timeout = session.waitLimit(DEFAULT_TIMEOUT);
        Snapshot before = session.snapshot();
        ExitCode code = command.run(session);
        if (arguments.has("dry-run")
                || session.terminal().way().equals("file")
                || !(code == ExitCode.OK || arguments.has("exit-code"))) {
            return code;
        }
        // Without a change of its own, as in crm_resource --wait, it may be waiting for one from another node.
        boolean changed = !CibVersion.of(before.cib()).equals(CibVersion.of(session.cib()));
        await(timeout, !changed);
        List<Problem> outages = outages(session.snapshot()).toList();
        List<String> known =
                outages.isEmpty() ? List.of() : outages(before).map(Problem::id).toList();
        List<String> caused = outages.stream()
                .filter(problem -> !known.contains(problem.id()))
                .map(Problem::cause)
                .toList();
        if (!caused.isEmpty()) {
            throw new Refusal(
                    ExitCode.ERROR,
                    "The change was made, but " + String.join("; ", caused) + ". See systole diagnose.");
        }
        return code;
    }

    /** Pacemaker's commands only wait, and after a stop on request other resources are expected to stop too. */
    private Stream<Problem> outages(Snapshot snapshot) {
        boolean stops =
                session.words().operands().stream().limit(2).anyMatch(word -> word.matches("disable|stop|drain"));
        return session.program().equals("systole") && !snapshot.source().isRefused()
                ? snapshot.status().health().problems().stream()
                        .filter(problem -> problem.code() == ProblemCode.RESOURCE_FAILED
                                || (!stops && problem.code() == ProblemCode.RESOURCE_STOPPED))
                : Stream.empty();
    }

    /** Waits after a change of this session. A node answers a change only when it shows the result. */
    public void await(Duration timeout) throws Refusal {
        await(timeout, false);
    }

    /** @param catchesUp whether a change may have been made on another node, which this one does not show yet */
    private void await(Duration timeout, boolean catchesUp) throws Refusal {
        long begun = session.nanoTime();
        long end = begun + timeout.toNanos();
        long idleSince = begun;
        CompletableFuture<Boolean> caughtUp =
                catchesUp ? session.cluster().catchUp(timeout) : CompletableFuture.completedFuture(true);
        boolean showsProgress = !session.isQuiet() && isOnScreen();
        List<String> shown = List.of();
        Snapshot seen = null;
        boolean idle = false;
        boolean notifies = false;
        while (true) {
            long lookBegun = session.nanoTime();
            Optional<Boolean> current = Optional.ofNullable(caughtUp.getNow(null)); // before the snapshot is taken
            Snapshot now = session.snapshot();
            if (!now.equals(seen)) { // a plan costs more than a comparison
                seen = now;
                if (hasDrainedThisNode(now)) {
                    return;
                }
                Snapshot planned = planned(now);
                notifies = now.hasNotifyingClone();
                idle = ResourceRepair.settled(planned, Set.of()) && !(notifies && now.isNotifying());
                List<String> steps =
                        showsProgress && !idle ? Steps.inOrder(planned.plan().orElseThrow()) : shown;
                if (!steps.equals(shown) && !steps.isEmpty()) {
                    session.terminal().remark("Waiting for: " + steps.get(0) + " (" + steps.size() + " left)\n");
                }
                shown = steps;
            }
            long time = session.nanoTime();
            if (!idle || current.isEmpty()) {
                idleSince = time;
            } else if ((!notifies && (current.get() || now.leadership().self()))
                    || time - idleSince >= QUIET_TIME.toNanos()) {
                return;
            }
            if (time - end >= 0) {
                throw new Refusal(
                        ExitCode.TIMEOUT,
                        "Timed out after " + timeout.toSeconds() + "s with actions still pending; see systole status.");
            }
            pause(session.nanoTime() - begun, session.nanoTime() - lookBegun);
        }
    }

    /** Looks less often the longer the wait has lasted. In a large cluster, plans get a third of a core at most. */
    private void pause(long waitedNanos, long lookNanos) throws Refusal {
        long millis =
                Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, TimeUnit.NANOSECONDS.toMillis(waitedNanos) / 10));
        session.pause(Math.max(millis, Math.min(MAX_REST_MILLIS, 2 * TimeUnit.NANOSECONDS.toMillis(lookNanos))));
    }

    /** The coordinator's own plan ignores a shutdown at first, in case more nodes follow. */
    private Snapshot planned(Snapshot now) {
        boolean draining = now.cib()
                .childOrEmpty("status")
                .children("node_state")
                .flatMap(node -> node.childOrEmpty("transient_attributes").descendants())
                .anyMatch(pair -> pair.attribute("name", "").equals(NodeRecord.SHUTDOWN));
        return draining ? now.withPlan(session.forecast().plan(now)) : session.planned(now);
    }

    /** The node that runs this command then exits, and does not see the remaining actions. */
    private boolean hasDrainedThisNode(Snapshot snapshot) {
        List<String> operands = session.words().operands();
        String self = snapshot.self().value();
        return operands.indexOf("drain") == 0
                && (operands.size() == 1
                        ? snapshot.report().nodes().stream().allMatch(node -> node.running() == 0)
                        : operands.get(1).equals(self))
                && snapshot.report()
                        .node(self)
                        .filter(node -> node.running() == 0 && (node.shutdown() || !node.online()))
                        .isPresent();
    }

    private boolean isOnScreen() {
        try {
            return session.terminal().read(Terminal.SCREEN).length > 0;
        } catch (IOException e) {
            return false;
        }
    }
}
