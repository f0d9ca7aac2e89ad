"""The deadlock detector on real Redis. Each test chooses what happens between the detector's reads."""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Sequence
from threading import Event
from typing import Any
from unittest.mock import patch

import pytest

from simpul_server.api.names import NOT_REPEATED
from simpul_server.error_registry import NotCommitted, RaftMessageInvalid, StoreUnavailable
from simpul_server.keys import COUNTER_BITS, Keys, Partition
from simpul_server.limits import LOCK_CYCLE_SHOWN_MAX
from simpul_server.lock.deadlock import detector, wait_reports
from simpul_server.lock.deadlock.detector import DeadlockDetector
from simpul_server.lock.deadlock.graph import Reduction
from simpul_server.lock.deadlock.wait_reports import ReportedWait, WaitReport
from simpul_server.lock.holds.acquire_calls import ACQUIRE, WAIT
from simpul_server.lock.holds.endings import RELEASE
from simpul_server.lock.lock_keys import LockKeys
from simpul_server.raft.ready import Role, SoftState
from simpul_server.store.lua_build import bundle
from simpul_server.store.scripts.script_call import ClusterValues, Place, Script, commands_of
from simpul_server.store.scripts.script_reply import Reply
from tests.harness.in_process.script_replies import read_reply
from tests.harness.support import RedisServer, eventually

FENCE = b"3.set1"
SESSION = b"5e5510"
KEYS = Keys("test")
SCRIPTS = bundle.shipped().scripts


class Store:
    """Runs real scripts in Redis, with optional hooks before a call."""

    def __init__(self, server: RedisServer) -> None:
        self.redis: Any = server.client()
        self.calls: list[str] = []
        self.before: dict[int, Callable[[], None]] = {}
        """Hooks by the number of the detector's call, counted from 1."""
        self.unavailable: Partition | None = None
        for partition in KEYS.partitions:
            self.redis.mset({partition.fence: FENCE, partition.tokens: (3 << COUNTER_BITS) + 1})

    async def call(self, script: Script, place: Place, /, **arguments: Any) -> Reply:
        self.calls.append(script.name)
        self.before.get(len(self.calls), lambda: None)()
        if place.partition is self.unavailable:
            raise StoreUnavailable(address="x", reason="it is away")
        return read_reply(script.name, self.run(script, place, **arguments))

    def run(
        self,
        script: Script,
        place: Place,
        /,
        *,
        keys: Sequence[bytes] = (),
        items: Sequence[Any] = (),
        **arguments: Any,
    ) -> list[Any]:
        own = SCRIPTS[script.name]
        where = (place.partition, place.name_in_keys, NOT_REPEATED, ClusterValues(KEYS, 0), FENCE, keys, items)
        _, _, *rest = commands_of(own, own).make(*where, **arguments)
        reply = self.redis.eval(own.source, *rest)
        return reply if isinstance(reply, list) else [b"ok", reply]

    # What clients do

    def acquire(self, owner: str, resource: str, mode: str = "exclusive") -> int:
        lock = LockKeys(KEYS, resource)
        given: Any = {"owner": owner, "mode": mode, "ttl_ms": 60_000, "highest_token": 0}
        code, token, *_ = self.run(ACQUIRE, lock, **given)
        assert code == b"ok"
        return int(token)

    def wait(self, owner: str, resource: str, mode: str = "exclusive", request: str = "") -> ReportedWait:
        """One place for each owner, resource and request."""
        assert self.ask(owner, resource, mode, request) == b"lock_held", "it has to wait"
        waiter = f"{owner}-{resource}{request}".encode().hex()
        return ReportedWait(waiter.encode(), owner.encode(), (resource,))

    def ask(self, owner: str, resource: str, mode: str = "exclusive", request: str = "") -> bytes:
        """Request the lock, which a waiter gets when it is first in the queue."""
        lock = LockKeys(KEYS, resource)
        given: Any = {"owner": owner, "mode": mode, "ttl_ms": 60_000, "highest_token": 0}
        waiter = f"{owner}-{resource}{request}".encode().hex()
        given |= {"session": SESSION, "session_ms": 60_000, "wait_ms": 60_000}
        reply = self.run(WAIT, lock, waiter=waiter, **given)
        return bytes(reply[0])

    def release(self, owner: str, resource: str) -> None:
        lock = LockKeys(KEYS, resource)
        assert self.run(RELEASE, lock, owner=owner)[0] == b"ok"

    def line(self, resource: str) -> int:
        lock = LockKeys(KEYS, resource)
        return int(self.redis.zcard(lock.partition.waiters + lock.name_in_keys))


class FakeRunner:
    """A fake Raft runner."""

    def __init__(self) -> None:
        self.soft_state = SoftState(Role.LEADER, 4, "me")

    def leads(self) -> bool:
        return self.soft_state.role is Role.LEADER


class Scene:
    def __init__(self, server: RedisServer) -> None:
        self.store = Store(server)
        self.runner = FakeRunner()
        seams: Any = {"runner": self.runner, "scripts": self.store}
        self.detector = DeadlockDetector(**seams, keys=KEYS)
        self._number = 0

    async def report(self, *waits: ReportedWait, term: int = 4) -> None:
        self._number += 1
        await self.detector.receive("n1", wait_reports.encode(WaitReport("n1", "life", term, self._number, waits, ())))

    async def explored(self) -> None:
        """Wait until the detector has explored every reported wait."""
        await eventually(lambda: self.detector.unexplored == 0, "everything to be explored")


@pytest.fixture
async def scene(server: RedisServer) -> AsyncIterator[Scene]:
    made = Scene(server)
    made.detector.start()
    yield made
    await made.detector.stop()
    made.store.redis.close()


def crosswise(store: Store) -> tuple[ReportedWait, ReportedWait]:
    """a has x and waits for y, b has y and waits for x."""
    store.acquire("a", "x")
    store.acquire("b", "y")
    return store.wait("a", "y"), store.wait("b", "x")


async def test_youngest_wait_of_a_cycle_is_aborted_after_two_reads_of_each_queue(scene: Scene) -> None:
    await scene.report(*crosswise(scene.store))
    await scene.explored()
    assert scene.store.calls == ["lock.blockers"] * 4 + ["lock.end_deadlocked_wait"]
    assert (scene.store.line("x"), scene.store.line("y")) == (0, 1)
    assert (scene.detector.found, scene.detector.ended, scene.detector.known_waits) == (1, 1, 2)


@pytest.mark.parametrize(
    ("length", "ending"), [(LOCK_CYCLE_SHOWN_MAX, "'"), (LOCK_CYCLE_SHOWN_MAX + 2, "', and 2 more")]
)
async def test_long_cycle_is_truncated_in_the_log(
    scene: Scene, caplog: pytest.LogCaptureFixture, length: int, ending: str
) -> None:
    caplog.set_level(logging.INFO)
    for number in range(length):
        scene.store.acquire(f"o{number}", f"r{number}")
    await scene.report(*(scene.store.wait(f"o{number}", f"r{(number + 1) % length}") for number in range(length)))
    await scene.explored()
    (line,) = [record.getMessage() for record in caplog.records if "deadlock" in record.getMessage()]
    assert line.count(" waits for ") == LOCK_CYCLE_SHOWN_MAX
    assert line.endswith(ending)


async def test_a_holder_that_waits_for_nothing_costs_one_reading_and_no_search(scene: Scene) -> None:
    token = scene.store.acquire("a", "x")
    with patch.object(detector, "Reduction", wraps=Reduction) as searches:
        await scene.report(*(scene.store.wait(f"w{number}", "x") for number in range(50)))
        await scene.explored()
    assert (scene.store.calls, scene.detector.graph_reader.lines_read, searches.call_count) == (["lock.blockers"], 1, 0)
    assert scene.detector.reported.oldest_tokens == {"x": token}


@pytest.mark.release
async def test_waiters_are_read_once_when_the_holders_take_several_pages(scene: Scene) -> None:
    for number in range(1100):
        scene.store.acquire(f"r{number}", "x", "shared")
    scene.store.wait("writer", "x")
    (queue,) = (await scene.detector.graph_reader.read(["x"])).values()
    assert (len(scene.store.calls), len(queue.holds), len(queue.waits)) == (2, 1100, 1)


async def test_late_report_of_a_granted_wait_does_not_cause_a_read_of_the_queue(scene: Scene) -> None:
    scene.store.acquire("a", "x")
    await scene.report(ReportedWait(b"granted", b"a", ("x",)), scene.store.wait("b", "x"))
    await scene.explored()
    assert scene.store.calls == ["lock.blockers"]


@pytest.mark.parametrize("blocker", ["holder", "earlier waiter"])
@pytest.mark.parametrize("last", ["hot", "other"])
async def test_deadlock_through_a_hot_lock_is_found_whichever_wait_closes_it(
    scene: Scene, blocker: str, last: str
) -> None:
    store = scene.store
    store.acquire("holder", "hot")
    store.acquire("a", "other")
    await scene.report(*(store.wait(owner, "hot") for owner in ("first", "earlier waiter", "third")))
    await scene.explored()
    waits = [(blocker, "other"), ("a", "hot")]
    for owner, resource in waits if last == "hot" else reversed(waits):
        assert scene.detector.ended == 0
        await scene.report(store.wait(owner, resource))
        await scene.explored()
    assert scene.detector.ended == 1


async def test_an_owner_that_asks_again_does_not_wait_for_its_earlier_request(scene: Scene) -> None:
    """The node of the earlier one may have stopped while Redis was away, and left its place in the queue."""
    store = scene.store
    store.acquire("a", "x")
    earlier, between, later = store.wait("b", "x"), store.wait("c", "x"), store.wait("b", "x", request="again")
    await scene.report(earlier, between, later)
    await scene.explored()
    assert (store.line("x"), scene.detector.found) == (3, 0)


async def test_an_owner_that_asks_again_does_not_wait_for_what_it_holds(scene: Scene) -> None:
    """It was granted the lock after it had given up."""
    store = scene.store
    store.acquire("a", "x")
    await scene.report(store.wait("b", "x"), store.wait("a", "x"))
    await scene.explored()
    assert (store.line("x"), scene.detector.found) == (2, 0)


async def test_phantom_cycle_from_inconsistent_reads_is_not_a_deadlock(scene: Scene) -> None:
    """x is read before a hands it to b, and y afterwards. Each read is correct, but together they show a cycle. The
    second read of x disproves it."""
    store = scene.store
    store.acquire("a", "x")
    waits_for_x = store.wait("b", "x")
    waits_for_y = ReportedWait(b"a-y".hex().encode(), b"a", ("y",))

    def hand_on() -> None:
        store.release("a", "x")
        assert store.ask("b", "x") == b"ok"
        store.acquire("b", "y")
        assert store.wait("a", "y") == waits_for_y

    await scene.report(waits_for_y)
    await scene.explored()
    store.before[3] = hand_on
    await scene.report(waits_for_x)
    await scene.explored()
    assert store.calls.count("lock.blockers") == 5, "y when a was reported, x and y, and both again"
    assert "lock.end_deadlocked_wait" not in store.calls
    assert (store.line("y"), scene.detector.found) == (1, 0)


async def test_a_wait_that_is_granted_before_it_is_ended_stays_granted(scene: Scene) -> None:
    waits = crosswise(scene.store)
    scene.store.before[5] = lambda: scene.store.release("a", "x")
    await scene.report(*waits)
    await scene.explored()
    assert scene.store.calls[:5] == ["lock.blockers"] * 4 + ["lock.end_deadlocked_wait"]
    assert (scene.detector.found, scene.detector.ended) == (1, 0)
    assert scene.store.ask("b", "x") == b"ok"


async def test_detector_waits_for_the_report_of_the_youngest_wait(
    scene: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The youngest wait is in Redis but still in its grace period. The reported wait would be the wrong victim."""
    monkeypatch.setattr(detector, "REPORTED_WITHIN_MS", 600_000)
    store = scene.store
    store.acquire("a", "x")
    store.acquire("c", "x2")
    # c waits for a, and a for c. Another wait of c is reported, so that the cycle's queue is read.
    first = store.wait("a", "x2")
    second = store.wait("c", "x")
    third = ReportedWait(b"other", b"c", ("x",))
    await scene.report(first, third)

    await eventually(lambda: len(store.calls) > 12, "the cycle to be seen again and again")
    assert "lock.end_deadlocked_wait" not in store.calls
    await scene.report(second)
    await scene.explored()
    assert (store.line("x"), store.line("x2")) == (0, 1)


async def test_cycle_is_broken_even_if_its_youngest_wait_is_never_reported(
    scene: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    """That wait's node cannot reach the leader, so the youngest reported wait is aborted instead."""
    monkeypatch.setattr(detector, "REPORTED_WITHIN_MS", -600_000)
    store = scene.store
    store.acquire("a", "x")
    store.acquire("c", "x2")
    first = store.wait("a", "x2")
    store.wait("c", "x")
    await scene.report(first, ReportedWait(b"other", b"c", ("x",)))
    await scene.explored()
    assert (store.line("x"), store.line("x2")) == (1, 0)


async def test_a_node_reports_only_its_own_waits(scene: Scene) -> None:
    with pytest.raises(RaftMessageInvalid, match="came from n2"):
        await scene.detector.receive("n2", wait_reports.encode(WaitReport("n1", "life", 4, 1, (), ())))


async def test_waits_reported_in_an_earlier_term_are_not_explored(scene: Scene) -> None:
    def begin_term() -> None:
        scene.runner.soft_state = SoftState(Role.LEADER, 5, "me")
        scene.detector.must_lead()
        raise StoreUnavailable(address="x", reason="it is away")

    scene.store.before[1] = begin_term
    await scene.report(*crosswise(scene.store))
    await scene.explored()
    assert scene.store.calls == ["lock.blockers"] * 2


async def test_exploration_is_retried_after_a_redis_error(scene: Scene) -> None:
    def is_away() -> None:
        raise StoreUnavailable(address="x", reason="it is away")

    scene.store.before[1] = scene.store.before[3] = is_away
    await scene.report(*crosswise(scene.store))
    await scene.explored()
    assert scene.detector.ended == 1


async def test_deadlock_is_ended_while_another_lock_cannot_be_read(scene: Scene) -> None:
    scene.store.unavailable = KEYS.partition_of(b"sick")
    await scene.report(ReportedWait(b"w", b"c", ("sick",)), *crosswise(scene.store))
    await eventually(lambda: scene.detector.ended == 1, "the deadlock to be ended")


async def test_only_the_leader_of_the_reports_term_accepts_it(scene: Scene) -> None:
    with pytest.raises(NotCommitted):
        await scene.report(ReportedWait(b"w", b"a", ("x",)), term=3)
    scene.runner.soft_state = SoftState(Role.FOLLOWER, 4, "other")
    with pytest.raises(NotCommitted):
        await scene.report(ReportedWait(b"w", b"a", ("x",)))
    with pytest.raises(RaftMessageInvalid):
        await scene.detector.receive("n1", b"nonsense")
    assert scene.store.calls == []


async def test_new_term_forgets_the_waits_of_the_previous_term(scene: Scene) -> None:
    first, second = crosswise(scene.store)
    await scene.report(first)
    await scene.explored()
    assert scene.detector.known_waits == 1
    scene.runner.soft_state = SoftState(Role.LEADER, 6, "me")
    assert scene.detector.known_waits == 0
    await scene.report(second, term=6)
    await scene.explored()
    assert (scene.detector.known_waits, scene.detector.ended) == (1, 0), "the first wait was not reported again yet"
    await scene.report(first, term=6)
    await scene.explored()
    assert scene.detector.ended == 1


async def test_other_requests_are_served_while_cycles_are_searched(
    scene: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    served = []

    loop = asyncio.get_running_loop()

    def with_another_request(search: Callable[..., Any]) -> Callable[..., Any]:
        def wrapped(*args: Any) -> Any:
            was_served = Event()
            loop.call_soon_threadsafe(was_served.set)
            served.append(was_served.wait(60))
            return search(*args)

        return wrapped

    for search in ("Reduction", "find"):
        monkeypatch.setattr(detector, search, with_another_request(getattr(detector, search)))
    await scene.report(*crosswise(scene.store))
    await scene.explored()
    assert served == [True] * 3, "who is stuck, the cycle, and that none is left"
