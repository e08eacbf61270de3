package org.systole.core.controller.local;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.view.resource.Operation;
import org.systole.core.controller.event.Event;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;

/** What an operator says has failed is written down as if a monitor had found it, so that it has the same answer. */
public final class FailureReport {
    private static final int RC_ERROR = 1;
    /** Running or promoted, and the same in a degraded state. */
    private static final Set<Integer> RUNNING = Set.of(0, 8, 190, 191);

    private static final Duration USUAL = Duration.ofSeconds(10);

    private FailureReport() {}

    /** Empty if the resource is not active on that node, or has left it by a live migration. */
    public static Optional<Entry> of(ClusterState state, Verb.Fail verb, long at) {
        return of(state, verb, RC_ERROR, at);
    }

    /** The same with this exit code of the monitor. */
    public static Optional<Entry> of(ClusterState state, Verb.Fail verb, int rc, long at) {
        NodeRecord node = state.node(verb.node());
        ResourceRecord record = node.resources().get(verb.resource());
        if (record == null
                || record.certainlyInactive()
                || record.known() == Known.SENT
                || node.incarnation().isEmpty()) {
            return Optional.empty();
        }
        Duration interval = state.view()
                .primitive(verb.resource())
                .flatMap(p -> p.recurring().stream()
                        .filter(o -> o.name().equals("monitor"))
                        .map(Operation::interval)
                        .findFirst())
                .orElse(USUAL);
        Entry.Result failed = new Entry.Result(
                verb.resource(),
                "monitor",
                interval.toMillis(),
                record.last(),
                false,
                Ended.DONE,
                rc,
                "marked as failed by " + verb.origin(),
                "",
                0);
        return Optional.of(new Entry.Results(node.node(), node.incarnation().get(), List.of(failed), at));
    }

    /**
     * Whether the line is an operator's report, which has no digest, and the monitor has found the resource running.
     * Recording that result would clear the failure before the recovery has begun.
     */
    static boolean outlasts(OperationRecord line, Event.Execution monitor) {
        return line.digest().isEmpty()
                && !line.asExpected()
                && monitor.ended() == Ended.DONE
                && RUNNING.contains(monitor.rc());
    }
}
