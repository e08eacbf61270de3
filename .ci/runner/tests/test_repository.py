import random
import unittest

from runner import repository
from runner.tests.scratch import Scratch


class TableTest(unittest.TestCase):
    def read(self, text):
        return repository.read_table(Scratch(self).write("table", text))

    def test_reads_back_any_table_however_it_was_saved(self):
        for seed in range(100):
            draw = random.Random(seed)
            table = {f"A#key{n}": [f"wörd{draw.randrange(9)}" for _ in range(draw.randint(1, 4))] for n in range(3)}
            end = draw.choice(["\n", "\r\n", "  \n", "\n\n", "\n# comment\n"])
            indent = draw.choice([" ", "    ", "\t"])
            text = "".join(key + end + "".join(indent + word + end for word in words) for key, words in table.items())
            expected = {key: " ".join(words) for key, words in table.items()}
            self.assertEqual(self.read(draw.choice(["", "\ufeff"]) + text), expected, f"seed {seed}")

    def test_names_the_line_of_a_mistake(self):
        for text, message in [
            ("# x\nATest\nBTest\n  why\n", "table:2: ATest has no text"),
            ("  why\n", "table:1: indented text"),
            ("ATest why\n", "table:1: an entry starts with one word"),
            ("ATest\n why\nATest\n why\n", "table:3: ATest is also on line 1"),
        ]:
            with self.assertRaisesRegex(repository.SetupError, message):
                self.read(text)


class SourceFilesTest(unittest.TestCase):
    def test_lists_untracked_files_but_neither_ignored_nor_deleted_ones(self):
        scratch = Scratch(self)
        scratch.git("init")
        scratch.write(".gitignore", "target/\n")
        deleted = scratch.write("deleted.py", "")
        scratch.commit()
        deleted.unlink()
        scratch.write("target/built.py", "")
        scratch.write("né w.py", "")
        self.assertEqual(repository.source_files(scratch.root), [".gitignore", "né w.py"])
