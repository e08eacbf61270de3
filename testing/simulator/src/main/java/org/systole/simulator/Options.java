package org.systole.simulator;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a simulation is made of.
 *
 * @param seed decides everything random
 * @param nodes how many nodes
 * @param services how many groups of services
 * @param events after how many controller events the faults end and the cluster may heal
 * @param quietMillis virtual time after healing in which the cluster must come back; 0 to leave that out
 * @param bugs mistakes planted in the code under test, to see that they are found
 * @param noQuorumPolicy as in the configuration
 * @param supply what there is to fence with
 * @param habits what its operators do beside what every operator does
 * @param checks what is looked at beside what is always looked at
 */
public record Options(
        long seed,
        int nodes,
        int services,
        int events,
        long quietMillis,
        Set<Bug> bugs,
        String noQuorumPolicy,
        Supply supply,
        Set<Habit> habits,
        Set<Check> checks) {
    private static final Set<Habit> HABITS = EnumSet.complementOf(EnumSet.of(Habit.NODES, Habit.OPTION_SYNTAX));
    private static final Set<Check> CHECKS = EnumSet.allOf(Check.class);

    /** What operators do to a running cluster. */
    public enum Habit {
        /** They give a running service another address or size. */
        PARAMETERS,
        /** They give it another agent. */
        TYPE,
        /** They change the template that a service is made from. */
        TEMPLATE,
        /** They delete what runs, and create it again. */
        DELETE,
        /** They give a service another name. */
        RENAME,
        /** They move a service into a group or a clone, and out of it. */
        REGROUP,
        /** They mistype a value, and correct it when they see what came of it. */
        MISTYPE,
        /** They put an earlier configuration in place of the whole. */
        RESTORE,
        /** They put a node into standby for a while. */
        STANDBY,
        /** They take services out of the cluster's hands for a while, one or all. */
        MAINTENANCE,
        /** They keep a service away from a node up to a certain time. */
        BAN,
        /** They set a node's clock wrong. */
        CLOCK,
        /** They let services wait for nodes that are shut down, for some time or until they are back. */
        LOCKS,
        /** They have machines join, and remove nodes for good. */
        NODES,
        /** They write cluster options with aliases, rules and scores. */
        OPTION_SYNTAX
    }

    /** What is looked at once the cluster has come back, and on the way. */
    public enum Check {
        /** What is configured runs with the configured values, and nothing else does. */
        EXACTLY,
        /** Once all is well, nothing more is written into the log. */
        CALM,
        /** What fails is recovered by one stop and one start, and nothing else is touched. */
        ONE_RECOVERY,
        /** A node is fenced only if it was lost, a stop failed there, or somebody asked for it. */
        FENCED_FOR_CAUSE,
        /** The cluster's time is that of its nodes' clocks. */
        TIME,
        /** All nodes can be ended together, and start again. */
        SITE
    }

    /** Mistakes that the simulator must find. */
    public enum Bug {
        /** Services of a lost node are started without waiting for its fencing. */
        SKIP_FENCING_WAIT,
        /** Decisions of a leader whose term is over are admitted. */
        IGNORE_TERM,
        /** A fencing whose outcome is unknown counts as confirmed. */
        UNKNOWN_IS_CONFIRMED,
        /** An operation under way is forgotten: its resource counts as inactive. */
        FORGET_PENDING,
        /** What was being sent to a node is forgotten once its sender is done, unless the node waits for it. */
        FORGET_STRAY,
        /** A node feeds its watchdog as long as its view has a majority. */
        TRUST_THE_VIEW,
        /** The others wait for a watchdog's own timeout, and not for the node to notice that it is alone. */
        WAIT_FOR_TIMEOUT_ONLY,
        /** What runs is stopped with the values that are configured now. */
        STOP_AS_CONFIGURED(Habit.PARAMETERS),
        /** What runs is stopped with the values that are configured now, and one of these is mistyped. */
        STOP_WITH_TYPO(Habit.MISTYPE),
        /** What runs is stopped by the agent that is configured now. */
        STOP_BY_NEW_AGENT(Habit.TYPE),
        /** What was deleted while it ran cannot be stopped. */
        FORGET_DELETED(Habit.DELETE),
        /** A failure that was mended is reported once more. */
        RECOVER_TWICE,
        /** The cluster's time is that of the clock which was ever furthest ahead. */
        FREEZE_TIME(Habit.CLOCK);

        private final Set<Habit> habits;

        Bug(Habit... habits) {
            this.habits = Set.of(habits);
        }

        /** Whether it shows in what operators meet, and not in something that runs twice. */
        public boolean isMetByOperators() {
            return compareTo(STOP_AS_CONFIGURED) >= 0;
        }

        /** Whether it shows only where watchdogs are counted on. */
        public boolean needsWatchdogs() {
            return this == TRUST_THE_VIEW || this == WAIT_FOR_TIMEOUT_ONLY;
        }
    }

    /** How machines get their power, and how the devices that cut it are configured. */
    public enum Supply {
        /** One device for all. */
        ONE,
        /** A level whose device mostly does not work, and one whose device does. */
        LEVELS,
        /** Two feeds to each machine, and one level with the devices of both. */
        TWO_FEEDS,
        /** No device: a machine is reset by its own watchdog. */
        WATCHDOG
    }

    public Options {
        bugs = Collections.unmodifiableSet(new TreeSet<>(bugs));
        habits = Collections.unmodifiableSet(new TreeSet<>(habits));
        checks = Collections.unmodifiableSet(new TreeSet<>(checks));
    }

    public static Options of(long seed) {
        String[] policies = {"freeze", "stop", "suicide", "demote"};
        int nodes = Math.floorMod(seed, 3L) == 0 ? 3 : 5;
        int services = 2 + (int) Math.floorMod(seed, 2L);
        String policy = policies[(int) Math.floorMod(seed, 4L)];
        Set<Habit> habits =
                Math.floorMod(seed, 10L) == 0 ? EnumSet.complementOf(EnumSet.of(Habit.OPTION_SYNTAX)) : HABITS;
        Supply supply = Supply.values()[(int) Math.floorMod(seed / 4, 3L)];
        return new Options(seed, nodes, services, 800, 90_000, Set.of(), policy, supply, habits, CHECKS);
    }

    /** The same without a device, and for as long as it takes to wait for watchdogs several times. */
    public Options byWatchdogs() {
        Set<Check> looks = EnumSet.complementOf(EnumSet.of(Check.FENCED_FOR_CAUSE));
        looks.retainAll(checks);
        return new Options(
                seed, nodes, services, 3000, 2 * quietMillis, bugs, noQuorumPolicy, Supply.WATCHDOG, habits, looks);
    }

    /** The same in two-node mode, for as long as several takeovers need. */
    public Options onTwoNodes() {
        Set<Habit> fewer = Set.of(Habit.STANDBY, Habit.MAINTENANCE, Habit.CLOCK);
        return new Options(seed, 2, services, 2500, quietMillis, bugs, noQuorumPolicy, supply, fewer, checks);
    }

    /** The same with three voters and four workers, and with discovery scopes that change. */
    public Options withWorkers() {
        Set<Habit> fewer = Set.of(Habit.STANDBY, Habit.MAINTENANCE, Habit.PARAMETERS);
        return new Options(
                seed,
                WorkerLayout.NODES,
                services,
                2000,
                quietMillis,
                bugs,
                noQuorumPolicy,
                supply,
                fewer,
                Set.of(Check.EXACTLY, Check.CALM, Check.TIME));
    }

    /** The same with 16 workers, a clone on all nodes, and chassis that lose their power or their network. */
    public Options withChassis() {
        Options few = withWorkers();
        return new Options(
                seed,
                WorkerLayout.NODES_WITH_CHASSIS,
                services,
                8000,
                quietMillis,
                bugs,
                noQuorumPolicy,
                supply,
                few.habits,
                few.checks);
    }

    boolean hasChassis() {
        return nodes == WorkerLayout.NODES_WITH_CHASSIS;
    }

    boolean hasWorkers() {
        return nodes == WorkerLayout.NODES || hasChassis();
    }

    /** The same with operators whose only habit is to rewrite the cluster options. */
    public Options withOptionSyntax() {
        Set<Habit> only = Set.of(Habit.OPTION_SYNTAX);
        return new Options(seed, nodes, services, events, quietMillis, bugs, noQuorumPolicy, supply, only, checks);
    }

    /** Whether there is a clone whose copies are told of each other. Follows from the seed. */
    public boolean tells() {
        return Math.floorMod(seed, 3L) == 1;
    }

    /** Whether nodes hear each other's heartbeats, and a power cut closes no connection. Follows from the seed. */
    public boolean hears() {
        return Math.floorMod(seed, 4L) == 1;
    }

    /** Whether there is a clone of which one copy is to be promoted. Follows from the seed. */
    public boolean promotes() {
        return Math.floorMod(seed, 3L) == 2;
    }

    /** Whether there is a clone whose copies migrate. Follows from the seed. */
    public boolean roams() {
        return Math.floorMod(seed, 5L) < 2;
    }

    /**
     * Whether faults are mostly of one kind: a service is sent, and its target loses power. A mistake that shows
     * nowhere else would be found too seldom.
     */
    boolean hindersMigrations() {
        return bugs.contains(Bug.FORGET_STRAY);
    }

    /** The same with a mistake, and with what operators do to meet it. */
    public Options with(Bug bug) {
        Set<Check> looks = bug.isMetByOperators() ? EnumSet.allOf(Check.class) : checks;
        return new Options(
                seed, nodes, services, events, quietMillis, Set.of(bug), noQuorumPolicy, supply, bug.habits, looks);
    }

    /** The same without operators who change anything, and without a look whether the cluster comes back. */
    public Options safetyOnly() {
        return new Options(seed, nodes, services, events, 0, bugs, noQuorumPolicy, supply, Set.of(), Set.of());
    }

    /** The same with more or fewer events. */
    public Options lasting(int longer) {
        return new Options(seed, nodes, services, longer, quietMillis, bugs, noQuorumPolicy, supply, habits, checks);
    }

    /** The same with these habits and checks instead. */
    public Options with(Set<Habit> now, Set<Check> looks) {
        return new Options(seed, nodes, services, events, quietMillis, bugs, noQuorumPolicy, supply, now, looks);
    }

    boolean has(Bug bug) {
        return bugs.contains(bug);
    }

    boolean checks(Check check) {
        return checks.contains(check);
    }
}
