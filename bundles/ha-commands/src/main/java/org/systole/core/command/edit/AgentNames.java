package org.systole.core.command.edit;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.cib.Element;

/** Resolves short agent names, such as {@code IPaddr2}. */
public final class AgentNames {
    private AgentNames() {}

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

    static String shortName(String agent) {
        return agent.substring(agent.lastIndexOf(':') + 1);
    }

    /** The full name of a primitive's agent. */
    static String of(Element primitive) {
        return Stream.of("class", "provider", "type")
                .flatMap(part -> primitive.attribute(part).stream())
                .collect(Collectors.joining(":"));
    }

    static Element primitive(String id, String agent) {
        String[] parts = agent.split(":", agent.startsWith("ocf:") ? 3 : 2);
        Element primitive = Element.of("primitive", "id", id, "class", parts[0]);
        return (parts.length == 3 ? primitive.with("provider", parts[1]) : primitive)
                .with("type", parts[parts.length - 1]);
    }
}
