package org.systole.core.state.report;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.UnreachableAddresses;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.NodeRecord;
import org.systole.support.Booleans;

/**
 * The address resources whose network device has no carrier on a node, so that clients cannot reach them there. A
 * device or subnet that is missing is not listed, because another resource may create it.
 */
public final class LostCarriers {
    /** The node attribute that holds the encoded report. */
    public static final String ATTRIBUTE = NodeRecord.PRIVATE + "dead-links:no-carrier";

    /** The node attribute that also lists the addresses whose device or subnet is missing. */
    public static final String DEAD_LINKS = NodeRecord.PRIVATE + "dead-links";

    /** A node reports a carrier that has been absent for this long, which a renegotiation of the link is not. */
    public static final Duration DELAY = Duration.ofSeconds(3);

    private LostCarriers() {}

    public static boolean isAddress(Primitive primitive) {
        return primitive.type().equals("IPaddr") || primitive.type().equals("IPaddr2");
    }

    /** Whether the nodes look at the link of an address with these parameters. */
    public static boolean isChecked(Map<String, String> parameters) {
        return Booleans.parse(parameters.getOrDefault("check_link_status", "").strip(), true)
                && parameters.getOrDefault("network_namespace", "").isBlank();
    }

    /** The addresses for which the node has no working link, for any reason. */
    public static SortedSet<ResourceId> deadLinks(NodeRecord node) {
        return Stream.of(node.attributes().getOrDefault(DEAD_LINKS, "").split(" ", -1))
                .filter(id -> !id.isBlank())
                .map(ResourceId::new)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The reports of those of these nodes that are online. Every interface takes its verdict from this. */
    public static UnreachableAddresses among(Collection<NodeRecord> nodes) {
        Map<String, Map<String, String>> devices = new TreeMap<>();
        for (NodeRecord node : nodes) {
            if (node.online() && node.attributes().containsKey(ATTRIBUTE)) {
                Map<String, String> byPrimitive = new TreeMap<>();
                of(node).forEach((resource, device) -> byPrimitive.put(resource.value(), device));
                devices.put(node.node().value(), byPrimitive);
            }
        }
        return new UnreachableAddresses(devices);
    }

    /** Why clients cannot reach the instance on this node. */
    public static Optional<String> reason(NodeRecord node, ResourceId instance) {
        return node.attributes().containsKey(ATTRIBUTE)
                ? among(List.of(node)).reason(instance.value(), node.node().value())
                : Optional.empty();
    }

    /** The devices by primitive, as the node has published them. */
    public static SortedMap<ResourceId, String> of(NodeRecord node) {
        String text = node.attributes().get(ATTRIBUTE);
        if (text == null) {
            return Collections.emptySortedMap();
        }
        SortedMap<ResourceId, String> devices = new TreeMap<>();
        for (String pair : text.split("\\s+", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2 && !parts[0].isBlank()) {
                devices.put(new ResourceId(parts[0]), parts[1]);
            }
        }
        return Collections.unmodifiableSortedMap(devices);
    }

    /** Empty if all devices have a carrier. */
    public static String encode(SortedMap<ResourceId, String> devices) {
        return devices.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }
}
