"""A step without a return annotation cannot return a value whose JSON form a program would mistake for it."""

from collections import Counter
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from functools import partial
from typing import Any, NamedTuple
from uuid import UUID

import pytest
from pydantic import BaseModel

from tests.client.worker import drained, either_client
from tests.client.worker.either_client import App

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
app, async_app = either_client.app, either_client.async_app


class Size(StrEnum):
    LARGE = "large"


@dataclass
class Price:
    amount: Decimal


class Stock(BaseModel):
    counts: dict[int, int]


class Pair(NamedTuple):
    name: str
    amount: Decimal


def program_with(app: App, value: Any, *annotation: Any) -> Any:
    def price():  # type: ignore[no-untyped-def] # the test is about that
        app.effects.append("price")
        return value

    if annotation:
        price.__annotations__["return"] = annotation[0]

    async def program() -> None:
        app.effects.append(repr(await app.job.step("price", price)))

    return program


@pytest.mark.parametrize(
    ("value", "annotation", "cured"),
    [
        (Decimal("12"), Decimal, Decimal("12")),
        (Decimal("12"), Any, "12"),
        (b"pdf", bytes, b"pdf"),
        ({7: 12}, dict[int, int], {7: 12}),
        ({7: 12}, Any, {"7": 12}),
        (Counter([7]), dict[int, int], {7: 1}),
        ({UUID(int=1): 1}, dict[UUID, int], {UUID(int=1): 1}),
        ([{"total": (Decimal("1.5"),)}], list[dict[str, list[Decimal]]], [{"total": [Decimal("1.5")]}]),
        ({Decimal("2")}, set[Decimal], {Decimal("2")}),
        (Pair("tea", Decimal("2")), Pair, Pair("tea", Decimal("2"))),
        ((date(2030, 1, 2), Decimal("2")), tuple[str, Decimal], ("2030-01-02", Decimal("2"))),
    ],
)
@pytest.mark.each_value
def test_misleading_result_is_stored_and_the_job_waits_for_an_annotation(
    app: App, value: Any, annotation: Any, cured: Any
) -> None:
    job = app.start(program_with(app, value))
    app.pass_hours()
    status = job.status()
    assert (status.state, app.effects) == ("delayed", ["price"])
    assert "step price" in str(status.error)
    assert "-> Any" in str(status.error)

    app.deploy(program_with(app, value, annotation))
    app.pass_hours()
    assert app.effects == ["price", repr(cured)]


@pytest.mark.parametrize(
    ("value", "json"),
    [
        ([UUID(int=1), date(2030, 1, 2), {1}, (2,)], [str(UUID(int=1)), "2030-01-02", [1], [2]]),
        ({Size.LARGE: Size.LARGE}, {"large": "large"}),
        ([Price(Decimal("12")), Stock(counts={7: 12})], [{"amount": "12"}, {"counts": {"7": 12}}]),
    ],
)
@pytest.mark.each_value
def test_other_results_keep_their_json_form(app: App, value: Any, json: Any) -> None:
    app.start(program_with(app, value))
    assert app.effects == ["price", repr(json)]


def test_step_around_a_misleading_result_is_not_repeated_while_the_job_waits(app: App) -> None:
    async def order() -> None:
        await app.do("mail")
        await program_with(app, Decimal("12"))()

    job = app.start(partial(app.job.step, "order", order))
    app.pass_hours(2)
    assert (job.status().state, app.effects) == ("delayed", ["mail", "price"])
