"""Builds the Maven command line of a run."""

from runner import changes
from runner.repository import ROOT
from runner.selection import Form, Selection

REPORTS = "target/junit-reports"

# JUnit tag expressions. docs/internals/testing.md explains the tags.
EXCLUDED_TAGS = {
    Form.FAST: "soak | slow | cluster",
    Form.GATE: "soak | slow | (cluster & !gate)",
    Form.FULL: "none",
    Form.SINGLE: "none",
}

SEED_PROPERTIES = ("simulation.random", "policy.random", "operator.seed", "faults.seed", "log.kills.seed")

# Three endurance tests only repeat one round. ./test NAME runs them at their default length.
ENDURANCE_LENGTHS = ("-Dlog.kills=20", "-Dfaults.rounds=2", "-Dquiet.minutes=2")


def command(selection: Selection, clusters: bool = True) -> list[str]:
    # More modules at a time than there are processors, because many tests mostly wait.
    # The user's properties come last, because the last value of a property counts.
    return ["mvn", "-B", "-ntp", "-T", "5", "verify", *_options(selection, clusters), *selection.properties]


def _options(selection: Selection, clusters: bool) -> list[str]:
    options = ["-Plint" if selection.lint else "-Dspotless.check.skip=true", "-Dflatten.skip", *_modules(selection)]
    if not selection.classes:
        return [*options, "-DskipTests"]
    if selection.partial:
        options += _classes(selection)
    options += [
        f"-Dexcluded.groups={EXCLUDED_TAGS[selection.form]}{'' if clusters else ' | cluster'}",
        "-Dmaven.test.failure.ignore=true",
        "-Djunit.platform.reporting.open.xml.enabled=true",
        f"-Djunit.platform.reporting.output.dir={REPORTS}/{{uniqueNumber}}",
    ]
    if any(test.name == "WatchersIT" for test in selection.classes):
        options.append("-Phawtio")
    if selection.coverage:
        options.append("-Pcoverage")
    if selection.form in (Form.FULL, Form.SINGLE):
        options.append("-Dsimulation.long")
    if selection.form is Form.FULL:
        options += [*ENDURANCE_LENGTHS, *(f"-D{name}={selection.seed}" for name in SEED_PROPERTIES)]
    return options


def _modules(selection: Selection) -> list[str]:
    """The linters need the classes of every module whose files they check."""
    if not selection.partial or (selection.lint and selection.changed_files is None):
        return []
    modules = {test.module for test in selection.classes} | changes.modules_of(ROOT, selection.changed_files or ())
    return ["-pl", ",".join(sorted(modules)) or ".", "-am"]


def _classes(selection: Selection) -> list[str]:
    def patterns(suffix: str) -> str:
        method = f"#{selection.method}" if selection.method else ""
        names = [test.qualified_name + method for test in selection.classes if test.name.endswith(suffix)]
        return ",".join(names) or "none"

    return [
        f"-Dtest={patterns('Test')}",
        f"-Dit.test={patterns('IT')}",
        "-Dsurefire.failIfNoSpecifiedTests=false",
        "-Dfailsafe.failIfNoSpecifiedTests=false",
    ]
