"""Reads JUnit's Open Test Reporting files.

Surefire's own reports omit tests that a failed assumption skipped in @BeforeAll, a test factory or an argument source.
"""

import json
from dataclasses import dataclass
from datetime import datetime
from enum import Enum
from pathlib import Path
from xml.etree import ElementTree


class Status(Enum):
    PASSED = "passed"
    FAILED = "failed"
    SKIPPED = "skipped"


@dataclass(frozen=True)
class Result:
    """The outcome of a test, of a group of tests that did not run, or of another check."""

    suite: str
    method: str
    status: Status
    detail: str = ""
    label: str = ""

    @property
    def name(self) -> str:
        return f"{self.suite}#{self.method}" if self.method else self.suite


@dataclass(frozen=True)
class Report:
    results: list[Result]
    seconds_by_suite: dict[str, float]

    def add(self, other: "Report") -> None:
        self.results.extend(other.results)
        for suite, seconds in other.seconds_by_suite.items():
            self.seconds_by_suite[suite] = self.seconds_by_suite.get(suite, 0) + seconds


_STATUS = {"SUCCESSFUL": Status.PASSED, "SKIPPED": Status.SKIPPED, "ABORTED": Status.SKIPPED}


def read(file: Path) -> Report:
    try:
        events = ElementTree.parse(file).getroot()
    except (ElementTree.ParseError, FileNotFoundError) as error:
        detail = f"the report is incomplete ({error}); the test JVM probably crashed or was killed, see its output"
        return Report([Result(str(file), "", Status.FAILED, detail)], {})
    started = {event.attrib["id"]: event for event in events.iterfind("{*}started")}
    report = Report([], {})
    for finished in events.iterfind("{*}finished"):
        lineage = [started[finished.attrib["id"]]]
        while "parentId" in lineage[0].attrib:
            lineage.insert(0, started[lineage[0].attrib["parentId"]])
        result = _result(lineage, finished)
        if result.status is not Status.PASSED or lineage[-1].findtext("{*}metadata/{*}type") != "CONTAINER":
            report.results.append(result)
        if len(lineage) == 2:
            seconds = (_time(finished) - _time(lineage[-1])).total_seconds()
            report.seconds_by_suite[result.suite] = report.seconds_by_suite.get(result.suite, 0) + seconds
    return report


def save(file: Path, results: list[Result]) -> None:
    """Passes results to another process, which reads them with load."""
    rows = [(result.suite, result.method, result.status.value, result.detail) for result in results]
    file.write_text(json.dumps(rows), encoding="utf-8")


def load(file: Path) -> list[Result]:
    rows = json.loads(file.read_text(encoding="utf-8"))
    return [Result(suite, method, Status(status), detail) for suite, method, status, detail in rows]


def _result(lineage: list[ElementTree.Element], finished: ElementTree.Element) -> Result:
    """The lineage runs from the test engine over the top-level class to the element that finished."""
    outcome = finished.find("{*}result")
    status = _STATUS.get("" if outcome is None else outcome.attrib["status"], Status.FAILED)
    detail = finished.findtext(".//{*}throwable") or finished.findtext(".//{*}reason") or ""
    if len(lineage) == 1:
        return Result(lineage[0].attrib["name"], "", status, detail)
    suite = lineage[1].findtext("{*}metadata/{*}legacyReportingName", "").rpartition(".")[2]
    methods = [source for event in lineage for source in event.iterfind("{*}sources/{*}methodSource")]
    method = methods[0].attrib["methodName"] if methods else ""
    labels = [event.attrib["name"] for event in lineage[2:]]
    label = " > ".join(text for text in labels if text.partition("(")[0] != method)
    return Result(suite, method, status, detail, label)


def _time(event: ElementTree.Element) -> datetime:
    return datetime.fromisoformat(event.attrib["time"])
