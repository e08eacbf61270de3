package org.systole.itests.chaos;

import java.time.Duration;

/** The faults of real nodes that can last. A story writes {@code DISK_HANG} as {@code disk-hang}. */
enum FaultKind {
    POWER_CUT(Scope.NODE),
    RESET(Scope.NODE),
    SHUT_DOWN(Scope.NODE),
    KILL(Scope.NODE),
    PAUSE(Scope.NODE),
    ISOLATE(Scope.NODE),
    NO_THREADS(Scope.NODE),
    /** An Error ends the controller thread. */
    THREAD_DEATH(Scope.NODE),
    /** A power cut, after which the node starts from an earlier copy of its state. */
    RESTORE(Scope.NODE),
    DISK_HANG(Scope.NODE, 35),
    /** Heartbeats reach the node, but larger packets do not, so it stays in the view without following the log. */
    LARGE_PACKET_LOSS(Scope.NODE, 50),
    /** The node loses its link to one other. */
    LINK(Scope.LINKS),
    ONE_WAY_LINK(Scope.LINKS),
    FLAPPING_LINK(Scope.LINKS),
    /** The node keeps only its link to one other. */
    BRIDGE(Scope.LINKS),
    /** Each node reaches only its two neighbours. */
    RING(Scope.LINKS),
    /** One of two networks fails for the node. With a single network, the switch drops packets above 1400 bytes. */
    DEGRADED_NETWORK(Scope.HARMLESS),
    SET_CLOCK(Scope.HARMLESS),
    /** The disks of all nodes hang. */
    DISK_STALL(Scope.HARMLESS),
    /** A resource fails after the failed probe on a node without its agent has expired. */
    MISSING_AGENT(Scope.HARMLESS),
    /** A node that stands by for the PVFS2 servers loses their program. */
    REMOVE_PROGRAM(Scope.HARMLESS),
    /** The node makes a change of 100 kB every second. */
    LARGE_CHANGES(Scope.HARMLESS),
    /** All links lose 15 % of their packets at random. */
    PACKET_LOSS(Scope.HARMLESS),
    /** The file system of the node's Raft log is full, while another node writes several megabytes. */
    FULL_DISK(Scope.HARMLESS);

    /** Which nodes a fault can cost. */
    enum Scope {
        NODE,
        LINKS,
        HARMLESS
    }

    private final Scope scope;
    private final int detectionSeconds;

    FaultKind(Scope scope) {
        this(scope, 0);
    }

    FaultKind(Scope scope, int detectionSeconds) {
        this.scope = scope;
        this.detectionSeconds = detectionSeconds;
    }

    Scope scope() {
        return scope;
    }

    /** How much longer than a power cut the fault may take to be detected. */
    Duration detection() {
        return Duration.ofSeconds(detectionSeconds);
    }
}
