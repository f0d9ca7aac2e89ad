"""Clients work on while the cluster grows from one node to seven and shrinks to three. A host is replaced, and another
gets a new address."""

from __future__ import annotations

import itertools
import threading
import time
from collections import Counter
from pathlib import Path
from types import SimpleNamespace

import pytest
from simpul import LockHeld, Simpul

from tests.cluster.raft.membership import Cluster, change, elsewhere, growing, listed, move
from tests.harness.nodes.raft_cluster import kill
from tests.harness.support import DEADLINE_S, NodeProcess, redis_server, wait_until, wait_until_serving

CLIENTS = 3


class Load:
    """Locks, messages and values, each client through whichever node it chooses. It names the first node only."""

    def __init__(self, url: str) -> None:
        self.failures: list[str] = []
        self.done: Counter[str] = Counter()
        self.used: set[str] = set()
        self.sent: set[str] = set()
        self.received: set[str] = set()
        self._holder: int | None = None
        self._is_over = threading.Event()
        self._url = url
        self._clients: list[Simpul] = []
        self._threads: list[threading.Thread] = []

    def __enter__(self) -> Load:
        for _ in range(CLIENTS):
            self.add_client()
        return self

    def __exit__(self, *_: object) -> None:
        self._is_over.set()
        for thread in self._threads:
            thread.join()
        for client in self._clients:
            client.close()

    def add_client(self) -> None:
        thread = threading.Thread(target=self._run, args=(len(self._clients),))
        self._clients.append(Simpul(self._url, timeout=DEADLINE_S))
        self._threads.append(thread)
        thread.start()

    def knows(self, nodes: list[NodeProcess]) -> bool:
        """Whether each client knows exactly these nodes."""
        return all(set(client._nodes.urls) == {node.url for node in nodes} for client in self._clients)

    def _run(self, number: int) -> None:
        client, turn = self._clients[number], 0
        orders = client.topic("orders")
        while not self._is_over.is_set():
            turn += 1
            try:
                self._lock(client, number)
                message = f"{number}-{turn}"
                orders.publish(message)
                self.sent.add(message)
                for one in orders.consume(max=10):
                    one.ack()
                    self.received.add(one.data)
                client.put(f"value {number}", turn)
                if client.get(f"value {number}") != turn:
                    self.failures.append("an old value was read")
            except Exception as error:
                self.failures.append(f"{time.strftime('%X')} {error!r}")
            self.used.add(client._nodes.choose())
            time.sleep(0.01)

    def _lock(self, client: Simpul, number: int) -> None:
        try:
            with client.lock("ledger", ttl=DEADLINE_S, wait=15):
                if self._holder is not None:
                    self.failures.append(f"{number} has the lock of {self._holder}")
                self._holder = number
                self._holder = None
                self.done["locks"] += 1
        except LockHeld:
            self.done["held"] += 1

    def drain(self, url: str) -> None:
        """Consume the remaining messages, and check that none was lost."""
        with Simpul(url) as client:
            orders = client.topic("orders")

            def take() -> bool:
                for one in orders.consume(max=100, wait=1):
                    one.ack()
                    self.received.add(one.data)
                return self.sent <= self.received

            wait_until(take, "all messages")


def _add(cluster: Cluster, join: NodeProcess, count: int) -> list[NodeProcess]:
    nodes = [cluster.spawn(join) for _ in range(count)]
    wait_until_serving(*nodes)
    return nodes


def _promote(by: NodeProcess, node: NodeProcess, **fields: str) -> None:
    wait_until(lambda: change(by, "promote", node, **fields).status == 200, f"a vote for {node.name}")


@pytest.mark.release
def test_no_request_fails_while_nodes_come_and_go(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", 0.5)
    monkeypatch.setattr("simpul.transport.nodes.REFRESH_EVERY_S", 0.5)
    # Each client prefers the node that it has learned last. By chance, all could stay on the first node.
    falling_ranks = SimpleNamespace(random=itertools.count(0, -1).__next__)
    monkeypatch.setattr("simpul.transport.node_order.random", falling_ranks)
    with redis_server(tmp_path / "redis") as redis, growing(tmp_path, redis.url) as cluster:
        first = cluster.add()
        with Load(first.url) as load:
            second, third = _add(cluster, first, 2)
            _promote(first, second)
            _promote(first, third)
            more = _add(cluster, first, 4)
            wait_until(lambda: load.knows(cluster.nodes), "clients to know all nodes")
            wait_until(lambda: load.used - {first.url}, "clients to use other nodes")
            kill(second)
            _promote(first, more[0], in_place_of=second.url)
            more[0].stop()
            moved = elsewhere(more[0])
            cluster.nodes.append(moved)
            assert move(first, more[0], moved.url).status == 200
            moved.start()
            for node in more[1:]:
                node.stop()
                assert change(first, "remove", node).status == 200
            wait_until(lambda: len(listed(first)) == 3, "three nodes")
            before = load.done["locks"]
            wait_until(lambda: load.done["locks"] > before + 10, "work with three nodes")
        assert load.failures == []
        load.drain(first.url)
