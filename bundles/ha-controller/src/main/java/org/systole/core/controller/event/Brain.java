package org.systole.core.controller.event;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Operation;
import org.systole.core.transition.Walk;
import org.systole.policy.Action;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;

/**
 * The pure functions of the policy that the controller calls; one object, so that tests can vary it.
 */
public interface Brain extends Walk.Digests {
    /** The policy. */
    Plan plan(SnapshotInput input);

    /**
     * The recurring monitors of a resource.
     *
     * @param resource by the id of the operation history
     * @param with what it runs with; empty where that is not known, and the configured definition counts
     * @param promoted whether it is promoted, for which there are monitors of their own
     */
    List<Recurring> monitors(
            Configuration configuration, ResourceId resource, Optional<Definition> with, boolean promoted);

    /** The recurring monitors that look for the resource where it is stopped, with {@code role=Stopped}. */
    List<Recurring> monitorsWhileStopped(Configuration configuration, ResourceId resource);

    /** The configuration that {@link #of} looks parameters up in, until the next call. */
    void configuration(Configuration configuration);

    @Override
    String of(Action.ResourceAction operation, Optional<Definition> with);

    /**
     * A monitor as configured.
     *
     * @param operation its other settings; empty for the defaults
     */
    record Recurring(long intervalMillis, long timeoutMillis, String digest, Optional<Operation> operation) {
        /** A monitor without other settings. */
        public Recurring(long intervalMillis, long timeoutMillis, String digest) {
            this(intervalMillis, timeoutMillis, digest, Optional.empty());
        }

        public static Recurring of(Operation monitor, String digest) {
            return new Recurring(
                    monitor.interval().toMillis(), monitor.timeout().toMillis(), digest, Optional.of(monitor));
        }
    }
}
