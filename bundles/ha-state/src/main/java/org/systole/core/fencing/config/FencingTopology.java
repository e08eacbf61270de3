package org.systole.core.fencing.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.FenceDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.DeviceReports;

/**
 * In which order which devices fence a node. Levels come from {@code <fencing-topology>}: those that name the node;
 * else those of the first pattern or attribute that fits it. All devices of a level have to confirm. A node without
 * levels has one for each device that covers it.
 */
public final class FencingTopology {
    private final FencingDevices devices;
    private final DeviceReports reports;

    private FencingTopology(FencingDevices devices, DeviceReports reports) {
        this.devices = devices;
        this.reports = reports;
    }

    /** @param reports what nodes found at the devices */
    public static FencingTopology of(FencingDevices devices, DeviceReports reports) {
        return new FencingTopology(devices, reports);
    }

    /** Devices that fence a node together. */
    public record Level(List<Device> devices) {
        public Level {
            devices = List.copyOf(devices);
        }

        /** The same with the settings that apply to a reboot. */
        public Level forReboot() {
            return new Level(devices.stream().map(Device::forReboot).toList());
        }
    }

    /**
     * What can be tried for a node.
     *
     * @param levels in the order in which they are tried; none empty
     * @param unusable why a configured level is left out, in sentences
     */
    public record Levels(List<Level> levels, List<String> unusable) {
        public Levels {
            levels = List.copyOf(levels);
            unusable = List.copyOf(unusable);
        }
    }

    public Levels of(NodeId node) {
        List<Element> mine = levels(node);
        return mine.isEmpty() ? withoutLevels(node) : configured(node, mine);
    }

    /** A level with an invalid pattern may be meant for this node, so none of its several devices suffices alone. */
    private Levels withoutLevels(NodeId node) {
        List<String> doubtful = devices.view().levels().stream()
                .filter(FenceDevices::hasInvalidPattern)
                .map(level -> List.of(level.attribute("devices", "").strip().split("[ ,]+")))
                .filter(names -> names.size() > 1)
                .flatMap(List::stream)
                .toList();
        List<Level> levels = new ArrayList<>();
        List<String> unusable = new ArrayList<>();
        for (Device device : devices.covering(node, reports)) {
            if (doubtful.contains(device.id())) {
                unusable.add(device.id() + " is not used for " + node
                        + ": its fencing level has an invalid target-pattern. Correct the pattern");
            } else if (!device.isHeuristic()) {
                levels.add(new Level(List.of(device)));
            }
        }
        return new Levels(levels, unusable);
    }

    private List<Element> levels(NodeId node) {
        List<Element> all = devices.view().levels();
        List<Element> named = all.stream()
                .filter(l -> l.attribute("target", "").equalsIgnoreCase(node.value()))
                .toList();
        if (!named.isEmpty()) {
            return named;
        }
        SortedMap<String, String> attributes = devices.attributes(node);
        Optional<String> fitting = all.stream()
                .filter(l -> fits(l, node, attributes))
                .map(FencingTopology::kind)
                .findFirst();
        return all.stream()
                .filter(l -> fitting.filter(kind(l)::equals).isPresent())
                .toList();
    }

    /** What a level is meant for, apart from its index. */
    private static String kind(Element level) {
        return level.attribute("target-pattern", "") + "\n" + level.attribute("target-attribute", "") + "="
                + level.attribute("target-value", "");
    }

    private static boolean fits(Element level, NodeId node, SortedMap<String, String> attributes) {
        Optional<String> pattern = level.attribute("target-pattern");
        if (pattern.isPresent()) {
            try {
                return Pattern.compile(pattern.get(), Pattern.CASE_INSENSITIVE)
                        .matcher(node.value())
                        .find();
            } catch (PatternSyntaxException e) {
                // crm_verify says so; a pattern that is none fits nothing
                return false;
            }
        }
        return level.attribute("target-attribute")
                .map(attributes::get)
                .filter(level.attribute("target-value", "")::equals)
                .isPresent();
    }

    private Levels configured(NodeId node, List<Element> elements) {
        TreeMap<Integer, List<String>> ids = new TreeMap<>();
        for (Element level : elements) {
            String index = level.attribute("index", "");
            int key = index.matches("[0-9]{1,4}") ? Integer.parseInt(index) : Integer.MAX_VALUE;
            ids.computeIfAbsent(key, i -> new ArrayList<>())
                    .addAll(Arrays.stream(level.attribute("devices", "").split("[ ,]+"))
                            .filter(d -> !d.isEmpty())
                            .toList());
        }
        List<Level> levels = new ArrayList<>();
        List<String> unusable = new ArrayList<>();
        ids.forEach((index, names) -> {
            List<Device> found = names.stream()
                    .distinct()
                    .flatMap(d -> devices.device(d).stream())
                    .filter(d -> d.covers(node, reports))
                    .toList();
            boolean complete = found.size() == names.stream().distinct().count() && !found.isEmpty();
            if (complete && found.stream().allMatch(Device::isHeuristic)) {
                unusable.add("level " + index + " of " + node + " is skipped: " + names
                        + " only tests a condition. Add a device that fences the node");
            } else if (complete) {
                levels.add(new Level(found));
            } else {
                unusable.add("level " + index + " of " + node + " is skipped: of its devices " + names + " only "
                        + found + " are configured, enabled and cover the node");
            }
        });
        return new Levels(levels, unusable);
    }
}
