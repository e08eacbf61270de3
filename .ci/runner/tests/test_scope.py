import unittest

from runner import durations, junit, last_run, maven, schedule, scope, selection
from runner.repository import SetupError
from runner.selection import Form, UsageError
from runner.tests.scratch import Scratch

CLASSES = [
    selection.TestClass("base", "org.BaseTest", ""),
    selection.TestClass("bundles/middle", "org.MiddleTest", ""),
    selection.TestClass("top", "org.TopIT", ""),
    selection.TestClass("other", "org.PageTest", 'Page.of("guide.md")'),
    selection.TestClass("testing/architecture-tests", "org.TidyTest", ""),
]


class ScratchProject(unittest.TestCase):
    def setUp(self):
        self.scratch = Scratch(self)

    def resolve(self, *arguments):
        return scope.resolve(self.scratch.root, list(arguments), CLASSES)

    def names(self, *arguments):
        return {test.name for test in self.resolve(*arguments).classes}


class PartTest(ScratchProject):
    def test_parts_are_balanced_by_the_committed_times_only(self):
        self.scratch.write(durations.COMMITTED, "\ufeffTopIT 90\r\nBaseTest 40 \r\n\r\nMiddleTest\t45.5")
        durations.store(self.scratch.root, self.resolve("--full"), {"PageTest": 1000})
        self.assertEqual(self.names("--full", "--part=1/2"), {"TopIT"})
        stored = durations.read(self.scratch.root / durations.MEASURED / "full")
        self.assertEqual(stored, {"TopIT": 90, "BaseTest": 40, "MiddleTest": 45.5, "PageTest": 1000})

    def test_a_class_that_ran_alone_gets_a_time_if_it_has_none(self):
        self.scratch.write(durations.COMMITTED, "TopIT 90")
        for argument in ("TopIT", "BaseTest", "MiddleTest#one"):
            durations.store(self.scratch.root, self.resolve(argument), {argument.partition("#")[0]: 7})
        self.assertEqual(durations.read(self.scratch.root / durations.MEASURED / "full"), {"TopIT": 90, "BaseTest": 7})

    def test_an_invalid_time_is_reported_with_its_line(self):
        self.scratch.write(durations.COMMITTED, "# comment\nTopIT long\n")
        with self.assertRaisesRegex(SetupError, "test-times:2: "):
            self.resolve("--full", "--part", "1/2")

    def test_refuses_invalid_arguments(self):
        for line in ("--part 1/2", "--full --part", "--full --part 0/2", "--full --part 3/2", "--changed --failed",
                     "--failed --full", "--changed TopIT", "--failed"):
            with self.assertRaises(UsageError, msg=line):
                self.resolve(*line.split())


class FailedTest(ScratchProject):
    def test_repeats_the_classes_with_the_form_seed_and_properties(self):
        last_run.store(self.scratch.root, self.resolve("--full", "--seed=7", "-Da=1"), {"TopIT", "Maven"}, False)
        again = self.resolve("--failed", "-Db=2")
        self.assertEqual((again.form, again.seed, again.properties), (Form.FULL, 7, ("-Da=1", "-Db=2")))
        self.assertEqual(again.classes, (CLASSES[2],))
        self.assertIn("-pl top -am ", " ".join(maven.build_command(again)))


class ChangedTest(ScratchProject):
    def setUp(self):
        super().setUp()
        self.scratch.git("init", "--initial-branch=main")
        for module, used in [("base", "junit"), ("bundles/middle", "base"), ("top", "middle"), ("other", "junit")]:
            self.scratch.write(f"{module}/pom.xml", f"<artifactId>{used}</artifactId>")
        self.first = self.scratch.commit()

    def test_selects_a_module_and_its_indirect_dependents(self):
        self.assertEqual(self.names("--changed"), set())
        self.scratch.write("top/New.java", "")
        self.assertEqual(self.names("--changed"), {"TopIT", "TidyTest"})
        self.scratch.commit()
        self.scratch.write("base/pom.xml", "")
        self.assertEqual(self.names("--changed"), {"BaseTest", "MiddleTest", "TopIT", "TidyTest"})

    def test_includes_commits_that_the_upstream_branch_lacks(self):
        self.scratch.git("checkout", "--track", "-b", "topic", "main")
        self.scratch.write("docs/guide.md", "")
        self.scratch.commit()
        self.assertEqual(self.names("--changed"), {"PageTest", "TidyTest"})
        self.assertEqual(self.resolve(f"--changed={self.first}").changed_files, ("docs/guide.md",))
        self.assertEqual(self.names("--changed=HEAD"), set())
        with self.assertRaisesRegex(UsageError, "no such commit"):
            self.resolve("--changed=mian")

    def test_selects_the_extended_tests_that_the_gate_leaves_out(self):
        classes = [
            selection.TestClass("top", "org.LongTest", '@Tag("extended")'),
            selection.TestClass("top", "org.LongIT", '@Tag("cluster")\nclass LongIT {\n    @Tag("extended")'),
            selection.TestClass("top", "org.OtherIT", '@Tag("cluster")'),
        ]
        self.scratch.write("base/New.java", "")
        forms = ([], ["--changed"], ["--changed", "--fast"], ["--full"])
        selections = [scope.resolve(self.scratch.root, arguments, classes) for arguments in forms]
        self.assertEqual([len(selected.classes) for selected in selections], [0, 2, 1, 3])
        expressions = [junit.excluded_tags(selected, schedule.Batch("top", ())) for selected in selections]
        self.assertEqual(["(extended)" in expression for expression in expressions], [True, False, False, False])
        last_run.store(self.scratch.root, selections[1], {"LongTest"}, False)
        self.assertTrue(scope.resolve(self.scratch.root, ["--failed"], classes).extended)

    def test_the_parent_pom_affects_everything(self):
        self.scratch.write("pom.xml", "")
        self.assertEqual(self.resolve("--changed").classes, tuple(CLASSES))
