package org.systole.core.command.forecast;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.NodeRetention;
import org.systole.cib.change.Outcome;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Verifier;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.check.CausedFencings;
import org.systole.core.command.check.MissingAgents;
import org.systole.core.command.check.Outage;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.status.PlacementForecast;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;
import org.systole.policy.reason.Explanation;

/**
 * Makes the plan that would follow a change, with the planner the cluster itself uses, and shows what it would do
 * beyond what is to be done anyway.
 */
public final class PlanForecast implements Session.Forecast {
    private final Function<SnapshotInput, Plan> planner;
    private final Clock clock;

    public PlanForecast(Function<SnapshotInput, Plan> planner, Clock clock) {
        this.planner = planner;
        this.clock = clock;
    }

    /** With the planner of the cluster itself. */
    public static PlanForecast withScheduler(Clock clock) {
        Scheduler scheduler = new Scheduler();
        return new PlanForecast(input -> scheduler.plan(ClusterSnapshot.of(input)), clock);
    }

    @Override
    public String of(Snapshot now, Verb verb) throws Refusal {
        Preview preview = verb.accept(new Previews(now.cib()));
        if (preview instanceof Described described) {
            return described.text();
        }
        Change change = ((Planned) preview).edit().apply();
        if (endsQuorum(now, verb, change)) {
            return "Dry run, nothing was changed.\n" + change.sentence()
                    + "\nThe remaining nodes would have no quorum: they would start nothing, and handle their resources"
                    + " according to no-quorum-policy.\n"
                    + (now.status().readiness().resetsWithoutQuorum() ? "Their watchdogs would reset them.\n" : "");
        }
        Plan before = plan(now, now.cib());
        Plan after = planAfter(now, verb, change);
        Set<String> anyway = new LinkedHashSet<>(Steps.inOrder(before));
        anyway.removeAll(releasedSteps(before, after));
        if (unwrapped(verb) instanceof Verb.ConfirmDown
                && !Configuration.of(now.cib()).options().fencingEnabled()) {
            anyway.clear(); // The recovery of a lost worker is planned already, but waits for this confirmation.
        }
        List<String> caused =
                Steps.inOrder(after).stream().filter(w -> !anyway.contains(w)).toList();
        StringBuilder out = new StringBuilder("Dry run, nothing was changed.\n");
        out.append(change.sentence()).append('\n');
        if (caused.isEmpty()) {
            out.append("No resource would be affected.\n");
        } else {
            out.append(STEPS + "\n");
            caused.forEach(w -> out.append("  ").append(w).append('\n'));
        }
        after.steps().stream()
                .filter(s -> !s.blocked().isEmpty() && !Steps.text(s).isEmpty())
                .forEach(s -> out.append("It could not ")
                        .append(Steps.text(s))
                        .append(": ")
                        .append(s.blocked())
                        .append('\n'));
        moved(before, after).forEach(l -> out.append(l).append('\n'));
        leftBehind(change.cib(), before, after)
                .forEach(node -> out.append(node)
                        .append(
                                " has shut down and left resources running. They move only when it has rejoined or is off."
                                        + " Once all of them are managed, it would be fenced after 30 s.\n"));
        return out.toString();
    }

    private static Verb unwrapped(Verb verb) {
        return verb instanceof Verb.OnBehalf other ? other.verb() : verb;
    }

    private Plan planAfter(Snapshot now, Verb verb, Change change) {
        return plan(
                now,
                unwrapped(verb) instanceof Verb.ChangeConfiguration request
                        ? now.withDerivedStatus(change.cib(), request.secrets())
                        : change.cib());
    }

    /** The steps that wait for a fencing which the request makes unnecessary. That fencing may never succeed. */
    private static List<String> releasedSteps(Plan before, Plan after) {
        List<Action> remaining = after.steps().stream().map(Plan.Step::action).toList();
        Set<Integer> waiting = before.steps().stream()
                .filter(step -> step.action() instanceof Action.Fence && !remaining.contains(step.action()))
                .map(Plan.Step::id)
                .collect(Collectors.toCollection(TreeSet::new));
        for (int known = 0; known < waiting.size(); ) {
            known = waiting.size();
            before.steps().stream()
                    .filter(step -> step.after().stream().anyMatch(waiting::contains))
                    .forEach(step -> waiting.add(step.id()));
        }
        return before.steps().stream()
                .filter(step -> waiting.contains(step.id()))
                .map(Steps::text)
                .toList();
    }

    /** The nodes that have shut down, and from which a resource would have to move. No plan has their fencing. */
    private static List<NodeId> leftBehind(Element cib, Plan before, Plan after) {
        return cib.childOrEmpty("status")
                .children("node_state")
                .filter(state -> state.attribute(CibRendering.DRAINED).isPresent())
                .map(state -> new NodeId(state.attribute("uname", "")))
                .filter(node -> after.placement().entrySet().stream()
                        .anyMatch(placed -> !placed.getValue().isEmpty()
                                && !placed.getValue().contains(node)
                                && before.placement()
                                        .getOrDefault(placed.getKey(), new TreeSet<>())
                                        .contains(node)))
                .toList();
    }

    @Override
    public boolean endsQuorum(Snapshot now, Verb verb) throws Refusal {
        return verb.accept(new Previews(now.cib())) instanceof Planned planned
                && endsQuorum(now, verb, planned.edit().apply());
    }

    private static boolean endsQuorum(Snapshot now, Verb verb, Change change) {
        return now.quorate()
                && change.leaving()
                        .filter(node -> unwrapped(verb) instanceof Verb.Drain
                                ? !now.keepsQuorumAfterShutdownOf(node)
                                : !now.keepsQuorumWithout(node.value()))
                        .isPresent();
    }

    /** What follows is not known before the probes have answered, so no plan is shown. */
    private static String cleanedUp(Verb.CleanUp cleanUp) {
        return "Dry run, nothing was changed.\nThe recorded state of " + cleanUp.resource()
                + cleanUp.node().map(n -> " on " + n).orElse(" on all nodes")
                + " would be cleared, and it would be probed again. Further actions depend on the probe results: a"
                + " resource that is found running keeps running.\n";
    }

    @Override
    public List<String> stopped(Snapshot now, Verb verb, Set<String> named) throws Refusal {
        if (!(verb.accept(new Previews(now.cib())) instanceof Planned planned)) {
            return List.of();
        }
        ResourceTree resources = new ResourceTree(now.cib());
        return Outage.between(
                        plan(now, now.cib()),
                        planAfter(now, verb, planned.edit().apply()))
                .stream()
                .filter(o -> !(o.moves() && named.contains(o.where())))
                .filter(o -> resources.path(o.primitive()).stream()
                        .flatMap(List::stream)
                        .noneMatch(r -> named.contains(r.id())))
                .map(Outage::toString)
                .toList();
    }

    @Override
    public List<NodeId> fenced(Snapshot now, Verb verb) {
        // Judging a change of the configuration costs more than editing it, and mostly no node is in question.
        if (verb instanceof Verb.ChangeConfiguration request
                && !CausedFencings.arePossible(now, CibChanges.draft(now.cib(), request.request()))) {
            return List.of();
        }
        try {
            if (!(verb.accept(new Previews(now.cib())) instanceof Planned planned)) {
                return List.of();
            }
            Change change = planned.edit().apply();
            return CausedFencings.of(now, change.cib(), () -> plan(now, now.cib()), () -> planAfter(now, verb, change));
        } catch (Refusal e) {
            return List.of(); // the cluster refuses it too, and records that
        }
    }

    @Override
    public Plan plan(Snapshot now, Element cib) {
        return planner.apply(input(now, MissingAgents.banned(now, cib))).withAttainablePlacement();
    }

    @Override
    public Explanation why(Snapshot now, ResourceId resource) {
        SnapshotInput input = input(now, now.cib());
        return Explanation.of(input, planner.apply(input), planner, resource);
    }

    private SnapshotInput input(Snapshot now, Element cib) {
        return new SnapshotInput(cib, now.quorate(), clock.instant(), RuleZone.of(clock.getZone()));
    }

    /** Where instances end up, for those whose place differs. */
    private static List<String> moved(Plan before, Plan after) {
        List<String> out = new ArrayList<>();
        Map<String, List<NodeId>> nodesBefore = nodesByPrimitive(before);
        Map<String, List<NodeId>> nodesAfter = nodesByPrimitive(after);
        after.placement().forEach((id, nodes) -> {
            Set<NodeId> earlier = before.placement().getOrDefault(id, new TreeSet<>());
            // The instances of a clone can get other numbers, although each stays on its node.
            if (!earlier.equals(nodes)
                    && !nodesAfter.get(primitive(id)).equals(nodesBefore.getOrDefault(primitive(id), List.of()))) {
                out.add(id + ": " + places(earlier) + " -> " + places(nodes));
            }
        });
        return out;
    }

    private static Map<String, List<NodeId>> nodesByPrimitive(Plan plan) {
        Map<String, List<NodeId>> nodes = new TreeMap<>();
        plan.placement()
                .forEach((id, placed) -> nodes.computeIfAbsent(primitive(id), any -> new ArrayList<>())
                        .addAll(placed));
        nodes.values().forEach(Collections::sort);
        return nodes;
    }

    private static String primitive(ResourceId instance) {
        return ResourceTree.primitiveId(instance.value());
    }

    private static String places(Set<NodeId> nodes) {
        return nodes.isEmpty() ? "stopped" : nodes.stream().map(NodeId::value).collect(Collectors.joining(" "));
    }

    /**
     * The document after a change, and what changed in a sentence.
     *
     * @param leaving the node whose vote the request takes away
     */
    private record Change(Element cib, String sentence, Optional<NodeId> leaving) {
        Change(Element cib, String sentence) {
            this(cib, sentence, Optional.empty());
        }
    }

    /** How a dry run presents a request. */
    private sealed interface Preview {}

    /** A text without a plan. {@code --safe} never refuses such a request. */
    private record Described(String text) implements Preview {}

    /** The plan for the edited document is compared with the current plan. */
    private record Planned(Edit edit) implements Preview {}

    private interface Edit {
        Change apply() throws Refusal;
    }

    /** The dry run of each request type. */
    private record Previews(Element cib) implements Verb.Visitor<Preview> {
        @Override
        public Preview changeConfiguration(Verb.ChangeConfiguration request) {
            return new Planned(() -> configuration(cib, request));
        }

        @Override
        public Preview setTransientAttribute(Verb.SetTransientAttribute request) {
            return new Planned(() -> new Change(
                    StatusEdits.attribute(cib, request.node().value(), request.name(), request.value()),
                    "Node " + request.node() + " would "
                            + request.value()
                                    .map(v -> "have " + request.name() + "=" + Secrets.shown(request.name(), v))
                                    .orElse("lose " + request.name())
                            + " until it reboots."));
        }

        @Override
        public Preview takeAttribute(Verb.TakeAttribute request) {
            return unsupported();
        }

        @Override
        public Preview cleanUp(Verb.CleanUp request) {
            return new Described(cleanedUp(request));
        }

        @Override
        public Preview fail(Verb.Fail request) {
            return new Described("Dry run, nothing was changed.\n" + request.resource()
                    + " would be marked as failed on " + request.node()
                    + ". To see the consequences, run: systole simulate --op-inject " + request.resource()
                    + "_monitor_10000@"
                    + request.node() + "=1\n");
        }

        @Override
        public Preview fence(Verb.Fence request) {
            if (request.how().equals("on")) {
                return new Planned(() -> new Change(
                        cib,
                        "The devices of node " + request.node()
                                + " would unfence it, unless the coordinator finds that it may still run resources."));
            }
            return new Planned(() -> new Change(
                    PlacementForecast.withNodeDown(cib, request.node().value()),
                    "Node " + request.node() + " would be fenced (" + request.how()
                            + "); its resources would be lost there.",
                    Optional.of(request.node())));
        }

        @Override
        public Preview confirmDown(Verb.ConfirmDown request) {
            return new Planned(() -> new Change(
                    PlacementForecast.withNodeDown(cib, request.node().value()),
                    "Node " + request.node() + " would be marked as safely down."));
        }

        @Override
        public Preview releaseBrake(Verb.ReleaseBrake request) {
            return new Described(
                    "Dry run, nothing was changed.\nNodes whose fencing is blocked by the circuit breaker would be"
                            + " fenced.\n");
        }

        @Override
        public Preview forgetFencings(Verb.ForgetFencings request) {
            return new Described(
                    "Dry run, nothing was changed.\nCompleted fencing history would be cleared; no resource would be"
                            + " affected.\n");
        }

        @Override
        public Preview proveDevices(Verb.ProveDevices request) {
            return new Described("Dry run, nothing was changed.\nEvery node would check"
                    + " its fence devices without switching anything.\n");
        }

        @Override
        public Preview checkTargets(Verb.CheckTargets request) {
            return new Described("Dry run, nothing was changed.\nEach node would validate the resources that it may"
                    + " take over, without starting any.\n");
        }

        @Override
        public Preview changeTicket(Verb.ChangeTicket request) {
            return new Planned(() -> new Change(
                    StatusEdits.ticket(cib, request.change()),
                    "Then " + request.change().sentence() + "."));
        }

        @Override
        public Preview keepSecret(Verb.KeepSecret request) {
            return new Described("Dry run, nothing was changed.\nEvery node would "
                    + (request.value().isPresent() ? "store" : "delete") + " the " + request
                    + "; no resource would be affected.\n");
        }

        @Override
        public Preview updateLogin(Verb.UpdateLogin request) {
            return unsupported();
        }

        @Override
        public Preview keepUser(Verb.KeepUser request) {
            return new Described("Dry run, nothing was changed.\nEvery node would "
                    + (request.role().isPresent() || request.digest().isPresent() ? "store" : "delete") + " the "
                    + request
                    + "; no resource would be affected.\n");
        }

        @Override
        public Preview changePlugin(Verb.ChangePlugin request) {
            return new Described("Dry run, nothing was changed.\nEvery node would "
                    + request.jar()
                            .map(jar -> "activate " + request.name() + " " + jar)
                            .orElse("remove " + request.name())
                    + ", one node at a time.\n");
        }

        @Override
        public Preview drain(Verb.Drain request) {
            return new Planned(() -> new Change(
                    StatusEdits.attribute(cib, request.node().value(), "standby", Optional.of("on")),
                    "Node " + request.node() + " would stop all its managed resources and leave the cluster.",
                    Optional.of(request.node())));
        }

        @Override
        public Preview addNode(Verb.AddNode request) {
            return unsupported();
        }

        @Override
        public Preview removeNode(Verb.RemoveNode request) {
            return new Planned(() -> new Change(cib, request.node() + " would be removed from the cluster."));
        }

        @Override
        public Preview changeNodes(Verb.ChangeNodes request) {
            return new Planned(() -> new Change(cib, "Then " + request.change().sentence() + "."));
        }

        @Override
        public Preview onBehalf(Verb.OnBehalf request) {
            return request.verb().accept(this);
        }

        /** For request types that no command with {@code --dry-run} or {@code --safe} sends. */
        private static Preview unsupported() {
            return new Planned(() -> {
                throw new Refusal(ExitCode.UNIMPLEMENTED, "Nothing was changed: this request has no dry run.");
            });
        }
    }

    private static Change configuration(Element cib, Verb.ChangeConfiguration change) throws Refusal {
        Outcome outcome =
                new NodeRetention(cib, change.request(), NodeRetention.membersIn(cib)).apply(Verifier.witnessesIn(cib));
        if (outcome instanceof Outcome.Refused refused) {
            throw new Refusal(ExitCode.of(refused.exitCode()).orElse(ExitCode.ERROR), refused.sentence());
        }
        if (outcome instanceof Outcome.Unchanged unchanged) {
            return new Change(
                    cib,
                    change.secrets().all().isEmpty()
                            ? "Nothing would change: " + unchanged.sentence() + "."
                            : "The new secret would be stored; the configuration would stay the same.");
        }
        Outcome.Changed changed = (Outcome.Changed) outcome;
        return new Change(changed.cib(), "The configuration would change: " + changed.sentence() + ".");
    }
}
