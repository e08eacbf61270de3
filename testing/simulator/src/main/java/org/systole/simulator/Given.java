package org.systole.simulator;

import java.util.SortedMap;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;

/**
 * What an agent is called with.
 *
 * @param agent {@code class:provider:type}
 * @param alike whether it is one of the copies that may run on several nodes
 */
record Given(ResourceId resource, String agent, SortedMap<String, String> parameters, boolean alike) {
    /** The parameter that says which service is meant. */
    static final String ADDRESS = "ip";

    /** A parameter that takes effect at a start only, and must be a number. */
    static final String SIZE = "size";

    /** A parameter that a service takes up while it runs. */
    static final String COLOUR = "colour";

    /** As it is configured. */
    static Given of(Primitive primitive, ResourceId resource) {
        return of(primitive.definition(), resource, primitive.anonymous());
    }

    static Given of(Definition definition, ResourceId resource, boolean alike) {
        return new Given(resource, definition.agent(), definition.parameters(), alike);
    }

    Identity identity() {
        String id = resource.value();
        String copy = id.contains(":") ? id.substring(id.indexOf(':')) : "";
        return new Identity(agent, parameters.getOrDefault(ADDRESS, "") + copy);
    }

    /** Whether an agent begins a service with these values. */
    boolean acceptable() {
        return parameters.getOrDefault(SIZE, "").matches("[0-9]+");
    }

    /** A configuration, read once until another comes. */
    static final class Reader {
        private Element read;
        private Configuration view;

        Configuration view(Element configuration) {
            if (read != configuration) {
                read = configuration;
                view = Configuration.of(Element.of("cib").and(configuration));
            }
            return view;
        }
    }
}
