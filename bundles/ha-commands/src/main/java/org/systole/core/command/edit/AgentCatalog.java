package org.systole.core.command.edit;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.systole.api.fencing.FencingDriver;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.support.Nearest;

/** The cluster's resource agents and fencing drivers, and the check of parameters against their metadata. */
public final class AgentCatalog {
    static final String STONITH = "stonith:";

    /** Read by the shell library of the OCF agents, which do not declare them. */
    private static final Set<String> UNDECLARED = Set.of("trace_ra", "trace_file", "trace_dir", "OCF_CHECK_LEVEL");

    private final Session session;

    public AgentCatalog(Session session) {
        this.session = session;
    }

    SortedSet<String> names(boolean fenceDevices) {
        return session.snapshot().agents().values().stream()
                .flatMap(Set::stream)
                .filter(agent -> !agent.startsWith("systole:") && agent.startsWith(STONITH) == fenceDevices)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The full name of the agent that the next argument names. */
    String next(Arguments arguments, boolean fenceDevice) throws Refusal, UsageError {
        String name = arguments.next(fenceDevice ? "the device type" : "the agent");
        SortedSet<String> known = names(fenceDevice);
        List<String> found = AgentNames.matching(name, known);
        if (found.size() > 1) {
            throw new Refusal(
                    ExitCode.MULTIPLE,
                    "The agent name '" + name + "' is ambiguous; specify " + String.join(" or ", found) + ".");
        }
        if (found.size() == 1) {
            if (!fenceDevice && !found.contains(name) && !arguments.hasOption("quiet")) {
                session.remark("Using the agent " + found.get(0) + ".");
            }
            return found.get(0);
        }
        if (!AgentNames.matching(name, names(!fenceDevice)).isEmpty()) {
            throw new UsageError(
                    name + " is an agent for systole " + (fenceDevice ? "resource" : "stonith") + " create");
        }
        String full = fenceDevice && !name.startsWith(STONITH) ? STONITH + name : name;
        if (arguments.hasOption("force") && full.contains(":")) {
            return full;
        }
        Collection<String> similar = name.contains(":")
                ? known
                : known.stream().map(AgentNames::shortName).toList();
        throw new Refusal(
                ExitCode.NO_SUCH_OBJECT,
                "No node has the agent '" + name + "'; "
                        + Nearest.hint(
                                name,
                                similar,
                                "see " + (fenceDevice ? "stonith_admin --list-installed." : "systole agent list."))
                        + " To configure it before it is installed, use its full name and --force.");
    }

    /** Empty if this node does not have the agent. */
    Optional<AgentDescription> describe(String agent) throws Refusal {
        Optional<String> xml = session.cluster().describe(agent);
        try {
            return xml.isEmpty() ? Optional.empty() : Optional.of(AgentDescription.parse(xml.get()));
        } catch (XMLStreamException e) {
            throw new Refusal(
                    ExitCode.DATA, "The metadata of " + agent + " is not valid XML; fix the agent: " + e.getMessage());
        }
    }

    /** The first unknown or missing parameter among those that the command affects, as a sentence. */
    Optional<String> problem(String agent, Map<String, String> parameters, Predicate<String> affected) throws Refusal {
        Optional<AgentDescription> description = describe(agent);
        if (description.isEmpty()) {
            return Optional.of("The parameters cannot be checked without the agent " + agent
                    + "; run the command on a node that has it.");
        }
        if (agent.startsWith(STONITH)) {
            String type = agent.substring(STONITH.length());
            return session.cluster().fencing().metadata(type).stream()
                    .flatMap(metadata -> Stream.concat(
                            FencingParameters.problems(type, metadata, parameters).stream(),
                            missingAddress(metadata, parameters)))
                    .filter(problem -> affected.test(problem.parameter()))
                    .findFirst()
                    .map(problem -> ("The " + problem).replaceFirst("(?<![.?])$", "."));
        }
        SortedSet<String> known = description.get().parameters();
        String reference = "see systole agent describe " + agent + ".";
        List<String> missing = description.get().required().stream()
                .filter(affected)
                .filter(name -> !parameters.containsKey(name))
                .toList();
        return parameters.keySet().stream()
                .filter(affected)
                .filter(name -> !known.contains(name) && !UNDECLARED.contains(name))
                .findFirst()
                .map(name -> agent + " has no parameter '" + name + "'; " + Nearest.hint(name, known, reference))
                .or(() -> missing.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                agent + " requires a value for " + String.join(", ", missing) + "; " + reference));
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
