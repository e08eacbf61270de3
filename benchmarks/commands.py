"""Called by benchmarks/commands, as the first process of its own namespaces; calls itself inside a node as the client."""

import base64
import http.client
import itertools
import json
import os
import re
import socket
import statistics
import struct
import subprocess
import sys
import time
from pathlib import Path

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from rivals import BASE, CHOSEN, EMPTY, Systole, compared, configure, running, switch  # noqa: E402

CALLS = 40
SECONDS = 5
CALL, READ, CONTENT, EXIT = 0, 3, 5, 8  # kinds of frames on the control socket
VALUES = itertools.count(1)
OPTION = ["crm_attribute", "-n", "counter"]
ATTRIBUTE = ["crm_attribute", "-N", "node1", "-l", "reboot", "-n", "counter"]


def by_command(words):
    return subprocess.run(words, check=True, capture_output=True, text=True).stdout


def by_socket(words):
    with socket.socket(socket.AF_UNIX) as node:
        node.connect(BASE + "/run/control.sock")
        call = b"\1" + b"".join(struct.pack(">I", len(w)) + w.encode() for w in words)
        node.sendall(struct.pack(">BI", CALL, len(call)) + call)
        answer = node.makefile("rb")
        kind = CALL
        while kind != EXIT:
            kind, length = struct.unpack(">BI", answer.read(5))
            content = answer.read(length)
            if kind == READ:  # the caller's environment
                node.sendall(struct.pack(">BI", CONTENT, 0))
        assert not any(content), "%s ended with %r" % (words, content)


def jolokia():
    node = http.client.HTTPConnection("127.0.0.1", 8778)
    login = b"admin:" + Path(BASE, "var/admin.password").read_bytes().strip()
    headers = {"Authorization": b"Basic " + base64.b64encode(login), "Content-Type": "application/json"}

    def ask(words):
        order = {"type": "exec", "mbean": "org.systole:type=Cluster", "operation": "run", "arguments": [words]}
        node.request("POST", "/jolokia/", json.dumps(order).encode(), headers)
        answer = json.load(node.getresponse())
        assert answer["status"] == 200, answer
    return ask


def milliseconds(words):
    took = []
    for _ in range(CALLS):
        begun = time.perf_counter()
        by_command(words)
        took.append(1000 * (time.perf_counter() - begun))
    return statistics.median(took)


def rate(ask, words):
    """Each change waits for its answer, and the last one is read back."""
    begun, count = time.monotonic(), 0
    while time.monotonic() - begun < SECONDS:
        value = str(next(VALUES))
        ask(words + ["-v", value])
        count += 1
    while by_command(words + ["-G", "-q"]).strip() != value:
        assert time.monotonic() - begun < SECONDS + 60, "the last change does not show"
    return count / (time.monotonic() - begun)


def client(name):
    socket.setdefaulttimeout(60)
    found = {
        "crm_attribute -G, ms": milliseconds(["crm_attribute", "-n", "stonith-enabled", "-G", "-q"]),
        "crm_mon -1, ms": milliseconds(["crm_mon", "-1"]),
    }
    ways = {"crm_attribute": by_command}
    if name == Systole.name:
        ways.update({"the socket": by_socket, "Jolokia": jolokia()})
    for way, ask in ways.items():
        found["changes of the configuration a second, by " + way] = rate(ask, OPTION)
        found["changes of the status a second, by " + way] = rate(ask, ATTRIBUTE)
    print(json.dumps(found))


def measure(cluster, count):
    with running(cluster, EMPTY) as nodes:
        configure(cluster, nodes, count)
        time.sleep(10)  # the first monitors, and what a node opens once it is calm
        coordinator = re.search(r"Current DC: (\S+)", nodes[0].sh(cluster.tools + "crm_mon -1"))[1]
        asked = next(node for node in nodes if node.name != coordinator)
        return json.loads(asked.sh("%s%s -BIS %s client %s" % (
            cluster.tools, sys.executable, os.path.abspath(__file__), cluster.name)))


if sys.argv[1:2] == ["client"]:
    client(sys.argv[2])
else:
    switch()
    compared({cluster: measure(cluster, int((sys.argv + ["12"])[1])) for cluster in CHOSEN})
