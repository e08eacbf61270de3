"""Nodes in namespaces of their own on one switch, of Systole or of Pacemaker: what benchmarks compare."""

import contextlib
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

NODES = {"node%d" % n: "10.98.0.%d" % n for n in range(1, 1 + int(os.environ.get("NODES", "3")))}
NETWORKS = range(int(os.environ.get("NETWORKS", "1")))
LIMIT = 900
BASE = "/run/systole"
EMPTY = """<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.0" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>"""
TICKS = os.sysconf("SC_CLK_TCK")
COROSYNC = """totem {
version: 2
cluster_name: scale
transport: knet
%s
}
nodelist {
%s
}
quorum {
provider: corosync_votequorum
two_node: %d
}
logging {
to_syslog: no
to_logfile: yes
logfile: /var/log/corosync.log
}
"""


class Node:
    """Namespaces of its own: network, mounts, processes, IPC, name."""

    def __init__(self, name, address):
        self.name = name
        self.holder = subprocess.Popen(
            ["unshare", "-n", "-m", "-p", "-i", "-u", "-f", "--kill-child", "--mount-proc", "sh", "-c",
             "hostname %s; echo ready; while read -r _; do :; done" % name],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.holder.stdout.readline()
        self.pid = int(Path("/proc/%d/task/%d/children" % (self.holder.pid, self.holder.pid)).read_text().split()[0])
        self.ports = [f"{name}-{network}" for network in NETWORKS]
        for network, port in zip(NETWORKS, self.ports):
            run("ip", "link", "add", port, "type", "veth", "peer", "name", f"eth{network}", "netns", str(self.pid))
            run("ip", "link", "set", port, "master", bridge(network), "up")
            self.sh(f"ip link set eth{network} up; ip address add {on_network(address, network)}/24 dev eth{network}")
        self.sh("""ip link set lo up
            for d in /run /dev/shm /var/lib/corosync /var/log /etc/corosync /var/tmp; do
                mkdir -p $d; mount -t tmpfs -o mode=1777 own $d; done
            mkdir -m 755 /run/lock /run/resource-agents""")
        for kept in (BASE, "/var/lib/pacemaker"):  # on a real disk, as what is forced there takes its time
            self.sh("mkdir -p {0}; chmod 755 {1}; mount --bind {1} {0}".format(kept, tempfile.mkdtemp(dir=os.environ["disk"])))
        self.begun = None

    def start(self, command: str) -> subprocess.Popen[str]:
        return subprocess.Popen(["nsenter", "-t", str(self.pid), "-a", "sh", "-c", command],
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def sh(self, command: str) -> str:
        started = self.start(command)
        out = started.communicate()[0]
        if started.returncode:
            sys.exit("%s: %s\n%s" % (self.name, command, out))
        return out

    def running(self) -> int:
        """The agents' own truth: one file for each resource that is started."""
        return sum(1 for f in os.listdir("/proc/%d/root/run/resource-agents" % self.pid) if f.endswith(".state"))

    def process_files(self, name: str) -> Iterator[str]:
        """The text of /proc/PID/NAME for each process of the node."""
        space = os.readlink("/proc/%d/ns/pid" % self.pid)
        for pid in filter(str.isdigit, os.listdir("/proc")):
            try:
                if os.readlink("/proc/%s/ns/pid" % pid) == space:
                    yield Path("/proc", pid, name).read_text()
            except OSError:
                pass  # it ended meanwhile, and whoever waited for it has its time

    def seconds(self) -> float:
        """Processor time of all that lives in the node, and of all that it waited for."""
        return sum(sum(map(int, stat.rsplit(")", 1)[1].split()[11:15])) for stat in self.process_files("stat")) / TICKS

    def memory_mib(self) -> float:
        """The proportional set size of its processes: a shared page is divided among those that map it."""
        sizes = re.findall(r"^Pss: +(\d+) kB", "".join(self.process_files("smaps_rollup")), re.MULTILINE)
        return sum(map(int, sizes)) / 1024

    def end(self):
        # All networks fail at once. They are deleted here, as the kernel is slow with those of a namespace that ends.
        lines = [f"link set {port} down" for port in self.ports] + [f"link delete {port}" for port in self.ports]
        subprocess.run(["ip", "-batch", "-"], input="\n".join(lines), text=True, check=True)
        self.holder.kill()
        self.holder.wait()


class Systole:
    name = "Systole"
    home = os.environ["home"]
    tools = "PATH=%s/bin:$PATH SYSTOLE_BASE=/run/systole " % home

    @classmethod
    def begin(cls, nodes: list[Node], cib: str) -> None:
        words = " ".join("%s=%s" % pair for pair in NODES.items())
        for node in nodes:
            node.sh(cls.tools + "systole configure /run/systole --unicast 0123456789abcdef0123456789abcdef01234567 " + words)
            Path("/proc/%d/root/run/systole/cib.xml" % node.pid).write_text(cib)
            if len(NETWORKS) > 1:
                cls.use_all_networks(Path(f"/proc/{node.pid}/root/run/systole/ha.cf"))
        for node in nodes:
            node.begun = time.monotonic()
            node.sh(cls.tools + "setsid systole node --base /run/systole > /var/log/cluster.log 2>&1 < /dev/null &")

    @staticmethod
    def use_all_networks(settings: Path) -> None:
        """Also turns on fast failure detection."""
        kept = [line for line in settings.read_text("utf-8").splitlines() if not line.startswith("ucast ")]
        links = [f"ucast eth{n} {on_network(address, n)}" for n in NETWORKS for address in NODES.values()]
        settings.write_text("\n".join([*kept, *links, "physical\n"]), "utf-8")


class Pacemaker:
    name = "Pacemaker"
    tools = ""
    totem = ""

    @classmethod
    def begin(cls, nodes, cib):
        listed = "\n".join("node {\n%sname: %s\nnodeid: %s\n}" % (
            "".join(f"ring{n}_addr: {on_network(address, n)}\n" for n in NETWORKS), name, name[4:])
            for name, address in NODES.items())
        settings = COROSYNC % (cls.totem, listed, len(NODES) == 2)
        for node in nodes:
            Path("/proc/%d/root/etc/corosync/corosync.conf" % node.pid).write_text(settings)
            node.begun = time.monotonic()
            node.sh("""install -d -o hacluster -g haclient -m 750 /run/crm /var/lib/pacemaker/cib \\
                    /var/lib/pacemaker/pengine /var/lib/pacemaker/cores /var/lib/pacemaker/blackbox /var/log/pacemaker
                cat > /var/lib/pacemaker/cib/cib.xml << 'END'\n%s\nEND
                chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml; chmod 600 /var/lib/pacemaker/cib/cib.xml
                corosync > /var/log/cluster.log 2>&1 || exit 1
                PCMK_logfacility=none setsid pacemakerd >> /var/log/cluster.log 2>&1 < /dev/null &""" % cib)


CHOSEN = [c for c in (Systole, Pacemaker) if c.name.lower() in os.environ.get("CLUSTERS", "systole pacemaker").split()]


def run(*words):
    subprocess.run(words, check=True)


def until(what: str, condition: Callable[[], bool], nodes: list[Node], limit: int = LIMIT, pause: float = 0.1) -> float:
    begun = time.monotonic()
    while not condition():
        if time.monotonic() - begun > limit:
            for node in nodes:
                print("--- %s\n%s" % (node.name, node.sh("tail -n 30 /var/log/cluster.log; ps -ef | head -20")), file=sys.stderr)
            sys.exit("%s: not within %d s" % (what, limit))
        time.sleep(pause)
    return time.monotonic() - begun


def online(cluster, node):
    shown = node.start(cluster.tools + "crm_mon -1").communicate()[0]
    listed = re.search(r"Online: \[ ([^]]*) \]", shown)
    return listed is not None and set(listed[1].split()) == set(NODES)


def bridge(network: int) -> str:
    return f"switch{network or ''}"


def on_network(address: str, network: int) -> str:
    """The address that a node has on a network, given its address on the first."""
    return address.replace("10.98.0.", f"10.98.{network}.")


def switch() -> None:
    run("ip", "link", "set", "lo", "up")
    for network in NETWORKS:
        run("ip", "link", "add", bridge(network), "type", "bridge")
        run("ip", "link", "set", bridge(network), "up")


@contextlib.contextmanager
def running(cluster, cib):
    """Nodes that are all online; whoever ends one takes it out of the list."""
    nodes = [Node(name, address) for name, address in NODES.items()]
    try:
        cluster.begin(nodes, cib)
        until(cluster.name + " is online", lambda: online(cluster, nodes[0]), nodes, pause=0.05 * len(nodes))
        yield nodes
    finally:
        for node in nodes:
            if os.environ.get("LOGS"):
                log = node.sh("cat %s/var/log/systole.log /var/log/corosync.log /var/log/pacemaker/* 2> /dev/null; true" % BASE)
                Path(os.environ["LOGS"], "%s-%s.log" % (cluster.name.lower(), node.name)).write_text(log)
        for node in nodes:
            node.end()


def configure(cluster, nodes, count):
    """Configures so many shell agents at once; answers after how many seconds all run."""
    Path("/proc/%d/root/run/resources.xml" % nodes[0].pid).write_text("<resources>%s</resources>" % "".join(
        "<primitive id='r%d' class='ocf' provider='heartbeat' type='Dummy'><operations><op id='r%d-m' name='monitor'"
        " interval='%s' timeout='20s'/></operations></primitive>" % (n, n, os.environ.get("INTERVAL", "10s"))
        for n in range(count)))
    begun = time.monotonic()
    replace = cluster.tools + "cibadmin -R -o resources -x /run/resources.xml"
    nodes[0].sh(" || ".join([replace] * 10))  # dozens of nodes on a few cores may not confirm it in time
    until("%d resources of %s" % (count, cluster.name), lambda: sum(n.running() for n in nodes) == count, nodes)
    return time.monotonic() - begun


def compared(found):
    """Prints each cluster's figures side by side, with the ratio where both have one."""
    print("%-58s%s     ratio" % ("", "".join("%10s" % cluster.name for cluster in found)))
    for what in next(iter(found.values())):
        row = [figures[what] for figures in found.values() if what in figures]
        row += [row[0] / row[1]] if len(row) == 2 and row[1] else []
        print("%-58s%s" % (what, "".join("%10.2f" % figure for figure in row)))
    print("load:", Path("/proc/loadavg").read_text().strip(), flush=True)
