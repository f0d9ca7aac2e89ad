"""A client that watches locks receives each event once and in order, or a `gap` event if some may be missing."""

import asyncio
import json
import weakref
from collections.abc import AsyncIterator, Callable
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.error_registry import FieldInvalid, StoreUnavailable
from simpul_server.keys import COUNTER_BITS
from simpul_server.lock.events import entries as events
from simpul_server.lock.events import partition_reader as event_reader
from simpul_server.lock.events import watcher
from simpul_server.lock.events.dispatch import READERS_PER_ITERATION
from simpul_server.lock.events.partition_reader import EventReader
from simpul_server.lock.events.stream import RETRY_DELAY_S, lock_events
from simpul_server.lock.events.watcher import QueuedEvent, WatchedLocks, Watcher
from simpul_server.lock.inspect import InspectRequest, inspect
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.time_slices import StepScheduler, TimeSlice
from simpul_server.store.scripts.script_call import Script
from tests.harness.in_process.virtual_time import turns_of, until
from tests.server.lock.operations.nodes import LockNode, Redis, at_once, loading


class Client:
    """A client that reads the event stream until it is stopped."""

    def __init__(self, node: LockNode, *names: str, prefixes: tuple[str, ...] = (), after: str = "") -> None:
        self.received: list[dict[str, Any]] = []
        self.positions: list[str] = []
        """The event id of each chunk received."""
        self.received_at: list[int] = []
        """For each position, the length of `received` with its event."""
        self.error: Exception | None = None
        self.reads = asyncio.Event()
        self.reads.set()
        self._node = node
        self._task = asyncio.create_task(self._watch(WatchedLocks(names, prefixes), after))

    async def _watch(self, watched: WatchedLocks, after: str) -> None:
        stream = lock_events(self._node.watching, watched, after)
        try:
            async for text in stream:
                self._parse(text.decode())
                await self.reads.wait()
        except Exception as error:
            self.error = error
        finally:
            await stream.aclose()

    def _parse(self, text: str) -> None:
        for block in filter(None, text.split("\n\n")):
            fields = dict(line.split(": ", 1) for line in block.split("\n") if ": " in line)
            if "id" in fields:
                self.positions.append(fields["id"])
                self.received_at.append(len(self.received) + 1)
            if "data" in fields:
                self.received.append({"kind": fields["event"], **json.loads(fields["data"])})

    async def expect(self, *kinds: str, within_s: float = 20) -> list[dict[str, Any]]:
        """Wait for exactly these kinds of event, with none after them, and return them."""
        await until(lambda: len(self.received) >= len(kinds) or self.error, within_s)
        await asyncio.sleep(0.05)
        received, self.received = self.received, []
        assert [event["kind"] for event in received] == [*kinds], self.error
        return received

    @property
    def has_ended(self) -> bool:
        return self._task.done()

    async def stop(self) -> None:
        self._task.cancel()
        await asyncio.wait([self._task])


Watch = Callable[..., Client]


@pytest.fixture
async def watch(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Watch]:
    monkeypatch.setattr(background, "phase_s", 0.0)  # regular reads are at whole seconds
    made: list[Client] = []

    def begin(*about: Any, **more: Any) -> Client:
        made.append(Client(*about, **more))
        return made[-1]

    yield begin
    for one in made:
        await one.stop()


async def take(node: LockNode, resource: str = "r", owner: str = "alice", **more: Any) -> int:
    return int((await node.ask("acquire", resource=resource, owner=owner, **more))["token"])


def expiry_checks(node: LockNode) -> int:
    """How often the node has asked Redis whether a hold has expired."""
    return node.link.calls.count("lock.note_end")


def trim_events(redis: Redis, kept: int) -> None:
    for partition in redis.keys.partitions:
        redis.valkey.command("XTRIM", partition.lock_events, b"MAXLEN", b"%d" % kept)


def delay_reply(node: LockNode, script: str) -> asyncio.Event:
    """Hold back the next reply to this script until the returned event is set."""
    link: Any = node.link
    arrives, send = asyncio.Event(), link.send

    async def send_slowly(*arguments: Any) -> Any:
        calls = len(link.calls)
        reply = await send(*arguments)
        if link.calls[calls:] == [script]:
            link.send = send
            await arrives.wait()
        return reply

    link.send = send_slowly
    return arrives


async def test_a_client_gets_the_state_and_then_each_event(one: LockNode, two: LockNode, watch: Watch) -> None:
    token = await take(two)
    client = watch(one, "r")
    (state,) = await client.expect("state")
    assert [(held["owner"], held["token"]) for held in state["holders"]] == [("alice", token)]
    assert not state["more"]
    await two.ask("renew", resource="r", owner="alice", token=token, ttl_ms=40_000)
    await two.ask("release", resource="r", owner="alice")
    await take(two, "other")
    await take(two, owner="bob")
    renewed, released, granted = await client.expect("renewed", "released", "granted")
    assert (renewed["ttl_ms"], released["owner"], granted["owner"]) == (40_000, "alice", "bob")


async def test_an_event_that_the_state_includes_is_not_sent(one: LockNode, two: LockNode, watch: Watch) -> None:
    await watch(one, "r").expect("state")
    one.drops_messages = True
    await take(two, mode="shared")
    one.link.calls.clear()
    one.link.before["lock.inspect"] = lambda: at_once(take(two, owner="bob", mode="shared"))
    client = watch(one, "r")
    await asyncio.sleep(2)
    (state,) = await client.expect("state")
    assert (state["holder_count"], one.link.calls.count("lock.inspect")) == (2, 2)
    await take(two, owner="carol", mode="shared")
    await watch(one, "r").expect("state")
    assert one.link.calls.count("lock.inspect") == 3, "only a change during the read makes it read again"


async def test_lease_expiry_is_reported_although_no_request_records_it(
    one: LockNode, two: LockNode, watch: Watch
) -> None:
    """This includes a hold that began before the watch, and a renewed hold."""
    await take(two, ttl_ms=5_000)
    client = watch(one, "r", prefixes=("p",))
    await client.expect("state")
    (expired,) = await client.expect("expired")
    assert expired["owner"] == "alice"
    token = await take(two, "p1", ttl_ms=2_000)
    await client.expect("granted")
    await asyncio.sleep(1)
    await two.ask("renew", resource="p1", owner="alice", token=token, ttl_ms=4_000)
    await client.expect("renewed")
    await asyncio.sleep(3)
    assert client.received == []
    await client.expect("expired")
    assert expiry_checks(one) == 3, "two for the renewed lease, which Redis keeps longer than the TTL it returned"


async def test_expiry_is_reported_to_a_prefix_watcher_that_starts_later(
    one: LockNode, two: LockNode, watch: Watch
) -> None:
    """Even if the node tracked the hold for a client that has disconnected."""
    other, first = watch(one, "{g}other"), watch(one, "{g}r")
    await other.expect("state")
    await take(two, "{g}r", ttl_ms=2_000)
    await first.expect("state", "granted")
    await first.stop()
    await asyncio.sleep(3)
    assert expiry_checks(one) == 0
    await watch(one, prefixes=("{g}",)).expect("expired", within_s=0.1)
    assert other.received == []


async def test_holds_that_were_there_before_a_client_are_checked_a_few_at_a_time(
    one: LockNode, two: LockNode, watch: Watch
) -> None:
    await watch(two, "{g}other").expect("state")
    for name in (*(f"{{g}}a{number}" for number in range(10)), "{g}b"):
        await take(two, name)
    watch(one, prefixes=("{g}a",))
    await asyncio.sleep(5 / event_reader.CHECKS_PER_S)
    assert expiry_checks(one) == 5
    watch(one, prefixes=("{g}b",))
    await asyncio.sleep(event_reader.SEARCH_EVERY_S / 2)
    assert expiry_checks(one) == 10, "clients that come one after another share a search"
    await asyncio.sleep(event_reader.SEARCH_EVERY_S / 2)
    assert expiry_checks(one) == 11


async def test_node_without_pubsub_messages_reports_an_expiry_at_once(one: LockNode, watch: Watch) -> None:
    client = watch(one, "r")
    await client.expect("state")
    await take(one, ttl_ms=3_000)
    await client.expect("granted")
    one.drops_messages = True
    checks = weakref.WeakSet[Any]()
    one.link.before["lock.note_end"] = lambda: checks.add(asyncio.current_task())
    await client.expect("expired", within_s=3.1)
    assert expiry_checks(one) == 2
    assert not checks, "a check that has ended takes no memory"


async def test_lost_hold_is_reported_when_its_quarantine_ends_early(redis: Redis, one: LockNode, watch: Watch) -> None:
    await take(one, ttl_ms=2_000)
    client = watch(one, "r")
    await client.expect("state")
    redis.begin_generation(60_000)
    await asyncio.sleep(5)
    await client.expect("gap", "state")
    partition = redis.keys.partition_of(b"r")
    one.subscribe(redis.keys.wake_channel, one.watching.on_wake)
    await one.scripts.call(Script("fence.shorten_quarantine"), partition, quarantine_ms=0)
    await client.expect("lost", within_s=0.1)


async def test_expiry_inferred_from_the_next_grant_is_reported_once(redis: Redis, one: LockNode, watch: Watch) -> None:
    client, partition = watch(one, "r"), redis.keys.partition_of(b"r")
    await client.expect("state")
    token = await take(one)
    redis.valkey.command("DEL", partition.lock + b"r")
    await take(one, owner="bob")
    end = (
        "event",
        "expired",
        "lock",
        partition.lock + b"r",
        "owner",
        "alice",
        "token",
        str(token),
        "mode",
        "exclusive",
    )
    await one.link.execute("XADD", partition.lock_events, "*", *end)
    _, expired, _ = await client.expect("granted", "expired", "granted")
    assert (expired["owner"], expired["inferred"]) == ("alice", True)


async def test_the_history_has_the_latest_events_and_says_since_when(one: LockNode, watch: Watch) -> None:
    await watch(one, "r").expect("state")
    for owner in ("alice", "bob", "carol"):
        await take(one, owner=owner, mode="shared")
    history: Any = (await inspect(one.locks, InspectRequest("r", history=2))).history
    assert ([event.owner for event in history.events], history.more) == (["carol", "bob"], True)
    assert history.events[0].at_ms - history.recorded_since_ms == pytest.approx(60, abs=2)


async def test_clients_of_two_nodes_each_receive_an_expiry_once(one: LockNode, two: LockNode, watch: Watch) -> None:
    clients = watch(one, "r"), watch(two, "r")
    for client in clients:
        await client.expect("state")
    await take(two, ttl_ms=3_000)
    await asyncio.sleep(5)
    for client in clients:
        await client.expect("granted", "expired")


async def test_watchers_are_independent_and_the_last_to_leave_stops_the_readers(
    one: LockNode, two: LockNode, watch: Watch
) -> None:
    tasks = asyncio.all_tasks()
    clients = [watch(one, "r"), watch(one, "r"), watch(one, "s")]
    for client in clients:
        await client.expect("state")
    assert (one.watching.watchers, one.watching.partitions_read) == (3, 2)
    await clients[0].stop()
    assert one.watching.is_watched(b"r")
    await take(two)
    await clients[1].expect("granted")
    assert clients[2].received == clients[0].received == []
    for client in clients[1:]:
        await client.stop()
    await asyncio.sleep(0.01)
    assert (one.watching.watchers, one.watching.partitions_read) == (0, 0)
    assert not one.watching.is_watched(b"r")
    assert len(one._handlers) == 2, "those of waiting requests"
    assert one.watching.sent == 4
    assert asyncio.all_tasks() == tasks, "nothing is read while nobody watches"


@pytest.mark.parametrize("away_at_s", [1, 3])
async def test_client_that_connects_right_after_the_last_one_left_receives_each_event_once(
    one: LockNode, two: LockNode, watch: Watch, away_at_s: int
) -> None:
    """The node is about to check whether a hold has expired, or that check is in flight."""
    token = await take(two, ttl_ms=2_000)
    first = watch(one, "r")
    await first.expect("state")
    await two.ask("renew", resource="r", owner="alice", token=token, ttl_ms=2_000)
    arrives = delay_reply(one, "lock.note_end")
    await asyncio.sleep(away_at_s)
    await first.stop()
    client = watch(one, "r")
    await client.expect("state")
    await take(two, owner="bob", timeout=5)
    arrives.set()
    await asyncio.sleep(5)
    assert [event["kind"] for event in client.received if event["owner"] == "bob"] == ["granted"]


class TestReconnecting:
    async def test_client_resumes_from_its_position_at_any_node(
        self, one: LockNode, two: LockNode, watch: Watch
    ) -> None:
        client = watch(one, "r", "s")
        await client.expect("state", "state")
        await take(two, "s")
        await client.expect("granted")
        await client.stop()
        await two.ask("release", resource="s", owner="alice")
        await take(one, "r")
        await take(one, "other")
        again = watch(two, "r", "s", after=client.positions[-1])
        await again.expect("released", "granted")
        await take(one, "s", "bob")
        await again.expect("granted")
        assert len(again.positions) >= 2

    async def test_client_can_resume_from_every_position_it_received(
        self, one: LockNode, two: LockNode, watch: Watch, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(watcher, "SENT_AT_ONCE", 2)
        monkeypatch.setattr(event_reader, "READ_AT_ONCE", 2)
        names = [f"{{g}}r{number}" for number in range(7)]
        live = watch(one, prefixes=("{g}r",))
        for burst in (names[:1], names[1:]):
            await asyncio.sleep(0.01)
            for name in burst:
                await take(one, name)
                await take(one, name.replace("r", "s"))
        await asyncio.sleep(0.01)
        again = watch(two, prefixes=("{g}r",), after=live.positions[0])
        await asyncio.sleep(0.01)
        assert again.received_at == [2, 4, 6]
        for client, all_names in ((live, names), (again, names[1:])):
            for position, count in zip(client.positions, client.received_at, strict=True):
                rest = watch(two, prefixes=("{g}r",), after=position)
                await asyncio.sleep(0.01)
                assert [one["resource"] for one in client.received[:count] + rest.received] == all_names

    async def behind(self, node: LockNode, watch: Watch) -> Client:
        """A client that has reconnected, and has not read the six grants that it missed."""
        first = watch(node, "{g}r")
        await first.expect("state")
        for number in range(6):
            await take(node, f"{{g}}{number}")
        client = watch(node, prefixes=("{g}",), after=first.positions[-1])
        client.reads.clear()
        await asyncio.sleep(0.01)
        return client

    @pytest.mark.parametrize(("later", "kinds"), [(3, ["granted"] * 9), (4, ["gap"])])
    async def test_client_that_catches_up_too_slowly_gets_a_gap(
        self, one: LockNode, watch: Watch, monkeypatch: pytest.MonkeyPatch, later: int, kinds: list[str]
    ) -> None:
        monkeypatch.setattr(event_reader, "RECENT_MAX", 9)
        client = await self.behind(one, watch)
        for number in range(later):
            await take(one, f"{{g}}later{number}")
        await asyncio.sleep(1)
        client.reads.set()
        last = (await client.expect(*kinds))[-1]
        assert client.has_ended == (last.get("reason") == "slow") == one.watching.gaps == (later == 4)

    async def test_data_loss_during_catch_up_is_reported_as_a_gap(
        self, redis: Redis, one: LockNode, watch: Watch
    ) -> None:
        client = await self.behind(one, watch)
        for number in range(6):
            await one.ask("release", resource=f"{{g}}{number}", owner="alice")
        await asyncio.sleep(1)
        redis.begin_generation()
        await asyncio.sleep(1)
        await take(one, "{g}later")
        await asyncio.sleep(1)
        client.reads.set()
        await client.expect("gap", "granted")
        await watch(one, prefixes=("{g}",), after=client.positions[0]).expect("granted")

    async def test_data_loss_during_catch_up_is_reported_after_redis_is_reachable_again(
        self, redis: Redis, one: LockNode, watch: Watch
    ) -> None:
        client = await self.behind(one, watch)
        redis.begin_generation(60_000)
        one.link.is_up = False
        client.reads.set()
        await client.expect()
        one.link.is_up = True
        assert (await client.expect("gap"))[0]["reason"] == "generation"

    async def test_position_from_an_earlier_generation_gives_a_gap(
        self, redis: Redis, one: LockNode, watch: Watch
    ) -> None:
        """Even if Redis still has its event, because later ones may be lost."""
        client = watch(one, "r")
        await client.expect("state")
        await client.stop()
        redis.begin_generation(forget=False)
        again = watch(one, "r", after=client.positions[-1])
        gap, _ = await again.expect("gap", "state")
        assert gap["reason"] == "generation"

    async def test_position_that_redis_has_trimmed_gives_a_gap(self, redis: Redis, one: LockNode, watch: Watch) -> None:
        client = watch(one, "{g}other")
        await client.expect("state")
        for owner in ("alice", "bob"):
            await take(one, "{g}r", owner, mode="shared")
        trim_events(redis, 1)
        await asyncio.sleep(0.01)
        asyncio.get_running_loop().call_later(0.01, delay_reply(one, "lock.record_events").set)
        await watch(one, "{g}r").expect("state")  # a new client has missed nothing
        gap, state = await watch(one, "{g}r", after=client.positions[0]).expect("gap", "state")
        assert (gap["reason"], state["holder_count"]) == ("overrun", 2)

    async def test_gap_that_was_not_delivered_before_a_disconnect_is_reported_on_reconnect(
        self, redis: Redis, one: LockNode, two: LockNode, watch: Watch, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(event_reader, "READ_AT_ONCE", 1)
        client = watch(one, "r", "s")
        await client.expect("state", "state")
        for owner in ("alice", "bob"):
            await take(two, "r", owner, mode="shared")
        redis.valkey.command("XTRIM", redis.keys.partition_of(b"r").lock_events, b"MAXLEN", b"1")

        def delay_third_reply() -> None:
            if one.link.calls.count("lock.events") == 2:
                delay_reply(one, "lock.events")
            else:
                one.link.after["lock.events"] = delay_third_reply

        one.link.calls.clear()
        one.link.after["lock.events"] = delay_third_reply
        await client.expect()
        await take(two, "s")
        await client.expect("granted")
        await watch(two, "r", "s", after=client.positions[-1]).expect("gap", "state")

    async def test_invalid_position_is_refused(self, one: LockNode, watch: Watch) -> None:
        client = watch(one, "r", after="nonsense!")
        await until(lambda: client.has_ended)
        assert isinstance(client.error, FieldInvalid)
        assert one.watching.partitions_read == 0


class TestInterruptions:
    async def test_data_loss_is_reported_as_a_gap_followed_by_the_new_state(
        self, redis: Redis, one: LockNode, watch: Watch
    ) -> None:
        await take(one)
        client, other = watch(one, "r"), watch(one, "s")
        await client.expect("state")
        await other.expect("state")
        redis.begin_generation()
        await other.expect("gap", "state", within_s=0.1)
        await asyncio.sleep(1)
        gap, state, lost = await client.expect("gap", "state", "lost")
        assert (gap["reason"], state["holder_count"]) == ("generation", 0)
        assert (lost["owner"], one.watching.gaps) == ("alice", 2)
        await watch(one, "s", after=other.positions[-1]).expect()

    async def test_events_from_before_a_loss_of_data_are_not_sent_after_it(
        self, redis: Redis, one: LockNode, watch: Watch
    ) -> None:
        """The grant waits for the client to read, and the release is in flight from Redis."""
        client = watch(one, prefixes=("{g}",))
        client.reads.clear()
        await client.expect()
        await take(one, "{g}r")
        await asyncio.sleep(0.01)
        arrives = delay_reply(one, "lock.events")
        await one.ask("release", resource="{g}r", owner="alice")
        await asyncio.sleep(0.01)
        redis.begin_generation(60_000)
        arrives.set()
        await asyncio.sleep(2)
        client.reads.set()
        assert (await client.expect("gap"))[0]["reason"] == "generation"

    async def test_lease_end_is_reported_on_time_after_a_gap(self, redis: Redis, one: LockNode, watch: Watch) -> None:
        client = watch(one, prefixes=("{g}",))
        await client.expect()
        await take(one, "{g}r", ttl_ms=10_000)
        await asyncio.sleep(8)
        redis.begin_generation(forget=False)
        await client.expect("granted", "gap")
        await client.expect("lost", within_s=2.3)

    async def test_events_trimmed_before_they_were_read_are_reported_as_a_gap(
        self, redis: Redis, one: LockNode, watch: Watch
    ) -> None:
        client = watch(one, "r")
        await client.expect("state")
        await take(one)
        await client.expect("granted")
        redis.valkey.command("DEL", *(partition.lock_events for partition in redis.keys.partitions))
        await one.ask("release", resource="r", owner="alice")
        await take(one, owner="bob")
        await asyncio.sleep(1)
        gap, state, *_ = client.received
        assert (gap["reason"], state["holders"][0]["owner"]) == ("overrun", "bob")

    async def test_many_events_that_nobody_here_watches_are_read_before_redis_drops_them(
        self, one: LockNode, two: LockNode, watch: Watch
    ) -> None:
        client = watch(one, "{g}watched")
        await client.expect("state")
        await until(lambda: one.link.calls[-1:] == ["lock.events"])
        one.link.calls.clear()
        for number in range(event_reader.UNREAD_MAX):
            assert "lock.events" not in one.link.calls
            await take(two, f"{{g}}{number}")
        await asyncio.sleep(0.001)
        assert "lock.events" in one.link.calls

    async def test_events_are_delivered_although_pubsub_messages_were_lost(
        self, one: LockNode, two: LockNode, watch: Watch
    ) -> None:
        client = watch(one, "r")
        await client.expect("state")
        one.drops_messages = True
        await take(two)
        await client.expect("granted")
        await two.ask("release", resource="r", owner="alice")
        one.watching.read_now()
        await asyncio.sleep(0.01)
        assert [one["kind"] for one in client.received] == ["released"]

    async def test_no_event_is_lost_while_redis_is_down(self, one: LockNode, two: LockNode, watch: Watch) -> None:
        client = watch(one, "r")
        await client.expect("state")
        one.link.is_up = False
        await take(two)
        await asyncio.sleep(3)
        assert client.received == []
        one.link.is_up = True
        await client.expect("granted")

    async def test_read_that_redis_refused_is_retried_after_a_delay(self, one: LockNode, watch: Watch) -> None:
        client = watch(one, "r")
        await client.expect("state")
        one.link.before["lock.events"] = loading
        for owner in ("alice", "bob"):
            await take(one, owner=owner, mode="shared")
            await client.expect()
        await client.expect("granted", "granted", within_s=event_reader.RETRY_DELAY_S)

    async def test_a_stream_that_cannot_begin_is_refused(self, one: LockNode, watch: Watch) -> None:
        one.link.is_up = False
        client = watch(one, prefixes=("{g}",))
        await until(lambda: client.has_ended)
        assert isinstance(client.error, StoreUnavailable)
        assert (one.watching.watchers, one.watching.partitions_read) == (0, 0)

    async def test_failed_state_read_after_a_gap_is_retried(self, redis: Redis, one: LockNode, watch: Watch) -> None:
        client = watch(one, "r")
        await client.expect("state")
        await take(one)
        await client.expect("granted")
        redis.begin_generation(60_000)
        one.link.before["lock.inspect"] = loading
        began_s = asyncio.get_running_loop().time()
        await client.expect("gap", "state")
        assert asyncio.get_running_loop().time() - began_s >= RETRY_DELAY_S


class TestSlowClients:
    async def test_client_that_does_not_read_gets_a_gap_and_is_disconnected(
        self, one: LockNode, two: LockNode, watch: Watch, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(watcher, "QUEUED_MAX", 5)
        slow, other = watch(one, "r"), watch(one, "r")
        await slow.expect("state")
        await other.expect("state")
        slow.reads.clear()
        for _ in range(4):
            await take(two)
            await two.ask("release", resource="r", owner="alice")
            await asyncio.sleep(0.01)
        slow.reads.set()
        await until(lambda: slow.has_ended)
        assert slow.received[-1] == {"kind": "gap", "reason": "slow"}
        assert not other.has_ended

    async def test_event_queue_of_a_slow_client_is_bounded(self, redis: Redis, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(watcher, "QUEUED_MAX", 3)
        monkeypatch.setattr(watcher, "SENT_AT_ONCE", 2)
        slow = queued(redis, StepScheduler(1), 3)
        assert (slow.is_too_slow, len(slow.take()), len(slow.take())) == (False, 2, 1)
        slow = queued(redis, StepScheduler(1), 4)
        assert (slow.is_too_slow, len(slow.take())) == (True, 1)


def queued(redis: Redis, turns: StepScheduler, count: int) -> Watcher:
    """A watcher with `count` queued events."""
    made = Watcher(WatchedLocks(("r",)), redis.keys, turns)
    for number in range(count):
        made.add(QueuedEvent(made.partitions[0], number, b"r", b"text"))
    return made


class TestYieldingToOtherRequests:
    async def test_streams_yield_to_each_other_and_many_events_wake_a_stream_once(self, redis: Redis) -> None:
        turns = StepScheduler(1)
        busy = queued(redis, turns, 100)
        assert await turns_of(turns.next()) == 0
        assert await turns_of(asyncio.gather(*(busy.wait_for_events() for _ in range(20)))) >= 19

    async def test_missed_events_are_searched_in_steps(
        self, one: LockNode, watch: Watch, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(watcher, "SEARCHED_AT_ONCE", 1)
        client = watch(one, "{g}r")
        await client.expect("state")
        for number in range(10 * READERS_PER_ITERATION):
            await take(one, f"{{g}}{number}")
        await asyncio.sleep(1)
        again, _ = await one.watching.open(WatchedLocks(("{g}r",)), client.positions[-1])
        assert await turns_of(one.watching.next_events(again)) >= 9

    async def test_events_are_read_and_holds_are_searched_in_steps(
        self, redis: Redis, one: LockNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """A loss of data between two steps ends the work on the events from before it."""
        monkeypatch.setattr(TimeSlice, "is_over", True)
        asked: list[bytes] = []
        audience: Any = SimpleNamespace(is_watched=asked.append, publish=lambda *_: None, interrupt=lambda *_: None)
        reader = EventReader(
            one.scripts, redis.keys.partition_of(b"{g}"), audience, StepScheduler(1), FailureLog("test")
        )
        await reader.read()
        for number in range(20):
            await take(one, f"{{g}}{number}")
        reading = asyncio.create_task(reader.read())
        for _ in range(10):
            await asyncio.sleep(0)
        redis.begin_generation()
        asked.clear()
        reader.begin_anew("generation")
        await reading
        assert [one.event for one in reader.recent] == [None]
        await asyncio.sleep(0)
        assert len(asked) <= 2
        await until(lambda: len(asked) > 2)
        await reader.stop()


async def test_a_node_that_stops_ends_its_streams_and_its_readers(one: LockNode, watch: Watch) -> None:
    tasks = asyncio.all_tasks()
    client = watch(one, "r")
    await client.expect("state")
    one.watching.close()
    await until(lambda: client.has_ended, 1)
    await one.watching.open(WatchedLocks(("r",)), None)
    await one.watching.stop()
    assert asyncio.all_tasks() == tasks


async def test_recording_continues_while_a_client_watches(one: LockNode, watch: Watch) -> None:
    client = watch(one, "r")
    await client.expect("state")
    one.link.calls.clear()
    await asyncio.sleep(10 * event_reader.RECORD_EVERY_S)
    assert 8 <= one.link.calls.count("lock.record_events") <= 11


def test_the_oldest_holds_are_forgotten_first(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(events, "HOLDS_MAX", 3)
    holds = events.OpenHolds()

    def happens(event: str, token: int) -> list[events.LockEvent]:
        lock = b"lock %d" % token
        about = {"resource": f"{token}", "owner": "alice", "token": token, "mode": "exclusive", "at_ms": 0}
        return holds.follow(lock, events.LockEvent(event=event, **about))  # type: ignore[arg-type]

    for token in range(5):
        happens("granted", token)
    assert [hold.token for hold in holds] == [2, 3, 4]
    for token in range(5):
        happens("released", token)
    assert (len(holds), holds._by_lock) == (0, {})
    ended = [token for token in range(5) if holds.is_duplicate_end(b"lock %d" % token, end_of(token))]
    assert ended == [2, 3, 4]


def test_a_hold_that_is_restored_can_end_again() -> None:
    holds, newer = events.OpenHolds(), 1 << COUNTER_BITS

    def ends(event: str, token: int) -> list[tuple[str, int]]:
        happened = events.LockEvent(event=event, resource="r", owner="alice", token=token, mode="exclusive", at_ms=0)
        return [(end.event, end.token) for end in holds.follow(b"r", happened)]

    assert ends("granted", 1) == ends("reattached", 1) == []
    assert ends("granted", newer) == [("lost", 1)]
    assert holds.is_duplicate_end(b"r", end_of(1))
    assert ends("reattached", 1) == [("lost", newer)]
    assert not holds.is_duplicate_end(b"r", end_of(1))


def end_of(token: int) -> events.LockEvent:
    return events.LockEvent(event="expired", resource="r", owner="alice", token=token, mode="exclusive", at_ms=0)
