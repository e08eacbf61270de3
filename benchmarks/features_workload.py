"""The configuration of benchmarks/features, its agents, and the files that the rows name."""

import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path
from xml.etree import ElementTree

from rivals import NODES, Node, Systole

AGENTS = "/usr/lib/ocf/resource.d"
# It stands for the simulator's agents, and does so little that thousands of probes take seconds.
AGENT = """#!/bin/sh
state=/run/resource-agents/$OCF_RESOURCE_INSTANCE.state
case $1 in
start | demote | migrate_from)
    : > "$state"
    case $1:$0 in
    start:*/Stateful) crm_master -l reboot -v 10 ;;
    start:*/Ping) attrd_updater -n pingd -U 1 ;;
    esac ;;
promote) echo promoted > "$state" ;;
stop | migrate_to) rm -f "$state" ;;
monitor) [ -e "$state" ] || exit 7; [ ! -s "$state" ] || exit 8 ;;
meta-data) echo '<resource-agent name="'"${0##*/}"'"><version>1.0</version><parameters>
    <parameter name="note"><content type="string"/></parameter>
    <parameter name="password"><content type="string"/></parameter></parameters><actions>'
    for action in start stop monitor promote demote notify migrate_to migrate_from validate-all; do
        echo '<action name="'$action'" timeout="120s"/>'
    done
    echo '</actions></resource-agent>' ;;
esac
"""
# The rows change these, so that they work with every seed.
FIXED = """stonith create power fence_dummy pcmk_host_check=none op monitor interval=1h
property set stonith-enabled=true
resource create web ocf:sim:Service op monitor interval=1h
resource create front ocf:sim:Service op monitor interval=1h meta resource-stickiness=100 --group shop
resource create back ocf:sim:Service op monitor interval=1h meta resource-stickiness=100 --group shop
systole ticket grant site --force
systole attribute set node1 fans=2 --until-reboot
""".splitlines()
FIXED_PRIMITIVES = 3
LONGEST_BATCH = 1000
RULE = """<rsc_location id="past" rsc="web"><rule id="expired" score="1">
<date_expression id="expired-date" operation="lt" end="2020-01-01"/></rule></rsc_location>"""
FILES = {
    "password": "0123456789abcdef0123456789abcdef01234567\n",
    "org.example.cfg": "note=1\n",
    "newer/org.example.cfg": "note=2\n",
    "delete-constraints": "".join(
        f"constraint delete {name}\n" for name in ("location-web-node1", "after", "held", "last")),
}


def install_agents() -> None:
    """Adds the provider sim in this mount namespace, from which the nodes inherit it."""
    copy = Path(shutil.copytree(AGENTS, Path(os.environ["disk"], "agents"), symlinks=True))
    (copy / "sim").mkdir()
    for name in ("Service", "Stateful", "Ping"):
        (copy / "sim" / name).write_text(AGENT)
        (copy / "sim" / name).chmod(0o755)
    subprocess.run(["mount", "--bind", copy, AGENTS], check=True)


def draw(seed: str, sizes: list[int]) -> list[list[str]]:
    """For each size, the lines that lead to it from the previous one."""
    output = subprocess.run(
        ["java", "-XX:TieredStopAtLevel=1", "-cp", os.environ["simulator"],
         "org.systole.simulator.generate.SizedConfiguration", seed, *(str(size - FIXED_PRIMITIVES) for size in sizes)],
        check=True, stdout=subprocess.PIPE, text=True).stdout
    return [part.splitlines() for part in output.strip().split("\n\n")]


class Workload:
    """Configures a running cluster of Systole through one node, and keeps a directory with files for each size."""

    def __init__(self, node: Node, service: str) -> None:
        self.node = node
        self.service = service
        self.directory = Path(os.environ["disk"])
        self.sh("cibadmin --modify -o nodes -X " + shlex.quote("<nodes>%s</nodes>" % "".join(
            f'<node id="{node.get("id")}"><utilization id="{node.get("uname")}-room">'
            f'<nvpair id="{node.get("uname")}-cpu" name="cpu" value="100000"/></utilization></node>'
            for node in ElementTree.fromstring(self.sh("cibadmin -Q -o nodes")))))
        self.configure(FIXED)
        self.sh("cibadmin --create -o constraints -X " + shlex.quote(RULE))

    def sh(self, command: str) -> str:
        return self.node.sh(f"set -e; export {Systole.tools}; cd {self.directory}; {command}")

    def configure(self, lines: list[str]) -> None:
        """Makes few changes of many lines, because each is planned."""
        commands = [line for line in lines if line.startswith("systole ")]
        loads = [line.split() for line in lines if " --utilization " in line]
        batch = [line for line in lines if not line.startswith(("systole ", "crm_resource "))]
        for command in commands:
            self.sh(command)
        for first in range(0, len(batch), LONGEST_BATCH):
            (self.directory / "batch").write_text("\n".join(batch[first:first + LONGEST_BATCH]) + "\n")
            self.sh("systole batch --force --yes --timeout 600 -f batch")
        if loads:
            self._add_utilization({words[2]: words[-1] for words in loads})
        self.sh("systole wait --timeout 600")

    def grow(self, lines: list[str]) -> None:
        """Nothing runs meanwhile, so that the review of each batch does not forecast the loss of each node."""
        self.configure(["property set stop-all-resources=true"])
        self.configure(lines)
        self.configure(["property unset stop-all-resources"])

    def _add_utilization(self, loads: dict[str, str]) -> None:
        resources = ElementTree.fromstring(self.sh("cibadmin -Q -o resources"))
        for primitive in resources.iter("primitive"):
            name = primitive.attrib["id"]
            if name in loads:
                utilization = ElementTree.SubElement(primitive, "utilization", id=name + "-load")
                ElementTree.SubElement(utilization, "nvpair", id=name + "-cpu", name="cpu", value=loads[name])
        ElementTree.ElementTree(resources).write(self.directory / "resources.xml")
        self.sh("cibadmin --replace -o resources --timeout 600 -x resources.xml")

    def export(self, name: str) -> str:
        """Writes the files of the present configuration, and returns the shell commands that precede a row."""
        self.directory = Path(os.environ["disk"], name)
        for part in ("inputs", "newer"):
            (self.directory / part).mkdir(parents=True)
        for file, text in FILES.items():
            (self.directory / file).write_text(text)
        shutil.copy(Path(Systole.home, "examples/pvfs2-fs.conf"), self.directory)
        self.sh("cibadmin -Q > cib.xml; systole config export > cluster.yaml; bzip2 < cib.xml > inputs/pe-input-1.bz2")
        # A change that alters nothing stores no version.
        version = re.findall(r"^ *(\d+\.\d+) ", self.sh("systole config history"), re.MULTILINE)[-2]
        plan = re.findall(r"\S+/pe-\S+", self.sh("systole history plans"))[-1]
        return f"cd {self.directory}; export CIB_shadow_dir=$PWD; SERVICE={self.service} VERSION={version} PLAN={plan}"

    def for_live_pacemaker(self) -> str:
        """The exported configuration without its status, and with Corosync's node IDs."""
        cib = ElementTree.parse(self.directory / "cib.xml").getroot()
        for status in cib.findall("status"):
            status.clear()
        for node in cib.iterfind("configuration/nodes/node"):
            node.set("id", str(1 + list(NODES).index(node.attrib["uname"])))
        for attribute in ("dc-uuid", "have-quorum"):
            cib.attrib.pop(attribute, None)
        return ElementTree.tostring(cib, encoding="unicode")

    def stop_a_fifth(self) -> str:
        """Bans the first resource of some draws, and so stops what depends on it. Returns how many are down."""
        resources = ElementTree.fromstring(self.sh("cibadmin -Q -o resources"))
        primitives = {primitive.attrib["id"] for primitive in resources.iter("primitive")}
        heads = [top.attrib["id"] for top in resources if re.fullmatch(r"u\d+r0(-clone)?", top.attrib["id"])]
        while True:
            status = ElementTree.fromstring(self.sh("crm_mon --output-as=xml"))
            down = primitives - {active.attrib["id"] for active in status.iterfind(".//resource[@active='true']")}
            missing = len(primitives) // 5 - len(down)
            if missing <= len(primitives) // 50 or not heads:
                return f"{len(down)} of {len(primitives)}"
            count = 1 + 2 * missing // 5  # each ban stops two or three, and each batch is expensive
            self.configure([f"constraint location {head} rule score=-INFINITY defined '#uname'"
                            for head in heads[:count]])
            del heads[:count]
