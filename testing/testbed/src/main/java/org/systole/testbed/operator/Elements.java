package org.systole.testbed.operator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes resources as elements of a CIB, and makes new ones. */
final class Elements {
    private final Supplies supplies;

    Elements(Supplies supplies) {
        this.supplies = supplies;
    }

    static Resource address(String id, String ip) {
        return resource(id, "IPaddr", Map.of("ip", ip, "cidr_netmask", "24", "nic", "eth0"));
    }

    static Resource mount(String id, int disk) {
        return resource(
                id,
                "Filesystem",
                Map.of(
                        "device",
                        "/dev/disk/by-label/" + Supplies.label(disk),
                        "directory",
                        Supplies.directories(disk).get(0),
                        "fstype",
                        "ext4"));
    }

    /** Address, storage and daemon of a server, in the order in which they start. */
    List<Resource> server(int server) {
        String name = "server" + server;
        String alias = Supplies.alias(server);
        return List.of(
                        address(name + "_address", supplies.serverAddress(server)),
                        mount(name + "_fs", server),
                        resource(
                                name + "_daemon",
                                "PVFS2",
                                Map.of(
                                        "fsconfig",
                                        "/etc/pvfs2/pvfs2-fs.conf",
                                        "alias",
                                        alias,
                                        "ip",
                                        supplies.serverAddress(server),
                                        "port",
                                        "3334",
                                        "pidfile",
                                        "/run/" + alias + ".pvfs2.pid",
                                        "create_storage",
                                        "yes")))
                .stream()
                .map(member -> member.in(name))
                .toList();
    }

    /** What is typed to replace all resources at once; the fence device stays as it is. */
    List<String> replaceAll(List<Resource> all) {
        return List.of("cibadmin", "-R", "-X", resources(all));
    }

    /** The section of all resources, with the power strip that fences. */
    String resources(List<Resource> all) {
        Map<String, List<Resource>> units = new LinkedHashMap<>();
        all.forEach(resource ->
                units.computeIfAbsent(resource.unit(), any -> new ArrayList<>()).add(resource));
        StringBuilder text = new StringBuilder("<resources>");
        units.forEach((unit, members) ->
                text.append(members.get(0).group().isEmpty() ? primitive(members.get(0)) : group(unit, members)));
        return text.append(supplies.fencing()).append("</resources>").toString();
    }

    /** What the cluster begins with: two servers, a disk and an address. */
    String firstCib(List<String> nodes) {
        List<Resource> first = new ArrayList<>(server(0));
        first.addAll(server(1));
        first.add(mount("disk0", Supplies.freeDisks().get(0)));
        first.add(address("address0", supplies.freeAddresses().get(0)));
        StringBuilder text = new StringBuilder("""
                <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>\
                <crm_config><cluster_property_set id="options">\
                <nvpair id="options-fencing" name="stonith-enabled" value="true"/></cluster_property_set></crm_config><nodes>""");
        for (int i = 0; i < nodes.size(); i++) {
            text.append("<node id=\"" + (i + 1) + "\" uname=\"" + nodes.get(i) + "\"/>");
        }
        return text.append("</nodes>").append(resources(first)).append("""
                <constraints/><rsc_defaults><meta_attributes id="defaults">\
                <nvpair id="defaults-stickiness" name="resource-stickiness" value="200"/></meta_attributes></rsc_defaults>\
                </configuration><status/></cib>
                """).toString();
    }

    private static Resource resource(String id, String type, Map<String, String> parameters) {
        return new Resource(id, "", type, new TreeMap<>(parameters), new TreeMap<>(), new TreeSet<>());
    }

    static String group(String id, List<Resource> members) {
        StringBuilder text = new StringBuilder("<group id=\"" + id + "\">");
        members.forEach(member -> text.append(primitive(member)));
        return text.append("</group>").toString();
    }

    static String primitive(Resource resource) {
        String id = resource.id();
        String provider = resource.isDaemon() ? "external" : "heartbeat";
        SortedMap<String, String> meta = new TreeMap<>(resource.meta());
        return "<primitive id=\"" + id + "\" class=\"ocf\" provider=\"" + provider + "\" type=\"" + resource.type()
                + "\">" + set("meta_attributes", id + "-meta", meta)
                + set("instance_attributes", id + "-parameters", resource.parameters())
                + "<operations><op id=\"" + id + "-monitor\" name=\"monitor\" interval=\"3s\" timeout=\"15s\"/>"
                + "</operations></primitive>";
    }

    private static String set(String element, String id, SortedMap<String, String> values) {
        if (values.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("<" + element + " id=\"" + id + "\">");
        values.forEach((name, value) ->
                text.append("<nvpair id=\"%s-%s\" name=\"%2$s\" value=\"%s\"/>".formatted(id, name, value)));
        return text.append("</" + element + ">").toString();
    }
}
