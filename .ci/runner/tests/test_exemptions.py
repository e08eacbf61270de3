import unittest

from runner import exemptions, repository
from runner.tests.scratch import Scratch

OLD_TEXT = "".join(f"line {number} of an old file\n" for number in range(20))


class ExemptionsTest(unittest.TestCase):
    def setUp(self):
        self.scratch = Scratch(self)
        self.scratch.git("init")
        self.scratch.write("a/Old.java", OLD_TEXT)
        self.scratch.write(exemptions.LIST, "# comment\na/Old.java\n")
        self.baseline = self.scratch.commit()

    def exempt(self):
        return exemptions.exempt_files(self.scratch.root, self.baseline)

    def test_a_file_stays_exempt_when_it_is_moved_rewritten_and_moved_again(self):
        self.scratch.git("mv", "a", "b")
        self.scratch.commit()
        self.scratch.write("b/Old.java", "entirely different\n")
        self.scratch.commit()
        self.assertEqual(self.exempt(), {"b/Old.java"})
        self.scratch.git("mv", "b/Old.java", "b/Renamed.java")
        self.assertEqual(self.exempt(), {"b/Renamed.java"})
        self.scratch.commit()
        self.assertEqual(self.exempt(), {"b/Renamed.java"})

    def test_a_copy_is_new(self):
        self.scratch.write("b/Old.java", OLD_TEXT)
        self.scratch.commit()
        self.assertEqual(self.exempt(), {"a/Old.java"})

    def test_a_new_file_at_the_path_of_a_deleted_one_is_new(self):
        self.scratch.git("rm", "a/Old.java")
        self.scratch.commit()
        self.scratch.write("a/Old.java", "new\n")
        self.scratch.commit()
        self.assertEqual(self.exempt(), set())

    def test_the_list_cannot_grow(self):
        self.scratch.write("a/New.java", "new\n")
        self.scratch.write(exemptions.LIST, "a/New.java\n")
        with self.assertRaisesRegex(repository.SetupError, "lists a/New.java"):
            self.exempt()

    def test_a_missing_history_names_the_remedy(self):
        with self.assertRaisesRegex(repository.SetupError, "git fetch --unshallow"):
            exemptions.exempt_files(self.scratch.root, "0123abc")
