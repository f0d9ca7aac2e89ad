"""Values inside a job come back as they went in, or their reader waits for a deploy that corrects their type."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Annotated, Any, cast
from zoneinfo import ZoneInfo

import pytest
from pydantic import AfterValidator, BaseModel, Field
from simpul import AsyncSimpul, Job, RunningJob, TaskCall
from simpul.api_types import STEP_BYTES_MAX
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.client.worker.steps.ledger import HOUR_S, Ledger, pass_hours

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
NINE_IN_ROME = datetime(2030, 3, 30, 9, tzinfo=ZoneInfo("Europe/Rome"))
NEXT_DAY = "2030-03-31T09:00:00+02:00"


class Booking(BaseModel):
    at: datetime
    note: str | None = None


class Price(BaseModel):
    cents: Annotated[int, AfterValidator(lambda euros: euros * 100)]


class CorrectedPrice(BaseModel):
    cents: int


@dataclass
class Account:
    credit: int


class FrozenAccount(Account):
    pass


def book(at: datetime = NINE_IN_ROME) -> Booking:
    return Booking(at=at)


def facts(booking: Booking) -> tuple[str, set[str]]:
    return (booking.at + timedelta(days=1)).isoformat(), booking.model_fields_set


def typed(kind: Any, function: Callable[[], Any]) -> Callable[[], Any]:
    def annotated() -> Any:
        return function()

    annotated.__annotations__["return"] = kind
    return annotated


WAYS: dict[str, Callable[[RunningJob, Any], Any]] = {
    "step": lambda job, task: job.step("work", task.function),
    "retrying step": lambda job, task: job.retrying().step("work", task.function),
    "child": lambda job, task: job.child("work", task.call()),
    "children": lambda job, task: job.children("work", [TaskCall("nothing"), task.call()])[1],
}


def define(sp: SimpulFixture, function: Callable[..., Any]) -> Any:
    """Replaces the function of the task, as a deploy does."""
    for worker in sp._workers:
        cast(Any, worker.handler).tasks.pop("work", None)
    task: Any = sp.task("jobs", name="work")(function)
    task.function = function
    return task


@pytest.mark.parametrize("way", WAYS)
def test_result_keeps_its_zone_and_unset_fields_in_every_run(sp: SimpulFixture, way: str) -> None:
    seen = []
    task = define(sp, book)
    sp.task("jobs", name="nothing")(lambda: None)
    start(sp, lambda job: (seen.append(facts(WAYS[way](job, task))), job.sleep("rest", HOUR_S)))
    pass_hours(sp)
    assert seen == [(NEXT_DAY, {"at"})] * 2


def test_600_concurrent_steps_keep_their_own_notes(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    zones = ["Europe/Rome", "Asia/Tokyo", "Europe/Paris"] * 200

    async def book_all(job: Any) -> list[str]:
        times = (NINE_IN_ROME.replace(tzinfo=ZoneInfo(zone)) for zone in zones)
        bookings = await asyncio.gather(*(job.astep(f"book {number}", book, at) for number, at in enumerate(times)))
        await job.asleep("rest", HOUR_S)
        return [booking.at.tzinfo.key for booking in bookings]

    job = start(sp, book_all, asp)
    pass_hours(sp)
    assert (job.result(0), len(job.status().steps)) == (zones, 601)


def assert_waits(job: Job[Any], reason: str) -> None:
    status = job.status()
    assert (status.state, status.attempts) == ("delayed", 0)
    assert reason in str(status.error)


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize(
    ("value", "kind", "corrected"),
    [(Price(cents=12), Price, CorrectedPrice), (FrozenAccount(5), Account, FrozenAccount)],
    ids=["validator", "subclass"],
)
def test_changed_result_is_stored_once_and_its_reader_waits_for_a_corrected_type(
    sp: SimpulFixture, way: str, value: Any, kind: Any, corrected: Any
) -> None:
    ledger = Ledger()

    def order(job: RunningJob) -> None:
        try:
            ledger.do(repr(vars(WAYS[way](job, task))))
        except Exception:
            job.step("refund", ledger.do, "refund")

    sp.task("jobs", name="nothing")(lambda: None)
    task = define(sp, typed(kind, lambda: ledger.do("charge") and value))
    job = start(sp, order)
    pass_hours(sp)
    assert_waits(job, "work.cents would be read" if kind is Price else "work would be read as Account")
    task = define(sp, typed(corrected, pytest.fail))
    pass_hours(sp)
    assert (ledger, job.status().state) == (["charge", repr(vars(value))], "done")


SENDERS: dict[str, Callable[[RunningJob, Any, Any], object]] = {
    "child": lambda job, task, value: job.child("pay", task.call(value)),
    "cleanup": lambda job, task, value: (job.on_failure("pay", task.call(value)), job.step("ship", lambda: 1 / 0)),
    "enqueue": lambda job, task, value: job.step("pay", lambda: task.enqueue(value).id),
}


@pytest.mark.parametrize("sender", SENDERS)
def test_argument_from_a_job_keeps_its_zone(sp: SimpulFixture, sender: str) -> None:
    seen = []

    @sp.task("jobs")
    def remind(booking: Booking) -> None:
        seen.append(facts(booking))

    start(sp, lambda job: SENDERS[sender](job, remind, book()))
    sp.drain(retry=True)
    assert seen == [(NEXT_DAY, {"at"})]


@pytest.mark.parametrize("sender", SENDERS)
@pytest.mark.parametrize(
    ("value", "kind", "corrected"), [(Price(cents=12), Price, CorrectedPrice), (Decimal("9.90"), None, Decimal)]
)
def test_changed_argument_from_a_job_makes_its_receiver_wait(
    sp: SimpulFixture, sender: str, value: Any, kind: Any, corrected: Any
) -> None:
    def deploy(annotation: Any) -> Any:
        def pay(amount):  # type: ignore[no-untyped-def] # the test annotates it
            received.append(getattr(amount, "cents", amount))

        pay.__annotations__ = {"amount": annotation} if annotation else {}
        return define(sp, pay)

    received: list[Any] = []
    task = deploy(kind)
    start(sp, lambda job: SENDERS[sender](job, task, value))
    pass_hours(sp, 2)
    (receiver,) = [message for message in sp.topic("jobs").peek("delayed") if message.data["task"] == "work"]
    assert_waits(sp.job("jobs", receiver.id), "amount")
    assert received == []
    deploy(corrected)
    pass_hours(sp)
    assert received == [getattr(value, "cents", value)]


def test_step_without_an_annotation_gives_plain_json_in_every_run(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture
) -> None:
    seen = []
    start(sp, lambda job: (seen.append(job.step("book", lambda: [book(), {2}])), job.sleep("rest", HOUR_S)))
    pass_hours(sp)
    assert (seen, caplog.messages) == ([[{"at": NINE_IN_ROME.isoformat(), "note": None}, [2]]] * 2, [])


def test_reading_an_excluded_field_does_not_refund(sp: SimpulFixture) -> None:
    class Card(BaseModel):
        limit: int = Field(0, exclude=True)

    def order(job: RunningJob) -> None:
        job.on_failure("refund", TaskCall("refund"))
        ledger.do(f"limit {job.step('card', typed(Card, lambda: Card(limit=5))).limit}")

    ledger = Ledger()
    sp.task("jobs", name="refund")(lambda: ledger.do("refund"))
    job = start(sp, order)
    pass_hours(sp)
    assert_waits(job, "limit")
    assert ledger == []


def test_result_whose_notes_have_no_room_is_stored_once_and_never_read_changed(sp: SimpulFixture) -> None:
    def order(job: RunningJob) -> None:
        with suppress(Exception):
            job.step("book", typed(kind, lambda: ledger.do("book") and nearly_too_large))
        ledger.do("go on")

    ledger, kind = Ledger(), Booking
    nearly_too_large = Booking(at=NINE_IN_ROME, note="x" * (STEP_BYTES_MAX - 70))
    job = start(sp, order)
    pass_hours(sp)
    assert_waits(job, "the result of step book")
    kind = Any  # type: ignore[assignment]
    pass_hours(sp)
    assert ledger == ["book", "go on"]
