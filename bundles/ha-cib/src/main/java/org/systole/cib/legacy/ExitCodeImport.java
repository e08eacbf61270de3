package org.systole.cib.legacy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.view.FenceAgentClass;
import org.systole.cib.view.FenceDevice;
import org.systole.cib.view.FenceDevices;

/**
 * Heartbeat and Pacemaker take the exit code of a fencing program as the confirmation. This carries that over for the
 * programs that cannot read the power state back. Parameters that a device already sets are kept.
 */
public final class ExitCodeImport {
    private static final String SET_SUFFIX = "-imported-fencing";

    private ExitCodeImport() {}

    /** Takes a {@code <cib>} of the modern dialect. */
    public static LegacyImport.Imported apply(Element cib) {
        FenceDevices devices = FenceDevices.withAllParameters(cib);
        Notebook notes = new Notebook();
        Map<String, Element> sets = new TreeMap<>();
        for (FenceDevice device : devices.devices(Map.of())) {
            Map<String, String> added = parameters(device, wasReset(device, devices));
            if (!added.isEmpty()) {
                String id = device.id() + SET_SUFFIX;
                sets.put(
                        device.id(),
                        Element.of("instance_attributes", "id", id)
                                .withChildren(added.entrySet().stream()
                                        .map(pair -> Element.of(
                                                "nvpair",
                                                "id",
                                                id + "-" + pair.getKey(),
                                                "name",
                                                pair.getKey(),
                                                "value",
                                                pair.getValue()))
                                        .toList()));
                notes.warning(
                        device.primitive().element(),
                        "fence device " + device.id() + " cannot read the power state back, so its exit code"
                                + " confirms a fencing, as before; added "
                                + added.entrySet().stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining(" ")));
            }
        }
        return new LegacyImport.Imported(sets.isEmpty() ? cib : withSets(cib, sets), notes.notes());
    }

    /** A machine with two power supplies survives if they are reset one after the other. */
    private static boolean wasReset(FenceDevice device, FenceDevices devices) {
        return devices.options().fencingAction().equals("reboot")
                && !device.parameters().containsKey("pcmk_reboot_action")
                && device.targets().plugs().values().stream().allMatch(plugs -> plugs.size() == 1)
                && devices.levels().stream()
                        .map(level -> List.of(level.attribute("devices", "").split("[ ,]+")))
                        .noneMatch(level -> level.size() > 1 && level.contains(device.id()));
    }

    private static Map<String, String> parameters(FenceDevice device, boolean wasReset) {
        Map<String, String> added = new TreeMap<>();
        if (FenceAgentClass.lacksStatus(device.type())
                && !device.type().equals("fence_watchdog")
                && !device.parameters().containsKey(FenceAgentClass.ACCEPT_EXIT_CODE)) {
            added.put(FenceAgentClass.ACCEPT_EXIT_CODE, "true");
            if (device.type().equals("fence_rcd_serial")) {
                added.put("pcmk_off_action", "reboot");
            } else if (device.type().startsWith("external/") && wasReset) {
                added.put(
                        "off-by-reset", "true"); // the site has only ever used reset, and off is optional for a plug-in
            }
        }
        added.keySet().removeAll(device.parameters().keySet());
        return added;
    }

    private static Element withSets(Element element, Map<String, Element> sets) {
        return element.name().equals("primitive") && sets.containsKey(element.id())
                ? element.and(sets.get(element.id()))
                : element.mapChildren(child -> withSets(child, sets));
    }

    /** Removes what {@link #apply} added, for the return to Pacemaker. */
    public static Element revert(Element element) {
        return element.withChildren(element.children().stream()
                .filter(child -> !(child.name().equals("nvpair")
                        && child.id().matches(".*" + SET_SUFFIX + "-(accept-exit-code|off-by-reset)")))
                .map(ExitCodeImport::revert)
                .filter(child ->
                        !(child.id().endsWith(SET_SUFFIX) && child.children().isEmpty()))
                .toList());
    }
}
