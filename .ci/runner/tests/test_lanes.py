import os
import unittest

from runner.lanes import Job, JobGroup, Lanes
from runner.processes import Command
from runner.results import Report, Result, Status
from runner.tests.scratch import Scratch


class LanesTest(unittest.TestCase):
    def setUp(self):
        self.root = Scratch(self).root
        self.printed = []
        self.lanes = Lanes(self.printed.append)

    def job(self, name, script, low_priority=False):
        def read(ended):
            return Report([Result(name, "", Status.FAILED if ended.code else Status.PASSED)], {})

        arguments = ["timeout", "600", "sh", "-c", script]
        return Job(name, Command(arguments, self.root, self.root / f"{name}.log", low_priority=low_priority), read)

    def statuses(self):
        return {result.suite: result.status for result in self.lanes.report.results}

    def test_lanes_run_concurrently_and_their_groups_in_turn(self):
        os.mkfifo(self.root / "pipe")
        first = JobGroup("first", 1, [self.job("reader", "cat pipe > received")])
        second = JobGroup("second", 1, [self.job("check", "grep hello received")])
        self.lanes.run([first, second], [JobGroup("other", 1, [self.job("writer", "echo hello > pipe")])])
        self.assertEqual(self.statuses(), dict.fromkeys(("reader", "writer", "check"), Status.PASSED))
        self.assertEqual(set(self.lanes.times), {"first", "second", "other"})

    def test_a_failed_job_is_reported_and_the_others_still_run(self):
        self.lanes.run([JobGroup("tests", 1, [self.job("bad", "exit 3"), self.job("good", "true")])])
        self.assertEqual(self.statuses(), {"bad": Status.FAILED, "good": Status.PASSED})
        self.assertRegex(self.printed[1], r"bad: 0 passed, 1 failed \(\d+ s, \d+ CPU s; 1 left\)")

    def test_a_background_job_has_a_low_priority(self):
        self.lanes.run([JobGroup("background", 1, [self.job("priority", "nice", low_priority=True)])])
        self.assertEqual(int((self.root / "priority.log").read_text()), min(19, os.nice(0) + 15))

    def test_an_error_ends_the_jobs_of_the_other_lane(self):
        os.mkfifo(self.root / "pipe")
        missing = Job("missing", Command(["./no-such-program"], self.root, None), None)
        failing = JobGroup("failing", 1, [self.job("reader", "cat pipe"), missing])
        endless = self.job("endless", "echo started > pipe; exec tail -f /dev/null", low_priority=True)
        with self.assertRaises(FileNotFoundError):
            self.lanes.run([failing], [JobGroup("other", 1, [endless, self.job("later", "true")])])
        self.assertEqual(self.statuses(), {"reader": Status.PASSED, "endless": Status.FAILED})
