package org.systole.core.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.text.FileText;
import org.systole.cib.Element;

/** Converts Heartbeat's {@code haresources} into a CIB. Each line becomes a group with a preferred node. */
final class HaResourcesImport {
    /** The positional arguments of Heartbeat's scripts, as parameters of the OCF agents of the same name. */
    private static final Map<String, List<String>> PARAMETERS = Map.of(
            "Filesystem",
            List.of("device", "directory", "fstype", "options"),
            "LVM",
            List.of("volgrpname"),
            "MailTo",
            List.of("email", "subject"),
            "Raid1",
            List.of("raidconf", "raiddev"),
            "apache",
            List.of("configfile"),
            "ldirectord",
            List.of("configfile"),
            "Delay",
            List.of("startdelay", "stopdelay"),
            "Xinetd",
            List.of("service"),
            "portblock",
            List.of("protocol", "portno", "action"));

    /** Those whose one argument has parts that are separated by slashes. */
    private static final Map<String, List<String>> ADDRESS_PARTS = Map.of(
            "IPv6addr",
            List.of("ipv6addr", "cidr_netmask", "nic"),
            "IPsrcaddr",
            List.of("ipaddress", "cidr_netmask"),
            "SendArp",
            List.of("ip", "nic"));

    private static final String IPV4 = "[0-9]{1,3}(\\.[0-9]{1,3}){3}";

    private final List<String> nodes;
    private final Predicate<String> isHeartbeatScript;
    private final List<Element> groups = new ArrayList<>();
    private final List<Element> locations = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> initScripts = new TreeSet<>();

    /**
     * The predicate tells whether {@code resource.d} has a script of a name, which Heartbeat prefers to an init script.
     */
    HaResourcesImport(List<String> nodes, Predicate<String> isHeartbeatScript) {
        this.nodes = nodes;
        this.isHeartbeatScript = isHeartbeatScript;
    }

    /** Returns no CIB for a file that has only comments. */
    Optional<Element> convert(String source, List<String> lines, boolean failback) throws BadSettings {
        StringBuilder entry = new StringBuilder();
        int first = 1;
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1).replaceFirst("#.*", "").strip();
            if (!FileText.isIntact(line)) {
                throw new BadSettings(source + ":" + number + ": the line " + FileText.NOT_TEXT);
            }
            entry.append(' ').append(line.endsWith("\\") ? line.substring(0, line.length() - 1) : line);
            boolean comment = lines.get(number - 1).strip().startsWith("#")
                    && !entry.toString().isBlank();
            if ((!line.endsWith("\\") && !comment) || number == lines.size()) {
                if (!entry.toString().isBlank()) {
                    addGroup(
                            source + ":" + first + ": ",
                            List.of(entry.toString().strip().split("\\s+")));
                }
                entry.setLength(0);
                first = number + 1;
            }
        }
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        notes.add("the resources of " + source
                + " are now monitored every 30 s; add fence devices with: systole stonith create");
        notes.add("auto_failback " + (failback ? "on" : "off") + " became resource-stickiness=" + (failback ? 0 : 200));
        Element configuration = Element.of("configuration")
                .and(Element.of("crm_config"))
                .and(Element.of("nodes"))
                .and(Element.of("resources").withChildren(groups))
                .and(Element.of("constraints").withChildren(locations))
                .and(Element.of("rsc_defaults")
                        .and(set(
                                "meta_attributes", "defaults", Map.of("resource-stickiness", failback ? "0" : "200"))));
        return Optional.of(Element.of(
                        "cib", "validate-with", "pacemaker-3.9", "admin_epoch", "0", "epoch", "1", "num_updates", "0")
                .and(configuration)
                .and(Element.of("status")));
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    private void addGroup(String location, List<String> fields) throws BadSettings {
        String node = nodes.stream()
                .filter(fields.get(0)::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new BadSettings(
                        location + "the line must begin with a node of ha.cf: " + String.join(", ", nodes)));
        String id = "group" + (groups.size() + 1);
        Element group = Element.of("group", "id", id);
        for (int position = 1; position < fields.size(); position++) {
            List<String> parts = List.of(fields.get(position).split("::", -1));
            Optional<Element> member = primitive(id + "-" + position, parts);
            if (member.isPresent()) {
                group = group.and(member.get());
            } else {
                // Its arguments may hold a password.
                notes.add(location + parts.get(0) + " was not imported, so " + id
                        + " is disabled; add a resource for it at position " + position
                        + ", then run: systole resource enable " + id);
                group = group.replacing(set("meta_attributes", id + "-meta", Map.of("target-role", "Stopped")));
            }
        }
        if (group.child("primitive").isPresent()) {
            groups.add(group);
            locations.add(Element.of("rsc_location", "id", id + "-home", "rsc", id, "node", node, "score", "100"));
        } else {
            notes.removeIf(note -> note.startsWith(location));
            notes.add(
                    location + "no resource of this line could be imported; create them with: systole resource create");
        }
    }

    private Optional<Element> primitive(String prefix, List<String> parts) {
        String name = parts.get(0);
        List<String> arguments = parts.subList(1, parts.size());
        if ((name.matches("IPaddr2?") && arguments.size() == 1)
                || (name.matches(IPV4 + "(/.*)?") && arguments.isEmpty())) {
            return address(parts.get(parts.size() - 1)).map(parameters -> ocf(prefix, "IPaddr2", parameters));
        }
        if (ADDRESS_PARTS.containsKey(name) && !arguments.isEmpty()) {
            arguments = List.of(String.join("::", arguments).split("/", -1));
        }
        if (name.equals("ldirectord")
                && arguments.size() == 1
                && !arguments.get(0).startsWith("/")) {
            arguments = List.of("/etc/ha.d/" + arguments.get(0));
        }
        boolean hasDefaults = name.equals("Delay")
                || (arguments.isEmpty()
                        && name.matches("apache|ldirectord")
                        && isHeartbeatScript.test(name)
                        && initScripts.add(name));
        if (arguments.isEmpty() && !hasDefaults) {
            // Two resources for one init script would stop each other's service.
            return name.matches("[\\w.-]+") && !isHeartbeatScript.test(name) && initScripts.add(name)
                    ? Optional.of(monitored(
                            Element.of("primitive", "id", prefix + "-" + name, "class", "service", "type", name)))
                    : Optional.empty();
        }
        List<String> names = PARAMETERS.getOrDefault(name, ADDRESS_PARTS.getOrDefault(name, List.of()));
        if (arguments.size() > names.size()) {
            return Optional.empty();
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            parameters.put(names.get(i), arguments.get(i));
        }
        parameters.values().removeIf(String::isEmpty);
        if (name.equals("Delay")) {
            Optional.ofNullable(parameters.get("startdelay"))
                    .ifPresent(delay -> parameters.putIfAbsent("stopdelay", delay));
            parameters.put("mondelay", "0");
        }
        return Optional.of(ocf(prefix, name, parameters));
    }

    /** The form is {@code ADDRESS[/NETMASK][/DEVICE][/BROADCAST]}. */
    private static Optional<Map<String, String>> address(String text) {
        Matcher fields = Pattern.compile("(?<ip>" + IPV4
                        + ")(/(?<mask>[0-9.]+))?(/(?<nic>[A-Za-z][\\w.:-]*))?(/(?<broadcast>" + IPV4 + "))?")
                .matcher(text);
        if (!fields.matches()) {
            return Optional.empty();
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String name : List.of("ip", "mask", "nic", "broadcast")) {
            Optional.ofNullable(fields.group(name))
                    .ifPresent(value -> parameters.put(name.equals("mask") ? "cidr_netmask" : name, value));
        }
        return Optional.of(parameters);
    }

    private static Element ocf(String prefix, String type, Map<String, String> parameters) {
        String id = prefix + "-" + type;
        return monitored(Element.of("primitive", "id", id, "class", "ocf", "provider", "heartbeat", "type", type)
                .and(set("instance_attributes", id + "-parameters", parameters)));
    }

    /** Heartbeat had no timeouts, so these are generous. */
    private static Element monitored(Element primitive) {
        return primitive.and(Element.of("operations")
                .withChildren(Stream.of("start", "stop", "monitor")
                        .map(name -> Element.of(
                                        "op", "id", primitive.id() + "-" + name, "name", name, "timeout", "120s")
                                .with("interval", name.equals("monitor") ? "30s" : "0"))
                        .toList()));
    }

    private static Element set(String kind, String id, Map<String, String> values) {
        return Element.of(kind, "id", id)
                .withChildren(values.entrySet().stream()
                        .map(value -> Element.of(
                                "nvpair",
                                "id",
                                id + "-" + value.getKey(),
                                "name",
                                value.getKey(),
                                "value",
                                value.getValue()))
                        .toList());
    }
}
