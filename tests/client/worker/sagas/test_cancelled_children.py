"""The children of a cancelled call are stopped, and have ended with their cleanups, before the job's next new call."""

import asyncio
from functools import partial
from typing import Any

import pytest
from simpul import JobFailed, Reject, current_job

from tests.client.worker import drained, either_client
from tests.client.worker.either_client import HOUR_S, App, race
from tests.client.worker.running import warnings_of

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
app, async_app = either_client.app, either_client.async_app


def booking_task(app: App) -> Any:
    """A child that reserves at once, and books after two and a half hours."""
    free = app.task(app.do, "free", "bookings")

    async def book(what: str) -> str:
        if what == "hotel":
            raise Reject("no rooms")
        await app.job.on_failure("free", free.call(f"free {what}"))
        await app.job.sleep("confirmation", 2.5 * HOUR_S)
        return await app.do(f"book {what}")

    return app.task(book, "book", "bookings")


async def refund_and_wait(app: App) -> None:
    """The sleeps make the job replay all that came before."""
    await app.job.step("refund", app.do, "refund")
    await app.job.sleep("first", HOUR_S)
    await app.job.sleep("second", 2 * HOUR_S)


@pytest.mark.parametrize("cause", ["child", "step"])
def test_task_group_stops_its_other_children_before_the_refund(
    async_app: App, caplog: pytest.LogCaptureFixture, cause: str
) -> None:
    app, book = async_app, booking_task(async_app)

    async def fail_later() -> None:
        await app.job.sleep("delay", HOUR_S)
        await (app.job.child("hotel", book.call("hotel")) if cause == "child" else app.job.step("hotel", int, "x"))

    async def program() -> None:
        try:
            async with asyncio.TaskGroup() as group:
                group.create_task(app.job.child("flight", book.call("flight")))
                group.create_task(app.job.children("cars", [book.call("car")]))
                group.create_task(fail_later())
        except* (JobFailed, ValueError):
            await refund_and_wait(app)

    job = app.start(program)
    app.pass_hours(4)
    assert (job.status().state, sorted(app.effects[:2]), app.effects[2:]) == (
        "done",
        ["free car", "free flight"],
        ["refund"],
    )
    assert warnings_of(job, caplog) == []


@pytest.mark.parametrize("place", ["outside of steps", "race inside a step", "all inside a step"])
def test_child_that_loses_a_race_is_stopped_before_concurrent_new_calls(async_app: App, place: str) -> None:
    app, book = async_app, booking_task(async_app)

    async def book_in_time() -> None:
        await race(app.job.child("flight", book.call("flight")), app.job.sleep("deadline", HOUR_S))

    async def program() -> None:
        await (app.job.step("book", book_in_time) if place == "race inside a step" else book_in_time())
        await asyncio.gather(refund_and_wait(app), app.job.step("mail", app.do, "mail"), app.job.sleep("nap", 60))

    job = app.start(partial(app.job.step, "all", program) if place == "all inside a step" else program)
    app.pass_hours(4)
    assert (job.status().state, app.effects[0], sorted(app.effects[1:])) == ("done", "free flight", ["mail", "refund"])


@pytest.mark.parametrize("is_sleep_first", [False, True])
def test_call_with_the_same_name_resumes_the_wait(async_app: App, is_sleep_first: bool) -> None:
    app, book = async_app, booking_task(async_app)

    async def program() -> Any:
        for number in range(10):
            branches = [app.job.child("flight", book.call("flight")), app.job.sleep(f"poll {number}", HOUR_S)]
            if booked := await race(*(reversed(branches) if is_sleep_first else branches)):
                await app.job.sleep("replay", HOUR_S)
                return [booked, number]
        return None

    job = app.start(program)
    app.pass_hours(2)
    app.sp.advance(0.6 * HOUR_S)
    app.sp.drain()
    app.pass_hours()
    assert (job.result(0), app.effects) == (["book flight", 2], ["book flight"])


@pytest.mark.parametrize("retries", [False, True])
@pytest.mark.parametrize("way", ["race", "task group"])
def test_child_that_a_step_has_cancelled_is_stopped_although_the_retry_skips_that_step(
    async_app: App, way: str, retries: bool
) -> None:
    app, book = async_app, booking_task(async_app)
    outages = [ConnectionError()]

    async def book_in_time() -> None:
        if way == "race":
            await race(app.job.child("flight", book.call("flight")), app.job.sleep("deadline", HOUR_S))
            return
        async with asyncio.TaskGroup() as group:
            flight = group.create_task(app.job.child("flight", book.call("flight")))
            await app.job.sleep("deadline", HOUR_S)
            flight.cancel()

    async def program() -> None:
        await (app.job.retrying(2) if retries else app.job).step("book", book_in_time)
        if outages:
            raise outages.pop()
        await refund_and_wait(app)

    job = app.start(program)
    app.pass_hours(4)
    assert (job.status().state, app.effects) == ("done", ["free flight", "refund"])


def test_call_after_the_children_were_stopped_raises_job_failed_in_each_run(async_app: App) -> None:
    app, book = async_app, booking_task(async_app)

    async def program() -> Any:
        await race(app.job.child("flight", book.call("flight")), app.job.sleep("deadline", HOUR_S))
        await app.job.step("refund", app.do, "refund")
        try:
            await app.job.child("flight", book.call("flight"))
        except JobFailed as error:
            await app.job.sleep("replay", HOUR_S)
            return error.reason

    job = app.start(program)
    app.pass_hours(2)
    assert (job.result(0), app.effects) == ("cancelled", ["free flight", "refund"])


def test_call_that_is_cancelled_with_its_first_request_in_flight_is_stopped(async_app: App) -> None:
    app, book = async_app, booking_task(async_app)

    async def program() -> None:
        await app.job.step("load", int)
        call = asyncio.create_task(current_job().achild("flight", book.call("flight")))
        while not call.done() and not requests:  # noqa: ASYNC110 - it ends within a few iterations
            await asyncio.sleep(0)
        await asyncio.sleep(0)
        call.cancel()
        await refund_and_wait(app)

    requests: list[object] = []
    app.client.before_publish(lambda *message: requests.append(message))
    job = app.start(program)
    app.pass_hours(4)
    assert (job.status().state, app.effects) == ("done", ["refund"])


def test_loser_that_nobody_cancels_keeps_running(async_app: App) -> None:
    app, book = async_app, booking_task(async_app)

    async def program() -> None:
        flight = asyncio.create_task(app.job.child("flight", book.call("flight")))
        await race(asyncio.shield(flight), app.job.sleep("deadline", HOUR_S))
        await app.job.step("mail", app.do, "mail")
        await flight

    app.start(program)
    app.pass_hours(3)
    assert app.effects == ["mail", "book flight"]
