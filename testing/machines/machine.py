"""One emulated machine: its power, its link and a root shell. eth0 carries the cluster, and eth1 carries SSH."""

import os
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

IMAGE = Path(os.environ["IMAGE"])
NETWORKS = (5, 6)
KERNEL_ARGUMENTS = (
    "console=ttyS0 quiet net.ifnames=0 mitigations=off norandmaps nokaslr init_on_alloc=0"
    " tsc=reliable no_timer_check cryptomgr.notests highres=off"
)
SSH_OPTIONS = (
    "IdentitiesOnly=yes BatchMode=yes StrictHostKeyChecking=no UserKnownHostsFile=/dev/null ConnectTimeout=30"
    " ServerAliveInterval=5 ServerAliveCountMax=12 ControlMaster=auto ControlPersist=yes"
)


@dataclass(frozen=True)
class System:
    """An operating system: the directory of its image, and the kernel's arguments for its security modules."""

    directory: Path
    security: str


DEBIAN_12 = System(IMAGE, "lsm=capability audit=0")
DEBIAN_13_SELINUX = System(Path(os.environ["SELINUX_IMAGE"]), "lsm=capability,selinux audit=1")


def host(*command: str | Path) -> None:
    """Runs a command outside the guests."""
    ended = subprocess.run(command, capture_output=True, text=True)
    assert ended.returncode == 0, f"{command}: {ended.stdout}{ended.stderr}"


def wait_until(description: str, condition: Callable[[], object], seconds: int = 600) -> None:
    """Pauses longer after a slow poll, because that took processor time from a busy guest."""
    poll_start = time.monotonic()
    deadline = poll_start + seconds
    while not condition():
        assert time.monotonic() < deadline, f"not within {seconds} s: {description}"
        time.sleep(min(8, 1 + 5 * (time.monotonic() - poll_start)))
        poll_start = time.monotonic()


class Machine:
    def __init__(self, number: int, image: Path, shared_disks: list[Path], system: System) -> None:
        """The machine's files are created beside the image, which it only reads."""
        self.number = number
        self.system = system
        self.name = f"node{number}"
        self.directory = directory = image.parent
        self.shared_disks = shared_disks
        self.process: subprocess.Popen[bytes] | None = None
        self.boots = 0
        self.disk = directory / f"{self.name}.qcow2"
        host("qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", image, self.disk)
        self.own_disk = directory / f"{self.name}-own.img"
        host("truncate", "--size=64M", self.own_disk)
        for network in NETWORKS:
            host("ip", "tuntap", "add", f"tap{network}-{number}", "mode", "tap")
            host("ip", "link", "set", f"tap{network}-{number}", "master", f"br{network}", "up")

    def power_on(self) -> None:
        """A reset or reboot ends the emulator, so that the host can tell when a boot has ended."""
        command = (
            "qemu-system-x86_64 -accel tcg,tb-size=512 -machine pc -cpu qemu64,-svm -smp 1 -m 1024 -nodefaults"
            " -display none -no-reboot -device virtio-rng-pci -device i6300esb -action watchdog=reset"
            f" -chardev file,id=console,path={self.name}-console.log,append=on -serial chardev:console"
            f" -drive file={self.disk.name},if=none,id=root,cache=unsafe -device virtio-blk-pci,drive=root"
        ).split()
        command += ["-kernel", str(self.system.directory / "vmlinux")]
        command += ["-initrd", str(self.system.directory / "initrd.img")]
        command += ["-append", f"{KERNEL_ARGUMENTS} {self.system.security} systemd.hostname={self.name}"]
        for disk in [*self.shared_disks, self.own_disk]:
            command += ["-drive", f"file={disk.name},format=raw,if=none,id={disk.stem},file.locking=off"]
            command += ["-device", f"virtio-blk-pci,drive={disk.stem},share-rw=on"]
        for network in NETWORKS:
            address = f"52:54:00:00:0{network}:1{self.number}"
            command += ["-netdev", f"tap,id=net{network},ifname=tap{network}-{self.number},script=no,downscript=no"]
            command += ["-device", f"virtio-net-pci,netdev=net{network},mac={address},romfile="]
        self.boots += 1
        self.process = subprocess.Popen(command, cwd=self.directory, stdin=subprocess.DEVNULL)

    def power_off(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def shut_down(self, target: str) -> None:
        """Starts reboot.target or poweroff.target, and waits until the machine is off."""
        self.attempt(f"systemctl start --no-block {target}.target")
        wait_until(f"{self.name} has shut down", lambda: not self.is_on())

    def is_on(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def set_link(self, connected: bool) -> None:
        """Acts at the switch, so the guest keeps its carrier."""
        host("ip", "link", "set", f"tap5-{self.number}", *(["master", "br5"] if connected else ["nomaster"]))

    def attempt(self, script: str, text: str = "") -> subprocess.CompletedProcess[str]:
        command = ["ssh", "-F", "/dev/null", "-q", "-i", str(self.system.directory / "id")]
        command += [f"-o{option}" for option in SSH_OPTIONS.split()]
        # One connection for each boot: under emulation, a key exchange costs more than most commands.
        command += [f"-oControlPath={self.name}-{self.boots}.ssh"]
        command += [f"root@10.0.6.1{self.number}", f"set -e; PATH=/opt/systole/bin:$PATH; {script}"]
        return subprocess.run(
            command, cwd=self.directory, input=text, capture_output=True, errors="replace", timeout=600
        )

    def run(self, script: str, text: str = "") -> str:
        ended = self.attempt(script, text)
        assert ended.returncode == 0, f"{self.name}: {script}: exit {ended.returncode}\n{ended.stdout}{ended.stderr}"
        return ended.stdout.strip()

    def wait_for(self, script: str, expected: str, seconds: int = 600) -> None:
        outputs = [""]

        def is_printed() -> bool:
            outputs[0] = self.attempt(script).stdout
            return expected in outputs[0]

        try:
            wait_until(f"{self.name}: '{script}' prints '{expected}'", is_printed, seconds)
        except AssertionError as failure:
            failure.add_note(outputs[0])
            raise

    def close(self) -> None:
        if self.is_on():
            logs = self.attempt("journalctl --merge; timeout 30 systole status")
            (self.directory / f"{self.name}-journal.log").write_text(logs.stdout)
        self.power_off()
        self.disk.unlink()
        for network in NETWORKS:
            host("ip", "link", "delete", f"tap{network}-{self.number}")


def run_on_all(machines: list[Machine], script: str) -> None:
    """Runs the script on the machines concurrently."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(Machine.run, machines, [script] * len(machines)))
