"""Turns the arguments of ./test into the tests to run."""

import difflib
import re
from dataclasses import dataclass, replace
from enum import Enum
from pathlib import Path

from runner import repository

TEST_ANNOTATION = r"@(\w*Test|TestFactory|TestTemplate|Nested)\b"


class UsageError(Exception):
    """The arguments of ./test are wrong."""


class Form(Enum):
    GATE = "gate"
    FAST = "--fast"
    FULL = "--full"
    LINT = "--lint"
    SINGLE = "single"


@dataclass(frozen=True)
class TestClass:
    """A top-level JUnit class."""

    module: str
    qualified_name: str
    source: str

    @property
    def name(self) -> str:
        return self.qualified_name.rpartition(".")[2]

    @property
    def tags(self) -> set[str]:
        """The tags of the class, without those of its methods."""
        return set(re.findall(r'^@Tag\("(\w+)"\)', self.source, re.MULTILINE))

    @property
    def is_integration_test(self) -> bool:
        return self.name.endswith("IT")

    def mentions_tag(self, tag: str) -> bool:
        """Whether the class or one of its methods has the tag."""
        return f'@Tag("{tag}")' in self.source

    def runs_in(self, form: Form, extended: bool = False) -> bool:
        """Whether the form may run one of its tests. JUnit decides for each method, by junit.excluded_tags."""
        class_tags = self.tags
        if form is Form.FULL:
            return True
        if form is Form.LINT or class_tags & {"soak", "slow"} or ("extended" in class_tags and not extended):
            return False
        selected = self.mentions_tag("gate") or (extended and self.mentions_tag("extended"))
        return "cluster" not in class_tags or (form is Form.GATE and selected)


@dataclass(frozen=True)
class Selection:
    form: Form
    classes: tuple[TestClass, ...]
    method: str | None = None
    seed: int | None = None
    properties: tuple[str, ...] = ()
    coverage: bool = False
    lint: bool = True
    # Whether the classes are only some of those that the form runs.
    partial: bool = False
    # The files that --changed found. Only these are linted.
    changed_files: tuple[str, ...] | None = None
    # Whether the gate or --fast also runs the tests with the tag "extended", as it does with --changed.
    extended: bool = False
    # Whether this user can run cluster tests.
    clusters: bool = True

    @property
    def user_properties(self) -> dict[str, str]:
        """The values of the -D options. As in Maven, the last one counts, and the default is "true"."""
        pairs = (option.removeprefix("-D").partition("=") for option in self.properties)
        return {name: value if separator else "true" for name, separator, value in pairs}


def find_test_classes(root: Path) -> list[TestClass]:
    """Returns the classes named *Test or *IT that declare or inherit tests."""
    found = []
    for module in repository.modules(root):
        sources = module / "src/test/java"
        for file in sorted([*sources.rglob("*Test.java"), *sources.rglob("*IT.java")]):
            source = file.read_text(encoding="utf-8")
            declares_tests = re.search(TEST_ANNOTATION + r"|\w+Contract\b", source) and "@interface" not in source
            if declares_tests or file.stem.endswith("IT"):
                name = ".".join(file.relative_to(sources).with_suffix("").parts)
                found.append(TestClass(str(module.relative_to(root)), name, source))
    return found


def select(arguments: list[str], classes: list[TestClass]) -> Selection:
    """Reads all arguments except --part, --changed and --failed, which scope.py handles."""
    properties = tuple(argument for argument in arguments if argument.startswith("-D"))
    seeds = [argument for argument in arguments if argument.startswith("--seed")]
    rest = [argument for argument in arguments if argument not in (*properties, *seeds, "--coverage")]
    common = Selection(Form.SINGLE, (), properties=properties, coverage="--coverage" in arguments)
    if seeds and (rest != ["--full"] or not re.fullmatch(r"--seed=[0-9]{1,9}", " ".join(seeds))):
        raise UsageError("--seed requires --full and takes a number of up to 9 digits: ./test --full --seed=42")
    if len(rest) > 1:
        raise UsageError(f"specify one form or one test class, not {' and '.join(rest)}")
    if rest and not rest[0].startswith("-"):
        name, _, method = rest[0].partition("#")
        return replace(common, classes=_named(name, classes), method=method or None, lint=False, partial=True)
    try:
        form = Form(rest[0]) if rest else Form.GATE
    except ValueError:
        raise UsageError(f"unknown option '{rest[0]}'") from None
    seed = int(seeds[0].partition("=")[2]) if seeds else None
    return replace(common, form=form, classes=tuple(test for test in classes if test.runs_in(form)), seed=seed)


def _named(name: str, classes: list[TestClass]) -> tuple[TestClass, ...]:
    """Accepts a simple name, a qualified name or the path of the source file."""
    dotted = "." + name.removesuffix(".java").rpartition("src/test/java/")[2].replace("/", ".")
    matching = tuple(test for test in classes if f".{test.qualified_name}".endswith(dotted))
    if not matching:
        similar = difflib.get_close_matches(dotted.rpartition(".")[2], sorted({test.name for test in classes}))
        hint = f" (similar: {', '.join(similar)})" if similar else ""
        raise UsageError(f"there is no test class '{name}'{hint}")
    return matching
