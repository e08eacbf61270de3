import unittest

from runner import results, summary
from runner.results import Result, Status
from runner.tests.scratch import Scratch

HEAD = (
    '<e:events xmlns="https://schemas.opentest4j.org/reporting/core/0.2.0"'
    ' xmlns:e="https://schemas.opentest4j.org/reporting/events/0.2.0"'
    ' xmlns:java="https://schemas.opentest4j.org/reporting/java/0.2.0"'
    ' xmlns:junit="https://schemas.junit.org/open-test-reporting">'
)


def started(number, parent, name, kind, method=""):
    parent_id = f'parentId="{parent}"' if parent else ""
    source = f'<sources><java:methodSource methodName="{method}"/></sources>' if method else ""
    return (
        f'<e:started id="{number}" name="{name}" {parent_id} time="2026-01-01T00:00:00.123456789Z"><metadata>'
        f"<junit:legacyReportingName>org.x.{name}</junit:legacyReportingName><junit:type>{kind}</junit:type>"
        f"</metadata>{source}</e:started>"
    )


def finished(number, status, content=""):
    time = "2026-01-01T00:00:03.123456789Z"
    return f'<e:finished id="{number}" time="{time}"><result status="{status}">{content}</result></e:finished>'


class ReportTest(unittest.TestCase):
    def read(self, *events):
        engine = started(1, None, "JUnit Jupiter", "CONTAINER")
        text = HEAD + engine + "".join(events) + finished(1, "SUCCESSFUL") + "</e:events>"
        return results.read(Scratch(self).write("report.xml", text))

    def test_counts_tests_and_not_their_containers(self):
        report = self.read(
            started(2, 1, "ATest", "CONTAINER"),
            started(3, 2, "adds(int)", "CONTAINER", "adds"),
            started(4, 3, "[1] 7", "TEST", "adds"),
            finished(4, "SUCCESSFUL"),
            started(5, 3, "[2] 8", "TEST", "adds"),
            finished(5, "FAILED", "<java:throwable>wrong sum</java:throwable>"),
            finished(3, "SUCCESSFUL"),
            finished(2, "SUCCESSFUL"),
        )
        self.assertEqual(
            report.results,
            [Result("ATest", "adds", Status.PASSED, "", "[1] 7"),
             Result("ATest", "adds", Status.FAILED, "wrong sum", "[2] 8")],
        )
        self.assertEqual(report.seconds_by_suite, {"ATest": 3})

    def test_sees_a_class_that_was_skipped_in_its_set_up(self):
        aborted = finished(2, "ABORTED", "<java:throwable>needs root</java:throwable>")
        report = self.read(started(2, 1, "ATest", "CONTAINER"), aborted)
        self.assertEqual(report.results, [Result("ATest", "", Status.SKIPPED, "needs root")])

    def test_a_truncated_report_is_a_failure(self):
        report = results.read(Scratch(self).write("report.xml", HEAD + started(1, None, "JUnit", "CONTAINER")))
        self.assertEqual([result.status for result in report.results], [Status.FAILED])

    def test_a_missing_report_is_a_failure(self):
        report = results.read(Scratch(self).root / "report.xml")
        self.assertEqual([result.status for result in report.results], [Status.FAILED])


class SummaryTest(unittest.TestCase):
    def test_only_listed_skips_pass(self):
        names = [("ATest", "any"), ("BTest", "listed"), ("BTest", "other"), ("BTest", "")]
        skips = [Result(suite, method, Status.SKIPPED, "needs zsh") for suite, method in names]
        text = summary.render(summary.enforce_skip_list(skips, {"ATest": "GPL", "BTest#listed": "same"}), {})
        self.assertIn("SKIPPED ATest#any: GPL", text)
        self.assertIn("FAILED BTest#other\n  The test was skipped: needs zsh", text)
        self.assertTrue(text.endswith("Failed: BTest#other, BTest\n0 passed, 2 failed, 2 skipped"), text)

    def test_an_ordinary_user_is_told_what_was_left_out(self):
        skips = [Result(suite, "", Status.SKIPPED, "Assumption failed: needs root\n\tat x") for suite in ("A", "B")]
        text = summary.render(summary.enforce_skip_list(skips, {}, strict=False), {})
        self.assertEqual(text, "SKIPPED A, B: needs root\n0 passed, 0 failed, 2 skipped")

    def test_the_times_name_each_phase_and_the_total(self):
        text = summary.render_times([summary.PhaseTime("build", 125.5, 200), summary.PhaseTime("tests", 9, 4)], 140)
        self.assertRegex(text, r"\nbuild +2:05 +200\ntests +0:09 +4\ntotal +2:20 +204$")

    def test_a_class_without_results_fails(self):
        missing = summary.missing_suites({"ATest", "BTest"}, [Result("ATest", "a", Status.PASSED)])
        self.assertEqual([(result.name, result.status) for result in missing], [("BTest", Status.FAILED)])

    def test_a_long_failure_keeps_its_start_its_end_and_our_frames(self):
        frames = "\tat org.junit.Assert.fail(Assert.java:1)\n\tat org.systole.ATest.a(ATest.java:9)\n"
        detail = "expected 1\n" + frames + "noise\n" * 5000 + "node3 is down"
        text = summary.render([Result("ATest", "a", Status.FAILED, detail)], {})
        self.assertRegex(text, r"(?s)expected 1.*ATest.java:9.*lines omitted.*node3 is down")
        self.assertNotIn("org.junit", text)
        self.assertLess(len(text.splitlines()), 500)
