package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.fencing.FencingDriver;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Mistake;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.verify.MountAndAddressRule;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.support.NameSeries;
import org.systole.support.Nearest;
import org.systole.support.OcfMetadata;

/**
 * Compares resources with what their agents and fencing drivers declare: that some node has the agent, and that its
 * parameters exist and are complete. The same rules check a change and a whole configuration.
 */
public final class AgentCheck {
    /** Declares a worker, and is never run. */
    static final String REMOTE = "ocf:pacemaker:remote";

    /** Read by the shell library of the OCF agents, which do not declare them. */
    private static final Set<String> UNDECLARED = Set.of("trace_ra", "trace_file", "trace_dir", "OCF_CHECK_LEVEL");

    private final ClusterAccess cluster;
    private final Snapshot now;
    private final SortedSet<String> offered;
    private final Map<String, Optional<OcfMetadata>> agents = new HashMap<>();
    private final Map<String, Optional<FencingDriver.Metadata>> drivers = new HashMap<>();

    /**
     * A primitive with its agent.
     *
     * @param pairs every parameter that may apply to it, whatever the rules select
     * @param inherited the names that only its group or clone sets
     */
    private record Use(Element primitive, String agent, Map<String, Element> pairs, Set<String> inherited) {
        Map<String, String> values() {
            Map<String, String> values = new HashMap<>();
            pairs.forEach((name, pair) -> values.put(name, pair.attribute("value", "")));
            return values;
        }

        boolean isDevice() {
            return agent.startsWith(AgentNames.STONITH);
        }

        /** Whether the agent does not work with an unknown parameter. A script ignores it. */
        boolean isStrict() {
            return isDevice() || MountAndAddressRule.AGENTS.contains(agent);
        }

        Finding finding(
                Severity severity, String code, String parameter, String sentence, String fix, Mistake mistake) {
            return new Finding(
                            severity,
                            code,
                            pairs.getOrDefault(parameter, primitive).location(),
                            primitive.id(),
                            sentence,
                            fix,
                            mistake)
                    .about(parameter);
        }
    }

    private AgentCheck(ClusterAccess cluster, Snapshot now) {
        this.cluster = cluster;
        this.now = now;
        this.offered = AgentNames.offered(now);
    }

    /** The findings for a whole {@code <cib>}. It runs no script for its metadata, and needs no node. */
    public static List<Finding> verify(Element cib, ClusterAccess cluster, Snapshot now) {
        AgentCheck check = new AgentCheck(cluster, now);
        return uses(cib.childOrEmpty("configuration"), cib).values().stream()
                .filter(use -> use.isStrict() || check.isMissing(use))
                .flatMap(check::findings)
                .filter(finding -> !finding.code().matches("unreadable-metadata|missing-parameter"))
                .toList();
    }

    /** The findings that a change adds; none without a running cluster. */
    static List<Finding> addedBy(ProposedChange change, ClusterAccess cluster, Snapshot now) {
        if (!change.touches("resources")) {
            return List.of();
        }
        AgentCheck check = new AgentCheck(cluster, now);
        return check.offered.isEmpty() ? List.of() : check.addedBy(change);
    }

    private List<Finding> addedBy(ProposedChange change) {
        Map<String, Use> earlier = uses(change.oldObjects(), change.before());
        List<Finding> found = new ArrayList<>();
        for (Use use : uses(change.newObjects(), change.after()).values()) {
            Optional<Use> old = Optional.ofNullable(earlier.get(use.primitive().id()))
                    .filter(other -> other.agent().equals(use.agent()));
            if (old.isEmpty() || !old.get().values().equals(use.values())) {
                List<Finding> known = old.stream().flatMap(this::findings).toList();
                findings(use)
                        .filter(finding -> known.stream().noneMatch(finding::sameAs))
                        .forEach(found::add);
            }
        }
        return found;
    }

    /** The primitives among the objects, and those whose template is among them. */
    private static Map<String, Use> uses(Element objects, Element cib) {
        Element changed = objects.childOrEmpty("resources");
        Element configuration = cib.childOrEmpty("configuration");
        Reader reader = new Reader(configuration);
        reader.collect(
                changed.child("template").isPresent() ? configuration.childOrEmpty("resources") : changed, List.of());
        return reader.uses;
    }

    /** Reads the XML, because the typed view needs a valid configuration, and selects parameters by their rules. */
    private static final class Reader {
        private final Element configuration;
        private final Map<String, Use> uses = new LinkedHashMap<>();
        private final Map<String, Element> byNameAndId = new HashMap<>();

        Reader(Element configuration) {
            this.configuration = configuration;
        }

        void collect(Element parent, List<Element> ancestors) {
            for (Element child : parent.children()) {
                if (child.name().matches("group|clone|master")) {
                    collect(
                            child,
                            Stream.concat(Stream.of(child), ancestors.stream()).toList());
                } else if (child.name().equals("primitive")) {
                    add(child, ancestors);
                }
            }
        }

        private void add(Element primitive, List<Element> ancestors) {
            Element definition = referenced(primitive, "template", "template");
            String agent = AgentNames.of(definition);
            if (!agent.isEmpty() && !agent.equals(REMOTE)) {
                Map<String, Element> own = pairs(List.of(primitive, definition));
                Map<String, Element> inherited = pairs(ancestors);
                inherited.keySet().removeAll(own.keySet());
                own.putAll(inherited);
                uses.put(primitive.id(), new Use(primitive, agent, own, inherited.keySet()));
            }
        }

        private Map<String, Element> pairs(List<Element> owners) {
            Map<String, Element> pairs = new LinkedHashMap<>();
            owners.stream()
                    .flatMap(owner -> owner.children("instance_attributes"))
                    .flatMap(set -> referenced(set, "id-ref", set.name()).children("nvpair"))
                    .forEach(pair -> {
                        Element target = referenced(pair, "id-ref", pair.name());
                        pair.attribute("name")
                                .or(() -> target.attribute("name"))
                                .ifPresent(name -> pairs.putIfAbsent(name, target));
                    });
            return pairs;
        }

        /** The element of that name to which the attribute refers, or else the given one. */
        private Element referenced(Element element, String attribute, String name) {
            Optional<String> id = element.attribute(attribute);
            if (id.isPresent() && byNameAndId.isEmpty()) {
                configuration
                        .descendants()
                        .forEach(part -> byNameAndId.putIfAbsent(part.name() + " " + part.id(), part));
            }
            return id.map(wanted -> byNameAndId.get(name + " " + wanted)).orElse(element);
        }
    }

    private boolean isMissing(Use use) {
        return !offered.isEmpty() && !AgentTemplate.covers(offered, use.agent());
    }

    private Stream<Finding> findings(Use use) {
        if (isMissing(use)) {
            return Stream.of(missingAgent(use));
        }
        Optional<Stream<Finding>> found = use.isDevice() ? ofDevice(use) : Optional.empty();
        return found.or(() -> agents.computeIfAbsent(use.agent(), this::describe)
                        .map(metadata -> use.isDevice() ? Stream.empty() : ofResource(use, metadata)))
                .orElseGet(() -> Stream.of(use.finding(
                        Severity.WARNING,
                        "unreadable-metadata",
                        "",
                        "The parameters cannot be checked without valid metadata of the agent " + use.agent(),
                        "run the command on a node that has it",
                        Mistake.POSSIBLE)));
    }

    private Finding missingAgent(Use use) {
        String agent = use.agent();
        Optional<String> similar = AgentNames.similar(agent, offered);
        // A site's own agent or unit is often installed just before the file, and is not found at once.
        boolean added =
                !agent.matches("(ocf:heartbeat|ocf:pacemaker|stonith):.*") && NameSeries.continues(agent, offered);
        boolean certain = (!added && similar.isPresent())
                || ServiceImpact.isActive(now, use.primitive().id());
        String remedy = switch (agent.split(":", 2)[0]) {
            case "lsb" -> "install the init script on the nodes";
            case "systemd" -> "install the unit on the nodes: a service, socket, mount, timer or path";
            case "service" -> "install an init script or a systemd unit of that name on the nodes";
            default -> "install it on the nodes, or see systole agent list";
        };
        return use.finding(
                Severity.WARNING,
                "agent-missing",
                "",
                "No node has the agent '" + agent + "', so " + use.primitive().id() + " cannot start",
                similar.map(other -> "did you mean '" + other + "'?").orElse(remedy),
                certain ? Mistake.CERTAIN : Mistake.POSSIBLE);
    }

    private Optional<OcfMetadata> describe(String agent) {
        Optional<String> xml = cluster.describe(agent);
        try {
            return xml.isEmpty() ? Optional.empty() : Optional.of(OcfMetadata.parse(xml.get()));
        } catch (XMLStreamException e) {
            return Optional.empty();
        }
    }

    private static Stream<Finding> ofResource(Use use, OcfMetadata metadata) {
        String reference = "see systole agent describe " + use.agent();
        String remedy = use.isStrict()
                ? "the built-in agent refuses to start with it, so remove it, or use the OCF script by"
                        + " removing the agent from \"native\" in agent-ocf.conf"
                : reference;
        List<String> known = metadata.parameterNames();
        Stream<Finding> unknown = use.pairs().keySet().stream()
                .filter(name -> !known.contains(name))
                .filter(name -> use.isStrict() || !(use.inherited().contains(name) || UNDECLARED.contains(name)))
                .map(name -> use.finding(
                        Severity.WARNING,
                        use.isStrict() ? "unsupported-parameter" : "unknown-parameter",
                        name,
                        use.agent() + " has no parameter '" + name + "', which is set for "
                                + use.primitive().id(),
                        Nearest.hint(name, known, remedy),
                        use.inherited().contains(name) || UNDECLARED.contains(name)
                                ? Mistake.NONE
                                : Mistake.ofName(name, known)));
        Map<String, String> values = use.values();
        Stream<Finding> missing = metadata.parameters().stream()
                .filter(parameter -> parameter.required()
                        && values.getOrDefault(parameter.name(), "").isEmpty())
                .map(parameter -> use.finding(
                        Severity.WARNING,
                        "missing-parameter",
                        parameter.name(),
                        use.agent() + " requires a value for " + parameter.name(),
                        reference,
                        Mistake.CERTAIN));
        return Stream.concat(unknown, missing);
    }

    /** A driver may find a missing value elsewhere, but an unknown parameter has no effect at all. */
    private Optional<Stream<Finding>> ofDevice(Use use) {
        String type = use.agent().substring(AgentNames.STONITH.length());
        return drivers.computeIfAbsent(type, cluster.fencing()::metadata)
                .map(metadata -> Stream.concat(
                                FencingParameters.problems(type, metadata, use.values()).stream(),
                                missingAddress(metadata, use.values()))
                        .map(problem -> use.finding(
                                problem.unknown() ? Severity.ERROR : Severity.WARNING,
                                problem.unknown() ? "fencing-parameter-unknown" : "fencing-parameter-missing",
                                problem.parameter(),
                                "fence device " + use.primitive().id() + ": " + problem.sentence(),
                                problem.fix(),
                                Mistake.CERTAIN)));
    }

    /** Metadata cannot mark the address as required, because it has two names and may come from the node's plug. */
    private static Stream<FencingParameters.Problem> missingAddress(
            FencingDriver.Metadata metadata, Map<String, String> parameters) {
        Map<String, String> values = FencingParameters.told(metadata, parameters);
        boolean missing = metadata.parameters().stream()
                                .filter(parameter -> parameter.name().matches("ip|ipaddr"))
                                .count()
                        == 2
                && Stream.of("ip", "ipaddr", "plug", "port")
                        .allMatch(name -> values.getOrDefault(name, "").isBlank())
                && !parameters.containsKey("port_as_ip")
                && !parameters.containsKey("pcmk_host_argument");
        return missing
                ? Stream.of(new FencingParameters.Problem("ip", false, "device has no address", "set the parameter ip"))
                : Stream.empty();
    }
}
