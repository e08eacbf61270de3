"""Machines with the package installed and configured, but with no node started yet."""

import os
import shutil
import tarfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

import witness
from machine import DEBIAN_12, NETWORKS, Machine, System, host

HERE = Path(__file__).parent


@contextmanager
def cluster(
    name: str,
    size: int,
    clients: int = 0,
    has_witness: bool = False,
    package: str = os.environ["PACKAGE"],
    logs: str = "",
    system: System = DEBIAN_12,
    offline_script: str = "",
) -> Iterator[list[Machine]]:
    """Uses guest/NAME.xml if it exists, and leaves logs in target/NAME or target/LOGS.

    The clients come last, and run no node.
    The shared disks are vdb (ext4) and vdc (SBD), and vde is a machine's own. The given package is installed,
    and /root/update.deb is the package under test. The offline script then runs in a chroot of the image.
    """
    directory = HERE / "target" / (logs or name)
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    disks = create_disks(directory)
    host("ip", "link", "set", "lo", "up")
    with ExitStack() as cleanup:
        root = directory / "root.img"
        cleanup.callback(root.unlink, missing_ok=True)
        host("unshare", "--mount", "--net", "--pid", "--fork", HERE / "install-package", system.directory / "root.img",
             package, root, offline_script)
        for network in NETWORKS:
            bridge = f"br{network}"
            host("ip", "link", "add", bridge, "address", f"52:54:00:00:0{network}:01", "up", "type", "bridge",
                 "mcast_snooping", "0")
            cleanup.callback(host, "ip", "link", "delete", bridge)
            host("ip", "address", "add", f"10.0.{network}.1/24", "dev", bridge)
        machines = [
            cleanup.enter_context(closing(Machine(n + 1, root, disks, system))) for n in range(size + clients)
        ]
        names = [machine.name for machine in machines[:size]] + ([witness.NAME] if has_witness else [])
        key = os.urandom(20).hex()

        def install(machine: Machine) -> None:
            machine.power_on()
            machine.wait_for("uname -n", machine.name)
            if machine.number <= size:
                machine.run(f"tar xf /dev/vdd; sh guest/install {name} {' '.join(names)}", key)
            else:
                machine.run("tar xf /dev/vdd guest")

        with ThreadPoolExecutor() as pool:
            list(pool.map(install, machines))
        if has_witness:
            cleanup.enter_context(witness.running(directory, names, key))
        yield machines


def create_disks(directory: Path) -> list[Path]:
    data, sbd, files = (directory / name for name in ("data.img", "sbd.img", "files.tar"))
    host("mkfs.ext4", data, "64M")
    host("truncate", "--size=8M", sbd)
    host("sh", "-c", 'disk=$(losetup -f --show "$0") && trap "losetup -d $disk" EXIT && sbd -d $disk -4 30 create', sbd)
    with tarfile.open(files, "w") as archive:  # much faster than SSH under emulation
        archive.add(os.environ["PACKAGE"], "update.deb")
        archive.add(HERE / "guest", "guest")
    return [data, sbd, files]
