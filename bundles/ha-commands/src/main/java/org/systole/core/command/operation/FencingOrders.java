package org.systole.core.command.operation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.request.Verb;
import org.systole.core.status.StatusModel;

/** Fencing by hand: asks for it, and waits for what comes of it. */
public final class FencingOrders {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final long LOOK_EVERY_MILLIS = 100;

    private final Session session;

    public FencingOrders(Session session) {
        this.session = session;
    }

    /**
     * Requests a fencing or an unfencing.
     *
     * @param how off, reboot or on
     * @param delay seconds in addition to the delays of the devices; -1 disables all delays
     * @param rebooted whether the caller states that the node has rebooted since its fencing
     * @param waits whether to wait for the result
     */
    public ExitCode order(NodeId node, String how, Optional<String> why, long delay, boolean rebooted, boolean waits)
            throws Refusal, UsageError {
        Duration patience = session.patience(PATIENCE.plusSeconds(Math.max(0, delay)));
        List<FencingRecord> before = ended(node, how);
        boolean endsWithJoin = how.equals("off") && !isMember(node);
        String reason = why.orElse("requested by " + session.terminal().user());
        Verb request = new Verb.Fence(node, how, reason, session.origin(), delay, rebooted);
        session.submit(request);
        if (session.isDryRun() && !how.equals("on")) {
            warnIfImpossible(node);
        }
        if (session.isDryRun() || !waits) {
            return ExitCode.OK;
        }
        FencingRecord result = await(node, how, before, patience, endsWithJoin);
        if (how.equals("on") && !result.outcome().equals("confirmed")) {
            throw new Refusal(
                    ExitCode.ERROR,
                    "the request to switch " + node + " on was superseded. See: systole fence history " + node);
        }
        if (how.equals("off") && leavesOn(result)) {
            before = ended(node, how);
            session.submit(request);
            await(node, how, before, patience, false);
        }
        return ExitCode.OK;
    }

    /** Whether the request was merged with a reboot that had already begun, or ended because the node joined. */
    private boolean leavesOn(FencingRecord result) {
        return result.outcome().equals("confirmed")
                ? result.how().equals("reboot")
                : session.snapshot()
                        .report()
                        .node(result.target().value())
                        .filter(line -> line.online())
                        .isPresent();
    }

    private boolean isMember(NodeId node) {
        return session.snapshot()
                .report()
                .node(node.value())
                .filter(line -> line.online() && !line.unclean())
                .isPresent();
    }

    /** The attempts in the direction of the request: an unfencing is no result of a fencing, nor the reverse. */
    private List<FencingRecord> ended(NodeId node, String how) {
        return session.snapshot().fencing().stream()
                .filter(f -> isEnd(f, node) && f.how().equals("on") == how.equals("on"))
                .toList();
    }

    /** The plan of a dry run assumes that the fencing succeeds. */
    private void warnIfImpossible(NodeId node) {
        StatusModel status = session.snapshot().status();
        Stream.concat(status.health().problems().stream(), status.ifLost(node.value()).obstacle().stream())
                .filter(problem -> problem.code() == ProblemCode.FENCING_BLOCKED
                        || (problem.code() == ProblemCode.FAILOVER_NO_FENCING
                                && problem.subject().equals(node.value())))
                .findFirst()
                .map(Problem::cause)
                .or(() -> failedAttempt(node))
                .ifPresent(cause -> session.warn("Warning: The fencing may not succeed: " + cause));
    }

    /** The last attempt that has ended, if it was not confirmed. */
    private Optional<String> failedAttempt(NodeId node) {
        return FencingHistory.of(session, Optional.of(node)).stream()
                .filter(f -> !f.outcome().equals("pending"))
                .reduce((a, b) -> b)
                .filter(f -> !isEnd(f, node))
                .map(f -> "latest attempt: " + FencingHistory.line(f, session.show()));
    }

    private static boolean isEnd(FencingRecord f, NodeId node) {
        return f.target().equals(node) && List.of("confirmed", "overtaken").contains(f.outcome());
    }

    private FencingRecord await(
            NodeId node, String how, List<FencingRecord> before, Duration patience, boolean endsWithJoin)
            throws Refusal {
        long until = session.nanoTime() + patience.toNanos();
        List<FencingRecord> seen = new ArrayList<>(before);
        Progress progress = new Progress(session);
        while (session.nanoTime() < until) {
            boolean joined = endsWithJoin && isMember(node);
            // The history loses old attempts, so its length shows nothing.
            List<FencingRecord> ended = new ArrayList<>(ended(node, how));
            seen.forEach(ended::remove);
            // An earlier attempt can have been recorded just before the request, as when quorum returns.
            if (!ended.isEmpty() && session.snapshot().hasFencingRequest(node, !how.equals("on"))) {
                seen.addAll(ended);
            } else if (!ended.isEmpty()) {
                FencingRecord last = ended.get(ended.size() - 1);
                session.println(FencingHistory.line(last, session.show()));
                return last;
            }
            if (joined) {
                throw new Refusal(
                        ExitCode.ERROR,
                        node + " has joined the cluster before it could be switched off, which has ended the request."
                                + " See: systole fence history " + node);
            }
            progress.waitingFor("fence " + node + " (" + how + ")");
            session.pause(LOOK_EVERY_MILLIS);
        }
        String last = session.snapshot().fencing().stream()
                .filter(f -> f.target().equals(node))
                .reduce((a, b) -> b)
                .map(f -> "latest attempt: " + FencingHistory.line(f, session.show()))
                .orElse("no attempt was made");
        String problems = String.join("\n", Problem.causes(session.snapshot().problems()));
        throw new Refusal(
                ExitCode.TIMEOUT,
                "fencing of " + node + " was not confirmed within " + patience.toSeconds()
                        + " s. The cluster keeps retrying; " + last + (problems.isEmpty() ? "" : "\n" + problems));
    }
}
