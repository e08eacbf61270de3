"""A witness that runs outside the guests, because a third emulated JVM would need a third core."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from machine import host

NAME = "witness"


@contextmanager
def running(directory: Path, nodes: list[str], key: str) -> Iterator[None]:
    host("dpkg-deb", "--extract", os.environ["PACKAGE"], directory / "package")
    commands = directory / "package/usr/share/systole/bin"
    base, key_file = directory / NAME, directory / "key"
    key_file.touch(0o600)
    key_file.write_text(key)
    configure = Path(__file__).parent / "guest/configure"
    host("env", f"PATH={commands}:{os.environ['PATH']}", configure, base, key_file, "br5", *nodes)
    with (directory / f"{NAME}.log").open("w") as log, subprocess.Popen(
        [commands / "systole", "node", "--witness", "--node", NAME, "--base", base],
        stdin=subprocess.DEVNULL,
        stdout=log,
        stderr=log,
    ) as process:
        try:
            yield
        finally:
            process.kill()
