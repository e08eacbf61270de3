package org.systole.core.state;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;

/**
 * Values of parameters for which the configuration only has a reference: known to every node through the log, and never
 * rendered into a document. Text forms tell none.
 *
 * @param all by resource, then parameter
 */
public record KeptSecrets(SortedMap<ResourceId, SortedMap<String, String>> all) {
    /** What the configuration has in place of such a value. */
    public static final String REFERENCE = "lrm://";

    public static final KeptSecrets NONE = new KeptSecrets(new TreeMap<>());

    public KeptSecrets {
        TreeMap<ResourceId, SortedMap<String, String>> copy = new TreeMap<>();
        all.forEach((resource, values) -> {
            if (!values.isEmpty()) {
                copy.put(resource, Collections.unmodifiableSortedMap(new TreeMap<>(values)));
            }
        });
        all = Collections.unmodifiableSortedMap(copy);
    }

    public Optional<String> value(ResourceId resource, String name) {
        return Optional.ofNullable(all.getOrDefault(resource, new TreeMap<>()).get(name));
    }

    /** The same with this value; without any where it is empty. */
    KeptSecrets with(ResourceId resource, String name, Optional<String> value) {
        TreeMap<ResourceId, SortedMap<String, String>> next = new TreeMap<>(all);
        TreeMap<String, String> values = new TreeMap<>(all.getOrDefault(resource, new TreeMap<>()));
        value.ifPresentOrElse(v -> values.put(name, v), () -> values.remove(name));
        next.put(resource, values);
        return new KeptSecrets(next);
    }

    /** Parameters as an agent or a device needs them. A reference to what nobody has set stays. */
    public SortedMap<String, String> revealed(ResourceId resource, SortedMap<String, String> parameters) {
        SortedMap<String, String> values =
                all.get(new ResourceId(resource.value().replaceFirst(":\\d+$", "")));
        if (values == null) {
            return parameters;
        }
        TreeMap<String, String> revealed = new TreeMap<>(parameters);
        revealed.replaceAll((name, value) -> value.equals(REFERENCE) ? values.getOrDefault(name, value) : value);
        return revealed;
    }

    Stream<Element> write() {
        return all.entrySet().stream().flatMap(r -> r.getValue().entrySet().stream()
                .map(v -> Element.of(
                        "secret", "resource", r.getKey().value(), "name", v.getKey(), "value", v.getValue())));
    }

    static KeptSecrets read(Stream<Element> written) {
        TreeMap<ResourceId, SortedMap<String, String>> all = new TreeMap<>();
        written.forEach(e -> all.computeIfAbsent(new ResourceId(e.attribute("resource", "")), r -> new TreeMap<>())
                .put(e.attribute("name", ""), e.attribute("value", "")));
        return new KeptSecrets(all);
    }

    @Override
    public String toString() {
        return "secrets of " + all.keySet();
    }
}
