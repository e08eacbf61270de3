"""Called by benchmarks/features with seed, large size and pattern, as the first process of its namespaces."""

import os
import re
import sys
import time
from collections import defaultdict
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import features_rows as rows  # noqa: E402
from changes import follower  # noqa: E402
from features_http import Endpoints  # noqa: E402
from features_report import (  # noqa: E402
    LARGE, PACEMAKER_LARGE, PACEMAKER_SMALL, SMALL, Costs, print_aim, print_coverage, print_ranking)
from features_timing import Call, Cost, RowFailure, Stopwatch, await_quiet, cpu_seconds, shell_call  # noqa: E402
from features_workload import Workload, draw, install_agents  # noqa: E402
from rivals import CHOSEN, EMPTY, Node, Pacemaker, Systole, running, switch, until  # noqa: E402

SMALL_SIZE = 12
WARM_UP, BASELINE = "warm-up", "baseline"
WHY, SIMULATION = "crm_resource --why", "crm_simulate -L -R"
WHY_ON_FILE, SIMULATION_OF_FILE = "crm_resource --why --xml-file cib.xml", "crm_simulate -x cib.xml -R"
STATUS_OF_FILE = "crm_mon -1 --xml-file cib.xml"
DOWN = " (a fifth down)"
# These report their finding in the exit code.
ACCEPTED = {"systole diagnose": (0, 1), "systole status": (0, 1), "crm_rule": (110,)}

Measure = Callable[[Call], Cost]


class Benchmark:
    def __init__(self, pattern: re.Pattern[str]) -> None:
        self.pattern = pattern
        self.costs: dict[str, Costs] = defaultdict(dict)
        self.failures: list[str] = []
        self.begun = time.monotonic()

    def progress(self, text: str) -> None:
        print(f"{time.monotonic() - self.begun:4.0f} s, CPU {cpu_seconds():3.0f} s: {text}", file=sys.stderr)

    def selects(self, name: str, column: str) -> bool:
        has_side = column not in (PACEMAKER_SMALL, PACEMAKER_LARGE) or not re.search(rows.WITHOUT_PACEMAKER, name)
        if column == LARGE and name in rows.NEED_HEALTH:
            return False
        return has_side and self.pattern.search(name) is not None

    def record(self, name: str, column: str, measure: Measure, call: Call) -> None:
        try:
            cost = measure(call)
        except RowFailure as failure:
            self.failures.append(f"FAILED: {name} ({column}): {failure}")
            self.progress(self.failures[-1])
        else:
            if column != WARM_UP and (self.selects(name, column) or name.endswith(DOWN)):
                self.costs[name][column] = cost

    def commands(self, lines: list[str], column: str, measure: Measure, node: Node, prelude: str) -> None:
        for line in lines:
            accepted = next((codes for start, codes in ACCEPTED.items() if line.startswith(start)), (0,))
            self.record(line, column, measure, shell_call(node, prelude, line, accepted))

    def selected(self, lines: list[str], column: str) -> list[str]:
        return [line for line in lines if self.selects(line, column)]

    def live(self, column: str, node: Node, prelude: str) -> None:
        """Times the commands that ask a running cluster."""
        watch = Stopwatch()
        self.commands(self.selected(rows.QUERIES, column), column, watch.query, node, prelude)
        for paragraph in rows.CHANGES:
            if self.selected(paragraph, column):
                self.commands(paragraph, column, watch.change, node, prelude)

    def local(self, column: str, node: Node, prelude: str) -> None:
        lines = rows.LOCAL_WITH_CONFIGURATION + (rows.LOCAL if column in (SMALL, PACEMAKER_SMALL) else [])
        chosen = self.selected(lines, column)
        if any(line.startswith("systole restore") for line in chosen):  # it reads the file of systole backup
            chosen = [line for line in lines if line in chosen or line.startswith("systole backup")]
        self.commands(chosen, column, Stopwatch().query, node, prelude)

    def endpoints(self, column: str, endpoints: Endpoints) -> None:
        watch = Stopwatch()
        for name, call in endpoints.rows().items():
            if self.selects(name, column):
                self.record(name, column, watch.query, call)

    def systole(self, seed: str, large: int) -> tuple[str, dict[str, str]]:
        """Returns the small configuration for Pacemaker, and the prelude of the rows of each size."""
        small_lines, large_lines = draw(seed, [SMALL_SIZE, large])
        tools = f"export {Systole.tools}; "
        preludes = {}
        with running(Systole, EMPTY) as nodes:
            node = follower(nodes)
            workload = Workload(node, re.findall(r"^resource create (\S+)", "\n".join(small_lines), re.MULTILINE)[-1])
            workload.configure(small_lines)
            until("the console's port", lambda: node.sh("ss -Hlnt").count("127.0.0.1") >= 4, nodes, 60, 0.5)
            endpoints = Endpoints(node)
            # Most changes share their code with these, and the first call of a query is rarely its median.
            self.commands(rows.CHANGES[0], WARM_UP, Stopwatch().once, node, tools + workload.export(WARM_UP))
            for column in (SMALL, LARGE):
                if column == LARGE:
                    self.progress(f"starting {large} resources")
                    workload.grow(large_lines)
                self.progress(f"Systole, {column}")
                preludes[column] = workload.export(column)
                if column == SMALL:
                    cib = workload.for_live_pacemaker()
                self.live(column, node, tools + preludes[column])
                self.local(column, node, tools + preludes[column])
                self.endpoints(column, endpoints)
            self.baseline(node, preludes[SMALL])
            self.outage(workload, tools)
        return cib, preludes

    def baseline(self, node: Node, prelude: str) -> None:
        if os.environ.get("BASELINE") and self.selects(SIMULATION_OF_FILE, BASELINE):
            tools = f"export PATH={os.environ['BASELINE']}/bin:$PATH; "
            self.commands([SIMULATION_OF_FILE], BASELINE, Stopwatch().query, node, tools + prelude)

    def outage(self, workload: Workload, tools: str) -> None:
        if any(self.selects(name + DOWN, LARGE) for name in (WHY, WHY_ON_FILE)):
            self.progress(workload.stop_a_fifth() + " resources are down")
            prelude = tools + workload.export("down")
            watch = Stopwatch()
            for line in (SIMULATION_OF_FILE, WHY_ON_FILE, SIMULATION, WHY):
                self.record(line + DOWN, LARGE, watch.query, shell_call(workload.node, prelude, line))

    def pacemaker(self, cib: str, preludes: dict[str, str]) -> None:
        self.progress("Pacemaker")
        with running(Pacemaker, cib) as nodes:
            node = nodes[-1]
            node.sh("crm_ticket --ticket site --grant --force && attrd_updater -N node1 -n fans -U 2"
                    " && crm_resource --wait --timeout 120")
            await_quiet()
            self.live(PACEMAKER_SMALL, node, preludes[SMALL])
            self.local(PACEMAKER_SMALL, node, preludes[SMALL])
            self.local(PACEMAKER_LARGE, node, preludes[LARGE])
            on_file = [line for line in self.selected(rows.QUERIES, PACEMAKER_LARGE) if re.match(rows.ON_FILE, line)]
            self.commands(on_file, PACEMAKER_LARGE, Stopwatch().query, node,
                          preludes[LARGE] + "; export CIB_file=cib.xml")

    def report(self, large: int) -> None:
        print("\nEach cell is CPU time/wall time in ms. CPU time is that of the client and of all nodes, less their"
              "\nidle rate. With the large size, Pacemaker reads a file. A gap is a ratio to at least 20 ms.")
        print_ranking("All rows", self.costs, len(self.costs))
        print_ranking("The five worst rows", self.costs, 5)
        print()
        for why, simulation in ((WHY, SIMULATION), (WHY_ON_FILE, SIMULATION_OF_FILE)):
            print_aim(f"{why} with a fifth of the resources down, against one simulation",
                      self.costs[why + DOWN].get(LARGE), self.costs[simulation + DOWN].get(LARGE), 1.5)
        status, simulation_costs = self.costs[STATUS_OF_FILE], self.costs[SIMULATION_OF_FILE]
        print_aim(f"crm_mon of a file with {large} resources, against Pacemaker",
                  status.get(LARGE), status.get(PACEMAKER_LARGE), 3)
        print_aim("crm_simulate of a small file, against BASELINE",
                  simulation_costs.get(SMALL), simulation_costs.get(BASELINE), 0.5)


def main(seed: str, large: int, pattern: str) -> int:
    try:
        benchmark = Benchmark(re.compile(pattern))
    except re.error as error:
        print(f"features: '{pattern}' is not a regular expression: {error}", file=sys.stderr)
        return 64
    print(f"Seed {seed}, with {SMALL_SIZE} and {large} resources", flush=True)
    commands = [*rows.QUERIES, *sum(rows.CHANGES, []), *rows.LOCAL_WITH_CONFIGURATION, *rows.LOCAL]
    complete = print_coverage(commands)
    switch()
    install_agents()
    cib, preludes = benchmark.systole(seed, large)
    if Pacemaker in CHOSEN and benchmark.selected(commands, PACEMAKER_SMALL):
        benchmark.pacemaker(cib, preludes)
    if not benchmark.costs and not benchmark.failures:
        print(f"features: no row matches '{pattern}'; see benchmarks/features_rows.py", file=sys.stderr)
        return 64
    benchmark.report(large)
    print(*benchmark.failures, sep="\n")
    print("load:", Path("/proc/loadavg").read_text().strip())
    benchmark.progress("done")
    return 0 if complete and not benchmark.failures else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], int(sys.argv[2]), sys.argv[3]))
