package org.systole.cib.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which nodes a fence device serves, and with which plugs. Where the parameters leave a doubt about a node's plug, the
 * device does not serve that node: switching the wrong plug would confirm the fencing of a running node.
 *
 * @param plugs by node name
 * @param exclusive whether the device serves no other node
 * @param problems what is wrong with the parameters, each with its consequence
 */
public record FenceTargets(SortedMap<String, List<String>> plugs, boolean exclusive, List<String> problems) {
    private static final Pattern WORD = Pattern.compile("(?:\\\\.|[^\\s;\\\\])++|;");
    private static final Pattern ENTRY = Pattern.compile("([^:=,]+)[:=]([^,].*)");

    public FenceTargets {
        plugs = Collections.unmodifiableSortedMap(new TreeMap<>(plugs));
        problems = List.copyOf(problems);
    }

    /**
     * Reads the targets of a device.
     *
     * @param nodes the names of the cluster's nodes; empty if unknown
     * @param levelTargets the nodes whose fencing levels name the device
     */
    static FenceTargets of(
            String type, Map<String, String> parameters, Collection<String> nodes, Collection<String> levelTargets) {
        List<String> problems = new ArrayList<>();
        SortedMap<String, List<String>> mapped = parseMap(parameters.getOrDefault("pcmk_host_map", ""), problems);
        SortedMap<String, List<String>> plugs = new TreeMap<>();
        for (String list : List.of("hostname", "pcmk_host_list")) {
            split(parameters.getOrDefault(list, ""), "[\\s,;]+").forEach(node -> plugs.put(node, List.of(node)));
        }
        plugs.putAll(mapped);
        Optional<String> argument = configuredHostArgument(type, parameters);
        if (argument.isEmpty()) {
            return new FenceTargets(plugs, !problems.isEmpty() || isStatic(parameters, !plugs.isEmpty()), problems);
        }
        String separator = parameters.getOrDefault("plug_separator", "");
        List<String> fixed = split(
                parameters.getOrDefault(argument.get(), ""), separator.isEmpty() ? "," : Pattern.quote(separator));
        Collection<String> named = plugs.keySet();
        if (named.isEmpty() && problems.isEmpty()) {
            named = levelTargets.isEmpty() ? among(nodes, fixed) : levelTargets;
        }
        List<String> served = nodes.isEmpty() ? List.copyOf(named) : among(nodes, named);
        if (served.size() == 1 && !fixed.isEmpty()) {
            if (mapped.values().stream().anyMatch(other -> !other.equals(fixed))) {
                problems.add("parameter " + argument.get() + " contradicts pcmk_host_map, and takes precedence");
            }
            return new FenceTargets(new TreeMap<>(Map.of(served.get(0), fixed)), true, problems);
        }
        if (named.isEmpty() || served.size() > 1) {
            problems.add("parameter " + argument.get() + " selects one machine, but the device is for "
                    + (served.isEmpty() ? "no specific node" : String.join(", ", served))
                    + ", so it fences only nodes that pcmk_host_map lists");
        }
        return new FenceTargets(mapped, true, problems);
    }

    /** Whether the device may be used for the node, as far as the configuration can tell. */
    public boolean mayServe(String node) {
        return !exclusive || plugs.keySet().stream().anyMatch(node::equalsIgnoreCase);
    }

    private static boolean isStatic(Map<String, String> parameters, boolean namesNodes) {
        return switch (parameters.getOrDefault("pcmk_host_check", "").strip().toLowerCase(Locale.ROOT)) {
            case "static-list" -> true;
            case "dynamic-list", "status", "none" -> false;
            default -> namesNodes;
        };
    }

    /** The parameter that selects the machine, if the configuration gives it a value. */
    private static Optional<String> configuredHostArgument(String type, Map<String, String> parameters) {
        // For other drivers, port may be a TCP port.
        boolean portIsPlug = type.startsWith("fence_") || type.equals("apc") || type.equals("baytech");
        String chosen = parameters.getOrDefault("pcmk_host_argument", "").strip();
        List<String> candidates = new ArrayList<>();
        if (type.equals("fence_scsi") || type.equals("fence_mpath")) {
            candidates.add("key");
        }
        candidates.addAll(
                switch (chosen) {
                    case "" -> portIsPlug ? List.of("plug", "port") : List.of("plug");
                    case "plug", "port" -> List.of(chosen, "plug", "port");
                    case "none" -> List.of("plug");
                    default -> List.of(chosen);
                });
        return candidates.stream()
                .filter(name -> !parameters.getOrDefault(name, "").strip().matches("|dynamic"))
                .findFirst();
    }

    private static List<String> among(Collection<String> nodes, Collection<String> names) {
        return nodes.stream()
                .filter(node -> names.stream().anyMatch(node::equalsIgnoreCase))
                .toList();
    }

    /** Entries are {@code NODE:PLUGS} or {@code NODE=PLUGS}; a backslash keeps the next character in the plug. */
    private static SortedMap<String, List<String>> parseMap(String text, List<String> problems) {
        SortedMap<String, List<String>> plugs = new TreeMap<>();
        String previous = "";
        for (String word : WORD.matcher(text).results().map(r -> r.group()).toList()) {
            Matcher entry = ENTRY.matcher(word);
            List<String> given = entry.matches() ? split(entry.group(2).replaceAll("\\\\(.)", "$1"), ",") : List.of();
            boolean valid = !given.isEmpty();
            if (valid) {
                plugs.put(entry.group(1), given);
            } else if (!word.equals(";")) {
                // The word may be the rest of the previous entry's plugs.
                plugs.remove(previous);
                problems.add("'" + word + "' in pcmk_host_map is not NODE:PLUG, and is ignored"
                        + (previous.isEmpty() ? "" : " together with the entry for " + previous));
            }
            previous = valid ? entry.group(1) : "";
        }
        return plugs;
    }

    private static List<String> split(String text, String separator) {
        return Arrays.stream(text.split(separator))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
