package org.systole.cib.verify;

import java.util.Set;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Resource;

/** Every probe leaves a record in the state of every node, so too many exhaust the heap. */
final class ProbeCountRule implements Rule {
    private static final int MAX_PROBES = 20_000;

    @Override
    public void check(Document document, Report report) {
        long nodes = document.all("node").count()
                + document.all("primitive")
                        .filter(primitive -> MembersRule.connects(document, primitive))
                        .count();
        if (nodes * document.resources().size() <= MAX_PROBES) {
            return;
        }
        Configuration configuration = Configuration.of(document.cib().element());
        long probes = configuration.resources().stream()
                .flatMap(Resource::primitives)
                .filter(primitive -> !primitive.fencing() && !primitive.connection())
                .mapToLong(primitive -> configuration
                        .scopes()
                        .of(primitive.id())
                        .map(Set::size)
                        .orElse(configuration.nodes().size()))
                .sum();
        if (probes > MAX_PROBES) {
            report.warning(
                    "too-many-probes",
                    document.sectionOrConfiguration("resources"),
                    "the resources need " + probes + " probes; with more than " + MAX_PROBES
                            + ", the nodes can run out of memory",
                    "limit each resource to its nodes with resource-discovery=exclusive");
        }
    }
}
