"""Divides the test classes of a run into JVMs, and decides which of these run together."""

from dataclasses import dataclass
from pathlib import Path, PurePath

from runner import durations, poms
from runner.selection import Form, Selection, TestClass, UsageError

# Most unit tests outside the background lane wait for timeouts or other processes.
_UNIT_TEST_JVMS = 5
_BACKGROUND_JVMS = 2
# The gate's cluster tests keep the processors busy. The long ones of --full mostly wait for timeouts.
_CLUSTERS = 2
_CLUSTERS_IN_FULL_RUN = 4


@dataclass(frozen=True)
class Batch:
    """Classes of one module that run in one JVM."""

    name: str
    classes: tuple[TestClass, ...]
    # A JUnit tag expression for the methods of these classes that belong to another batch.
    excluded_tags: str | None = None


@dataclass(frozen=True)
class Phase:
    """Batches that start in their order, of which up to `slots` run at a time."""

    name: str
    slots: int
    batches: tuple[Batch, ...]


@dataclass(frozen=True)
class Schedule:
    """Two lanes: the phases of the first run in turn, and the second uses the processor time that they leave."""

    foreground: tuple[Phase, ...]
    background: Phase


def plan(root: Path, selection: Selection) -> Schedule:
    seconds = durations.expected(selection.classes, durations.read(root / durations.COMMITTED))

    def phase(name: str, slots: int, batches: list[Batch]) -> Phase:
        longest_first = sorted(batches, key=lambda batch: -sum(seconds[test] for test in batch.classes))
        return Phase(name, slots, tuple(batch for batch in longest_first if batch.classes))

    units: list[Batch] = []
    background: list[Batch] = []
    for module in sorted({test.module for test in selection.classes}):
        settings = poms.properties(root, module, selection.user_properties)
        classes = [test for test in selection.classes if test.module == module and not test.is_integration_test]
        name = PurePath(module).name
        if settings.get("test.lane") == "background" and selection.form is not Form.SINGLE:
            # At a low priority, a test could miss a deadline only because it got no processor.
            background.append(Batch(name, tuple(test for test in classes if "assertTimeout" not in test.source)))
            name, classes = f"{name}-deadlines", [test for test in classes if "assertTimeout" in test.source]
        parts = durations.split({test: seconds[test] for test in classes}, _number(settings, "forkCount", 1))
        for number, part in enumerate(parts, 1):
            ordered = tuple(test for test in classes if test in part)
            units.append(Batch(f"{name}-{number}" if len(parts) > 1 else name, ordered))
    serial, clusters = _integration_batches([test for test in selection.classes if test.is_integration_test])
    default = _CLUSTERS_IN_FULL_RUN if selection.form is Form.FULL else _CLUSTERS
    return Schedule(
        (
            phase("unit tests", _UNIT_TEST_JVMS, units),
            phase("serial integration tests", 1, serial),
            phase("cluster tests", _number(selection.user_properties, "concurrent.clusters", default), clusters),
        ),
        phase("background lane", _BACKGROUND_JVMS, background),
    )


def share_of_full_run(test: TestClass) -> float:
    """Returns which share of a class's time it adds to a full run, in which most classes run beside others."""
    if not test.is_integration_test:
        return 1 / _UNIT_TEST_JVMS
    return 1 / _CLUSTERS_IN_FULL_RUN if "cluster" in test.tags and "exclusive" not in test.tags else 1


def _integration_batches(classes: list[TestClass]) -> tuple[list[Batch], list[Batch]]:
    """Returns the batches that need the host's ports or all processors, and those of the other cluster tests."""
    # The order of Failsafe in itests/pom.xml.
    single_nodes = tuple(test for test in reversed(classes) if "cluster" not in test.tags)
    serial = [Batch("single-node", single_nodes, "cluster")]
    exclusive = [test for test in classes if test.mentions_tag("exclusive")]
    serial += [Batch(test.name, (test,), "!(cluster & exclusive)") for test in exclusive]
    concurrent = [test for test in classes if test.mentions_tag("cluster") and "exclusive" not in test.tags]
    # A cluster is shared only within a JVM.
    groups = {"shared-cluster": tuple(test for test in concurrent if "@Shared" in test.source)}
    groups |= {test.qualified_name: (test,) for test in concurrent if "@Shared" not in test.source}
    clusters = [Batch(name.rpartition(".")[2], group, "!cluster | exclusive") for name, group in groups.items()]
    return serial, clusters


def _number(settings: dict[str, str], name: str, default: int) -> int:
    text = settings.get(name, str(default))
    if not (text.isascii() and text.isdigit() and int(text) > 0):
        raise UsageError(f"{name} takes a positive number, not '{text}'")
    return int(text)
