package org.systole.core.worker;

import org.systole.core.model.Position;

/** A state machine that can follow the cluster with the workers' key. */
public interface ViewReceiver {
    /**
     * Applies the output of {@link org.systole.core.state.codec.WorkerViewCodec}.
     *
     * @throws IllegalArgumentException if it does not fit the current state, which then stays as it is
     */
    void applyView(Position position, byte[] changes);
}
