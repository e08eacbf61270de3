package org.systole.simulator.check;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.state.ClusterState;
import org.systole.simulator.cluster.CommandRecords;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.story.Step;

/** A drill that passes has moved its service and brought it back. It and a reboot move nothing to an unfit target. */
public final class ProcedureCheck implements Check, CommandRecords.Listener {
    private final Facts facts;
    /** The observations that preceded each drill. */
    private final IdentityHashMap<Step, Integer> earlier = new IdentityHashMap<>();

    public ProcedureCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.records.listen(this);
        facts.cluster.log.listen((before, entry, after) -> {
            if (drill(before).isEmpty()) {
                drill(after).ifPresent(this::requireFitTarget);
            }
        });
    }

    private static Optional<Element> drill(ClusterState state) {
        return state.configuration().childOrEmpty("constraints").children().stream()
                .filter(constraint -> constraint.id().equals("cli-drill-preference"))
                .findFirst();
    }

    /** A caller with restricted rights may be unable to request the checks, and the last results then apply. */
    private void requireFitTarget(Element preference) {
        List<Step> steps = facts.episode().steps;
        List<Step> since = steps.stream()
                .dropWhile(step -> !step.startsWith("systole drill"))
                .toList();
        if (since.isEmpty()
                || since.stream()
                        .anyMatch(step -> step.startsWith("hang-checks|remove-program|systole drill .*--fence")
                                || step.command()
                                        .filter(command -> !command.user().equals("root")
                                                || facts.cluster.hasWorkersKey(command.node()))
                                        .isPresent())) {
            return;
        }
        facts.configured()
                .resource(preference.attribute("rsc", ""))
                .filter(service -> !service.isCloned())
                .ifPresent(service -> preference
                        .descendants()
                        .filter(part -> part.attribute("attribute", "").equals("#uname"))
                        .forEach(target -> service.primitives()
                                .forEach(primitive ->
                                        requireFit(primitive.id(), new NodeId(target.attribute("value", ""))))));
    }

    @Override
    public void beforeStep(Step step) {
        earlier.put(step, facts.episode().observations.size());
    }

    @Override
    public void afterCommand(Step step, Shell.Result result) {
        if (step.startsWith("systole drill")
                && result.succeeded()
                && !step.words().contains("--dry-run")) {
            facts.episode()
                    .inEveryVersion(
                            step.words().get(2),
                            (configured, service) -> Optional.of("the drill of " + service.id()
                                            + " has passed without a way there and back:\n" + result.output())
                                    .filter(any -> !hasReturned(service, step) && !mayStay(service, step, result)))
                    .ifPresent(text -> facts.cluster.report("not-done/drill", text));
        }
    }

    /** A primary that was fenced returns only if its agent scores it. */
    private static boolean mayStay(Resource service, Step drill, Shell.Result result) {
        return service.isPromotable()
                && drill.words().contains("--fence")
                && result.output().contains("no promotion score");
    }

    private boolean hasReturned(Resource service, Step drill) {
        List<Observation.Kind> arrivals = service.isPromotable()
                ? List.of(Observation.Kind.PROMOTED)
                : List.of(Observation.Kind.STARTED, Observation.Kind.MIGRATED);
        return service.primitives().stream()
                .anyMatch(primitive -> facts.episode().observations.stream()
                                .skip(earlier.get(drill))
                                .filter(seen -> arrivals.contains(seen.kind())
                                        && seen.resource().equals(primitive.id()))
                                .map(Observation::node)
                                .distinct()
                                .count()
                        > 1);
    }

    @Override
    public void observed(Observation seen) {
        if (seen.kind() == Observation.Kind.CALLED
                && seen.detail().matches("start|migrate_from")
                && isMovedByReboot(seen)) {
            requireFit(seen.resource(), seen.node());
        }
    }

    private void requireFit(String resource, NodeId node) {
        Machine target = facts.cluster.machine(node);
        String text = resource + " is moved to " + node + ", whose check ";
        if (target.faults.checksHang && !isInconclusiveTimeout(resource, target)) {
            facts.cluster.report(
                    "unfit-target/" + (target.timedOutChecks.contains(resource) ? "timed-out" : "unfinished"),
                    text + "hangs");
        } else if (target.faults.withoutProgram.contains(resource)
                && !mayLackAPrerequisite(resource)
                && !facts.configured().option("acknowledged-problems", "").contains("failover-check")) {
            facts.cluster.report("unfit-target/failed", text + "fails");
        }
    }

    /** Like a failure, it counts only if the check can pass without other resources, and passes on some node. */
    private boolean isInconclusiveTimeout(String resource, Machine target) {
        return target.timedOutChecks.contains(resource)
                && (mayLackAPrerequisite(resource)
                        || facts.configured()
                                .option("acknowledged-problems", "")
                                .contains("failover-check")
                        || facts.cluster.machines().stream()
                                .anyMatch(other -> !other.equals(target) && other.faults.checksHang));
    }

    /** Its failed check is inconclusive then; see docs/reference/problems.md. */
    private boolean mayLackAPrerequisite(String id) {
        return facts.configured().resource(id).stream()
                .flatMap(facts.configured()::needsOf)
                .anyMatch(dependency -> dependency.kind() != Dependency.Kind.APART);
    }

    /** Whether nothing else can have taken the service from the node on which it ran. */
    private boolean isMovedByReboot(Observation arrival) {
        Episode episode = facts.episode();
        List<Step> causes = episode.steps.stream()
                .dropWhile(step -> step.startsWith("hang-checks|remove-program|wait"))
                .filter(step -> !step.startsWith("wait"))
                .toList();
        return causes.size() == 1
                && causes.get(0).startsWith("systole reboot(?! release)")
                && !episode.hasNodeFault()
                && !runsOnEveryNode(arrival.resource())
                && episode.seen(Observation.Kind.FAILED).findAny().isEmpty()
                && episode.observations.stream()
                        .noneMatch(seen -> seen.resource().equals(arrival.resource())
                                && seen.node().equals(arrival.node())
                                && seen.kind() == Observation.Kind.STOPPED)
                && episode.seen(Observation.Kind.MIGRATED)
                                .filter(seen -> seen.resource().equals(arrival.resource()))
                                .count()
                        < 2
                && episode.seen(Observation.Kind.STOPPED, Observation.Kind.MIGRATED)
                        .anyMatch(seen -> seen.resource().equals(arrival.resource()));
    }

    /** Such a clone has no instance that could move. One starts where a node returns. */
    private boolean runsOnEveryNode(String id) {
        return facts.configured()
                .resource(id)
                .filter(resource ->
                        resource.isCloned() && resource.metaValues("clone-max").isEmpty())
                .isPresent();
    }

    /** Unless it is alone, a node has handed over its services before it goes down. */
    @Override
    public void rebooting(NodeId node) {
        if (facts.episode().steps.stream().allMatch(step -> step.startsWith("systole reboot(?! release)"))
                && !facts.cluster.machine(node).services.isEmpty()
                && facts.cluster.nodes().size() > 1) {
            facts.cluster.report(
                    "reboot-too-early",
                    node + " reboots while it runs "
                            + facts.cluster.machine(node).services.keySet());
        }
    }
}
