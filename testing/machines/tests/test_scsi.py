"""Two nodes and a witness with fence_scsi on an iSCSI disk, under a client that syncs each write."""

import re
import unittest
from contextlib import closing

from cluster import cluster
from ledger_client import LedgerClient
from machine import host, run_on_all, wait_until

# The first sector is not part of the file system.
WRITE = "dd if=/dev/zero of=/dev/sda bs=512 count=1 oflag=direct"
REGISTRATIONS = "cat /sys/kernel/config/target/core/iblock_0/data/pr/res_pr_registered_i_pts"


class ScsiTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.survivor, cls.victim, cls.target = cls.enterClassContext(cluster("scsi", 2, clients=1, has_witness=True))
        cls.target.run("sh guest/iscsi-target /dev/vdb node1 node2")
        run_on_all(
            [cls.survivor, cls.victim],
            "systole clients; sh guest/iscsi-login 10.0.6.13; systemctl start --no-block systole",
        )
        cls.takeovers = []
        cls.client = cls.enterClassContext(
            closing(LedgerClient(lambda server: cls.takeovers.append((server, cls.registered()))))
        )

    @classmethod
    def registered(cls):
        return set(re.findall(r"test:(node\d)", cls.target.run(REGISTRATIONS)))

    def assert_both_nodes_are_unfenced(self):
        wait_until("node2 serves", lambda: self.client.server == "node2")
        self.survivor.wait_for("systole status", "HEALTHY")
        self.assertEqual(self.registered(), {"node1", "node2"})
        self.victim.run(WRITE)
        self.assertEqual(self.client.lost(), set())

    def test_1_both_nodes_register_their_keys(self):
        self.assert_both_nodes_are_unfenced()

    def test_2_a_fenced_node_that_still_has_the_disk_mounted_cannot_write(self):
        self.takeovers.clear()
        self.victim.run("systemctl kill --kill-who=main --signal=STOP systole")
        self.victim.set_link(False)

        wait_until("node1 serves", lambda: self.client.server == "node1")
        self.assertEqual(self.takeovers, [("node1", {"node1"})])
        self.victim.run("grep /srv/data /proc/mounts")
        self.assertIn("error writing", self.victim.attempt(WRITE).stderr)
        self.assertIn("reservation conflict", self.victim.run("dmesg"))
        self.assertEqual(self.client.lost(), set())

    def test_3_a_reboot_restores_its_access(self):
        self.victim.power_off()
        self.victim.set_link(True)
        self.victim.power_on()
        self.assert_both_nodes_are_unfenced()

    def test_4_an_orderly_power_off_unmounts_the_disk_before_the_logout(self):
        self.victim.shut_down("poweroff")

        wait_until("node1 serves", lambda: self.client.server == "node1")
        self.assertEqual(self.registered(), {"node1", "node2"}, "node2 was not fenced")
        self.assertEqual(self.client.lost(), set())
        self.survivor.run("systemctl stop systole; ! mountpoint /srv/data")
        host("e2fsck", "-f", "-n", self.target.directory / "data.img")
