package org.systole.core.command.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.support.Nearest;

/** Resolves short agent names, such as {@code IPaddr2}. */
public final class AgentNames {
    public static final String STONITH = "stonith:";

    private AgentNames() {}

    /** The agents and fencing drivers that at least one node has. */
    public static SortedSet<String> offered(ClusterAccess.Snapshot now) {
        return now.agents().values().stream()
                .flatMap(Set::stream)
                .filter(agent -> !agent.startsWith("systole:"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The agent that a full name probably means. The long common prefixes would make all names resemble each other. */
    static Optional<String> similar(String agent, Set<String> agents) {
        List<String> sameKind = agents.stream()
                .filter(other -> other.startsWith(STONITH) == agent.startsWith(STONITH))
                .toList();
        return Nearest.to(
                        shortName(agent),
                        sameKind.stream().map(AgentNames::shortName).toList())
                .flatMap(type -> Nearest.to(
                        agent,
                        sameKind.stream()
                                .filter(other -> shortName(other).equals(type))
                                .toList()));
    }

    /** The sentence for a short or full name that is none of the agents. */
    public static String whyUnknown(String name, Set<String> agents) {
        Optional<String> similar = name.contains(":")
                ? similar(name, agents)
                : Nearest.to(name, agents.stream().map(AgentNames::shortName).toList());
        return "No node has the agent '" + name + "'; "
                + similar.map(agent -> "did you mean '" + agent + "'?").orElse("see systole agent list.");
    }

    /** The agents that the name can mean. Those of the provider heartbeat take precedence, then other OCF agents. */
    public static List<String> matching(String name, Set<String> agents) {
        if (AgentTemplate.covers(agents, name)) {
            return List.of(name);
        }
        List<String> found = agents.stream()
                .filter(agent ->
                        !agent.startsWith("systole:") && shortName(agent).equalsIgnoreCase(name))
                .sorted()
                .toList();
        return Stream.of("ocf:heartbeat:", "ocf:")
                .map(prefix ->
                        found.stream().filter(agent -> agent.startsWith(prefix)).toList())
                .filter(preferred -> !preferred.isEmpty())
                .findFirst()
                .orElse(found);
    }

    public static String shortName(String agent) {
        return agent.substring(agent.lastIndexOf(':') + 1);
    }

    /** The full name of a primitive's agent. */
    public static String of(Element primitive) {
        return Stream.of("class", "provider", "type")
                .flatMap(part -> primitive.attribute(part).stream())
                .collect(Collectors.joining(":"));
    }

    public static Element primitive(String id, String agent) {
        String[] parts = agent.split(":", agent.startsWith("ocf:") ? 3 : 2);
        Element primitive = Element.of("primitive", "id", id, "class", parts[0]);
        return (parts.length == 3 ? primitive.with("provider", parts[1]) : primitive)
                .with("type", parts[parts.length - 1]);
    }
}
