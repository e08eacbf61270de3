package org.systole.simulator.story;

import java.util.Optional;
import org.systole.simulator.cluster.ObservedCluster;

/** The source of a run's steps. The two methods are called in turn, so that an event can suit its moment. */
public interface Script {
    /** Empty after the last step. */
    Optional<Timing> nextTiming();

    /** The text of the {@link Step} whose time has come. Must not change the cluster. */
    String nextEvent(ObservedCluster cluster);
}
