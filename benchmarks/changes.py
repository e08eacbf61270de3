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
# The CPU seconds that it stands for, and its frames.
Sample = tuple[float, list[str]]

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
# A sample belongs to the first kind that has one of its frames. No client is connected, apart from "systole wait".
VIEWS_AND_CHECKS = {
    "JMX": ("org.systole.management.",),
    "metrics": ("org.systole.metrics.",),
    "console": ("org.systole.web.",),
    "systole wait": ("org.systole.core.command.procedure.CompletionWait", "org.systole.core.node.rpc.PendingActions"),
    "failover check": ("org.systole.core.node.validation.TargetCheck",),
    "forecast": ("org.systole.core.node.health.ForecastMonitor",),
    "alerts": ("org.systole.core.node.alert.",),
    "status exchange": ("org.systole.core.node.health.",),
    "change signal": ("org.systole.core.node.snapshot.ChangeSignal",),
}
STARTED = 600


class SystoleWithAgent(Systole):
    @classmethod
    def begin(cls, nodes: list[Node], cib: str) -> None:
        for node in nodes:
            node.sh("mount -t tmpfs -o mode=755 own {0}; mkdir {0}/benchmark".format("/usr/lib/ocf/resource.d"))
            agent = Path("/proc/%d/root/usr/lib/ocf/resource.d/benchmark/File" % node.pid)
            agent.write_text(AGENT)
            agent.chmod(0o755)
        super().begin(nodes, cib)


class SystoleWithOwnTmp(Systole):
    """jcmd finds a JVM by a socket in /tmp that is named after its process ID, which can be the same on each node."""

    @classmethod
    def begin(cls, nodes: list[Node], cib: str) -> None:
        if Path(cls.home).resolve().is_relative_to("/tmp"):
            sys.exit("the nodes cannot see %s, because each has its own /tmp; move it" % cls.home)
        for node in nodes:
            node.sh("mount -t tmpfs -o mode=1777 own /tmp")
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
    recorded = sorted(report["data"]["outages"], key=lambda outage: int(outage["began_ms"]))[-len(commands):]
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


def chained_units(count: int) -> str:
    """Units of a clone, three groups of three and two primitives, ordered in chains of five. The agent is built in."""

    def primitive(name: str) -> str:
        return ("<primitive id='{0}' class='ocf' provider='external' type='PVFS2-notify'><operations>"
                "<op id='{0}-m' name='monitor' interval='60s' timeout='20s'/></operations></primitive>").format(name)

    resources, constraints = [], []
    for unit in range(count // 12):
        resources.append(f"<clone id='c{unit}'>{primitive(f'c{unit}-p')}</clone>")
        resources += [primitive(f"p{unit}-{number}") for number in range(2)]
        for group in (f"g{unit}-{number}" for number in range(3)):
            resources.append(f"<group id='{group}'>{''.join(primitive(f'{group}-{m}') for m in range(3))}</group>")
            constraints.append(f"<rsc_order id='{group}-o' first='c{unit}' then='{group}'/>")
        constraints.append(f"<rsc_colocation id='p{unit}-c' rsc='p{unit}-0' with-rsc='g{unit}-0' score='INFINITY'/>")
        if unit % 5:
            constraints.append(f"<rsc_order id='u{unit}-o' first='g{unit - 1}-0' then='g{unit}-0'/>")
    return "<configuration><resources>%s</resources><constraints>%s</constraints></configuration>" % (
        "".join(resources), "".join(constraints))


def flight_recorder(node: Node, command: str) -> None:
    node.sh("jcmd $(pgrep -o -x java) " + command)


def cpu_samples(node: Node) -> list[Sample]:
    text = node.sh("jfr print --events jdk.CPUTimeSample --stack-depth 512 /run/start.jfr")
    samples = []
    for event in text.split("jdk.CPUTimeSample {")[1:]:
        number, unit = re.findall(r"samplingPeriod = ([\d.]+) (ms|s)", event)[0]
        seconds = float(number) / (1000 if unit == "ms" else 1)
        samples.append((seconds, re.findall(r"^    (\S+)\(", event, re.MULTILINE)))
    return samples


def kind_of(frames: list[str]) -> str:
    kinds = (kind for kind, prefixes in VIEWS_AND_CHECKS.items() if any(f.startswith(prefixes) for f in frames))
    return next(kinds, "other")


def measure_start(nodes: list[Node]) -> list[Sample]:
    """The CPU samples of the Java threads of all nodes, from the change until "systole wait" returns."""
    until("the metrics", lambda: all("Serving metrics" in n.sh("cat /var/log/cluster.log") for n in nodes),
          nodes, pause=1)
    for node in nodes:
        flight_recorder(node, "JFR.configure stackdepth=512")
        flight_recorder(node, "JFR.start name=start settings=none +jdk.CPUTimeSample#enabled=true"
                              " +jdk.CPUTimeSample#throttle=10ms +jdk.CPUTimeSample#stackTrace=true")
    client = follower(nodes)
    Path("/proc/%d/root/run/start.xml" % client.pid).write_text(chained_units(STARTED))
    # The command ends with a review of the change, which can take as long as the start.
    change = client.start(Systole.tools + "cibadmin --modify --allow-create --timeout 600 -x /run/start.xml")
    until("the change", lambda: "<clone" in client.sh("cat /run/systole/var/cib.xml"), nodes, pause=0.5)
    client.sh(Systole.tools + "systole wait --timeout 600")
    output = change.communicate()[0]
    if change.returncode:
        sys.exit("cibadmin failed:\n" + output)
    for node in nodes:
        flight_recorder(node, "JFR.stop name=start filename=/run/start.jfr")
    if "Stopped" in client.sh(Systole.tools + "crm_mon -1 -r"):
        sys.exit("not all resources have started")
    return [sample for node in nodes for sample in cpu_samples(node)]


def print_share(samples: list[Sample]) -> None:
    rows = dict.fromkeys([*VIEWS_AND_CHECKS, "other"], 0.0)
    for seconds, frames in samples:
        rows[kind_of(frames)] += seconds
    total = sum(rows.values())
    print("%-44s%10s%10s" % ("start of %d resources" % STARTED, "CPU s", "share"))
    for name, seconds in {**rows, "views and checks": total - rows["other"]}.items():
        print("%-44s%10.2f%8.1f %%" % (name, seconds, 100 * seconds / total), flush=True)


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
    parts = sys.argv[1:] or ["one", "dry-run", "start"]
    if "one" in parts:
        compare(measure_changes, 20, 2000)
    if "dry-run" in parts:
        compare(measure_dry_run, 900, 9000)
    if "start" in parts:
        with running(SystoleWithOwnTmp, EMPTY) as cluster:
            print_share(measure_start(cluster))
