package org.systole.core.controller.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.event.PlanRequest.Manner;
import org.systole.core.controller.membership.NodeShutdowns;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.transition.Walk;
import org.systole.policy.Plan;

/**
 * Looks after this node's own services while it has no majority, as {@code no-quorum-policy} says. It plans on a fork
 * of the last state it knew and carries out steps on this node only: any stop, and the recovery of what this very life
 * ran while there was quorum. What it did is no part of the log: once there is a majority again, it is probed.
 */
public final class Alone {
    private final Knowledge known;
    private final Participant participant;
    private final ReprobeRequester reprobe;
    private final TicketLeases leases;
    private final IncomingMigrations incoming;
    private final SortedSet<String> revokedTickets = new TreeSet<>();
    private final SortedMap<IntentId, Intent> running = new TreeMap<>();
    private final LastRunning lastRan = new LastRunning();
    private SortedSet<ResourceId> ours = new TreeSet<>();
    private SortedSet<String> agentsInFork = new TreeSet<>();
    private ClusterState fork;
    private ClusterState planned;
    private ClusterState onlyUnmanagedIn;
    private Displayed displayed;
    private long forkIndex;
    private long number;
    private Optional<PlanRequest> underWay = Optional.empty();
    private boolean acted;
    private long quorumLost;
    private boolean monitorFailed;
    private boolean away;
    private boolean drain;
    private boolean newLifeAsked;
    private boolean resetAsked;
    private boolean keepsResources;

    /** Readers recognize an unchanged state by its identity, so the result is kept. */
    private record Displayed(ClusterState committed, ClusterState fork, ClusterState result) {}

    public Alone(Knowledge known, Participant participant, TicketLeases leases) {
        this.known = known;
        this.participant = participant;
        this.leases = leases;
        this.reprobe = new ReprobeRequester(known);
        this.incoming = new IncomingMigrations(known);
    }

    /** The committed state, with what this node has done since it lost its majority. */
    public ClusterState displayedState() {
        if (fork == null || !(acted || keepsResources) || !known.state.nodes().containsKey(known.self())) {
            return known.state;
        }
        if (displayed == null || displayed.committed() != known.state || displayed.fork() != fork) {
            displayed = new Displayed(known.state, fork, known.state.withRecordFrom(fork, known.self()));
        }
        return displayed.result();
    }

    /** What the other nodes cannot read from the replicated state. */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        if (acted && known.inMajority()) {
            problems.add(ProblemCode.UNPROBED_NODE.of(
                    known.self(),
                    known.self() + " has stopped or restarted resources without quorum, and has not been probed since,"
                            + " so those that are shown as running there may be stopped"));
        }
        if (leaves() && known.me().online()) {
            problems.add(NodeShutdowns.pending(displayedState().node(known.self())));
        }
        return problems;
    }

    public boolean executes() {
        return !running.isEmpty();
    }

    public void drainSelf() {
        drain = true;
    }

    /** Whether this node is to leave, because its process was told so or, in this life, the cluster. */
    public boolean leaves() {
        return drain || known.me().isLiving(known.incarnation) && known.me().draining();
    }

    /** Whether this node leaves the view for a new incarnation. */
    public boolean isRejoining() {
        return away || newLifeAsked;
    }

    /** Overrides {@code no-quorum-policy} while the only peer can start nothing without fencing this node. */
    public void keepResources(boolean now) {
        if (now != keepsResources) {
            keepsResources = now;
            planned = null;
        }
    }

    /** A worker that cannot reach a quorum keeps its resources, because only its fencing releases them. */
    public boolean freezesAsWorker() {
        return known.isWorker()
                && !known.inMajority()
                && !leaves()
                && !known.fencingMethods().canBeReplacedWhileRunning(known.self());
    }

    public boolean keepsResources() {
        return keepsResources
                || (!acted && (known.inMajority() || known.inMaintenance() || (fork != null && isInGracePeriod())));
    }

    /** @return whether the operation was one of ours */
    public boolean ended(Event.OperationEnded e) {
        Intent intent = running.remove(e.id());
        if (intent != null && fork != null) {
            Event.Execution x = e.execution();
            Entry.Result result = new Entry.Result(
                    intent.resource(),
                    intent.operation(),
                    0,
                    e.id(),
                    x.notRun(),
                    x.ended(),
                    x.rc(),
                    x.reason(),
                    intent.digest(),
                    x.tookMillis(),
                    x.restart());
            apply(new Entry.Results(known.self(), known.incarnation, List.of(result), known.at()));
        }
        if (intent == null && fork != null) {
            participant.resultOf(e.id(), e.execution()).ifPresent(this::settle);
        }
        return intent != null;
    }

    private void settle(Entry.Result result) {
        apply(new Entry.Results(known.self(), known.incarnation, List.of(result), known.at()));
    }

    /** It left the view by itself, and only a new life brings it back. */
    public void wasAway() {
        away = true;
    }

    public void decide() {
        lastRan.update(known.me());
        if (away) {
            beginAnew("this node is responding again after it left the cluster; it will rejoin and its resources"
                    + " will be probed");
        } else if (isGivenUp()) {
            beginAnew("the other nodes declared this node lost; it will rejoin and its resources will be probed");
        } else if (isRestored() && isDone()) {
            newLifeAsked = true;
            known.warn("SY-1018 the Raft log records a later incarnation of this node, so the node was restored"
                    + " from a snapshot or a backup; it will rejoin as a new incarnation and its resources will be"
                    + " probed");
            sayThatItIsBackSoon(known.me().incarnation().orElseThrow());
        }
        if (known.inMajority()) {
            together();
        } else if (known.state.seeded()
                && known.me().incarnation().filter(known.incarnation::equals).isPresent()) {
            alone();
        }
    }

    /** A majority again: what was done alone is settled by probes, once nothing of it is under way. */
    private void together() {
        resetAsked = false;
        boolean due = acted && known.quorate() && isDone();
        if (due && reprobe.isPossible()) {
            if (reprobe.advance()) {
                participant.forgetOperations();
                resume();
                participant.decide();
            }
        } else if (due) {
            newLifeAsked = true;
            logQuorumRegained(known);
            sayThatItIsBackSoon(known.incarnation);
        }
        if (!acted) {
            fork = null;
            participant.monitors().useFork(Optional.empty());
        }
    }

    static void logQuorumRegained(Knowledge known) {
        known.info("SY-1015 quorum regained; this node changed resources without quorum, so they will be probed");
    }

    /** Whether nothing is under way whose end a new life would not know of, and none was asked for. */
    private boolean isDone() {
        return running.isEmpty() && !participant.executes() && !newLifeAsked;
    }

    private void beginAnew(String why) {
        if (isDone()) {
            newLifeAsked = true;
            known.effect(new Effect.NewLife());
            known.info(why);
        }
    }

    /** A new life begins with leaving the view, for which members are fenced if nobody knows better. */
    private void sayThatItIsBackSoon(Incarnation recorded) {
        Entry entry = new Entry.SetAttribute(
                known.self(), NodeRecord.ENDING_LIFE, Optional.of(recorded.toString()), known.at());
        known.submit(entry, s -> known.effect(new Effect.NewLife()));
    }

    /** Whether the log has this very life down for dead, without proof: it was away, and is back in the view. */
    private boolean isGivenUp() {
        NodeRecord me = known.me();
        return known.quorate()
                && me.life() == Life.DOWN
                && me.barredBoot().isEmpty()
                && me.incarnation().filter(known.incarnation::equals).isPresent()
                && !me.drained(known.incarnation);
    }

    /** Whether the log has another incarnation of this node that is not older. The present one can never join then. */
    private boolean isRestored() {
        return known.quorate()
                && known.me()
                        .incarnation()
                        .filter(known.incarnation::isPassedBy)
                        .isPresent();
    }

    /** The new life has begun. */
    public void lifeBegan() {
        away = false;
        newLifeAsked = false;
        resume();
    }

    private void resume() {
        acted = false;
        fork = null;
        reprobe.reset();
        participant.monitors().useFork(Optional.empty());
        participant.suspend(false);
    }

    private void alone() {
        if (fork == null) {
            begin();
        }
        fork = incoming.expectAgain(fork);
        if (leaves() && !fork.node(known.self()).draining()) {
            apply(new Entry.SetAttribute(
                    known.self(), NodeRecord.SHUTDOWN, Optional.of(String.valueOf(known.at())), known.at()));
        }
        if (!participant.offered().isEmpty() && !participant.offered().equals(agentsInFork)) {
            agentsInFork = new TreeSet<>(participant.offered());
            apply(new Entry.Agents(known.self(), known.incarnation, agentsInFork, known.at()));
        }
        for (String ticket : leases.ended()) {
            if (revokedTickets.add(ticket)) {
                apply(leases.revokeLocally(ticket));
            }
        }
        // Without its network, a restart would not help a service. Failures that last are reported with quorum.
        if (keepsResources
                && known.serviceNetworkUp
                && fork.tickets().children().isEmpty()) {
            participant.monitors().useFork(Optional.of(fork));
            List<Entry.Result> news = participant.monitors().news();
            monitorFailed |= !news.stream().allMatch(participant.monitors()::isAsExpected);
            news.forEach(this::settle);
        }
        boolean frozen = keepsResources && known.isWorker() && !monitorFailed;
        if (!frozen
                && planned != fork
                && underWay.isEmpty()
                && !(known.me().resources().isEmpty() && lastRan.isEmpty())
                && !isInGracePeriod()) {
            ask();
        }
    }

    /** A node that was paused cannot know how long ago the others lost it. */
    private boolean isInGracePeriod() {
        return !acted
                && !known.isWorker()
                && !leaves()
                && !isRejoining()
                && participant.isProved()
                && Duration.ofMillis(known.nowMillis - quorumLost)
                                .compareTo(known.layout().quorumGrace())
                        < 0
                && known.logUsable
                && known.me().online()
                && !safetyReliesOnStop();
    }

    /**
     * Where others take over only after a confirmed power cut, the stop can wait for the network to return. This uses
     * the latest state, because entries can still arrive after quorum was lost.
     */
    private boolean safetyReliesOnStop() {
        return !known.fencingMethods().needsPowerCut(known.self())
                || known.me().resources().entrySet().stream()
                        .anyMatch(entry -> startsWithoutFencing(entry.getKey(), entry.getValue()));
    }

    private boolean startsWithoutFencing(ResourceId instance, ResourceRecord record) {
        if (record.certainlyInactive() || record.isFenceDevice()) {
            return false;
        }
        ResourceId id = new ResourceId(InstanceIds.withoutNumber(instance.value()));
        return known.state
                .view()
                .primitive(id)
                .filter(primitive -> List.of("fencing", "unfencing").contains(primitive.requires()))
                .isEmpty();
    }

    private void begin() {
        fork = incoming.assumeSent(known.state.withoutFencingOf(known.self()));
        agentsInFork = known.me().agents();
        monitorFailed = false;
        revokedTickets.clear();
        quorumLost = known.nowMillis;
        participant.notBegun().forEach(this::settle);
        participant.unsettled().forEach(this::settle);
        planned = null;
        ours = new TreeSet<>();
        known.me().resources().forEach((id, record) -> {
            // The majority may have the result of a pending stop already, and may have started it elsewhere.
            boolean leaving = record.pending()
                    .filter(p ->
                            p.intent().operation().equals("stop") || p.intent().sends())
                    .isPresent();
            if (!leaving && (record.known() == Known.STARTED || record.known() == Known.PROMOTED)) {
                ours.add(id);
            }
        });
        String why = known.logUsable
                ? known.present() + " of " + known.layout().voters() + " are present"
                : "this node cannot write the Raft log";
        known.warn("SY-1014 no quorum: " + why
                + (keepsResources
                        ? "; resources keep running " + (known.isWorker() ? "on this worker" : "in two-node mode")
                        : "; no-quorum-policy=" + policy())
                + (isInGracePeriod()
                        ? " applies in " + fork.options().quorumGrace().toSeconds() + " s"
                        : ""));
    }

    /**
     * {@code no-quorum-policy=fence} (Pacemaker Explained, "Cluster Options"): a node that runs something resets its
     * machine, but not in maintenance, during which nobody starts its services elsewhere. Where that does not end it,
     * everything is stopped; so it is where the node is to leave anyway, whatever the policy.
     */
    private boolean endsItself() {
        boolean suicide = policy().matches("(?i)fence|suicide");
        boolean due = suicide
                && !leaves()
                && fork.options().fencingEnabled()
                && !known.inMaintenance()
                && !fork.node(known.self()).idle();
        if (due && !resetAsked) {
            resetAsked = true;
            known.effect(new Effect.ResetMachine("no quorum, and no-quorum-policy is " + policy()));
        }
        return suicide || leaves();
    }

    private Manner manner() {
        if (keepsResources) {
            return Manner.ALONE_AND_FROZEN;
        }
        return endsItself() ? Manner.ALONE_AND_ENDING : Manner.ALONE;
    }

    private String policy() {
        return fork.options().value("no-quorum-policy");
    }

    /** Asks for a plan of the fork as it is, beside the controller; one at a time. */
    private void ask() {
        planned = fork;
        underWay = Optional.of(
                new PlanRequest(++number, manner(), fork, new TreeSet<>(List.of(known.self())), known.at()));
        known.effect(new Effect.MakePlan(underWay.get()));
    }

    /**
     * A plan that this node asked for while it was alone; one for a fork that has moved on is made anew. The fork may
     * be older than a maintenance that the log still delivered.
     */
    public void planned(Event.Planned event) {
        if (underWay.filter(r -> r.number() == event.request().number()).isEmpty()) {
            return;
        }
        underWay = Optional.empty();
        // A plan from before this node lost its right to take over could restart what the peer now runs.
        boolean wanted = fork != null && planned == fork && event.plan().isPresent();
        if (wanted && !known.inMajority() && !known.inMaintenance()) {
            if (leaves()
                    && NodeShutdowns.leavesOnlyUnmanaged(
                            fork, known.self(), event.plan().get())) {
                onlyUnmanagedIn = fork;
            }
            known.brain.configuration(event.request().state().view());
            walk(event.plan().get());
        }
    }

    private void walk(Plan plan) {
        SortedSet<NodeId> self = new TreeSet<>(List.of(known.self()));
        SortedSet<Integer> skipped = Walk.notices(plan);
        if (!keepsResources) {
            skipped.addAll(Walk.probes(plan, probe -> !probes(probe.node(), probe.resource())));
        }
        List<Intent> intents = Walk.of(plan, skipped, fork, self, known.brain, known.at()).intents().stream()
                .filter(i -> i.node().equals(known.self()) && allowed(i))
                .toList();
        if (!intents.isEmpty()) {
            long index = ++forkIndex;
            apply(new Entry.Intents(fork.coordinatorTerm(), intents, known.at()));
            begin(intents, index);
        }
    }

    private boolean allowed(Intent intent) {
        boolean probe = intent.isProbe() && !keepsResources && probes(intent.node(), intent.resource());
        boolean recovery = intent.operation().equals("start")
                && ours.contains(intent.resource())
                && known.me().online();
        return intent.operation().equals("stop") || intent.operation().equals("demote") || recovery || probe;
    }

    /**
     * A cleanup just before the loss of quorum may have erased the record of a resource that runs here. No other probe
     * is carried out, so no stop may wait for one.
     */
    private boolean probes(NodeId node, ResourceId resource) {
        return node.equals(known.self()) && lastRan.contains(resource);
    }

    private void begin(List<Intent> intents, long index) {
        fork.node(known.self())
                .resources()
                .values()
                .forEach(r -> r.pending().ifPresent(p -> {
                    if (p.id().index() == forked(index) && intents.contains(p.intent())) {
                        acted = true;
                        participant.suspend(true);
                        participant.monitors().end(p.intent().resource());
                        running.put(p.id(), p.intent());
                        known.effect(new Effect.Operate(p.id(), p.intent(), p.definition()));
                    }
                }));
    }

    /** Positions of the fork lie far beyond any of the log, so that ids never meet. */
    private static long forked(long index) {
        return Long.MAX_VALUE / 2 + index;
    }

    private void apply(Entry entry) {
        Position position = new Position(fork.coordinatorTerm(), forked(forkIndex));
        fork = Applier.apply(fork, position, entry).state();
        participant.monitors().useFork(Optional.of(fork));
    }

    /** No drain is recorded without a majority, or for a process that is kept out. It leaves when it has finished. */
    public Optional<String> mayLeave() {
        if (drain && known.inMajority() && known.me().keepsOut(known.incarnation)) {
            return Optional.of("it is not a member: this boot was declared down, or another machine has its name")
                    .filter(_ -> !executes() && !participant.executes());
        }
        boolean canStop = leaves() && !known.inMajority() && running.isEmpty();
        boolean idle = fork == null || fork.node(known.self()).idle() || fork == onlyUnmanagedIn;
        return canStop && idle
                ? Optional.of("drained without quorum: the other nodes will consider this node lost")
                : Optional.empty();
    }
}
