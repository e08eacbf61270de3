"""Builds the Maven command lines of a run. Maven builds and checks the format, but runs no test."""

from runner import changes
from runner.repository import ROOT
from runner.selection import Selection

_MAVEN = ("mvn", "-B", "-ntp", "-Dstyle.color=never")


def build_command(selection: Selection) -> list[str]:
    """The phase pre-integration-test also writes the class archive and fetches the files that tests deploy."""
    profiles = {
        "lint": selection.lint,
        "hawtio": any(test.name == "WatchersIT" for test in selection.classes),
        "coverage": selection.coverage,
    }
    options = [f"-P{name}" for name, active in profiles.items() if active]
    return [*_MAVEN, "-T", "3", "pre-integration-test", "-DskipTests", *options, *_scope(selection)]


def format_command(selection: Selection) -> list[str]:
    return [*_MAVEN, "-q", "--fail-at-end", "spotless:check@format", *_scope(selection)]


def _scope(selection: Selection) -> list[str]:
    """The linters need the classes of every module whose files they check."""
    if not selection.partial or (selection.lint and selection.changed_files is None):
        return list(selection.properties)
    modules = {test.module for test in selection.classes} | changes.modules_of(ROOT, selection.changed_files or ())
    return ["-pl", ",".join(sorted(modules)) or ".", "-am", *selection.properties]
