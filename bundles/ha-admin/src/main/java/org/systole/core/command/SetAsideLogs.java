package org.systole.core.command;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.systole.core.state.ClusterState;

/** The Raft logs that this node has set aside, and whose changes wait for an operator's decision. */
public interface SetAsideLogs {
    SetAsideLogs NONE = Optional::empty;

    /** The next log to decide about. */
    Optional<Log> next();

    /** Why a log cannot be compared with the cluster's state yet, with the remedy. */
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    interface Log {
        String directory();

        /** One line for each change that the cluster lacks, or the reason why the log cannot be read. */
        List<String> changes();

        /** The state at the end of the log, with its secrets; empty if the log cannot be read. */
        Optional<ClusterState> state();

        /** Ends the problem. The files stay. */
        void resolve() throws IOException;
    }
}
