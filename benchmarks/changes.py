"""Called by benchmarks/changes, as the first process of its own namespaces."""

import itertools
import json
import os
import re
import statistics
import sys
import time
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from rivals import EMPTY, Node, Systole, running, switch, until  # noqa: E402

Figures = dict[str, float]

# It does so little that 6000 probes take seconds.
AGENT = """#!/bin/sh
state=/run/resource-agents/$OCF_RESOURCE_INSTANCE.state
case $OCF_RESOURCE_INSTANCE:$1 in r3:start | r3:stop) date +%s.%N >> /run/transitions ;; esac
case $1 in
start) : > "$state" ;;
stop) rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7 ;;
meta-data) echo '<resource-agent name="File"><version>1.0</version><parameters><parameter name="note">
    <content type="string"/></parameter></parameters><actions><action name="monitor" timeout="20s" interval="1h"/>
    </actions></resource-agent>' ;;
esac
"""
# No monitor is due while the changes are measured.
RESOURCE = """  - primitive: r%d
    agent: ocf:benchmark:File
    parameters: {note: initial}
    operations:
      - {name: monitor, interval: 1h}
"""
CHANGES = {
    "a cluster option": "crm_attribute -n counter -v %d",
    "a meta attribute": "crm_resource -r r7 --meta -p counter -v %d",
    "a parameter, beside a clone": "systole resource update r7 note=%d",
    "a new resource": "systole resource create new%d ocf:benchmark:File",
    "a cluster option, with --wait": "systole property set batch-limit=%d --wait",
}
WARMUP = 10
CALLS = 20
VALUES = itertools.count(1000)


class SystoleWithAgent(Systole):
    @classmethod
    def begin(cls, nodes: list[Node], cib: str) -> None:
        for node in nodes:
            node.sh("mount -t tmpfs -o mode=755 own {0}; mkdir {0}/benchmark".format("/usr/lib/ocf/resource.d"))
            agent = Path("/proc/%d/root/usr/lib/ocf/resource.d/benchmark/File" % node.pid)
            agent.write_text(AGENT)
            agent.chmod(0o755)
        super().begin(nodes, cib)


def cpu_seconds(nodes: list[Node]) -> float:
    return sum(node.seconds() for node in nodes)


def follower(nodes: list[Node]) -> Node:
    coordinator = re.findall(r"Current DC: (\S+)", nodes[0].sh(Systole.tools + "crm_mon -1"))[0]
    return next(node for node in nodes if node.name != coordinator)


def write_resources(node: Node, count: int) -> str:
    text = "resources:\n" + "".join(RESOURCE % number for number in range(count))
    Path("/proc/%d/root/run/resources.yaml" % node.pid).write_text(text)
    return "/run/resources.yaml"


def time_calls(node: Node, command: str, count: int) -> list[float]:
    """Seconds for each call. They are timed inside the node, because entering it takes time too."""
    calls = "".join("%s%s > /dev/null; date +%%s.%%N\n" % (Systole.tools, command % next(VALUES)) for _ in range(count))
    output = node.sh("set -e; date +%s.%N\n" + calls)
    times = [float(line) for line in re.findall(r"^\d+\.\d+$", output, re.MULTILINE)]
    return [end - start for start, end in itertools.pairwise(times)]


def outages(nodes: list[Node], commands: list[str]) -> tuple[float, float]:
    """The median outage of r3 in ms: from the agent's stop to its start, and as the cluster has recorded it."""
    client = follower(nodes)
    for node in nodes:
        node.sh(": > /run/transitions")
    for command in commands:
        client.sh(Systole.tools + command + " --wait")
    times = sorted(float(line) for node in nodes for line in node.sh("cat /run/transitions").split())
    if len(times) != 2 * len(commands):
        sys.exit("%d commands caused %d stops and starts" % (len(commands), len(times)))
    report = json.loads(client.sh(Systole.tools + "systole availability r3 --output-as=json"))
    recorded = sorted(report["data"]["outages"], key=lambda outage: outage["began_ms"])[-len(commands):]
    return (1000 * statistics.median(start - stop for stop, start in zip(times[::2], times[1::2])),
            statistics.median(outage["duration_ms"] for outage in recorded))


def measure_restart(nodes: list[Node]) -> Figures:
    home = nodes[0].sh(Systole.tools + "crm_resource -r r3 --locate -Q").strip()
    other = next(node.name for node in nodes if node.name != home)
    move, recorded_move = outages(nodes, ["systole move r3 " + other, "systole move r3 " + home] * 3)
    restart, recorded_restart = outages(nodes, ["systole resource restart r3"] * 6)
    return {
        "outage of a move, ms": move,
        "outage of a restart, ms": restart,
        "outage of a restart, against a move": restart / move,
        "recorded outage of a move, ms": recorded_move,
        "recorded outage of a restart, ms": recorded_restart,
    }


def measure_changes(nodes: list[Node], count: int) -> Figures:
    client = follower(nodes)
    client.sh(Systole.tools + "systole apply --timeout 600 -f " + write_resources(client, count))
    until("%d resources" % count, lambda: sum(node.running() for node in nodes) == count, nodes)
    client.sh(Systole.tools + "systole resource create shared ocf:benchmark:File")
    client.sh(Systole.tools + "systole clone create shared --wait")
    figures = {}
    for name, command in CHANGES.items():
        time_calls(client, command, WARMUP)
        before = cpu_seconds(nodes)
        figures[name + ", ms"] = 1000 * statistics.median(time_calls(client, command, CALLS))
        client.sh(Systole.tools + "systole wait")
        figures[name + ", CPU ms"] = 1000 * (cpu_seconds(nodes) - before) / CALLS
    return figures | measure_restart(nodes)


def measure_dry_run(nodes: list[Node], count: int) -> Figures:
    client = follower(nodes)
    command = "systole apply --dry-run --timeout 600 -f " + write_resources(client, count)
    seconds, cpu = [], []
    for _ in range(3):
        before, begun = cpu_seconds(nodes), time.monotonic()
        output = client.sh(Systole.tools + command)
        seconds.append(time.monotonic() - begun)
        cpu.append(cpu_seconds(nodes) - before)
        if "r%d" % (count - 1) not in output:
            sys.exit("the dry run does not name the last resource:\n" + output[-2000:])
    return {"apply --dry-run, s": statistics.median(seconds), "apply --dry-run, CPU s": statistics.median(cpu)}


def compare(measure: Callable[[list[Node], int], Figures], small: int, large: int) -> None:
    """Each size gets a new cluster."""
    figures = {}
    for count in (small, large):
        with running(SystoleWithAgent, EMPTY) as nodes:
            figures[count] = measure(nodes, count)
    print("%-44s%10d%10d     ratio" % ("resources", small, large))
    for name, figure in figures[small].items():
        print("%-44s%10.2f%10.2f%10.2f" % (name, figure, figures[large][name], figures[large][name] / figure))
    print("load:", Path("/proc/loadavg").read_text().strip(), flush=True)


if __name__ == "__main__":
    switch()
    if sys.argv[1:] != ["dry-run"]:
        compare(measure_changes, 20, 2000)
    if sys.argv[1:] != ["one"]:
        compare(measure_dry_run, 900, 9000)
