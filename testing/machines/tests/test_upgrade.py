"""The package of the last release is replaced under a running daemon, as the manual describes."""

import os
import unittest

from cluster import cluster

DAEMON = "ls -d /proc/$(cat /run/daemon.pid)"
RESOURCES = "cibadmin -Q -o resources"


class UpgradeTest(unittest.TestCase):
    def test_an_upgrade_in_maintenance_mode_keeps_the_daemon_and_the_configuration(self):
        (node,) = self.enterContext(cluster("upgrade", 1, package=os.environ["RELEASED_PACKAGE"]))
        node.run("systemctl start systole")
        node.wait_for("crm_resource -r daemon -W", "running on: node1")
        node.wait_for("cat /proc/$(cat /run/daemon.pid)/comm", "sleep")
        node.run("crm_resource -r daemon --meta -p priority -v 7; crm_attribute -n maintenance-mode -v true")
        daemon, resources = node.run(DAEMON), node.run(RESOURCES)

        node.run("systemctl stop systole; dpkg --force-unsafe-io --force-confold --no-triggers -i update.deb")
        node.run(": >operations; systemctl start systole; crm_attribute -n maintenance-mode -v false")

        node.wait_for("systole status", "HEALTHY")
        self.assertEqual(node.run("systemctl is-enabled systole"), "enabled")
        self.assertEqual((node.run(DAEMON), node.run(RESOURCES)), (daemon, resources))
        node.wait_for("cat operations", "monitor")
        self.assertNotRegex(node.run("cat operations"), "start|stop")
        node.run(f"systemctl stop systole; test ! -e {daemon}")
