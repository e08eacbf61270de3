package org.systole.core.node.plugin.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.cib.verify.AlertFault;
import org.systole.cib.view.Alert;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.console.PluginView;
import org.systole.core.model.NodeRanges;
import org.systole.core.plugin.PluginFile;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.AllowedNodes;

/** Which resources and alerts of one configuration use which agents, drivers and notifiers. */
final class ServiceUsers {

    private static final int NAMED_RESOURCES = 3;

    private final SortedMap<String, List<Primitive>> byAgent = new TreeMap<>();
    private final List<Alert> alerts;
    private final AllowedNodes allowed;
    private final Set<NodeId> workers;

    ServiceUsers(ClusterState state) {
        RuleContext rules = RuleContext.at(
                state.evaluationTime().instant(), state.evaluationTime().zone());
        state.view().resources().stream()
                .filter(resource -> !(resource instanceof Bundle)) // its agent is inside a container
                .flatMap(Resource::primitives)
                .filter(primitive -> !primitive.connection())
                .forEach(primitive -> byAgent.computeIfAbsent(primitive.agent(), key -> new ArrayList<>())
                        .add(primitive));
        this.alerts = Alert.allOf(state.configuration(), rules);
        this.workers = state.roll().workers();
        this.allowed = new AllowedNodes(state.view(), rules);
    }

    /** All that {@link #of} depends on. Most changes of the configuration leave it equal. */
    List<Object> uses() {
        List<Object> uses = new ArrayList<>();
        byAgent.forEach((agent, users) ->
                uses.add(List.of(agent, users.stream().map(Primitive::id).toList())));
        alerts.forEach(alert -> uses.add(List.of(alert.id(), alert.notifierType())));
        return uses;
    }

    /** What uses any of the files of one plug-in. */
    PluginView.Dependents of(List<PluginFile> files) {
        Set<String> services =
                files.stream().flatMap(file -> file.services().stream()).collect(Collectors.toSet());
        Set<String> agents = services.stream()
                .map(service -> service.replaceFirst("^agent ", "").replaceFirst("^fencing ", Definition.FENCING))
                .collect(Collectors.toSet());
        return new PluginView.Dependents(
                byAgent.entrySet().stream()
                        .filter(agent -> AgentTemplate.covers(agents, agent.getKey()))
                        .flatMap(agent -> agent.getValue().stream())
                        .map(primitive -> primitive.id().value())
                        .sorted()
                        .toList(),
                alerts.stream()
                        .filter(alert -> services.contains("notifier " + alert.notifierType()))
                        .map(Alert::id)
                        .toList(),
                files.stream()
                        .flatMap(file -> file.requiredBy().stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** One sentence for each configured agent, driver or notifier that one of the online nodes needs and lacks. */
    List<String> missingOn(List<NodeRecord> online) {
        List<NodeRecord> nodes = online.stream()
                .filter(node -> !node.witness() && !node.agents().isEmpty())
                .toList();
        List<String> problems = new ArrayList<>();
        byAgent.forEach((agent, users) -> missingAgent(agent, users, nodes).ifPresent(problems::add));
        for (Alert alert : alerts) {
            List<NodeRecord> lacking = nodes.stream()
                    .filter(node -> node.agents().contains(AlertFault.NO_NOTIFIER.word(alert)))
                    .toList();
            if (!lacking.isEmpty()) {
                problems.add("the notifier " + alert.notifierType() + " of alert " + alert.id() + " is missing on "
                        + names(lacking) + "; install its plug-in with systole plugin install");
            }
        }
        return problems;
    }

    private Optional<String> missingAgent(String agent, List<Primitive> users, List<NodeRecord> nodes) {
        List<NodeRecord> lacking = nodes.stream()
                .filter(node -> !AgentTemplate.covers(node.agents(), agent)
                        && !(agent.startsWith(Definition.FENCING) && workers.contains(node.node())))
                .filter(node -> users.stream().anyMatch(user -> allowed.allows(user, node)))
                .toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        List<String> ids = users.stream()
                .filter(user -> lacking.stream().anyMatch(node -> allowed.allows(user, node)))
                .limit(NAMED_RESOURCES + 1)
                .map(user -> user.id().value())
                .toList();
        String named = ids.size() > NAMED_RESOURCES
                ? String.join(", ", ids.subList(0, NAMED_RESOURCES)) + " and others"
                : String.join(", ", ids);
        String what = agent.startsWith(Definition.FENCING)
                ? "fencing driver " + agent.substring(Definition.FENCING.length())
                : "agent " + agent;
        return Optional.of("the " + what + " of " + named + " is missing on " + names(lacking)
                + "; install it there, or ban the resource from there");
    }

    private static String names(List<NodeRecord> nodes) {
        return NodeRanges.list(nodes.stream().map(node -> node.node().value()).toList(), ", ");
    }
}
