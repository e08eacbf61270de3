package org.systole.simulator.check;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.ObservedCluster;
import org.systole.simulator.story.Step;

/**
 * What the checks know in the simulator and on real nodes: the machines, the configuration, and the current episode.
 * {@link Facts} adds what only the simulator shows.
 */
public sealed class ObservedFacts permits Facts {
    /** The values with which the generator mistypes a parameter of a real agent. */
    public static final Map<String, String> MISTYPED =
            Map.of("cidr_netmask", "244", "fstype", "ext44", "create_storage", "maybe");

    /** After this time, the cluster has acted on a failure timeout or on the end of a constraint. */
    private static final long EXPIRED_MILLIS = 100_000;

    public final ObservedCluster world;
    final FailureHistory failures;
    private Episode episode;

    /** The migrations whose source has not had its stop. */
    private final List<Observation> sources = new ArrayList<>();

    public ObservedFacts(ObservedCluster world) {
        this.world = world;
        this.failures = new FailureHistory(world, () -> configured().hasFencing());
        this.episode = new Episode(new Configured(world.configuration()), false);
        world.observe(seen -> {
            episode.observations.add(seen);
            sources.removeIf(arrival -> arrival.detail().equals(seen.node().value())
                    && (seen.kind() == Observation.Kind.POWER_LOST
                            || (seen.is(Observation.Kind.CALLED, "stop")
                                    && seen.resource().equals(arrival.resource()))));
            if (seen.kind() == Observation.Kind.MIGRATED) {
                sources.add(seen);
            }
        });
        world.observeConfiguration(xml -> episode.configurations.add(new Configured(xml)));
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
                    world.now(),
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
        return world.isMember(node);
    }

    public List<NodeId> members() {
        return world.nodes().stream().filter(this::isMember).toList();
    }

    /** Whether there is quorum, and every node is a member or is known to be down. */
    public boolean isMembershipSettled() {
        return !members().isEmpty()
                && world.nodes().stream()
                        .allMatch(node -> world.isSettled(node)
                                && (isMember(node)
                                        || world.machine(node).services.isEmpty()));
    }

    /** A transient value overrides a permanent one. */
    public SortedMap<String, String> attributes(NodeId node) {
        SortedMap<String, String> all = configured().attributes(node);
        all.putAll(world.transientAttributes(node));
        all.put("#uname", node.value());
        return all;
    }

    boolean isSet(NodeId node, String attribute) {
        return Resource.isTrue(attributes(node).getOrDefault(attribute, ""))
                || Resource.isTrue(configured().attributes(node).getOrDefault(attribute, ""));
    }

    // ---- services

    /** The machines on which the primitive runs with access to its storage. */
    public List<NodeId> places(String primitive, boolean promoted) {
        return world.machines().stream()
                .filter(machine ->
                        machine.storage && (promoted ? machine.isPromoted(primitive) : machine.runs(primitive)))
                .map(machine -> machine.node)
                .toList();
    }

    /** The machines on which all primitives of the resource run. */
    public List<NodeId> places(Resource resource, boolean promoted) {
        List<NodeId> nodes = new ArrayList<>(world.setup().machines());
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
    public boolean isHeld(Resource resource) {
        return configured().is("maintenance-mode")
                || configured().related(resource).stream().anyMatch(this::isItselfHeld);
    }

    /**
     * A lost ticket with {@code loss-policy=freeze} has the effect of the meta attributes, and so has maintenance on
     * the source of an unfinished migration.
     */
    boolean mayBeUnmanaged(Resource primitive) {
        return primitive.mayBeUnmanaged()
                || isActiveWithoutSecret(primitive)
                || lacksTicket(primitive, "freeze")
                || sources.stream()
                        .anyMatch(arrival -> arrival.resource().equals(primitive.id())
                                && isSet(new NodeId(arrival.detail()), "maintenance"));
    }

    boolean lacksTicket(Resource primitive, String lossPolicy) {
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
                || world.machines().stream().anyMatch(machine -> machine.faults.canFail(primitive.id(), "probe"));
    }

    /** Whether a ticket is granted and valid. Empty around the end of its lease. */
    Optional<Boolean> isGranted(String ticket) {
        Element state = ticket(ticket);
        // An expiry time before the grant marks a manual ticket.
        long left = state.attribute("expires")
                .filter(end -> Long.parseLong(end) > Long.parseLong(state.attribute("last-granted", "0")))
                .map(end -> Long.parseLong(end) - world.wallMillis() / 1000)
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
        return world.tickets().children().stream()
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
                                                        .anyMatch(
                                                                failure -> world.now() - failure.at() < EXPIRED_MILLIS))
                                        || (failures.of(primitive).findAny().isPresent() && !isComplete(primitive)));
        boolean hasDeadline = configured()
                        .xml()
                        .anyMatch(element ->
                                element.name().equals("date_expression") && !hasPassed(element.attribute("end", "")))
                || world.tickets()
                        .anyMatch(state -> state.attribute("expires").isPresent()
                                && Resource.isTrue(state.attribute("granted", "")));
        boolean awaitsFencing = configured().primitives().stream()
                .anyMatch(primitive -> lacksTicket(primitive, "fence")
                        && !places(primitive.id(), false).isEmpty());
        return isMembershipSettled()
                && !awaitsFencing
                && !failuresCanEnd
                && !hasDeadline
                && world.nodes().stream().allMatch(this::isCalm)
                && world.machines().stream()
                        .noneMatch(machine -> machine.faults.canFail()
                                || machine.faults.checksHang
                                || machine.services.values().stream().anyMatch(service -> service.hidden));
    }

    private boolean hasPassed(String date) {
        return OffsetDateTime.parse(date.replaceFirst(" ", "T").replace(" ", ""))
                                .toInstant()
                                .toEpochMilli()
                        + EXPIRED_MILLIS
                < world.wallMillis();
    }

    private boolean isComplete(Resource primitive) {
        return !primitive.isCloned() && !places(primitive.id(), false).isEmpty() && !isItselfHeld(primitive);
    }

    // ---- what the simulator knows better

    /** Whether the circuit breaker holds the fencing of this member, and waiting would not lead to a sound cluster. */
    boolean awaitsFencing(NodeId node) {
        return false;
    }

    /** The cluster cannot learn that a service has ended on a node that has shut down and left it running. */
    boolean isLeftRunning(Resource primitive) {
        return false;
    }

    boolean isMarkedAsFailed(Resource primitive) {
        return failures.of(primitive).findAny().isPresent();
    }

    boolean hasLostSecret(Resource primitive) {
        return false;
    }

    boolean isActiveWithoutSecret(Resource primitive) {
        return false;
    }

    /** Whether its agent rejects one of its parameters. */
    public boolean hasRejectedValue(Resource primitive) {
        return Resource.pairs(primitive.element(), "instance_attributes").entrySet().stream()
                .anyMatch(MISTYPED.entrySet()::contains);
    }

    boolean cannotUnfence(NodeId node) {
        return false;
    }

    /** Whether a node without quorum has seen the committed configuration and tickets. */
    boolean knowsTickets(NodeId node) {
        return false;
    }

    /** Whether nothing about the node can cause an action by itself. */
    boolean isCalm(NodeId node) {
        return isMember(node) && !world.isDamaged(node);
    }
}
