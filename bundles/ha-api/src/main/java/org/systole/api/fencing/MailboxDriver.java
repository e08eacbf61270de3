package org.systole.api.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A driver that fences by leaving a message on shared disks, as SBD does. Register it as a {@link FencingDriver}.
 *
 * <p>Each node with a watchdog polls its own mailboxes through this interface, and publishes their ids. It thereby
 * guarantees that it is down {@link Reading#messageWait} after a message was written to {@link Reading#quorum} of
 * them, even if it cannot read them or hangs.
 */
@ConsumerType
public interface MailboxDriver extends FencingDriver {
    /** Request parameter: the ids that the target has published, separated by spaces. Absent outside a cluster. */
    String ARMED = "armed-mailboxes";

    /** Request parameter: {@code true} if the target should restart instead of staying off. */
    String REBOOT = "reboot-target";

    /**
     * The disks of a device. Does not access them.
     *
     * @throws IllegalArgumentException if the parameters are invalid
     */
    List<String> disks(Map<String, String> parameters);

    /**
     * Reads the local node's mailbox without any cache, and creates it if necessary. May block for as long as the disk
     * does. Called concurrently for different disks, and while a request is in progress.
     *
     * @param armed the ids that this node already watches; a message in any other mailbox is outdated, and is cleared
     */
    Reading poll(Map<String, String> parameters, String disk, String plug, Set<String> armed)
            throws IOException, InterruptedException;

    /** What a mailbox tells its node to do. */
    enum Message {
        NONE,
        RESET,
        POWER_OFF,
        CRASH_DUMP
    }

    /**
     * One mailbox.
     *
     * @param id the same on all nodes, without white space; changes with the quorum and the wait
     * @param quorum how many mailboxes of the device a sender must write to
     * @param messageWait how long a sender waits before it confirms
     */
    record Reading(String id, int quorum, Duration messageWait, Message message) {}
}
