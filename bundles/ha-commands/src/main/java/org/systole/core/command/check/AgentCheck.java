package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.fencing.FencingDriver;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.check.Mistake.Certainty;
import org.systole.core.command.check.Mistake.Kind;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.support.Nearest;
import org.systole.support.OcfMetadata;

/** Finds the agents and fencing drivers that no node has, and checks parameters against their metadata. */
final class AgentCheck {
    /** Declares a worker, and is never run. */
    static final String REMOTE = "ocf:pacemaker:remote";

    /** Read by the shell library of the OCF agents, which do not declare them. */
    private static final Set<String> UNDECLARED = Set.of("trace_ra", "trace_file", "trace_dir", "OCF_CHECK_LEVEL");

    private final ClusterAccess cluster;
    private final SortedSet<String> offered;
    private final Predicate<String> isActive;
    private final Map<String, Optional<OcfMetadata>> descriptions = new HashMap<>();

    /**
     * A primitive with its agent.
     *
     * @param own its parameters, and those of its template
     * @param values those, and what it inherits from its group or clone
     * @param shared whether an {@code id-ref} may add further parameters
     */
    private record Use(
            Element primitive, String agent, Map<String, Element> own, Map<String, String> values, boolean shared) {}

    AgentCheck(ClusterAccess cluster, SortedSet<String> offered, Predicate<String> isActive) {
        this.cluster = cluster;
        this.offered = offered;
        this.isActive = isActive;
    }

    List<Mistake> of(ProposedChange change) {
        Map<String, Use> earlier = uses(change.oldObjects(), change.before());
        List<Mistake> found = new ArrayList<>();
        for (Use use : uses(change.newObjects(), change.after()).values()) {
            Optional<Use> old = Optional.ofNullable(earlier.get(use.primitive().id()))
                    .filter(other -> other.agent().equals(use.agent()));
            if (old.isEmpty() || !old.get().values().equals(use.values())) {
                List<String> known =
                        old.stream().flatMap(this::mistakes).map(Mistake::key).toList();
                mistakes(use).filter(mistake -> !known.contains(mistake.key())).forEach(found::add);
            }
        }
        return found;
    }

    /** The primitives among the objects, and those whose template is among them. */
    private static Map<String, Use> uses(Element objects, Element cib) {
        Element all = cib.childOrEmpty("configuration").childOrEmpty("resources");
        Element changed = objects.childOrEmpty("resources");
        Map<String, Use> uses = new LinkedHashMap<>();
        collect(changed.child("template").isPresent() ? all : changed, List.of(), all, uses);
        return uses;
    }

    private static void collect(Element parent, List<Element> ancestors, Element all, Map<String, Use> uses) {
        for (Element child : parent.children()) {
            if (child.name().matches("group|clone|master")) {
                collect(
                        child,
                        Stream.concat(Stream.of(child), ancestors.stream()).toList(),
                        all,
                        uses);
            } else if (child.name().equals("primitive")) {
                Optional<Element> template = child.attribute("template").flatMap(id -> all.children("template")
                        .filter(candidate -> candidate.id().equals(id))
                        .findFirst());
                String agent = AgentNames.of(template.orElse(child));
                if (!agent.isEmpty() && !agent.equals(REMOTE)) {
                    List<Element> owners =
                            Stream.concat(Stream.of(child), template.stream()).toList();
                    uses.put(child.id(), use(child, agent, owners, ancestors));
                }
            }
        }
    }

    private static Use use(Element primitive, String agent, List<Element> owners, List<Element> ancestors) {
        Map<String, Element> own = new LinkedHashMap<>();
        Map<String, String> values = new HashMap<>();
        boolean shared = false;
        for (Element owner : Stream.concat(owners.stream(), ancestors.stream()).toList()) {
            for (Element set : owner.children("instance_attributes").toList()) {
                shared |= set.descendants()
                        .anyMatch(part -> part.attribute("id-ref").isPresent());
                set.children("nvpair").forEach(pair -> pair.attribute("name").ifPresent(name -> {
                    values.putIfAbsent(name, pair.attribute("value", ""));
                    if (owners.contains(owner)) {
                        own.putIfAbsent(name, pair);
                    }
                }));
            }
        }
        return new Use(primitive, agent, own, values, shared);
    }

    private Stream<Mistake> mistakes(Use use) {
        if (!AgentTemplate.covers(offered, use.agent())) {
            // A site's own agent or unit is often installed just before the file, and is not found at once.
            boolean added = !use.agent().matches("(ocf:heartbeat|ocf:pacemaker|stonith):.*")
                    && NameSeries.continues(use.agent(), offered);
            boolean certain =
                    (!added && AgentNames.similar(use.agent(), offered).isPresent())
                            || isActive.test(use.primitive().id());
            return Stream.of(mistake(
                    Kind.AGENT,
                    certain ? Certainty.HIGH : Certainty.MEDIUM,
                    use,
                    "",
                    AgentNames.whyUnknown(use.agent(), offered)));
        }
        Optional<OcfMetadata> description = descriptions.computeIfAbsent(use.agent(), this::describe);
        if (description.isEmpty()) {
            return Stream.of(mistake(
                    Kind.UNREADABLE_METADATA,
                    Certainty.MEDIUM,
                    use,
                    "",
                    "The parameters cannot be checked without valid metadata of the agent " + use.agent()
                            + "; run the command on a node that has it."));
        }
        return use.agent().startsWith(AgentNames.STONITH) ? ofDevice(use) : ofResource(use, description.get());
    }

    private Optional<OcfMetadata> describe(String agent) {
        Optional<String> xml = cluster.describe(agent);
        try {
            return xml.isEmpty() ? Optional.empty() : Optional.of(OcfMetadata.parse(xml.get()));
        } catch (XMLStreamException e) {
            return Optional.empty();
        }
    }

    private static Stream<Mistake> ofResource(Use use, OcfMetadata description) {
        String reference = "see systole agent describe " + use.agent() + ".";
        SortedSet<String> known = new TreeSet<>(description.parameterNames());
        Stream<Mistake> unknown = use.own().keySet().stream()
                .filter(name -> !known.contains(name) && !UNDECLARED.contains(name))
                .map(name -> mistake(
                        Kind.UNKNOWN_PARAMETER,
                        Nearest.to(name, known).isPresent() ? Certainty.HIGH : Certainty.MEDIUM,
                        use,
                        name,
                        use.agent() + " has no parameter '" + name + "'; " + Nearest.hint(name, known, reference)));
        Stream<Mistake> missing = description.parameters().stream()
                .filter(OcfMetadata.Parameter::required)
                .map(OcfMetadata.Parameter::name)
                .sorted()
                .distinct()
                .filter(name ->
                        !use.shared() && use.values().getOrDefault(name, "").isEmpty())
                .map(name -> mistake(
                        Kind.MISSING_PARAMETER,
                        Certainty.HIGH,
                        use,
                        name,
                        use.agent() + " requires a value for " + name + "; " + reference));
        return Stream.concat(unknown, missing);
    }

    private Stream<Mistake> ofDevice(Use use) {
        String type = use.agent().substring(AgentNames.STONITH.length());
        return cluster.fencing().metadata(type).stream()
                .flatMap(metadata -> Stream.concat(
                        FencingParameters.problems(type, metadata, use.values()).stream(),
                        missingAddress(metadata, use.values())))
                .filter(problem -> problem.unknown() ? use.own().containsKey(problem.parameter()) : !use.shared())
                .map(problem -> mistake(
                        problem.unknown() ? Kind.UNKNOWN_PARAMETER : Kind.MISSING_PARAMETER,
                        Certainty.HIGH,
                        use,
                        problem.parameter(),
                        ("The " + problem).replaceFirst("(?<![.?])$", ".")));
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

    private static Mistake mistake(Kind kind, Certainty certainty, Use use, String parameter, String sentence) {
        Element at = use.own().getOrDefault(parameter, use.primitive());
        return new Mistake(kind, certainty, use.primitive().id(), at.location(), sentence);
    }
}
