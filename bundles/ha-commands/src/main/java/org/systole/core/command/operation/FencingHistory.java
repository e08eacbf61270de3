package org.systole.core.command.operation;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.report.Show;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Session;

/** What was fenced: from the log, so that every node tells the same. */
public final class FencingHistory {
    private FencingHistory() {}

    /** The attempts on one node, or on all, oldest first. */
    public static List<FencingRecord> of(Session session, Optional<NodeId> node) {
        return session.snapshot().fencing().stream()
                .filter(f -> node.isEmpty() || f.target().equals(node.get()))
                .toList();
    }

    /** @param node nobody for all nodes */
    public static ExitCode history(Session session, Optional<NodeId> node) {
        List<FencingRecord> found = of(session, node);
        if (found.isEmpty()) {
            session.println(node.map(n -> n + " was never fenced.").orElse("No node was fenced."));
        }
        for (int i = found.size() - 1; i >= 0; i--) {
            session.println(line(found.get(i), session.show()));
        }
        return ExitCode.OK;
    }

    public static String line(FencingRecord f, Show show) {
        String when = f.ended() == 0
                ? "since " + show.time(f.started())
                : "at " + show.time(f.ended()) + " after " + (f.ended() - f.started()) + "s";
        return f.target() + " " + f.how() + " " + f.outcome() + " " + when
                + (f.device().isEmpty() ? "" : " with " + f.device())
                + (f.executor().isEmpty() ? "" : " by " + f.executor())
                + (f.requester().isEmpty() ? "" : " for " + f.requester())
                + (f.reason().isEmpty() ? "" : ": " + f.reason());
    }

    public static Optional<FencingRecord> lastConfirmed(Session session, Optional<NodeId> node) {
        return of(session, node).stream()
                .filter(f -> f.outcome().equals("confirmed"))
                .reduce((a, b) -> b);
    }

    public static ExitCode last(Session session, NodeId node) {
        Optional<FencingRecord> last = lastConfirmed(session, Optional.of(node));
        session.println(last.map(f -> "Node " + node + " was last fenced at " + Instant.ofEpochSecond(f.ended()))
                .orElse("Node " + node + " was never fenced"));
        return ExitCode.OK;
    }
}
