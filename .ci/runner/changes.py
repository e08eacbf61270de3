"""Finds the changed files, and the test classes that they can affect."""

import re
from pathlib import Path, PurePath

from runner import repository
from runner.repository import SetupError
from runner.selection import TestClass, UsageError

# Its tests read every file of the repository.
_RULES = "testing/architecture-tests"


def changed_files(root: Path, commit: str) -> tuple[str, ...]:
    """Compares the working tree with the commit, or else with the upstream branch, or else with HEAD."""
    try:
        base = repository.git(root, "merge-base", "--end-of-options", commit or "@{upstream}", "HEAD")[0].strip()
    except SetupError:
        if commit:
            raise UsageError(f"--changed={commit}: there is no such commit in this branch's repository") from None
        base = "HEAD"
    changed = repository.git(root, "diff", "-z", "--name-only", "--no-renames", base)
    return tuple(sorted({*changed, *repository.git(root, "ls-files", "-z", "--others", "--exclude-standard")}))


def modules_of(root: Path, files: tuple[str, ...]) -> set[str]:
    modules = (str(module.relative_to(root)) for module in repository.modules(root))
    return {module for module in modules if any(file.startswith(module + "/") for file in files)}


def affected_classes(root: Path, files: tuple[str, ...], classes: tuple[TestClass, ...]) -> tuple[TestClass, ...]:
    if not files:
        return ()
    if any(file == "pom.xml" or file.startswith(".mvn/") for file in files):
        return classes
    modules = _with_dependents(root, modules_of(root, files)) | {_RULES}
    # Tests also execute pages of the manual and scripts, which belong to no module.
    names = [PurePath(file).name + '"' for file in files if "/" in file and not modules_of(root, (file,))]
    return tuple(test for test in classes if test.module in modules or any(name in test.source for name in names))


def _with_dependents(root: Path, changed: set[str]) -> set[str]:
    """A module's artifact has the name of its directory."""
    artifacts = {
        str(module.relative_to(root)): set(re.findall(r"<artifactId>(.*?)<", (module / "pom.xml").read_text("utf-8")))
        for module in repository.modules(root)
    }
    found = set(changed)
    while more := {module for module, used in artifacts.items() if used & {PurePath(m).name for m in found}} - found:
        found |= more
    return found
