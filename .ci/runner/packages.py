"""Decides which Debian packages a run needs."""

import re

from runner.selection import Selection, TestClass

GIT = "git=git"
LINTERS = (GIT, "shellcheck=shellcheck", "flake8=flake8", "mypy=mypy")


def uses_releases(test: TestClass) -> bool:
    """Whether the class names a release. One that only has the type as a parameter reads the committed records."""
    return re.search(r"\bReleased\.(?!class\b)\w", test.source) is not None


def needed(selection: Selection, table: dict[str, str]) -> list[str]:
    """Returns PROGRAM=PACKAGE for each package, as .ci/setup takes them."""
    names = {test.name for test in selection.classes}
    result = [package for package, users in table.items() if names.intersection(users.split())]
    if selection.lint:
        result.extend(LINTERS)
    elif any(uses_releases(test) for test in selection.classes):
        result.append(GIT)
    return result
