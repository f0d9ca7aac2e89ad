"""A call inside a step is stored below that step, and keeps its entry if a deploy changes the steps around it."""

import asyncio
import hashlib
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import Any

import pytest
from simpul import Reject, StepFailed, current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained, either_client
from tests.client.worker.either_client import HOUR_S, App, race

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
app, async_app = either_client.app, either_client.async_app


@pytest.mark.parametrize("inner", ["step", "child", "sleep", "named wait"])
@pytest.mark.each_value
def test_shared_helper_gets_its_own_outcome_in_each_step(app: App, inner: str) -> None:
    async def bill(customer: str) -> Any:
        if inner == "step":
            return await app.job.step("charge", app.do, customer)
        if inner == "child":
            return await app.job.child("charge", app.undo.call(customer))
        if inner == "sleep":
            await app.job.sleep("charge", HOUR_S)
        else:
            with suppress(TimeoutError):
                await app.job.wait_for_any(["paid"], HOUR_S, name="charge")
        return await app.do(customer)

    async def program() -> list[str]:
        ada = await app.job.step("bill ada", bill, "ada")
        await app.job.sleep("pause", HOUR_S)
        return [ada, await app.job.step("bill bob", bill, "bob")]

    job = app.start(program)
    app.pass_hours(3)
    assert (job.result(0), app.effects) == (["ada", "bob"], ["ada", "bob"])
    assert list(job.status().steps) == ["bill ada > charge", "bill ada", "pause", "bill bob > charge", "bill bob"]


def test_shared_helper_holds_a_cleanup_for_each_step(app: App) -> None:
    async def bill(customer: str) -> None:
        await app.job.on_failure("refund", app.undo.call(f"refund {customer}"))

    async def program() -> None:
        await app.job.step("bill ada", bill, "ada")
        await app.job.sleep("pause", HOUR_S)
        await app.job.step("bill bob", bill, "bob")
        raise Reject("sold out")

    app.start(program)
    app.pass_hours()
    assert app.effects == ["refund bob", "refund ada"]


def test_long_names_inside_steps_are_hashed(app: App) -> None:
    outer, inner = "o" * 500, "i" * 500

    async def helper() -> None:
        await app.job.step("short", app.do, "short")
        await app.job.step(inner, app.do, "long")

    async def program() -> None:
        await app.job.step(outer, helper)
        await app.job.sleep("pause", HOUR_S)
        await app.job.step("short", app.do, "outside")

    job = app.start(program)
    app.pass_hours()
    outer_hash, inner_hash = (hashlib.sha256(name.encode()).hexdigest() for name in (outer, inner))
    assert list(job.status().steps)[:2] == [f"{outer_hash} > short", f"{outer_hash} > {inner_hash}"]
    assert app.effects == ["short", "long", "outside"]


def test_step_failed_inside_a_step_has_the_name_that_the_program_gave(app: App) -> None:
    async def bill() -> Any:
        try:
            await app.job.retrying(1).step("charge", int, "no number")
        except StepFailed as error:
            return [error.step, "'bill > charge'" in str(error)]

    assert app.start(partial(app.job.step, "bill", bill)).result(0) == ["charge", True]


def test_own_name_with_the_separator_does_not_get_the_outcome_of_a_nested_step(app: App) -> None:
    async def program() -> None:
        await app.job.step("a", wrapped(app, ["b"], int))
        await app.job.step("a > b", app.do, "outside")

    status = app.start(program).status()
    assert (status.state, "is used twice" in str(status.error)) == ("dead", True)


# -- waits that are named after their signals


@pytest.mark.parametrize("second", ["in a step", "outside"])
@pytest.mark.parametrize("method", ["wait_for", "wait_for_any"])
@pytest.mark.each_value
def test_repeat_of_a_wait_that_returned_inside_a_step_fails_in_a_replay(app: App, method: str, second: str) -> None:
    async def approve(item: str) -> None:
        await getattr(app.job, method)("approved" if method == "wait_for" else ["approved"])
        await app.do(item)

    async def program() -> None:
        await app.job.step("first", approve, "first")
        await app.job.sleep("pause", HOUR_S)
        await (app.job.step("second", approve, "second") if second == "in a step" else approve("second"))

    job = app.start(program)
    job.signal("approved")
    app.pass_hours(2)
    assert (job.status().state, app.effects) == ("dead", ["first"])
    assert "is used twice" in str(job.status().error)


def test_step_replays_its_own_wait_after_a_sleep(app: App) -> None:
    async def approve() -> Any:
        approver = await app.job.wait_for("approved")
        await app.job.sleep("pause", HOUR_S)
        return approver

    job = app.start(partial(app.job.step, "approve", approve))
    job.signal("approved", "Ana")
    app.pass_hours(2)
    assert job.result(0) == "Ana"


def test_wait_that_lost_a_race_inside_a_step_may_be_repeated(async_app: App) -> None:
    calls = async_app.job

    async def poll() -> Any:
        return await race(calls.wait_for("paid"), calls.sleep("pause", HOUR_S))

    async def program() -> Any:
        return [await calls.step("poll 1", poll), await calls.step("poll 2", poll)]

    job = async_app.start(program)
    async_app.pass_hours()
    job.signal("paid", 7)
    async_app.sp.drain()
    assert job.result(0) == [None, 7]


# -- deploys


def wrapped(app: App, names: list[str], function: Any) -> Any:
    async def outer() -> Any:
        return await app.job.step(names[0], wrapped(app, names[1:], function))

    return outer if names else function


@pytest.mark.parametrize(
    ("before", "after"), [([], ["bill"]), (["bill"], []), (["bill"], ["order", "invoice", "bill"]), ([], ["a", "b"])]
)
@pytest.mark.parametrize("sleeps_inside", [False, True])
@pytest.mark.each_value
def test_deploy_that_wraps_or_unwraps_stored_calls_does_not_repeat_them(
    app: App, before: list[str], after: list[str], sleeps_inside: bool
) -> None:
    async def work() -> Any:
        await app.job.on_failure("refund", app.undo.call("refund"))
        await app.job.step("charge", app.do, "charge")
        await app.job.child("mail", app.undo.call("mail"))
        await app.job.wait_for("approved")
        if sleeps_inside:
            await app.job.sleep("inner", HOUR_S)

    async def program(names: list[str]) -> None:
        await wrapped(app, names, work)()
        await app.job.sleep("pause", HOUR_S)
        raise Reject("sold out")

    job = app.start(partial(program, before))
    job.signal("approved")
    app.sp.drain()
    app.deploy(partial(program, after))
    app.pass_hours(1 + sleeps_inside)
    assert (job.status().reason, app.effects) == ("sold out", ["charge", "mail", "refund"])


def test_wrapped_step_is_taken_over_by_only_one_call(app: App, caplog: pytest.LogCaptureFixture) -> None:
    async def bill(customer: str) -> Any:
        return await app.job.step("charge", app.do, customer)

    async def before() -> None:
        await bill("ada")
        await app.job.sleep("first", HOUR_S)

    async def after() -> list[str]:
        ada = await app.job.step("bill ada", bill, "ada")
        await app.job.sleep("first", HOUR_S)
        await app.job.sleep("second", HOUR_S)
        return [ada, await app.job.step("bill bob", bill, "bob")]

    job = app.start(before)
    app.deploy(after)
    app.pass_hours(2)
    assert (job.result(0), app.effects, caplog.messages) == (["ada", "bob"], ["ada", "bob"], [])


def test_rollback_of_a_deploy_that_wrapped_a_step_keeps_its_result(app: App) -> None:
    async def charge() -> Any:
        return await app.job.step("charge", app.do, "charge")

    async def program(names: list[str]) -> Any:
        receipt = await wrapped(app, names, charge)()
        await app.job.sleep("first", HOUR_S)
        await app.job.sleep("second", HOUR_S)
        return receipt

    job = app.start(partial(program, []))
    for names in (["bill"], []):
        app.deploy(partial(program, names))
        app.pass_hours()
    assert (job.result(0), app.effects) == ("charge", ["charge"])


def test_job_stops_if_a_new_step_has_taken_the_entry_of_a_later_call(app: App) -> None:
    async def bill(what: str) -> Any:
        return await app.job.step("charge", app.do, what)

    async def program(has_fee: bool) -> None:
        if has_fee:
            await app.job.step("fee", bill, "fee")
        await bill("order")
        await app.job.sleep("pause", HOUR_S)

    job = app.start(partial(program, False))
    app.deploy(partial(program, True))
    app.pass_hours()
    assert (job.status().state, "is used twice" in str(job.status().error)) == ("dead", True)


@pytest.mark.parametrize("removed", ["outside", "inside"])
def test_call_after_a_pause_does_not_take_the_entry_of_a_removed_one(app: App, removed: str) -> None:
    async def notify(where: str, name: str) -> Any:
        call = partial(app.job.step, name, app.do, where)

        async def helper() -> Any:
            return await call()

        return await (call() if where == "outside" else app.job.step("order", helper))

    later = "inside" if removed == "outside" else "outside"

    async def after(name: str) -> None:
        await app.job.sleep("pause", HOUR_S)
        await notify(later, name)

    async def before() -> None:
        await notify(removed, "notify")
        await after("notify")

    job = app.start(before)
    app.deploy(partial(after, "notify"))
    app.pass_hours()
    assert (job.status().state, "give it another name" in str(job.status().error)) == ("delayed", True)
    if later == "outside":  # a step around the call runs again only in a new process
        app.deploy(partial(after, "notify again"))
        app.pass_hours()
        assert (job.status().state, app.effects) == ("done", [removed, later])


@pytest.mark.parametrize("change", ["new step", "shorter list"])
def test_call_does_not_take_the_entry_of_one_item_of_a_loop(app: App, change: str) -> None:
    async def bill(customer: str) -> Any:
        return await app.job.step("charge", app.do, customer)

    async def program(customers: list[str], fee_name: str | None) -> None:
        if fee_name and change == "new step":
            await app.job.step(fee_name, app.do, "fee")
        for customer in customers:
            await app.job.step(f"bill {customer}", bill, customer)
        if fee_name and change == "shorter list":
            await app.job.step(fee_name, app.do, "fee")
        await app.job.sleep("pause", HOUR_S)

    job = app.start(partial(program, ["ada", "bob"] if change == "new step" else ["ada"], None))
    customers = ["ada", "bob"] if change == "new step" else ["bob"]
    app.deploy(partial(program, customers, "charge"))
    app.pass_hours()
    assert (job.status().state, "give it another name" in str(job.status().error)) == ("delayed", True)
    app.deploy(partial(program, customers, "fee"))
    app.pass_hours()
    assert (job.status().state, app.effects) == ("done", ["ada", "bob", "fee"])


def test_wrapped_step_keeps_its_caught_failure(app: App) -> None:
    async def ship() -> None:
        if await app.do("ship") and app.effects.count("ship") == 1:
            raise ConnectionError

    async def work() -> None:
        try:
            await app.job.step("ship", ship)
        except ConnectionError:
            await app.job.step("refund", app.do, "refund")
        await app.job.sleep("pause", HOUR_S)

    job = app.start(work)
    app.deploy(wrapped(app, ["order"], work))
    app.pass_hours()
    assert (job.status().state, app.effects) == ("done", ["ship", "refund"])


def test_race_of_steps_keeps_its_winner_when_a_deploy_unwraps_one(async_app: App) -> None:
    calls = async_app.job

    async def early() -> Any:
        return await calls.step("early", async_app.do, "early")

    async def before() -> None:
        await calls.step("outer", early)
        await calls.step("late", async_app.do, "late")
        await calls.sleep("pause", HOUR_S)

    async def after() -> Any:
        return await race(calls.step("late", async_app.do, "late"), early())

    job = async_app.start(before)
    async_app.deploy(after)
    async_app.pass_hours()
    assert (job.result(0), async_app.effects) == ("early", ["early", "late"])


@pytest.mark.parametrize("fails", ["outside", "inside"])
def test_new_call_does_not_take_the_entry_of_a_slower_branch(async_app: App, fails: str) -> None:
    calls, failures = async_app.job, iter([True])

    async def charge(where: str) -> str:
        if where == fails and next(failures, False):
            raise ConnectionError
        return await async_app.do(where)

    async def branch(where: str) -> Any:
        for number in range(0 if where == fails else 5):
            await calls.step(f"prepare {number}", int)
        step = partial(calls.step, "charge", charge, where)
        return await (step() if where == "outside" else calls.step("bill", step))

    async def program() -> Any:
        results = await asyncio.gather(branch("outside"), branch("inside"), return_exceptions=True)
        if any(isinstance(result, Exception) for result in results):
            raise ConnectionError
        return results

    assert async_app.start(program).result(0) == ["outside", "inside"]


def test_shared_helper_in_the_threads_of_a_pool_gets_its_own_outcomes(sp: SimpulFixture) -> None:
    @sp.task("jobs", keep=100 * HOUR_S)
    def bill_all() -> list[str]:
        job = current_job()

        def bill(customer: str) -> str:
            return job.step(f"bill {customer}", lambda: job.step("charge", str, customer))

        with ThreadPoolExecutor() as pool:
            first = list(pool.map(bill, ["ada", "bob"]))
            job.sleep("pause", HOUR_S)
            return first + list(pool.map(bill, ["cy", "di"]))

    job = bill_all.enqueue()
    sp.drain()
    sp.advance(HOUR_S)
    sp.drain()
    assert job.result(0) == ["ada", "bob", "cy", "di"]
