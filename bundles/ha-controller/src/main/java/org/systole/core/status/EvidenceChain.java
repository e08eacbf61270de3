package org.systole.core.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.fencing.FencingReadiness.Coverage;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.AllowedNodes;
import org.systole.core.state.report.LostCarriers;
import org.systole.core.state.report.SharedFileRisks;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.state.secret.MissingSecrets;

/** The conditions of a service's failover, on its own node and on each target, with what is known of each. */
public final class EvidenceChain {
    /** A member notices a lost carrier within five seconds, and its reports take a moment. */
    private static final Duration REPORTED = Duration.ofSeconds(10);

    /** It tests its disk every 15 s, and allows 20 s for that. */
    private static final Duration WRITTEN = Duration.ofSeconds(40);

    private final FailoverReadiness readiness;
    private final ClusterState state;
    private final TargetChecks checks;
    private final AllowedNodes allowed;
    private final List<Problem> problems;
    private final List<Link> links = new ArrayList<>();

    /** What is known of one condition. */
    public enum Verdict {
        CONFIRMED,
        FAILED,
        UNKNOWN;

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One condition on one node.
     *
     * @param target false for a node that runs the service
     * @param maxAge how old the evidence is at most; empty if it is the cluster's current state, or there is none
     */
    public record Link(
            String node, boolean target, String name, Verdict verdict, String text, Optional<Duration> maxAge) {}

    EvidenceChain(FailoverReadiness readiness, List<Problem> problems) {
        this.readiness = readiness;
        this.state = readiness.state();
        this.checks = readiness.targetChecks();
        this.allowed = AllowedNodes.at(state, readiness.time());
        this.problems = problems;
    }

    /** Takes a resource or a member of it. Empty for a fence device, and for a service that is disabled. */
    List<Link> of(ResourceId resource) {
        List<Primitive> primitives = checks.service(resource).flatMap(state.view()::resource).stream()
                .flatMap(Resource::primitives)
                .filter(primitive -> !primitive.fencing() && !primitive.connection())
                .toList();
        for (NodeRecord node : state.nodes().values()) {
            List<Primitive> wanted = primitives.stream()
                    .filter(primitive -> allowed.allows(primitive, node))
                    .toList();
            if (!TargetChecks.takesPart(node) || wanted.isEmpty()) {
                continue;
            }
            if (wanted.stream().anyMatch(primitive -> TargetChecks.runs(node, primitive.id()))) {
                addSource(new Place(node, false), wanted);
            } else if (allowed.takesResources(node)) {
                addTarget(new Place(node, true), wanted);
            }
        }
        links.sort(Comparator.comparing(Link::target));
        return List.copyOf(links);
    }

    /** The node to which links are added. */
    private final class Place {
        final NodeRecord node;
        final boolean target;

        Place(NodeRecord node, boolean target) {
            this.node = node;
            this.target = target;
        }

        void add(String name, Verdict verdict, String text) {
            links.add(new Link(node.node().value(), target, name, verdict, text, Optional.empty()));
        }

        void add(String name, Verdict verdict, String text, Duration maxAge) {
            links.add(new Link(node.node().value(), target, name, verdict, text, Optional.of(maxAge)));
        }
    }

    private void addSource(Place place, List<Primitive> primitives) {
        addMonitors(place, primitives);
        addCarrier(place, primitives);
        Coverage coverage = readiness.ifLost(place.node.node());
        if (coverage.obstacle().isPresent()) {
            place.add("takeover", Verdict.FAILED, coverage.obstacle().get().cause());
            return;
        }
        Verdict verdict = coverage.verified() ? Verdict.CONFIRMED : Verdict.UNKNOWN;
        String text = "quorum remains; " + coverage.method();
        lastDeviceCheck(place.node.node())
                .ifPresentOrElse(
                        age -> place.add("takeover", verdict, text, age), () -> place.add("takeover", verdict, text));
    }

    /** The age of the oldest successful check that another node has made of the node's devices. */
    private Optional<Duration> lastDeviceCheck(NodeId node) {
        return state.fencing().reports().all().stream()
                .filter(report -> report.ok()
                        && report.nodes().contains(node)
                        && !report.node().equals(node))
                .filter(report ->
                        state.fencingEnabled() && state.node(report.node()).online())
                .map(DeviceReport::at)
                .min(Comparator.naturalOrder())
                .map(at -> Duration.ofSeconds(Math.max(1, readiness.time() - at)));
    }

    private void addMonitors(Place place, List<Primitive> primitives) {
        Optional<Primitive> down = primitives.stream()
                .filter(primitive -> !TargetChecks.runs(place.node, primitive.id()))
                .findFirst();
        Optional<Primitive> unwatched = primitives.stream()
                .filter(primitive -> primitive.maintenance()
                        || state.options().maintenance()
                        || monitorInterval(place.node, primitive).isEmpty())
                .findFirst();
        if (down.isPresent()) {
            place.add("monitor", Verdict.FAILED, down.get().id() + " is not running there");
        } else if (unwatched.isPresent()) {
            place.add("monitor", Verdict.UNKNOWN, unwatched.get().id() + " is not being monitored");
        } else {
            Duration longest = primitives.stream()
                    .flatMap(primitive -> monitorInterval(place.node, primitive).stream())
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            place.add("monitor", Verdict.CONFIRMED, "it works", longest);
        }
    }

    private static Optional<Duration> monitorInterval(NodeRecord node, Primitive primitive) {
        return TargetChecks.records(node, primitive.id())
                .flatMap(record -> record.history().values().stream())
                .filter(line -> line.operation().equals("monitor") && line.intervalMillis() > 0)
                .map(line -> Duration.ofMillis(line.intervalMillis()))
                .min(Comparator.naturalOrder());
    }

    private void addTarget(Place place, List<Primitive> primitives) {
        String name = place.node.node().value();
        Optional<Problem> stalled = problem(Set.of(ProblemCode.NODE_STALLED, ProblemCode.DISK_FAILED), name);
        Optional<Problem> silent = problems.stream()
                .filter(problem -> problem.code() == ProblemCode.STATUS_INCOMPLETE)
                .findFirst();
        if (stalled.isPresent()) {
            place.add("node", Verdict.FAILED, stalled.get().cause());
        } else if (silent.isPresent()) {
            place.add("node", Verdict.UNKNOWN, silent.get().cause());
        } else {
            place.add("node", Verdict.CONFIRMED, "it responds, and can write", WRITTEN);
        }
        addCarrier(place, primitives);
        addSoftware(place, primitives);
        primitives.forEach(primitive -> addCheck(place, primitive));
    }

    private Optional<Problem> problem(Set<ProblemCode> codes, String subject) {
        return problems.stream()
                .filter(problem ->
                        codes.contains(problem.code()) && problem.subject().equals(subject))
                .findFirst();
    }

    private void addCarrier(Place place, List<Primitive> primitives) {
        for (Primitive address :
                primitives.stream().filter(LostCarriers::isAddress).toList()) {
            String device = LostCarriers.of(place.node).get(address.id());
            if (device != null) {
                place.add("network", Verdict.FAILED, "device " + device + " of " + address.id() + " has no carrier");
            } else if (!LostCarriers.isChecked(allowed.parameters(address, place.node))) {
                place.add("network", Verdict.UNKNOWN, "the link of " + address.id() + " is not checked");
            } else if (LostCarriers.deadLinks(place.node).contains(address.id())) {
                place.add("network", Verdict.UNKNOWN, "the device or subnet of " + address.id() + " is missing");
            } else {
                place.add("network", Verdict.CONFIRMED, "the device of " + address.id() + " has a carrier", REPORTED);
            }
        }
    }

    private void addSoftware(Place place, List<Primitive> primitives) {
        Stream<String> agents = primitives.stream()
                .map(Primitive::agent)
                .filter(agent -> !AgentTemplate.covers(place.node.agents(), agent))
                .map(agent -> "the agent " + agent + " is missing");
        Optional<Problem> secret = MissingSecrets.of(state)
                .ofAny(primitives.stream()
                        .map(primitive -> primitive.id().value())
                        .toList());
        Optional<String> file = new SharedFileRisks(state).ifMoved(primitives, place.node.node());
        if (place.node.agents().isEmpty()) {
            place.add("software", Verdict.UNKNOWN, "the node has not reported its agents yet");
        } else {
            agents.findFirst()
                    .or(() -> secret.map(Problem::cause))
                    .or(() -> file)
                    .ifPresentOrElse(
                            lack -> place.add("software", Verdict.FAILED, lack),
                            () -> place.add("software", Verdict.CONFIRMED, "agents, secrets and shared files"));
        }
    }

    private void addCheck(Place place, Primitive primitive) {
        NodeId node = place.node.node();
        ResourceId id = primitive.id();
        Optional<TargetChecks.Finding> finding = checks.validation(node, id);
        if (!TargetChecks.isChecked(primitive, place.node) || state.options().maintenance()) {
            place.add("check", Verdict.UNKNOWN, id + " is not checked");
        } else if (finding.filter(TargetChecks.Finding::failed).isPresent()) {
            place.add("check", Verdict.FAILED, id + " fails" + finding.get().detail());
        } else if (finding.isPresent()) {
            place.add(
                    "check",
                    Verdict.UNKNOWN,
                    id + " cannot be checked" + finding.get().detail());
        } else if (checks.unchecked().contains(node)) {
            place.add("check", Verdict.UNKNOWN, "the probe or check of " + id + " may be outstanding");
        } else {
            place.add("check", Verdict.CONFIRMED, id + " passes", checks.maxAge(node));
        }
    }
}
