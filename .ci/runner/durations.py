"""Stores how long each test class takes, and splits the classes into parts of about equal duration."""

import re
from collections import Counter
from pathlib import Path

from runner.repository import SetupError
from runner.selection import Form, Selection, TestClass

# Parts depend only on this file. With the times of local runs, a class could change its part between two of them.
COMMITTED = ".ci/test-times"
MEASURED = "target/test-times"

_HEADER = "# Seconds that each test class takes. See docs/internals/testing.md.\n"

# For estimates. Only classes with a list of scenarios have a test factory or a method that provides arguments.
_TESTS_PER_METHOD = {r"@Test\b": 1, r"@ParameterizedTest\b": 3, r"@(?:TestFactory|MethodSource)\b": 20}


def read(file: Path) -> dict[str, float]:
    seconds = {}
    for number, line in enumerate(file.read_text(encoding="utf-8-sig").splitlines() if file.exists() else [], 1):
        if match := re.fullmatch(r"\s*(\S+)\s+([0-9]+(\.[0-9]+)?)\s*", line):
            seconds[match[1]] = float(match[2])
        elif line.strip() and not line.startswith("#"):
            raise SetupError(f"{file}:{number}: expected a class name and its seconds; correct or remove the line")
    return seconds


def store(root: Path, selection: Selection, seconds: dict[str, float]) -> None:
    """Updates the form's own file, because the forms run different methods and seeds of one class."""
    committed = read(root / COMMITTED)
    full = root / MEASURED / Form.FULL.name.lower()
    if selection.form is Form.FULL:
        _write(full, committed | read(full) | seconds)
        return
    file = full.with_name(selection.form.name.lower())
    _write(file, read(file) | seconds)
    # A whole class that ran alone is a better measure than the estimate.
    if selection.form is Form.SINGLE and not selection.method and not selection.properties:
        _write(full, seconds | committed | read(full))


def expected(classes: tuple[TestClass, ...], seconds: dict[str, float]) -> dict[TestClass, float]:
    """Returns the stored time of each class, or else an estimate."""
    namesakes = Counter(test.name for test in classes)
    return {
        test: seconds[test.name] / namesakes[test.name] if test.name in seconds else _estimate(test) for test in classes
    }


def split(weights: dict[TestClass, float], count: int) -> list[tuple[TestClass, ...]]:
    """Gives the longest remaining class to the shortest part."""
    parts: list[list[TestClass]] = [[] for _ in range(count)]
    totals = [0.0] * count
    for test in sorted(weights, key=lambda test: (-weights[test], test.qualified_name)):
        shortest = totals.index(min(totals))
        parts[shortest].append(test)
        totals[shortest] += weights[test]
    return [tuple(part) for part in parts]


def _write(file: Path, seconds: dict[str, float]) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    lines = [f"{name} {time:.1f}\n" for name, time in sorted(seconds.items())]
    file.write_text(_HEADER + "".join(lines), encoding="utf-8")


def _estimate(test: TestClass) -> float:
    tests = max(1, sum(count * len(re.findall(pattern, test.source)) for pattern, count in _TESTS_PER_METHOD.items()))
    return tests * (60.0 if test.tags & {"cluster", "soak"} else 10.0 if "slow" in test.tags else 0.1)
