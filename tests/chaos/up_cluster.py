"""`simpul up --replicas 2` on a simulated disk, with the load and the ledger of the programs that inject faults."""

import csv
import itertools
import os
import shutil
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from http.client import HTTPException
from pathlib import Path
from typing import Any, NamedTuple

import redis

from simpul_server.development.data_folder import PASSWORD_FILE
from tests.harness.clients.traffic import consume_all
from tests.harness.process_state import children_of
from tests.harness.redis.replication_group import server_states
from tests.harness.redis.simulated_disk import SimulatedDisk, kill_at_once
from tests.harness.support import DEADLINE_S, ROOT, START_MOST_S, HttpNode, free_ports, python_path, wait_until

FSYNC_MS = 2
WRITERS = 3
TOPIC = "ledger"
STATUS_EVERY_S = 0.3
_PROGRAMS = Path(sys.executable).parent


class Node(HttpNode):
    def __init__(self, port: int) -> None:
        self.url = f"http://127.0.0.1:{port}"

    def attempt(self, path: str, **body: Any) -> Any:
        """The body of the response, or None unless the request has succeeded."""
        with suppress(OSError, HTTPException):
            response = self.post(path, body)
            if response.status == 200:
                return response.json
        return None


class UpCluster:
    """`simpul up` and its children, all on one simulated disk."""

    def __init__(self, folder: Path) -> None:
        self.disk = SimulatedDisk(folder / "disk", FSYNC_MS)
        self.log = folder / "up.log"
        self._data = self.disk.folder / "data"
        self._ports, self._redis_ports = free_ports(3), free_ports(3)
        self.nodes = [Node(port) for port in self._ports]
        self._process: subprocess.Popen[bytes]

    def start(self) -> None:
        command = [_PROGRAMS / "simpul", "up", "--replicas", "2", "--appendfsync", "always", "--data", self._data]
        ports = ["--port", str(self._ports[0]), "--redis-port", str(self._redis_ports[0]), "--metrics-port", "0"]
        env = {name: value for name, value in os.environ.items() if not name.startswith(("SIMPUL_", "REDIS_URL"))}
        env |= {"XDG_STATE_HOME": str(self.disk.folder), "PYTHONPATH": python_path(ROOT), **self.disk.environment}
        with self.log.open("ab") as log:
            self._process = subprocess.Popen([*command, *ports], env=env, stdout=log, stderr=log)

    def kill(self) -> None:
        if self._process.poll() is None:
            kill_at_once([self._process.pid])
            self._process.wait()

    def wait_until_in_sync(self, within_s: float = START_MOST_S) -> list[int]:
        """Returns the ports of the servers, the primary's first. Fails with the status if the cluster stays down."""
        try:
            return wait_until(self._ports_if_in_sync, "all servers to be in sync without an operator", within_s)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.log.read_text()[-3000:]}") from None

    def _ports_if_in_sync(self) -> list[int]:
        assert self._process.poll() is None, f"simpul up has ended with {self._process.returncode}"
        time.sleep(STATUS_EVERY_S)
        if not all(node.attempt("/cache/put", key="works", value=1) for node in self.nodes):
            return []
        states = server_states(self.nodes[0])
        if sorted(states.values()) != ["in_sync", "in_sync", "primary"]:
            return []
        addresses = sorted(states, key=lambda address: states[address] != "primary")
        return [int(address.rpartition(":")[2]) for address in addresses]

    def client(self, port: int) -> redis.Redis:
        password = (self._data / PASSWORD_FILE).read_text().strip()
        return redis.Redis("127.0.0.1", port, password=password, protocol=2, socket_timeout=DEADLINE_S)

    def folder_of_server(self, port: int) -> Path:
        with self.client(port) as client:
            return _folder_of(client.info("server")["process_id"])

    def empty_server(self, port: int) -> None:
        """`simpul up` starts it again, and it needs a full copy."""
        with self.client(port) as client:
            pid = client.info("server")["process_id"]
        folder = _folder_of(pid)
        with self._supervisor_paused():
            kill_at_once([pid])
            for path in folder.glob("appendonly*"):
                if path.is_dir():
                    shutil.rmtree(path)
                else:
                    path.unlink()

    def cut_power_of_redis(self) -> int:
        """Returns the count of dropped bytes. `simpul up` starts the servers again."""
        with self._supervisor_paused():
            folders = {pid: _folder_of(pid) for pid in children_of([self._process.pid])}
            servers = {pid: folder for pid, folder in folders.items() if folder.is_relative_to(self._data.resolve())}
            assert len(servers) == len(self._redis_ports), folders
            kill_at_once(list(servers))
            dropped = sum(map(self.disk.drop_unsynced, servers.values()))
            self.disk.release_rewrites()
        return dropped

    def cut_all_power(self) -> int:
        self.kill()
        dropped = self.disk.drop_unsynced()
        self.disk.release_rewrites()
        self.start()
        return dropped

    @contextmanager
    def _supervisor_paused(self) -> Iterator[None]:
        self._process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self._process.send_signal(signal.SIGCONT)


def _folder_of(pid: int) -> Path:
    return Path(f"/proc/{pid}/cwd").readlink()


class Ledger:
    """Publishes and puts one number after the other, and remembers which were acknowledged."""

    def __init__(self, nodes: Sequence[Node]) -> None:
        self.published: set[int] = set()
        self.put: set[int] = set()
        self._nodes = nodes
        self._is_over = threading.Event()

    @contextmanager
    def writing(self) -> Iterator[None]:
        threads = [threading.Thread(target=self._write, args=(first,)) for first in range(WRITERS)]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            self._is_over.set()
            for thread in threads:
                thread.join()

    def _write(self, first: int) -> None:
        node = self._nodes[first % len(self._nodes)]
        for number in itertools.count(first, WRITERS):
            if node.attempt("/queue/publish", topic=TOPIC, data=number):
                self.published.add(number)
            if node.attempt("/cache/put", key=f"{TOPIC} {number}", value=number):
                self.put.add(number)
            if self._is_over.wait(0.02):
                return

    def lost_publishes(self) -> set[int]:
        return self.published - set(consume_all(self._nodes[0], TOPIC))

    def lost_puts(self) -> set[int]:
        def stored_value(number: int) -> int | None:
            return self._nodes[0].ok("/cache/get", key=f"{TOPIC} {number}", consistency="strong")["value"]

        return {number for number in self.put if stored_value(number) != number}


@contextmanager
def locust(nodes: Sequence[Node], users: int, folder: Path) -> Iterator[None]:
    hosts = ",".join(node.url for node in nodes)
    command = [_PROGRAMS / "locust", "-f", ROOT / "loadtest" / "locustfile.py", "--host", hosts, "--headless"]
    options = ["-u", str(users), "-r", str(users), "--only-summary", "--csv", folder / "locust"]
    with (folder / "locust.log").open("wb") as log:
        process = subprocess.Popen([*command, *options], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    try:
        wait_until(lambda: locust_requests(folder) > (0, 0), "the first requests of locust", START_MOST_S)
        yield
        assert process.poll() is None, "locust has ended early"
    finally:
        process.kill()
        process.wait()


class Counts(NamedTuple):
    """locust's requests from its start until a second of the wall clock."""

    at_s: int
    sent: int
    failed: int

    @property
    def successes(self) -> int:
        return self.sent - self.failed


def locust_history(folder: Path) -> list[Counts]:
    path = folder / "locust_stats_history.csv"
    complete_lines = path.read_text().split("\n")[:-1] if path.exists() else []
    return [
        Counts(int(row["Timestamp"]), int(row["Total Request Count"]), int(row["Total Failure Count"]))
        for row in csv.DictReader(complete_lines)
    ]


def locust_requests(folder: Path) -> tuple[int, int]:
    """How many requests locust has sent, and how many of them have failed."""
    history = locust_history(folder)
    return (history[-1].sent, history[-1].failed) if history else (0, 0)
