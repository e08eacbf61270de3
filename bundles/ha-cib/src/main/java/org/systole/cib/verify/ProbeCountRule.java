package org.systole.cib.verify;

import java.util.Set;
import org.systole.cib.Derived;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Resource;

/** Every probe leaves a record in the state of every node, so too many exhaust the heap. */
final class ProbeCountRule implements Rule {
    private static final int MAX_PROBES = 20_000;
    private static final Derived<Count> COUNT = new Derived<>(Count::in);

    /** False if the rule cannot find anything. It is quicker than laying out the document. */
    static boolean mayApply(Element cib) {
        Element configuration = cib.childOrEmpty("configuration");
        long nodes = 0;
        long resources = 0;
        for (Element section : configuration.children()) {
            Count count = COUNT.of(section);
            nodes += count.nodes();
            resources += count.resources();
        }
        return nodes * resources > MAX_PROBES;
    }

    /** Upper bounds: a template may turn a primitive into the connection to a node. */
    private record Count(int nodes, int resources) {
        static Count in(Element element) {
            boolean node = element.name().equals("node")
                    || element.attribute("type", "").equals("remote")
                    || element.attribute("template").isPresent();
            int nodes = node ? 1 : 0;
            int resources = Document.RESOURCE_TAGS.contains(element.name()) ? 1 : 0;
            for (Element child : element.children()) {
                Count below = element.name().equals("resources") ? COUNT.of(child) : in(child);
                nodes += below.nodes();
                resources += below.resources();
            }
            return new Count(nodes, resources);
        }
    }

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
