package org.systole.simulator.cluster;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.state.machine.ActiveResource;

/** What is really the case on one machine. The cluster sees it only through agents and fence devices. */
public final class Machine {
    public final NodeId node;
    public final SortedMap<String, Service> services = new TreeMap<>();
    public final AgentFaults faults = new AgentFaults();

    /** The fence devices that have switched their outlet off. */
    public final SortedSet<String> outletsOff = new TreeSet<>();

    /** The node's own records of what it may be running. They end with the boot. */
    final SortedMap<ResourceId, ActiveResource> records = new TreeMap<>();

    final StoredVersions versions = new StoredVersions();

    /** The running processes of {@code systole reboot}. They end with the boot. */
    public final SortedSet<String> clients = new TreeSet<>();

    /** How often the callers of the commands that were running here have gone, as with Ctrl-C. */
    public int hangUps;

    /** When the watchdog resets the machine, if it was opened in this boot. */
    long watchdogDue;
    /** The resources whose last check on this failover target has timed out. */
    public final SortedSet<String> timedOutChecks = new TreeSet<>();

    /** The timings that Systole has written to {@code ha.cf}. */
    Optional<Pace> pace = Optional.empty();

    /** Counts the machines that have had this name. */
    public int hardware;

    /** The highest counter of an incarnation that the node's directory knows. */
    long counter;

    /** Whether its files make it a worker. */
    boolean worker;

    /** Whether its files make it a witness. */
    boolean witness;

    public boolean power;

    /** Whether it cannot boot until it is repaired. */
    public boolean broken;

    /** Whether it reaches the shared storage. */
    public boolean storage = true;

    /** Machines reach each other if they have the same number. */
    public int partition;

    public boolean carrier = true;
    public int boot;
    public long clockOffsetSeconds;

    /** A running service. */
    public static final class Service {
        /** The parameters that it has taken up, with the values of secrets. */
        public SortedMap<String, String> parameters;

        public boolean promoted;

        /** Whether a stop has removed what the agent looks for, while a process lives on. */
        public boolean hidden;

        public Service(SortedMap<String, String> parameters) {
            this.parameters = parameters;
        }
    }

    public Machine(NodeId node) {
        this.node = node;
    }

    public String uuid() {
        return "uuid" + hardware + "-" + node;
    }

    /** Whether both have power and a path between them. */
    public boolean isLinkedTo(Machine other) {
        return power && other.power && partition == other.partition;
    }

    /** As on a machine without a disk, when it boots. */
    public void emptyDirectory() {
        counter = 0;
        pace = Optional.empty();
    }

    public String bootId() {
        return "boot" + boot;
    }

    public boolean runs(String resource) {
        return services.containsKey(resource);
    }

    public boolean isPromoted(String resource) {
        return runs(resource) && services.get(resource).promoted;
    }
}
