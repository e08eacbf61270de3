package org.systole.policy.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.settings.Literals;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.Score;

/**
 * Failures of a resource on a node, from the node's transient attributes {@code fail-count-RES#OP_INTERVAL} and
 * {@code last-failure-RES#OP_INTERVAL} (Pacemaker Explained, Resource Operations, "Handling Resource Failure").
 *
 * @param name the resource, as the first attribute names it
 * @param count all failures together, at most INFINITY
 * @param last seconds since the epoch of the last one; 0 where unknown
 */
public record FailCounts(String name, int count, long last) {
    /** So many failures in a row are a crash loop. */
    public static final int CRASH_LOOP = 5;

    private static final String LAST_FAILURE = "last-failure-";

    /** With the prefix of a failure's time, the count ends with the failures. Only a Systole cluster writes it. */
    private static final String IN_A_ROW = "#in-a-row";

    private static final FailCounts NONE = new FailCounts("", 0, 0);
    /** The feature set since which failures are counted for each operation. */
    private static final String BY_OPERATION = "3.0.13";

    /**
     * The failures that still count.
     *
     * @param name the resource as the attributes name it: an anonymous clone's instance without its number
     * @param anonymous whether instances with any number are meant too, as old attributes have them
     */
    public static FailCounts of(SortedMap<String, String> transientAttributes, String name, boolean anonymous) {
        if (!any(transientAttributes)) {
            return NONE;
        }
        String first = "";
        int count = 0;
        long last = 0;
        for (Map.Entry<String, String> e :
                transientAttributes.tailMap("fail-count-" + name).entrySet()) {
            if (!e.getKey().startsWith("fail-count-" + name)) {
                break;
            }
            if (names(e.getKey().substring("fail-count-".length()), name, anonymous)) {
                count = Score.add(count, Math.max(0, Score.of(e.getValue(), 0)));
                first = first.isEmpty() ? plain(e.getKey()) : first;
                String stamp = "last-failure-" + e.getKey().substring("fail-count-".length());
                last = Math.max(last, seconds(transientAttributes.getOrDefault(stamp, "0")));
            }
        }
        return count == 0 ? NONE : new FailCounts(first, count, last);
    }

    /**
     * Removes the attributes that are no failures to a cluster of that feature set: since 3.0.13 they are counted for
     * each operation, and no more for a resource as a whole.
     *
     * @param features such as {@code 3.0.13}; empty where both count
     */
    static void drop(SortedMap<String, String> transientAttributes, String features) {
        boolean each = !features.isEmpty() && NaturalOrder.INSTANCE.compare(features, BY_OPERATION) >= 0;
        if (each && any(transientAttributes)) {
            transientAttributes.keySet().removeIf(a -> a.startsWith("fail-count-") && !a.contains("#"));
        }
    }

    private static String plain(String attribute) {
        return attribute.substring("fail-count-".length()).replaceFirst("#.*$", "");
    }

    /** These and others together. */
    public FailCounts plus(FailCounts others) {
        return others.count == 0
                ? this
                : new FailCounts(
                        name.isEmpty() ? others.name : name,
                        Score.add(count, others.count),
                        Math.max(last, others.last));
    }

    /** Whether a node counts failures of anything. */
    public static boolean any(SortedMap<String, String> transientAttributes) {
        SortedMap<String, String> counts = transientAttributes.tailMap("fail-count-");
        return !counts.isEmpty() && counts.firstKey().startsWith("fail-count-");
    }

    /** The resources of which failures are counted, as the attributes name them. */
    public static Set<ResourceId> names(SortedMap<String, String> transientAttributes) {
        Set<ResourceId> names = new TreeSet<>();
        for (String attribute : any(transientAttributes) ? transientAttributes.keySet() : Set.<String>of()) {
            if (attribute.startsWith("fail-count-") && !plain(attribute).isBlank()) {
                names.add(new ResourceId(plain(attribute)));
            }
        }
        return names;
    }

    /** The attribute that counts the failures of a running resource that have followed each other closely. */
    public static String inARowAttribute(ResourceId resource) {
        return LAST_FAILURE + resource + IN_A_ROW;
    }

    /** The resources that keep crashing on a node, with their failures in a row. */
    public static SortedMap<ResourceId, Integer> crashLoops(SortedMap<String, String> transientAttributes) {
        SortedMap<ResourceId, Integer> loops = new TreeMap<>();
        for (ResourceId resource : names(transientAttributes)) {
            int failures = Score.of(transientAttributes.getOrDefault(inARowAttribute(resource), "0"), 0);
            if (failures >= CRASH_LOOP) {
                loops.put(resource, failures);
            }
        }
        return loops;
    }

    /** All attributes but those about failures. */
    static SortedMap<String, String> without(SortedMap<String, String> attributes) {
        SortedMap<String, String> others = new TreeMap<>(attributes);
        others.keySet().removeIf(a -> a.startsWith("fail-count-") || a.startsWith("last-failure-"));
        return others;
    }

    private static boolean names(String attribute, String name, boolean anonymous) {
        String rest = attribute.substring(name.length());
        return rest.isEmpty() || rest.startsWith("#") || anonymous && rest.matches(":\\d+(#.*)?");
    }

    private static long seconds(String text) {
        return text.matches("\\d{1,15}") ? Long.parseLong(text) : 0;
    }

    /** The span after which failures are forgotten; zero for never. */
    static Duration timeout(Primitive primitive) {
        return Literals.duration(primitive.meta("failure-timeout", "0")).orElse(Duration.ZERO);
    }

    /** Whether the last failure is so long ago that none counts; those of a connection do until it is made anew. */
    public boolean expired(Primitive primitive, Instant now) {
        Duration timeout = timeout(primitive).isZero() ? Connections.interval(primitive) : timeout(primitive);
        return count > 0 && !timeout.isZero() && last > 0 && now.getEpochSecond() >= last + timeout.toSeconds();
    }

    /** Whether it is so long ago, and no failure of those on the node waits for the operator. */
    public boolean forgotten(Instance instance, NodeId node, Instant now) {
        Primitive primitive = instance.primitive();
        return expired(primitive, now)
                && !instance.on(node).map(t -> t.lasting(primitive)).orElse(false);
    }

    /** How many failures the resource may have on a node before it must leave it. */
    public static int threshold(Primitive primitive) {
        int threshold = Score.of(primitive.meta("migration-threshold", "INFINITY"), Score.INFINITY);
        return threshold < 0 ? Score.INFINITY : threshold;
    }

    /** Whether the resource must leave the node. */
    public boolean bans(Primitive primitive) {
        int threshold = threshold(primitive);
        return count > 0 && threshold > 0 && count >= threshold;
    }
}
