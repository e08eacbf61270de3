"""Called by benchmarks/scale, as the first process of its own namespaces."""

import os
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from rivals import CHOSEN, EMPTY, NODES, compared, configure, running, switch  # noqa: E402

IDLE = 30
WARMUP = int(os.environ.get("WARMUP", "0"))


def seconds(nodes):
    return sum(node.seconds() for node in nodes)


def measure(cluster, count):
    with running(cluster, EMPTY) as nodes:
        found = {"all nodes online after, s": time.monotonic() - nodes[0].begun}
        found["processor time for that, s"] = before = seconds(nodes)
        found["all resources started after, s"] = configure(cluster, nodes, count)
        found["processor time for these, s"] = seconds(nodes) - before
        # The first monitors, and what a node opens once it is calm. Only Systole has a JIT compiler to warm up.
        time.sleep(max(15, 1.5 * len(nodes), WARMUP if cluster.name.lower() == "systole" else 0))
        before, begun = seconds(nodes), time.monotonic()
        time.sleep(IDLE)
        found["an idle node, % of a core"] = 100 * (seconds(nodes) - before) / (time.monotonic() - begun) / len(nodes)
        found["its memory (PSS), MiB"] = sum(node.memory_mib() for node in nodes) / len(nodes)
        left = sum(node.running() for node in nodes)
        if left != count:
            sys.exit("%s: %d of %d resources run in the end" % (cluster.name, left, count))
        return found


switch()
for count in map(int, sys.argv[1:] or ("0", "30", "100", "300", "1000")):
    print("%d nodes, %d resources" % (len(NODES), count), flush=True)
    compared({cluster: measure(cluster, count) for cluster in CHOSEN})
