package org.systole.itests.damage;

import static org.systole.itests.damage.DamagedCluster.AGENTS;
import static org.systole.itests.damage.DamagedCluster.BASE;
import static org.systole.itests.damage.DamagedCluster.WEB_FILE;

import java.io.IOException;
import org.systole.itests.chaos.NodeClocks;
import org.systole.itests.cluster.FrozenDirectory;
import org.systole.itests.damage.Damage.Cause;
import org.systole.itests.damage.Damage.Repair;
import org.systole.itests.fixture.FullDisk;

/** How each kind of damage is caused and repaired. */
final class Causes {
    private static final String LINK = "/dev/disk/by-label/label0";
    private static final String SYSFS = "/sys/class/block/$(basename $(readlink " + LINK + "))/";
    private static final String MAP = "systole stonith update power pcmk_host_map='node1:plug-node1;node2:%s'";

    static final Cause DISK_FAILS = (site, node) -> replaceDisk(site, node, BrokenDisk.failing(site.bed()));
    static final Cause DISK_HANGS = (site, node) -> replaceDisk(site, node, BrokenDisk.hanging(site.bed()));
    static final Cause DISK_GONE = script("mv " + LINK + " /dev/away", "mv /dev/away " + LINK);

    /** The disk appears as a multipath device without a path. */
    static final Cause PATHS_LOST = script(
            "cd " + SYSFS + "; d=$(pwd -P); mkdir -p /run/paths/dm /run/paths/slaves; cp dev size /run/paths;"
                    + " echo mpath-1 > /run/paths/dm/uuid; cd /; mount --bind /run/paths $d",
            "umount " + SYSFS);

    static final Cause MOUNT_POINT_IS_FILE = script("rmdir /san/0; touch /san/0", "rm /san/0; mkdir /san/0");
    static final Cause FILE_SYSTEM_SHUT_DOWN = script("mountpoint /san/0; xfs_io -x -c shutdown /san/0", "");

    static final Cause SYSTEM_DISK_HANGS =
            (site, node) -> FrozenDirectory.freeze(site.bed(), node, BASE + "/var")::close;

    static final Cause SYSTEM_DISK_READ_ONLY = (site, node) -> {
        site.cluster.require(node, "mount -o remount,abort " + BASE + "/var");
        return () -> {
            site.cluster.cutPower(node);
            site.cluster.restorePower(node);
        };
    };

    static final Cause SYSTEM_DISK_FULL = (site, node) -> {
        FullDisk disk = new FullDisk(site.cluster);
        disk.fill(node);
        return () -> disk.clean(node);
    };

    static final Cause CLIENT_CABLE = (site, node) -> {
        site.bed().unplug(node);
        return () -> site.bed().plug(node);
    };

    static final Cause CLUSTER_LINK = (site, node) -> {
        site.bed().detachSecondPort(node);
        return () -> site.bed().plug(node);
    };

    static final Cause CLOCK = (site, node) -> {
        NodeClocks.setOffset(site.bed(), node, 600);
        return () -> NodeClocks.setOffset(site.bed(), node, 0);
    };

    /** Each node has an overlay of its own on this directory, which a reboot discards. */
    static final Cause PROGRAM_REMOVED = script(
            "mountpoint /usr/sbin; mv /usr/sbin/nginx /run", "[ -e /usr/sbin/nginx ] || mv /run/nginx /usr/sbin");

    static final Cause FILE_REMOVED = script("rm " + WEB_FILE, DamagedCluster.INSTALL_WEB_FILE);
    static final Cause FILE_INVALID = script("echo 'nonsense;' >> " + WEB_FILE, DamagedCluster.INSTALL_WEB_FILE);
    static final Cause PLUG_IN_REMOVED = script("rm " + DamagedCluster.PLUG_IN, DamagedCluster.INSTALL_PLUG_IN);
    static final Cause SECRET_DELETED = script("cibsecret delete mail passwd --no-cib", DamagedCluster.SET_SECRET);
    static final Cause KEY_READABLE = script("chmod 644 " + BASE + "/authkeys", "chmod 600 " + BASE + "/authkeys");

    static final Cause DEVICE_DEAD = (site, _) -> {
        site.cluster.device().setReachable(false);
        return () -> site.cluster.device().setReachable(true);
    };

    static final Cause DEVICE_PASSWORD = (site, _) -> {
        site.cluster.device().setPassword("second-password");
        return () -> site.cluster.device().setPassword(DamagedCluster.PASSWORD);
    };

    /** The node was moved to another outlet, and its old one is off. */
    static final Cause OUTLET_UNUSED = (site, node) -> {
        site.cluster.device().markOff(node);
        return () -> site.cluster.device().markOn(node);
    };

    static final Cause OUTLET_UNKNOWN = script(MAP.formatted("nine"), MAP.formatted("plug-node2"));

    private Causes() {}

    static Cause agentRemoved(String type) {
        return script("rm " + AGENTS + type, DamagedCluster.installAgent(type));
    }

    static Cause agentNotExecutable(String type) {
        return script("chmod 644 " + AGENTS + type, DamagedCluster.installAgent(type));
    }

    static Cause interpreterMissing(String type) {
        return script("sed -i '1c#!/usr/bin/removed-shell' " + AGENTS + type, DamagedCluster.installAgent(type));
    }

    private static Cause script(String damage, String repair) {
        return (site, node) -> {
            site.cluster.require(node, damage);
            return () -> {
                site.awaitNode(node);
                site.cluster.require(node, repair);
            };
        };
    }

    /** All nodes share one kernel, so only the name of the disk can lead one of them to a broken device. */
    private static Repair replaceDisk(DamagedCluster site, String node, BrokenDisk disk) throws IOException {
        site.bed().adopt(disk);
        Repair link = script(
                        "mknod /dev/broken b 7 %s; mv %2$s /dev/away; ln -s /dev/broken %2$s"
                                .formatted(disk.minor(), LINK),
                        "mv /dev/away " + LINK + "; rm /dev/broken")
                .apply(site, node);
        return () -> {
            disk.close();
            link.run();
        };
    }
}
