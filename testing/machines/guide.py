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
    "crm_resource --wait": "crm_resource --wait --timeout=500s",
    "drbd_resource=r0": "drbd_resource=r0 op monitor role=Promoted interval=120s timeout=120s"
    " op monitor role=Unpromoted interval=121s timeout=120s op promote timeout=300s",
    "no_root_squash": "no_root_squash op monitor interval=120s timeout=120s op start timeout=120s",
}


def follow(page: str, places: dict[str, list[Machine]]) -> None:
    """The keys of places are the words after "# on"."""
    blocks = BLOCK.findall((DOCS / page).read_text())
    assert blocks, f"{page} has no commands"
    for place, script in blocks:
        for example, actual in SUBSTITUTIONS.items():
            script = script.replace(example, actual)
        run_on_all(places[place], script)
