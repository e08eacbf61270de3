package org.systole.core.state;

import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * The feature levels: what entries may contain, and by which rules they are applied. Each node publishes its highest
 * level in {@link Entry.Agents}, and {@link ClusterState#level} is the lowest of them. The constants name what differs
 * from release 0.3.0. The rules of earlier releases are in the package {@code replay}.
 *
 * <p>A new cluster starts at the level of its {@link Entry.Seed}. An upgraded one reaches {@link #ENFORCED_MINIMUM}
 * when all nodes that have ever joined have published it, or by an {@link Entry.Barrier}.
 */
public final class LogLevel {
    /** Stands before the level among what a node offers. */
    public static final String WORD = "systole:level:";

    /** The level of a node that has published none. */
    public static final int FIRST = 1;

    /** The cluster's level is a minimum: older nodes are refused, so a node that has never joined does not lower it. */
    public static final int ENFORCED_MINIMUM = 7;

    /** A secret ends with its owner, a previous one serves running instances, and nothing starts without its secret. */
    public static final int SECRETS_END = 7;

    /** Neither the only voter nor a restored cluster waits for a witness when it starts, or has it fenced. */
    public static final int UNAWAITED_WITNESSES = 7;

    /** A coordinator restores the secrets for which a change has stars inside a value. */
    public static final int MASKED_PARTS = 7;

    /** A worker is not fenced while a machine with its identifiers is being refused. */
    public static final int IDENTICAL_COPIES = 7;

    /** A restored cluster keeps out the boots that a worker's power switch does not control. */
    public static final int RESTORED_COPIES = 7;

    /** A node runs the agent's recommended monitor where none is configured. No entry depends on it. */
    public static final int RECOMMENDED_MONITORS = 7;

    /** The cluster stores the shared files that agents declare. */
    public static final int STORED_FILES = 7;

    /** The order and the stop settings of a deleted resource are kept until it has stopped. */
    public static final int REMOVED_RESOURCES = 7;

    /** A failure that only a cleanup clears outlasts a new incarnation of its node in the same boot. */
    public static final int LASTING_FAILURES = 7;

    /** The failures of a running resource that follow each other closely are counted. */
    public static final int CRASH_LOOPS = 7;

    /** A fencing result with the outcome {@code PENDING} adds its text to the record of an ended attempt. */
    public static final int FENCING_NOTES = 7;

    /** A member that has never joined does not count when a shutdown may have ended the quorum. */
    public static final int SHUTDOWN_COUNTS_ESTABLISHED = 7;

    /** A resource that stays active after a failure can be migrated and reloaded. */
    public static final int OPERATIONS_AFTER_FAILURE = 7;

    /** A cleanup keeps the records of both nodes of a live migration while one of its operations is in progress. */
    public static final int CLEANUP_KEEPS_MIGRATION = 7;

    /** A node that is down cannot join during an attempt to switch it off. */
    public static final int NO_JOIN_DURING_OFF = 7;

    /** A voter that joins with nothing active, and is lost before it has published its agents, is down. */
    public static final int UNPUBLISHED_JOINS = 7;

    /** A rollout changes several plug-ins together, and a jar may be larger than 16 MiB. */
    public static final int PLUGIN_SETS = 7;

    /** A restart is a request, and the state machine advances its phases. */
    public static final int REQUESTED_RESTARTS = 7;

    /** Every coordinator tells other nodes what it still has to do. */
    public static final int PENDING_ACTIONS_QUERY = 7;

    /** A start that fails with a hard error bans the node, whatever {@code start-failure-is-fatal} says. */
    public static final int FATAL_HARD_ERRORS = 7;

    /** The outage records count an address on a device without a carrier as down. */
    public static final int UNREACHABLE_OUTAGES = 7;

    /** A node that reboots without having been declared lost makes a planned outage unplanned, as a loss does. */
    public static final int REBOOT_IS_LOSS = 7;

    /** Failed operations are recorded with the outages. */
    public static final int FAILURE_HISTORY = 7;

    /** A worker that leaves a scope before it has joined must report what it runs. */
    public static final int UNSEEN_SCOPE_CHANGES = 7;

    /** Events are recorded with the outages, under the same numbers on all nodes. */
    public static final int EVENT_JOURNAL = 7;

    /** A lost witness is fenced if it is one of a pair, so that the takeover's reboot is completed. */
    public static final int WITNESS_OF_A_PAIR = 7;

    /** The outage records of a service include those of the resources that are {@code part-of} it. */
    public static final int COMPOSITE_SERVICES = 7;

    /** The coordinator moves services back to a node after its turn in {@code systole reboot}. */
    public static final int RETURN_AFTER_REBOOT = 7;

    /** The verdict of a drill is recorded for its service, and is an event. */
    public static final int DRILL_VERDICTS = 7;

    /** When maintenance or {@code is-managed=false} ends, a resource is probed where it is recorded as stopped. */
    public static final int PROBES_AFTER_HOLDS = 7;

    /** A probe that finds a resource stopped does not replace the record of the stop that followed its failure. */
    public static final int PROBE_KEEPS_STOP = 7;

    /** What this version knows. Release 0.3.0 has level 6, so every new kind of entry or rule needs level 7. */
    public static final int NEWEST = 7;

    /** The level of release 0.3.0, the oldest that this version runs beside. */
    public static final int OLDEST_PEER = 6;

    private LogLevel() {}

    /** Whether the next entry is applied by the rules of a release before 0.3.0, for which no decision is made. */
    public static boolean isLegacy(ClusterState state) {
        return state.seeded() && state.level() < OLDEST_PEER;
    }

    /** The level a node says it knows, by what it offers. */
    public static int said(SortedSet<String> offered) {
        return offered.tailSet(WORD).stream()
                .takeWhile(word -> word.startsWith(WORD))
                .mapToInt(word -> Integer.parseInt(word.substring(WORD.length())))
                .max()
                .orElse(FIRST);
    }

    /** The state after an entry, with the level that each node counts with from now on. */
    public static ClusterState settled(ClusterState before, ClusterState next) {
        int reached = Math.max(next.level(), ofJoinedNodes(next));
        return reached >= ENFORCED_MINIMUM ? raised(next, reached) : forgotten(next, before.level());
    }

    /** The lowest level of the nodes that have ever joined. The coordinator counts too: it decides before it joins. */
    private static int ofJoinedNodes(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> node.incarnation().isPresent()
                        || state.coordinator().filter(node.node()::equals).isPresent())
                .mapToInt(NodeRecord::level)
                .min()
                .orElse(FIRST);
    }

    /** The nodes that have not published this level can join only with it, so they count with it. */
    public static ClusterState raised(ClusterState state, int level) {
        return state.level() >= level ? state : state.mapNodes(n -> n.withLevel(Math.max(n.level(), level)));
    }

    /** A node that is down counts with at most the level that the cluster has had, as in release 0.3.0. */
    private static ClusterState forgotten(ClusterState state, int known) {
        Predicate<NodeRecord> forgotten = n -> isForgotten(n, known) && !state.isWorker(n.node());
        return state.nodes().values().stream().noneMatch(forgotten)
                ? state
                : state.mapNodes(n -> forgotten.test(n) ? n.withLevel(known) : n);
    }

    private static boolean isForgotten(NodeRecord node, int known) {
        return node.agents().isEmpty() && node.level() > known;
    }
}
