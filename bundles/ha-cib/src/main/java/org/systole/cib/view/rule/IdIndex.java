package org.systole.cib.view.rule;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.systole.cib.Element;

/** The elements of a configuration by id. Built at the first lookup, because most configurations have no references. */
public final class IdIndex extends AbstractMap<String, Element> {
    private final Element configuration;

    /** Threads may build it twice. */
    private volatile Map<String, Element> index;

    public IdIndex(Element configuration) {
        this.configuration = configuration;
    }

    @Override
    public Element get(Object id) {
        return index().get(id);
    }

    @Override
    public boolean containsKey(Object id) {
        return index().containsKey(id);
    }

    @Override
    public Set<Entry<String, Element>> entrySet() {
        return index().entrySet();
    }

    private Map<String, Element> index() {
        Map<String, Element> built = index;
        if (built == null) {
            Map<String, Element> byId = new LinkedHashMap<>();
            configuration
                    .descendants()
                    .filter(e -> !e.id().isEmpty())
                    .filter(e -> !e.name().equals("obj_ref") && !e.name().equals("resource_ref"))
                    .forEach(e -> byId.putIfAbsent(e.id(), e));
            built = Collections.unmodifiableMap(byId);
            index = built;
        }
        return built;
    }
}
