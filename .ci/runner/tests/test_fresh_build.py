import os
import re
import subprocess
import unittest

from runner.repository import ROOT
from runner.tests.scratch import Scratch

# Counts its calls, and leaves a distribution without a class archive.
MAVEN = """#!/bin/sh
echo >> builds
[ ! -e broken ] || exit 1
home=distribution/target/systole-1
rm -rf $home
mkdir -p $home/bin $home/lib testing/pdu-simulator/target testing/testbed/target itests/target
printf '#!/bin/sh\\ntouch %s/lib/node.jsa\\n' $home > $home/bin/systole
chmod +x $home/bin/systole
"""


class FreshBuildTest(unittest.TestCase):
    def setUp(self):
        self.scratch = Scratch(self)
        self.scratch.write("tools/mvn", MAVEN).chmod(0o755)
        for name in ("bundles/a/A.java", "distribution/pom.xml", "testing/pom.xml", "itests/pom.xml"):
            self.scratch.write(name, "")

    def builds(self, *modules, code=0):
        """Calls ensure_built, and returns whether it ran Maven."""
        counter = self.scratch.write("builds", "")
        done = subprocess.run(
            ["bash", "-uc", '. "$0"; ensure_built "$@"', ROOT / ".ci/fresh-build", *modules],
            cwd=self.scratch.root,
            env={**os.environ, "PATH": f"{self.scratch.root}/tools:{os.environ['PATH']}"},
            capture_output=True,
        )
        self.assertEqual(done.returncode, code, done.stderr)
        return bool(counter.read_text())

    def test_builds_again_only_after_an_edit_or_a_removal(self):
        self.assertTrue(self.builds())
        self.assertFalse(self.builds())
        source = self.scratch.write("bundles/a/A.java", "class A {}")
        self.assertTrue(self.builds())
        source.unlink()
        self.assertTrue(self.builds())

    def test_a_further_module_is_built_once(self):
        self.assertEqual([self.builds(), self.builds("itests"), self.builds("itests")], [True, True, False])

    def test_a_failed_build_is_repeated(self):
        broken = self.scratch.write("broken", "")
        self.assertTrue(self.builds(code=1))
        broken.unlink()
        self.assertTrue(self.builds())

    def test_a_missing_class_archive_is_written_without_a_build(self):
        self.builds()
        archive = self.scratch.root / "distribution/target/systole-1/lib/node.jsa"
        archive.unlink()
        self.assertFalse(self.builds())
        self.assertTrue(archive.exists())

    def test_every_script_that_uses_built_files_builds_them(self):
        for script in [ROOT / "run", *(ROOT / "benchmarks").iterdir()]:
            text = script.read_text(encoding="utf-8") if script.is_file() else ""
            if text.startswith(("#!/bin/bash", "# Sourced")) and re.search(r"target/\S*(systole-|\.jar|classes)", text):
                # benchmarks/search-reverted builds patched clones of its own.
                self.assertRegex(text, r"ensure_built|mvn .* -f ", script.name)
