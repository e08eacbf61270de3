package org.systole.cib.report;

import java.util.Map;
import java.util.Optional;
import org.systole.cib.InstanceIds;

/**
 * Where clients could not reach an address resource, whether or not it runs there.
 *
 * @param devices by node and then by primitive, the network device that has no carrier
 */
public record UnreachableAddresses(Map<String, Map<String, String>> devices) {
    public static final UnreachableAddresses NONE = new UnreachableAddresses(Map.of());

    public UnreachableAddresses {
        devices = Map.copyOf(devices);
    }

    public boolean isEmpty() {
        return devices.isEmpty();
    }

    /** Why clients cannot reach this primitive or instance on the node; empty if nothing is known against it. */
    public Optional<String> reason(String instance, String node) {
        return Optional.ofNullable(devices.get(node))
                .map(byPrimitive -> byPrimitive.get(InstanceIds.withoutNumber(instance)))
                .map(device -> "device " + device + " of " + node + " has no carrier");
    }

    /** The sentence for a resource that is active with such a reason. */
    public static String sentence(String instance, String reason) {
        return "clients cannot reach " + instance + ": " + reason;
    }
}
