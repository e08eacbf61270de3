package org.systole.cib.verify;

import java.util.SortedSet;
import org.systole.api.agent.AgentTemplate;
import org.systole.support.Nearest;

/** Agents that no deployed bundle offers, where the caller knows what is deployed: imported, shown, not started. */
final class AgentRule implements Rule {
    @Override
    public void check(Document document, Report report) {
        document.known().agents().ifPresent(agents -> document.all("primitive")
                .filter(p -> p.around("bundle").isEmpty() && !MembersRule.connects(document, p))
                .forEach(p -> agent(document, p, agents, report)));
    }

    private static void agent(Document document, Occurrence primitive, SortedSet<String> agents, Report report) {
        String agent = document.agent(primitive);
        if (!AgentTemplate.covers(agents, agent)) {
            report.warning(
                    "agent-missing",
                    primitive,
                    primitive.text() + " needs " + (agent.startsWith("stonith:") ? "the fencing driver " : "the agent ")
                            + agent + ", which no bundle provides; it stays stopped until one does",
                    Nearest.hint(agent, agents, remedy(agent)));
        }
    }

    private static String remedy(String agent) {
        return switch (agent.substring(0, Math.max(0, agent.indexOf(':')))) {
            case "lsb" -> "install the init script on the nodes";
            case "systemd" -> "install the unit on the nodes: a service, socket, mount, timer or path";
            case "service" -> "install an init script or a systemd unit of that name on the nodes";
            default -> "copy a bundle that provides it into deploy/";
        };
    }
}
