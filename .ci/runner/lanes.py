"""Runs jobs in phases and lanes, and prints the progress."""

import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from runner import summary
from runner.processes import Command, Exit, Processes
from runner.results import Report


@dataclass(frozen=True)
class Job:
    name: str
    command: Command
    read_report: Callable[[Exit], Report]


@dataclass(frozen=True)
class JobGroup:
    """Jobs that start in their order, of which up to `slots` run at a time."""

    name: str
    slots: int
    jobs: Sequence[Job]


class Lanes:
    """Collects the results of all jobs, and the time of the groups by their names."""

    def __init__(self, output: Callable[[str], None]) -> None:
        self.report = Report([], {})
        self.times: dict[str, summary.PhaseTime] = {}
        self._output = output
        self._processes = Processes()
        self._lock = threading.Lock()
        self._started = time.monotonic()
        self._remaining = 0

    @property
    def seconds(self) -> float:
        return time.monotonic() - self._started

    def run(self, *lanes: Sequence[JobGroup]) -> None:
        """Runs the lanes concurrently, and the groups of each lane in turn."""
        self._remaining = sum(len(group.jobs) for lane in lanes for group in lane)
        with ThreadPoolExecutor(len(lanes)) as threads:
            try:
                list(threads.map(self._run_lane, lanes))
            except BaseException:
                self._processes.stop()
                raise

    def _run_lane(self, lane: Sequence[JobGroup]) -> None:
        for group in lane:
            if not group.jobs:
                continue
            if group.name not in self.times:
                self._print(f"Starting the {group.name}")
            started = time.monotonic()
            with ThreadPoolExecutor(group.slots) as threads:
                cpu_seconds = sum(threads.map(self._run_job, group.jobs))
            spent = self.times.setdefault(group.name, summary.PhaseTime(group.name, 0, 0))
            spent.seconds += time.monotonic() - started
            spent.cpu_seconds += cpu_seconds

    def _run_job(self, job: Job) -> float:
        ended = self._processes.run(job.command)
        report = job.read_report(ended)
        with self._lock:
            self.report.add(report)
            self._remaining -= 1
            outcome = summary.counts(report.results) if report.results else "done"
            left = f"; {self._remaining} left" if self._remaining else ""
            self._print(f"  {job.name}: {outcome} ({ended.seconds:.0f} s, {ended.cpu_seconds:.0f} CPU s{left})")
        return ended.cpu_seconds

    def _print(self, text: str) -> None:
        self._output(f"[{summary.minutes(self.seconds):>6}] {text}")
