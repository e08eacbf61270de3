import unittest
from collections import Counter

from runner import durations, junit, repository, schedule, scope, selection
from runner.selection import UsageError
from runner.tests.scratch import Scratch

CLASSES = [
    selection.TestClass("pure", "org.FastTest", ""),
    selection.TestClass("pure", "org.HangsTest", "assertTimeoutPreemptively("),
    selection.TestClass("waits", "org.ATest", ""),
    selection.TestClass("waits", "org.BTest", ""),
    selection.TestClass("waits", "org.CTest", ""),
    selection.TestClass("itests", "org.NodeIT", '    @Tag("cluster")'),
    selection.TestClass("itests", "org.LongIT", '@Tag("cluster")\n@Tag("gate")'),
    selection.TestClass("itests", "org.StoryIT", '@Tag("cluster")\n@Tag("gate")\n@Tag("exclusive")'),
]


def names(phase):
    return [[test.name for test in batch.classes] for batch in phase.batches]


class ScheduleTest(unittest.TestCase):
    def setUp(self):
        self.scratch = Scratch(self)
        self.scratch.write(durations.COMMITTED, "ATest 10\nBTest 25\nCTest 10\nNodeIT 5\nLongIT 500\nStoryIT 50")
        for module, properties in [
            (".", "<test.lane>foreground</test.lane>"),
            ("pure", "<test.lane>background</test.lane>"),
            ("waits", "<forkCount>2</forkCount>"),
            ("itests", ""),
        ]:
            self.scratch.write(f"{module}/pom.xml", f"<project><properties>{properties}</properties></project>")

    def plan(self, *arguments):
        return schedule.plan(self.scratch.root, selection.select(list(arguments), CLASSES))

    def test_only_tests_without_a_deadline_get_a_low_priority(self):
        self.assertEqual(names(self.plan().background), [["FastTest"]])
        self.assertEqual(names(self.plan("FastTest").background), [])

    def test_a_module_is_split_evenly_and_the_longest_batch_starts_first(self):
        self.assertEqual(names(self.plan().foreground[0]), [["BTest"], ["ATest", "CTest"], ["HangsTest"]])

    def test_single_nodes_and_exclusive_clusters_run_alone(self):
        _, serial, clusters = self.plan().foreground
        self.assertEqual((serial.slots, names(serial)), (1, [["StoryIT"], ["NodeIT"]]))
        self.assertEqual(names(clusters), [["LongIT"], ["NodeIT"]])
        self.assertEqual(serial.batches[1].excluded_tags, "cluster")
        self.assertEqual(clusters.batches[1].excluded_tags, "!cluster | exclusive")

    def test_classes_that_share_a_cluster_share_a_jvm(self):
        sharing = [selection.TestClass("itests", name, '@Tag("cluster")\n@Shared') for name in ("o.AIT", "o.BIT")]
        plan = schedule.plan(self.scratch.root, selection.select(["--full"], [*sharing, CLASSES[6]]))
        self.assertEqual(names(plan.foreground[2]), [["LongIT"], ["AIT", "BIT"]])

    def test_the_number_of_clusters_depends_on_the_form_and_the_user(self):
        for arguments, slots in [([], 2), (["--full"], 4), (["--full", "-Dconcurrent.clusters=1"], 1)]:
            self.assertEqual(self.plan(*arguments).foreground[2].slots, slots)
        with self.assertRaisesRegex(UsageError, "concurrent.clusters takes a positive number"):
            self.plan("-Dconcurrent.clusters=0")

    def test_the_parts_together_schedule_every_class_of_the_repository(self):
        classes = selection.find_test_classes(repository.ROOT)
        for count in (1, 2, 7):
            parts_of_class, linted = Counter(), 0
            for number in range(1, count + 1):
                part = scope.resolve(repository.ROOT, ["--full", "--part", f"{number}/{count}"], classes)
                linted += part.lint
                plan = schedule.plan(repository.ROOT, part)
                phases = (*plan.foreground, plan.background)
                parts_of_class.update({test for phase in phases for batch in phase.batches for test in batch.classes})
            self.assertEqual(parts_of_class, Counter(classes))
            self.assertEqual(linted, 1)


class JUnitTest(unittest.TestCase):
    def properties(self, *arguments):
        batch = schedule.Batch("pure", (CLASSES[0],))
        return junit.system_properties(selection.select(list(arguments), CLASSES), batch, False)

    def test_only_the_full_run_uses_random_seeds(self):
        self.assertEqual(self.properties("--full", "--seed=7")["faults.seed"], "7")
        for form in ([], ["--fast"], ["StoryIT"]):
            self.assertNotRegex(" ".join(self.properties(*form)), "seed|random")

    def test_the_users_properties_count(self):
        properties = self.properties("-Dlog.kills=200", "-Dverbose", "-Dempty=", "--full", "--seed=1")
        self.assertEqual([properties[name] for name in ("log.kills", "verbose", "empty")], ["200", "true", ""])

    def test_unit_tests_get_the_timeout_of_the_parent_pom(self):
        self.assertEqual(self.properties()["junit.jupiter.execution.timeout.default"], "300 s")

    def test_methods_are_named_as_for_surefire(self):
        pattern = f"^({junit.method_pattern('plays+fence*')})$"
        for name in ("plays", "fencesANode"):
            self.assertRegex(name, pattern)
        self.assertNotRegex("playsTwice", pattern)
