"""An async job that has reacted to the failure or cancellation of a step takes the same branch in every run."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

import pytest
from simpul import AsyncSimpul, RunningJob
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.client.worker.steps.ledger import HOUR_S, Ledger, pass_hours

pytestmark = [pytest.mark.slow, pytest.mark.asyncio_internals]
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


class Order:
    """Shipping fails or hangs at first, and would succeed in a replay."""

    def __init__(self, job: RunningJob, ledger: Ledger) -> None:
        self.job, self.ledger = job, ledger

    async def do(self, effect: str, failures: int = 0) -> str:
        return await self.job.astep(effect, self.ledger.ado, effect, failures)

    async def ship(self) -> str:
        return await self.do("ship", 1)

    async def refund(self) -> str:
        return await self.do("refund")

    async def other_work(self, name: str = "label") -> None:
        for number in range(3):
            await self.job.astep(f"{name} {self.job.attempt}.{number}", asyncio.sleep, 0)

    async def hang_at_first(self, on_start: Callable[[], object] = int) -> None:
        if "refund" not in self.ledger:
            on_start()
            await asyncio.Event().wait()
        self.ledger.do("ship")


Body = Callable[[Order], Awaitable[Any]]


def run(sp: SimpulFixture, asp: AsyncSimpul | None, body: Body, hours: int = 1) -> tuple[Ledger, str]:
    """Without `asp`, a blocking job runs an event loop of its own, as an async task of Django does."""

    async def function(job: RunningJob) -> None:
        await body(Order(job, ledger))
        await job.asleep("rest", HOUR_S)

    ledger = Ledger()
    job = start(sp, function if asp else lambda job: asyncio.run(function(job)), asp)
    pass_hours(sp, hours)
    return ledger, job.status().state


async def in_handler(order: Order) -> None:
    try:
        await order.ship()
    except ConnectionError:
        await order.refund()


async def in_task_of_handler(order: Order) -> None:
    try:
        await order.ship()
    except ConnectionError:
        await asyncio.gather(order.refund(), order.other_work())


async def in_branch(order: Order) -> None:
    await asyncio.gather(in_handler(order), order.other_work())


async def after_gather(order: Order) -> None:
    shipped, _ = await asyncio.gather(order.ship(), order.other_work(), return_exceptions=True)
    if isinstance(shipped, ConnectionError):
        await asyncio.gather(order.refund())


async def after_gather_in_branch(order: Order) -> None:
    await asyncio.gather(after_gather(order), order.other_work("mail"))


async def after_own_work(order: Order) -> None:
    shipping = asyncio.create_task(order.ship())
    await order.job.astep("watch", _ended, shipping)
    if shipping.exception():
        await order.refund()


async def _ended(task: asyncio.Task[Any]) -> None:
    await asyncio.wait([task])


async def after_own_work_in_branch(order: Order) -> None:
    await asyncio.gather(after_own_work(order))


async def after_task_group(order: Order) -> None:
    async def fail_beside_shipping() -> None:
        await has_started.wait()
        raise ConnectionError

    has_started = asyncio.Event()
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(order.job.astep("ship", order.hang_at_first, has_started.set))
            group.create_task(order.job.astep("insure", fail_beside_shipping))
    except* ConnectionError:
        await order.refund()


async def _timing_out(order: Order, steps: Any) -> None:
    """The timer fires once the step's function has begun. In a replay, that does not begin."""
    try:
        async with asyncio.timeout(0.01 if "refund" in order.ledger else None) as timer:
            await steps.astep("ship", order.hang_at_first, lambda: timer.reschedule(0))
    except TimeoutError:
        await order.refund()


async def after_timeout(order: Order) -> None:
    await _timing_out(order, order.job)


async def after_timeout_of_retrying_step(order: Order) -> None:
    await _timing_out(order, order.job.retrying())


async def after_timeout_before_the_function(order: Order) -> None:
    try:
        async with asyncio.timeout(0.01 if "refund" in order.ledger else 0):
            await order.do("ship")
    except TimeoutError:
        await order.refund()


async def after_failure_that_won_a_race(order: Order) -> None:
    async def label() -> None:
        await has_lost.wait()

    has_lost = asyncio.Event()
    labelling = asyncio.create_task(order.job.astep("label", label))
    shipping = asyncio.create_task(order.ship())
    done, _ = await asyncio.wait([labelling, shipping], return_when=asyncio.FIRST_COMPLETED)
    has_lost.set()
    await asyncio.gather(labelling, shipping, return_exceptions=True)  # the label is stored before the failure
    await (order.refund() if done == {shipping} else order.do("other branch"))


@pytest.mark.parametrize(
    "react",
    [
        in_handler,
        in_task_of_handler,
        in_branch,
        after_gather,
        after_gather_in_branch,
        after_own_work,
        after_own_work_in_branch,
        after_task_group,
        after_timeout,
        after_timeout_of_retrying_step,
        after_timeout_before_the_function,
        after_failure_that_won_a_race,
    ],
)
def test_refunded_order_is_not_shipped_by_a_replay(
    sp: SimpulFixture, asp: AsyncSimpul, caplog: pytest.LogCaptureFixture, react: Body
) -> None:
    assert (*run(sp, asp, react), caplog.messages) == (["refund"], "done", [])


def _timer_of_slow_replay(order: Order) -> asyncio.Timeout:
    """Fires in the second run only, before the stored outcome can return."""
    order.ledger.calls["timer"] += 1
    return asyncio.timeout(0 if order.ledger.calls["timer"] == 2 else None)


async def with_timer(order: Order, steps: Any = None) -> None:
    try:
        async with _timer_of_slow_replay(order):
            await (steps or order.job).astep("ship", order.ledger.ado, "ship")
    except TimeoutError:
        await order.refund()
    else:
        await order.do("mail")


async def with_timer_around_retrying_step(order: Order) -> None:
    await with_timer(order, order.job.retrying())


async def with_timer_after_the_journal_is_loaded(order: Order) -> None:
    await order.job.astep("check", int)
    await asyncio.gather(with_timer(order))


async def with_timer_around_gather(order: Order) -> None:
    steps = asyncio.gather(order.do("ship"), order.job.astep("check", int))
    try:
        async with _timer_of_slow_replay(order):
            await steps
    except TimeoutError:
        await order.refund()
    else:
        await order.do("mail")


@pytest.mark.parametrize(
    "ship",
    [with_timer, with_timer_around_retrying_step, with_timer_after_the_journal_is_loaded, with_timer_around_gather],
)
def test_timer_that_cancels_a_slow_replay_refunds_no_shipped_order(
    sp: SimpulFixture, asp: AsyncSimpul, ship: Body
) -> None:
    assert run(sp, asp, ship, hours=2) == (["ship", "mail"], "done")


@pytest.mark.parametrize("is_after_load", [False, True])
def test_timer_that_cancels_the_replay_of_a_failure_keeps_its_handler(
    sp: SimpulFixture, asp: AsyncSimpul, is_after_load: bool
) -> None:
    async def ship(order: Order) -> None:
        try:
            async with _timer_of_slow_replay(order):
                await order.ship()
        except ConnectionError:
            await order.refund()
        except TimeoutError:
            await order.do("other branch")

    async def body(order: Order) -> None:
        if is_after_load:
            await order.job.astep("check", int)
        await asyncio.gather(ship(order))

    assert run(sp, asp, body, hours=2) == (["refund"], "done")


def test_timer_that_cancels_a_slow_replay_does_not_end_the_job(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def function(job: RunningJob) -> None:
        order = Order(job, ledger)
        try:
            async with _timer_of_slow_replay(order):
                await order.do("ship")
        except TimeoutError:
            return
        await job.asleep("rest", HOUR_S)
        await order.do("mail")

    ledger = Ledger()
    job = start(sp, function, asp)
    pass_hours(sp, 2)
    assert (ledger, job.status().state) == (["ship", "mail"], "done")


def test_refund_in_a_task_that_outlives_the_function_stores_the_failure(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    tasks = []

    async def refund_and_fail(order: Order) -> None:
        try:
            await order.ship()
        except ConnectionError:
            tasks.append(asyncio.create_task(order.refund()))
            raise

    assert run(sp, asp, refund_and_fail) == (["refund"], "dead")


def _raise_first(outcomes: Any) -> None:
    for outcome in outcomes:
        if isinstance(outcome, Exception):
            raise outcome


async def in_gather(order: Order) -> None:
    await asyncio.gather(order.ship(), order.other_work())


async def in_complete_gather(order: Order) -> None:
    _raise_first(await asyncio.gather(order.ship(), order.other_work(), return_exceptions=True))


async def behind_semaphore(order: Order) -> None:
    async def limited(work: Callable[[], Awaitable[Any]]) -> None:
        async with semaphore:
            await work()

    semaphore = asyncio.Semaphore()
    _raise_first(await asyncio.gather(limited(order.ship), limited(order.other_work), return_exceptions=True))


async def in_nested_gathers(order: Order) -> None:
    shipping, labels = asyncio.gather(order.ship()), asyncio.gather(order.other_work())
    _raise_first(await asyncio.gather(labels, shipping, return_exceptions=True))


async def beside_later_gather(order: Order) -> None:
    async def branch() -> None:
        for name in ("label", "mail"):
            await asyncio.gather(order.other_work(name))

    _raise_first(await asyncio.gather(order.ship(), branch(), return_exceptions=True))


async def in_task_group(order: Order) -> None:
    async with asyncio.TaskGroup() as group:
        group.create_task(order.ship())
        group.create_task(order.other_work())


async def in_background(order: Order) -> None:
    shipping = asyncio.create_task(order.ship())
    await order.other_work()
    await shipping


async def inside_retrying_step(order: Order) -> None:
    shipping = asyncio.create_task(order.job.retrying(backoff=0).astep("deliver", order.ship))
    await order.other_work()
    await shipping


@pytest.mark.parametrize(
    "ship",
    [
        in_gather,
        in_complete_gather,
        behind_semaphore,
        in_nested_gathers,
        beside_later_gather,
        in_task_group,
        in_background,
        inside_retrying_step,
    ],
)
def test_step_beside_siblings_keeps_its_retries(sp: SimpulFixture, asp: AsyncSimpul, ship: Body) -> None:
    assert run(sp, asp, ship) == (["ship"], "done")


@pytest.mark.parametrize(
    ("body", "effect"),
    [(after_gather, "refund"), (after_own_work, "refund"), (in_gather, "ship"), (in_nested_gathers, "ship")],
)
def test_event_loop_of_a_blocking_job_tells_reactions_from_siblings(sp: SimpulFixture, body: Body, effect: str) -> None:
    assert run(sp, None, body) == ([effect], "done")


def test_loop_that_repeats_a_task_group_replays_each_round(sp: SimpulFixture, asp: AsyncSimpul) -> None:
    async def rounds(order: Order) -> None:
        for _ in range(3):
            with suppress(ExceptionGroup):
                async with asyncio.TaskGroup() as group:
                    group.create_task(order.do("pack", 1))
                    group.create_task(order.ship())
                return

    assert run(sp, asp, rounds) == (["pack", "ship"], "done")


def test_cancelled_step_that_no_replay_cancels_raises_timeout_error(
    sp: SimpulFixture, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def cancel_only_once(order: Order) -> None:
        try:
            async with asyncio.timeout(None) as timer:
                await order.job.astep("ship", order.hang_at_first, lambda: timer.reschedule(0))
        except TimeoutError:
            await order.refund()

    monkeypatch.setattr("simpul.steps.failures.caught_failures._CANCEL_MARGIN_S", 0.0)
    assert run(sp, asp, cancel_only_once) == (["refund"], "done")
