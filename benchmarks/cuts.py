"""Called by benchmarks/cuts, as the first process of its own namespaces."""

import os
import random
import shutil
import socket
import statistics
import sys
import tempfile
import time
from pathlib import Path

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from rivals import CHOSEN, NETWORKS, NODES, Pacemaker, Systole, compared, run, running, switch, until  # noqa: E402

ADDRESS = "10.98.0.50"
LIMIT = 120
CALM = 4
# Five JVMs that start on shared cores pause, and fast failure detection tolerates such pauses for two minutes.
WARMUP = int(os.environ.get("WARMUP", "135"))
AGENTS = "/usr/lib/ocf/resource.d"
SWITCHES = tempfile.mkdtemp(dir=os.environ["disk"])  # a file for each node says whether it has power
DEVICE = """<primitive id="power-%s" class="stonith" type="fence_dummy"><instance_attributes id="power-%s-a">
<nvpair id="power-%s-s" name="status_file" value="%s/%s"/><nvpair id="power-%s-h" name="pcmk_host_list" value="%s"/>
<nvpair id="power-%s-c" name="pcmk_host_check" value="static-list"/></instance_attributes></primitive>"""
CIB = """<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.0" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config><cluster_property_set id="o"><nvpair id="o-a" name="stonith-action" value="off"/>
</cluster_property_set></crm_config><nodes/><resources>%s<group id="web"><meta_attributes id="web-m">
<nvpair id="web-t" name="migration-threshold" value="INFINITY"/></meta_attributes><primitive id="address" class="ocf"
provider="heartbeat" type="IPaddr2"><instance_attributes id="address-a"><nvpair id="address-i" name="ip" value="%s"/>
<nvpair id="address-n" name="cidr_netmask" value="24"/></instance_attributes><operations><op id="address-m"
name="monitor" interval="10s" timeout="20s"/></operations></primitive><primitive id="server" class="ocf"
provider="bench" type="listener"><operations><op id="server-m" name="monitor" interval="1s" timeout="20s"/>
</operations></primitive></group></resources><constraints/></configuration><status/></cib>""" % (
    "".join(DEVICE % ((n,) * 3 + (SWITCHES, n) + (n,) * 3) for n in NODES), ADDRESS)


class Baseline(Systole):
    """Another version of Systole, in place of Pacemaker."""

    name = "Baseline"
    home = os.environ.get("BASELINE", "")
    tools = Systole.tools.replace(Systole.home, home)


class TunedPacemaker(Pacemaker):
    """Declares a node lost after half a second, as fast failure detection does: token, then 1.2 times that."""

    name = "Tuned"
    totem = f"token: {int(os.environ.get('TOKEN', '230'))}\ntoken_coefficient: 0"


def answer():
    """Node and process that answer on the group's address; nothing if none does."""
    try:
        with socket.create_connection((ADDRESS, 7000), 0.05) as client:
            return client.recv(100).decode().split()
    except OSError:
        return []


def silence(nodes, blow, delay=None):
    """Seconds from the last answer of the daemon that runs to the first of another, asked a hundred times a second."""
    time.sleep(delay or CALM + random.random())  # after the first monitors, and anywhere between two
    heard = {}

    def ask():
        said = tuple(answer())
        if said:
            heard[said] = time.monotonic()
        return len(heard)

    until("the daemon answers", ask, nodes, LIMIT)
    (name, process), = heard
    blow(next(node for node in nodes if node.name == name), process)
    until("another daemon answers", lambda: ask() == 2, nodes, LIMIT, 0.01)
    return max(heard.values()) - min(heard.values())


def measure(cluster, cib=CIB, move="--ban --node {}"):
    for name in NODES:
        Path(SWITCHES, name).write_text("on")
    with running(cluster, cib) as nodes:
        def cut(node, _):
            nodes.remove(node)
            node.end()

        until(cluster.name + " runs the group", answer, nodes, LIMIT, 0.02)
        found = {"cold start, s": time.monotonic() - nodes[0].begun}
        time.sleep(CALM)
        if len(NETWORKS) > 1:
            wait = WARMUP if cluster.name == "Systole" else CALM
            found = {"power cut, s": silence(nodes, cut, wait + random.random())}
            print(f"{cluster.name:10} power cut, s {found['power cut, s']:.2f}", flush=True)
            return found
        # A kill waits for the next monitor. Chance would hide a small difference, so versions get evenly spread kills.
        delays = (1.1, 1.3, 1.5, 1.7, 1.9) if Baseline.home else ()
        kills = [silence(nodes, lambda node, pid: node.start("kill -9 " + pid), delay) for delay in (None, *delays)]
        found["killed service, s"] = statistics.mean(kills[1:] or kills)
        found["planned move, s"] = silence(
            nodes, lambda node, _: node.start(cluster.tools + "crm_resource -r web " + move.format(node.name)))
        found["power cut, s"] = silence(nodes, cut)
        print("%-10s %s" % (cluster.name, "   ".join("%s %.2f" % pair for pair in found.items())), flush=True)
        return found


def measure_pair(cluster: type) -> dict[str, float]:
    """Cuts each of two nodes. Against a fence race, Pacemaker gets the head start that Systole gives node1."""
    delay = '<nvpair id="delay" name="pcmk_delay_base" value="10s"/>'
    cib = CIB.replace('<nvpair id="power-node1-s"', delay + '<nvpair id="power-node1-s"')
    found: dict[str, float] = {}
    for first, second in (("node1", "node2"), ("node2", "node1")):
        home = f'<constraints><rsc_location id="home" rsc="web" node="{first}" score="100"/></constraints>'
        found |= measure(cluster, cib.replace("<constraints/>", home), "--move --node " + second)
        found[f"power cut of {second}, s"] = found.pop("power cut, s")
    return found


def measure_round(cluster: type) -> dict[str, float]:
    """An earlier release can hang at a cold start, which must not cost the rounds so far."""
    scenario = measure_pair if len(NODES) == 2 else measure
    try:
        return scenario(cluster)
    except SystemExit as failure:
        if cluster is not Baseline:
            raise
        print(f"{failure}; repeating its round once", flush=True)
        return scenario(cluster)


switch()
run("ip", "address", "add", "10.98.0.100/24", "dev", "switch")
agents = Path(shutil.copytree(AGENTS, os.environ["disk"] + "/agents", symlinks=True))
(agents / "bench").mkdir()
shutil.copy("benchmarks/listener", agents / "bench")
run("mount", "--bind", agents, AGENTS)
clusters = [Systole, Baseline] if Baseline.home else CHOSEN
if len(NETWORKS) > 1 and Pacemaker in clusters:
    clusters = [*clusters, TunedPacemaker]
rounds = [{cluster: measure_round(cluster) for cluster in clusters} for _ in range(int((sys.argv + ["5"])[1]))]
print("medians of %d" % len(rounds))
medians = {c: {what: statistics.median(r[c][what] for r in rounds) for what in rounds[0][c]} for c in clusters}
for rival in clusters[1:] or clusters:
    compared({cluster: medians[cluster] for cluster in (clusters[0], rival)})
