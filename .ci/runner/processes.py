"""Runs the processes of a test run, measures them, and ends them if the run is interrupted."""

import contextlib
import os
import signal
import subprocess
import threading
import time
from dataclasses import dataclass
from pathlib import Path

_LOW_PRIORITY = "15"


@dataclass(frozen=True)
class Command:
    arguments: list[str]
    directory: Path
    # The file for its output, or None for the terminal.
    log: Path | None
    environment: dict[str, str] | None = None
    low_priority: bool = False


@dataclass(frozen=True)
class Exit:
    code: int
    seconds: float
    # Of the process and of the descendants that were waited for, which excludes nodes whose power was cut.
    cpu_seconds: float


class Processes:
    """Several threads may run commands at the same time."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._running: dict[int, Command] = {}
        self._stopped = False

    def run(self, command: Command) -> Exit:
        started = time.monotonic()
        with self._lock:
            if self._stopped:
                raise InterruptedError("the run was interrupted")
            process = _start(command)
            self._running[process.pid] = command
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        with self._lock:
            del self._running[process.pid]
        return Exit(process.returncode, time.monotonic() - started, usage.ru_utime + usage.ru_stime)

    def stop(self) -> None:
        """Asks the running processes to end, and starts no others."""
        with self._lock:
            self._stopped = True
            for pid, command in self._running.items():
                with contextlib.suppress(ProcessLookupError):
                    (os.killpg if command.low_priority else os.kill)(pid, signal.SIGTERM)


def _start(command: Command) -> "subprocess.Popen[bytes]":
    with contextlib.ExitStack() as files:
        log = files.enter_context(command.log.open("wb")) if command.log else None
        process = subprocess.Popen(
            ["nice", "-n", _LOW_PRIORITY, *command.arguments] if command.low_priority else command.arguments,
            cwd=command.directory,
            env=command.environment,
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            start_new_session=command.low_priority,
        )
    if command.low_priority:
        # Where the kernel shares time between sessions first (autogroup), a process's own nice value is not enough.
        with contextlib.suppress(OSError):
            Path(f"/proc/{process.pid}/autogroup").write_text(_LOW_PRIORITY, encoding="ascii")
    return process
