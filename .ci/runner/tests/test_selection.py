import re
import unittest

from runner import maven, packages, repository, selection
from runner.selection import UsageError

CLASSES = [
    selection.TestClass("a", "org.a.UnitTest", "class UnitTest {}"),
    selection.TestClass("b", "org.b.UnitTest", "class UnitTest {}"),
    selection.TestClass("itests", "org.i.StoryIT", '@Tag("cluster")\nclass StoryIT {\n    @Tag("gate")\n}'),
    selection.TestClass("itests", "org.i.RedisIT", '@Tag("cluster")\nclass RedisIT { Released.FIRST }'),
    selection.TestClass("itests", "org.i.QuietIT", '@Tag("soak")\nclass QuietIT {}'),
]
TABLE = {"zsh=zsh": "UnitTest", "redis-server=redis-server": "RedisIT QuietIT"}


def select(*arguments):
    return selection.select(list(arguments), CLASSES)


def names(*arguments):
    return {test.name for test in select(*arguments).classes}


class SelectionTest(unittest.TestCase):
    def test_each_form_includes_the_shorter_one(self):
        self.assertEqual(names("--lint"), set())
        self.assertEqual(names("--fast"), {"UnitTest"})
        self.assertEqual(names(), {"UnitTest", "StoryIT"})
        self.assertEqual(names("--full"), {"UnitTest", "StoryIT", "RedisIT", "QuietIT"})

    def test_a_class_is_found_by_name_or_path(self):
        self.assertEqual(select("UnitTest").classes, tuple(CLASSES[:2]))
        for name in ("b.UnitTest", "org.b.UnitTest", "b/src/test/java/org/b/UnitTest.java"):
            self.assertEqual(select(name).classes, (CLASSES[1],))

    def test_no_class_with_tests_is_overlooked(self):
        found = {test.name for test in selection.find_test_classes(repository.ROOT)}
        for module in repository.modules(repository.ROOT):
            for file in (module / "src/test/java").rglob("*.java"):
                source = file.read_text(encoding="utf-8")
                is_concrete = re.search(r"^(public )?(final )?class ", source, re.MULTILINE)
                if is_concrete and re.search(r"^ *" + selection.TEST_ANNOTATION, source, re.MULTILINE):
                    self.assertTrue(file.stem in found, f"no form runs {file}; name it *Test or *IT")

    def test_refuses_wrong_arguments(self):
        for arguments, message in [
            (["StoryIt"], "no test class 'StoryIt' .similar: StoryIT"),
            (["Test"], "no test class"),
            ([""], "no test class"),
            (["--ful"], "unknown option '--ful'"),
            (["--fast", "StoryIT"], "one form or one test class"),
            (["--seed=1"], "--seed requires --full"),
            (["--full", "--seed=x"], "takes a number"),
        ]:
            with self.assertRaisesRegex(UsageError, message):
                select(*arguments)


class PackagesTest(unittest.TestCase):
    def test_a_form_needs_only_the_packages_of_its_classes(self):
        self.assertEqual(packages.needed(select("StoryIT"), TABLE), [])
        self.assertEqual(packages.needed(select("RedisIT"), TABLE), ["redis-server=redis-server", packages.GIT])
        self.assertEqual(packages.needed(select(), TABLE), ["zsh=zsh", *packages.LINTERS])

    def test_the_gate_builds_no_release(self):
        gate = selection.select([], selection.find_test_classes(repository.ROOT))
        users = [test.name for test in gate.classes if packages.uses_releases(test)]
        self.assertEqual(users, [], 'read ReleasedFiles instead, or replace the tag "gate" with "extended"')

    def test_the_tables_name_only_tests_that_exist(self):
        sources = {}
        for test in selection.find_test_classes(repository.ROOT):
            sources[test.name] = sources.get(test.name, "") + test.source
        for users in repository.read_table(repository.ROOT / ".ci/test-packages").values():
            self.assertEqual(set(users.split()) - set(sources), set())
        for skipped in repository.read_table(repository.ROOT / ".ci/allowed-skips"):
            name, _, method = skipped.partition("#")
            self.assertTrue(name in sources and method in sources[name], skipped)


class MavenTest(unittest.TestCase):
    def test_one_class_builds_only_its_module_and_what_that_needs(self):
        self.assertIn("-pl itests -am", " ".join(maven.build_command(select("StoryIT#plays"))))

    def test_the_users_properties_come_last(self):
        self.assertEqual(maven.build_command(select("-Dlog.kills=200", "--full", "--seed=1"))[-1], "-Dlog.kills=200")
