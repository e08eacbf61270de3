package org.systole.cli.migrate;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.rule.RuleZone;
import org.systole.cli.comparison.SimulationOutput;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;

/** Reads and changes the parts of a CIB that a migration needs. */
public final class CibEdits {
    static final String MAINTENANCE = "maintenance-mode";

    private CibEdits() {}

    /** A transient node attribute, such as a promotion score. */
    record Attribute(String node, String name, String value) {
        boolean isMissingFrom(List<Attribute> others) {
            return !value.isEmpty()
                    && others.stream().noneMatch(other -> other.node.equals(node) && other.name.equals(name));
        }
    }

    static Element parse(String source, String text) {
        try {
            return Xml.parse(source, text);
        } catch (Xml.Malformed e) {
            throw new MigrationException("cannot parse " + e.getMessage(), e);
        }
    }

    static Stream<Element> all(Element root, String name) {
        return root.descendants().filter(element -> element.name().equals(name));
    }

    static ClusterOptions options(Element cib) {
        return view(cib).options();
    }

    static Configuration view(Element cib) {
        return ClusterSnapshot.of(new SnapshotInput(cib, true, Instant.now(), RuleZone.of(ZoneId.systemDefault())))
                .configuration();
    }

    static boolean isInMaintenance(Element cib) {
        return options(cib).truth(MAINTENANCE, false);
    }

    /** Replaces every definition of a cluster option, or adds one. */
    public static Element withOption(Element cib, String name, String value) {
        Element configuration = cib.childOrEmpty("configuration");
        Element options = configuration.childOrEmpty("crm_config");
        Predicate<Element> matches = pair -> pair.attribute("name", "").equals(name);
        Element pair = Element.of("nvpair", "id", "migrated-" + name, "name", name, "value", value);
        Element first = options.childOrEmpty("cluster_property_set");
        Element changed;
        if (options.descendants().anyMatch(matches)) {
            changed = options.mapChildren(
                    set -> set.mapChildren(old -> matches.test(old) ? old.with("value", value) : old));
        } else if (first.id().isEmpty() || first.child("rule").isPresent()) {
            changed = options.and(
                    Element.of("cluster_property_set", "id", pair.id() + "-set").and(pair));
        } else {
            changed = options.mapChildren(set -> set.equals(first) ? set.and(pair) : set);
        }
        return cib.replacing(configuration.replacing(changed));
    }

    /** Omits the attributes that belong to the cluster manager itself. */
    static List<Attribute> transientAttributes(Element cib) {
        return all(cib, "node_state")
                .flatMap(node -> all(node.childOrEmpty("transient_attributes"), "nvpair")
                        .map(pair -> new Attribute(
                                node.attribute("uname", ""), pair.attribute("name", ""), pair.attribute("value", ""))))
                .filter(attribute ->
                        !attribute.name().matches("#(?!health).*|shutdown|terminate|(fail-count|last-failure)-.*"))
                .toList();
    }

    /** Fence devices are the only resources that end with their cluster manager. */
    static Element withFenceDevicesStopped(Element element) {
        return element.withChildren(element.children().stream()
                .filter(child -> !(child.name().equals("lrm_resource") && isFenceDevice(child)))
                .map(CibEdits::withFenceDevicesStopped)
                .toList());
    }

    static boolean isFenceDevice(Element resource) {
        return resource.attribute("class", "").equals("stonith");
    }

    /** The actions in the output of {@code crm_simulate}, except those of fence devices. */
    static List<String> serviceActions(Element cib, String simulation) {
        if (simulation.lines().noneMatch(line -> line.equals("Transition Summary:"))) {
            throw new MigrationException("crm_simulate printed no transition summary: " + simulation);
        }
        Set<String> templates = all(cib, "template")
                .filter(CibEdits::isFenceDevice)
                .map(Element::id)
                .collect(Collectors.toSet());
        Set<String> devices = all(cib, "primitive")
                .filter(primitive ->
                        isFenceDevice(primitive) || templates.contains(primitive.attribute("template", "")))
                .map(Element::id)
                .collect(Collectors.toSet());
        return SimulationOutput.parse(simulation).summary().stream()
                .filter(line -> !devices.contains(line.replaceFirst("\\S+ ([^ :]+).*", "$1")))
                .toList();
    }

    /** Adds the transient attributes of an earlier CIB that a manager lacks, as one does that has only just started. */
    static Element withAttributesOf(Element cib, Element earlier) {
        Element status = cib.childOrEmpty("status");
        List<Attribute> current = transientAttributes(cib);
        for (Attribute attribute : transientAttributes(earlier)) {
            if (attribute.isMissingFrom(current)) {
                status = status.and(Element.of("node_state", "uname", attribute.node())
                        .and(Element.of("transient_attributes")
                                .and(Element.of("nvpair", "name", attribute.name(), "value", attribute.value()))));
            }
        }
        return cib.replacing(status);
    }
}
