package org.systole.core.node.file;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.SharedConfiguration;
import org.systole.api.agent.SharedConfiguration.Declaration;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.registry.CallResult;
import org.systole.core.registry.Offers;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.AllowedNodes;

/** Asks this node's agents which shared files the configured resources read. */
final class SharedFileDeclarations {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFileDeclarations.class);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final Configuration configuration;
    private final NodeRecord self;
    private final RuleContext rules;

    /**
     * A resource and its file.
     *
     * @param isInScope whether the resource may be active on this node
     * @param needed whether the resource could start here, and would then read a file that should already exist
     */
    record Use(ResourceId resource, Declaration declaration, boolean isInScope, boolean needed) {}

    /** @param problems one for each agent that could not be asked */
    record Found(List<Use> uses, List<String> problems) {}

    SharedFileDeclarations(Configuration configuration, NodeRecord self, EvaluationTime time) {
        this.configuration = configuration;
        this.self = self;
        this.rules = RuleContext.at(time.instant(), time.zone());
    }

    Found ask(Offers<ResourceAgent> agents) throws InterruptedException {
        Map<String, List<Primitive>> byAgent = configuration.resources().stream()
                .flatMap(Resource::primitives)
                .collect(Collectors.groupingBy(Primitive::agent, TreeMap::new, Collectors.toList()));
        List<Use> uses = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, List<Primitive>> type : byAgent.entrySet()) {
            if (!agents.provides(type.getKey(), SharedConfiguration.class)
                    && !agents.provides(type.getKey(), AgentTemplate.class)) {
                continue;
            }
            Optional<CallResult<List<Use>>> result = agents.call(
                    type.getKey(),
                    "shared-file",
                    LIMIT,
                    agent -> agent instanceof SharedConfiguration shared ? ask(shared, type.getValue()) : List.of());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            result.ifPresent(ended -> ended.value().ifPresentOrElse(uses::addAll, () -> {
                LOG.error(
                        "SY-1418 Agent {} cannot name the shared files of its resources; they are not compared: {}",
                        type.getKey(),
                        ended.reason(),
                        ended.failure().orElse(null));
                problems.add("agent " + type.getKey() + " on " + self.node()
                        + " cannot name its shared files, so they are not compared");
            }));
        }
        return new Found(uses, problems);
    }

    private List<Use> ask(SharedConfiguration agent, List<Primitive> resources) {
        AllowedNodes allowed = new AllowedNodes(configuration, rules);
        List<String> mountPoints = mountPoints(configuration);
        List<Use> uses = new ArrayList<>();
        for (Primitive resource : resources) {
            Request request = new Request(
                    Operation.VALIDATE,
                    resource.id(),
                    self.node(),
                    allowed.parameters(resource, self),
                    LIMIT,
                    0,
                    false);
            boolean isInScope = !self.witness() && configuration.scopes().includes(resource.id(), self.node());
            agent.sharedFile(request)
                    .ifPresent(declaration -> uses.add(new Use(
                            resource.id(),
                            declaration,
                            isInScope,
                            isInScope
                                    && allowed.allowsIfEnabled(resource, self)
                                    && !isBelow(declaration.file(), mountPoints))));
        }
        return uses;
    }

    /** A file on a disk that the cluster mounts is absent from a node until its resources move there. */
    static List<String> mountPoints(Configuration configuration) {
        return configuration.resources().stream()
                .flatMap(Resource::primitives)
                .filter(primitive -> primitive.type().startsWith("Filesystem"))
                .map(primitive -> primitive.parameters().getOrDefault("directory", ""))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> (directory + "/").replaceAll("/+", "/"))
                .toList();
    }

    static boolean isBelow(Path file, List<String> directories) {
        return directories.stream().anyMatch(file.toString()::startsWith);
    }
}
