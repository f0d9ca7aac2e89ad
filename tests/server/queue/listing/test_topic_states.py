"""The state of one topic, in responses and in event streams."""

import asyncio
import gc
from collections.abc import AsyncGenerator, Iterator, Sequence
from typing import Any

import msgspec
import pytest

from simpul_server.api.event_stream_limits import EventStreams
from simpul_server.error_registry import StoreLoading
from simpul_server.queue.listing import topic_stream
from simpul_server.queue.listing.topic_stream import WatchedTopics, topic_states
from tests.harness.in_process.direct_node import DirectLink, DirectNode
from tests.harness.support import DEADLINE_S, OWN_FLAVOUR, ServersByFlavour, eventually
from tests.lua.stepped_redis import SteppedRedis
from tests.simulator.redis import determinism


async def publish(node: DirectNode, topic: str = "t", **more: Any) -> None:
    await node.ask("/queue/publish", topic=topic, data=1, **more)


async def state(node: DirectNode, **more: Any) -> Any:
    return await node.ask("/queue/{topic}", topic="t", **more)


async def test_topic_reports_its_oldest_message_age_and_longest_delivery(
    direct_node: DirectNode,
) -> None:
    times = ("oldest_age_ms", "longest_delivery_ms")
    assert [(await state(direct_node))[one] for one in times] == [None, None]
    assert not (await state(direct_node))["exists"]
    await publish(direct_node)
    response = await state(direct_node)
    assert ([response[one] is None for one in times], response["exists"]) == ([False, True], True)
    await direct_node.ask("/queue/consume", topic="t")
    response = await state(direct_node)
    assert [response[one] is None for one in times] == [True, False]


@pytest.fixture(scope="module")
def frozen_link(tmp_path_factory: pytest.TempPathFactory) -> Iterator[DirectLink]:
    """A link to a Redis whose clock stands still."""
    if reason := determinism.skip_reason():
        pytest.skip(reason)
    with ServersByFlavour(SteppedRedis, tmp_path_factory) as servers:
        yield (link := DirectLink(servers[OWN_FLAVOUR].port))
        link.close()


async def test_a_message_of_this_millisecond_has_an_age(frozen_link: DirectLink) -> None:
    node = await DirectNode(frozen_link).begin()
    node.subscriber.close()
    await publish(node)
    assert (await state(node))["oldest_age_ms"] == 0


async def test_a_topic_shows_its_last_errors(direct_node: DirectNode) -> None:
    await publish(direct_node, id="m")
    taken = await direct_node.ask("/queue/consume", topic="t", consumer="c")
    await direct_node.ask("/queue/nack", topic="t", receipt=taken["receipt"], error="no paper")
    (error,) = (await state(direct_node))["errors"]
    assert (error["id"], error["consumer"], error["error"]) == ("m", "c", "no paper")


async def test_a_message_says_how_many_come_before_it(direct_node: DirectNode) -> None:
    for message_id in ("a", "b"):
        await publish(direct_node, id=message_id)
    await publish(direct_node, id="late", delay_ms=60_000)
    found = {one: (await direct_node.ask("/queue/find", topic="t", id=one)) for one in ("a", "b", "late")}
    assert {one: (response["state"], response["ahead"]) for one, response in found.items()} == {
        "a": ("ready", 0),
        "b": ("ready", 1),
        "late": ("delayed", None),
    }
    assert (await direct_node.refusal("/queue/find", topic="t", id="c")).code == "message_unknown"
    with_delivery = await direct_node.ask("/queue/consume", topic="t")
    response = await direct_node.ask("/queue/find", topic="t", id=with_delivery["id"])
    assert ("delivered_ms" in found["a"], response["delivered_ms"] > 0, response["attempts"]) == (False, True, 1)


async def test_messages_are_shown_page_by_page(direct_node: DirectNode) -> None:
    for _ in range(3):
        await publish(direct_node)
    first = await direct_node.ask("/queue/peek", topic="t", max=2)
    second = await direct_node.ask("/queue/peek", topic="t", max=2, offset=first["next"])
    assert (len(first["messages"]), len(second["messages"]), second["next"]) == (2, 1, None)


# -- streams


class Watcher:
    """Reads one stream, on the real clock and with a very short poll interval."""

    def __init__(self, watched: WatchedTopics, names: Sequence[str]) -> None:
        self.stream: AsyncGenerator[bytes, None] = topic_states(watched, names, "")

    async def next(self) -> list[tuple[str, int]]:
        """Topics and their ready messages in the next event."""
        async with asyncio.timeout(DEADLINE_S):
            text = await anext(self.stream)
        events = [part.partition(b"data: ")[2] for part in text.split(b"\n\n") if part]
        return [(one["topic"], one["ready"]) for one in map(msgspec.json.decode, events)]


@pytest.fixture
def watched(direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch) -> WatchedTopics:
    monkeypatch.setattr(topic_stream, "POLL_INTERVAL_S", 0.001)
    return WatchedTopics(direct_node.queues, EventStreams(10))


async def test_watcher_receives_every_topic_and_then_each_change(
    direct_node: DirectNode, watched: WatchedTopics
) -> None:
    await publish(direct_node, "a")
    watcher = Watcher(watched, ["a", "b", "a"])
    assert await watcher.next() == [("a", 1), ("b", 0)]
    await publish(direct_node, "b")
    assert await watcher.next() == [("b", 1)]
    direct_node.scripts.before["queue.inspect"] = _fail_once
    await publish(direct_node, "a")
    assert await watcher.next() == [("a", 2)]
    watched.streams.close()
    with pytest.raises(StopAsyncIteration):
        await watcher.next()
    assert not watched._topics, "nobody watches them any more"


async def _fail_once() -> None:
    raise StoreLoading()


async def test_a_stream_that_cannot_begin_is_refused(direct_node: DirectNode, watched: WatchedTopics) -> None:
    direct_node.scripts.before["queue.inspect"] = _fail_once
    with pytest.raises(StoreLoading):
        await Watcher(watched, ["a"]).next()
    assert not watched._topics


def _poll_tasks() -> list[Any]:
    return [one for one in asyncio.all_tasks() if one.get_name() == "refresh a watched topic"]


async def test_failed_poll_without_watchers_logs_no_unhandled_exception(
    direct_node: DirectNode, watched: WatchedTopics
) -> None:
    async def fail_later() -> None:
        await has_left.wait()
        raise StoreLoading()

    has_left, errors = asyncio.Event(), list[Any]()
    asyncio.get_running_loop().set_exception_handler(lambda _, context: errors.append(context))
    direct_node.scripts.before["queue.inspect"] = fail_later
    beginning = asyncio.ensure_future(Watcher(watched, ["a"]).next())
    await eventually(lambda: direct_node.scripts.calls, "the poll")
    beginning.cancel()
    await asyncio.wait([beginning])
    del beginning
    has_left.set()
    await eventually(lambda: not _poll_tasks(), "the poll to end")
    gc.collect()
    assert errors == []


async def test_idle_stream_sends_keepalives(
    direct_node: DirectNode, watched: WatchedTopics, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(topic_stream, "QUIET_S", 0.005)
    watcher = Watcher(watched, ["a"])
    await watcher.next()
    assert await watcher.next() == []
    await watcher.stream.aclose()


async def test_watchers_of_a_topic_share_one_poll(
    direct_node: DirectNode, watched: WatchedTopics, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(topic_stream, "POLL_INTERVAL_S", 60.0)
    first, second = Watcher(watched, ["a"]), Watcher(watched, ["a"])
    assert list(await asyncio.gather(first.next(), second.next())) == [[("a", 0)]] * 2
    assert await Watcher(watched, ["a"]).next() == [("a", 0)]
    assert direct_node.scripts.calls == ["queue.inspect"]
    await first.stream.aclose()
    assert watched._topics, "the other one still watches it"
    await second.stream.aclose()


async def test_passing_time_alone_sends_no_event(direct_node: DirectNode, watched: WatchedTopics) -> None:
    await publish(direct_node, "a")
    watcher = Watcher(watched, ["a"])
    await watcher.next()
    waiting = asyncio.ensure_future(anext(watcher.stream))
    await eventually(lambda: direct_node.scripts.calls.count("queue.inspect") > 5, "several polls")
    assert not waiting.done()
    waiting.cancel()
