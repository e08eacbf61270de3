"""Judges the results of a run and writes the text that ends it."""

import re
from dataclasses import dataclass, replace

from runner.results import Result, Status

_FOREIGN_FRAME = re.compile(r"\s+at (?!.*org\.systole\.)|\s+\.\.\. \d+ more$")
_DETAIL_LINES = 400


@dataclass
class PhaseTime:
    name: str
    seconds: float
    cpu_seconds: float


def enforce_skip_list(results: list[Result], allowed: dict[str, str], strict: bool = True) -> list[Result]:
    """Gives each skip its reason. If strict, a skip that is not allowed becomes a failure."""

    def judged(result: Result) -> Result:
        if result.status is not Status.SKIPPED:
            return result
        reason = allowed.get(result.name) or allowed.get(result.suite)
        if reason:
            return replace(result, detail=reason)
        cause = result.detail.partition("\n")[0].removeprefix("org.opentest4j.TestAbortedException: ")
        if not strict:
            return replace(result, detail=cause.removeprefix("Assumption failed: ").removeprefix("skipped: "))
        remedy = "Provide what it needs (.ci/test-packages), or list it with a reason in .ci/allowed-skips."
        return replace(result, status=Status.FAILED, detail=f"The test was skipped: {cause}\n{remedy}")

    return [judged(result) for result in results]


def missing_suites(expected: set[str], results: list[Result]) -> list[Result]:
    """Returns a failure for each class that had to run and has no result."""
    missing = sorted(expected - {result.suite for result in results})
    detail = "No test of this class ran; check the method name and the tags."
    return [Result(suite, "", Status.FAILED, detail) for suite in missing]


def minutes(seconds: float) -> str:
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def render_times(phases: list[PhaseTime], seconds: float) -> str:
    """The total is less than the sum of the phases, because the background lane runs beside the others."""
    rows = [*phases, PhaseTime("total", seconds, sum(phase.cpu_seconds for phase in phases))]
    lines = [f"{row.name:<26}{minutes(row.seconds):>8}{row.cpu_seconds:>8.0f}" for row in rows]
    return "\n".join([f"{'Phase':<26}{'Time':>8}{'CPU s':>8}", *lines])


def counts(results: list[Result]) -> str:
    passed, failed, skipped = (sum(result.status is status for result in results) for status in Status)
    return f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else "")


def render(results: list[Result], seconds_by_suite: dict[str, float]) -> str:
    slowest = sorted(seconds_by_suite.items(), key=lambda entry: -entry[1])[:10]
    lines = ["Slowest: " + ", ".join(f"{suite} {seconds:.0f} s" for suite, seconds in slowest)] if slowest else []
    skipped = [result for result in results if result.status is Status.SKIPPED]
    failed = [result for result in results if result.status is Status.FAILED]
    for reason in dict.fromkeys(result.detail for result in skipped):
        names = dict.fromkeys(result.name for result in skipped if result.detail == reason)
        lines.append(f"SKIPPED {', '.join(names)}: {reason}")
    for result in failed:
        lines += ["", f"FAILED {result.name} {result.label}".rstrip(), *_shortened(result.detail)]
    if failed:
        lines += ["", "Failed: " + ", ".join(dict.fromkeys(result.name for result in failed))]
    return "\n".join([*lines, counts(results)])


def _shortened(detail: str) -> list[str]:
    """Drops the stack frames of libraries and, from a long text, the middle: the nodes' logs are at the end."""
    lines = ["  " + line for line in detail.splitlines() if not _FOREIGN_FRAME.match(line)]
    if len(lines) <= _DETAIL_LINES:
        return lines
    head = _DETAIL_LINES // 4
    return [*lines[:head], f"  ({len(lines) - _DETAIL_LINES} lines omitted)", *lines[head - _DETAIL_LINES:]]
