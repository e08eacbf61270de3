"""Stores what ./test --failed has to repeat."""

import json
from pathlib import Path

from runner.selection import Form, Selection, TestClass, UsageError

FILE = "target/last-run.json"


def store(root: Path, selection: Selection, classes: set[str], lint: bool) -> None:
    """Takes the simple names of the classes that have not passed, and whether the linters have to run again."""
    record = {
        "form": selection.form.name,
        "classes": [test.qualified_name for test in selection.classes if test.name in classes],
        "method": selection.method,
        "seed": selection.seed,
        "properties": selection.properties,
        "lint": lint,
        "extended": selection.extended,
    }
    (root / FILE).parent.mkdir(exist_ok=True)
    (root / FILE).write_text(json.dumps(record, indent=1), encoding="utf-8")


def load(root: Path, classes: list[TestClass]) -> Selection:
    try:
        record = json.loads((root / FILE).read_text(encoding="utf-8"))
        return Selection(
            Form[record["form"]],
            tuple(test for test in classes if test.qualified_name in record["classes"]),
            method=record["method"],
            seed=record["seed"],
            properties=tuple(record["properties"]),
            lint=record["lint"],
            partial=True,
            extended=record["extended"],
        )
    except (OSError, ValueError, KeyError, TypeError):
        raise UsageError(f"--failed needs an earlier run, but {FILE} is missing or unreadable") from None
