package org.systole.core.fencing.config;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.view.FenceAgentClass;
import org.systole.core.fencing.config.FencingDevices.Device;

/**
 * Finds nodes that are mapped to the same outlet. Fencing one of them may switch off the other and leave it running.
 */
public final class SharedOutlets {
    /** These ignore the plug, because a management controller belongs to one machine. */
    private static final Pattern SINGLE_MACHINE =
            Pattern.compile("external/ipmi|fence_(ipmilan|ipmilanplus|idrac|imm|ilo[2-5]?(_ssh)?|redfish|amt)");

    private static final List<String> ADDRESS = List.of("ip", "ipaddr", "host");
    private static final List<String> UNIT =
            List.of("ipport", "switch", "target", "systems_uri", "unit", "module", "managed");

    private SharedOutlets() {}

    public static List<SortedSet<NodeId>> find(FencingDevices devices, Collection<NodeId> nodes) {
        Map<String, SortedSet<NodeId>> users = new TreeMap<>();
        for (NodeId node : nodes) {
            devices.naming(node).stream()
                    .filter(device -> device.agentClass() != FenceAgentClass.EVIDENCE)
                    .flatMap(device -> outlets(device, node).stream())
                    .forEach(outlet -> users.computeIfAbsent(outlet, key -> new TreeSet<>())
                            .add(node));
        }
        return users.values().stream()
                .filter(sharing -> sharing.size() > 1)
                .distinct()
                .toList();
    }

    private static List<String> outlets(Device device, NodeId node) {
        String address = values(device, ADDRESS);
        boolean known = !address.isEmpty() && !address.contains("lrm://") && !address.contains("***");
        String unit = known ? device.type() + " " + address + " " + values(device, UNIT) : device.id();
        return known
                        && SINGLE_MACHINE.matcher(device.type()).matches()
                        && device.parameters()
                                .getOrDefault("pcmk_host_argument", "none")
                                .matches("none|port|plug")
                ? List.of(unit)
                : device.plugsOf(node).stream().map(plug -> unit + " " + plug).toList();
    }

    private static String values(Device device, List<String> names) {
        return names.stream()
                .map(key -> device.parameters().get(key))
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" "));
    }
}
