package org.systole.cib.view;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.RuleZone;

/**
 * Reads a configuration as Systole runs it. Registered workers are ordinary nodes. Other remote nodes and guest nodes
 * are left out, and their connections and bundles neither run nor are probed, so that what needs them waits. A resource
 * that contains a guest node is an ordinary resource.
 */
public final class MembersOnly {
    /** The constraint that keeps them from running. It is not written down, so its id has to say it all. */
    private static final String CONSTRAINT = "remote-nodes-and-bundles-are-left-alone";

    private MembersOnly() {}

    /** Reads the {@code <cib>}; rules that depend on time are evaluated at the given moment, where the cluster is. */
    public static Configuration read(Element original, Instant now, RuleZone zone) {
        Element cib = WorkerDeclarations.registered(original).isEmpty()
                ? original
                : WorkerDeclarations.translate(original, Configuration.of(original, now, zone));
        Configuration whole = Configuration.of(cib, now, zone);
        List<String> alone =
                whole.resources().stream().flatMap(MembersOnly::alone).toList();
        boolean all = alone.isEmpty() && whole.nodes().stream().noneMatch(Node::remote);
        return all
                ? whole
                : Configuration.of(
                        cib.replacing(cib.childOrEmpty("configuration").mapChildren(s -> section(s, alone))),
                        now,
                        zone);
    }

    /** What of the resource runs nowhere: for a copy its clone speaks. */
    private static Stream<String> alone(Resource resource) {
        return resource instanceof Bundle
                ? Stream.of(resource.id().value())
                : resource.primitives()
                        .filter(Primitive::connection)
                        .map(p -> (p.cloned() ? resource : p).id().value())
                        .distinct();
    }

    private static Element section(Element section, List<String> alone) {
        return switch (section.name()) {
            case "nodes" -> section.mapChildren(n -> n.attribute("type", "").equals("remote") ? null : n);
            case "resources" -> section.mapChildren(r -> resource(r, alone));
            case "constraints" ->
                alone.isEmpty()
                        ? section
                        : section.mapChildren(c -> constraint(c, alone)).and(nowhere(alone));
            default -> section;
        };
    }

    private static Element resource(Element element, List<String> alone) {
        if (element.name().equals("bundle")) {
            return Element.of("primitive", "id", element.id(), "class", "ocf", "type", "bundle");
        }
        if (element.attribute("name", "").equals("remote-node")) {
            return null;
        }
        Element inside = element.mapChildren(c -> resource(c, alone));
        boolean connection = element.name().equals("primitive") && alone.contains(element.id());
        return connection ? inside.with(Primitive.IMPLIED, "true") : inside; // which makes no node of it
    }

    /** What needs something promoted there needs it to run, and so waits as well. */
    private static Element constraint(Element constraint, List<String> alone) {
        String needed = constraint.attribute("first", constraint.attribute("with-rsc", ""));
        return alone.contains(needed) ? constraint.without("first-action").without("with-rsc-role") : constraint;
    }

    private static Element nowhere(List<String> alone) {
        Element set = Element.of("resource_set")
                .withChildren(alone.stream()
                        .map(id -> Element.of("resource_ref", "id", id))
                        .toList());
        Element anywhere = Element.of("expression", "attribute", "#uname", "operation", "defined");
        return Element.of("rsc_location", "id", CONSTRAINT, "resource-discovery", "never")
                .and(set)
                .and(Element.of("rule", "score", "-INFINITY").and(anywhere));
    }
}
