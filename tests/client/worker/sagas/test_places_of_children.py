"""Each outcome of children returns at the place of its call, in whatever order a run passes the calls."""

from itertools import cycle
from typing import Any
from uuid import uuid4

import pytest
from simpul import JobFailed, Reject, current_job

from tests.client.worker import drained, either_client
from tests.client.worker.either_client import HOUR_S, App

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
app, async_app = either_client.app, either_client.async_app


def orders_of_runs() -> Any:
    """As a set has in different processes."""
    return cycle(["abcdef", "fdbeca", "cafebd"])


def test_outcomes_and_failures_follow_their_calls_in_a_replay_with_another_order(app: App) -> None:
    orders = orders_of_runs()

    async def price(item: str) -> str:
        if item == "c":
            raise Reject("unknown")
        return item.upper()

    task = app.task(price, "price", "prices")

    async def program() -> dict[str, Any]:
        items = next(orders)
        prices = await app.job.children("prices", map(task.call, items), return_failures=True)
        await app.job.sleep("pause", HOUR_S)
        return {item: None if isinstance(got, JobFailed) else got for item, got in zip(items, prices, strict=True)}

    job = app.start(program)
    app.pass_hours()
    assert job.result(0) == {"a": "A", "b": "B", "c": None, "d": "D", "e": "E", "f": "F"}


def test_each_child_runs_once_if_a_full_topic_spreads_them_over_runs_with_other_orders(app: App) -> None:
    orders = orders_of_runs()
    task = app.task(app.do, "price", app.client.topic("prices", max_length=2))

    async def program() -> bool:
        items = next(orders)
        return list(items) == await app.job.children("prices", map(task.call, items))  # type: ignore[no-any-return]

    job = app.start(program)
    app.pass_hours(4)
    assert (job.result(0), sorted(app.effects)) == (True, list("abcdef"))


def test_calls_that_differ_only_by_their_ordering_key_keep_their_places(app: App) -> None:
    orders = orders_of_runs()

    async def own_key() -> Any:
        return current_job().key

    task = app.task(own_key, "key", "prices")

    async def program() -> Any:
        keys = next(orders)
        return list(keys) == await app.job.children("keys", [task.options(key=key).call() for key in keys])

    assert app.start(program).result(0) is True


def test_call_with_a_new_uuid_in_each_run_takes_the_remaining_place(app: App) -> None:
    orders = cycle([["a", None, "b"], [None, "b", "a"]])

    async def program() -> Any:
        await app.job.on_failure("refund", app.undo.call("refund"))
        return await app.job.children("all", [app.undo.call(item or str(uuid4())) for item in next(orders)])

    job = app.start(program)
    assert job.result(0) == [app.effects[1], "b", "a"]
