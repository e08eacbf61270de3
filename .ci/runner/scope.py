"""Narrows a form of ./test by --part, --changed or --failed."""

import re
from dataclasses import replace
from pathlib import Path

from runner import changes, durations, last_run, schedule
from runner.selection import Form, Selection, TestClass, UsageError, select


def resolve(root: Path, arguments: list[str], classes: list[TestClass]) -> Selection:
    rest = list(arguments)
    if "--part" in rest[:-1]:
        position = rest.index("--part")
        rest[position] += "=" + rest.pop(position + 1)
    scopes = [argument for argument in rest if re.fullmatch(r"--failed|--(part|changed)(=.*)?", argument)]
    if len(scopes) > 1:
        raise UsageError(f"{' and '.join(scopes)} cannot be combined")
    selection = select([argument for argument in rest if argument not in scopes], classes)
    if not scopes:
        return selection
    option, _, value = scopes[0].partition("=")
    if option == "--part":
        return _part(root, selection, value)
    if option == "--changed":
        if selection.form is Form.SINGLE:
            raise UsageError("--changed selects the classes itself; omit the class name")
        files = changes.changed_files(root, value)
        candidates = tuple(test for test in classes if test.runs_in(selection.form, extended=True))
        affected = changes.affected_classes(root, files, candidates)
        return replace(selection, classes=affected, partial=True, changed_files=files, lint=bool(files), extended=True)
    if selection.form is not Form.GATE:
        raise UsageError("--failed repeats the form of the last run; omit the form or class name")
    failed = last_run.load(root, classes)
    return replace(failed, properties=failed.properties + selection.properties, coverage=selection.coverage)


def _part(root: Path, selection: Selection, value: str) -> Selection:
    match = re.fullmatch(r"([1-9][0-9]?)/([1-9][0-9]?)", value)
    if selection.form is not Form.FULL or not match or int(match[1]) > int(match[2]):
        raise UsageError("--part requires --full and takes K/N, with 1 <= K <= N <= 99: ./test --full --part 2/4")
    seconds = durations.expected(selection.classes, durations.read(root / durations.COMMITTED))
    weights = {test: time * schedule.share_of_full_run(test) for test, time in seconds.items()}
    part = set(durations.split(weights, int(match[2]))[int(match[1]) - 1])
    classes = tuple(test for test in selection.classes if test in part)
    return replace(selection, classes=classes, partial=True, lint=match[1] == "1")
