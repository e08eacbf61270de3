"""Runs the runner's own unit tests."""

import unittest
from pathlib import Path

from runner.results import Result, Status


def run() -> list[Result]:
    package = Path(__file__).parent
    outcome = unittest.TestResult()
    unittest.defaultTestLoader.discover(str(package / "tests"), top_level_dir=str(package.parent)).run(outcome)
    results = [Result(test.id(), "", Status.FAILED, trace) for test, trace in outcome.errors + outcome.failures]
    results += [Result(test.id(), "", Status.SKIPPED, reason) for test, reason in outcome.skipped]
    return results + [Result("runner", "", Status.PASSED)] * (outcome.testsRun - len(results))
