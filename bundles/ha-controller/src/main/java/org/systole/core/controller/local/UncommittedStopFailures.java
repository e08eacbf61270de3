package org.systole.core.controller.local;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.machine.LastingFailures;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;

/**
 * Brings a stop that has failed without quorum into the Raft log. When quorum returns, the node is only probed, and a
 * probe may miss what the stop has left. So its "not running" is reported as an error, and the stop that the cluster
 * then orders is reported with the earlier failure, which gets the configured response.
 */
public final class UncommittedStopFailures {
    private static final int ERROR = 1;
    private static final int NOT_RUNNING = 7;

    private final Knowledge known;
    private final SortedMap<ResourceId, Event.Execution> awaitingProbe = new TreeMap<>();
    private final SortedMap<ResourceId, Event.Execution> awaitingStop = new TreeMap<>();

    public UncommittedStopFailures(Knowledge known) {
        this.known = known;
    }

    /** Returns the result of the operation as the rest of the controller must see it. */
    public Event.Execution judge(Intent intent, Event.Execution result) {
        if (result.notRun()) {
            return result;
        }
        ResourceId resource = intent.resource();
        Event.Execution beforeProbe = awaitingProbe.remove(resource);
        Event.Execution beforeStop = awaitingStop.remove(resource);
        if (intent.isProbe() && beforeProbe != null && result.rc() == NOT_RUNNING) {
            awaitingStop.put(resource, beforeProbe);
            return new Event.Execution(
                    false, Ended.DONE, ERROR, "its stop has failed while the node had no quorum", result.tookMillis());
        }
        if (!intent.operation().equals("stop")) {
            return result;
        }
        Event.Execution stop = Optional.ofNullable(beforeStop).orElse(result);
        if ((stop.ended() != Ended.DONE || stop.rc() != 0) && !known.inMajority()) {
            awaitingProbe.put(resource, stop);
        }
        return stop;
    }

    /** The result of a stop that the Raft log had ordered can still be committed. */
    public void forgetCommitted() {
        awaitingProbe.keySet().removeIf(resource -> LastingFailures.exist(known.state, known.me(), resource));
    }
}
