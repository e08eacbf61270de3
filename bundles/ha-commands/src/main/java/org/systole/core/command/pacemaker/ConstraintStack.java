package org.systole.core.command.pacemaker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Location;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.RuleZone;
import org.systole.cib.view.rule.Rules;
import org.systole.cib.view.rule.Score;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;

/**
 * The nodes a resource is drawn to or kept off, and the same of everything it is colocated with, on and on. Siblings
 * come by priority; what was shown before is named as a loop.
 */
final class ConstraintStack {
    private static final Comparator<Resource> FIRST = Comparator.comparing((Resource r) -> -r.priority())
            .thenComparing(r -> r instanceof CloneSet ? 0 : r instanceof Group ? 1 : 2)
            .thenComparing(r -> r.id().value());

    private final ClusterSnapshot snapshot;
    private final Configuration configuration;
    private final StringBuilder text = new StringBuilder();
    private final List<Element> elements = new ArrayList<>();

    private ConstraintStack(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        this.configuration = snapshot.configuration();
    }

    static ExitCode print(Session session) throws Refusal, UsageError {
        Element cib = session.cib();
        ResourceId outermost = new ResourceId(new ResourceTree(cib)
                .need(session.words().need("resource"))
                .get(0)
                .id());
        RuleZone zone = RuleZone.of(session.clock().getZone());
        ConstraintStack stack = new ConstraintStack(ClusterSnapshot.of(new SnapshotInput(
                cib, session.snapshot().quorate(), session.clock().instant(), zone)));
        stack.locations(outermost, "");
        stack.colocated(outermost, "", Direction.DEPENDENTS, new TreeSet<>(Set.of(outermost)));
        stack.colocated(outermost, "", Direction.PRIMARIES, new TreeSet<>(Set.of(outermost)));
        Element all = Element.of("constraints").withChildren(stack.elements);
        if (stack.text.isEmpty()) {
            session.answer(all);
        } else {
            session.answer(stack.text.toString().stripTrailing(), all);
        }
        return ExitCode.OK;
    }

    /** The two ways to go on from a resource. */
    private enum Direction {
        DEPENDENTS("Resources colocated with %s:", "needs role=", Colocation::primary, Colocation::dependent),
        PRIMARIES("Resources %s is colocated with:", "with role=", Colocation::dependent, Colocation::primary);

        private final String heading;
        private final String role;
        private final Function<Colocation, ResourceId> from;
        private final Function<Colocation, ResourceId> to;

        Direction(
                String heading,
                String role,
                Function<Colocation, ResourceId> from,
                Function<Colocation, ResourceId> to) {
            this.heading = heading;
            this.role = role;
            this.from = from;
            this.to = to;
        }
    }

    private void colocated(ResourceId resource, String indent, Direction direction, Set<ResourceId> seen) {
        List<Colocation> links = configuration.colocations().stream()
                .filter(c -> direction.from.apply(c).equals(resource))
                .filter(c -> resource(direction.to.apply(c)).isPresent())
                .sorted(Comparator.comparing(
                        c -> resource(direction.to.apply(c)).orElseThrow(), FIRST))
                .toList();
        if (!links.isEmpty()) {
            line(indent, direction.heading.formatted(resource));
        }
        String below = indent.isEmpty() ? "  " : indent + "  ";
        for (Colocation link : links) {
            ResourceId other = direction.to.apply(link);
            if (!seen.add(other)) {
                line(below, other + " (id=" + link.id() + " - loop)");
                continue;
            }
            String role = link.primaryRole().isEmpty() ? "" : direction.role + link.primaryRole() + ", ";
            line(below, other + " (score=" + Score.text(link.score()) + ", " + role + "id=" + link.id() + ")");
            elements.add(element(link));
            locations(other, below + "  ");
            colocated(other, below + "  ", direction, seen);
        }
    }

    private Optional<Resource> resource(ResourceId id) {
        return configuration.resource(id);
    }

    private static Element element(Colocation link) {
        Element element = Element.of(
                "rsc_colocation",
                "id",
                link.id(),
                "rsc",
                link.dependent().value(),
                "with-rsc",
                link.primary().value(),
                "score",
                Score.text(link.score()));
        return link.primaryRole().isEmpty() ? element : element.with("with-rsc-role", link.primaryRole());
    }

    private void locations(ResourceId resource, String indent) {
        List<Element> found = new ArrayList<>();
        configuration.locations().stream()
                .filter(l -> l.resource().equals(resource))
                .forEach(l -> found.addAll(0, places(l)));
        if (!found.isEmpty()) {
            line(indent, "Locations:");
        }
        String below = indent.isEmpty() ? "  " : indent + "  ";
        found.forEach(place -> line(
                below,
                "Node " + place.attribute("node", "") + " (score=" + place.attribute("score", "") + ", id=" + place.id()
                        + ", rsc=" + resource + ")"));
        elements.addAll(found);
    }

    /** What one constraint says of each node, the last node first. */
    private List<Element> places(Location location) {
        List<Element> places = new ArrayList<>();
        if (location.rules().isEmpty()) {
            places.add(place(location.node(), location, location.id(), Score.text(location.score())));
        }
        for (Element rule : location.rules()) {
            snapshot.reports().forEach(node -> {
                RuleContext here = snapshot.rules().onNode(node.attributes());
                if (Rules.hold(rule, here)) {
                    String score = rule.attribute("score-attribute")
                            .map(a -> node.attributes().getOrDefault(a, "-INFINITY"))
                            .orElse(rule.attribute("score", "0"));
                    places.add(0, place(node.node().id().value(), location, rule.id(), Score.text(Score.of(score, 0))));
                }
            });
        }
        return places;
    }

    private static Element place(String node, Location location, String id, String score) {
        return Element.of(
                "rsc_location", "node", node, "rsc", location.resource().value(), "id", id, "score", score);
    }

    private void line(String indent, String line) {
        text.append(indent).append(indent.isEmpty() ? "" : "* ").append(line).append('\n');
    }
}
