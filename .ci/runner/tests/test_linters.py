"""Runs the real linters, so a linter that has silently stopped finding anything fails the gate."""

import unittest

from runner import linters
from runner.results import Status
from runner.tests.scratch import Scratch

PAGE = "bundles/web-console/src/main/resources/page/"


class LintersTest(unittest.TestCase):
    def lint(self, files):
        scratch = Scratch(self)
        for path, text in files.items():
            scratch.write(path, text)
        results = linters.lint(scratch.root, sorted(files))
        for result in results:
            if result.status is Status.SKIPPED:
                self.skipTest(result.detail)
        return {result.suite: result for result in results}

    def test_each_linter_finds_its_planted_bug_and_nothing_in_the_clean_files(self):
        found = self.lint({
            "Bad.java": "class Bad { boolean same(String a, Integer b) { return a.equals(b); } }\n",
            "Clean.java": "package clean;\nclass Clean {}\n",
            "bin/bad": "#!/bin/sh\nrm $1\n",
            "bin/clean": '#!/usr/bin/env bash\nrm "$1"\n',
            "bin/unused": "#!/usr/bin/python3 -I\nimport os\n",
            "untyped.py": "def one():\n    return 1\n",
            "tests/clean.py": "def one():\n    return 1\n",
            PAGE + "bad.js": "document.title = process.title;\n",
            PAGE + "clean.js": "export const title = document?.title;\n",
            "clean.txt": "rm $1\n",
        })
        for linter, finding in [
            ("Error Prone", r"Bad.java:1: .*EqualsIncompatibleType"),
            ("ShellCheck", r"bin/bad:2:.*SC2086"),
            ("flake8", r"bin/unused:2:.*F401"),
            ("mypy", r"untyped.py:1: .*no-untyped-def"),
            ("ESLint", r"bad.js\s+1:\d+ .*'process' is not defined"),
        ]:
            self.assertIs(found[linter].status, Status.FAILED, linter)
            self.assertRegex(found[linter].detail, finding)
            self.assertNotRegex(found[linter].detail, r"(?i)clean")

    def test_a_linter_without_files_is_not_counted(self):
        found = self.lint({"clean.sh": "#!/bin/sh\ntrue\n"})
        self.assertEqual({name: result.status for name, result in found.items()}, {"ShellCheck": Status.PASSED})
