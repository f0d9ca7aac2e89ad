"""Real parts for tests: Redis-compatible servers and node processes on free ports, and waiting for events.

Nothing here outlives its test: every server and node is a child that is stopped, and killed if it will not stop.
"""

import asyncio
import atexit
import json
import os
import random
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections import deque
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from typing import Any, TypeVar, cast, overload

import pytest
import redis
from redis.driver_info import DriverInfo

from simpul_server.access.credential import Credential
from simpul_server.settings.config import peer_port_of
from simpul_server.settings.risks import ALL_RISKS
from tests.harness.nodes import forked_nodes
from tests.harness.nodes.forked_nodes import ForkedNode
from tests.harness.suite.quick_suite import patient, real_server, require_slow, sharing

Value = TypeVar("Value")
NewName = Callable[[], str]
"""A fixture that gives names which no other test uses."""

DEADLINE_S = 60.0
"""How long a test waits for an event. Only a hang takes this long."""
START_MOST_S = 180.0
"""The same for a start. Six interpreters may be starting on two cores that others use as well."""
_TIMEOUTS = ("ELECTION", "DISK_HUNG", "STORE_TIMEOUT", "STORE_WAIT", "NEAR_STALE", "HEAD", "BODY", "STALL")
PATIENT = {f"SIMPUL_{name}_MS": "60000" for name in _TIMEOUTS}
"""The settings of a node that does not take a busy machine for a failure."""
_LONG_TIMEOUTS = {name: ms for name, ms in PATIENT.items() if "ELECTION" not in name and "NEAR" not in name}
"""The defaults of `cluster`. A test that waits for one of these timeouts sets it."""
ROOT = Path(__file__).resolve().parents[2]
SERVERS = ROOT / "build" / "servers"
"""Where `make servers` installs them."""
_OWN_FOLDERS = (str(Path(sys.executable).parent), *os.get_exec_path())


def python_path(sources: Path) -> str:
    """Where a process finds the server of a source tree, and these tests."""
    return os.pathsep.join((str(sources / "service"), str(ROOT)))


_PORTS = range(10_100, 20_000)
"""Each with the port that a node listens on for others beside it. All are below those that the kernel gives to outgoing
connections: one of those may be taken between the probe and the start of its server, and again while the server is
restarted. All are above 10080, to which browsers refuse to connect."""
_claims: deque[socket.socket] = deque(maxlen=50)
_given: set[int] = set()
"""Ports that were drawn here: their servers may not have started yet, or may be about to start again."""


def free_port() -> int:
    """A port that nothing listens on."""
    return free_ports(1)[0]


def free_ports(count: int) -> range:
    """Ports in a row that nothing listens on, of those that are this test worker's own. Each is given once: of a few
    hundred clusters with four ports each, some would draw one twice."""
    share = len(_PORTS) // int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1"))
    begin = _PORTS.start + share * int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
    if len(_given) > share // 2:
        _given.clear()
    while True:
        # Not the shared generator: hypothesis seeds it, and then all workers of a run would draw the same ports.
        first = random.SystemRandom().randrange(begin, begin + share - count)
        ports = range(first, first + count)
        if _given.isdisjoint(ports) and all(map(_is_free, ports)) and all(map(_claim, ports)):
            _given.update(ports)
            return ports


def _is_free(port: int) -> bool:
    """Whether the port and its peer port are both free."""
    with socket.socket() as probe, socket.socket() as peer_probe:
        try:
            probe.bind(("127.0.0.1", port))
            peer_probe.bind(("127.0.0.1", peer_port_of(port)))
        except OSError:
            return False
        return True


def _claim(port: int) -> bool:
    """Keep it from other test runs on this machine until its server listens. What holds it ends with this process."""
    if sys.platform != "linux":  # only Linux has names of sockets that are no files
        return True
    name = socket.socket(socket.AF_UNIX)
    try:
        name.bind(f"\0simpul-test-port-{port}")
    except OSError:
        name.close()
        return False
    if len(_claims) == _claims.maxlen:
        _claims.popleft().close()
    _claims.append(name)
    return True


@atexit.register
def _give_up_claims() -> None:
    while _claims:
        _claims.pop().close()


def wait_until(condition: Callable[[], Value], what: str, deadline_s: float = DEADLINE_S) -> Value:
    """Return the first truthy value of `condition`. After the deadline, fail the test with `what`."""
    began_at = time.monotonic()
    while True:
        value = condition()
        if value:
            return value
        waited_s = time.monotonic() - began_at
        if waited_s > deadline_s:
            raise AssertionError(f"waited {deadline_s:g} s in vain for {what}")
        time.sleep(min(max(waited_s / 20, 0.01), 0.05))  # asked all the time, a slow start would be slower


@overload
async def eventually(condition: Callable[[], Awaitable[Value]], what: str, deadline_s: float = DEADLINE_S) -> Value: ...


@overload
async def eventually(condition: Callable[[], Value], what: str, deadline_s: float = DEADLINE_S) -> Value: ...


async def eventually(condition: Callable[[], Any], what: str, deadline_s: float = DEADLINE_S) -> Any:
    """`wait_until` for coroutines, whose condition may be one."""
    ends_at = time.monotonic() + deadline_s
    while True:
        value = condition()
        if isinstance(value, Awaitable):
            value = await value
        if value:
            return value
        if time.monotonic() > ends_at:
            raise AssertionError(f"waited {deadline_s:g} s in vain for {what}")
        await asyncio.sleep(0.01)


@cache
def server_binaries() -> dict[str, str]:
    """Redis-compatible servers found on this machine, by flavour. Those of `make servers` come first."""
    return _servers_in(*_OWN_FOLDERS) | _servers_in(*map(str, SERVERS.glob("*/bin")))


@cache
def _servers_in(*folders: str) -> dict[str, str]:
    found: dict[str, str] = {}
    for folder in folders:
        for program in ("valkey-server", "redis-server"):
            binary = shutil.which(program, path=folder)
            if binary:
                found.setdefault(_flavour(binary), binary)
    return found


@cache
def _flavour(binary: str) -> str:
    """Such as `redis-7`; of Redis 6 with the minor version, for 6.2 is the oldest that nodes work with."""
    said = subprocess.run([binary, "--version"], capture_output=True, text=True, check=True).stdout
    name, _, version = said.lower().split()[:3]
    major, minor, _ = version.removeprefix("v=").split(".")
    return f"{name}-{major}.{minor}" if major == "6" else f"{name}-{major}"


def require(flavour: str) -> str:
    """The path of its program. Without it the test is skipped."""
    binary = server_binaries().get(flavour)
    if binary is None:
        pytest.skip(f"no {flavour} server on this machine: see tests/README.md")
    return binary


_DRIVER = DriverInfo("redis-py", "of tests")
"""Said to the server. Without it each client looks its version up in the files of the package, which takes 2 ms."""

_NAMED = ("redis-6.2", "redis-7", "redis-8", "valkey-9")
DEFAULT_FLAVOUR = next((one for one in (*reversed(_NAMED), *server_binaries()) if one in server_binaries()), _NAMED[-1])
"""The newest of the named ones. A machine that has none of them is tested with the server that it has."""
OWN_FLAVOUR = max(_servers_in(*_OWN_FOLDERS), default=DEFAULT_FLAVOUR)
"""The newest server that this machine has without `make servers`."""
FLAVOURS: tuple[str, ...] = tuple(dict.fromkeys((*_NAMED, DEFAULT_FLAVOUR, OWN_FLAVOUR)))
EXTREMES: tuple[str, ...] = tuple(dict.fromkeys(("redis-6.2", OWN_FLAVOUR, DEFAULT_FLAVOUR)))
"""The oldest, the machine's own and the newest."""
NODES_LIVE_HERE = False
"""Tests of one node start it in their own process where they can: for whoever changes its code, see tests/mutation."""


@patient
class RedisServer:
    """A Redis-compatible server process; `kill` and `start` again keep its port and its data folder."""

    def __init__(self, folder: Path, flavour: str = DEFAULT_FLAVOUR, *options: str) -> None:
        self.binary = require(flavour)
        self.port = free_port()
        self.url = f"redis://127.0.0.1:{self.port}/0"
        self.folder = folder
        self._options = options
        self._kept: dict[str, redis.Redis] = {}
        self._connections: dict[str, Any] = {}
        self.before_fault: Callable[[], None] = lambda: None
        self.process: subprocess.Popen[bytes] | None = None

    def start(self, *options: str, wait: bool = True) -> "RedisServer":
        require_slow("starts a Redis")
        self.folder.mkdir(parents=True, exist_ok=True)
        self.process = subprocess.Popen(self.command(*options), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        if not wait:
            return self
        client = self.client()
        try:
            wait_until(lambda: _answers(client), f"a server on port {self.port}")
        finally:
            client.close()
        return self

    def command(self, *options: str) -> list[str]:
        command = [self.binary, "--port", str(self.port), "--bind", "127.0.0.1", "--dir", str(self.folder)]
        return [*command, "--save", "", "--logfile", str(self.folder / "server.log"), *self._options, *options]

    @property
    def append_only_file(self) -> Path:
        """The part that Redis appends to."""
        return max(self.folder.rglob("*.aof"), key=lambda file: file.stat().st_mtime)

    def client(self, **options: Any) -> "redis.Redis":
        options.setdefault("socket_timeout", DEADLINE_S)  # the default of redis-py is too short for a busy machine
        return redis.Redis(host="127.0.0.1", port=self.port, protocol=2, driver_info=_DRIVER, **options)

    def kept_client(self, user: str = "default") -> "redis.Redis":
        """One for all tests that share the server: to make one takes longer than a few calls."""
        if user not in self._kept:
            self._kept[user] = self.client(username=user, password="-")
        return self._kept[user]

    def kept_connection(self, user: str) -> Any:
        """One connection of a kept client. A call on it costs half as much as a call of the client."""
        if user not in self._connections:
            self._connections[user] = self.kept_client(user).connection_pool.get_connection()
        return self._connections[user]

    def advance_us(self, by_us: int) -> None:
        """Let at least this much time pass on its clock."""
        time.sleep(by_us / 1_000_000)

    def pause(self) -> None:
        """Hang: the process keeps its sockets and answers nothing."""
        require_slow("pauses a Redis")
        self.before_fault()
        assert self.process
        self.process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        assert self.process
        self.process.send_signal(signal.SIGCONT)

    def kill(self) -> None:
        self.before_fault()
        for client in self._kept.values():
            client.close()
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            self.process = None


class ServersByFlavour(dict[str, RedisServer]):
    """Servers that many tests share. Each is started when it is first used, and runs until the end of the block."""

    def __init__(self, kind: type[RedisServer], folders: pytest.TempPathFactory) -> None:
        self._kind, self._folders = kind, folders

    def __missing__(self, flavour: str) -> RedisServer:
        with sharing():
            server = self[flavour] = self._kind(self._folders.mktemp(flavour), flavour)
            return server.start()

    def __enter__(self) -> "ServersByFlavour":
        return self

    def __exit__(self, *_: object) -> None:
        for server in self.values():
            server.kill()


def _answers(client: "redis.Redis") -> bool:
    try:
        return bool(client.ping())
    except (redis.ConnectionError, redis.BusyLoadingError):
        return False


def subscribes(sent: bytes) -> bool:
    """Whether a connection to Redis that sent this carries messages from now on.

    One that carries calls only tries at its beginning whether it may subscribe (store/connection/redis_permissions.py).
    """
    return b"\nSUBSCRIBE\r\n" in sent and b":rights:silent\r\n" not in sent


@contextmanager
def redis_server(folder: Path, flavour: str = DEFAULT_FLAVOUR, *options: str) -> Iterator[RedisServer]:
    server = RedisServer(folder, flavour, *options)
    server.start()
    try:
        yield server
    finally:
        server.kill()


@dataclass
class Answer:
    status: int
    headers: dict[str, str]
    body: bytes

    @property
    def json(self) -> Any:
        return json.loads(self.body)


def call(
    url: str,
    method: str = "GET",
    body: Any = None,
    headers: dict[str, str] | None = None,
    tls: ssl.SSLContext | None = None,
) -> Answer:
    """One HTTP request; `body` may be bytes or anything json.dumps takes. Refusals are answers, not exceptions."""
    data = body if isinstance(body, bytes | None) else json.dumps(body).encode()
    request = urllib.request.Request(url, data=data, method=method, headers=headers or {})  # noqa: S310
    try:
        with urllib.request.urlopen(request, timeout=DEADLINE_S, context=tls) as reply:  # noqa: S310
            return Answer(reply.status, dict(reply.headers), reply.read())
    except urllib.error.HTTPError as refusal:
        with refusal:
            return Answer(refusal.code, dict(refusal.headers), refusal.read())


class HttpNode:
    """A node by its address."""

    url: str
    tls: ssl.SSLContext | None = None
    """Of its clients, for a node with a certificate."""

    def get(self, path: str) -> Answer:
        return call(self.url + path, tls=self.tls)

    def post(self, path: str, body: Any, **headers: str) -> Answer:
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        return call(self.url + path, "POST", body, named, self.tls)

    def ok(self, path: str, **body: Any) -> Any:
        """Send a request that must succeed, and return the response body."""
        answer = self.post(path, body)
        assert answer.status == 200, answer
        return answer.json


def is_serving(node: HttpNode, *, generation: int = 0) -> bool:
    """Whether the node accepts new locks, messages and values, in at least this generation.

    That comes after it is listed, after it has accepted a primary, and after /readyz returns 200 for some of them.
    """
    try:
        if generation and node.get("/raft/state").json["generation"] < generation:
            return False
        readiness = node.get("/readyz")
    except OSError:
        return False
    return readiness.status == 200 and all(readiness.json[part]["ok"] for part in ("locks", "queues", "caches"))


def wait_until_serving(*nodes: "NodeProcess", generation: int = 0) -> None:
    """Call this after a start, a join or a failover, before a request that must succeed."""
    for node in nodes:
        node.wait_until(partial(is_serving, node, generation=generation), f"{node.url} to serve")


@real_server
class NodeProcess(HttpNode):
    """One real node."""

    command: tuple[str, ...] = forked_nodes.COMMAND

    def __init__(self, folder: Path, redis_url: str, **env: str) -> None:
        self.name = env.get("NODE_ID", "n1")
        self.port = int(env.get("HTTP_PORT") or free_port())
        self.url = env.get("SELF_URL", f"http://127.0.0.1:{self.port}")
        self.log = folder / f"{env.get('NODE_ID', 'n1')}.log"
        folder.mkdir(parents=True, exist_ok=True)
        self.env = {
            **{name: value for name, value in os.environ.items() if not name.startswith("SIMPUL_")},
            "HTTP_PORT": str(self.port),
            "REDIS_URL": redis_url,
            "SIMPUL_ACCEPT_RISKS": ALL_RISKS,  # most tests need a fast Redis, and many an unsafe one
            "SIMPUL_DATA": str(folder / env.get("NODE_ID", "n1")),
            "XDG_STATE_HOME": str(folder),  # where nodes on loopback share a secret
            "PYTHONPATH": python_path(ROOT),
            **env,
        }
        self.process: subprocess.Popen[bytes] | ForkedNode | None = None

    def install(self, sources: Path) -> None:
        """Run the code of this source tree from the next start on."""
        self.env["PYTHONPATH"] = python_path(sources)

    def spawn(self) -> None:
        """Start it without waiting for anything."""
        require_slow("starts a node")
        if NODES_LIVE_HERE:
            pytest.skip("another process would not have the mutation")
        is_plain = self.command == forked_nodes.COMMAND and self.env["PYTHONPATH"] == python_path(ROOT)
        with self.log.open("ab") as log:
            if is_plain and "LD_PRELOAD" not in self.env:
                self.process = forked_nodes.start(self.env, log, log)
            else:
                self.process = subprocess.Popen(self.command, env=self.env, stdout=log, stderr=log)

    def start(self, *, ready: bool = True) -> "NodeProcess":
        self.spawn()
        self.wait_for("/readyz" if ready else "/livez")
        return self

    def wait_for(self, path: str) -> None:
        """Wait until GET `path` returns 200."""
        self.wait_until(partial(self._is, path), f"{path} of {self.url}")

    def wait_until(self, condition: Callable[[], bool], what: str) -> None:
        """Fails with the node's log at the deadline, or as soon as the node exits."""

        def check() -> bool:
            assert self.process
            assert self.process.poll() is None, f"the node ended with {self.process.returncode}: {self.log.read_text()}"
            return condition()

        try:
            wait_until(check, what, START_MOST_S)
        except AssertionError as error:
            raise AssertionError(f"{error}; {self.log}: {self.log.read_text()[-2000:]}") from None

    def _is(self, path: str) -> bool:
        try:
            return self.get(path).status == 200
        except OSError:
            return False

    def signal(self, number: int) -> None:
        require_slow("sends a signal to a node")
        assert self.process
        self.process.send_signal(number)

    def stop(self) -> int:
        """Send SIGTERM and return the exit code. Send SIGKILL if the node does not exit in time."""
        require_slow("stops a node")
        assert self.process
        self.process.terminate()
        try:
            return self.process.wait(DEADLINE_S)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
            raise AssertionError(f"{self.url} did not stop on SIGTERM: {self.log.read_text()[-2000:]}") from None


def founders(folder: Path, redis_url: str | Sequence[str], nodes: int = 3, **env: str) -> list[NodeProcess]:
    """Nodes n1... that know each other: 1, 3 or 5. `redis_url` may be one for each."""
    urls = [redis_url] * nodes if isinstance(redis_url, str) else redis_url
    ports = [free_port() for _ in range(nodes)]
    peers = ",".join(f"http://127.0.0.1:{port}" for port in ports)
    return [
        NodeProcess(
            folder,
            urls[number - 1],
            NODE_ID=f"n{number}",
            HTTP_PORT=str(port),
            PEERS=peers,
            **{"METRICS_PORT": "0", **env},
        )
        for number, port in enumerate(ports, 1)
    ]


@contextmanager
def running(nodes: list[NodeProcess]) -> Iterator[list[NodeProcess]]:
    try:
        # All at once: what one node is ready for, a majority has decided.
        for node in nodes:
            node.spawn()
        for node in nodes:
            node.wait_for("/readyz")
        yield nodes
    finally:
        for node in nodes:
            if node.process is not None and node.process.poll() is None:
                node.process.kill()
                node.process.wait()


@contextmanager
def cluster(folder: Path, redis_url: str | Sequence[str], nodes: int = 3, **env: str) -> Iterator[list[NodeProcess]]:
    env = _LONG_TIMEOUTS | env
    if NODES_LIVE_HERE and nodes == 1:
        from tests.harness.in_process.loop_node import LoopNode  # which imports this module

        node = LoopNode(folder / "n1", str(redis_url), None, **env).start()
        try:
            yield [cast(NodeProcess, node)]
        finally:
            node.stop()
        return
    with running(founders(folder, redis_url, nodes, **env)) as started:
        yield started


@contextmanager
@patient
def shared_cluster(folder: Path, redis_url: str, nodes: int = 3, **env: str) -> Iterator[list[NodeProcess]]:
    """A cluster that loses neither its leader nor the right to grant locks when the machine is busy.

    Only n1 votes, so there is no election. The other nodes are learners, which serve the whole API.
    """
    env = {**PATIENT, **env}
    with cluster(folder, redis_url, 1, **env) as (leader,):
        keep_delegation(leader, env)
        joining = {**env, "SIMPUL_JOIN": leader.url, "METRICS_PORT": "0"}
        learners = [NodeProcess(folder, redis_url, NODE_ID=f"n{number}", **joining) for number in range(2, nodes + 1)]
        with running(learners):
            yield [leader, *learners]


def keep_delegation(node: HttpNode, env: dict[str, str]) -> None:
    """Let the nodes of this cluster be silent for minutes without losing their delegation or their partitions."""
    secret = env.get("SIMPUL_CLUSTER_SECRET")
    key = {"Authorization": f"Bearer {Credential.root(secret)}"} if secret else {}
    for name in ("delegation_ms", "owner_silent_ms"):
        setting = {"name": name, "value": 600_000}
        wait_until(lambda: node.post("/cluster/settings", setting, **key).status == 200, name)  # noqa: B023
