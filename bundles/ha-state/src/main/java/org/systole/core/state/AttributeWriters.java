package org.systole.core.state;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;

/**
 * Records which resource's agent writes a transient attribute of its node, in a private attribute beside it. When the
 * agent deletes the attribute, the record keeps the last value. A promotion score has its writer in its name.
 */
public final class AttributeWriters {
    private static final String PREFIX = NodeRecord.PRIVATE + "#writer-";
    private static final String SCORE = "master-";

    private AttributeWriters() {}

    public static String scoreOf(ResourceId resource) {
        return SCORE + resource;
    }

    public static boolean isScore(String name) {
        return name.startsWith(SCORE);
    }

    /**
     * The name and the value of the record that must change when an attribute is set or deleted.
     *
     * @param caller the resource whose agent does that; it is not asked again while the attribute has a writer
     */
    public static Optional<Map.Entry<String, String>> record(
            Map<String, String> attributes, String name, Optional<String> value, Supplier<Optional<String>> caller) {
        String recorded = attributes.get(PREFIX + name);
        String last = attributes.get(name);
        boolean current =
                value.isPresent() ? last != null && recorded != null && !recorded.contains(" ") : last == null;
        if (current || isScore(name) || name.startsWith(NodeRecord.PRIVATE)) {
            return Optional.empty();
        }
        return caller.get()
                .map(resource -> InstanceIds.withoutNumber(resource) + (value.isPresent() ? "" : " " + last))
                .map(record -> Map.entry(PREFIX + name, record));
    }

    public static boolean existOn(NodeRecord node) {
        return node.attributes().keySet().stream().anyMatch(name -> isScore(name) || name.startsWith(PREFIX));
    }

    /** What the primitive's agent has written on the node, including what it has deleted since. */
    public static SortedMap<String, String> of(NodeRecord node, ResourceId primitive) {
        SortedMap<String, String> attributes = node.attributes();
        SortedMap<String, String> written =
                new TreeMap<>(attributes.subMap(SCORE + primitive + ":", SCORE + primitive + ";"));
        Optional.ofNullable(attributes.get(SCORE + primitive))
                .ifPresent(score -> written.put(SCORE + primitive, score));
        attributes.subMap(PREFIX, PREFIX + Character.MAX_VALUE).forEach((key, record) -> {
            String name = key.substring(PREFIX.length());
            String[] parts = record.split(" ", 2);
            String value = attributes.getOrDefault(name, parts.length > 1 ? parts[1] : null);
            if (value != null && parts[0].equals(primitive.value())) {
                written.put(name, value);
            }
        });
        return written;
    }
}
