package org.systole.core.replay;

import org.systole.core.state.ClusterState;

/** The changes of the state machine up to release 0.3.0, each with the feature level that introduced it. */
public enum RuleChange {
    /** Intents carry the definition of their resource, and deleted resources are stopped and forgotten. */
    DEFINITIONS(2),
    /** An absent member is readmitted if no fencing has been attempted. */
    RETURNS(2),
    /** The instances of anonymous clones can migrate. */
    COPIES_MIGRATE(3),
    /** The circuit breaker delays nothing while all other nodes shut down. */
    ENDING_SITES(3),
    /** Shutdown locks and tickets are stored. */
    SHUTDOWN_LOCKS_AND_TICKETS(3),
    /** A recurring monitor can run where a resource is stopped. */
    STOPPED_MONITORS(3),
    /** It is recorded which devices have unfenced a node. */
    SWITCHED_ON_BY(3),
    /** An operator can make a node a witness. */
    WITNESSES(3),
    /** Nodes of a larger cluster can be without a vote. */
    DYNAMIC_VOTERS(4),
    /** Different resources exclude each other from one disk or address. */
    EXCLUSIVE_CLAIMS(4),
    /** A cleanup of the fencing history keeps interrupted unfencings. */
    FABRIC_FENCING(4),
    /** A transient attribute can be incremented by an entry. */
    INCREMENTS(4),
    /** A failure is counted even if the fail count is no number. */
    LENIENT_FAIL_COUNTS(4),
    /** Nodes publish their plug-ins, and plug-ins are installed cluster-wide. */
    PLUGINS(4),
    /** The state machine reads cluster options as the scheduler does: with rules, scores, references and aliases. */
    RESOLVED_OPTIONS(4),
    /** An absent member is also taken back after fencing attempts that certainly had no effect. */
    RETURNS_AFTER_FAILED_FENCING(4),
    /** A node that is known to be running is not declared down just because fencing has been disabled. */
    RUNNING_NODES(4),
    /** An agent of a template unit answers for all its instances. */
    TEMPLATES(4),
    /** One of two nodes can be the only voter. */
    TWO_NODES(4),
    /** A monitor result that reaches the log several times is recorded once. */
    UNIQUE_MONITOR_RESULTS(4),
    /** The circuit breaker counts and delays only the fencing of running members that the cluster itself decides. */
    BREAKER_FOR_RUNNING_NODES(5),
    /** A node is not recorded as drained while it reboots another. */
    DRAIN_AFTER_REBOOT(5),
    /** A failed first probe blocks a resource instead of causing a stop. */
    NEW_RESOURCES(5),
    /** A node that acted without quorum has its resources probed again, and keeps its incarnation. */
    REPROBE(5),
    /** The options of clones are read as the scheduler reads them, and discovery scopes apply. */
    RESOLVED_CLONES_AND_SCOPES(5),
    /** Two-node mode is enabled when adding or removing a node leaves two. */
    TWO_NODE_DEFAULTS(5),
    /** Unclean members follow the rollouts of plug-ins. */
    UNCLEAN_ROLLOUTS(5),
    /** After a clean stop of two nodes, the first to start waits for the other instead of fencing it. */
    WAIT_AFTER_CLEAN_STOP(5),
    /** Workers can be added. */
    WORKERS(5),
    /** The circuit breaker counts votes, and a worker that has not joined is not assumed to be idle. */
    BREAKER_COUNTS_VOTES(6),
    /** A monitor that stays degraded is recorded again when its reason changes. */
    CHANGED_WARNINGS(6),
    /** It is recorded that the last voter of two has restarted without a failure. */
    CLEAN_RESTARTS(6),
    /** A machine that has run beside the member of its name cannot join, and that name is not fenced. */
    DUPLICATE_MACHINES(6),
    /** A node that is added keeps the entry that the configuration already has for it. */
    EXISTING_NODE_ENTRIES(6),
    /** Two-node mode stays active while a third node has been added, but has not joined. */
    GROWING_PAIRS(6),
    /** What a probe finds on the target of an interrupted live migration has failed. */
    INCOMPLETE_MIGRATIONS(6),
    /** A node shuts down although it runs unmanaged resources, whose records remain. */
    LEFT_RESOURCES(6),
    /** A node that is down is switched off on request. */
    OFF_WHILE_DOWN(6),
    /** The outages of services are recorded. */
    OUTAGES(6),
    /** A successful start removes every earlier failure from the operation history, not only a monitor's. */
    RECOVERED_FAILURES(6),
    /** A resource restarts on its node while a node where it was stopped is unclean. */
    RESTARTS_IN_PLACE(6),
    /** A secret is retained for a rollback, and its change voids the checks of its device. */
    SECRETS_WITH_CHANGES(6),
    /** A witness is not fenced on request, or before it has published its role; and it publishes a due restart. */
    UNFENCED_WITNESSES(6),
    /** A resource does not start while a node reports it, or has not reported since the log was replaced. */
    UNRECORDED_ACTIVITY(6);

    private final int level;

    RuleChange(int level) {
        this.level = level;
    }

    public int level() {
        return level;
    }

    boolean isAt(int reached) {
        return reached >= level;
    }

    boolean isIn(ClusterState state) {
        return isAt(state.level());
    }
}
