"""The guides for DRBD and NFS on two nodes with fence_ipmilan, under a kernel NFS client that syncs each write."""

import unittest
from contextlib import closing

import guide
from bmc import PASSWORD, Bmc
from cluster import cluster
from machine import wait_until

FENCE_CONSTRAINT = "drbd-fence-by-handler"


class NfsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        *cls.nodes, cls.client = cls.enterClassContext(cluster("nfs", 2, clients=1))
        cls.bmcs = {node: cls.enterClassContext(closing(Bmc(node))) for node in cls.nodes}
        cls.places = {"every node": cls.nodes, "node1": cls.nodes[:1], "a client": [cls.client]}

    def server_and_peer(self):
        self.nodes[0].wait_for("systole status", "HEALTHY")
        is_first = "node1" in self.nodes[0].run("crm_resource -r nfs-address -W")
        return self.nodes if is_first else self.nodes[::-1]

    def acknowledged(self):
        self.assertEqual(self.client.run("cat errors"), "")
        return self.client.run("cat acknowledged").split()

    def assert_client_continues(self):
        count = len(self.acknowledged())
        wait_until("the client writes again", lambda: len(self.acknowledged()) > count + 2)

    def assert_nothing_is_lost(self, server):
        acknowledged = self.acknowledged()
        self.assertEqual(server.run("cat /srv/data/export/ledger").split()[: len(acknowledged)], acknowledged)
        inode = server.run("stat -c %i /srv/data/export/ledger")
        self.assertRegex(server.run("cat /proc/locks"), rf"WRITE .*:{inode} ", "the client has reclaimed its lock")

    def test_1_the_guides_lead_to_a_mounted_export(self):
        for node in self.nodes:
            node.run("systemctl start --no-block systole")
        self.nodes[0].wait_for("crm_mon -1", "Online: [ node1 node2 ]")
        self.nodes[0].run("crm_attribute -t op_defaults -n timeout -v 120s")
        for node in self.nodes:
            self.nodes[0].run(
                f"systole stonith create ipmi{node.number} fence_ipmilan ip=10.0.6.1 ipport=623{node.number} lanplus=1"
                f" cipher=3 username=admin password=- pcmk_host_list={node.name}",
                PASSWORD,
            )
        guide.follow("how-to/drbd.md", self.places)
        guide.follow("how-to/nfs.md", self.places)
        self.client.run(": >acknowledged; : >errors; setsid -f perl guest/nfs-writer </dev/null >acknowledged 2>errors")
        self.assert_client_continues()

    def test_2_the_client_keeps_its_data_and_its_lock_across_a_power_cut(self):
        server, peer = self.server_and_peer()
        server.power_off()

        peer.wait_for("cibadmin -Q -o constraints", FENCE_CONSTRAINT)
        self.assert_client_continues()
        self.assert_nothing_is_lost(peer)
        wait_until("the BMC has switched the node on", server.is_on)
        self.assertEqual(self.bmcs[peer].orders, [])

    def test_3_the_returning_node_is_resynchronized_and_may_be_promoted_again(self):
        self.nodes[0].wait_for("drbdadm dstate r0", "UpToDate/UpToDate")
        wait_until(
            "DRBD has removed its constraint",
            lambda: "rsc_order" in (constraints := self.nodes[0].attempt("cibadmin -Q -o constraints").stdout)
            and FENCE_CONSTRAINT not in constraints,
        )

    def test_4_an_orderly_power_off_moves_the_server_without_a_failure(self):
        server, peer = self.server_and_peer()
        self.bmcs[server].orders.clear()
        server.shut_down("poweroff")

        self.assert_client_continues()
        self.assert_nothing_is_lost(peer)
        self.assertEqual(self.bmcs[server].orders, [])
        self.assertNotIn("Failed Resource Actions", peer.run("crm_mon -1"))
