"""The rows of benchmarks/features that read the MBeans, the metrics and the console of a node."""

import base64
import contextlib
import ctypes
import functools
import http.client
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any, BinaryIO
from urllib.parse import urlencode

from features_rows import SCREENS
from features_timing import LIMIT_SECONDS, Call, RowFailure
from rivals import BASE, Node

CONSOLE, JOLOKIA, METRICS = 7630, 8778, 9664


def set_network(namespace: BinaryIO) -> None:
    if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), 0):
        raise OSError(ctypes.get_errno(), "cannot enter the network namespace " + namespace.name)


@contextlib.contextmanager
def network_of(node: Node) -> Iterator[None]:
    """A socket that is opened meanwhile stays in the node's network."""
    with open("/proc/self/ns/net", "rb") as own, open(f"/proc/{node.pid}/ns/net", "rb") as other:
        set_network(other)
        try:
            yield
        finally:
            set_network(own)


class Endpoints:
    def __init__(self, node: Node) -> None:
        self.node = node
        password = Path(f"/proc/{node.pid}/root{BASE}/var/admin.password").read_text().strip()
        self.headers = {"Authorization": "Basic " + base64.b64encode(f"admin:{password}".encode()).decode()}
        form = {"Origin": f"http://127.0.0.1:{CONSOLE}", "Content-Type": "application/x-www-form-urlencoded"}
        with self._request(CONSOLE, "/api/login", form, urlencode({"user": "admin", "password": password})) as login:
            self.session = {**form, "Cookie": login.headers["Set-Cookie"].split(";")[0]}
        with self._request(CONSOLE, "/api/session", self.session) as session:
            self.session["X-Systole-Token"] = json.load(session)["token"]
        mbeans = self._jolokia({"type": "list", "path": "org.systole"})
        readable = ",".join(name for name, description in mbeans.items() if description.get("attr"))
        self.types = sorted(set(re.findall(r"\btype=(\w+)", readable)))

    def rows(self) -> dict[str, Call]:
        """The node names its types of MBeans, so a new one gets a row."""
        requests = {
            "Jolokia: search": {"type": "search", "mbean": "org.systole:*"},
            "Jolokia: list": {"type": "list"},
            "Jolokia: read one resource": {"type": "read", "mbean": 'org.systole:type=Resource,resource="web"'},
        }
        for kind in self.types:
            requests[f"Jolokia: read type={kind},*"] = {"type": "read", "mbean": f"org.systole:type={kind},*"}
        rows: dict[str, Call] = {name: functools.partial(self._mbeans, body) for name, body in requests.items()}
        rows["metrics page"] = self._metrics
        rows.update({f"console: {name}": functools.partial(self._screen, asked) for name, asked in SCREENS.items()})
        return rows

    @contextlib.contextmanager
    def _request(
        self, port: int, path: str, headers: dict[str, str], body: str | None = None
    ) -> Iterator[http.client.HTTPResponse]:
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=LIMIT_SECONDS)
        try:
            with network_of(self.node):
                connection.connect()
            connection.request("GET" if body is None else "POST", path, body and body.encode(), headers)
            with connection.getresponse() as response:
                if response.status != 200:
                    raise RowFailure(f"{path}: HTTP status {response.status}: {response.read(300)!r}")
                yield response
        except (OSError, http.client.HTTPException) as error:
            raise RowFailure(f"{path}: {error}") from error
        finally:
            connection.close()

    def _jolokia(self, body: dict[str, str]) -> Any:
        headers = {**self.headers, "Content-Type": "application/json"}
        with self._request(JOLOKIA, "/jolokia/", headers, json.dumps(body)) as response:
            answer = json.load(response)
        if answer["status"] != 200:
            raise RowFailure(answer["error"])
        return answer["value"]

    def _mbeans(self, body: dict[str, str]) -> bool:
        self._jolokia(body)
        return True

    def _metrics(self) -> bool:
        with self._request(METRICS, "/metrics", {}) as response:
            response.read()
        return True

    def _screen(self, requests: list[str]) -> bool:
        for request in requests:
            if request == "/live":
                self._first_state()
                continue
            path, _, form = request.partition("?")
            if not path.startswith("/"):
                path, form = "/command", urlencode({f"0.{i}": word for i, word in enumerate(request.split())})
            with self._request(CONSOLE, "/api" + path, self.session, form) as response:
                answer = json.load(response)
            if path == "/command" and answer["result"]["status"]["code"] != 0:
                raise RowFailure(f"{request}: {answer['result']['status']}")
        return True

    def _first_state(self) -> None:
        """Reads up to the end of the first event `change`."""
        with self._request(CONSOLE, "/api/live", self.session) as stream:
            event = b""
            for line in stream:
                if line.startswith(b"event:"):
                    event = line.removeprefix(b"event:").strip()
                elif not line.strip() and event == b"change":
                    return
        raise RowFailure("the stream has ended without an event 'change'")
