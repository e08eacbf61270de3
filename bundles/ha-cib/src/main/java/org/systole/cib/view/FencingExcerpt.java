package org.systole.cib.view;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.systole.cib.Derived;
import org.systole.cib.Element;

/**
 * Reduces a configuration to what fencing depends on. Devices are read on the controller's thread after every change,
 * where resolving thousands of other resources would take too long.
 */
final class FencingExcerpt {
    private static final Derived<Boolean> HAS_DEVICE = new Derived<>(top -> top.anyMatch(FencingExcerpt::isDevice));
    private static final Derived<Boolean> MAY_REQUIRE_UNFENCING =
            new Derived<>(top -> top.anyMatch(FencingExcerpt::mayRequireUnfencing));

    private FencingExcerpt() {}

    /** A {@code <configuration>} that resolves to the same fence devices and the same need for unfencing. */
    static Element of(Element configuration) {
        Element resources = configuration.childOrEmpty("resources");
        Element constraints = configuration.childOrEmpty("constraints");
        boolean hasDevices = resources.children().stream().anyMatch(HAS_DEVICE::of);
        if (hasDevices
                && configuration.children().stream()
                        .flatMap(section -> section.children().stream())
                        .anyMatch(MAY_REQUIRE_UNFENCING::of)) {
            return configuration;
        }
        List<String> templates = resources
                .children("template")
                .filter(FencingExcerpt::isDevice)
                .map(Element::id)
                .toList();
        Predicate<Element> device = top -> HAS_DEVICE.of(top)
                || (!templates.isEmpty() && top.anyMatch(e -> templates.contains(e.attribute("template", ""))));
        List<Element> kept = new ArrayList<>();
        List<Element> others = new ArrayList<>();
        for (Element resource : resources.children()) {
            (resource.name().equals("template") || device.test(resource) ? kept : others).add(resource);
        }
        List<Element> locations =
                hasDevices ? constraints.children("rsc_location").toList() : List.of();
        Element excerpt =
                configuration.replacing(resources.withChildren(kept)).replacing(constraints.withChildren(locations));
        if (!excerpt.anyMatch(e -> e.attribute("id-ref").isPresent())) {
            return excerpt;
        }
        // References are followed into any section, but no reader looks for resources in this one.
        others.addAll(constraints.children());
        return excerpt.and(Element.of("referenced").withChildren(others));
    }

    private static boolean isDevice(Element element) {
        return element.attribute("class", "").equals("stonith");
    }

    private static boolean mayRequireUnfencing(Element element) {
        return element.attribute("requires", "").equals("unfencing")
                || (element.attribute("value", "").equals("unfencing")
                        && !element.attribute("name", "").equals("provides"));
    }
}
