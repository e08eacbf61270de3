package org.systole.core.controller.forecast;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Resource;
import org.systole.core.controller.ConfigurationPatch;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.controller.local.FailureReport;
import org.systole.core.controller.local.Participant;
import org.systole.core.controller.planning.LastResortRecovery;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Outsider;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Wait;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.SecretReferences;
import org.systole.policy.Plan;
import org.systole.policy.simulate.OperationSpec;

/**
 * Plays one scenario. The coordinator has a real controller, and so has each node that decides for itself: one of a
 * pair, or one without quorum. The operations of the other nodes end directly in the state.
 */
final class ForecastRun {
    /** A large configuration gets fewer plans, because the cost of each grows with its resources. */
    private static final int MAX_PLANNED_RESOURCES = 20_000;

    private static final int MIN_PLANS = 6;
    private static final int MAX_PLANS = 64;
    private static final int MAX_ROUNDS = 4000;

    /** A commit takes no time here, so a controller could repeat a refused entry without end. */
    private static final int MAX_EVENTS = 50_000;

    /** How long a forecast waits for deadlines, such as that of a watchdog. */
    private static final long HORIZON_MILLIS = 300_000;

    /** A round takes longer than the coordinator gathers changes for a plan. */
    private static final long ROUND_MILLIS = 110;

    /** Above every real index, and within the 18 digits that a request for a reprobe can name. */
    private static final long FIRST_INDEX = 100_000_000_000_000_000L;

    private static final long FIRST_PAUSE_MILLIS = 1000;
    private static final long REQUEST_TICKET = 1;

    private final ClusterState initial;
    private final long at;
    private final PlanMaker planner;
    private final AssumedAgents agents;
    private final StepRecorder steps = new StepRecorder();
    private final SortedMap<NodeId, NodeController> controllers = new TreeMap<>();
    private final Deque<Map.Entry<NodeId, Event>> events = new ArrayDeque<>();
    private final List<Map.Entry<NodeId, Effect.Operate>> operations = new ArrayList<>();
    private final Deque<Map.Entry<NodeId, PlanRequest>> planRequests = new ArrayDeque<>();
    private final SortedSet<NodeId> gone = new TreeSet<>();
    private final SortedSet<NodeId> reset = new TreeSet<>();

    /** What the new controllers propose at once. The real ones have not done so, and a request meets their state. */
    private final List<Map.Entry<NodeId, Effect.Submit>> postponed = new ArrayList<>();

    private boolean warmingUp;
    private ClusterState state;
    private View view;
    private Position position;
    private Optional<NodeId> leader;
    private Optional<Answer.Refused> refusal = Optional.empty();
    private Optional<String> doubt = Optional.empty();
    private long nowMillis;
    private long waitedMillis;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private int plansLeft;
    private int delivered;

    ForecastRun(ClusterState state, View view, long at, PlanMaker planner) {
        this.initial = state;
        this.state = state;
        this.view = view;
        this.at = at;
        this.planner = planner;
        this.agents = new AssumedAgents(state);
        this.position = new Position(state.coordinatorTerm(), FIRST_INDEX);
        this.leader = state.coordinator();
    }

    Optional<Answer.Refused> refusal(Verb request) {
        begin(Scenario.NOTHING.with(request));
        return refusal;
    }

    Forecast play(Scenario scenario) {
        begin(scenario);
        long resources =
                state.view().resources().stream().flatMap(Resource::primitives).count();
        plansLeft = Math.clamp(MAX_PLANNED_RESOURCES / (resources + 1), MIN_PLANS, MAX_PLANS);
        boolean settled = false;
        for (int round = 0; !settled && round < MAX_ROUNDS && plansLeft >= 0 && delivered < MAX_EVENTS; round++) {
            nowMillis += ROUND_MILLIS;
            if (endJoins() || endOperations() || endFencings() || endShutdowns()) {
                pauseMillis = FIRST_PAUSE_MILLIS;
            } else {
                settled = events.isEmpty() && !makePlan() && !pause();
            }
            deliver();
        }
        return result(settled);
    }

    private void begin(Scenario scenario) {
        warmingUp = true;
        // The real controllers have seen the members that are missing now.
        View real = view;
        SortedMap<NodeId, Incarnation> recorded = new TreeMap<>(real.members());
        state.nodes().values().stream()
                .filter(NodeRecord::online)
                .forEach(node -> node.incarnation().ifPresent(life -> recorded.putIfAbsent(node.node(), life)));
        view = new View(real.number() - 1, recorded);
        follow(view);
        deliver();
        // Only a controller that has just started waits for these reports, and that would cost a further plan.
        while (waits().stream().anyMatch(wait -> wait.kind() == Wait.Kind.QUORUM_REPORTS) && pause()) {
            deliver();
        }
        follow(real);
        deliver();
        scenario.incidents(Incident.UnregisteredWorker.class)
                .filter(worker -> !state.nodes().containsKey(worker.node()))
                .map(worker -> new Outsider(worker.node(), "", "", worker.resources()))
                .forEach(outsider -> tellAll(new Event.OutsiderHeard(outsider)));
        deliver();
        warmingUp = false;
        scenario.configuration().ifPresent(configuration -> {
            Element edited = state.configurationDocument().replacing(configuration);
            KeptSecrets secrets = SecretReferences.withRenamed(state, configuration, scenario.secrets());
            commit(new Entry.Configure(ConfigurationPatch.of(state, edited), "", "", "", at, secrets));
        });
        scenario.incidents(Incident.Result.class)
                .map(Incident.Result::operation)
                .forEach(this::inject);
        scenario.incidents(Incident.Request.class).forEach(request -> {
            Event asked = new Event.Asked(REQUEST_TICKET, request.verb());
            leader.ifPresentOrElse(node -> tell(node, asked), () -> tellAll(asked));
        });
        deliver();
        // The real coordinator has a reason not to admit such a worker, which the state does not show.
        postponed.removeIf(
                proposal -> proposal.getValue().entry() instanceof Entry.Joined join && state.isWorker(join.node()));
        postponed.forEach(proposal -> execute(proposal.getKey(), proposal.getValue()));
        deliver();
        scenario.incidents(Incident.Boot.class).map(Incident.Boot::node).forEach(this::boot);
        lose(scenario.incidents(Incident.Loss.class).map(Incident.Loss::node).toList());
        loseFenced(scenario.incidents(Incident.FencedLoss.class)
                .map(Incident.FencedLoss::node)
                .toList());
        deliver();
    }

    private void lose(List<NodeId> nodes) {
        nodes.forEach(node -> agents.writeLater(AgentElections.scoresWithout(node, initial, at)));
        remove(nodes);
    }

    private void loseFenced(List<NodeId> nodes) {
        if (nodes.isEmpty()) {
            return;
        }
        ClusterState before = state;
        for (NodeId node : nodes) {
            apply(new Entry.Lost(state.coordinatorTerm(), node, state.node(node).incarnation(), "a forecast", at));
            apply(new Entry.ConfirmDown(node, "forecast", at));
        }
        advance(before);
        lose(nodes);
    }

    private void inject(OperationSpec operation) {
        if (operation.interval().isZero()) {
            agents.expect(operation);
        } else {
            ResourceId named = new ResourceId(operation.resource());
            NodeRecord node = state.node(new NodeId(operation.node()));
            ResourceId id = node.resources().containsKey(named) ? named : AssumedAgents.primitive(named);
            FailureReport.of(state, new Verb.Fail(id, node.node(), "a forecast"), operation.rc(), at)
                    .ifPresent(this::commit);
        }
    }

    private void boot(NodeId node) {
        SortedMap<NodeId, Incarnation> members = new TreeMap<>(view.members());
        Optional<Incarnation> last = state.node(node).incarnation();
        Incarnation next = new Incarnation(
                last.map(Incarnation::uuid).orElse(node.value()),
                "forecast",
                last.map(Incarnation::counter).orElse(0L) + 1);
        if (members.putIfAbsent(node, next) == null) {
            follow(new View(view.number() + 1, members));
        }
    }

    /** A node that has joined publishes the agents that another one has. */
    private boolean endJoins() {
        ClusterState before = state;
        view.members().forEach((node, incarnation) -> {
            if (leader.isPresent()
                    && state.node(node).isLiving(incarnation)
                    && state.node(node).agents().isEmpty()) {
                agents.ofJoining(node).ifPresent(words -> apply(new Entry.Agents(node, incarnation, words, seconds())));
            }
        });
        boolean published = !before.nodes().equals(state.nodes());
        if (published) {
            advance(before);
        }
        return published;
    }

    private void remove(Collection<NodeId> nodes) {
        SortedMap<NodeId, Incarnation> left = new TreeMap<>(view.members());
        if (left.keySet().removeAll(nodes)) {
            gone.addAll(nodes);
            follow(new View(view.number() + 1, left));
        }
    }

    /** Elects a leader as Raft would, and starts the controllers that are needed from now on. */
    private void follow(View next) {
        controllers.keySet().retainAll(next.members().keySet());
        ClusterLayout layout = state.layout();
        boolean majority = layout.isMajority(next.members().keySet()::contains);
        Optional<NodeId> elected = Stream.concat(leader.stream(), next.members().keySet().stream())
                .filter(node ->
                        majority && layout.isVoter(node) && next.members().containsKey(node))
                .findFirst();
        for (NodeId node : next.members().keySet()) {
            boolean decides =
                    elected.map(node::equals).orElseGet(() -> !state.node(node).idle())
                            || (layout.isTwoNodeMode() && !state.isWorker(node));
            if (decides && !controllers.containsKey(node)) {
                start(node, next.members().get(node));
            }
        }
        if (!next.equals(view)) {
            view = next;
            tellAll(new Event.ViewChanged(view));
        }
        if (!elected.equals(leader)) {
            leader = elected;
            position = new Position(position.term() + 1, position.index());
            controllers.keySet().forEach(this::tellLeadership);
        }
    }

    private void start(NodeId node, Incarnation incarnation) {
        // Nodes that are missing now are not given initdead, and no plan is repeated just because time passes.
        ControllerSettings usual = ControllerSettings.of(node, state.fullMembers(), Duration.ZERO);
        ControllerSettings settings = new ControllerSettings(
                node, usual.voters(), usual.initdead(), Duration.ofDays(1), usual.fencingRetry(), Duration.ZERO);
        controllers.put(node, new NodeController(settings, new PolicyBrain(), incarnation));
        tell(node, new Event.ViewChanged(view));
        tell(node, new Event.StateAdvanced(position, state));
        tell(node, new Event.AgentsChanged(state.node(node).agents()));
        tellLeadership(node);
    }

    private void tellLeadership(NodeId node) {
        tell(
                node,
                new Event.LeadershipChanged(new Leadership(position.term(), leader, leader.equals(Optional.of(node)))));
    }

    private void tell(NodeId node, Event event) {
        events.add(Map.entry(node, event));
    }

    private void tellAll(Event event) {
        controllers.keySet().forEach(node -> tell(node, event));
    }

    private void deliver() {
        while (!events.isEmpty() && delivered < MAX_EVENTS) {
            delivered++;
            Map.Entry<NodeId, Event> next = events.remove();
            NodeController controller = controllers.get(next.getKey());
            if (controller != null) {
                controller.handle(next.getValue(), nowMillis, seconds()).forEach(e -> execute(next.getKey(), e));
            }
        }
    }

    private long seconds() {
        return at + nowMillis / 1000;
    }

    private void execute(NodeId node, Effect effect) {
        switch (effect) {
            // A leader that this forecast has elected takes no request before its barrier.
            case Effect.Submit submit
            when warmingUp && !(submit.entry() instanceof Entry.Barrier) -> postponed.add(Map.entry(node, submit));
            case Effect.Submit submit
            when leader.isPresent() -> tell(node, new Event.Submitted(submit.ticket(), commit(submit.entry())));
            case Effect.Operate operate -> operations.add(Map.entry(node, operate));
            // Without its own forecasts the controller retries no failed service, whose success cannot be assumed.
            case Effect.MakePlan make
            when make.request().manner() != PlanRequest.Manner.FORECAST ->
                planRequests.add(Map.entry(node, make.request()));
            case Effect.Reply(long _, Answer.Refused refused) -> refusal = Optional.of(refused);
            case Effect.ReadPower read -> {
                SortedSet<NodeId> off = new TreeSet<>(read.nodes());
                off.retainAll(gone);
                tell(node, new Event.PowerRead(read.device(), off));
            }
            case Effect.TakeOver step -> takeOver(node, step);
            case Effect.Leave _ -> remove(List.of(node));
            case Effect.ResetMachine _ -> {
                reset.add(node);
                remove(List.of(node));
            }
            default -> {
                // It only observes or reports.
            }
        }
    }

    private Submission commit(Entry entry) {
        ClusterState before = state;
        Applier.Applied applied = apply(entry);
        advance(before);
        return new Submission(
                applied.verdict().accepted() ? Submission.How.ACCEPTED : Submission.How.REFUSED,
                applied.verdict().text());
    }

    private Applier.Applied apply(Entry entry) {
        position = new Position(position.term(), position.index() + 1);
        Applier.Applied applied = Applier.apply(state, position, entry);
        state = applied.state();
        return applied;
    }

    private void advance(ClusterState before) {
        tellAll(new Event.StateAdvanced(position, state));
        if (!before.roll().equals(state.roll())) {
            follow(view);
        }
    }

    private void takeOver(NodeId node, Effect.TakeOver effect) {
        if (effect.step() instanceof TakeoverStep.PowerOff off
                && !AssumedDevices.succeeds(initial, off.order().target(), true)) {
            return;
        }
        tell(node, new Event.Submitted(effect.ticket(), new Submission(Submission.How.ACCEPTED, "")));
        if (effect.step() instanceof TakeoverStep.BecomeSoleVoter sole) {
            commit(sole.entry());
        }
    }

    /** Ends all operations that are in progress, and returns whether there was one. */
    private boolean endOperations() {
        ClusterState before = state;
        List<Intent> ended = new ArrayList<>();
        operations.removeIf(operation -> !controllers.containsKey(operation.getKey()));
        for (Map.Entry<NodeId, Effect.Operate> operation : operations) {
            Effect.Operate operate = operation.getValue();
            Event.Execution result = agents.execute(state, operate.intent(), operate.definition());
            tell(operation.getKey(), new Event.OperationEnded(operate.id(), result));
            ended.add(operate.intent());
        }
        operations.clear();
        view.members().forEach((node, incarnation) -> {
            NodeRecord record = state.node(node);
            if (leader.isPresent() && !controllers.containsKey(node) && record.isLiving(incarnation)) {
                List<ResourceRecord.Pending> pending = record.resources().values().stream()
                        .flatMap(resource -> resource.pending().stream())
                        .toList();
                if (!pending.isEmpty()) {
                    pending.forEach(operation -> ended.add(operation.intent()));
                    apply(new Entry.Results(
                            node,
                            incarnation,
                            pending.stream().map(this::resultOf).toList(),
                            seconds()));
                }
            }
        });
        List<Entry.SetAttribute> attributes = leader.isPresent() ? agents.takeAttributes(seconds()) : List.of();
        if (!attributes.isEmpty()) {
            apply(new Entry.SetAttributes(attributes, seconds()));
        }
        if (ended.isEmpty() && attributes.isEmpty()) {
            return false;
        }
        steps.executed(ended);
        advance(before);
        return true;
    }

    private Entry.Result resultOf(ResourceRecord.Pending pending) {
        return Participant.result(pending, agents.execute(state, pending.intent(), pending.definition()));
    }

    private boolean endFencings() {
        Optional<Fencing> next = state.fencings().values().stream()
                .filter(attempt -> leader.isPresent() && view.members().containsKey(attempt.executor()))
                .filter(attempt -> AssumedDevices.succeeds(initial, attempt.target(), attempt.cuts()))
                .findFirst();
        next.ifPresent(attempt -> {
            if (attempt.cuts() && doubt.isEmpty()) {
                doubt = AssumedDevices.doubt(new FailoverReadiness(state, view, seconds()), attempt.target());
            }
            steps.fenced(attempt.target(), attempt.how());
            commit(new Entry.FenceResult(
                    attempt.target(), attempt.id(), attempt.executor(), Fencing.Outcome.CONFIRMED, "", seconds()));
            if (attempt.cuts()) {
                remove(List.of(attempt.target()));
            }
        });
        return next.isPresent();
    }

    private boolean endShutdowns() {
        List<NodeId> drained = view.members().entrySet().stream()
                .filter(member -> state.node(member.getKey()).drained(member.getValue()))
                .map(Map.Entry::getKey)
                .filter(node -> !controllers.containsKey(node))
                .toList();
        remove(drained);
        return !drained.isEmpty();
    }

    /**
     * Plans are made only when nothing else can happen, so the coordinator follows each as far as it can. It asks again
     * if its request is outdated by then.
     */
    @SuppressWarnings("ReferenceEquality") // states are immutable
    private boolean makePlan() {
        Map.Entry<NodeId, PlanRequest> next = planRequests.poll();
        if (next == null) {
            return false;
        }
        PlanRequest request = next.getValue();
        boolean together = request.manner() == PlanRequest.Manner.TOGETHER;
        Optional<Plan> plan = Optional.empty();
        if (controllers.containsKey(next.getKey()) && (!together || (leader.isPresent() && request.state() == state))) {
            if (--plansLeft < 0) {
                return true;
            }
            plan = Optional.of(planner.make(request));
            steps.planned(plan.get());
            agents.planned(plan.get());
        }
        tell(next.getKey(), new Event.Planned(request, plan, ""));
        return true;
    }

    /** Lets time pass if the cluster may be waiting for that, and returns whether it did. */
    private boolean pause() {
        boolean waiting = leader.isEmpty()
                || controllers.values().stream().anyMatch(ForecastRun::hasActedWithoutQuorum)
                || waits().stream().anyMatch(wait -> wait.deadline().isPresent())
                || view.members().keySet().stream()
                        .map(state::node)
                        .anyMatch(node -> node.draining() || node.drained() || hasPendingOperation(node));
        if (!waiting || waitedMillis >= HORIZON_MILLIS) {
            return false;
        }
        nowMillis += pauseMillis;
        waitedMillis += pauseMillis;
        pauseMillis *= 2;
        tellAll(new Event.Tick());
        return true;
    }

    /** A controller may hold back its results for a moment. */
    private boolean hasPendingOperation(NodeRecord node) {
        return controllers.containsKey(node.node())
                && node.resources().values().stream()
                        .anyMatch(record -> record.pending().isPresent());
    }

    @SuppressWarnings("ReferenceEquality") // states are immutable
    private static boolean hasActedWithoutQuorum(NodeController controller) {
        return controller.displayedState() != controller.state();
    }

    private List<Wait> waits() {
        return leader.map(node -> controllers.get(node))
                .map(NodeController::waits)
                .orElse(List.of());
    }

    private Forecast result(boolean settled) {
        List<NodeRecord> remaining = new ArrayList<>();
        for (NodeRecord record : state.nodes().values()) {
            NodeId node = record.node();
            if (leader.isEmpty()
                    && view.members().containsKey(node)
                    && state.layout().isResetWithoutQuorum(node)) {
                reset.add(node);
            } else if (record.hasLeftResources() || (record.online() && !gone.contains(node))) {
                remaining.add(
                        controllers.containsKey(node)
                                ? controllers.get(node).displayedState().node(node)
                                : record);
            }
        }
        Plan plan = settled ? steps.plan(remaining, leader.map(_ -> waits()), initial) : steps.unfinished();
        return new Forecast(plan, remaining, leader.isPresent(), reset, unknown(settled), refusal, settled);
    }

    private List<String> unknown(boolean settled) {
        List<String> unknown = new ArrayList<>(agents.unknown(state));
        doubt.ifPresent(unknown::add);
        if (leader.isEmpty() && steps.hasStarted()) {
            unknown.add("quorum may end before these starts have begun");
        }
        view.members().keySet().stream()
                .filter(node -> leader.isEmpty()
                        && state.layout().isWitness(node)
                        && state.layout().reliesOnWatchdogOf(node))
                .forEach(node -> unknown.add("the witness " + node + " resets itself if it has a watchdog"));
        if (steps.hasDisplaced()) {
            unknown.add("capacity is scarce, and a plan that is made during the moves may fill the nodes differently");
        }
        LastResortRecovery.retried(steps.latest(), state).stream()
                .filter(id -> leader.isPresent() && agents.wasActive(AssumedAgents.primitive(id)))
                .findFirst()
                .ifPresent(id -> unknown.add("the cluster may retry " + id + " on a node from which failures ban it"));
        if (!settled) {
            unknown.add("the forecast has reached its limit, and shows only the first plans");
        }
        return unknown;
    }
}
