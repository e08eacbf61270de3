package org.systole.cib.verify;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.view.FenceDevice;
import org.systole.cib.view.FenceDevices;

/** Fencing: on, with a device for every node. Without, a lost node's services are either stuck or run twice. */
final class FencingRule implements Rule {
    @Override
    public void check(Document document, Report report) {
        boolean enabled = document.options().fencingEnabled();
        List<FenceDevice> devices = devices(document);
        FenceDeviceChecks.check(document, devices, report);
        document.all("fencing-level")
                .filter(level -> FenceDevices.hasInvalidPattern(level.element()))
                .forEach(level -> report.warning(
                        "fencing-level-pattern",
                        level,
                        level.text() + " has a target-pattern that is not a regular expression, so it is not used",
                        "correct the pattern"));
        if (document.resources().isEmpty()) {
            return;
        }
        if (!enabled) {
            disabled(document, report);
        } else if (watchdogs(document)) {
            pointless(document, report);
        } else if (devices.isEmpty()) {
            Occurrence at = document.sectionOrConfiguration("resources");
            report.warning(
                    "no-fence-device",
                    at,
                    "fencing is enabled but no fence device is configured: if a node fails, its resources"
                            + " cannot be recovered, because the cluster cannot confirm that the node is off",
                    "add a primitive of class stonith for every node, or set stonith-watchdog-timeout if"
                            + " every node has a watchdog");
        } else {
            coverage(document, devices, report);
            pointless(document, report);
        }
    }

    /** Whether a node's own watchdog is counted on, which needs no device. */
    private static boolean watchdogs(Document document) {
        return document.options().reliesOnWatchdogs();
    }

    private static List<FenceDevice> devices(Document document) {
        SortedMap<NodeId, SortedMap<String, String>> nodes = new TreeMap<>();
        NodeRule.nodes(document).stream()
                .filter(name -> !name.isBlank())
                .forEach(name -> nodes.put(new NodeId(name), new TreeMap<>()));
        return FenceDevices.of(
                        document.cib().element(),
                        document.time().instant(),
                        document.time().zone())
                .devices(nodes)
                .stream()
                .filter(FenceDevice::enabled)
                .toList();
    }

    /** An option for partitions without a majority, which fence only in two-node mode. */
    private static void pointless(Document document, Report report) {
        if (document.options().twoNode()) {
            return;
        }
        document.all("nvpair")
                .filter(n -> n.parentName().equals("cluster_property_set"))
                .filter(n -> n.element().attribute("name", "").equals("priority-fencing-delay"))
                .filter(n -> !n.element().attribute("value", "0").matches("0+[a-z]*"))
                .forEach(n -> report.info(
                        "priority-fencing-delay",
                        n,
                        "priority-fencing-delay applies only with two-node=true: otherwise partitions without"
                                + " quorum never fence",
                        "remove it, or set two-node=true if the cluster has two nodes"));
    }

    private static void disabled(Document document, Report report) {
        Occurrence at = document.all("nvpair")
                .filter(n -> n.parentName().equals("cluster_property_set"))
                .filter(n -> n.element().attribute("name", "").matches("(stonith|fencing)-enabled"))
                .findFirst()
                .orElse(document.configuration());
        report.warning(
                "fencing-disabled",
                at,
                "fencing is disabled: a lost node may still run its resources while other nodes start"
                        + " them, which corrupts data on shared storage",
                "configure a fence device and set stonith-enabled=true");
        document.all("nvpair")
                .filter(n -> n.element().attribute("name", "").equals("requires"))
                .filter(n -> n.element().attribute("value", "").matches("fencing|unfencing"))
                .forEach(n -> report.warning(
                        "fencing-required",
                        n,
                        n.text() + " requires " + n.element().attribute("value", "") + ", but fencing is disabled",
                        "set requires=quorum, or enable fencing"));
    }

    private static void coverage(Document document, List<FenceDevice> devices, Report report) {
        SortedSet<String> nodes = NodeRule.nodes(document);
        boolean listed = !nodes.isEmpty();
        if (!listed) {
            nodes.addAll(named(document));
        }
        Occurrence at = document.sectionOrConfiguration("nodes");
        for (String node : nodes) {
            if (devices.stream().noneMatch(d -> d.targets().mayServe(node))) {
                report.warning(
                        "node-without-fencing",
                        at,
                        node,
                        node + " has no fence device: if it fails, its resources cannot be recovered, because the"
                                + " cluster cannot confirm that the node is off",
                        "add a primitive of class stonith whose pcmk_host_list (or hostname) includes " + node);
            }
        }
        if (!listed && servesOnly(devices, nodes)) {
            report.warning(
                    "spare-without-fencing",
                    at,
                    "the fence devices serve only " + String.join(", ", nodes) + ": if another node, such as a spare,"
                            + " fails, its resources cannot be recovered",
                    "for each other node, run: systole stonith create fence-NODE external/ipmi hostname=NODE"
                            + " ipaddr=ADDRESS userid=USER passwd=-");
        } else if (!listed) {
            report.info(
                    "nodes-not-listed",
                    at,
                    "<nodes> is empty until nodes join; fencing was checked for the nodes named in" + " constraints: "
                            + (nodes.isEmpty() ? "none" : String.join(", ", nodes)),
                    "");
        }
    }

    /** An IPMI device serves one node, and a spare appears in no constraint, so its device is easily forgotten. */
    private static boolean servesOnly(List<FenceDevice> devices, SortedSet<String> nodes) {
        return devices.stream()
                .allMatch(d -> d.type().equals("external/ipmi")
                        && nodes.contains(d.parameters().getOrDefault("hostname", "")));
    }

    private static SortedSet<String> named(Document document) {
        SortedSet<String> out = new TreeSet<>();
        document.all("rsc_location")
                .flatMap(l -> l.element().attribute("node").stream())
                .forEach(out::add);
        document.all("expression")
                .filter(e -> e.element().attribute("attribute", "").equals("#uname"))
                .flatMap(e -> e.element().attribute("value").stream())
                .forEach(out::add);
        return out;
    }
}
