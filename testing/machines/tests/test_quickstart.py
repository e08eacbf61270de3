"""The quick start with IPMI, from the package to a web server that survives a power cut."""

import unittest
from contextlib import closing
from http.client import HTTPConnection

import guide
from bmc import PASSWORD, Bmc
from cluster import cluster
from machine import run_on_all, wait_until

SLOW_TIMINGS = "sed -i 's/^deadtime.*/deadtime 15/; s/^initdead.*/initdead 600/' /var/lib/systole/ha.cf"


def serving_node():
    with closing(HTTPConnection("10.0.5.100", timeout=5)) as connection:
        try:
            connection.request("GET", "/")
            return connection.getresponse().read().decode().strip()
        except OSError:
            return ""


class QuickstartTest(unittest.TestCase):
    def test_the_web_server_survives_a_power_cut(self):
        install, key, start, _, service, ipmi = (script for _, script in guide.blocks("getting-started/quickstart.md"))
        first, second = nodes = self.enterContext(cluster("quickstart", 2))
        bmcs = {node: self.enterContext(closing(Bmc(node))) for node in nodes}
        run_on_all(nodes, f"mv systole.deb systole_0_all.deb; uname -n >/var/www/html/index.html; {install}")
        # The guests have no SSH keys for each other.
        second.run("umask 077; cat >key", first.run(key.replace("scp -p key node2:", "cat key")))
        run_on_all(nodes, start.replace("systemctl", f"{SLOW_TIMINGS}; systemctl"))
        first.wait_for("crm_mon -1", "Online: [ node1 node2 ]")
        for node in nodes:
            device = ipmi.replace("ipmi1", f"ipmi{node.number}").replace("node1", node.name)
            first.run(device.replace("198.51.100.11", f"10.0.6.1 ipport=623{node.number} cipher=3"), PASSWORD)
        self.assertIn("Every node can be fenced", first.run("systole fencing drill"))
        first.run(service)
        first.wait_for("systole status", "HEALTHY")
        server, peer = {"node1": nodes, "node2": nodes[::-1]}[serving_node()]

        server.power_off()

        wait_until(f"{peer.name} serves", lambda: serving_node() == peer.name)
        wait_until("the BMC has switched the node on", server.is_on)
        peer.wait_for("systole status", "HEALTHY")
        self.assertEqual(bmcs[peer].orders, [])
