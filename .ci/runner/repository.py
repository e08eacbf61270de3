"""Access to the files and the history of a checkout."""

import os
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

_POMS = ("*/pom.xml", "bundles/*/pom.xml", "testing/*/pom.xml")


class SetupError(Exception):
    """The checkout or the machine is not in a state in which tests can run."""


def git(root: Path, *arguments: str) -> list[str]:
    """Runs a git command whose output is NUL-terminated (-z), and returns the fields."""
    # ./test runs as root, usually in a checkout that belongs to another user.
    command = ["git", "-c", f"safe.directory={root}", *arguments]
    done = subprocess.run(command, cwd=root, capture_output=True, stdin=subprocess.DEVNULL)
    if done.returncode != 0:
        raise SetupError(
            f"git {' '.join(arguments)} failed in {root}: {os.fsdecode(done.stderr).strip()}; "
            "the tests need a git clone with its complete history (git fetch --unshallow)"
        )
    return [os.fsdecode(field) for field in done.stdout.split(b"\0") if field]


def source_files(root: Path) -> list[str]:
    """Returns the relative paths of all files that git tracks or would add."""
    listed = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
    return sorted(path for path in set(listed) if (root / path).is_file() and not (root / path).is_symlink())


def modules(root: Path) -> list[Path]:
    """Returns the directories of the Maven modules."""
    return sorted(pom.parent for pattern in _POMS for pom in root.glob(pattern))


def read_table(file: Path) -> dict[str, str]:
    """Reads entries that consist of a key on one line and its text on the indented lines below it."""
    table: dict[str, str] = {}
    lines: dict[str, int] = {}
    key = None
    for number, line in enumerate(file.read_text(encoding="utf-8-sig").splitlines(), 1):
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        if line[0].isspace():
            if key is None:
                raise SetupError(f"{file}:{number}: indented text before the first entry; remove the indentation")
            table[key] = f"{table[key]} {line.strip()}".strip()
            continue
        key = line.strip()
        if len(key.split()) > 1:
            raise SetupError(f"{file}:{number}: an entry starts with one word; move the rest to an indented line")
        if key in table:
            raise SetupError(f"{file}:{number}: {key} is also on line {lines[key]}; merge the two entries")
        table[key], lines[key] = "", number
    for key, text in table.items():
        if not text:
            raise SetupError(f"{file}:{lines[key]}: {key} has no text; add it on an indented line below")
    return table
