"""A client that keeps writing to guest/ledger, and remembers what was acknowledged."""

import itertools
import socket
import threading
from collections.abc import Callable


def request(line: str, seconds: int) -> list[str]:
    with socket.create_connection(("10.0.5.101", 7000), seconds) as connection:
        connection.sendall(f"{line}\n".encode())
        with connection.makefile() as response:
            return response.read().split()


class LedgerClient:
    def __init__(self, on_new_server: Callable[[str], None]) -> None:
        self.acknowledged: list[str] = []
        self.server = ""
        self.on_new_server = on_new_server
        self.closed = threading.Event()
        self.thread = threading.Thread(target=self.write, daemon=True)
        self.thread.start()

    def write(self) -> None:
        numbers = map(str, itertools.count())
        while not self.closed.wait(0.5):
            number = next(numbers)
            try:
                response = request(number, 2)
            except OSError:
                continue  # expected during a failover
            if response:
                self.acknowledged.append(number)
                if response[0] != self.server:
                    self.on_new_server(response[0])
                    self.server = response[0]

    def lost(self) -> set[str]:
        return set(self.acknowledged) - set(request("all", 30))

    def close(self) -> None:
        self.closed.set()
        self.thread.join()
