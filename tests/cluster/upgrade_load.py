"""Clients that use every kind of operation through all nodes while the cluster is changed, and judge every answer.

A client that cannot connect, or whose connection is closed before an answer, asks another node with the same request
id, as docs/guide/http.md says. So does one that waits at a node which stops. Every other answer counts: it is
right, or it is a failure.
"""

import http.client
import itertools
import json
import threading
import time
import uuid
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

_PAUSE_S = 0.02
"""Between two rounds of one client: the nodes share two cores with their clients."""
_WITHOUT_REQUEST_ID = ("/cache/get", "/queue/step", "/queue/steps")
Work = Callable[[dict[str, int]], None]


class Load:
    def __init__(self, nodes: list[NodeProcess]) -> None:
        self.work: dict[str, Work] = {"queue": self._queue, "lock": self._lock, "cache": self._cache}
        """By name: one round of a client, which has a thread and a dict of its own."""
        self.failures: list[str] = []
        self.done: Counter[str] = Counter()
        self.retried: Counter[str] = Counter()
        self._ports = [node.port for node in nodes]
        self._turn = itertools.count()
        self._is_over = threading.Event()
        self._published: set[str] = set()
        self._acked: list[str] = []

    # What the test does with it

    def leave(self, node: NodeProcess) -> None:
        """Take a node out of rotation, as a load balancer does when it is not ready."""
        self._ports = [port for port in self._ports if port != node.port]

    def join(self, node: NodeProcess) -> None:
        self._ports = [*self._ports, node.port]

    def goes_on(self, rounds: int = 20) -> None:
        """Wait until every kind of operation has completed this many more times."""
        wanted = {kind: self.done[kind] + rounds for kind in self.work}
        wait_until(
            lambda: self.failures or all(self.done[kind] >= count for kind, count in wanted.items()),
            f"{rounds} more rounds of each; so far {dict(self.done)}",
        )
        assert not self.failures, self.failures[:5]

    @contextmanager
    def running(self) -> Iterator["Load"]:
        threads = [threading.Thread(target=self._run, args=(kind, work)) for kind, work in self.work.items()]
        for thread in threads:
            thread.start()
        try:
            yield self
        finally:
            self._is_over.set()
            for thread in threads:
                thread.join(DEADLINE_S)

    def judge_queue(self) -> None:
        """Every message was delivered and acknowledged once."""
        assert sorted(self._acked) == sorted(self._published)

    # What a client does

    def _run(self, kind: str, work: Work) -> None:
        last: dict[str, int] = {}
        while not self._is_over.is_set() and not self.failures:
            try:
                work(last)
            except Exception as error:  # whatever it is: the test shows it
                self.failures.append(f"{kind}: {type(error).__name__}: {error}")
            self.done[kind] += 1
            time.sleep(_PAUSE_S)

    def ask(self, path: str, **fields: Any) -> dict[str, Any]:
        """Return a 200 response from any node."""
        body = json.dumps({**fields, **({} if path in _WITHOUT_REQUEST_ID else {"request_id": uuid.uuid4().hex})})
        ends_at = time.monotonic() + DEADLINE_S
        while True:
            ports = self._ports
            port = ports[next(self._turn) % len(ports)]
            connection = http.client.HTTPConnection("127.0.0.1", port, timeout=DEADLINE_S)
            try:
                connection.request("POST", path, body, {"connection": "close"})
                answer = connection.getresponse()
                text = answer.read()
            except ConnectionError as error:  # http.client's "closed without an answer" is one, too
                self.retried[type(error).__name__] += 1
                assert time.monotonic() < ends_at, "no node can be reached"
                continue
            finally:
                connection.close()
            if answer.status == 503 and (fields.get("timeout") or fields.get("wait_ms")) and b'"node_stopping"' in text:
                self.retried["a wait at a node that stopped"] += 1
                assert time.monotonic() < ends_at, "the nodes keep responding that they are stopping"
                continue
            assert answer.status == 200, f"{path} at {port}: {answer.status} {text.decode()}"
            return dict(json.loads(text))

    def _queue(self, _: dict[str, int]) -> None:
        name = uuid.uuid4().hex
        self.ask("/queue/publish", topic="t", data={"n": name}, id=name)
        self._published.add(name)
        got = self.ask("/queue/consume", topic="t")
        assert got["message"]["data"] == {"n": name}, f"{name} was published, {got} was delivered"
        assert self.ask("/queue/ack", topic="t", receipt=got["receipt"])["ack"] is True
        self._acked.append(got["id"])

    def _lock(self, last: dict[str, int]) -> None:
        held = self.ask("/lock/acquire", resource="r", owner="o", timeout=0)
        assert held["token"] > last.get("token", 0), f"token {held['token']} after {last}"
        last["token"] = held["token"]
        assert self.ask("/lock/renew", resource="r", owner="o", token=held["token"])["renewed"] is True
        assert self.ask("/lock/release", resource="r", owner="o", token=held["token"])["released"] is True

    def _cache(self, last: dict[str, int]) -> None:
        value = uuid.uuid4().hex
        put = self.ask("/cache/put", key="k", value=value)
        assert put["version"] > last.get("version", 0), f"version {put['version']} after {last}"
        last["version"] = put["version"]
        got = self.ask("/cache/get", key="k", consistency="strong")
        assert (got["value"], got["version"]) == (value, put["version"])
