package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.report.TargetChecks;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.NodeProcess;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.cluster.Violation;

/**
 * Damage to a failover target is named in time, and the service then prefers another node. A sound cluster has only
 * the problems that its configuration or earlier failures explain.
 */
public final class EvidenceCheck implements Check {
    private static final long SAMPLE_MILLIS = 5000;
    private static final long PROMISED_MILLIS = 60_000;

    /** With more, the checks take longer than a minute. */
    private static final int MOST_RESOURCES = 9;

    private static final Set<ProblemCode> OF_DAMAGE = Set.of(
            ProblemCode.NODE_STALLED,
            ProblemCode.NODE_UNCLEAN,
            ProblemCode.NODE_OFFLINE,
            ProblemCode.NO_QUORUM,
            ProblemCode.RESOURCE_CHANGING,
            ProblemCode.FAILOVER_UNCHECKED,
            ProblemCode.UNPROBED_NODE);

    private final Facts facts;
    private final SimulatedCluster cluster;

    /** Since when a resource has been running elsewhere while it could not on a target. */
    private final SortedMap<String, Long> damagedSince = new TreeMap<>();

    /** The damage that has lasted long enough to be known, with the process that must know it. */
    private final SortedMap<String, NodeProcess> named = new TreeMap<>();

    public EvidenceCheck(Facts facts) {
        this.facts = facts;
        this.cluster = facts.cluster;
        cluster.agenda.after(SAMPLE_MILLIS, this::sample);
        cluster.log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration())
                    || !before.secrets().equals(after.secrets())) {
                damagedSince.clear();
                named.clear();
            }
        });
    }

    private static String key(String resource, NodeId node) {
        return resource + " on " + node;
    }

    private static boolean isDamaged(Machine machine) {
        return machine.faults.checksHang || machine.faults.canFail();
    }

    private void sample() {
        cluster.agenda.after(SAMPLE_MILLIS, this::sample);
        SortedMap<String, Long> before = new TreeMap<>(damagedSince);
        damagedSince.clear();
        for (Machine target : cluster.machines()) {
            for (String id : target.faults.withoutProgram) {
                if (isCheckable(id, target)) {
                    long since = before.getOrDefault(key(id, target.node), cluster.agenda.now());
                    damagedSince.put(key(id, target.node), since);
                    if (cluster.agenda.now() - since >= PROMISED_MILLIS && !named.containsKey(key(id, target.node))) {
                        requireNamed(id, target.node);
                    }
                }
            }
        }
        named.entrySet().removeIf(entry -> !isStillKnown(entry.getKey(), entry.getValue()));
    }

    private boolean isStillKnown(String key, NodeProcess process) {
        return process.isAlive()
                && facts.isMember(process.node())
                && process.machine().faults.withoutProgram.stream().anyMatch(id -> key.equals(key(id, process.node())));
    }

    private boolean isCheckable(String id, Machine target) {
        List<NodeId> places = facts.places(id, false);
        return facts.isMember(target.node)
                && !facts.configured().is("maintenance-mode")
                && places.stream().noneMatch(node -> facts.isSet(node, "maintenance"))
                && !target.faults.checksHang
                && !target.faults.undeployed
                && cluster.log.committed().node(target.node).isCalm()
                && facts.configured().primitives().size() <= MOST_RESOURCES
                && places.size() == 1
                && facts.isMember(places.getFirst())
                && !isDamaged(cluster.machine(places.getFirst()))
                && facts.configured().resource(id).stream()
                        .flatMap(facts.failures::of)
                        .noneMatch(failure -> failure.is(Observation.Kind.FAILED, "stop"))
                && facts.configured().resource(id).stream()
                        .anyMatch(resource -> facts.isIndependent(resource)
                                && new Permission(facts, resource, target.node, false).isGiven());
    }

    private void requireNamed(String id, NodeId target) {
        named.put(key(id, target), cluster.process(target).orElseThrow());
        NodeId asked = facts.places(id, false).getFirst();
        Shell.Result why = new Shell(cluster).run(asked, "root", List.of("systole", "why", id, target.value()), "");
        if (why.succeeded() && why.output().lines().noneMatch(line -> line.matches(" +failed +check .*"))) {
            cluster.report("damage-not-named", key(id, target) + " lacks its program, but:\n" + why.output());
        }
    }

    @Override
    public void observed(Observation seen) {
        if (!seen.is(Observation.Kind.CALLED, "start")
                || !named.containsKey(key(seen.resource(), seen.node()))
                || !cluster.machine(seen.node()).faults.withoutProgram.contains(seen.resource())
                || hasPreferenceOrCapacity()) {
            return;
        }
        facts.configured().resource(seen.resource()).stream()
                .flatMap(resource -> soundTargets(resource, seen.node()))
                .findFirst()
                .ifPresent(sound -> cluster.report(
                        "damaged-target-chosen", seen + ", although its check has failed, and " + sound + " is sound"));
    }

    private boolean hasPreferenceOrCapacity() {
        return !facts.configured().option("placement-strategy", "default").equals("default")
                || facts.configured()
                        .constraints("rsc_location")
                        .anyMatch(location -> location.id().startsWith("cli-prefer-"));
    }

    /** Those that have been members throughout the episode, so that the plan has known them. */
    private Stream<NodeId> soundTargets(Resource resource, NodeId chosen) {
        return facts.members().stream()
                .filter(node -> !node.equals(chosen) && !isDamaged(cluster.machine(node)))
                .filter(node -> facts.episode().observations.stream()
                        .noneMatch(seen -> seen.node().equals(node)))
                .filter(node -> facts.episode().steps.stream()
                        .noneMatch(step -> step.words().contains(node.value())))
                .filter(node -> facts.failures.of(resource).findAny().isEmpty())
                .filter(node -> new Permission(facts, resource, node, false).isGiven());
    }

    @Override
    public Optional<Violation> unmet() {
        return outdatedFinding().or(this::unexplainedProblem);
    }

    /** Its end can move a service, which belongs to the episode of the repair. */
    private Optional<Violation> outdatedFinding() {
        return new TargetChecks(cluster.log.committed())
                .findings().stream()
                        .filter(finding -> finding.failed() && facts.isMember(finding.node()))
                        .filter(finding -> !isDamaged(cluster.machine(finding.node())))
                        .filter(finding -> facts
                                .configured()
                                .resource(finding.resource().value())
                                .stream()
                                .allMatch(resource -> SecretCheck.rejection(cluster.log.committed(), resource)
                                        .isEmpty()))
                        .findFirst()
                        .map(finding -> new Violation("false-alarm/check", finding + ", although that node is sound"));
    }

    private Optional<Violation> unexplainedProblem() {
        boolean sound = facts.members().containsAll(cluster.nodes())
                && cluster.machines().stream().noneMatch(EvidenceCheck::isDamaged)
                && !cluster.devices.hasFault()
                && cluster.nodes().stream().noneMatch(cluster.devices::cannotUnfence)
                && cluster.nodes().stream().noneMatch(cluster.devices::refusesLogin)
                && cluster.provisioning.copies.isEmpty();
        return facts.members().stream()
                .filter(_ -> sound)
                .limit(1)
                .flatMap(node -> cluster.process(node).stream())
                .flatMap(process -> process.access().snapshot().status().health().problems().stream())
                .filter(problem -> OF_DAMAGE.contains(problem.code()))
                .filter(problem -> !cluster.devices.isDeadByDesign(problem.subject()) && !isHeldMigration(problem))
                .findFirst()
                .map(problem -> new Violation("false-alarm/" + problem.code().key(), problem.cause()));
    }

    /** A hold also stops a live migration between its halves, and the status must say that. */
    private boolean isHeldMigration(Problem problem) {
        return problem.cause().contains("cannot finish while it is")
                && facts.configured()
                        .resource(problem.subject())
                        .filter(resource -> facts.isHeld(resource) || facts.mayBeUnmanaged(resource))
                        .isPresent();
    }
}
