"""Two machines with SBD and a watchdog device, under a client that syncs each write to a shared ext4."""

import unittest
from contextlib import closing

from cluster import cluster
from ledger_client import LedgerClient
from machine import host, wait_until


class SbdTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.survivor, cls.victim = cls.enterClassContext(cluster("sbd", 2))
        for node in (cls.survivor, cls.victim):
            node.run("systemctl start --no-block systole")
        cls.takeovers = []
        cls.client = cls.enterClassContext(
            closing(LedgerClient(lambda server: cls.takeovers.append((server, cls.victim.is_on()))))
        )

    def fail_over(self, fault):
        if not self.victim.is_on():
            self.victim.set_link(True)
            self.victim.power_on()
        wait_until("node2 serves", lambda: self.client.server == "node2")
        self.survivor.attempt("stonith_admin --release-brake --reason test")
        self.survivor.wait_for("systole status", "HEALTHY")
        self.takeovers.clear()
        fault()
        wait_until("node1 serves", lambda: self.client.server == "node1")
        self.assertEqual(self.takeovers, [("node1", False)], "node2 must be down before node1 serves")
        self.assertEqual(self.client.lost(), set())

    def test_1_a_node_that_is_cut_off_resets_itself(self):
        self.fail_over(lambda: self.victim.set_link(False))
        self.assertIn(b"sysrq: Resetting", (self.victim.directory / "node2-console.log").read_bytes())

    def test_2_the_watchdog_resets_a_frozen_jvm(self):
        self.fail_over(lambda: self.victim.run("systemctl kill --kill-who=main --signal=STOP systole"))

    def test_3_the_watchdog_resets_a_kernel_that_panicked(self):
        self.fail_over(lambda: self.victim.run("setsid -f sh -c 'sleep 2; echo c >/proc/sysrq-trigger' >&- 2>&-"))

    def test_4_a_power_cut_leaves_a_consistent_file_system(self):
        self.fail_over(self.victim.power_off)
        self.survivor.run("systemctl stop systole; ! mountpoint /srv/data")
        host("e2fsck", "-f", "-n", self.survivor.directory / "data.img")
