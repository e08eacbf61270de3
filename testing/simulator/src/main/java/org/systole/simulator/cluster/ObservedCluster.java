package org.systole.simulator.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

/** What the generator and the shared checks know of a cluster, whether its machines are simulated or real. */
public interface ObservedCluster {
    Setup setup();

    /** The milliseconds since the beginning of the run. */
    long now();

    /** What a correct wall clock shows. */
    long wallMillis();

    /** The nodes that belong to the cluster now. */
    List<NodeId> nodes();

    Collection<Machine> machines();

    Machine machine(NodeId node);

    /** Whether Systole's process exists. */
    boolean isRunning(NodeId node);

    /** Whether the fault {@code repair} would change something. */
    boolean isDamaged(NodeId node);

    /** Whether the node claims to be a working member. */
    boolean isMember(NodeId node);

    /** Whether it is a member that is not leaving, or is recorded as down. */
    boolean isSettled(NodeId node);

    default boolean isWitness(NodeId node) {
        return false;
    }

    default boolean hasWorkersKey(NodeId node) {
        return false;
    }

    Optional<NodeId> leader();

    /** The committed element {@code configuration}. */
    Element configuration();

    /** The committed element {@code tickets}. */
    Element tickets();

    Map<String, String> transientAttributes(NodeId node);

    /** Whether an operation, a fencing, a boot, a pause or the detection of a failure is in progress. */
    boolean isBusy();

    /** The calls to agents, in order. */
    List<AgentCall> calls();

    void observe(Consumer<Observation> observer);

    /** The observer receives each new {@link #configuration}. */
    void observeConfiguration(Consumer<Element> observer);

    /** Reports a broken promise. */
    void report(String kind, String text);
}
