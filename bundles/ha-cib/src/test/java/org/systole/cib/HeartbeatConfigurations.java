package org.systole.cib;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Configurations of four PVFS2 servers on five nodes in the syntax of Heartbeat 2, with mistakes of that time. */
final class HeartbeatConfigurations {
    private static final int SERVERS = 4;
    private static final String STRAY_END_TAG = " ".repeat(9) + "</primitive>\n";

    private HeartbeatConfigurations() {}

    static String withClonedFenceDevice() {
        String groups = forEachServer(i -> group(
                i,
                ocf("server" + i + "_notify", "external", "PVFS2-notify", "")
                        + attributes(
                                "server" + i + "_notify",
                                "firsthost=" + node(i),
                                "title=server" + i,
                                "fsname=fs",
                                "conf_dir=etc/fs/")
                        + "</primitive>\n",
                "/dev/mapper/lun" + i,
                "etc/fs//fs.conf",
                "serverconfig=etc/fs/server" + i + ".conf"));
        String clone = "<clone id=\"do_fencing\">\n"
                + attributes("do_fencing", "clone_max=5", "clone_node_max=1")
                + fenceDevice("strip", "external/pvfs2-stonith-plugin", "fs_name=fs", "fs_conf_dir=etc/fs/")
                + "</clone>\n";
        return document(groups + clone);
    }

    static String withIpmiDevicesAndStrayTags() {
        String groups = forEachServer(
                i -> group(i, i < 2 ? "" : STRAY_END_TAG, "-L lun" + i, "/etc/fs/fs.conf", "alias=virtual" + (i + 1)));
        String devices = forEachServer(i -> fenceDevice(
                "fence" + i, "external/ipmi", "hostname=" + node(i), "ipaddr=192.0.2.2" + i, "userid=ha", "passwd=pw"));
        return document(groups + devices);
    }

    private static String document(String resources) {
        return "<cib>\n<configuration>\n<crm_config>\n<cluster_property_set id=\"cib-bootstrap-options\">\n"
                + pairs("option", "stonith-enabled=true", "default-resource-stickiness=200", "no-quorum-policy=freeze")
                + "</cluster_property_set>\n</crm_config>\n<nodes/>\n<resources>\n"
                + resources
                + "</resources>\n<constraints>\n"
                + forEachServer(HeartbeatConfigurations::constraints)
                + "</constraints>\n</configuration>\n<status/>\n</cib>\n";
    }

    /** Only the daemon has a monitor. */
    private static String group(int server, String first, String device, String fsconfig, String daemonParameter) {
        String id = "server" + server;
        String ip = "ip=192.0.2.1" + server;
        String monitor = "<op id=\"" + id + "-monitor\" name=\"monitor\" interval=\"20s\" timeout=\"30s\"/>\n";
        return "<group id=\"" + id + "\">\n"
                + first
                + ocf(id + "_address", "heartbeat", "IPaddr", "")
                + attributes(id + "_address", ip)
                + "</primitive>\n"
                + ocf(id + "_fs", "external", "Filesystem", "")
                + attributes(id + "_fs", "device=" + device, "directory=/lun" + server, "fstype=ext3")
                + "</primitive>\n"
                + ocf(id + "_daemon", "external", "PVFS2", "<operations>\n" + monitor + "</operations>\n")
                + attributes(
                        id + "_daemon",
                        "fsconfig=" + fsconfig,
                        daemonParameter,
                        ip,
                        "port=3334",
                        "pidfile=/run/" + id + ".pid")
                + "</primitive>\n</group>\n";
    }

    private static String ocf(String id, String provider, String type, String operations) {
        return "<primitive id=\"%s\" class=\"ocf\" provider=\"%s\" type=\"%s\">\n".formatted(id, provider, type)
                + operations;
    }

    /** The provider is a mistake: only the class ocf has one. */
    private static String fenceDevice(String id, String type, String... parameters) {
        return """
                <primitive id="%1$s" class="stonith" type="%2$s" provider="heartbeat">
                <operations>
                <op id="%1$s-monitor" name="monitor" interval="60s" timeout="20s" prereq="nothing"/>
                <op id="%1$s-start" name="start" timeout="20s" prereq="nothing"/>
                </operations>
                %3$s</primitive>
                """.formatted(id, type, attributes(id, parameters));
    }

    /** Each order is written twice, for the start and for the stop. */
    private static String constraints(int server) {
        return """
                <rsc_location id="%1$s-home" rsc="%1$s">
                <rule id="%1$s-rule" score="100">
                <expression id="%1$s-node" attribute="#uname" operation="eq" value="%2$s"/>
                </rule>
                </rsc_location>
                <rsc_order id="%1$s-1" from="%1$s_address" action="start" type="before" to="%1$s_daemon"/>
                <rsc_order id="%1$s-2" from="%1$s_fs" action="start" type="before" to="%1$s_daemon"/>
                <rsc_order id="%1$s-3" from="%1$s_daemon" action="stop" type="before" to="%1$s_fs"/>
                <rsc_order id="%1$s-4" from="%1$s_daemon" action="stop" type="before" to="%1$s_address"/>
                """.formatted("server" + server, node(server));
    }

    private static String attributes(String owner, String... assignments) {
        return "<instance_attributes id=\"" + owner + "-values\">\n" + pairs(owner, assignments)
                + "</instance_attributes>\n";
    }

    private static String pairs(String owner, String... assignments) {
        StringBuilder text = new StringBuilder("<attributes>\n");
        for (String assignment : assignments) {
            String[] pair = assignment.split("=", 2);
            text.append(
                    "<nvpair id=\"%s-%s\" name=\"%s\" value=\"%s\"/>\n".formatted(owner, pair[0], pair[0], pair[1]));
        }
        return text + "</attributes>\n";
    }

    private static String node(int server) {
        return "node" + (server + 1);
    }

    private static String forEachServer(IntFunction<String> text) {
        return IntStream.range(0, SERVERS).mapToObj(text).collect(Collectors.joining());
    }
}
