"""Runs the linters and the runner's own tests. Usage: python3 -m runner.checks FILES.json RESULTS.json"""

import json
import sys
from pathlib import Path

from runner import linters, results, self_test
from runner.repository import ROOT

if __name__ == "__main__":
    files = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
    results.save(Path(sys.argv[2]), linters.lint(ROOT, files) + self_test.run())
