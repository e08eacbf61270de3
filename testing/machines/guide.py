"""Runs the commands of a guide in docs/: each code block that begins with "# on NODE" or "# on every node"."""

import re
from pathlib import Path

from machine import Machine, run_on_all

DOCS = Path(__file__).parents[2] / "docs"
BLOCK = re.compile(r"^```\n# on ([\w ]+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
SUBSTITUTIONS = {
    "192.0.2.": "10.0.5.",
    "/dev/sdb": "/dev/vde",
    # Under emulation, shell agents exceed the timeouts that they recommend.
    "systole wait": "systole wait --timeout=500s",
    "drbd_resource=r0": "drbd_resource=r0 op monitor role=Promoted interval=120s timeout=120s"
    " op monitor role=Unpromoted interval=121s timeout=120s op promote timeout=300s",
    # The test's client also writes as root.
    "options=rw,sync ": "options=rw,sync,no_root_squash op monitor interval=120s timeout=120s op start timeout=120s ",
}


def blocks(page: str) -> list[tuple[str, str]]:
    """Returns the words after "# on" and the script of each block."""
    text = (DOCS / page).read_text()
    for example, actual in SUBSTITUTIONS.items():
        text = text.replace(example, actual)
    found = BLOCK.findall(text)
    assert found, f"{page} has no commands"
    return found


def follow(page: str, places: dict[str, list[Machine]]) -> None:
    for place, script in blocks(page):
        run_on_all(places[place], script)
