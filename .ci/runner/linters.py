"""Runs the linters on the files that are not exempt."""

import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

from runner.repository import ROOT
from runner.results import Result, Status

PROGRAMS = {"Error Prone": "javac", "ShellCheck": "shellcheck", "flake8": "flake8", "mypy": "mypy", "ESLint": "npm"}

_SUFFIXES = {".java": "java", ".sh": "shell", ".py": "python", ".js": "js", ".mjs": "js", ".cjs": "js"}
_INTERPRETERS = {r"(ba|da)?sh": "shell", r"python[0-9.]*": "python", r"node(js)?": "js"}
_JAVAC_PACKAGES = ("api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util")
# For the least processor time: few collections, and the optimizing compiler only for the hottest code.
_JVM_OPTIONS = (
    *("-XX:+UseSerialGC", "-XX:InitialRAMPercentage=10"),
    *("-XX:FreqInlineSize=50", "-XX:InlineSmallCode=500", "-XX:MaxInlineLevel=6"),
    *("-XX:Tier4InvocationThreshold=60000", "-XX:Tier4MinInvocationThreshold=10000"),
    *("-XX:Tier4CompileThreshold=150000", "-XX:Tier4BackEdgeThreshold=400000"),
)
_ESLINT = ROOT / "target/eslint"


def language(file: Path) -> str | None:
    """Recognizes a language by the file's suffix or, for a script, by its first line."""
    if file.suffix in _SUFFIXES:
        return _SUFFIXES[file.suffix]
    with file.open("rb") as content:
        first_line = content.readline(200).decode("latin-1")
    for interpreter, name in _INTERPRETERS.items():
        if re.match(rf"#!.*[/ ]{interpreter}(\s|$)", first_line):
            return name
    return None


def lint(root: Path, files: list[str]) -> list[Result]:
    """Returns one result for each linter that has files to check. Error Prone needs a build with -Plint."""
    languages = {path: language(root / path) for path in files}

    def written_in(name: str) -> list[str]:
        return [path for path in files if languages[path] == name]

    linters: list[tuple[str, Callable[[Path, list[str]], str], list[str]]] = [
        ("Error Prone", _error_prone, written_in("java")),
        ("ShellCheck", _shellcheck, written_in("shell")),
        ("flake8", _flake8, written_in("python")),
        ("mypy", _mypy, [path for path in written_in("python") if not re.search(r"(^|/)tests?/", path)]),
        ("ESLint", _eslint, written_in("js")),
    ]
    results = []
    for name, check, paths in linters:
        if paths and not shutil.which(PROGRAMS[name]):
            results.append(Result(name, "", Status.SKIPPED, f"needs the program {PROGRAMS[name]}"))
        elif paths:
            findings = check(root, paths)
            results.append(Result(name, "", Status.FAILED if findings else Status.PASSED, findings))
    return results


def _findings(directory: Path, *command: str) -> str:
    """Returns the command's output if it fails or prints a compiler warning, and an empty string otherwise."""
    done = subprocess.run(command, cwd=directory, stdin=subprocess.DEVNULL, capture_output=True, errors="replace")
    if done.returncode:
        return f"{done.stdout}{done.stderr}{command[0]} exited with {done.returncode}\n"
    return done.stderr if re.search(r"(^|: )warning: ", done.stderr, re.MULTILINE) else ""


def _error_prone(root: Path, paths: list[str]) -> str:
    """Compiles the files once more, module by module, against the classes that Maven built."""
    by_module: dict[Path, list[str]] = {}
    for path in paths:
        module = next((parent for parent in (root / path).parents if (parent / "pom.xml").is_file()), root)
        by_module.setdefault(module, []).append(path)
    with tempfile.TemporaryDirectory() as work:
        files = []
        for number, (module, sources) in enumerate(by_module.items()):
            arguments = [*_javac_options(module), "-d", f"{work}/{number}", *sources]
            files.append(Path(work, f"{number}.arguments"))
            files[-1].write_text("\n".join(json.dumps(text, ensure_ascii=False) for text in arguments), "utf-8")
        return _findings(
            root,
            *("java", *_JVM_OPTIONS),
            *(f"--add-opens=jdk.compiler/com.sun.tools.javac.{name}=ALL-UNNAMED" for name in _JAVAC_PACKAGES),
            *("-classpath", f"{ROOT}/target/error-prone/*", str(Path(__file__).with_name("JavacBatch.java"))),
            *map(str, files),
        )


def _javac_options(module: Path) -> list[str]:
    target = module / "target"
    dependencies = target / "test-classpath"
    class_path = [str(target / "classes"), str(target / "test-classes")]
    if dependencies.is_file() and dependencies.stat().st_size:
        class_path.append(dependencies.read_text(encoding="utf-8"))
    return [
        *("-XDcompilePolicy=simple", "--should-stop=ifError=FLOW"),
        # Templates of whole files are easier to read as constants.
        "-Xplugin:ErrorProne -Xep:InlineFormatString:OFF",
        # No -Werror: with it, Error Prone reports only the first file that has a finding.
        *("-proc:none", "-implicit:none", "-parameters", "-encoding", "UTF-8"),
        *("-classpath", os.pathsep.join(class_path)),
    ]


def _shellcheck(root: Path, paths: list[str]) -> str:
    return _findings(root, "shellcheck", "--external-sources", "--format=gcc", "--", *paths)


def _flake8(root: Path, paths: list[str]) -> str:
    return _findings(root, "flake8", "--isolated", "--max-line-length=120", "--", *paths)


def _mypy(root: Path, paths: list[str]) -> str:
    """One call for each directory, because scripts in different directories may have the same name."""
    options = ("--strict", "--scripts-are-modules", "--follow-imports=silent", f"--cache-dir={ROOT}/target/mypy")
    return "".join(
        _findings(root, "mypy", *options, "--", *(path for path in paths if os.path.dirname(path) == directory))
        for directory in sorted({os.path.dirname(path) for path in paths})
    )


def _eslint(root: Path, paths: list[str]) -> str:
    return _install_eslint() or _findings(
        root,
        str(_ESLINT / "node_modules/.bin/eslint"),
        *("--config", str(_ESLINT / "eslint.config.mjs"), "--max-warnings=0", "--"),
        *paths,
    )


def _install_eslint() -> str:
    """Installs the versions of the lock file below target/, unless they are there."""
    shutil.copytree(ROOT / ".ci/eslint", _ESLINT, dirs_exist_ok=True)
    lock = (_ESLINT / "package-lock.json").read_bytes()
    installed = _ESLINT / "node_modules/.installed-lock"
    if installed.is_file() and installed.read_bytes() == lock:
        return ""
    options = ("--engine-strict", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline")
    failure = _findings(_ESLINT, "npm", "ci", *options)
    if not failure:
        installed.write_bytes(lock)
    return failure
