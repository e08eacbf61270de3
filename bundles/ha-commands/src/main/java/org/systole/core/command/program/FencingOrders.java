package org.systole.core.command.program;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.request.Verb;
import org.systole.core.status.StatusModel;

/** Fencing by hand: asks for it, and waits for what comes of it. */
final class FencingOrders {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final long LOOK_EVERY_MILLIS = 100;

    private final Session session;

    FencingOrders(Session session) {
        this.session = session;
    }

    /** @param how off, reboot or on */
    ExitCode order(NodeId node, String how) throws Refusal, UsageError {
        long delay = delay();
        Duration patience = session.patience(PATIENCE.plusSeconds(Math.max(0, delay)));
        Optional<FencingRecord> recent = recent(node, how);
        if (recent.isPresent()) {
            session.println(node + " was already fenced at "
                    + Instant.ofEpochSecond(recent.get().ended()) + ", which is within --tolerance");
            return ExitCode.OK;
        }
        List<FencingRecord> before = ended(node, how);
        boolean endsWithJoin = how.equals("off") && !isMember(node);
        String reason = session.words()
                .value("reason")
                .or(() -> session.words().value("tag"))
                .orElse("requested by " + session.terminal().user());
        Verb request = new Verb.Fence(
                node, how, reason, session.origin(), delay, session.words().has("rebooted"));
        session.submit(request);
        if (session.words().has("dry-run") && !how.equals("on")) {
            warnIfImpossible(node);
        }
        if (session.words().has("dry-run") || session.words().has("no-wait")) {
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
                .map(f -> "latest attempt: " + FencingHistory.line(f, FencingHistory.show(session)));
    }

    private long delay() throws UsageError {
        String delay = session.words().value("delay").orElse("0");
        if (!delay.matches("-1|[0-9]{1,4}s?")) {
            throw new UsageError("--delay " + delay
                    + " is not a number of seconds from 0 to 9999; -1 disables"
                    + " all delays, including those of the devices");
        }
        return Long.parseLong(delay.replace("s", ""));
    }

    /** An equivalent fencing that succeeded not longer ago than {@code --tolerance} says. */
    private Optional<FencingRecord> recent(NodeId node, String how) throws UsageError {
        String tolerance = session.words().value("tolerance").orElse("0");
        if (!tolerance.matches("[0-9]{1,6}s?")) {
            throw new UsageError("--tolerance " + tolerance + " is not a number of seconds");
        }
        long since = session.clock().instant().getEpochSecond() - Long.parseLong(tolerance.replace("s", ""));
        return session.snapshot().fencing().stream()
                .filter(f -> f.target().equals(node))
                // Fabric devices carry a reboot out as off.
                .filter(f ->
                        f.how().equals(how) || (how.equals("reboot") && f.how().equals("off")))
                .filter(f -> f.outcome().equals("confirmed") && f.ended() > since)
                .reduce((a, b) -> b);
    }

    private static boolean isEnd(FencingRecord f, NodeId node) {
        return f.target().equals(node) && List.of("confirmed", "overtaken").contains(f.outcome());
    }

    private FencingRecord await(
            NodeId node, String how, List<FencingRecord> before, Duration patience, boolean endsWithJoin)
            throws Refusal {
        long until = session.nanoTime() + patience.toNanos();
        List<FencingRecord> seen = new ArrayList<>(before);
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
                session.println(FencingHistory.line(last, FencingHistory.show(session)));
                return last;
            }
            if (joined) {
                throw new Refusal(
                        ExitCode.ERROR,
                        node + " has joined the cluster before it could be switched off, which has ended the request."
                                + " See: systole fence history " + node);
            }
            session.pause(LOOK_EVERY_MILLIS);
        }
        String last = session.snapshot().fencing().stream()
                .filter(f -> f.target().equals(node))
                .reduce((a, b) -> b)
                .map(f -> "latest attempt: " + FencingHistory.line(f, FencingHistory.show(session)))
                .orElse("no attempt was made");
        String problems = String.join("\n", Problem.causes(session.snapshot().problems()));
        throw new Refusal(
                ExitCode.TIMEOUT,
                "fencing of " + node + " was not confirmed within " + patience.toSeconds()
                        + " s. The cluster keeps retrying; " + last + (problems.isEmpty() ? "" : "\n" + problems));
    }
}
