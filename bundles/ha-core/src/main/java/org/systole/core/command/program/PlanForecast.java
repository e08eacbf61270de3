package org.systole.core.command.program;

import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.NodeRetention;
import org.systole.cib.change.Outcome;
import org.systole.cib.view.RuleZone;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.ExitCode;
import org.systole.core.request.Verb;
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
        if (verb instanceof Verb.CleanUp cleanUp) {
            return cleanedUp(cleanUp);
        }
        if (verb instanceof Verb.Fail fail) {
            return "Dry run, nothing was changed.\n" + fail.resource() + " would be marked as failed on " + fail.node()
                    + ". To see the consequences, run: crm_simulate -L -R -i " + fail.resource() + "_monitor_10000@"
                    + fail.node() + "=1\n";
        }
        if (verb instanceof Verb.ReleaseBrake) {
            return "Dry run, nothing was changed.\nNodes whose fencing is blocked by the circuit breaker would be"
                    + " fenced.\n";
        }
        if (verb instanceof Verb.ProveDevices) {
            return "Dry run, nothing was changed.\nEvery node would check"
                    + " its fence devices without switching anything.\n";
        }
        if (verb instanceof Verb.ForgetFencings) {
            return "Dry run, nothing was changed.\nCompleted fencing history would be cleared; no resource would be"
                    + " affected.\n";
        }
        if (verb instanceof Verb.KeepSecret secret) {
            return "Dry run, nothing was changed.\nEvery node would "
                    + (secret.value().isPresent() ? "store" : "delete") + " the " + secret
                    + "; no resource would be affected.\n";
        }
        if (verb instanceof Verb.KeepUser user) {
            return "Dry run, nothing was changed.\nEvery node would "
                    + (user.role().isPresent() || user.digest().isPresent() ? "store" : "delete") + " the " + user
                    + "; no resource would be affected.\n";
        }
        Change change = change(now.cib(), verb);
        if (now.quorate()
                && leaving(verb)
                        .filter(node -> !now.keepsQuorumWithout(node.value()))
                        .isPresent()) {
            return "Dry run, nothing was changed.\n" + change.sentence()
                    + "\nThe remaining nodes would have no quorum: they would start nothing, and handle their resources"
                    + " according to no-quorum-policy.\n";
        }
        Plan before = plan(now, now.cib());
        Plan after = plan(now, change.cib());
        Set<String> anyway = new LinkedHashSet<>(Steps.inOrder(before));
        List<String> caused =
                Steps.inOrder(after).stream().filter(w -> !anyway.contains(w)).toList();
        StringBuilder out = new StringBuilder("Dry run, nothing was changed.\n");
        out.append(change.sentence()).append('\n');
        if (caused.isEmpty()) {
            out.append("No resource would be affected.\n");
        } else {
            out.append("The cluster would then:\n");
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
        return out.toString();
    }

    /** The node whose vote the request takes away. */
    private static Optional<NodeId> leaving(Verb verb) {
        if (verb instanceof Verb.Fence fence && !fence.how().equals("on")) {
            return Optional.of(fence.node());
        }
        return verb instanceof Verb.Drain drain ? Optional.of(drain.node()) : Optional.empty();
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
        if (verb instanceof Verb.CleanUp
                || verb instanceof Verb.Fail
                || verb instanceof Verb.ReleaseBrake
                || verb instanceof Verb.ProveDevices
                || verb instanceof Verb.KeepSecret
                || verb instanceof Verb.KeepUser
                || verb instanceof Verb.ForgetFencings) {
            return List.of();
        }
        ResourceTree resources = new ResourceTree(now.cib());
        return Outage.between(
                        plan(now, now.cib()), plan(now, change(now.cib(), verb).cib()))
                .stream()
                .filter(o -> !(o.moves() && named.contains(o.where())))
                .filter(o -> resources.path(o.resource().replaceFirst(":\\d+$", "")).stream()
                        .flatMap(List::stream)
                        .noneMatch(r -> named.contains(r.id())))
                .map(Outage::toString)
                .toList();
    }

    @Override
    public Plan plan(Snapshot now, Element cib) {
        return planner.apply(input(now, cib));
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
        after.placement().forEach((id, nodes) -> {
            Set<NodeId> earlier = before.placement().getOrDefault(id, new TreeSet<>());
            if (!earlier.equals(nodes)) {
                out.add(id + ": " + places(earlier) + " -> " + places(nodes));
            }
        });
        return out;
    }

    private static String places(Set<NodeId> nodes) {
        return nodes.isEmpty() ? "stopped" : nodes.stream().map(NodeId::value).collect(Collectors.joining(" "));
    }

    /** The document after a change, and what changed in a sentence. */
    private record Change(Element cib, String sentence) {}

    private static Change change(Element cib, Verb verb) throws Refusal {
        if (verb instanceof Verb.ChangeConfiguration change) {
            return configuration(cib, change);
        }
        if (verb instanceof Verb.SetTransientAttribute a) {
            return new Change(
                    StatusEdits.attribute(cib, a.node().value(), a.name(), a.value()),
                    "Node " + a.node() + " would "
                            + a.value().map(v -> "have " + a.name() + "=" + v).orElse("lose " + a.name())
                            + " until it reboots.");
        }
        if (verb instanceof Verb.ChangeTicket ticket) {
            return new Change(
                    StatusEdits.ticket(cib, ticket.change()),
                    "Then " + ticket.change().sentence() + ".");
        }
        if (verb instanceof Verb.Fence fence && fence.how().equals("on")) {
            return new Change(cib, "The devices of node " + fence.node() + " would unfence it.");
        }
        if (verb instanceof Verb.Fence fence) {
            return new Change(
                    StatusEdits.down(cib, fence.node().value()),
                    "Node " + fence.node() + " would be fenced (" + fence.how()
                            + "); its resources would be lost there.");
        }
        if (verb instanceof Verb.ConfirmDown confirm) {
            return new Change(
                    StatusEdits.down(cib, confirm.node().value()),
                    "Node " + confirm.node() + " would be marked as safely down.");
        }
        if (verb instanceof Verb.RemoveNode remove) {
            return new Change(cib, remove.node() + " would be removed from the cluster.");
        }
        if (verb instanceof Verb.ChangeNodes nodes) {
            return new Change(cib, "Then " + nodes.change().sentence() + ".");
        }
        Verb.Drain drain = (Verb.Drain) verb;
        return new Change(
                StatusEdits.attribute(cib, drain.node().value(), "standby", Optional.of("on")),
                "Node " + drain.node() + " would stop all its resources and leave the cluster.");
    }

    private static Change configuration(Element cib, Verb.ChangeConfiguration change) throws Refusal {
        List<String> members = cib.childOrEmpty("status")
                .children("node_state")
                .map(node -> node.attribute("uname", ""))
                .toList();
        NodeRetention retention = new NodeRetention(cib, change.request(), members);
        Outcome outcome = retention
                .refusal()
                .<Outcome>map(why -> new Outcome.Refused(Outcome.INVALID, why))
                .orElseGet(() -> CibChanges.apply(cib, retention.request()));
        if (outcome instanceof Outcome.Refused refused) {
            throw new Refusal(ExitCode.of(refused.exitCode()).orElse(ExitCode.ERROR), refused.sentence());
        }
        if (outcome instanceof Outcome.Unchanged unchanged) {
            return new Change(cib, "Nothing would change: " + unchanged.sentence() + ".");
        }
        Outcome.Changed changed = (Outcome.Changed) outcome;
        return new Change(changed.cib(), "The configuration would change: " + changed.sentence() + ".");
    }
}
