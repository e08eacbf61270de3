package org.systole.core.node;

import java.time.Duration;
import java.util.List;

/** Decides what to notify systemd of, in the assignments of sd_notify(3). */
final class SystemdStatus {
    private final Duration quorumWait;
    private List<String> sent = List.of();

    /** Without quorum the start ends after {@code quorumWait}, so that the first node does not block its operator. */
    SystemdStatus(Duration quorumWait) {
        this.quorumWait = quorumWait;
    }

    /** How far the node takes part in the cluster. */
    enum Phase {
        NO_QUORUM("No quorum"),
        JOINING("Joining"),
        ONLINE("Online"),
        LEAVING("Leaving");

        private final String text;

        Phase(String text) {
            this.text = text;
        }
    }

    /** Empty if systemd has this information already. */
    List<String> pending(Phase phase, String detail, Duration uptime) {
        // A node that the cluster does not admit must not block the boot either.
        Duration limit = phase == Phase.JOINING ? quorumWait.multipliedBy(4) : quorumWait;
        boolean ready = isReady() || phase == Phase.ONLINE || uptime.compareTo(limit) >= 0;
        String status = "STATUS=" + phase.text + "; " + detail;
        List<String> next = ready ? List.of(status, "READY=1") : List.of(status);
        return next.equals(sent) ? List.of() : next;
    }

    void delivered(List<String> assignments) {
        sent = assignments;
    }

    boolean isReady() {
        return sent.contains("READY=1");
    }
}
