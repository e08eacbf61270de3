package org.systole.testbed.operator;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What of a bed the operator's resources can stand on. Server n has disk n, an address of its own and the alias
 * virtual(n+1); the other disks and addresses are free for anything.
 *
 * @param network the first three numbers of the cluster's addresses, with the last dot
 * @param strip the power strip's address
 */
record Supplies(String network, String strip) {
    static final int SERVERS = 4;
    static final int DISKS = 7;

    /** Mount options that the kernel shows again as they were asked for. */
    static final Set<String> OPTIONS = Set.of("noatime", "nodev", "nosuid", "noexec", "ro");

    private static final int FIRST_SERVER = 101;
    private static final int FIRST_FREE = 120;
    private static final int LAST_FREE = 189;

    String serverAddress(int server) {
        return network + (FIRST_SERVER + server);
    }

    static String alias(int server) {
        return "virtual" + (server + 1);
    }

    static String label(int disk) {
        return "label" + disk;
    }

    /** Where a disk can be mounted. A server's storage is always at the first. */
    static List<String> directories(int disk) {
        return List.of("/san/" + disk, "/var/lib/other/" + disk);
    }

    List<String> freeAddresses() {
        return IntStream.rangeClosed(FIRST_FREE, LAST_FREE)
                .mapToObj(last -> network + last)
                .toList();
    }

    static List<Integer> freeDisks() {
        return IntStream.range(SERVERS, DISKS).boxed().toList();
    }

    /** The power strip, as a device that fences all nodes. */
    String fencing() {
        return """
                <primitive id="power_strip" class="stonith" type="fence_apc_snmp">\
                <instance_attributes id="power_strip-parameters">\
                <nvpair id="power_strip-ip" name="ip" value="%s"/>\
                <nvpair id="power_strip-community_file" name="community_file" value="/etc/systole/apc.community"/>\
                <nvpair id="power_strip-map" name="pcmk_host_map" value="node1:1;node2:2;node3:3;node4:4;node5:5"/>\
                </instance_attributes></primitive>""".formatted(strip);
    }
}
