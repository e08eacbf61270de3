package org.systole.core.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * The kinds of problem. Their names are stable, and docs/reference/problems.md explains each.
 */
public enum ProblemCode {
    NO_QUORUM(true, "Start the nodes that are down, or repair the network."),
    PEER_AWAITED(true, "Start the other node, or repair the network to it."),
    NODE_UNCLEAN(true, "It may still be running its resources. Start it, or repair the network to it."),
    FENCING_BLOCKED(true, "For the attempts so far, run: systole fence history"),
    NODE_STALLED(true, "Check the CPU load, disk, network and log file of the node."),
    DISK_FAILED(true, "Repair the disk or file system of NODE. Its kernel log has the cause: dmesg"),
    DATA_AT_RISK(true, "Check the data. Then run: systole acknowledge data-at-risk:RESOURCE"),
    DIVERGED_LOGS(true, "To list the changes, run on NODE: systole set-aside show"),
    RESOURCE_MULTIPLE_ACTIVE(true, "The cluster stops it there, unless it is unmanaged or has multiple-active=block."),
    RESOURCE_FAILED(true, "Fix the cause, and run: systole resource cleanup RESOURCE"),
    RESOURCE_UNREACHABLE(true, "Check the cable and the switch port, or make a node with a link available to it."),
    RESOURCE_STOPPED(true, "To see the cause: systole why RESOURCE"),
    SERVICE_DOWN(true, "Start its parts, or fix the cause that its check reports. It then recovers by itself."),
    RESOURCE_BANNED(true, "Fix the cause, and run: systole resource cleanup RESOURCE"),
    RESOURCE_CRASHING(true, "Fix the cause, and run: systole resource cleanup RESOURCE"),
    NO_PRIMARY(true, "To see the promotion scores: systole attribute list"),
    RECOVERY_BLOCKED(true, "To see the blocked steps: systole diagnose"),
    UNRECORDED_RESOURCE(
            true, "Add the resource to the configuration, or stop it by draining the node: systole drain NODE"),
    UNPROBED_NODE(true, "The cluster probes and recovers its resources when its current operations have ended."),
    DUPLICATE_NAME(
            true,
            "Rename or switch off the wrong machine; var/node-uuid has each one's ID. Then run: systole identify NODE ID"),
    SHARED_OUTLET(true, "Correct pcmk_host_map, or the address of the device."),
    SHARED_FILE_CONFLICT(true, "Put one version of the file on all nodes, and restart the resources that read it."),
    STATUS_INCOMPLETE(false, "If this lasts, read the status on another node."),
    SECRET_MISSING(false, "Store it with systole secret set."),
    REBOOT_HALTED(false, "Repair NODE. Then run systole reboot there again, or run: systole reboot release NODE"),
    NODE_OFFLINE(false, "If this lasts, see the log file of the node."),
    NODE_STOPPING(false, "It exits when its managed resources have stopped. To see what blocks that: systole diagnose"),
    LEFT_RUNNING(
            false, "Start Systole on NODE. If the machine is off, run on another node: systole fence confirm NODE"),
    NODE_STANDBY(false, "To end it: systole online NODE"),
    MAINTENANCE(false, "To end it: systole maintenance off"),
    RESOURCE_CHANGING(false, "It serves clients when the operation completes."),
    CLIENT_CHECK_FAILED(false, "Fix the cause. If the check passes on another node, begin with this node's network."),
    RESOURCE_DEGRADED(false, "It still runs. Fix the cause that its agent reports."),
    SHARED_FILE(false, "Put one version of the file on all nodes, and restart the resources that read it."),
    PVFS2_SERVER_MISSING(false, "Add it with systole pvfs2 setup. If it runs outside the cluster, acknowledge this."),
    STORAGE_CREATION(false, "Withdraw the permission once the server has started."),
    INSTANCE_FAILED(false, "Fix the cause, and run: systole resource cleanup RESOURCE"),
    FAILOVER_NO_QUORUM(false, "Start the nodes that are down, or add a witness."),
    FAILOVER_NO_FENCING(false, "To check the devices: systole fencing drill"),
    FAILOVER_NO_TARGET(false, "Check its constraints, fail counts and agents with: systole why RESOURCE"),
    FAILOVER_CHECK_FAILED(
            false, "Fix the cause on that node, or ban the service from it. Then run: systole failover check RESOURCE"),
    FAILOVER_UNCHECKED(false, "This ends by itself. To speed it up, run: systole failover check"),
    UNFENCED_MOUNT(
            false,
            "Add a fence device, and set stonith-enabled=true. To accept the risk of a corrupt file system, run:"
                    + " systole acknowledge unfenced-mount:RESOURCE"),
    TWO_NODE(false, "See docs/how-to/two-nodes.md."),
    CIRCUIT_BREAKER(false, "Fix the common cause, and run: systole fence release --reason TEXT"),
    FENCE_DEVICE(false, "To see the fencing levels: systole fencing check"),
    ALERT_FAILING(false, "Fix the alert or its recipient, and run: systole notify test"),
    NETWORK(false, "Check cables, switches and firewalls; docs/reference/security.md lists the ports."),
    DISK(false, "Check the free space and the state of the node's file system."),
    CLOCK(false, "Synchronize the clocks of the nodes."),
    SETTINGS(false, "Correct the option or the file."),
    PLUGIN(false, "To see the plug-ins of all nodes: systole plugin list"),
    LEFTOVER_CONSTRAINT(false, "To remove it: systole resource clear RESOURCE"),
    /** Reported by a node of another version, without a code that this version knows. */
    OTHER(false, "Run systole status on that node.");

    /** The groups in which problems are displayed, so that a cause precedes its effects. */
    public enum Group {
        /** Critical, and not merely a consequence. */
        CAUSE,
        /** A warning that can explain why a service is stopped, or has no target. */
        POSSIBLE_CAUSE,
        /** A service is down for a reason that the problem itself does not tell. */
        OUTAGE,
        OTHER_WARNING,
        /** The next failure would not be survived. */
        FAILOVER
    }

    private final boolean critical;
    private final String remedy;

    ProblemCode(boolean critical, String remedy) {
        this.critical = critical;
        this.remedy = remedy;
    }

    public static Optional<ProblemCode> parse(String key) {
        return Stream.of(values()).filter(code -> code.key().equals(key)).findFirst();
    }

    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a service is down or its data is at risk. Otherwise only redundancy or monitoring is affected. */
    public boolean critical() {
        return critical;
    }

    public Group group() {
        return switch (this) {
            case MAINTENANCE,
                    REBOOT_HALTED,
                    NODE_OFFLINE,
                    NODE_STOPPING,
                    LEFT_RUNNING,
                    NODE_STANDBY,
                    SECRET_MISSING,
                    LEFTOVER_CONSTRAINT -> Group.POSSIBLE_CAUSE;
            case RESOURCE_STOPPED, SERVICE_DOWN, NO_PRIMARY -> Group.OUTAGE;
            case FAILOVER_NO_QUORUM,
                    FAILOVER_NO_FENCING,
                    FAILOVER_NO_TARGET,
                    FAILOVER_CHECK_FAILED,
                    FAILOVER_UNCHECKED -> Group.FAILOVER;
            default -> critical ? Group.CAUSE : Group.OTHER_WARNING;
        };
    }

    public String severity() {
        return critical ? "critical" : "warning";
    }

    /** With these, the rest of the status is uncertain. */
    public boolean canBeAcknowledged() {
        return this != NO_QUORUM && this != NODE_UNCLEAN && this != STATUS_INCOMPLETE;
    }

    /** A problem with the general remedy of this code. */
    public Problem of(Object subject, String cause) {
        return new Problem(
                this,
                subject.toString(),
                cause,
                subject.equals("")
                        ? remedy
                        : remedy.replaceAll("NODE|RESOURCE", Matcher.quoteReplacement(subject.toString())));
    }

    public List<Problem> each(Object subject, List<String> causes) {
        return causes.stream().map(cause -> of(subject, cause)).toList();
    }
}
