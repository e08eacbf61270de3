package org.systole.core.transport;

/** Which ports a node uses beside the one that its settings name for each network. */
public final class Ports {
    /** Heartbeats (UDP), and connections that tell by their end that a process ended (TCP), have the port plus this. */
    public static final int BESIDE = 100;

    /** Machines that were invited ask to join here (TCP), only while an invitation is open. */
    public static final int JOINING = 200;

    /** Workers connect to the voters here (TCP). */
    public static final int WORKERS = 300;

    static final int LAST = 65_535;

    /** A second node at one address takes the next free port, and of these at most so many. */
    static final int NEIGHBOURS = 5;

    private Ports() {}
}
