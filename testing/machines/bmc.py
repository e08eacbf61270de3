"""A simulated BMC that switches one machine. It listens on 10.0.6.1, UDP port 623N, for the user admin."""

import os
import socket
import socketserver
import subprocess
import sys
import threading

from machine import IMAGE, Machine

PASSWORD = "secret"
CONTROLLER = "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n"
SETTINGS = """name "{name}"
set_working_mc 0x20
  startlan 1
    addr 10.0.6.1 623{number}
    priv_limit admin
    allowed_auths_admin md5
    guid a123456789abcdefa123456789abcde{number}
  endlan
  chassis_control "{control}"
  user 2 true "admin" "{password}" admin 10 md5
"""


class Bmc:
    def __init__(self, machine: Machine) -> None:
        self.machine = machine
        self.orders: list[str] = []
        self.server = socketserver.TCPServer(("10.0.6.1", 0), self.handle)  # type: ignore[arg-type]
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        directory = machine.directory / f"{machine.name}-bmc"
        directory.mkdir()
        control = f"{sys.executable} -B {__file__} {self.server.server_address[1]}"
        (directory / "lan.conf").write_text(
            SETTINGS.format(name=machine.name, number=machine.number, control=control, password=PASSWORD)
        )
        (directory / "controller").write_text(CONTROLLER)
        self.simulator = subprocess.Popen(
            [IMAGE / "bmc/usr/bin/ipmi_sim", "-n", "-c", "lan.conf", "-f", "controller", "-s", directory],
            cwd=directory,
            env={**os.environ, "LD_LIBRARY_PATH": str(IMAGE / "bmc/usr/lib/x86_64-linux-gnu")},
            stdin=subprocess.DEVNULL,
        )

    def handle(self, connection: socket.socket, *_: object) -> None:
        request = connection.recv(100).decode()
        if request == "get power":
            connection.sendall(f"power:{int(self.machine.is_on())}\n".encode())
        elif request == "set power 0":
            self.orders.append("off")
            self.machine.power_off()
        elif request == "set power 1":
            self.orders.append("on")
            if not self.machine.is_on():
                self.machine.power_on()

    def close(self) -> None:
        self.simulator.kill()
        self.simulator.wait()
        self.server.shutdown()
        self.server.server_close()


if __name__ == "__main__":  # ipmi_sim runs this file for each chassis command
    with socket.create_connection(("10.0.6.1", int(sys.argv[1]))) as owner:
        owner.sendall(" ".join(sys.argv[2:]).encode())
        print(owner.recv(100).decode(), end="")
