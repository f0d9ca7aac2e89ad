"""A request that waits at a node which hangs goes on waiting at another one."""

import asyncio
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest
from simpul import AsyncSimpul, LockHeld, Simpul
from simpul.common import clock
from simpul.transport.nodes import Nodes

from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

Name = Callable[[], str]


@pytest.fixture(autouse=True)
def _checks_often(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul.transport.silent_nodes.CHECKED_EVERY_S", 0.2)


@contextmanager
def hanging(node: NodeProcess) -> Iterator[None]:
    node.signal(signal.SIGSTOP)
    try:
        yield
    finally:
        node.signal(signal.SIGCONT)


def apart(nodes: list[NodeProcess], chosen: Nodes) -> tuple[NodeProcess, NodeProcess]:
    """The node that a client asks, and another one."""
    asked = next(node for node in nodes if node.url == chosen.choose())
    return asked, next(node for node in nodes if node is not asked)


def has_waiter(node: NodeProcess, lock: str) -> bool:
    return bool(node.get(f"/lock/{lock}").json["waiter_count"])


@pytest.mark.slow
def test_a_thread_gets_its_lock_though_the_node_where_it_waits_hangs(
    sp: Simpul, nodes: list[NodeProcess], name: Name
) -> None:
    lock, got = name(), threading.Event()
    asked, other = apart(nodes, sp._nodes)
    hold = {"resource": lock, "owner": "before"}
    other.ok("/lock/acquire", **hold, ttl_ms=600_000)

    def work() -> None:
        with sp.lock(lock, wait=300):
            got.set()

    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    wait_until(lambda: has_waiter(other, lock), "the client to wait")
    with hanging(asked):
        other.ok("/lock/release", **hold)
        assert got.wait(DEADLINE_S)
    thread.join()


@pytest.mark.slow
async def test_wait_that_moves_to_another_node_ends_with_a_response(
    urls: list[str], nodes: list[NodeProcess], name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """More than the client's `timeout` passes at the first node. So the whole wait does not fit in once more."""
    monkeypatch.setattr("simpul.aio.connections.PROBE_TIMEOUT_S", 0.5)
    monkeypatch.setattr("simpul.transport.retry_policy.RESPONSE_TIMEOUT_S", DEADLINE_S)
    lock, shared = name(), name()
    async with AsyncSimpul(urls, timeout=55) as asp:
        asked, other = apart(nodes, asp._nodes)
        other.ok("/lock/acquire", resource=lock, owner="before", ttl_ms=600_000)
        other.ok("/lock/acquire", resource=shared, owner="reader", mode="shared", ttl_ms=600_000)
        reading = await asp.lock(shared, shared=True, ttl=600).acquire()
        waits = asp.lock(lock, wait=60).acquire(), reading.upgrade(wait=60), asp.topic(name()).consume(wait=60)
        waiting = asyncio.gather(*waits, return_exceptions=True)
        await asyncio.to_thread(wait_until, lambda: has_waiter(other, lock), "the client to wait")
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + 60)
        with hanging(asked):
            *refusals, messages = await waiting
    assert [type(one) for one in refusals] == [LockHeld, LockHeld]
    assert messages == []
