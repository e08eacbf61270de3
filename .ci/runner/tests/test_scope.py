import unittest
from collections import Counter

from runner import durations, last_run, maven, repository, scope, selection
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
    def test_the_parts_together_contain_every_class_exactly_once(self):
        classes = selection.find_test_classes(repository.ROOT)
        for count in (1, 2, 7):
            passed_to_maven, linted = Counter(), 0
            for number in range(1, count + 1):
                part = scope.resolve(repository.ROOT, ["--full", "--part", f"{number}/{count}"], classes)
                linted += part.lint
                for option in maven.command(part):
                    if option.startswith(("-Dtest=", "-Dit.test=")):
                        passed_to_maven.update(option.partition("=")[2].split(","))
            self.assertEqual(passed_to_maven, Counter({test.qualified_name for test in classes}))
            self.assertEqual(linted, 1)

    def test_parts_are_balanced_by_the_committed_times_only(self):
        self.scratch.write(durations.COMMITTED, "\ufeffTopIT 90\r\nBaseTest 40 \r\n\r\nMiddleTest\t45.5")
        durations.store(self.scratch.root, self.resolve("--full"), {"PageTest": 1000})
        self.assertEqual(self.names("--full", "--part=1/2"), {"TopIT"})
        stored = durations.read(self.scratch.root / durations.MEASURED / "full")
        self.assertEqual(stored, {"TopIT": 90, "BaseTest": 40, "MiddleTest": 45.5, "PageTest": 1000})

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
        self.assertIn("-pl top -am -Dtest=none -Dit.test=org.TopIT ", " ".join(maven.command(again)))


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

    def test_the_parent_pom_affects_everything(self):
        self.scratch.write("pom.xml", "")
        self.assertEqual(self.resolve("--changed").classes, tuple(CLASSES))
