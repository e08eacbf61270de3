package org.systole.agent.ocf;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Command.Completed;

/**
 * The resources whose last start could not be executed, for example for lack of the script's interpreter. Only
 * a stopped resource is started, so these are still stopped, and a failure of their stop would fence a healthy node.
 */
final class UnexecutedStarts {
    private final Set<ResourceId> resources = ConcurrentHashMap.newKeySet();

    /** Records a call of the script. Returns whether it was a stop that could not be executed and had nothing to do. */
    boolean record(Request request, Completed completed) {
        return record(request, !completed.notInstalled());
    }

    /** Records a call for which the script was refused, and returns the call's result. */
    Result refused(Request request, Result refusal) {
        return record(request, false) ? Result.ok() : refusal;
    }

    private boolean record(Request request, boolean executed) {
        // By the time of a monitor or a probe, an operator may have started the service by hand.
        if (executed || request.operation() == Operation.MONITOR) {
            resources.remove(request.resource());
        } else if (request.operation() == Operation.START) {
            resources.add(request.resource());
        } else if (request.operation() == Operation.STOP) {
            return resources.remove(request.resource());
        }
        return false;
    }
}
