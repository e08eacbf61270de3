"""Creates the jobs of a run: the build, the batches of tests, the format check and the linters."""

import json
import sys
from pathlib import Path

from runner import junit, maven, results
from runner.lanes import Job, JobGroup
from runner.processes import Command, Exit
from runner.repository import ROOT
from runner.results import Report, Result, Status
from runner.schedule import Batch, Phase
from runner.selection import Form, Selection

# Has a directory for each job, with its output and its report.
DIRECTORY = ROOT / "target/test-jobs"
FORMAT_CHECK = "Format check"

_LOG = "output.log"
_LOG_LINES = 60


def build(selection: Selection) -> Job:
    return _step("Maven", maven.build_command(selection))


def build_releases() -> Job:
    return _step("Released versions", [".ci/build-releases"])


def compile_launcher(selection: Selection) -> Job:
    return _step("JUnit launcher", junit.compile_command(selection.classes[0].module))


def checks(selection: Selection, files: list[str]) -> list[Job]:
    """Returns the linters with the runner's own tests, and the format check."""
    directory = _directory("Linters")
    (directory / "files.json").write_text(json.dumps(files), encoding="utf-8")
    arguments = [sys.executable, "-BEsS", "-m", "runner.checks", f"{directory}/files.json", f"{directory}/results.json"]
    command = Command(arguments, ROOT / ".ci", directory / _LOG, low_priority=True)

    def read(ended: Exit) -> Report:
        return Report(_failure("Linters", command, ended) or results.load(directory / "results.json"), {})

    return [Job("Linters", command, read), _step(FORMAT_CHECK, maven.format_command(selection), low_priority=True)]


def tests(selection: Selection, phase: Phase, background: bool) -> JobGroup:
    return JobGroup(phase.name, phase.slots, [_batch(selection, batch, background) for batch in phase.batches])


def _batch(selection: Selection, batch: Batch, background: bool) -> Job:
    directory = _directory(batch.name)
    command = Command(
        junit.command(selection, batch, directory, background),
        ROOT / batch.classes[0].module,
        None if selection.form is Form.SINGLE else directory / _LOG,
        junit.environment(),
        background,
    )

    def read(ended: Exit) -> Report:
        report = results.read(directory / "open-test-report.xml")
        report.results.extend(_failure(f"JVM of {batch.name}", command, ended))
        return report

    return Job(batch.name, command, read)


def _step(name: str, arguments: list[str], low_priority: bool = False) -> Job:
    """A job of which only a failure is a result."""
    command = Command(arguments, ROOT, _directory(name) / _LOG, low_priority=low_priority)
    return Job(name, command, lambda ended: Report(_failure(name, command, ended), {}))


def _failure(name: str, command: Command, ended: Exit) -> list[Result]:
    if ended.code == 0:
        return []
    if command.log is None:
        return [Result(name, "", Status.FAILED, f"It exited with {ended.code}; see its output above.")]
    lines = command.log.read_text(encoding="utf-8", errors="replace").splitlines()
    # Maven ends with a long list of modules, and -Werror makes the compiler's warnings the cause.
    problems = [line for line in lines if line.startswith(("[ERROR] ", "[WARNING] /"))] if name == "Maven" else []
    detail = [f"It exited with {ended.code}. From {command.log}:", *(problems[:_LOG_LINES] or lines[-_LOG_LINES:])]
    return [Result(name, "", Status.FAILED, "\n".join(detail))]


def _directory(name: str) -> Path:
    """Two jobs have the same name if a class has both exclusive and other cluster tests."""
    directory = DIRECTORY / name.replace(" ", "-")
    while directory.exists():
        directory = directory.with_name(directory.name + "+")
    directory.mkdir(parents=True)
    return directory
