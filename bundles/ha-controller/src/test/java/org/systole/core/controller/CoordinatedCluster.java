package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.status.StatusModel;
import org.systole.policy.state.ClusterReports;

/**
 * The real coordinator, scheduler and state machine of three nodes, with agents that answer at once. Fencing attempts
 * are ordered and stay pending. The clock starts at 100 seconds after the epoch.
 */
public final class CoordinatedCluster {
    public static final String DEVICE =
            "<primitive id='power' class='stonith' type='z'><instance_attributes id='power-a'>"
                    + "<nvpair id='power-l' name='pcmk_action_limit' value='-1'/></instance_attributes></primitive>";

    private static final int NOT_RUNNING = 7;
    private static final int MAX_ROUNDS = 60;

    public final Members members;

    /** Every operation but probes, as {@code start web on node1}, and every fencing order, as {@code off node1}. */
    public final List<String> operations = new ArrayList<>();

    /** Operations that fail the next time, in the same form. */
    public final List<String> failOnce = new ArrayList<>();

    /** Operations that begin with one of these texts always fail. */
    public final List<String> failing = new ArrayList<>();

    /** Nodes that stay in the view but carry out nothing. */
    public final SortedSet<NodeId> hanging = new TreeSet<>();

    /** Operations with these names stay pending. */
    public final List<String> delayed = new ArrayList<>();

    private final SortedSet<String> running = new TreeSet<>();
    /** Nodes that the fence devices report as off. */
    public final SortedSet<NodeId> off = new TreeSet<>();

    private Coordinator.Observations observed;
    private Coordinator coordinator;
    private int probes;

    public CoordinatedCluster(String configuration) {
        this(configuration, Members.NODES);
    }

    /** These nodes have joined; node1 to node3 belong to the cluster in any case. */
    public CoordinatedCluster(String configuration, List<NodeId> joined) {
        this(configuration, joined, LogLevel.NEWEST);
    }

    /** The cluster was created by the version of this level, which the nodes that have joined run. */
    CoordinatedCluster(String configuration, List<NodeId> joined, int level) {
        members = new Members("");
        members.known.state = ClusterState.empty();
        members.apply(new Entry.Barrier(1, Members.SELF, 100));
        Element cib = Members.xml("<cib epoch='4'><configuration>" + configuration + "</configuration></cib>");
        SortedSet<NodeId> all = new TreeSet<>(Members.NODES);
        all.addAll(joined);
        int seeded = level >= LogLevel.ENFORCED_MINIMUM ? level : LogLevel.FIRST;
        members.apply(new Entry.Seed("11111111-2222-3333-4444-555555555555", cib, List.copyOf(all), 100, seeded));
        for (NodeId node : joined) {
            members.apply(new Entry.Joined(1, node, Members.life(node), 100));
            offers(node, level);
        }
        members.see(joined);
        observed = new Coordinator.Observations(members.known);
        coordinator = new Coordinator(members.known, observed);
    }

    /** A {@code crm_config} with one set of options, each given as {@code name=value}. */
    public static String options(String... options) {
        return "<crm_config>" + set("options", "", options) + "</crm_config>";
    }

    /** A {@code cluster_property_set} with this rule, which may be empty. */
    static String set(String id, String rule, String... options) {
        StringBuilder text = new StringBuilder("<cluster_property_set id='" + id + "'>" + rule);
        for (String option : options) {
            String[] parts = option.split("=", 2);
            text.append("<nvpair id='%s-%s' name='%s' value='%s'/>".formatted(id, parts[0], parts[0], parts[1]));
        }
        return text + "</cluster_property_set>";
    }

    /** A rule that holds between two times of the first day of 1970, given as {@code HH:MM}. */
    static String between(String start, String end) {
        return "<rule id='window' score='0'><date_expression id='window-d' operation='in_range' start='1970-01-01 "
                + start + ":00Z' end='1970-01-01 " + end + ":00Z'/></rule>";
    }

    public static String service(String id) {
        return "<primitive id='" + id + "' class='ocf' provider='x' type='Y'/>";
    }

    public FailoverReadiness readiness() {
        return new FailoverReadiness(state(), members.known.view, members.known.at());
    }

    public StatusModel status() {
        StatusModel.Input input = new StatusModel.Input(
                CibRendering.cib(state(), true),
                state().evaluationTime(members.known.at()),
                new Votes(3, 3),
                List.of(),
                new TreeMap<>(),
                Optional.of(this::readiness));
        ClusterReport.Surroundings surroundings = new ClusterReport.Surroundings("systole", "", _ -> "", List.of());
        return new StatusModel(input, ClusterReports.of(input.cib(), surroundings, input.time()));
    }

    public ClusterState state() {
        return members.known.state;
    }

    /** The node reports its agents, its log level and these other words. */
    public CoordinatedCluster offers(NodeId node, int level, String... words) {
        SortedSet<String> offered = new TreeSet<>(List.of("ocf:x:Y", "stonith:z", "systole:node"));
        offered.add(LogLevel.WORD + level);
        offered.addAll(List.of(words));
        members.apply(new Entry.Agents(node, Members.life(node), offered, 100));
        return this;
    }

    /** The services that really run, as {@code web on node1}. */
    public List<String> running() {
        return running.stream().filter(one -> !one.startsWith("power ")).toList();
    }

    public List<String> problems() {
        return Problem.causes(coordinator.problems());
    }

    public List<String> remedies() {
        return coordinator.problems().stream().map(Problem::remedy).toList();
    }

    public int probes() {
        return probes;
    }

    /** The fencing attempts that were ordered. */
    public List<Fencing> fencings() {
        return List.copyOf(state().fencings().values());
    }

    /** The coordinator's process restarts, and reads the state from a snapshot. */
    public CoordinatedCluster restartCoordinator() {
        members.known.state = StateCodec.decode(StateCodec.encode(state()));
        observed = new Coordinator.Observations(members.known);
        coordinator = new Coordinator(members.known, observed);
        return settle();
    }

    /** The node reports that it has no agent for the services. */
    CoordinatedCluster withoutServiceAgent(NodeId node) {
        SortedSet<String> offered = new TreeSet<>(state().node(node).agents());
        offered.remove("ocf:x:Y");
        members.apply(new Entry.Agents(node, Members.life(node), offered, 100));
        return this;
    }

    public CoordinatedCluster attribute(NodeId node, String name, String value) {
        members.apply(new Entry.SetAttribute(node, name, Optional.of(value), 100));
        return this;
    }

    /** The node leaves the view; what ran there runs on. */
    public CoordinatedCluster cutOff(NodeId node) {
        members.see(
                members.known.present().stream().filter(n -> !n.equals(node)).toList());
        return settle();
    }

    /** A probe on the node finds the service from now on, although no operation has started it. */
    public CoordinatedCluster appears(NodeId node, String service) {
        running.add(service + " on " + node);
        return this;
    }

    /** The node joins while these services run on it. Nothing is decided yet. */
    public CoordinatedCluster joins(NodeId node, String... services) {
        List.of(services).forEach(service -> running.add(service + " on " + node));
        members.apply(new Entry.Joined(1, node, Members.life(node), 100));
        SortedSet<NodeId> present = members.known.present();
        present.add(node);
        members.see(List.copyOf(present));
        return offers(node, LogLevel.NEWEST);
    }

    /** The node joins in a new boot, in which nothing runs. Nothing is decided yet. */
    public CoordinatedCluster reboots(NodeId node) {
        Incarnation old = state().node(node).incarnation().orElseThrow();
        Incarnation life = new Incarnation(old.uuid(), old.boot() + "+", old.counter() + 1);
        SortedSet<String> offered = state().node(Members.SELF).agents();
        running.removeIf(one -> one.endsWith(" on " + node));
        members.apply(new Entry.Joined(1, node, life, members.known.wallSeconds));
        members.apply(new Entry.Agents(node, life, offered, members.known.wallSeconds));
        TreeMap<NodeId, Incarnation> present = new TreeMap<>(members.known.view.members());
        present.put(node, life);
        members.known.view = new View(members.known.view.number() + 1, present);
        return this;
    }

    /** The devices confirm every attempt, until none is ordered any more. */
    public CoordinatedCluster confirmFencings() {
        while (!settle().fencings().isEmpty()) {
            endFencing(Fencing.Outcome.CONFIRMED);
        }
        return this;
    }

    /** Ends the first attempt. Nothing is decided yet. */
    public void endFencing(Fencing.Outcome outcome) {
        Fencing attempt = fencings().getFirst();
        members.apply(new Entry.FenceResult(
                attempt.target(), attempt.id(), attempt.executor(), outcome, "", members.known.wallSeconds));
    }

    /** An operator runs {@code stonith_admin --cleanup --history '*'}. */
    public CoordinatedCluster clearFencingHistory() {
        members.apply(new Entry.ForgetFencings(Optional.empty(), members.known.wallSeconds));
        return settle();
    }

    /** All clocks advance. */
    public CoordinatedCluster after(long seconds) {
        Knowledge known = members.known;
        known.nowMillis += seconds * 1000;
        known.wallSeconds += seconds;
        known.present().forEach(node -> known.clock.read(node, known.wallSeconds * 1000, known.nowMillis));
        return settle();
    }

    /** The same, one second after the other. */
    public CoordinatedCluster runFor(long seconds) {
        for (long second = 0; second < seconds; second++) {
            after(1);
        }
        return this;
    }

    /** The coordinator learns that these members do not keep up with the log. */
    public CoordinatedCluster behind(NodeId... nodes) {
        coordinator.membersBehind(new TreeSet<>(List.of(nodes)));
        return this;
    }

    /** Time passes while nothing is committed. */
    public CoordinatedCluster logStallsFor(long seconds) {
        for (long second = 0; second < seconds; second++) {
            members.known.nowMillis += 1000;
            coordinator.decide();
        }
        return settle();
    }

    /** Time passes until the coordinator proposes such an entry, which is not committed. */
    public Entry nextProposal(Class<? extends Entry> kind) {
        for (int second = 0; second < MAX_ROUNDS; second++) {
            members.known.nowMillis += 1000;
            coordinator.decide();
            for (Effect effect : members.known.takeEffects()) {
                if (effect instanceof Effect.Submit submit && kind.isInstance(submit.entry())) {
                    return submit.entry();
                }
            }
        }
        throw new AssertionError("no " + kind.getSimpleName() + " was proposed");
    }

    /** The entries that the coordinator proposes now. They are neither committed nor answered. */
    List<Effect.Submit> proposals() {
        coordinator.decide();
        return members.known.takeEffects().stream()
                .filter(Effect.Submit.class::isInstance)
                .map(Effect.Submit.class::cast)
                .toList();
    }

    /** An operator replaces a section, as with {@code cibadmin --replace}. */
    public Answer replace(String section) {
        Answer answer = request(section);
        settle();
        return answer;
    }

    /** The same, but the coordinator has not looked at the result yet. */
    public Answer request(String section) {
        return request(new CibRequest(
                CibRequest.Operation.REPLACE, "", Optional.of(Members.xml(section)), "root", "cibadmin", ""));
    }

    Answer request(CibRequest request) {
        new Requests(members.known).asked(1, new Verb.ChangeConfiguration(request, "test"));
        List<Effect> effects = new ArrayList<>(members.effects());
        effects.addAll(members.effects());
        return effects.stream()
                .filter(Effect.Reply.class::isInstance)
                .map(effect -> ((Effect.Reply) effect).answer())
                .findFirst()
                .orElseThrow();
    }

    /** Runs until the state does not change any more. */
    public CoordinatedCluster settle() {
        int rounds = 0;
        while (step()) {
            assertThat(++rounds).as("rounds after %s", operations).isLessThan(MAX_ROUNDS);
        }
        return this;
    }

    private boolean step() {
        coordinator.decide();
        boolean busy = false;
        for (Effect effect : members.effects()) {
            if (effect instanceof Effect.Submit submit && submit.entry() instanceof Entry.FenceIntent intent) {
                operations.add(intent.order().how() + " " + intent.order().target());
            }
            busy |= effect instanceof Effect.Submit || effect instanceof Effect.MakePlan;
            if (effect instanceof Effect.ReadPower read) {
                busy = true;
                observed.workers().powerRead(new Event.PowerRead(read.device(), new TreeSet<>(off)));
            }
            if (effect instanceof Effect.MakePlan make) {
                var plan = new PlanMaker(new PolicyBrain()).make(make.request());
                coordinator.planned(new Event.Planned(make.request(), Optional.of(plan), ""));
            }
        }
        for (NodeId node : members.known.present()) {
            if (hanging.contains(node)) {
                continue;
            }
            NodeRecord record = state().node(node);
            for (ResourceRecord resource : record.resources().values()) {
                Optional<ResourceRecord.Pending> due = resource.pending()
                        .filter(pending -> !delayed.contains(pending.intent().operation()));
                busy |= due.isPresent();
                due.ifPresent(pending -> carryOut(node, pending));
            }
        }
        return busy;
    }

    private void carryOut(NodeId node, ResourceRecord.Pending pending) {
        Intent intent = pending.intent();
        String instance = intent.resource() + " on " + node;
        String operation = intent.operation() + " " + instance;
        int rc = 0;
        boolean agentMissing = !state().node(node)
                .agents()
                .contains(state().node(node).resources().get(intent.resource()).agent());
        if (intent.isProbe()) {
            probes++;
            rc = failOnce.remove(operation) ? 1 : running.contains(instance) ? 0 : NOT_RUNNING;
        } else {
            operations.add(operation);
            if (failOnce.remove(operation) || failing.stream().anyMatch(operation::startsWith)) {
                rc = 1;
            } else if (intent.operation().equals("start")) {
                running.add(instance);
            } else if (intent.operation().equals("stop")) {
                running.remove(instance);
            } else if (intent.sends()) {
                running.remove(instance);
                running.add(intent.resource() + " on " + intent.peer());
            }
        }
        Entry.Result result = new Entry.Result(
                intent.resource(),
                intent.operation(),
                0,
                pending.id(),
                agentMissing,
                Ended.DONE,
                rc,
                "",
                intent.digest(),
                1);
        members.apply(new Entry.Results(
                node, state().node(node).incarnation().orElseThrow(), List.of(result), members.known.wallSeconds));
    }
}
