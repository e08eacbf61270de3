package org.systole.cib.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Node;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleContext;

/**
 * Finds the file systems and addresses that the structure of the configuration would put on several nodes at once. No
 * message names a line or another resource's position, so that a finding stays the same when other parts change.
 */
public final class MountAndAddressRule implements Rule {
    /** The names of the built-in agents for file systems and addresses. */
    public static final List<String> AGENTS = List.of(
            "ocf:heartbeat:Filesystem",
            "ocf:external:Filesystem",
            "ocf:external:Filesystem-qla-monitor",
            "ocf:heartbeat:IPaddr",
            "ocf:heartbeat:IPaddr2");

    /**
     * A primitive with the parameters that it has on one node.
     *
     * @param top the resource of the top level that contains it, or itself
     */
    record Use(Primitive primitive, Resource top, Occurrence at, SortedMap<String, String> parameters) {
        String value(String name) {
            return parameters.getOrDefault(name, "").strip();
        }

        List<String> mountOptions() {
            return List.of(value("options").split(",", -1));
        }

        boolean isMount() {
            return primitive.type().startsWith("Filesystem");
        }
    }

    @Override
    public void check(Document document, Report report) {
        if (document.all("primitive").noneMatch(p -> AGENTS.contains(document.agent(p)))) {
            return;
        }
        view(document).ifPresent(configuration -> {
            List<Use> uses = uses(document, configuration);
            uses.forEach(use -> CloneCheck.check(use, report));
            SubvolumeCheck.check(uses, configuration, report);
        });
    }

    private static Optional<Configuration> view(Document document) {
        try {
            return Optional.of(Configuration.of(document.cib().element(), document.time()));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // such as a missing id, which the rules of structure report
        }
    }

    private static List<Use> uses(Document document, Configuration configuration) {
        List<Use> uses = new ArrayList<>();
        for (Resource top : configuration.resources()) {
            for (Primitive primitive : top.primitives().toList()) {
                Occurrence at = document.resources().get(primitive.id().value());
                if (at != null && AGENTS.contains(primitive.agent())) {
                    variants(primitive, configuration, document.time())
                            .forEach(values -> uses.add(new Use(primitive, top, at, values)));
                }
            }
        }
        return uses;
    }

    private static List<SortedMap<String, String>> variants(
            Primitive primitive, Configuration configuration, EvaluationTime time) {
        if (!primitive.parametersVary() || configuration.nodes().isEmpty()) {
            return List.of(primitive.parameters());
        }
        return configuration.nodes().stream()
                .map(node -> primitive.parameters(context(node, time)))
                .distinct()
                .toList();
    }

    private static RuleContext context(Node node, EvaluationTime time) {
        SortedMap<String, String> attributes = new TreeMap<>(node.attributes());
        attributes.put("#uname", node.id().value());
        attributes.put("#id", node.uuid());
        attributes.put("#kind", "cluster");
        return RuleContext.at(time.instant(), time.zone()).onNode(attributes);
    }
}
