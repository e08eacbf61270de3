"""Called by benchmarks/management, as the first process of its own namespaces."""

import os
import re
import sys
import time
from pathlib import Path
from statistics import mean

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from rivals import NODES, TICKS, Node, Systole, online, switch, until  # noqa: E402

SETTLE = 20
IDLE = 30
CIB = """<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config>
<cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources>%s</resources><constraints/></configuration><status/></cib>"""
DUMMY = """<primitive id='r{0}' class='ocf' provider='heartbeat' type='Dummy'><operations>
<op id='r{0}-m' name='monitor' interval='10s' timeout='20s'/></operations></primitive>"""


def of_java(node, file):
    return node.sh("cat /proc/$(pgrep -o -x java)/" + file)


def seconds(node):
    """Of the node's own process; the agents cost the same either way."""
    return sum(map(int, of_java(node, "stat").rsplit(")", 1)[1].split()[11:13])) / TICKS


def measure(count, bundles):
    nodes = [Node(name, address) for name, address in NODES.items()]
    try:
        for node in [] if bundles else nodes:
            node.sh("mount -t tmpfs empty %s/bundle/30-management" % Systole.home)
        Systole.begin(nodes, CIB % "".join(map(DUMMY.format, range(count))))
        until("all runs", lambda: sum(n.running() for n in nodes) == count and online(Systole, nodes[0]), nodes, 300, 1)
        time.sleep(SETTLE)
        if any((port in n.sh("ss -Hlnt")) != bundles for n in nodes for port in (":7630 ", ":8778 ", ":9664 ")):
            sys.exit("page, Jolokia and metrics should be %s, and are not" % ("open" if bundles else "closed"))
        begun, before = time.monotonic(), mean(map(seconds, nodes))
        time.sleep(IDLE)
        took, after = time.monotonic() - begun, mean(map(seconds, nodes))
        memory = mean(int(re.search(r"VmRSS:\s*(\d+)", of_java(n, "status"))[1]) for n in nodes) / 1024
        print("an idle node, %d resources, %s the bundles: %.2f %% of a core, %.0f MiB resident; load %s" % (
            count, "with" if bundles else "without", 100 * (after - before) / took, memory,
            Path("/proc/loadavg").read_text().split()[0]), flush=True)
    finally:
        for node in nodes:
            node.end()


switch()
for resources in (0, 300):
    measure(resources, False)
    measure(resources, True)
