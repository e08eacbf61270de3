"""Usage: python3 -m runner packages|run [ARGUMENTS OF ./test]"""

import os
import random
import shutil
import subprocess
import sys
from dataclasses import replace

from runner import coverage, durations, exemptions, last_run, linters, maven, packages, repository, results, scope
from runner import self_test, summary
from runner.repository import ROOT, SetupError
from runner.results import Report, Result, Status
from runner.selection import Form, Selection, UsageError, find_test_classes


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


def files_to_lint(selection: Selection) -> list[str]:
    exempt = exemptions.exempt_files(ROOT)
    files = [path for path in repository.source_files(ROOT) if path not in exempt]
    return [path for path in files if selection.changed_files is None or path in selection.changed_files]


def read_reports() -> Report:
    merged = Report([], {})
    for module in repository.modules(ROOT):
        for file in sorted(module.glob(f"{maven.REPORTS}/*/*.xml")):
            report = results.read(file)
            merged.results.extend(report.results)
            for suite, seconds in report.seconds_by_suite.items():
                merged.seconds_by_suite[suite] = merged.seconds_by_suite.get(suite, 0) + seconds
    return merged


def without_clusters(selection: Selection) -> tuple[Selection, list[Result]]:
    """Returns what an ordinary user can run, and a skip for each class that has cluster tests."""
    reason = "cluster tests need root"
    tagged = [test for test in selection.classes if '@Tag("cluster")' in test.source]
    complete = selection.form in (Form.FULL, Form.SINGLE)
    skips = [Result(test.name, "", Status.SKIPPED, reason) for test in tagged if complete or "cluster" in test.tags]
    return replace(selection, classes=tuple(test for test in selection.classes if "cluster" not in test.tags)), skips


def run(selection: Selection) -> int:
    # What can be refused is refused before the build.
    allowed_skips = repository.read_table(ROOT / ".ci/allowed-skips")
    to_lint = files_to_lint(selection) if selection.lint else []
    if selection.form is Form.FULL and selection.seed is None:
        selection = replace(selection, seed=random.randrange(10**9))
    is_root = os.geteuid() == 0
    names = {test.name for test in selection.classes}
    runnable, found = (selection, []) if is_root else without_clusters(selection)
    last_run.store(ROOT, selection, names, selection.lint)  # in case this run is interrupted
    report = Report([], {})
    if runnable.classes or runnable.lint:
        report = build_and_test(runnable, to_lint, is_root)
    else:
        print("test: there is nothing to run")
    found = summary.enforce_skip_list(found + report.results, allowed_skips, is_root or bool(os.environ.get("CI")))
    failed = {result.suite for result in found if result.status is Status.FAILED}
    # A failed build or a crashed JVM leaves classes without a result.
    unfinished = names - {result.suite for result in found} if failed - names - set(linters.PROGRAMS) else set()
    last_run.store(ROOT, selection, failed | unfinished, selection.lint and bool(failed - names))
    durations.store(ROOT, selection, report.seconds_by_suite)
    if selection.form is Form.FULL:
        print(f"The same seeds again: ./test --full --seed={selection.seed}")
    print(summary.render(found, report.seconds_by_suite))
    return 1 if failed else 0


def build_and_test(selection: Selection, to_lint: list[str], clusters: bool) -> Report:
    remove_earlier_results()
    found = []
    if any(packages.uses_releases(test) for test in selection.classes):
        found += execute("Build of the releases", ["bash", "-c", ".ci/build-releases > /dev/null"])
    build_failures = execute("Maven", maven.command(selection, clusters))
    report = read_reports()
    report.results.extend(found + (build_failures or check_after_build(selection, report, to_lint)))
    return report


def check_after_build(selection: Selection, report: Report, to_lint: list[str]) -> list[Result]:
    # In the shorter forms a class may have only methods that their tags exclude.
    complete = selection.form in (Form.FULL, Form.SINGLE)
    expected = {test.name for test in selection.classes if complete or "@Tag(" not in test.source}
    found = summary.missing_suites(expected, report.results)
    found += summary.unknown_suites({test.name for test in selection.classes}, set(report.seconds_by_suite))
    if selection.lint:
        print("test: running the linters and the runner's own tests", flush=True)
        found += linters.lint(ROOT, to_lint) + self_test.run()
    if selection.coverage:
        found.append(coverage.write_report(ROOT))
        print(f"Coverage: {coverage.REPORT}/index.html")
    return found


def main(action: str, arguments: list[str]) -> int:
    try:
        selection = scope.resolve(ROOT, arguments, find_test_classes(ROOT))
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
    except PermissionError as error:
        print(f"test: {error}; if root has built this checkout, remove its target directories", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("test: interrupted", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
