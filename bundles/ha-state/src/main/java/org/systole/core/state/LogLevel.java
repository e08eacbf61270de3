package org.systole.core.state;

import java.util.SortedSet;
import java.util.function.Predicate;
import org.systole.cib.Element;

/**
 * What entries of the log may hold, and by which rules they are applied. Nodes of two versions apply one log alike only
 * while it is of a level that both know; so every node says in {@link Entry.Agents} up to which one it does, and {@link
 * ClusterState#level} is what all know. Whoever adds a kind of entry, a field that counts, or a rule to {@link Applier}
 * or {@link Admission}, asks for the level first.
 *
 * <p>A new cluster starts at the level of its {@link Entry.Seed}. An upgraded one reaches {@link #ENFORCED_MINIMUM}
 * when all nodes that have ever joined have published it.
 */
public final class LogLevel {
    /** Stands before the level among what a node offers. */
    public static final String WORD = "systole:level:";

    /** Known by nodes that say nothing of levels. */
    public static final int FIRST = 1;

    /** Intents say what an operation is carried out with; what is deleted while it runs is stopped and forgotten. */
    public static final int DEFINITIONS = 2;

    /** A member that was given up for its absence is taken back while nobody was told to fence it. */
    public static final int RETURNS = 2;

    /** A barrier can set cluster time back. */
    public static final int TIME = 2;

    /** A recurring monitor may look where a resource is stopped, and say that it runs there. */
    public static final int STOPPED_MONITORS = 3;

    /** Copies of clones migrate while they run. */
    public static final int COPIES_MIGRATE = 3;

    /** It is remembered which devices switched a node on. */
    public static final int SWITCHED_ON_BY = 3;

    /** A node that was shut down keeps what waits for it. */
    public static final int SHUTDOWN_LOCKS = 3;

    /** The brake does not keep a node from being fenced where all others are to end. */
    public static final int ENDING_SITES = 3;

    /** Attributes of several nodes are written at once. */
    public static final int ATTRIBUTES_TOGETHER = 3;

    /** The site knows of tickets. */
    public static final int TICKETS = 3;

    /** Values of parameters are kept beside the configuration; stars in a document mean the secret that is stored. */
    public static final int SECRETS = 3;

    /** Nodes come and go, and the log says whose votes count. */
    public static final int VOTERS = 3;

    /** One node takes the place of another, becomes a witness, and all take up other times. */
    public static final int NODES_CHANGE = 3;

    /** The cluster has users of its own. */
    public static final int USERS = 3;

    /** Coordinators let the others know which alerts they have sent. */
    public static final int ALERT_MARKS = 3;

    /** The state machine reads cluster options as the scheduler does: with rules, scores, references and aliases. */
    public static final int RESOLVED_OPTIONS = 4;

    /** A failure is counted even if the fail count is no number. */
    public static final int LENIENT_FAIL_COUNTS = 4;

    /** A transient attribute can be incremented by an entry. */
    public static final int INCREMENTS = 4;

    /** A coordinator keeps a raised {@code admin_epoch} or {@code epoch}. */
    public static final int VERSION_CHANGES = 4;

    /** An executor leaves fabric devices off when it carries out a reboot. */
    public static final int FABRIC_FENCING = 4;

    /** A node records the identifiers of its machine, so that a clone of its disk does not pass for a reboot. */
    public static final int MACHINE_IDENTITY = 4;

    /** An agent of a template unit answers for all its instances. */
    public static final int TEMPLATES = 4;

    /** Nodes publish their plug-ins, and plug-ins are installed cluster-wide. */
    public static final int PLUGINS = 4;

    /** A member reports its progress and its problems to the leader. */
    public static final int STATUS_REPORTS = 4;

    /** A node that is known to be running is not declared down just because fencing has been disabled. */
    public static final int RUNNING_NODES = 4;

    /** An absent member is also taken back after fencing attempts that certainly had no effect. */
    public static final int RETURNS_AFTER_FAILED_FENCING = 4;

    /** One of two nodes can be the only voter. */
    public static final int TWO_NODES = 4;

    /** Nodes of a larger cluster can be without a vote. */
    public static final int DYNAMIC_VOTERS = 4;

    /** Different resources exclude each other from one disk or address. */
    public static final int EXCLUSIVE_CLAIMS = 4;

    /** The start, stop, promotion or demotion of a clone instance carries the lists of its notifications. */
    public static final int NOTIFICATION_LISTS = 4;

    /** A monitor result that reaches the log several times is recorded once. */
    public static final int UNIQUE_MONITOR_RESULTS = 4;

    /** The circuit breaker counts and delays only the fencing of running members that the cluster itself decides. */
    public static final int BREAKER_FOR_RUNNING_NODES = 5;

    /** A node that acted without quorum has its resources probed again, and keeps its incarnation. */
    public static final int REPROBE = 5;

    /** Two nodes choose their survivor by ability to serve, device delays and active resources. */
    public static final int SURVIVOR_RANKING = 5;

    /** Two-node mode does not rely on watchdogs, and is enabled when adding or removing a node leaves two. */
    public static final int TWO_NODE_DEFAULTS = 5;

    /** After a clean stop of two nodes, the first to start waits for the other instead of fencing it. */
    public static final int WAIT_AFTER_CLEAN_STOP = 5;

    /** One of two nodes replaces its own log when its peer has continued without it. */
    public static final int OUTDATED_LOGS = 5;

    /** A node is not recorded as drained while it reboots another. */
    public static final int DRAIN_AFTER_REBOOT = 5;

    /** A node supports wire format 2. */
    public static final int ENCRYPTED_DATAGRAMS = 5;

    /** The state machine reads the options of a clone as the scheduler does. */
    public static final int RESOLVED_CLONES = 5;

    /** A node reports problems with codes, delivers alerts on them, and publishes which drivers cannot be read back. */
    public static final int PROBLEM_CODES = 5;

    /** A failed first probe blocks a resource instead of causing a stop. */
    public static final int NEW_RESOURCES = 5;

    /** Logouts are replicated, and password hashes are strengthened at a login. */
    public static final int LOGIN_UPDATES = 5;

    /** Settings files are installed cluster-wide and compared, and unclean members follow rollouts. */
    public static final int PLUGIN_SETTINGS = 5;

    /** Nodes without a vote, and resources that are probed only within their discovery scope. */
    public static final int WORKERS_AND_SCOPES = 5;

    /** A monitor that stays degraded is recorded again when its reason changes. */
    public static final int CHANGED_WARNINGS = 6;

    /** A resource does not start while a node reports it, or has not reported since the log was replaced. */
    public static final int UNRECORDED_ACTIVITY = 6;

    /** A machine that has run beside the member of its name cannot join, and that name is not fenced. */
    public static final int DUPLICATE_MACHINES = 6;

    /** A node reports the changes in a log that it has set aside, and can restore them. */
    public static final int SET_ASIDE_LOGS = 6;

    /** The default head start of one of two nodes follows {@code deadtime}. Both nodes must compute the same one. */
    public static final int HEAD_START_FOLLOWS_DEADTIME = 6;

    /** A resource restarts on its node while a node where it was stopped is unclean. */
    public static final int RESTARTS_IN_PLACE = 6;

    /** A node shuts down although it runs unmanaged resources, whose records remain. */
    public static final int LEFT_RESOURCES = 6;

    /** The circuit breaker counts votes, and delays a fencing that would end the quorum for good. */
    public static final int BREAKER_COUNTS_VOTES = 6;

    /** The cluster finishes a reboot whose executor has failed. */
    public static final int INTERRUPTED_REBOOTS = 6;

    /** It is recorded that the last voter of two has restarted without a failure. */
    public static final int CLEAN_RESTARTS = 6;

    /** A node publishes the address resources for which it has no working link. */
    public static final int DEAD_LINKS = 6;

    /** The coordinator deletes the constraint of an abandoned drill. No entry depends on it. */
    public static final int DRILLS = 6;

    /** Nodes report their calls into site plug-ins, and suspend those during which a node has crashed. */
    public static final int PLUGIN_CRASHES = 6;

    /** A successful start removes every earlier failure from the operation history, not only a monitor's. */
    public static final int RECOVERED_FAILURES = 6;

    /** What a probe finds on the target of an interrupted live migration has failed. */
    public static final int INCOMPLETE_MIGRATIONS = 6;

    /** A configuration change brings secrets, also for alerts, which are deleted once nothing needs them. */
    public static final int SECRETS_WITH_CHANGES = 6;

    /** A node's turn to reboot keeps it in standby, and the coordinator grants only turns that are free. */
    public static final int REBOOT_TURNS = 6;

    /** A node validates the resources that it may take over. No entry depends on it. */
    public static final int FAILOVER_CHECKS = 6;

    /** A witness is not fenced on request, or before it has published its role; and it publishes a due restart. */
    public static final int UNFENCED_WITNESSES = 6;

    /** Two-node mode stays active while a third node has been added, but has not joined. */
    public static final int GROWING_PAIRS = 6;

    /** Voters accept the workers' key. No entry depends on it. */
    public static final int WORKERS_KEY = 6;

    /** The patch of a configuration change has a tree digest of its result, instead of one over the whole text. */
    public static final int TREE_DIGESTS = 6;

    /** A node that is down is switched off on request. */
    public static final int OFF_WHILE_DOWN = 6;

    /** Entries carry an {@link EntryStamp}, and the outages of services are recorded. */
    public static final int OUTAGES = 6;

    /** A node that is added keeps the entry that the configuration already has for it. */
    public static final int EXISTING_NODE_ENTRIES = 6;

    /** The cluster's level is a minimum: older nodes are refused, so a node that has never joined does not lower it. */
    public static final int ENFORCED_MINIMUM = 7;

    /** A secret ends with its owner, a previous one serves running instances, and nothing starts without its secret. */
    public static final int SECRETS_END = 7;

    /** Neither the only voter nor a restored cluster waits for a witness when it starts, or has it fenced. */
    public static final int UNAWAITED_WITNESSES = 7;

    /** A coordinator restores the secrets for which a change has stars inside a value. */
    public static final int MASKED_PARTS = 7;

    /** A node runs the agent's recommended monitor where none is configured. No entry depends on it. */
    public static final int RECOMMENDED_MONITORS = 7;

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

    /** What this version knows. Release 0.3.0 has level 6, so every new kind of entry or rule needs level 7. */
    public static final int NEWEST = 7;

    /** The level of release 0.3.0, the oldest that this version runs beside. */
    public static final int OLDEST_PEER = 6;

    private LogLevel() {}

    /** The level a node says it knows, by what it offers. */
    public static int said(SortedSet<String> offered) {
        return offered.tailSet(WORD).stream()
                .takeWhile(word -> word.startsWith(WORD))
                .mapToInt(word -> Integer.parseInt(word.substring(WORD.length())))
                .max()
                .orElse(FIRST);
    }

    /**
     * The state after an entry, with the level that every node finds, also one that began with the snapshot of a node
     * that knows nothing of levels. Such a snapshot has neither what a node said that is down, nor what a resource was
     * started with: the first counts only once the cluster had the level, the second is what is configured when it gets
     * there.
     */
    static ClusterState settled(ClusterState before, ClusterState next) {
        int known = before.level();
        int reached = Math.max(next.level(), ofJoinedNodes(next));
        ClusterState settled = reached >= ENFORCED_MINIMUM ? raised(next, reached) : forgotten(next, known);
        int now = settled.level();
        if (known >= EXCLUSIVE_CLAIMS && now < EXCLUSIVE_CLAIMS) {
            settled = ExclusiveClaims.cleared(settled);
        }
        if (known >= NEW_RESOURCES && now < NEW_RESOURCES) {
            settled = settled.withNewResources(NewResources.NONE);
        }
        ClusterState agreed = known < DEFINITIONS && now >= DEFINITIONS ? Orphans.agreed(settled) : settled;
        return known < SHUTDOWN_LOCKS == now < SHUTDOWN_LOCKS
                ? agreed
                : ShutdownLocks.none(agreed).withTickets(Element.of("tickets"));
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

    /** The nodes that have never joined can do so only with this level, so they count with it. */
    private static ClusterState raised(ClusterState state, int level) {
        return state.level() == level ? state : state.mapNodes(n -> n.withLevel(Math.max(n.level(), level)));
    }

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
