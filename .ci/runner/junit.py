"""Builds the command line of a JVM that runs a batch of test classes."""

import json
import os
import re
import shutil
from pathlib import Path

from runner import coverage, poms
from runner.repository import ROOT
from runner.schedule import Batch
from runner.selection import Form, Selection

LAUNCHER = Path(__file__).with_name("JUnitBatch.java")

_LAUNCHER_CLASSES = ROOT / "target/runner-classes"

# JUnit tag expressions. docs/internals/testing.md explains the tags.
_EXCLUDED_TAGS = {
    Form.FAST: "soak | slow | cluster",
    Form.GATE: "soak | slow | (cluster & !gate & !extended)",
    Form.FULL: "none",
    Form.SINGLE: "none",
}

_SEED_PROPERTIES = ("simulation.random", "policy.random", "faults.seed", "log.kills.seed")

# Three endurance tests only repeat one round. ./test NAME runs them at their default length.
_ENDURANCE_LENGTHS = {"log.kills": "20", "faults.rounds": "2", "quiet.minutes": "2"}


def java_home() -> Path:
    """Returns the JDK that Maven uses."""
    return Path(os.environ.get("JAVA_HOME") or Path(shutil.which("javac") or "javac").resolve().parents[1])


def environment() -> dict[str, str]:
    # In the POSIX locale, Java cannot encode the non-ASCII file names that tests use.
    return {**os.environ, "LC_ALL": "C.UTF-8", "TEST_JAVA_HOME": str(java_home())}


def compile_command(module: str) -> list[str]:
    """Compiles the launcher against the JUnit of a module that was built."""
    options = ["-J-XX:TieredStopAtLevel=1", "-proc:none", "-d", str(_LAUNCHER_CLASSES)]
    return [str(java_home() / "bin/javac"), *options, "-classpath", _dependencies(module), str(LAUNCHER)]


def command(selection: Selection, batch: Batch, directory: Path, background: bool) -> list[str]:
    """Writes the JVM's arguments into the directory, which will also get its report."""
    module = batch.classes[0].module
    target = ROOT / module / "target"
    settings = poms.properties(ROOT, module, selection.user_properties)
    own_classes = (target / "test-classes", target / "classes", _LAUNCHER_CLASSES)
    dependencies = _dependencies(module)
    properties = {
        # Tests that run Maven take its files from there.
        "localRepository": re.split(r"/org/junit/", dependencies)[0].rpartition(os.pathsep)[2],
        "junit.platform.reporting.open.xml.enabled": "true",
        "junit.platform.reporting.output.dir": str(directory),
        **system_properties(selection, batch, background),
    }
    arguments = [
        *("-ea", *settings["test.jvm.options"].split(), *settings["test.module.options"].split()),
        *([coverage.agent_option(ROOT, module)] if selection.coverage else []),
        *(f"-D{name}={value}" for name, value in properties.items()),
        *("-classpath", os.pathsep.join([*map(str, own_classes), dependencies]), "runner.JUnitBatch"),
        *(excluded_tags(selection, batch), method_pattern(selection.method)),
        *(test.qualified_name for test in batch.classes),
    ]
    # In a file, because some tests search the command lines of all processes.
    file = directory / "arguments"
    file.write_text("\n".join(json.dumps(text, ensure_ascii=False) for text in arguments), encoding="utf-8")
    wrapper = ROOT / module / "src/test/bin/java"
    return [str(wrapper if wrapper.exists() else java_home() / "bin/java"), f"@{file}"]


def system_properties(selection: Selection, batch: Batch, background: bool) -> dict[str, str]:
    properties = {} if batch.classes[0].is_integration_test else poms.unit_test_properties(ROOT)
    if background:
        # At a low priority a short test can wait long for a processor.
        properties["junit.jupiter.execution.timeout.default"] = "30 m"
    if selection.form in (Form.FULL, Form.SINGLE):
        properties["simulation.long"] = "true"
    if selection.form is Form.FULL:
        properties |= _ENDURANCE_LENGTHS | dict.fromkeys(_SEED_PROPERTIES, str(selection.seed))
    return properties | selection.user_properties


def excluded_tags(selection: Selection, batch: Batch) -> str:
    expressions = [
        _EXCLUDED_TAGS[selection.form],
        None if selection.extended or selection.form in (Form.FULL, Form.SINGLE) else "extended",
        None if selection.clusters else "cluster",
        batch.excluded_tags,
    ]
    return " | ".join(f"({expression})" for expression in expressions if expression)


def method_pattern(methods: str | None) -> str:
    """Translates Surefire's syntax, in which + separates names and * stands for any text."""
    return "|".join(".*".join(map(re.escape, name.split("*"))) for name in (methods or "*").split("+"))


def _dependencies(module: str) -> str:
    return (ROOT / module / "target/test-classpath").read_text(encoding="utf-8")
