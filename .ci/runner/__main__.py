"""Usage: python3 -m runner packages|run [ARGUMENTS OF ./test]"""

import random
import shutil
import subprocess
import sys
from dataclasses import replace

from runner import coverage, exemptions, linters, maven, packages, repository, results, self_test, summary
from runner.repository import ROOT, SetupError
from runner.results import Result, Status
from runner.selection import Form, Selection, UsageError, find_test_classes, select


def execute(name: str, command: list[str]) -> list[Result]:
    """Runs a build step with its output on the terminal. Only a failure is a result."""
    code = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL).returncode
    return [Result(name, "", Status.FAILED, f"It exited with {code}; see its output above.")] if code else []


def remove_earlier_results() -> None:
    for module in repository.modules(ROOT):
        for reports in (maven.REPORTS, "target/surefire-reports", "target/failsafe-reports"):
            if (module / reports).exists():
                shutil.rmtree(module / reports)
        (module / coverage.DATA).unlink(missing_ok=True)


def new_files() -> list[str]:
    exempt = exemptions.exempt_files(ROOT)
    return [path for path in repository.source_files(ROOT) if path not in exempt]


def run(selection: Selection) -> int:
    # What can be refused is refused before the build.
    allowed_skips = repository.read_table(ROOT / ".ci/allowed-skips")
    to_lint = [] if selection.form is Form.SINGLE else new_files()
    if selection.form is Form.FULL and selection.seed is None:
        selection = replace(selection, seed=random.randrange(10**9))
    remove_earlier_results()
    found = []
    if any(packages.uses_releases(test) for test in selection.classes):
        found += execute("Build of the releases", ["bash", "-c", ".ci/build-releases > /dev/null"])
    build_failures = execute("Maven", maven.command(selection))
    found += build_failures
    seconds: dict[str, float] = {}
    for module in repository.modules(ROOT):
        for file in sorted(module.glob(f"{maven.REPORTS}/*/*.xml")):
            report = results.read(file)
            found += report.results
            seconds.update(report.seconds_by_suite)
    if not build_failures:
        found += check_after_build(selection, found, to_lint)
    found = summary.enforce_skip_list(found, allowed_skips)
    print(summary.render(found, seconds))
    return 1 if any(result.status is Status.FAILED for result in found) else 0


def check_after_build(selection: Selection, so_far: list[Result], to_lint: list[str]) -> list[Result]:
    # In the shorter forms a class may have only methods that their tags exclude.
    complete = selection.form in (Form.FULL, Form.SINGLE)
    expected = {test.name for test in selection.classes if complete or "@Tag(" not in test.source}
    found = summary.missing_suites(expected, so_far)
    if selection.form is not Form.SINGLE:
        print("test: running the linters and the runner's own tests", flush=True)
        found += linters.lint(ROOT, to_lint) + self_test.run()
    if selection.form is Form.FULL:
        found.append(coverage.write_report(ROOT))
        print(f"Coverage: {coverage.REPORT}/index.html\nThe same seeds again: ./test --full --seed={selection.seed}")
    return found


def main(action: str, arguments: list[str]) -> int:
    try:
        selection = select(arguments, find_test_classes(ROOT))
        if action == "packages":
            print(*packages.needed(selection, repository.read_table(ROOT / ".ci/test-packages")))
            return 0
        return run(selection)
    except UsageError as error:
        print(f"test: {error}; see ./test --help", file=sys.stderr)
        return 64
    except SetupError as error:
        print(f"test: {error}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("test: interrupted", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
