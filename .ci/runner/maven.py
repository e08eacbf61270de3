"""Builds the Maven command line of a run."""

from runner.selection import Form, Selection

REPORTS = "target/junit-reports"

# JUnit tag expressions. docs/testing.md explains the tags.
EXCLUDED_TAGS = {
    Form.FAST: "soak | slow | cluster",
    Form.GATE: "soak | slow | (cluster & !gate)",
    Form.FULL: "none",
    Form.SINGLE: "none",
}

SEED_PROPERTIES = ("simulation.random", "policy.random", "operator.seed", "faults.seed", "log.kills.seed")

# Three endurance tests only repeat one round. ./test NAME runs them at their default length.
ENDURANCE_LENGTHS = ("-Dlog.kills=20", "-Dfaults.rounds=2", "-Dquiet.minutes=2")

# The start of the fixed ranges that --full simulates.
SHORT_SEED_RANGES = (
    "-Dsimulation.seeds=60",
    "-Dsimulation.watchdogs=12",
    "-Dsimulation.fabrics=4",
    "-Dsimulation.pairs=8",
)


def command(selection: Selection) -> list[str]:
    # More modules at a time than there are processors, because many tests mostly wait.
    # The user's properties come last, because the last value of a property counts.
    return ["mvn", "-B", "-ntp", "-T", "4", "verify", *_options(selection), *selection.properties]


def _options(selection: Selection) -> list[str]:
    if selection.form is Form.LINT:
        return ["-Plint", "-DskipTests"]
    options = [
        f"-Dexcluded.groups={EXCLUDED_TAGS[selection.form]}",
        "-Dmaven.test.failure.ignore=true",
        "-Djunit.platform.reporting.open.xml.enabled=true",
        f"-Djunit.platform.reporting.output.dir={REPORTS}/{{uniqueNumber}}",
    ]
    if any(test.name == "WatchersIT" for test in selection.classes):
        options.append("-Phawtio")
    if selection.form is Form.SINGLE:
        return options + _single(selection)
    options.append("-Plint")
    if selection.form is Form.FULL:
        seeds = [f"-D{name}={selection.seed}" for name in SEED_PROPERTIES]
        return [*options, "-Pcoverage", "-Dconcurrent.clusters=2", *ENDURANCE_LENGTHS, *seeds]
    return [*options, *SHORT_SEED_RANGES]


def _single(selection: Selection) -> list[str]:
    def patterns(suffix: str) -> str:
        method = f"#{selection.method}" if selection.method else ""
        names = [test.qualified_name + method for test in selection.classes if test.name.endswith(suffix)]
        return ",".join(names) or "none"

    return [
        "-pl",
        ",".join(sorted({test.module for test in selection.classes})),
        "-am",
        f"-Dtest={patterns('Test')}",
        f"-Dit.test={patterns('IT')}",
        "-Dsurefire.failIfNoSpecifiedTests=false",
        "-Dfailsafe.failIfNoSpecifiedTests=false",
        "-Dspotless.check.skip=true",
    ]
