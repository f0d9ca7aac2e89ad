"""A replayed step with nothing to wait for takes a short path. These steps look like such a one, and are not."""

import asyncio
from contextlib import suppress

from tests.client.worker import drained, either_client
from tests.client.worker.either_client import HOUR_S, App

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
app, async_app = either_client.app, either_client.async_app


def start_after_two_steps(app: App) -> None:
    async def program() -> None:
        await app.job.step("load", app.do, "load")
        await app.job.step("charge", app.do, "charge")
        await app.job.sleep("pause", HOUR_S)

    app.start(program)


def test_stored_step_that_is_called_twice_is_refused(app: App) -> None:
    async def program() -> None:
        await app.job.step("load", app.do, "load")
        await app.job.step("charge", app.do, "charge")
        try:
            await app.job.step("charge", app.do, "second charge")
        except ValueError as error:
            app.effects.append(str(error))

    start_after_two_steps(app)
    app.deploy(program)
    app.pass_hours()
    assert "'charge' is used twice" in app.effects[-1]


def test_stored_step_that_another_call_has_taken_over_is_refused(app: App) -> None:
    async def bill() -> None:
        await app.job.step("charge", app.do, "charge")

    async def program() -> None:
        await app.job.step("load", app.do, "load")
        await app.job.step("bill", bill)
        await app.job.sleep("pause", HOUR_S)
        await app.job.sleep("second pause", HOUR_S)

    async def later_program() -> None:
        await app.job.step("load", app.do, "load")
        await app.job.sleep("pause", HOUR_S)
        await app.job.step("bill", bill)
        try:
            await app.job.step("charge", app.do, "second charge")
        except ValueError as error:
            app.effects.append(str(error))

    start_after_two_steps(app)
    app.deploy(program)
    app.pass_hours()
    app.deploy(later_program)
    app.pass_hours()
    assert "'charge' is used twice" in app.effects[-1]


def test_new_message_is_remembered_before_a_stored_step(app: App) -> None:
    failures = [ConnectionError()]

    async def program() -> None:
        await app.job.step("load", app.do, "load")
        await app.enqueue("mails")
        await app.job.step("charge", app.do, "charge")
        if failures:
            raise failures.pop()

    start_after_two_steps(app)
    app.deploy(program)
    app.pass_hours(2)
    assert not failures
    assert len(app.sp.topic("mails").consume(10)) == 1


def test_stored_step_replays_its_caught_failure_before_its_result(app: App) -> None:
    failures, rounds = [ConnectionError()], []

    async def charge() -> None:
        if failures:
            raise failures.pop()

    async def program() -> None:
        await app.job.step("load", app.do, "load")
        for round_number in range(2):
            with suppress(ConnectionError):
                await app.job.step("charge", charge)
                rounds.append(round_number)
                break
            await app.job.step("report", app.do, "report")
        await app.job.sleep("pause", HOUR_S)

    app.start(program)
    app.pass_hours()
    assert rounds == [1, 1]


def test_stored_steps_of_two_tasks_return_in_their_first_order(async_app: App) -> None:
    app, returned = async_app, []

    async def program() -> None:
        has_second_returned = asyncio.Event()

        async def first() -> None:
            await app.job.step("first", has_second_returned.wait)
            returned.append("first")

        async def second() -> None:
            await app.job.step("second", app.do, "second")
            returned.append("second")
            has_second_returned.set()

        await app.job.step("load", app.do, "load")
        await asyncio.gather(first(), second())
        await app.job.sleep("pause", HOUR_S)

    app.start(program)
    app.pass_hours()
    assert returned == ["second", "first"] * 2
