"""An enqueue under a taken id is a harmless repeat, or it raises IdTaken."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import pytest
from simpul import AsyncSimpul, IdTaken, Reject, Retry, Simpul, Task, current_job
from simpul.api_types import MESSAGE_HEADERS_MAX
from simpul.testing import SimpulFixture

from tests.client.worker import drained

movable_url, sp, asp = drained.movable_url, drained.sp, drained.asp

TOPIC, ID = "orders", "order-7"


@pytest.fixture
def invoice(sp: SimpulFixture) -> Task[..., Any]:
    @sp.task(sp.topic(TOPIC, keep=3600))
    def invoice(order: int) -> str:
        if order < 0:
            raise Reject("no such order")
        return "invoice"

    return invoice


def in_batch(sp: Simpul, invoice: Task[..., Any], order: int) -> Any:
    return sp.batch([invoice.call(1), invoice.options(id=ID).call(order)], then=invoice.call(2)).jobs[1]


WAYS: dict[str, Callable[[Simpul, Task[..., Any], int], Any]] = {
    "task": lambda _, invoice, order: invoice.options(id=ID).enqueue(order),
    "name": lambda sp, _, order: sp.enqueue(TOPIC, "invoice", [order], id=ID),
    "without hooks": lambda sp, _, order: sp.enqueue(TOPIC, "invoice", [order], id=ID, run_hooks=False),
    "batch": in_batch,
}


def bring_into(state: str, sp: SimpulFixture, invoice: Task[..., Any]) -> int:
    """Returns the argument of the job that has the id."""
    order = -7 if state == "dead" else 7
    job = invoice.options(id=ID, ttl=60).enqueue(order)
    if state == "cancelled":
        job.cancel()
    elif state == "expired":
        sp.advance(120)
    if state != "ready":
        sp.drain(retry=True)
    assert job.status().state == state
    return order


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("existing", ["ship", None])
def test_id_of_another_task_or_a_plain_message_is_taken(sp: SimpulFixture, invoice, way: str, existing) -> None:
    sp.topic(TOPIC).publish({"task": existing} if existing else 7, id=ID)
    with pytest.raises(IdTaken, match=f"{ID} was not enqueued.*{existing or 'not a job'}") as taken:
        WAYS[way](sp, invoice, 7)
    error = taken.value
    assert (error.id, error.topic, error.state, error.task) == (ID, TOPIC, "unfinished", existing)


@pytest.mark.parametrize("way", ["task", "batch"])
@pytest.mark.parametrize(
    ("state", "is_same_call_taken", "is_other_call_taken"),
    [
        ("ready", False, True),
        ("done", False, True),
        ("dead", False, True),
        ("expired", False, True),
        ("cancelled", True, True),
    ],
)
def test_state_of_the_existing_job_decides_whether_its_id_is_taken(
    sp: SimpulFixture, invoice, *, way: str, state: str, is_same_call_taken: bool, is_other_call_taken: bool
) -> None:
    order = bring_into(state, sp, invoice)
    for argument, is_taken in [(order, is_same_call_taken), (8, is_other_call_taken)]:
        if (way, state) == ("batch", "ready"):
            with pytest.raises(IdTaken, match="would not wait" if argument == order else "other arguments"):
                WAYS[way](sp, invoice, argument)
        elif is_taken:
            with pytest.raises(IdTaken, match=state.replace("ready", "unfinished")):
                WAYS[way](sp, invoice, argument)
        else:
            assert WAYS[way](sp, invoice, argument).is_duplicate
    assert sp.job(TOPIC, ID).status().state == state


def test_replay_repeats_the_enqueue_of_a_job_that_it_has_cancelled(sp: SimpulFixture, invoice) -> None:
    @sp.task(TOPIC)
    def checkout() -> str:
        invoice.options(id=ID, delay=600).enqueue(7).cancel()
        current_job().sleep("pause", 60)
        return "done"

    job = checkout.enqueue()
    sp.drain()
    sp.advance(60)
    sp.drain()
    assert job.result(0) == "done"


def test_job_that_enqueues_its_own_id_gets_id_taken(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    @asp.task(TOPIC)
    async def poll() -> None:
        await poll.options(id=ID, delay=60).enqueue()

    sp.enqueue(TOPIC, "poll", id=ID)
    with pytest.raises(IdTaken, match="the job that makes this call"):
        sp.drain()


async def test_concurrent_enqueues_in_one_request_get_their_own_outcomes(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    sp.enqueue(TOPIC, "invoice", id=ID)
    sp.enqueue(TOPIC, "ship", id="order-8")
    async with asp:
        taken, repeated, new, published = await asyncio.gather(
            *(asp.enqueue(TOPIC, "ship", id=name) for name in (ID, "order-8", "order-9")),
            asp.topic(TOPIC).publish("plain", id=ID),
            return_exceptions=True,
        )
    assert isinstance(taken, IdTaken)
    assert (repeated.is_duplicate, new.is_duplicate, published) == (True, False, (ID, True, False))


def test_batch_with_a_taken_id_in_its_last_request_stores_nothing(sp: SimpulFixture, invoice) -> None:
    sp.topic(TOPIC).publish("a plain message", id=ID)
    calls = [*map(invoice.call, range(1000)), invoice.options(id=ID).call(7)]
    with pytest.raises(IdTaken):
        sp.batch(calls, then=invoice.call(2))
    status = sp.topic(TOPIC).status()
    assert (status.ready, status.waiting) == (1, 0)


def test_batch_that_uses_an_id_for_two_tasks_stores_nothing(sp: SimpulFixture, invoice) -> None:
    @sp.task(TOPIC)
    def ship() -> None: ...

    with pytest.raises(IdTaken, match="task invoice"):
        sp.batch([invoice.options(id=ID).call(7), ship.options(id=ID).call()], then=ship.call())
    assert sp.drain() == 0


def test_repeated_batch_with_a_cancelled_member_is_harmless(sp: SimpulFixture, invoice) -> None:
    for _ in range(2):
        batch = sp.batch([invoice.options(id=ID).call(7)], then=invoice.call(2), id="january")
        batch.jobs[0].cancel()
    assert batch.jobs[0].is_duplicate


@pytest.mark.parametrize("way", WAYS)
def test_retry_may_repeat_its_enqueue_with_other_arguments_and_another_job_may_not(
    sp: SimpulFixture, invoice, way: str
) -> None:
    @sp.task(TOPIC)
    def checkout() -> bool:
        attempt = current_job().attempt
        job = WAYS[way](sp, invoice, attempt)
        if attempt == 1:
            raise Retry(60)
        return job.is_duplicate

    first = checkout.enqueue()
    sp.drain()
    sp.advance(60)
    sp.drain()
    assert first.result(0) is True
    assert sp.job(TOPIC, ID).status().args == [1]

    @sp.task(TOPIC)
    def other() -> None:
        WAYS[way](sp, invoice, 3)

    other.enqueue()
    with pytest.raises(IdTaken, match="other arguments, which is done"):
        sp.drain()


@pytest.mark.parametrize("is_in_step", [False, True])
def test_job_that_cancels_its_own_enqueue_cannot_reuse_the_id_for_other_arguments(
    sp: SimpulFixture, invoice, is_in_step: bool
) -> None:
    def withdraw() -> None:
        invoice.options(id=ID, delay=600).enqueue(7).cancel()

    @sp.task(TOPIC)
    def checkout() -> None:
        current_job().step("withdraw", withdraw) if is_in_step else withdraw()
        current_job().sleep("pause", 60)
        invoice.options(id=ID).enqueue(8)

    checkout.enqueue()
    sp.drain()
    sp.advance(60)
    with pytest.raises(IdTaken, match="other arguments, which is cancelled"):
        sp.drain()


@pytest.mark.parametrize("state", ["cancelled", "dead", "expired"])
def test_retry_may_repeat_an_enqueue_whose_job_has_ended_without_a_result(sp: SimpulFixture, state: str) -> None:
    invoices = sp.topic("invoices", keep=3600, max_deliveries=1)

    @sp.task(TOPIC, keep=3600)
    def checkout() -> str:
        attempt = current_job().attempt
        job = sp.enqueue(invoices, "invoice", [attempt], id=ID, ttl=30)
        if attempt == 2:
            return job.status().state
        if state == "cancelled":
            job.cancel()
        raise Retry(60)

    job = checkout.enqueue()
    sp.drain()
    if state == "dead":
        invoices.consume()[0].bury()
    sp.advance(60)
    sp.drain()
    assert job.result(0) == state


@dataclass
class Filter:
    tags: set[str]
    page: int = 1


@pytest.mark.parametrize("is_batch", [False, True])
def test_repeat_is_recognized_by_the_arguments_that_the_function_gets(sp: SimpulFixture, is_batch: bool) -> None:
    @sp.task(sp.topic(TOPIC, keep=3600))
    def export(order, where: Filter, copies=1) -> None: ...

    def repeat(*args: Any, **kwargs: Any) -> Any:
        if is_batch:
            return sp.batch([export.options(id=ID).call(*args, **kwargs)], then=export.call(0, where)).jobs[0]
        return export.options(id=ID).enqueue(*args, **kwargs)

    where = Filter({"a", "b"})
    sp.enqueue(TOPIC, "export", [1, {"tags": sorted(where.tags, key=list(where.tags).index, reverse=True)}], id=ID)
    sp.drain()
    assert repeat(1, where).is_duplicate
    assert repeat(where=where, order=1).is_duplicate
    assert repeat(1, where, copies=1).is_duplicate
    for other in [(2, where), ("1", where), (True, where), (1, Filter({"a"})), (1, where, 2)]:
        with pytest.raises(IdTaken, match="other arguments"):
            repeat(*other)


def test_job_can_enqueue_under_an_id_with_the_most_headers(sp: SimpulFixture, invoice) -> None:
    headers = {f"h{number}": "" for number in range(MESSAGE_HEADERS_MAX)}

    @sp.task(TOPIC)
    def checkout() -> None:
        invoice.options(id=ID, headers=headers).enqueue(7)

    checkout.enqueue()
    sp.drain()
    assert sp.job(TOPIC, ID).status().headers == headers


def test_batch_that_uses_an_id_for_two_calls_of_a_task_stores_nothing(sp: SimpulFixture, invoice) -> None:
    with pytest.raises(IdTaken, match="other arguments"):
        sp.batch([invoice.options(id=ID).call(order) for order in (7, 8)], then=invoice.call(2))
    assert sp.drain() == 0


def test_publish_of_other_data_under_a_taken_id_is_a_duplicate(sp: SimpulFixture) -> None:
    assert [sp.topic(TOPIC).publish(month, id=ID).duplicate for month in ("May", "June")] == [False, True]
