package org.systole.core.executor;

import org.systole.api.agent.ResourceAgent;

/** Surrounds each call of an agent, on the worker thread and within the operation's timeout. */
@FunctionalInterface
public interface OperationGuard {
    /** Permits every call. */
    OperationGuard NONE = (agent, request, call) -> call.run();

    /**
     * Makes the call if it is permitted.
     *
     * @throws DeferredException if the agent was not called, and the operation may be attempted again
     */
    ResourceAgent.Result run(ResourceAgent agent, ResourceAgent.Request request, AgentCall call)
            throws InterruptedException, DeferredException;

    /** The guarded call. */
    @FunctionalInterface
    interface AgentCall {
        ResourceAgent.Result run() throws InterruptedException;
    }

    /** The operation must not run now. This is not a failure of the resource. */
    final class DeferredException extends Exception {
        private static final long serialVersionUID = 1L;

        public DeferredException(String reason) {
            super(reason);
        }
    }
}
