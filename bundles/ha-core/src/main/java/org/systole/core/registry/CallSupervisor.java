package org.systole.core.registry;

import java.util.Optional;

/** Follows the calls into site plug-ins on behalf of the cluster. Its methods run on the thread of the call. */
public interface CallSupervisor {
    /** For a process that is not a node. */
    CallSupervisor NONE = new CallSupervisor() {
        @Override
        public Optional<String> suspension(CallTarget target) {
            return Optional.empty();
        }

        @Override
        public void starting(CallTarget target) {}

        @Override
        public void ended(CallTarget target) {}
    };

    /** Why the call must not be made; empty if it may. */
    Optional<String> suspension(CallTarget target);

    /** The call is among {@link PluginGuard#inProgress}, and starts when this returns. */
    void starting(CallTarget target) throws InterruptedException;

    /** The call has returned. */
    void ended(CallTarget target);
}
