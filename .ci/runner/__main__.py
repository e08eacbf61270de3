"""Usage: python3 -m runner packages|run [ARGUMENTS OF ./test]"""

import os
import random
import shutil
import signal
import sys
from dataclasses import replace

from runner import coverage, durations, exemptions, jobs, last_run, linters, packages, repository, schedule, scope
from runner import summary
from runner.lanes import JobGroup, Lanes
from runner.repository import ROOT, SetupError
from runner.results import Result, Status
from runner.selection import Form, Selection, UsageError, find_test_classes


def remove_earlier_results() -> None:
    if jobs.DIRECTORY.exists():
        shutil.rmtree(jobs.DIRECTORY)
    for module in repository.modules(ROOT):
        (module / coverage.DATA).unlink(missing_ok=True)


def files_to_lint(selection: Selection) -> list[str]:
    exempt = exemptions.exempt_files(ROOT)
    files = [path for path in repository.source_files(ROOT) if path not in exempt]
    return [path for path in files if selection.changed_files is None or path in selection.changed_files]


def without_clusters(selection: Selection) -> tuple[Selection, list[Result]]:
    """Returns what an ordinary user can run, and a skip for each class that has cluster tests."""
    reason = "cluster tests need root"
    tagged = [test for test in selection.classes if test.mentions_tag("cluster")]
    complete = selection.form in (Form.FULL, Form.SINGLE)
    skips = [Result(test.name, "", Status.SKIPPED, reason) for test in tagged if complete or "cluster" in test.tags]
    classes = tuple(test for test in selection.classes if "cluster" not in test.tags)
    return replace(selection, classes=classes, clusters=False), skips


def run(selection: Selection) -> int:
    # What can be refused is refused before the build.
    allowed_skips = repository.read_table(ROOT / ".ci/allowed-skips")
    to_lint = files_to_lint(selection) if selection.lint else []
    if selection.form is Form.FULL and selection.seed is None:
        selection = replace(selection, seed=random.randrange(10**9))
    is_root = os.geteuid() == 0
    names = {test.name for test in selection.classes}
    runnable, found = (selection, []) if is_root else without_clusters(selection)
    plan = schedule.plan(ROOT, runnable)
    last_run.store(ROOT, selection, names, selection.lint)  # in case this run is interrupted
    lanes = Lanes(lambda line: print(line, flush=True))
    if not runnable.classes and not runnable.lint:
        print("test: there is nothing to run")
    else:
        if build(lanes, runnable):
            found += run_lanes(lanes, runnable, plan, to_lint)
        print(summary.render_times(list(lanes.times.values()), lanes.seconds))
    report = lanes.report
    found = summary.enforce_skip_list(found + report.results, allowed_skips, is_root or bool(os.environ.get("CI")))
    failed = {result.suite for result in found if result.status is Status.FAILED}
    # A failed build or a crashed JVM leaves classes without a result.
    crashed = failed - names - {*linters.PROGRAMS, jobs.FORMAT_CHECK}
    unfinished = names - {result.suite for result in found} if crashed else set()
    last_run.store(ROOT, selection, failed | unfinished, selection.lint and bool(failed - names))
    # A class that failed or was skipped may have ended early.
    incomplete = {result.suite for result in found if result.status is not Status.PASSED}
    durations.store(ROOT, selection, {name: s for name, s in report.seconds_by_suite.items() if name not in incomplete})
    if selection.form is Form.FULL:
        print(f"The same seeds again: ./test --full --seed={selection.seed}")
    print(summary.render(found, report.seconds_by_suite))
    return 1 if failed else 0


def build(lanes: Lanes, selection: Selection) -> bool:
    """Returns whether everything was built."""
    remove_earlier_results()
    print(f"test: the output of each job is in {jobs.DIRECTORY.relative_to(ROOT)}")
    releases = [jobs.build_releases()] if any(packages.uses_releases(test) for test in selection.classes) else []
    lanes.run([JobGroup("build", 1, [*releases, jobs.build(selection)])])
    if selection.classes and not lanes.report.results:
        lanes.run([JobGroup("build", 1, [jobs.compile_launcher(selection)])])
    return not lanes.report.results


def run_lanes(lanes: Lanes, selection: Selection, plan: schedule.Schedule, to_lint: list[str]) -> list[Result]:
    """Runs both lanes, and returns the results that belong to no job."""
    background = jobs.tests(selection, plan.background, background=True)
    if selection.lint:
        # After the longest batch, so that their findings come early.
        checks = jobs.checks(selection, to_lint)
        background = replace(background, jobs=[*background.jobs[:1], *checks, *background.jobs[1:]])
    lanes.run([jobs.tests(selection, phase, background=False) for phase in plan.foreground], [background])
    # In the shorter forms a class may have only methods that their tags exclude.
    complete = selection.form in (Form.FULL, Form.SINGLE)
    expected = {test.name for test in selection.classes if complete or "@Tag(" not in test.source}
    found = summary.missing_suites(expected, lanes.report.results)
    if selection.coverage:
        found.append(coverage.write_report(ROOT))
        print(f"Coverage: {coverage.REPORT}/index.html")
    return found


def main(action: str, arguments: list[str]) -> int:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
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
