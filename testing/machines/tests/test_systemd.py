"""One machine from installation to purge. The tests run in the order of their names, and each also runs alone."""

import unittest

from cluster import cluster

STATUS_LINE = "systemctl show --property=StatusText --value systole"
ACTIVE_STATE = "systemctl show --property=ActiveState --value systole"
STATE_DIRECTORY = "/var/lib/systole/var"
LATE_DISK_RULE = 'KERNEL=="vdb", SYMLINK+="late"\n'
DAEMON = "/proc/$(cat /run/daemon.pid)"


class SystemdTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        (cls.node,) = cls.enterClassContext(cluster("single", 1))

    def start(self):
        self.node.run("systemctl start --no-block systole")
        return self.wait_for_daemon()

    def wait_for_daemon(self):
        self.node.wait_for("crm_resource -r daemon -W", "running on: node1")
        self.node.wait_for(f"cat {DAEMON}/comm", "sleep")
        return self.node.run(f"ls -d {DAEMON}")

    def test_0_the_node_waits_for_a_late_disk(self):
        self.node.run(f"echo '/dev/late {STATE_DIRECTORY} ext4 nofail' >/etc/fstab; systemctl daemon-reload")
        self.node.run("systemctl start --no-block systole")
        self.assertIn("dev-late.device", self.node.run("systemctl list-jobs"))
        self.assertEqual(self.node.run(ACTIVE_STATE), "inactive")

        self.node.run("mkdir -p /run/udev/rules.d; cat >/run/udev/rules.d/late.rules", LATE_DISK_RULE)
        self.node.run("udevadm control --reload; udevadm trigger /dev/vdb")
        self.node.wait_for(ACTIVE_STATE, "activating")
        self.node.run(f"mountpoint {STATE_DIRECTORY}; systemctl stop systole {STATE_DIRECTORY}")
        self.node.run(": >/etc/fstab; systemctl daemon-reload")

    def test_1_the_node_starts_once_a_late_network_is_up(self):
        self.node.run("ifdown eth0; systemctl start --no-block systole")
        self.node.wait_for("journalctl -u systole", "Main process exited")
        self.node.run("ifup eth0")
        self.assertNotEqual(self.node.run(ACTIVE_STATE), "failed")
        self.assertIn("eth0", self.node.run("journalctl -p warning -u systole"))
        self.wait_for_daemon()
        self.node.wait_for(STATUS_LINE, "Online")

    def test_2_a_daemon_inherits_nothing_from_the_node(self):
        self.start()
        self.assertEqual(self.node.run(f"cat {DAEMON}/cgroup"), "0::/system.slice/systole-resources.service")
        self.assertEqual(self.node.run(f"cat {DAEMON}/oom_score_adj"), "0")
        self.assertRegex(self.node.run(f"cat {DAEMON}/limits"), r"Max open files +1024 ")
        self.assertRegex(self.node.run(f"cat {DAEMON}/status"), r"SigBlk:\s+0+\n")
        self.assertNotRegex(self.node.run(f"cat {DAEMON}/environ"), r"\bNOTIFY_SOCKET")

    def test_3_the_node_survives_updates_and_asks_for_a_restart(self):
        daemon = self.start()
        # A Java update replaces the files, and its jspawnhelper refuses the running JVM.
        self.node.run("cd /usr/lib/jvm/java/lib; cp modules new; mv new modules; ln -sf /bin/false jspawnhelper")
        self.node.run("dpkg --force-unsafe-io --no-triggers -i systole.deb")
        self.node.run(": >operations")
        self.node.wait_for("cat operations", "monitor", seconds=60)
        self.node.wait_for("systole status", "restart node1 to use the updated Java and Systole")
        self.node.wait_for(STATUS_LINE, "restart due")
        self.assertIn("HEALTHY", self.node.run("systole status"))
        self.assertEqual(self.wait_for_daemon(), daemon)

    def test_4_a_restart_returns_when_the_node_has_joined(self):
        daemon = self.start()
        self.node.run("crm_attribute -n maintenance-mode -v true")
        self.assertRegex(self.node.run("systemctl restart systole; crm_mon -1"), r"Online: . node1|node1: maintenance")
        self.node.run("crm_attribute -n maintenance-mode -v false")
        self.assertEqual(self.wait_for_daemon(), daemon)
        self.assertNotIn("NOTE", self.node.run("systole status"))
        self.assertNotIn("left-over process", self.node.run("journalctl"))

    def test_5_a_configuration_without_nodes_keeps_the_nodes(self):
        daemon = self.start()
        self.node.run("sed 's/ epoch=\"1\"/ epoch=\"1000\"/' guest/single.xml >new.xml; cibadmin -R -x new.xml")
        self.assertIn('uname="node1"', self.node.run("cibadmin -Q -o nodes"))
        self.assertEqual(self.wait_for_daemon(), daemon)

    def test_6_a_reboot_leaves_the_daemon_and_its_nfs_mount_to_the_node(self):
        self.start()
        self.node.run(": >operations")
        self.node.shut_down("reboot")
        self.node.power_on()
        self.wait_for_daemon()
        self.assertIn("stop\nkilled\nNFS is mounted", self.node.run("cat operations"))
        self.assertNotIn("SY-1009", self.node.run("cat /var/lib/systole/var/log/systole.log"))

    def test_7_a_purge_leaves_no_unit_and_no_directory_of_the_clients(self):
        self.start()
        self.node.run("systole clients; dpkg --no-triggers --purge systole")
        self.assertEqual(self.node.run("systemctl --no-legend --state=active,failed list-units 'systole*'"), "")
        self.assertEqual(self.node.run("find /etc /var/l?? -maxdepth 1 -name corosync -o -name pacemaker"), "")
