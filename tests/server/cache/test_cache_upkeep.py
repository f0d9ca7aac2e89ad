"""How a node keeps its copies valid, and how it finds out that one is not."""

import asyncio
from collections.abc import AsyncIterator, Callable
from types import SimpleNamespace

import pytest

from simpul_server.cache.near import anti_entropy, audit, near_cache
from simpul_server.cache.near.audit import Auditor
from simpul_server.error_registry import StoreLoading
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import eventually

BOUND_S = 60.0
PAUSE_S = 0.3
"""Between two rounds, so that a busy machine reads once in between."""


class Clock:
    """The machine's steady clock, moved by hand."""

    def __init__(self, patched: pytest.MonkeyPatch) -> None:
        self.now = 1_000.0
        for module in (near_cache, anti_entropy, audit):
            patched.setattr(module, "steady_s", lambda: self.now)


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    return Clock(monkeypatch)


async def copies(node: DirectNode, *keys: str) -> None:
    """Have the node hold copies of new values."""
    for key in keys:
        await node.ask("/cache/put", key=key, value=1)
    node.subscriber.skip()
    for key in keys:
        await node.ask("/cache/get", key=key)


async def source(node: DirectNode, key: str) -> str:
    return str((await node.ask("/cache/get", key=key))["source"])


async def overwrite(node: DirectNode, key: str, *, is_notified: bool = False) -> None:
    """By another node."""
    other = await DirectNode(node.link, node.keys).begin()
    await other.ask("/cache/put", key=key, value=2)
    other.subscriber.close()
    if is_notified:
        node.subscriber.deliver()
    else:
        node.subscriber.skip()
    node.scripts.calls.clear()


# -- rounds


async def test_copies_that_are_read_stay_good_and_the_others_lapse(direct_node: DirectNode, clock: Clock) -> None:
    direct_node.caches.subscribe()
    await copies(direct_node, "read", "unread")
    for _ in range(4):
        clock.now += BOUND_S / 2
        assert await source(direct_node, "read") == "local"
        assert await direct_node.caches.anti_entropy.round(), "somebody reads"
    assert not await direct_node.caches.anti_entropy.round()
    assert await source(direct_node, "unread") == "redis"


async def test_unsubscribed_node_sends_no_revalidation(direct_node: DirectNode) -> None:
    await copies(direct_node, "k")
    direct_node.scripts.calls.clear()
    assert not await direct_node.caches.anti_entropy.round()
    assert direct_node.scripts.calls == []


async def test_after_a_lost_message_copies_are_compared_with_redis(direct_node: DirectNode, clock: Clock) -> None:
    direct_node.caches.subscribe()
    await copies(direct_node, "{p}same", "{p}changed")
    await overwrite(direct_node, "{p}changed")
    await direct_node.ask("/cache/put", key="{p}another", value=1)
    direct_node.subscriber.deliver()
    held = direct_node.caches.near.held
    keys = [direct_node.keys.partition_of(b"{p}").cache + name for name in (b"{p}same", b"{p}changed")]
    await source(direct_node, "{p}another")
    await direct_node.caches.anti_entropy.round()
    assert [held(key) is not None for key in keys] == [True, False]
    assert direct_node.caches.anti_entropy.repairs == 1


async def test_message_announced_by_a_reply_counts_as_lost_when_overdue(direct_node: DirectNode, clock: Clock) -> None:
    direct_node.caches.subscribe()
    await copies(direct_node, "{p}a", "{p}b")
    await overwrite(direct_node, "{p}a")
    await direct_node.ask("/cache/get", key="{p}b", consistency="strong")
    clock.now += BOUND_S / 2
    await source(direct_node, "{p}b")
    await direct_node.caches.anti_entropy.round()
    assert await source(direct_node, "{p}a") == "redis"


async def test_a_round_survives_a_redis_that_does_not_answer(direct_node: DirectNode, clock: Clock) -> None:
    async def fail() -> None:
        raise StoreLoading()

    direct_node.caches.subscribe()
    await copies(direct_node, "k")
    clock.now += BOUND_S / 2
    await source(direct_node, "k")
    direct_node.scripts.before["cache.find_stale"] = fail
    assert await direct_node.caches.anti_entropy.round()


@pytest.fixture
async def kept(direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[DirectNode]:
    """A node with a copy, whose rounds follow each other soon."""
    monkeypatch.setattr(anti_entropy, "ROUNDS", BOUND_S / PAUSE_S)
    await copies(direct_node, "k")
    direct_node.caches.anti_entropy.start()
    await source(direct_node, "k")
    await eventually(lambda: direct_node.near.freshness.is_on, "the subscription")
    await eventually(
        lambda: not direct_node.near.freshness.is_suspect(direct_node.keys.partition_of(b"k").number), "the comparison"
    )
    yield direct_node
    await direct_node.caches.anti_entropy.stop()


async def test_node_subscribes_to_invalidations_only_while_it_has_readers(
    kept: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    near, keeper = kept.near, kept.caches.anti_entropy
    await eventually(lambda: keeper._is_idle, "a round in which nobody read")
    await asyncio.sleep(1.3 * PAUSE_S)
    assert near.freshness.is_on, "somebody may read again soon"
    monkeypatch.setattr(anti_entropy, "SUBSCRIBED_S", 0.01)
    for _ in range(2):
        await source(kept, "k")
        await kept.ask("/cache/get", key="k", consistency="strong")
        await eventually(lambda: not near.freshness.is_on, "the end of the subscription")


async def test_waiting_readers_keep_the_subscription_without_a_round_for_each(direct_node: DirectNode) -> None:
    keeper = direct_node.caches.anti_entropy
    keeper.start()
    await direct_node.ask("/cache/wait", keys=["k"])
    await eventually(
        lambda: direct_node.near.freshness.is_on and not keeper._wanted.is_set(), "the subscription and its round"
    )
    await direct_node.ask("/cache/wait", keys=["k"])
    await eventually(lambda: not keeper._wanted.is_set(), "the round after the first wait")
    await direct_node.ask("/cache/wait", keys=["k"])
    assert not keeper._wanted.is_set()
    await keeper.stop()


async def test_a_copy_in_use_is_renewed_before_its_time_is_up(kept: DirectNode) -> None:
    freshness, number = kept.near.freshness, kept.keys.partition_of(b"k").number
    await source(kept, "k")
    await kept.ask("/cache/get", key="k", consistency="strong")  # after which a round is due
    half = freshness.good_until[number] - BOUND_S / 2
    freshness.good_until[number] = half

    async def is_renewed() -> bool:
        assert await source(kept, "k") == "local"
        return freshness.good_until[number] > half

    await eventually(is_renewed, "the round")
    freshness.good_until[number] = half
    await eventually(is_renewed, "the next one")


async def test_copies_are_compared_as_soon_as_messages_come_again(kept: DirectNode) -> None:
    await eventually(lambda: kept.caches.anti_entropy._is_idle, "a round in which nobody read")
    await source(kept, "k")
    kept.caches._on_subscription_change(False)
    kept.caches._on_subscription_change(True)
    await eventually(lambda: kept.near.servable(kept.keys.partition_of(b"k").cache + b"k"), "the comparison")


# -- the audit


class VirtualTime(Clock):
    """It passes when the audit sleeps."""

    def __init__(self, patched: pytest.MonkeyPatch) -> None:
        super().__init__(patched)
        self.sleeps = 0
        self.later: dict[float, Callable[[], None]] = {}
        """What happens after so many seconds."""
        self._began = self.now
        patched.setattr(audit, "asyncio", SimpleNamespace(gather=asyncio.gather, Lock=asyncio.Lock, sleep=self.sleep))

    async def sleep(self, seconds: float) -> None:
        self.sleeps += 1
        self.now += seconds
        for at in [one for one in self.later if self.now >= self._began + one]:
            self.later.pop(at)()
        await asyncio.sleep(0)


@pytest.fixture
def time(monkeypatch: pytest.MonkeyPatch) -> VirtualTime:
    return VirtualTime(monkeypatch)


async def test_an_audit_measures_for_how_long_an_overwritten_copy_is_served(
    direct_node: DirectNode, time: VirtualTime
) -> None:
    direct_node.caches.subscribe()
    await copies(direct_node, *(f"k{number}" for number in range(5)), "stale")
    await overwrite(direct_node, "stale")
    key = direct_node.keys.partition_of(b"stale").cache + b"stale"
    time.later[0.25] = lambda: direct_node.near.drop_older(key, 1 << 50)  # its message
    found = await direct_node.ask("/caches/audit", sample=100)
    assert 200 <= found.pop("oldest_stale_ms") <= 250
    assert found == {"entries": 6, "sampled": 6, "stale": 1, "broken": 0, "bound_ms": 60_000}
    assert (direct_node.auditor.sampled, direct_node.auditor.stale, direct_node.auditor.broken) == (6, 1, 0)
    assert sum(direct_node.auditor.ages.counts) == 1
    assert (await direct_node.ask("/caches/audit", sample=2))["sampled"] == 2


@pytest.mark.parametrize("goes_back", [False, True])
async def test_a_copy_served_beyond_the_bound_breaks_it_and_is_dropped(
    direct_node: DirectNode, time: VirtualTime, goes_back: bool
) -> None:
    """Unless Redis has gone back to that version."""
    direct_node.caches.subscribe()
    await copies(direct_node, "k")
    partition = direct_node.keys.partition_of(b"k")
    key = partition.cache + b"k"
    before = direct_node.link.ask("GET", key)
    await overwrite(direct_node, "k")
    direct_node.near.freshness.good_until[partition.number] = float("inf")
    if goes_back:
        time.later[1.0] = lambda: direct_node.link.ask("SET", key, before)
    found = await direct_node.ask("/caches/audit")
    assert (found["stale"], found["broken"], direct_node.auditor.broken) == (1, int(not goes_back), int(not goes_back))
    assert (direct_node.near.held(key) is None) is not goes_back
    assert time.sleeps < 100, "the checks back off"


async def test_audit_checks_only_copies_that_may_be_served(direct_node: DirectNode, clock: Clock) -> None:
    for entries in (0, 1):
        found = await direct_node.ask("/caches/audit")
        await direct_node.auditor.step()
        assert (found["entries"], found["sampled"], direct_node.scripts.calls) == (entries, 0, [])
        direct_node.caches.subscribe()
        await copies(direct_node, "k")
        clock.now += BOUND_S
        direct_node.scripts.calls.clear()


async def test_a_node_audits_itself_unless_that_is_turned_off(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail() -> None:
        raise StoreLoading()

    monkeypatch.setattr(audit, "EVERY_S", 0.005)
    direct_node.caches.subscribe()
    await copies(direct_node, "k")
    direct_node.scripts.before["cache.find_stale"] = fail
    direct_node.auditor.start()
    await eventually(lambda: direct_node.auditor.sampled, "a copy to be looked at")
    await direct_node.auditor.stop()
    off = Auditor(direct_node.scripts, direct_node.keys, direct_node.near, per_s=0)
    off.start()
    assert off._task is None
