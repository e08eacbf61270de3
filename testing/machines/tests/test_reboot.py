"""systole reboot on two machines with SBD, under a client that syncs each write to a shared ext4."""

import unittest
from contextlib import closing

from cluster import cluster
from ledger_client import LedgerClient
from machine import Machine, host, run_on_all, wait_until

START = "systemd-run --unit=patch --collect systole reboot --return-timeout 30 -- sh /root/guest/patch"
WAITING = "journalctl --boot --unit=patch --output=cat"


class RebootTest(unittest.TestCase):
    """The tests are the two halves of one patch run, because a boot is slow. A reboot ends a machine's emulator."""

    nodes: list[Machine]
    client: LedgerClient
    first: Machine
    second: Machine

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = cls.enterClassContext(cluster("sbd", 2, logs="reboot"))
        run_on_all(cls.nodes, "systemctl start --no-block systole")
        cls.client = cls.enterClassContext(closing(LedgerClient(lambda server: None)))
        wait_until("a node serves", lambda: cls.client.server)

    def await_write_by(self, node: Machine) -> None:
        count = len(self.client.acknowledged)
        wait_until(
            f"{node.name} serves", lambda: len(self.client.acknowledged) > count and self.client.server == node.name
        )

    def test_1_a_node_that_does_not_come_back_halts_the_other(self) -> None:
        run_on_all(self.nodes, START)

        wait_until("a node reboots", lambda: not all(node.is_on() for node in self.nodes))
        RebootTest.first, RebootTest.second = sorted(self.nodes, key=Machine.is_on)
        self.second.wait_for("systole status", f"reboot-halted:{self.first.name}")
        self.second.wait_for(WAITING, f"{self.first.name} has not returned from its reboot in time")
        self.second.run("test ! -e /root/patches")
        self.await_write_by(self.second)

    def test_2_when_it_returns_the_other_one_reboots_and_no_write_is_lost(self) -> None:
        self.first.power_on()
        wait_until(f"{self.second.name} reboots", lambda: not self.second.is_on())
        self.second.power_on()
        self.await_write_by(self.first)

        self.second.wait_for("systole status", "HEALTHY")
        self.second.run("systole wait")
        self.await_write_by(self.nodes[1])
        self.assertEqual(self.client.lost(), set())
        for node in self.nodes:
            self.assertEqual((node.boots, node.is_on(), node.run("cat /root/patches")), (2, True, "patched"))
            self.assertIn(b"reboot: Restarting system", (node.directory / f"{node.name}-console.log").read_bytes())
        self.assertIn('"attempts":[]', "".join(self.first.run("systole fence history --json").split()))
        self.first.run("systole resource disable service --wait")
        host("e2fsck", "-f", "-n", self.first.directory / "data.img")
