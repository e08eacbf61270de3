"""SAN path monitoring with multipathd, on a machine that reaches its own iSCSI target over two paths."""

import unittest

from cluster import cluster

PORTALS = ("10.0.9.1", "10.0.9.2")


class MultipathTest(unittest.TestCase):
    def test_one_lost_path_degrades_the_resource_and_two_fail_it(self):
        (node,) = self.enterContext(cluster("multipath", 1))
        node.run(f"sh guest/iscsi-target /dev/vdb node1; sh guest/multipath-login {' '.join(PORTALS)}")
        node.run("systemctl start --no-block systole")
        node.wait_for("systole status", "online 1/1")
        node.run(
            "systole property set stonith-enabled=false;"
            " systole resource create disk ocf:heartbeat:Filesystem device=/dev/mapper/data directory=/srv/data"
            " fstype=ext4 san_paths=auto op monitor interval=5s timeout=120s on-fail=block"
        )
        node.wait_for("cat /proc/mounts", "/srv/data")
        node.wait_for("systole status", "HEALTHY", 120)

        node.run(f"ip address delete {PORTALS[0]}/32 dev lo")
        node.wait_for("systole status", "1 of 2 paths are lost", 120)
        node.run("mountpoint /srv/data; dd if=/dev/zero of=/srv/data/file count=1 conv=fsync")

        node.run(f"ip address add {PORTALS[0]}/32 dev lo")
        node.wait_for("systole status", "HEALTHY", 240)
        self.assertNotIn("Failed", node.run("crm_mon -1"))

        node.run("; ".join(f"ip address delete {portal}/32 dev lo" for portal in PORTALS))
        node.wait_for("crm_mon -1", "all 2 of 2 paths are lost", 240)
        self.assertIn("disk failed", node.attempt("systole status").stdout)
