package org.systole.simulator.check;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.story.Step;

/** What all checks of a run know: the machines, the configuration, and the current episode. */
public final class Facts {
    /** After this time, the cluster has acted on a failure timeout or on the end of a constraint. */
    private static final long EXPIRED_MILLIS = 100_000;

    public final SimulatedCluster cluster;
    final FailureHistory failures;
    private Episode episode;

    /** The migrations whose source has not had its stop. */
    private final List<Observation> sources = new ArrayList<>();

    public Facts(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.failures = new FailureHistory(cluster, () -> configured().hasFencing());
        this.episode = new Episode(new Configured(cluster.log.committed().configuration()), false);
        cluster.observe(seen -> {
            episode.observations.add(seen);
            sources.removeIf(arrival -> arrival.detail().equals(seen.node().value())
                    && (seen.kind() == Observation.Kind.POWER_LOST
                            || (seen.is(Observation.Kind.CALLED, "stop")
                                    && seen.resource().equals(arrival.resource()))));
            if (seen.kind() == Observation.Kind.MIGRATED) {
                sources.add(seen);
            }
        });
        cluster.log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration())) {
                episode.configurations.add(new Configured(after.configuration()));
            }
        });
    }

    public Episode episode() {
        return episode;
    }

    public void beginEpisode() {
        episode = new Episode(configured(), isCalm());
    }

    public void begin(Step step) {
        episode.steps.add(step);
        if (step.startsWith("systole resource fail \\S+ \\S+")) {
            failures.marked(new Observation(
                    cluster.agenda.now(),
                    Observation.Kind.FAILED,
                    new NodeId(step.words().get(4)),
                    step.words().get(3),
                    "monitor"));
        }
    }

    public Configured configured() {
        return episode.configurations.get(episode.configurations.size() - 1);
    }

    // ---- nodes

    /** Whether the node claims to be a working member. The claim only makes the checks stricter. */
    public boolean isMember(NodeId node) {
        return cluster.process(node)
                .filter(process -> !process.isPaused()
                        && process.controller().quorate()
                        && cluster.log.committed().node(node).isLiving(process.incarnation()))
                .isPresent();
    }

    public List<NodeId> members() {
        return cluster.nodes().stream().filter(this::isMember).toList();
    }

    /** The nodes that the cluster has lost, and not yet fenced. */
    public List<NodeId> unclean() {
        return cluster.nodes().stream()
                .filter(node -> cluster.log.committed().node(node).life() == Life.UNCLEAN)
                .toList();
    }

    /** Whether there is quorum, and every node is a member or is known to be down. */
    public boolean isMembershipSettled() {
        return !members().isEmpty()
                && cluster.nodes().stream()
                        .allMatch(node -> isMember(node)
                                ? !cluster.log.committed().node(node).draining()
                                : cluster.log.committed().node(node).life() == Life.DOWN
                                        && cluster.machine(node).services.isEmpty());
    }

    /** A transient value overrides a permanent one. */
    public SortedMap<String, String> attributes(NodeId node) {
        SortedMap<String, String> all = configured().attributes(node);
        all.putAll(cluster.log.committed().node(node).attributes());
        all.put("#uname", node.value());
        return all;
    }

    boolean isSet(NodeId node, String attribute) {
        return Resource.isTrue(attributes(node).getOrDefault(attribute, ""))
                || Resource.isTrue(configured().attributes(node).getOrDefault(attribute, ""));
    }

    /** Whether the circuit breaker holds the fencing of this member, and waiting would not lead to a sound cluster. */
    boolean awaitsFencing(NodeId node) {
        return isHeldForQuorum(node) || isHeldInFenceLoop(node);
    }

    /** A start that fails with {@code on-fail=fence} can do so on the next node too, and trip the breaker again. */
    private boolean isHeldInFenceLoop(NodeId node) {
        return cluster.processes().stream()
                        .flatMap(process -> process.controller().waits().stream())
                        .anyMatch(wait -> wait.kind() == Wait.Kind.CIRCUIT_BREAKER
                                && wait.nodes().contains(node.value()))
                && configured().primitives().stream()
                        .flatMap(primitive -> failures.answeredWith(primitive, "fence"))
                        .anyMatch(failure ->
                                failure.node().equals(node) && failure.detail().equals("start"));
    }

    /** With {@code stonith-action=off}, the circuit breaker holds the fencing of a member that the quorum needs. */
    private boolean isHeldForQuorum(NodeId node) {
        return configured().option("stonith-action", "").equals("off")
                && configured().hasFencing()
                && isMember(node)
                && cluster.voters().contains(node)
                && 2 * (cluster.voters().stream().filter(this::isMember).count() - 1)
                        <= cluster.voters().size()
                && configured().primitives().stream().anyMatch(primitive -> requiresFencing(primitive, node));
    }

    private boolean requiresFencing(Resource primitive, NodeId node) {
        return Stream.concat(
                                failures.answeredWith(primitive, "fence"),
                                failures.of(primitive)
                                        .filter(failure -> failure.detail().equals("stop")))
                        .anyMatch(failure -> failure.node().equals(node))
                || (cluster.machine(node).runs(primitive.id()) && lacksTicket(primitive, "fence"));
    }

    /** While no resource is managed, only a pair fences a lost node; see docs/reference/fencing.md. */
    boolean fencesNothing() {
        return cluster.voters().size() != 2
                && configured().primitives().stream()
                        .allMatch(primitive -> mayBeUnmanaged(primitive)
                                || places(primitive.id(), false).stream().anyMatch(node -> isSet(node, "maintenance")))
                && configured().devices().stream()
                        .allMatch(device -> device.mayBeUnmanaged() || isMonitoredInMaintenance(device));
    }

    /** A fence device has no service on a machine, so only the state tells where it runs. */
    private boolean isMonitoredInMaintenance(Resource device) {
        return cluster.log.committed().nodes().values().stream()
                .filter(node -> isSet(node.node(), "maintenance"))
                .map(node -> node.resources().get(new ResourceId(device.id())))
                .anyMatch(record -> record != null && record.runs());
    }

    // ---- services

    /** The machines on which the primitive runs with access to its storage. */
    public List<NodeId> places(String primitive, boolean promoted) {
        return cluster.machines().stream()
                .filter(machine ->
                        machine.storage && (promoted ? machine.isPromoted(primitive) : machine.runs(primitive)))
                .map(machine -> machine.node)
                .toList();
    }

    /** The machines on which all primitives of the resource run. */
    public List<NodeId> places(Resource resource, boolean promoted) {
        List<NodeId> nodes = new ArrayList<>(cluster.setup.machines());
        resource.primitives().forEach(primitive -> nodes.retainAll(places(primitive.id(), promoted)));
        return nodes;
    }

    /** The machines on which any primitive of the resource runs. */
    public List<NodeId> partialPlaces(Resource resource, boolean promoted) {
        return resource.primitives().stream()
                .flatMap(primitive -> places(primitive.id(), promoted).stream())
                .distinct()
                .toList();
    }

    /** Whether it is a managed, single resource whose start depends on no other resource, attribute or ticket. */
    boolean isIndependent(Resource primitive) {
        return !primitive.isCloned()
                && !primitive.mayBeUnmanaged()
                && !configured().countsCapacity()
                && configured().related(primitive).stream()
                        .allMatch(other -> other.id().equals(primitive.id()))
                && configured()
                        .constraintsOn(primitive, "rsc_location")
                        .allMatch(location -> location.child("rule").isEmpty())
                && configured().constraintsOn(primitive, "rsc_ticket").findAny().isEmpty();
    }

    /** Whether the cluster may be unable, or forbidden, to act on the resource or on one that is related to it. */
    boolean isHeld(Resource resource) {
        return configured().is("maintenance-mode")
                || configured().related(resource).stream().anyMatch(this::isItselfHeld);
    }

    /**
     * A lost ticket with {@code loss-policy=freeze} has the effect of the meta attributes, and so has maintenance on
     * the source of an unfinished migration.
     */
    boolean mayBeUnmanaged(Resource primitive) {
        ClusterState state = cluster.log.committed();
        return primitive.mayBeUnmanaged()
                || (SecretCheck.isLost(state, primitive)
                        && state.nodes().keySet().stream()
                                .anyMatch(node -> MissingSecrets.isActiveWithoutSecret(
                                        state, node, new ResourceId(primitive.id()))))
                || lacksTicket(primitive, "freeze")
                || sources.stream()
                        .anyMatch(arrival -> arrival.resource().equals(primitive.id())
                                && isSet(new NodeId(arrival.detail()), "maintenance"));
    }

    private boolean lacksTicket(Resource primitive, String lossPolicy) {
        return configured()
                .constraintsOn(primitive, "rsc_ticket")
                .anyMatch(ticket -> ticket.attribute("loss-policy", "").equals(lossPolicy)
                        && !isGranted(ticket.attribute("ticket", "")).orElse(false));
    }

    private boolean isItselfHeld(Resource primitive) {
        boolean stopBlocks =
                !configured().hasFencing() || !primitive.onFail("stop").isEmpty();
        return mayBeUnmanaged(primitive)
                || failures.answeredWith(primitive, "block").findAny().isPresent()
                || (stopBlocks
                        && failures.of(primitive)
                                .anyMatch(failure -> failure.detail().equals("stop")))
                || Stream.concat(failures.of(primitive), failures.unnoticed(primitive))
                        .anyMatch(failure -> isSet(failure.node(), "maintenance"))
                || places(primitive.id(), false).stream()
                        .anyMatch(node -> !isMember(node) || isSet(node, "maintenance") || awaitsFencing(node))
                || isLeftRunning(primitive)
                || failures.of(primitive).anyMatch(failure -> awaitsFencing(failure.node()))
                || cluster.machines().stream().anyMatch(machine -> machine.faults.canFail(primitive.id(), "probe"));
    }

    /** The cluster cannot learn that a service has ended on a node that has shut down and left it running. */
    private boolean isLeftRunning(Resource primitive) {
        return cluster.log.committed().nodes().values().stream()
                .anyMatch(node -> node.hasLeftResources() && !node.certainlyInactive(new ResourceId(primitive.id())));
    }

    /** Whether a ticket is granted and valid. Empty around the end of its lease. */
    Optional<Boolean> isGranted(String ticket) {
        Element state = ticket(ticket);
        // An expiry time before the grant marks a manual ticket.
        long left = state.attribute("expires")
                .filter(end -> Long.parseLong(end) > Long.parseLong(state.attribute("last-granted", "0")))
                .map(end -> Long.parseLong(end) - cluster.wallMillis() / 1000)
                .orElse(Long.MAX_VALUE);
        if (!Resource.isTrue(state.attribute("granted", "")) || left < -5) {
            return Optional.of(false);
        }
        return left > 5 && !isInStandby(ticket) ? Optional.of(true) : Optional.empty();
    }

    boolean isInStandby(String ticket) {
        return Resource.isTrue(ticket(ticket).attribute("standby", ""));
    }

    private Element ticket(String id) {
        return cluster.log.committed().tickets().children().stream()
                .filter(state -> state.id().equals(id))
                .findFirst()
                .orElse(Element.of("ticket_state"));
    }

    private boolean isCalm() {
        boolean failuresCanEnd = !failures.isEmpty()
                && configured().primitives().stream()
                        .anyMatch(primitive ->
                                (!primitive.metaValues("failure-timeout").isEmpty()
                                                && failures.of(primitive)
                                                        .anyMatch(failure ->
                                                                cluster.agenda.now() - failure.at() < EXPIRED_MILLIS))
                                        || (failures.of(primitive).findAny().isPresent() && !isComplete(primitive)));
        boolean hasDeadline = configured()
                        .xml()
                        .anyMatch(element ->
                                element.name().equals("date_expression") && !hasPassed(element.attribute("end", "")))
                || cluster.log
                        .committed()
                        .tickets()
                        .anyMatch(state -> state.attribute("expires").isPresent()
                                && Resource.isTrue(state.attribute("granted", "")));
        return isMembershipSettled()
                && !failuresCanEnd
                && !hasDeadline
                && cluster.nodes().stream()
                        .allMatch(node -> cluster.devices.canFence(node)
                                && (isMember(node) || cluster.process(node).isEmpty()))
                && cluster.machines().stream()
                        .noneMatch(machine -> machine.faults.canFail()
                                || machine.faults.checksHang
                                || machine.services.values().stream().anyMatch(service -> service.hidden));
    }

    private boolean hasPassed(String date) {
        return OffsetDateTime.parse(date.replaceFirst(" ", "T").replace(" ", ""))
                                .toInstant()
                                .toEpochMilli()
                        + EXPIRED_MILLIS
                < cluster.wallMillis();
    }

    private boolean isComplete(Resource primitive) {
        return !primitive.isCloned() && !places(primitive.id(), false).isEmpty() && !isItselfHeld(primitive);
    }
}
