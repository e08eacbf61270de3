package org.systole.core.status;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Node;

/**
 * Names the groups of nodes that reboot one at a time. These are the failover domains, except that all voters are in
 * one, because they share the quorum. Immutable.
 */
public final class RebootDomains {
    public static final String VOTERS = "voters";

    private final FailoverDomains domains;
    private final Map<Object, String> names = new LinkedHashMap<>();
    private final Map<String, String> byNode = new TreeMap<>();

    /** Takes the configuration as the scheduler reads it. */
    RebootDomains(Configuration configuration) {
        this.domains = new FailoverDomains(configuration);
        for (Node node : configuration.nodes()) {
            String name = node.worker() ? "with-" + node.id().value() : VOTERS;
            names.merge(domains.ofNode(node.id().value()), name, (first, next) -> next.equals(VOTERS) ? VOTERS : first);
        }
        configuration.nodes().stream()
                .map(node -> node.id().value())
                .forEach(node -> byNode.put(node, names.get(domains.ofNode(node))));
    }

    /** The domain of a node or a resource. Empty for anything else, and for a clone that runs on all nodes. */
    public Optional<String> of(String subject) {
        return Optional.ofNullable(byNode.get(subject))
                .or(() ->
                        Optional.of(subject).filter(id -> !id.isBlank()).map(id -> names.get(domains.ofResource(id))));
    }
}
