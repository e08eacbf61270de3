package org.systole.cib.verify;

import java.util.List;
import java.util.Map;
import org.systole.cib.view.FenceAgentClass;
import org.systole.cib.view.FenceDevice;

/** Warns of fence devices with doubtful targets or ignored actions, and of resources that need Corosync. */
final class FenceDeviceChecks {
    /** These drivers talk to the device themselves, so there is no program that could take another action. */
    private static final List<String> BUILT_IN = List.of("apc", "fence_apc", "fence_apc_snmp", "baytech");

    private static final List<String> SBD = List.of("fence_sbd", "external/sbd");

    private FenceDeviceChecks() {}

    static void check(Document document, List<FenceDevice> devices, Report report) {
        for (FenceDevice device : devices) {
            Occurrence at = document.resources().getOrDefault(device.id(), document.configuration());
            for (String problem : device.targets().problems()) {
                report.warning(
                        "fence-device-targets",
                        at,
                        "fence device " + device.id() + ": " + problem,
                        "either set one plug for the device and list its single node in pcmk_host_list, or"
                                + " list all plugs"
                                + " as in pcmk_host_map=\"node1:1;node2:2,3\"");
            }
            if (SBD.contains(device.type())
                    && !device.parameters().getOrDefault("delay", "").strip().matches("(\\d{1,5}s?)?")) {
                report.warning(
                        "no-effect",
                        at,
                        "the delay of fence device " + device.id() + " is not a number of seconds, and is ignored",
                        "set it as in delay=15");
            }
            if (BUILT_IN.contains(device.type()) || SBD.contains(device.type())) {
                ignoredActions(device, at, report);
            }
            differences(device, at, report);
            checkKind(device, document.options().twoNode(), at, report);
            if (derivesKeysFromCorosync(device)) {
                report.info(
                        "needs-corosync",
                        at,
                        "fence device " + device.id()
                                + " has no keys, and fence_scsi derives them with corosync-cmapctl",
                        "run 'systole clients' on every node, or set pcmk_host_argument=key and give each node a"
                                + " hexadecimal key, as in pcmk_host_map=\"node1:a1;node2:a2\"");
            }
        }
        document.all("primitive")
                .filter(p -> document.definition(p).attribute("type", "").matches("controld|lvmlockd|clvmd?|o2cb"))
                .forEach(p -> report.warning(
                        "needs-corosync",
                        p,
                        p.text() + " uses the lock manager DLM, which needs Corosync: it cannot work here, and neither"
                                + " can GFS2, OCFS2 or lvmlockd on top of it",
                        "mount the file system on one node at a time, or keep this cluster on Corosync"));
    }

    /** Systole switches off, reads the state back and switches on, where Pacemaker runs one action. */
    private static void differences(FenceDevice device, Occurrence at, Report report) {
        Map<String, String> parameters = device.parameters();
        String name = "fence device " + device.id();
        FenceAgentClass.whyUnconfirmed(device.type(), parameters, FenceAgentClass.lacksStatus(device.type()))
                .ifPresent(reason ->
                        report.warning("fence-device-unconfirmed", at, name + " can never confirm a fencing", reason));
        if (parameters
                        .getOrDefault("method", device.type().equals("fence_gce") ? "cycle" : "")
                        .strip()
                        .equalsIgnoreCase("cycle")
                && !SBD.contains(device.type())
                && !FenceAgentClass.lacksStatus(device.type())
                && device.agentClass() == FenceAgentClass.POWER) {
            report.warning(
                    "no-effect",
                    at,
                    name + " uses method=cycle, but a cycle cannot be confirmed, so the node is switched off and on",
                    "set method=onoff");
        }
        if ("diag".equals(parameters.get("pcmk_off_action")) || "diag".equals(parameters.get("pcmk_reboot_action"))) {
            report.warning(
                    "fence-device-diag",
                    at,
                    name
                            + " uses the action diag, but the node is switched off right after it, which ends the crash dump",
                    "remove the action, and use fence_kdump as the first fencing level");
        }
    }

    /** Each of two nodes may fence the other without quorum, which is safe only if that stops the other's machine. */
    private static void checkKind(FenceDevice device, boolean twoNodes, Occurrence at, Report report) {
        if (device.declaredKind().strip().equalsIgnoreCase("power") && device.agentClass() != FenceAgentClass.POWER) {
            report.warning(
                    "no-effect",
                    at,
                    "fence device " + device.id() + " sets fencing-kind=power, which is ignored, because "
                            + device.type() + " is known to leave the machine running",
                    "remove it");
        }
        if (device.agentClass() != FenceAgentClass.UNKNOWN
                || device.providesUnfencing()
                || device.type().equals("fence_watchdog")) {
            return;
        }
        String unknown = "fence device " + device.id() + " uses " + device.type() + ", which is not known to cut power";
        String remedy = "if it stops the machine, run: systole stonith meta " + device.id()
                + " fencing-kind=power; if it only blocks storage or a network, set the value fabric";
        if (twoNodes) {
            report.warning(
                    "fence-device-kind",
                    at,
                    unknown + ": if it leaves the machine running, both nodes can fence each other and continue",
                    remedy + ", and add a power device, SBD or a witness");
        } else {
            report.info(
                    "fence-device-kind",
                    at,
                    unknown + ", so a reboot is its own action and is confirmed only by its exit code",
                    remedy);
        }
    }

    private static void ignoredActions(FenceDevice device, Occurrence at, Report report) {
        for (String action : List.of("off", "on", "list", "monitor", "status")) {
            String name = "pcmk_" + action + "_action";
            String value = device.parameters().getOrDefault(name, "").strip();
            if (!value.isEmpty() && !value.equals(action)) {
                report.warning(
                        "no-effect",
                        at,
                        "fence device " + device.id() + " sets " + name + ", which has no effect with the built-in"
                                + " driver " + device.type(),
                        "remove it");
            }
        }
    }

    private static boolean derivesKeysFromCorosync(FenceDevice device) {
        return device.type().equals("fence_scsi")
                && device.parameters().getOrDefault("key", "").isBlank()
                && !device.parameters().getOrDefault("pcmk_host_argument", "").equals("key");
    }
}
