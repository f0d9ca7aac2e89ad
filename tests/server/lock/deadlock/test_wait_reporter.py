"""Which waits a node reports to the leader, and when."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any

import pytest

from simpul_server.limits import NAME_BYTES_MAX
from simpul_server.lock.deadlock import wait_reports
from simpul_server.lock.deadlock.wait_reporter import ENDS_AFTER_S, GRACE_S, RETRY_DELAY_S, WaitReporter
from simpul_server.lock.deadlock.wait_reports import BATCH_MAX, ReportedWait, WaitReport
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.raft.peers.wire import PARCEL_BYTES_MAX
from simpul_server.raft.ready import Role, SoftState
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until


class Leader:
    """A fake leader connection and Raft runner that records reports and can lose responses."""

    def __init__(self) -> None:
        self.soft_state = SoftState(Role.FOLLOWER, 1, "leader")
        self.reports: list[WaitReport] = []
        self.received_at_s: list[float] = []
        self.responses_lost = 0
        self._moved = asyncio.Event()

    async def ask(self, _path: str, body: bytes, _deadline_s: float) -> bytes:
        if len(body) > PARCEL_BYTES_MAX:
            raise Unreachable("it closed the connection")
        self.reports.append(wait_reports.decode(body))
        self.received_at_s.append(steady_s())
        if self.responses_lost:
            self.responses_lost -= 1
            raise Unreachable("the response was lost")
        return b""

    async def changed(self) -> None:
        await self._moved.wait()

    def change(self, leader: str | None, term: int) -> None:
        self.soft_state = SoftState(Role.FOLLOWER, term, leader)
        self._moved.set()
        self._moved = asyncio.Event()

    def close(self) -> None:
        return

    def waiters(self, at: int = -1) -> list[bytes]:
        return [wait.waiter for wait in self.reports[at].began]


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


@pytest.fixture
def leader() -> Leader:
    return Leader()


@pytest.fixture
async def wait_reporter(leader: Any) -> AsyncIterator[WaitReporter]:
    made = WaitReporter("n1", leader, leader)
    made.start()
    yield made
    await made.stop()


def wait(number: int) -> ReportedWait:
    return ReportedWait(b"w%d" % number, b"alice", ("r1",))


async def grace() -> None:
    """Sleep past the grace period of a wait that begins now."""
    await asyncio.sleep(2 * GRACE_S)


async def has(leader: Leader, count: int) -> None:
    await until(lambda: len(leader.reports) >= count)


async def test_wait_that_ends_within_the_grace_period_is_not_reported(
    leader: Leader, wait_reporter: WaitReporter
) -> None:
    for number in range(100):
        wait_reporter.began(wait(number))
        wait_reporter.ended(wait(number).waiter)
    await grace()
    wait_reporter.began(wait(100))
    await has(leader, 1)
    assert leader.waiters() == [b"w100"]
    assert leader.reports[0].ended == ()


async def test_ten_thousand_waits_are_reported_once_in_few_messages(
    leader: Leader, wait_reporter: WaitReporter
) -> None:
    for number in range(10 * BATCH_MAX):
        wait_reporter.began(wait(number))

    await until(lambda: sum(len(one.began) for one in leader.reports) == 10 * BATCH_MAX)
    messages = len(leader.reports)
    assert messages <= 100
    assert [one.number for one in leader.reports] == list(range(1, messages + 1))
    assert len({waiter for at in range(messages) for waiter in leader.waiters(at)}) == 10 * BATCH_MAX, "each once"
    await grace()
    assert (len(leader.reports), wait_reporter.reports_sent) == (messages, messages)


async def test_waits_with_long_names_are_reported_in_messages_that_a_leader_takes(
    leader: Leader, wait_reporter: WaitReporter
) -> None:
    names = tuple(f"{number:0>{NAME_BYTES_MAX}}" for number in range(16))
    for number in range(BATCH_MAX):
        wait_reporter.began(ReportedWait(b"w%d" % number, names[0].encode(), names))

    def all_reported() -> bool:
        return sum(len(one.began) for one in leader.reports) == BATCH_MAX

    await until(all_reported)
    leader.reports.clear()
    leader.change("other", 2)
    await until(all_reported)


async def test_each_wait_is_reported_after_its_own_grace_period(leader: Leader, wait_reporter: WaitReporter) -> None:
    began_s = steady_s()
    for number in (1, 2):
        wait_reporter.began(wait(number))
        await asyncio.sleep(GRACE_S / 2)
    await has(leader, 2)
    assert [at_s - began_s for at_s in leader.received_at_s] == pytest.approx([GRACE_S, 1.5 * GRACE_S])


async def test_end_of_a_reported_wait_is_reported_later_and_once(leader: Leader, wait_reporter: WaitReporter) -> None:
    wait_reporter.began(wait(1))
    await has(leader, 1)
    wait_reporter.ended(b"w1")
    await has(leader, 2)
    wait_reporter.began(wait(1))  # a repeat of the request, which ends within the grace
    wait_reporter.ended(b"w1")
    for number in (2, 3):
        wait_reporter.began(wait(number))
        await grace()
        wait_reporter.ended(b"w2")
    await asyncio.sleep(2 * ENDS_AFTER_S)
    sent = [(one.began, one.ended) for one in leader.reports[1:]]
    assert sent == [((), (b"w1",)), ((wait(2),), ()), ((wait(3),), (b"w2",))]


async def test_new_leader_receives_nothing_from_earlier_terms(leader: Leader, wait_reporter: WaitReporter) -> None:
    for number in (1, 2):
        wait_reporter.began(wait(number))
    await has(leader, 1)
    leader.change(None, 2)
    await grace()
    wait_reporter.ended(b"w2")
    wait_reporter.began(wait(3))
    await grace()
    wait_reporter.began(wait(1))
    leader.change("other", 3)
    await has(leader, 2)
    wait_reporter.ended(b"w1")
    await asyncio.sleep(2 * ENDS_AFTER_S)
    assert [(one.term, one.began, one.ended) for one in leader.reports[1:]] == [(3, (wait(3),), ())]


async def test_all_waits_are_reported_again_to_a_new_leader_or_in_a_new_term(
    leader: Leader, wait_reporter: WaitReporter
) -> None:
    for number in (1, 2):
        wait_reporter.began(wait(number))
    await has(leader, 1)
    wait_reporter.ended(b"w2")
    leader.change(None, 2)
    leader.change("other", 2)
    await has(leader, 2)
    assert (leader.waiters(), leader.reports[1].term, leader.reports[1].ended) == ([b"w1"], 2, ())
    leader.change("other", 3)
    await has(leader, 3)
    assert (leader.waiters(), leader.reports[2].term) == ([b"w1"], 3)


async def test_report_whose_response_was_lost_is_resent_with_a_higher_number(
    leader: Leader, wait_reporter: WaitReporter
) -> None:
    leader.responses_lost = 2
    wait_reporter.began(wait(1))
    await has(leader, 1)
    wait_reporter.began(wait(2))
    await has(leader, 3)
    assert [one.number for one in leader.reports] == [1, 2, 3]
    assert leader.waiters() == [b"w1", b"w2"]
    assert leader.received_at_s[2] - leader.received_at_s[0] == pytest.approx(2 * RETRY_DELAY_S)
    leader.responses_lost = 1
    wait_reporter.ended(b"w1")
    await asyncio.sleep(2 * ENDS_AFTER_S)
    assert [one.ended for one in leader.reports[3:]] == [(b"w1",)] * 2


async def test_wait_that_ends_while_its_report_is_in_flight_is_reported_as_ended(
    leader: Leader, wait_reporter: WaitReporter
) -> None:
    leader.responses_lost = 1
    wait_reporter.began(wait(1))
    await has(leader, 1)
    wait_reporter.ended(b"w1")
    await has(leader, 2)
    assert (leader.waiters(), leader.reports[1].ended) == ([], (b"w1",))


async def test_wait_that_rejoins_the_queue_is_reported_again(leader: Leader, wait_reporter: WaitReporter) -> None:
    wait_reporter.began(wait(1))
    await has(leader, 1)
    wait_reporter.began(wait(1))
    await has(leader, 2)
    assert leader.waiters() == [b"w1"]
