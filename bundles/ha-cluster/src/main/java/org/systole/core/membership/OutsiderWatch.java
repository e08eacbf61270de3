package org.systole.core.membership;

import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.model.Outsider;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;

/** Connects the code that admits voters and workers with the controller and the state. Thread-safe. */
public final class OutsiderWatch {
    private volatile ClusterState state = ClusterState.empty();
    private volatile Consumer<Outsider> listener = outsider -> {};

    public void applied(ClusterState next) {
        state = next;
    }

    /** The listener must not block. */
    public void listen(Consumer<Outsider> next) {
        listener = next;
    }

    public void heard(Outsider outsider) {
        listener.accept(outsider);
    }

    /** Why the machine must not enter a view under this name. */
    public Optional<String> refusal(NodeId node, String machine) {
        return DuplicateMachines.refusal(state, node, machine);
    }
}
