package org.systole.core.transition;

import static org.systole.policy.Action.Operation.MIGRATE_FROM;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.state.Claims;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.Unusual;
import org.systole.core.state.codec.SentCopies;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.machine.MovesByHand;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Notice;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * One look at a plan: which of its steps can be begun now. A plan is made anew after every change, so a step that was
 * done has left it, and a step whose inputs have all left it, or are mere brackets around what has left it, is due.
 *
 * @param intents operations that are due and admitted
 * @param fences nodes to be fenced, with how
 * @param waiting why steps that are due are not begun, in sentences
 */
public record Walk(List<Intent> intents, SortedMap<NodeId, Fence> fences, List<String> waiting) {
    private static final int RC_NOT_RUNNING = 7;

    /** @param how {@code reboot} or {@code off} */
    public record Fence(String how, String reason) {}

    /** What the walk needs to know of an operation besides the plan. */
    @FunctionalInterface
    public interface Digests {
        /**
         * The digest of what an operation is carried out with, which may have parameters of its own.
         *
         * @param with the resource's definition; empty where it is not known, and the configured one counts
         */
        String of(Action.ResourceAction operation, Optional<Definition> with);
    }

    public Walk {
        intents = List.copyOf(intents);
        waiting = List.copyOf(waiting);
    }

    /**
     * @param present the nodes in view: nothing is asked of others
     * @param at cluster time in seconds
     */
    public static Walk of(Plan plan, ClusterState state, SortedSet<NodeId> present, Digests digests, long at) {
        return of(plan, new TreeSet<>(), state, present, digests, at);
    }

    /**
     * The same for a plan of which some is done.
     *
     * @param done steps that have ended as they should since the plan was made
     */
    public static Walk of(
            Plan plan,
            SortedSet<Integer> done,
            ClusterState state,
            SortedSet<NodeId> present,
            Digests digests,
            long at) {
        Collector collector = new Collector(plan, state, present, digests, at);
        SortedSet<Integer> passed = UnderWay.sent(plan, state);
        passed.addAll(done);
        Leftovers.probes(state, present, at).forEach(collector::probeDeleted);
        // Such a probe waits for a stop, so no stop may wait for it. Admission holds back the starts that follow it.
        for (int id : probes(plan, collector::awaitsClaim)) {
            if (!plan.steps().get(id).inFlight() && passed.add(id)) {
                plan.steps().get(id).action().accept(collector);
            }
        }
        for (Plan.Step step : due(plan, passed)) {
            step.action().accept(collector.at(step));
        }
        UnprobedTargets.postponed(plan, state, collector.intents).forEach(collector::postpone);
        collector.requiredProbes.outsideScopes().forEach(collector::operate);
        collector.requiredProbes.despiteHistory().forEach(collector::operate);
        for (SentCopies.NextStep next : SentCopies.nextSteps(state)) {
            if (stopsSender(plan, next)) {
                collector.stopOnTarget(next);
            } else {
                Action.Operation operation = next.node().equals(next.sender()) ? Action.Operation.STOP : MIGRATE_FROM;
                collector.operate(action(operation, next, next.timeout()));
            }
        }
        return new Walk(collector.intents, collector.fences, collector.waiting);
    }

    private static Action.ResourceAction action(
            Action.Operation operation, SentCopies.NextStep next, Duration timeout) {
        return new Action.ResourceAction(
                operation, next.resource(), next.resource(), next.node(), Duration.ZERO, timeout, Optional.empty());
    }

    private static boolean stopsSender(Plan plan, SentCopies.NextStep next) {
        return plan.steps().stream()
                .anyMatch(s -> s.action() instanceof Action.ResourceAction o
                        && o.operation() == Action.Operation.STOP
                        && o.resource().equals(next.resource())
                        && o.node().equals(next.sender()));
    }

    /** Steps with nothing left before them; in plan order. Each wait is looked at once, however long the plan. */
    private static List<Plan.Step> due(Plan plan, SortedSet<Integer> done) {
        List<Plan.Step> steps = plan.steps();
        int[] waits = new int[steps.size()];
        List<List<Integer>> next = new ArrayList<>();
        steps.forEach(s -> next.add(new ArrayList<>()));
        Deque<Integer> passed = new ArrayDeque<>(done);
        for (Plan.Step step : steps) {
            waits[step.id()] = step.after().size();
            step.after().forEach(a -> next.get(a).add(step.id()));
            if (step.after().isEmpty() && passes(step) && !done.contains(step.id())) {
                passed.add(step.id());
            }
        }
        while (!passed.isEmpty()) {
            for (int then : next.get(passed.remove())) {
                if (--waits[then] == 0 && passes(steps.get(then)) && !done.contains(then)) {
                    passed.add(then);
                }
            }
        }
        return steps.stream()
                .filter(s -> !passes(s) && !done.contains(s.id()) && !s.inFlight())
                .filter(s -> s.blocked().isEmpty() && waits[s.id()] == 0)
                .toList();
    }

    /** The order to tell a copy, for the node's present life; the node must have one. */
    public static Intent notice(Action.Notify tell, ClusterState state, long at) {
        return new Intent(
                Intent.NOTIFY,
                tell.resource(),
                tell.node(),
                state.node(tell.node()).incarnation().orElseThrow(),
                tell.timeout().toMillis(),
                0,
                "",
                at,
                "",
                Optional.of(new Notice(tell.when(), tell.about(), tell.words())),
                Optional.empty());
    }

    /** The steps of a plan that tell copies of clones of the others; without them nothing is told. */
    public static SortedSet<Integer> notices(Plan plan) {
        return plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Notify)
                .map(Plan.Step::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The steps of a plan that are such probes. */
    public static List<Integer> probes(Plan plan, Predicate<Action.ResourceAction> selected) {
        return plan.steps().stream()
                .filter(step -> step.action() instanceof Action.ResourceAction action
                        && action.operation() == Action.Operation.PROBE
                        && selected.test(action))
                .map(Plan.Step::id)
                .toList();
    }

    /** Whether the step is done once its inputs are: a bracket, or what nodes see to by themselves. */
    private static boolean passes(Plan.Step step) {
        return step.action() instanceof Action.Pseudo && !step.inFlight()
                || step.action() instanceof Action.ClusterAction
                || step.action() instanceof Action.ResourceAction o
                        && o.operation().byItself();
    }

    /** Turns due steps into intents, against a state in which the earlier ones of this walk are pending already. */
    private static final class Collector implements Action.Visitor<Void> {
        private final Plan plan;
        private final ClusterState state;
        private final SortedSet<NodeId> present;
        private final Digests digests;
        private final long at;
        private final List<Intent> intents = new ArrayList<>();
        private final SortedMap<NodeId, Fence> fences = new TreeMap<>();
        private final List<String> waiting = new ArrayList<>();
        private final RequiredProbes requiredProbes;
        private Plan.Step step;

        Collector(Plan plan, ClusterState state, SortedSet<NodeId> present, Digests digests, long at) {
            this.plan = plan;
            this.state = state;
            this.present = present;
            this.digests = digests;
            this.at = at;
            this.requiredProbes = new RequiredProbes(plan, state, Instant.ofEpochSecond(at));
        }

        Collector at(Plan.Step next) {
            step = next;
            return this;
        }

        @Override
        public Void operate(Action.ResourceAction operation) {
            if (!operation.operation().byItself()) {
                obstacle(operation).ifPresentOrElse(waiting::add, () -> decide(intent(operation)));
                requiredProbes.before(operation).forEach(this::operate);
            }
            return null;
        }

        /**
         * A migration that is given up before its {@code migrate_from} stops on both nodes. Plans see the instance on
         * the target only once its stop there is pending, so that stop comes first if a limit admits only one.
         */
        void stopOnTarget(SentCopies.NextStep next) {
            intents.stream()
                    .filter(intent -> !next.node().equals(next.sender())
                            && intent.operation().equals("stop")
                            && intent.resource().equals(next.resource())
                            && intent.node().equals(next.sender()))
                    .findFirst()
                    .ifPresent(onSender -> {
                        operate(action(Action.Operation.STOP, next, Duration.ofMillis(onSender.timeoutMillis())));
                        intents.remove(onSender);
                        intents.add(onSender);
                    });
        }

        void postpone(int id, UnprobedTargets.Probe probe) {
            Action.ResourceAction stop =
                    (Action.ResourceAction) plan.steps().get(id).action();
            String name = stop.operation().key();
            if (intents.removeIf(intent -> intent.resource().equals(stop.resource())
                    && intent.node().equals(stop.node())
                    && intent.operation().equals(name))) {
                waiting.add(name + " of " + stop.resource() + " on " + stop.node() + " is waiting: " + probe.node()
                        + " has not probed " + probe.resource() + " yet");
            }
        }

        /** Whether the probe would find what another resource on its node still has to give up. */
        boolean awaitsClaim(Action.ResourceAction probe) {
            NodeRecord node = state.node(probe.node());
            return node.online()
                    && !node.resources(Unusual.OUTDATED, state.facts()).isEmpty()
                    && Claims.refusal(state, intent(probe)).isPresent();
        }

        void probeDeleted(Intent probe) {
            NodeRecord node = state.node(probe.node());
            if (!node.agents().isEmpty()) {
                String agent = node.resources().get(probe.resource()).agent();
                missingAgent("monitor of " + probe.resource() + " on " + node.node(), node, agent)
                        .ifPresentOrElse(waiting::add, () -> decide(probe));
            }
        }

        private void decide(Intent intent) {
            if (intent.isProbe() && state.node(intent.node()).capabilities().isInconclusive(intent.resource())) {
                waiting.add("probe of " + intent.resource() + " on " + intent.node()
                        + " is waiting: its agent cannot tell whether it runs there");
                return;
            }
            Admission.refusal(state, intent).ifPresentOrElse(waiting::add, () -> intents.add(intent));
        }

        private Optional<String> obstacle(Action.ResourceAction operation) {
            NodeRecord node = state.node(operation.node());
            String what = operation.operation().key() + " of " + operation.resource() + " on " + node.node();
            if (!present.contains(node.node()) || !node.online()) {
                return Optional.of(what + " is waiting: the node is not reachable");
            }
            Optional<String> agent = definition(operation)
                    .map(Definition::agent)
                    .or(() -> state.facts().of(operation.resource()).map(ResourceFacts.Fact::agent));
            if (node.agents().isEmpty()) {
                return Optional.of(what + " is waiting: the node has not reported its agents");
            }
            Optional<String> lost = Optional.ofNullable(node.resources().get(operation.resource()))
                    .flatMap(r -> Leftovers.obstacle(state, operation.resource(), r));
            if (lost.isPresent()) {
                return lost.map(why -> what + " is blocked: " + why);
            }
            if (operation.operation() == Action.Operation.STOP || operation.operation() == Action.Operation.DEMOTE) {
                Optional<ResourceId> dependent =
                        Leftovers.unprobedDependent(state, node, operation.resource(), intents);
                if (dependent.isPresent()) {
                    return Optional.of(what + " is waiting: the deleted " + dependent.get() + " is being probed there");
                }
            }
            boolean firstProbe = operation.operation() == Action.Operation.PROBE
                    && MovesByHand.isStoppedWithoutAgent(state, node, operation.resource());
            if (firstProbe && node.witness()) { // planned before the node had published its role
                return Optional.of(what + " is waiting: the node is a witness");
            }
            return agent.filter(_ -> !firstProbe).flatMap(needed -> missingAgent(what, node, needed));
        }

        private static Optional<String> missingAgent(String what, NodeRecord node, String agent) {
            return AgentTemplate.covers(node.agents(), agent)
                    ? Optional.empty()
                    : Optional.of(what + " is blocked: agent " + agent
                            + " is missing there; copy its bundle to the node's deploy directory");
        }

        private Intent intent(Action.ResourceAction operation) {
            boolean probe = operation.operation() == Action.Operation.PROBE;
            Optional<Definition> with = definition(operation);
            boolean takesUp = operation.definition().isPresent() || operation.operation() == MIGRATE_FROM;
            return new Intent(
                    operation.operation().key(),
                    operation.resource(),
                    operation.node(),
                    state.node(operation.node()).incarnation().orElseThrow(),
                    operation.timeout().toMillis(),
                    probe ? RC_NOT_RUNNING : 0,
                    digests.of(operation, with),
                    at,
                    peer(operation),
                    Optional.empty(),
                    with.filter(w -> takesUp));
        }

        /** What runs, or may run, is operated as it was started; only what starts or reloads has the configured one. */
        private Optional<Definition> definition(Action.ResourceAction operation) {
            Optional<Definition> running = Optional.ofNullable(
                            state.node(holder(operation)).resources().get(operation.resource()))
                    .flatMap(ResourceRecord::definition);
            return switch (operation.operation()) {
                case START, RELOAD -> operation.definition();
                case PROBE, STOP, PROMOTE, DEMOTE, MIGRATE_TO, MIGRATE_FROM, DELETE, MONITOR, CANCEL ->
                    running.or(operation::definition);
            };
        }

        /** The node that knows what the resource runs with: where it is, or comes from. */
        private NodeId holder(Action.ResourceAction operation) {
            return operation.operation() == MIGRATE_FROM
                    ? state.sender(operation.resource(), operation.node()).orElse(operation.node())
                    : operation.node();
        }

        /** Where a resource is sent is where the plan has it received; where it comes from, the state knows. */
        private String peer(Action.ResourceAction operation) {
            return switch (operation.operation()) {
                case MIGRATE_TO ->
                    plan.steps().stream()
                            .filter(s -> s.action() instanceof Action.ResourceAction o
                                    && o.operation() == Action.Operation.MIGRATE_FROM
                                    && o.instance().equals(operation.instance()))
                            .map(s ->
                                    ((Action.ResourceAction) s.action()).node().value())
                            .findFirst()
                            .orElse("");
                case MIGRATE_FROM ->
                    state.sender(operation.resource(), operation.node())
                            .map(NodeId::value)
                            .orElse("");
                case PROBE, START, STOP, PROMOTE, DEMOTE, RELOAD, DELETE, MONITOR, CANCEL -> "";
            };
        }

        @Override
        public Void fence(Action.Fence fence) {
            fences.put(fence.node(), new Fence(fence.how(), step.reason()));
            return null;
        }

        @Override
        public Void pseudo(Action.Pseudo pseudo) {
            return null;
        }

        @Override
        public Void tell(Action.Notify tell) {
            decide(notice(tell, state, at));
            return null;
        }

        @Override
        public Void chore(Action.ClusterAction chore) {
            return null; // the node sees to it
        }
    }
}
