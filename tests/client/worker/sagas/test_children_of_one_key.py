"""Children with the topic and the ordering key of their parent, under `key_hold="while_running"`."""

import threading

import pytest
from simpul import current_job
from simpul.api_types import RunJournal
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_descendants_share_one_slot_and_queue_behind_the_other_jobs_of_the_key(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture
) -> None:
    sp.topic("documents", key_hold="while_running")
    began = []

    @sp.task("documents", keep=3600)
    def scan(name: str, depth: int) -> int:
        current_job().step("begin", began.append, name)
        if depth == 0:
            current_job().sleep("slow", 120)  # beyond the check for deadlocks
            return 1
        calls = [scan.options(key="acme").call(f"{name}.{number}", depth - 1) for number in range(2)]
        return sum(current_job().children("parts", calls))

    jobs = [scan.options(key="acme").enqueue(name, depth) for name, depth in (("a", 2), ("b", 0))]
    for _ in range(3):
        sp.drain()
        sp.advance(70)
    assert [job.result(0) for job in jobs] == [4, 1]
    assert (began[:4], caplog.messages) == (["a", "b", "a.0", "a.1"], [])


def test_children_stay_within_the_limit_of_the_key(sp: SimpulFixture) -> None:
    sp.topic("documents", key_hold="while_running", key_concurrency=2)
    may_end, running = threading.Event(), list[int]()

    @sp.task("documents", concurrency=8)
    def page(number: int) -> int:
        running.append(number)
        assert may_end.wait(DEADLINE_S)
        return number

    @sp.task("documents", keep=3600)
    def scan() -> list[int]:
        return current_job().children("pages", [page.options(key="acme").call(number) for number in range(5)])

    job = scan.options(key="acme").enqueue()
    with sp.running_workers():
        try:
            wait_until(lambda: len(running) == 2, "two pages")
            waiting = len(sp.messages("documents", "waiting"))
        finally:
            may_end.set()
        assert (job.result(DEADLINE_S), waiting) == ([0, 1, 2, 3, 4], 3)


def test_cancelled_saga_is_undone_in_order(sp: SimpulFixture) -> None:
    sp.topic("trips", key_hold="while_running", saga_wait="always")
    ledger = []
    note = sp.task("trips", name="note")(lambda effect: ledger.append(effect))  # noqa: PLW0108

    @sp.task("trips")
    def hotel() -> None:
        current_job().on_failure("free", note.call("free room"))
        current_job().wait_for("confirmed")

    @sp.task("trips")
    def trip() -> None:
        current_job().on_failure("refund", note.call("refund"))
        current_job().child("hotel", hotel.options(key="acme").call())

    job = trip.options(key="acme").enqueue()
    sp.drain()
    job.cancel()
    sp.drain()
    assert ledger == ["free room", "refund"]


def test_replay_gets_its_children_after_the_topic_no_longer_allows_their_key(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    sp.topic("documents", key_hold="while_running")
    page = sp.task("documents", name="page")(lambda: 7)

    @sp.task("documents", keep=3600)
    def scan() -> int:
        result = current_job().child("page", page.options(key="acme").call())
        current_job().sleep("nap", 60)
        return result

    job = scan.options(key="acme").enqueue()
    sp.drain()
    monkeypatch.setattr(RunJournal, "children_may_share_key", None)
    sp.advance(60)
    sp.drain()
    assert job.result(0) == 7
