package org.systole.core.command.verification;

import java.util.List;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.view.CompositeServices;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Resource;

/** Finds each name in a {@code part-of} that has no effect. */
final class DanglingParts {
    private DanglingParts() {}

    static List<Finding> findings(Element cib) {
        Configuration configuration = Configuration.of(cib);
        return configuration.resources().stream()
                .flatMap(Resource::primitives)
                .flatMap(part -> CompositeServices.namedBy(part).stream()
                        .filter(name -> !configuration.composites().ids().contains(name))
                        .map(name -> new Finding(
                                Finding.Severity.WARNING,
                                "dangling-reference",
                                part.element().location(),
                                part.id().value(),
                                part.id() + " is part-of '" + name + "', which is no other top-level resource",
                                "correct or remove that meta attribute")))
                .toList();
    }
}
