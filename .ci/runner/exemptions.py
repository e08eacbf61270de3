"""Finds the files that the linters skip because they are older than the linters."""

from pathlib import Path

from runner import repository

BASELINE = "c0933ce"
LIST = ".ci/lint-exempt"


def listed(root: Path) -> set[str]:
    lines = (root / LIST).read_text(encoding="utf-8-sig").splitlines()
    return {line for line in lines if line and not line.startswith("#")}


def exempt_files(root: Path, baseline: str = BASELINE) -> set[str]:
    """Returns the present paths of the listed files, following every rename since the baseline commit."""
    exempt = listed(root)
    added = sorted(exempt - set(repository.git(root, "ls-tree", "-r", "-z", "--name-only", baseline)))
    if added:
        raise repository.SetupError(
            f"{LIST} lists {added[0]}, which commit {baseline} does not have; remove the line. "
            "New files are always linted, and moved files keep their old path in the list"
        )
    changes = ("-z", "--name-status", "--find-renames", "-l0", "--diff-filter=RD")
    # Commit by commit, so that a file is still recognized when it was moved first and rewritten later.
    fields = repository.git(root, "log", "--reverse", "--topo-order", "--format=", *changes, f"{baseline}..HEAD")
    fields += repository.git(root, "diff", *changes, "HEAD")
    remaining = iter(fields)
    for status in remaining:
        old = next(remaining)
        new = [next(remaining)] if status.strip().startswith("R") else []
        if old in exempt:
            exempt.remove(old)
            exempt.update(new)
    return exempt
