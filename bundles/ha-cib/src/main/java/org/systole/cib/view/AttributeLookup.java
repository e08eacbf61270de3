package org.systole.cib.view;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.view.resource.ResourceReader;
import org.systole.cib.view.rule.AttributeSets;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.IdIndex;
import org.systole.cib.view.rule.RuleContext;

/**
 * Resolves the attributes of single resources and nodes exactly as {@link Configuration} does, for callers that walk
 * the document themselves and do not need constraints and operations.
 */
public final class AttributeLookup {
    private final AttributeSets sets;
    private final RuleContext context;
    private final ResourceReader resources;

    /** Takes the {@code <configuration>} element. */
    public AttributeLookup(Element configuration, EvaluationTime time) {
        Map<String, Element> byId = new IdIndex(configuration);
        this.sets = new AttributeSets(byId);
        this.context = time.context();
        this.resources = new ResourceReader(configuration, byId, context, true);
    }

    /**
     * The meta attributes of a resource: its own, its template's, its parents', then the defaults.
     *
     * @param path the elements from the outermost parent to the resource; empty for the defaults alone
     */
    public SortedMap<String, String> meta(List<Element> path) {
        return resources.meta(path);
    }

    /** The permanent attributes of a {@code <node>}. */
    public SortedMap<String, String> nodeAttributes(Element node) {
        return sets.of(node, "instance_attributes", context);
    }

    /** The values of a resource in sets of this element name, and those of the resources around it. */
    public SortedMap<String, String> inherited(List<Element> path, String setName) {
        SortedMap<String, String> values = new TreeMap<>();
        path.forEach(resource -> values.putAll(sets.of(resource, setName, context)));
        return values;
    }
}
