package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;

/** The scheduler learns from a probe that a node lacks an agent. A preview has to tell it beforehand. */
public final class MissingAgents {
    private MissingAgents() {}

    /** The CIB in which each resource that is new, or has another agent, avoids the nodes without that agent. */
    public static Element banned(Snapshot now, Element cib) {
        ProposedChange change = new ProposedChange(now.cib(), cib);
        Set<String> probed =
                primitives(change.oldObjects()).map(MissingAgents::key).collect(Collectors.toSet());
        List<Element> bans = new ArrayList<>();
        primitives(change.newObjects())
                .filter(primitive -> !probed.contains(key(primitive)))
                .forEach(primitive -> now.agents().forEach((node, agents) -> {
                    if (!agents.isEmpty() && !AgentTemplate.covers(agents, AgentNames.of(primitive))) {
                        bans.add(Element.of("rsc_location", "id", "missing-agent-" + bans.size())
                                .with("rsc", primitive.id())
                                .with("node", node.value())
                                .with("score", "-INFINITY"));
                    }
                }));
        if (bans.isEmpty()) {
            return cib;
        }
        Element configuration = cib.childOrEmpty("configuration");
        Element constraints = configuration.childOrEmpty("constraints");
        bans.addAll(constraints.children());
        return cib.replacing(configuration.replacing(constraints.withChildren(bans)));
    }

    private static Stream<Element> primitives(Element objects) {
        return objects.childOrEmpty("resources")
                .descendants()
                .filter(element -> element.name().equals("primitive")
                        && !element.attribute("class", "stonith").equals("stonith")
                        && !AgentNames.of(element).equals(AgentCheck.REMOTE));
    }

    private static String key(Element primitive) {
        return primitive.id() + " " + AgentNames.of(primitive);
    }
}
