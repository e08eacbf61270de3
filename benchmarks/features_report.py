"""Ranks the rows of benchmarks/features, and names the commands that have none."""

import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

from features_rows import NOT_TIMED
from features_timing import Cost
from rivals import Systole

SMALL, LARGE, PACEMAKER_SMALL, PACEMAKER_LARGE = COLUMNS = ("small", "large", "Pacemaker, small", "Pacemaker, large")
COMPARISONS = ((SMALL, PACEMAKER_SMALL), (LARGE, PACEMAKER_LARGE), (LARGE, SMALL))
# Nobody notices less than this, and a ratio to it would mostly show noise.
FLOOR_SECONDS = 0.02
NAME_WIDTH = 62

# By column.
Costs = dict[str, Cost]


def worst_gap(costs: Costs) -> tuple[float, str]:
    gaps = [(0.0, "")]
    for one, other in COMPARISONS:
        if one in costs and other in costs:
            gaps.append((costs[one].cpu / max(costs[other].cpu, FLOOR_SECONDS), f"CPU, {one} against {other}"))
            gaps.append((costs[one].wall / max(costs[other].wall, FLOOR_SECONDS), f"wall, {one} against {other}"))
    return max(gaps)


def figures(cost: Cost | None) -> str:
    return f"{'>' if cost.cut_short else ''}{1000 * cost.cpu:.0f}/{1000 * cost.wall:.0f}" if cost else "-"


def print_ranking(title: str, rows: dict[str, Costs], count: int) -> None:
    print(f"\n{title:{NAME_WIDTH}}" + "".join(f"{column:>18}" for column in COLUMNS) + "  largest gap")
    for name in sorted(rows, key=lambda name: worst_gap(rows[name]), reverse=True)[:count]:
        ratio, kind = worst_gap(rows[name])
        cells = "".join(f"{figures(rows[name].get(column)):>18}" for column in COLUMNS)
        print(f"{name:{NAME_WIDTH}.{NAME_WIDTH}}{cells}" + (f"{ratio:7.1f}  {kind}" if kind else ""))


def print_aim(title: str, one: Cost | None, other: Cost | None, aim: float) -> None:
    if one and other:
        sign = ">" if one.cut_short else "<" if other.cut_short else ""
        print(f"{title}: CPU {sign}{one.cpu / other.cpu:.2f}, wall {sign}{one.wall / other.wall:.2f}"
              f" ({figures(one)} against {figures(other)} ms; the aim is {aim})")


def declared_commands() -> list[str]:
    """The help is generated from the declarations of the subcommands."""
    programs = Path(Systole.home, "bin")
    text = subprocess.run([programs / "systole", "--help-all"], check=True, stdout=subprocess.PIPE, text=True).stdout
    usages = text.split("\nOptions:")[0]
    subcommands = re.findall(r"^  (systole(?: [a-z][a-z0-9-]*(?= ))+)", usages, re.MULTILINE)
    return subcommands + sorted(program.name for program in programs.iterdir() if program.name != "systole")


def print_coverage(rows: Iterable[str]) -> bool:
    """Returns whether each command has either a row or a reason."""
    declared = declared_commands()
    rows_of: dict[str, list[str]] = {name: [] for name in declared}
    for row in rows:
        names = [name for name in declared if (row + " ").startswith(name + " ")]
        if names:
            rows_of[max(names, key=len)].append(row)
    forgotten = [name for name in declared if not rows_of[name] and name not in NOT_TIMED]
    outdated = [name for name in NOT_TIMED if rows_of.get(name) != []]
    previewed = [name for name, own in rows_of.items() if own and all("--dry-run" in row for row in own)]
    print(f"\n{sum(map(bool, rows_of.values()))} of {len(declared)} commands have a row.")
    print("Timed only with --dry-run, because they would disturb the other rows: " + ", ".join(previewed))
    for name, reason in NOT_TIMED.items():
        print(f"Not timed: {name}: {reason}")
    for name in forgotten:
        print(f"FAILED: {name} has no row; add one, or a reason, to benchmarks/features_rows.py")
    for name in outdated:
        print(f"FAILED: {name} has a row or does not exist; remove it from NOT_TIMED in benchmarks/features_rows.py")
    return not forgotten and not outdated
