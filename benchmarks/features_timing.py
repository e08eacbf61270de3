"""Measures one row of benchmarks/features."""

import contextlib
import os
import resource
import statistics
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from rivals import TICKS, Node

CALLS = 3
REPEAT_CPU_SECONDS = 0.4
LIMIT_SECONDS = int(os.environ.get("ROW_LIMIT", "20"))
QUIET_SECONDS = 0.07  # longer than the pause between two plans
QUIET_SHARE = 0.2
LARGEST_IDLE_SHARE = 0.1  # of a core; more is work that will end, such as the JIT compiler's
TIMED_OUT = 124


class Cost(NamedTuple):
    """In seconds. A call that was ended at the limit would have cost more."""

    cpu: float
    wall: float
    cut_short: bool = False


class RowFailure(Exception):
    pass


# Returns false if it was ended at the limit.
Call = Callable[[], bool]


def cpu_seconds() -> float:
    """Of all other processes in the benchmark's namespace, also those that have ended: clients, nodes and agents.

    `Node.seconds` counts in ticks of 10 ms, which is more than many rows take.
    """
    ended = resource.getrusage(resource.RUSAGE_CHILDREN)
    total = ended.ru_utime + ended.ru_stime
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        if pid != os.getpid():
            with contextlib.suppress(OSError):  # it has ended, and its parent has its time
                children = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[13:15]
                process_clock = ~pid << 3 | 2  # what clock_getcpuclockid(3) returns
                total += time.clock_gettime(process_clock) + sum(map(int, children)) / TICKS
    return total


def await_quiet() -> None:
    """Returns when the nodes have done what follows from a change, such as a plan."""
    end = time.monotonic() + LIMIT_SECONDS
    while time.monotonic() < end:
        before = cpu_seconds()
        time.sleep(QUIET_SECONDS)
        if cpu_seconds() - before < QUIET_SHARE * QUIET_SECONDS:
            return


class Stopwatch:
    """Subtracts what the nodes that now run use when they are idle."""

    def __init__(self) -> None:
        await_quiet()
        self.idle_share = min(LARGEST_IDLE_SHARE, *(self._share() for _ in range(3)))

    @staticmethod
    def _share() -> float:
        before, begun = cpu_seconds(), time.monotonic()
        time.sleep(0.3)
        return (cpu_seconds() - before) / (time.monotonic() - begun)

    def _measure(self, call: Call, settle: bool) -> Cost:
        before, begun = cpu_seconds(), time.monotonic()
        finished = call()
        wall = time.monotonic() - begun
        if settle:
            await_quiet()
        idle = self.idle_share * (time.monotonic() - begun)
        return Cost(max(0.0, cpu_seconds() - before - idle), wall, not finished)

    def once(self, call: Call) -> Cost:
        return self._measure(call, settle=False)

    def change(self, call: Call) -> Cost:
        """The CPU time includes the work that follows the response."""
        return self._measure(call, settle=True)

    def query(self, call: Call) -> Cost:
        """The median of a few calls, or the only call of a slow row."""
        costs = [self.once(call)]
        while len(costs) < CALLS and not costs[-1].cut_short and sum(cost.cpu for cost in costs) < REPEAT_CPU_SECONDS:
            costs.append(self.once(call))
        return Cost(statistics.median_low(cost.cpu for cost in costs),
                    statistics.median_low(cost.wall for cost in costs), costs[-1].cut_short)


def shell_call(node: Node, prelude: str, row: str, accepted: tuple[int, ...] = (0,)) -> Call:
    def call() -> bool:
        begun = time.monotonic()
        process = node.start(f"{prelude}; exec timeout {LIMIT_SECONDS} {row}")
        output = process.communicate()[0]
        if process.returncode == TIMED_OUT and time.monotonic() - begun >= LIMIT_SECONDS:
            return False
        if process.returncode not in accepted:
            raise RowFailure(f"exit code {process.returncode}: {' '.join(output.split())[-300:]}")
        return True
    return call
