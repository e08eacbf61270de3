package org.systole.core.command;

import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;

/** Calls agents of the node that answers because an operator says so, past the cluster. Thread-safe. */
public interface LocalAgents {
    /** Where no node runs. */
    LocalAgents NONE = call -> new Outcome(End.NO_NODE, 0, "", "");

    /** Calls the agent and waits for its answer. The cluster then looks at what the call may have changed. */
    Outcome run(Call call);

    /**
     * What is called.
     *
     * @param definition agent and parameters as configured; what runs is operated with those it was started with
     * @param overrides parameters that are put over these
     * @param level how thorough a check is to be; 0 for the usual
     * @param force whether what runs here already may be started or promoted once more
     */
    record Call(
            Operation operation,
            ResourceId resource,
            Definition definition,
            SortedMap<String, String> overrides,
            int level,
            Duration timeout,
            boolean force) {
        /** Whether it may start or stop something. */
        public boolean changes() {
            return operation != Operation.MONITOR && operation != Operation.VALIDATE;
        }
    }

    /** How a call ended. */
    enum End {
        /** The agent answered. */
        DONE,
        /** It did not, in time. */
        TIMED_OUT,
        /** This node has no such agent. */
        MISSING,
        /** It was not called: the resource might run twice. */
        REFUSED,
        /** There is no node to call it on. */
        NO_NODE
    }

    /**
     * What came of it.
     *
     * @param rc the agent's exit code, if it answered
     * @param reason what it said, or why it was not called
     * @param remark what the operator should know besides; empty for nothing
     */
    record Outcome(End end, int rc, String reason, String remark) {
        public Outcome {
            Objects.requireNonNull(end);
            Objects.requireNonNull(reason);
            Objects.requireNonNull(remark);
        }
    }
}
