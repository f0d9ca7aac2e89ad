"""A pivot drops the job's cleanups, a renamed cleanup runs once, and a closed topic does not undo a saga."""

import asyncio
from functools import partial
from typing import Any

import pytest
from simpul import Reject
from simpul.api_types import STEP_BYTES_MAX

from tests.client.worker import drained, either_client
from tests.client.worker.either_client import HOUR_S, App

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
app, async_app = either_client.app, either_client.async_app


async def charge(app: App, cleanup: str = "refund") -> None:
    await app.job.on_failure(cleanup, app.undo.call("refund"))
    await app.job.step("charge", app.do, "charge")


@pytest.mark.parametrize("form", ["pivot", "pivot, retrying", "retrying, pivot"])
def test_failure_after_a_pivot_runs_no_cleanup_also_after_a_replay(app: App, form: str) -> None:
    steps = {
        "pivot": app.job.pivot(),
        "pivot, retrying": app.job.pivot().retrying(2),
        "retrying, pivot": app.job.retrying(2).pivot(),
    }[form]

    async def program() -> None:
        await charge(app)
        await steps.step("ship", app.do, "ship")
        await app.job.sleep("pause", HOUR_S)
        raise Reject("no receipt")

    job = app.start(program)
    app.pass_hours()
    assert (job.status().reason, app.effects) == ("no receipt", ["charge", "ship"])


@pytest.mark.parametrize("retries", [False, True])
def test_failed_pivot_keeps_the_cleanups(app: App, retries: bool) -> None:
    async def program() -> None:
        await charge(app)
        await (app.job.pivot().retrying(2, backoff=0) if retries else app.job.pivot()).step("ship", int, "no number")

    app.start(program)
    assert app.effects == ["charge", "refund"]


@pytest.mark.parametrize("result", ["no JSON", "too large", "journal full"])
def test_pivot_whose_result_cannot_be_stored_drops_the_cleanups(app: App, result: str) -> None:
    large = "x" * (STEP_BYTES_MAX - 10_000)

    async def ship() -> Any:
        await app.do("ship")
        return {"no JSON": object(), "too large": large * 2, "journal full": large}[result]

    async def program() -> None:
        await charge(app)
        for number in range(4 if result == "journal full" else 0):
            await app.job.step(f"fill {number}", str, large)
        await app.job.pivot().step("ship", ship)

    job = app.start(program)
    assert "result of step ship cannot be stored" in str(job.status().reason)
    assert app.effects == ["charge", "ship"]


def test_cleanup_after_a_pivot_is_held_also_after_a_replay(app: App) -> None:
    async def program() -> None:
        await charge(app)
        await app.job.pivot().step("ship", app.do, "ship")
        await app.job.on_failure("apologize", app.undo.call("apologize"))
        await app.job.sleep("pause", HOUR_S)
        raise Reject("no receipt")

    app.start(program)
    app.pass_hours()
    assert app.effects == ["charge", "ship", "apologize"]


def test_pivot_that_ends_together_with_other_steps_drops_the_cleanups(async_app: App) -> None:
    async def program() -> None:
        await charge(async_app)
        calls = async_app.job
        await asyncio.gather(calls.step("a", int), calls.step("b", int), calls.pivot().step("ship", int))
        raise Reject("no receipt")

    async_app.start(program)
    assert async_app.effects == ["charge"]


@pytest.mark.parametrize("later", [[], ["apologize"]])
@pytest.mark.parametrize(("was_pivot", "cleanup"), [(False, "refund"), (True, "renamed")])
def test_deploy_leaves_no_cleanup_before_a_replayed_pivot(
    app: App, was_pivot: bool, cleanup: str, later: list[str]
) -> None:
    async def program(is_pivot: bool, cleanup: str) -> None:
        await charge(app, cleanup)
        await (app.job.pivot() if is_pivot else app.job).step("ship", app.do, "ship")
        for name in later:
            await app.job.on_failure(name, app.undo.call(name))
        await app.job.sleep("pause", HOUR_S)
        raise Reject("no receipt")

    job = app.start(partial(program, was_pivot, "refund"))
    app.deploy(partial(program, True, cleanup))
    app.pass_hours()
    assert (job.status().reason, app.effects) == ("no receipt", ["charge", "ship", *later])


@pytest.mark.parametrize(
    ("after", "undone"),
    [
        ({"renamed": "refund"}, ["refund"]),
        ({"renamed": "refund more"}, ["refund more", "refund"]),
        ({"second": "refund", "refund": "refund"}, ["refund", "refund"]),
        ({"refund": "refund", "second": "refund"}, ["refund", "refund"]),
    ],
)
@pytest.mark.each_value
def test_new_cleanup_takes_over_an_unasked_one_with_the_identical_call(
    app: App, after: dict[str, str], undone: list[str]
) -> None:
    async def program(cleanups: dict[str, str]) -> None:
        for name, effect in cleanups.items():
            await app.job.on_failure(name, app.undo.call(effect))
        await app.job.sleep("first", HOUR_S)
        await app.job.sleep("second", HOUR_S)
        raise Reject("sold out")

    app.start(partial(program, {"refund": "refund"}))
    app.deploy(partial(program, after))
    app.pass_hours(2)
    assert app.effects == undone


def test_identical_cleanup_of_a_skipped_step_is_not_taken_over(app: App) -> None:
    async def reserve() -> None:
        await app.job.on_failure("free", app.undo.call("free a seat"))

    async def program() -> None:
        await app.job.step("first", reserve)
        await app.job.sleep("pause", HOUR_S)
        await app.job.step("second", reserve)
        raise Reject("sold out")

    app.start(program)
    app.pass_hours()
    assert app.effects == ["free a seat"] * 2


@pytest.mark.parametrize("place", ["outside of steps", "step", "retrying step", "child"])
@pytest.mark.parametrize("problem", ["paused", "full"])
@pytest.mark.each_value
def test_closed_topic_postpones_a_saga_without_an_attempt(app: App, problem: str, place: str) -> None:
    receipts = app.sp.topic("receipts", max_length=1)
    receipts.pause() if problem == "paused" else receipts.publish("other")

    async def send() -> None:
        await app.enqueue("receipts")

    child = app.task(send, "send", "children")

    async def program() -> None:
        await charge(app)
        if place == "child":
            await app.job.child("send", child.call())
        elif place == "outside of steps":
            await send()
        else:
            await (app.job if place == "step" else app.job.retrying(2)).step("send", send)

    job = app.start(program)
    app.pass_hours(2)
    assert (job.status().state, app.effects) == ("delayed", ["charge"])
    receipts.resume() if problem == "paused" else receipts.purge()
    app.pass_hours()
    assert (job.status().state, app.effects) == ("done", ["charge"])


def test_handler_around_a_retrying_step_does_not_get_the_error_of_a_paused_topic(app: App) -> None:
    app.sp.topic("receipts").pause()

    async def send() -> None:
        await app.enqueue("receipts")

    async def program() -> None:
        await charge(app)
        try:
            await app.job.retrying(2).step("send", send)
        except Exception:
            await app.job.step("give up", app.do, "give up")

    job = app.start(program)
    assert (job.status().state, app.effects) == ("delayed", ["charge"])
    assert "TopicPaused" in str(job.status().error)


def test_paused_topic_uses_the_attempts_of_a_job_outside_a_saga(app: App) -> None:
    app.sp.topic("receipts").pause()

    async def program() -> None:
        await app.job.step("charge", app.do, "charge")
        await app.enqueue("receipts")

    assert app.start(program).status().state == "dead"


def test_full_topic_of_the_saga_itself_uses_its_attempts(app: App) -> None:
    app.sp.topic("jobs").configure(max_length=1)

    async def program() -> None:
        await charge(app)
        await app.enqueue("jobs")

    assert (app.start(program).status().state, app.effects) == ("dead", ["charge", "refund"])
