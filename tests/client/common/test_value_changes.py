"""A value that is stored and converted back arrives equal, or a warning names the field."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, timezone
from typing import Any
from zoneinfo import ZoneInfo

import pydantic
import pytest
from pydantic import AliasChoices, BaseModel, ConfigDict, Field
from simpul import Simpul, current_job
from simpul.common.payload import alias_loss, decode, encode
from simpul.queue.message import Attempt
from simpul.steps import entries
from simpul.tasks.functions import TaskFunction
from simpul.worker.execution import run

BERLIN = datetime(2030, 3, 30, 12, tzinfo=ZoneInfo("Europe/Berlin"))


class Payment(BaseModel):
    amount: int = Field(0, serialization_alias="amountCents")


class Order(BaseModel):
    payments: list[Payment]


class ReadByAlias(BaseModel):
    amount: int = Field(0, validation_alias="amountCents")


@pydantic.dataclasses.dataclass
class AliasedDataclass:
    amount: int = Field(0, alias="amountCents")


class Symmetric(BaseModel):
    model_config = ConfigDict(populate_by_name=True)
    one: int = Field(0, alias="One")
    two: int = Field(0, validation_alias="Two")
    three: int = Field(0, validation_alias=AliasChoices("3", "Three"), serialization_alias="Three")


class Open(BaseModel):
    model_config = ConfigDict(extra="allow")


@dataclass
class Meeting:
    starts: list[datetime]


@pytest.fixture(autouse=True)
def nothing_warned(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(alias_loss, "_warned", set())
    monkeypatch.setattr(entries, "_changed_results", set())


@pytest.mark.parametrize(
    ("kind", "value", "field"),
    [
        (Payment, Payment(amount=5), "Payment.amount"),
        (Order, Order(payments=[Payment(), Payment(amount=5)]), "Payment.amount"),
        (dict[str, Payment], {"a": Payment(amount=5)}, "Payment.amount"),
        (Order | Payment, Payment(amount=5), "Payment.amount"),
        (ReadByAlias, ReadByAlias.model_validate({"amountCents": 5}), "ReadByAlias.amount"),
        (AliasedDataclass, AliasedDataclass(amountCents=5), "AliasedDataclass.amount"),
        (Payment, Payment(), None),
        (Symmetric, Symmetric.model_validate({"One": 1, "Two": 2, "3": 3}), None),
    ],
)
def test_field_that_is_lost_through_its_alias_is_named_once(
    kind: Any, value: Any, field: str | None, caplog: pytest.LogCaptureFixture
) -> None:
    for _ in range(2):
        assert (decode(encode(value), kind) == value) == (field is None)
    assert [message.split()[0] for message in caplog.messages] == ([field] if field else [])


@pytest.mark.parametrize(
    ("kind", "value", "place"),
    [
        (datetime, BERLIN, "when"),
        (datetime, BERLIN.replace(month=1, tzinfo=ZoneInfo("Europe/London")), "when"),
        (Meeting, Meeting([BERLIN.astimezone(UTC), BERLIN]), "when.starts[1]"),
        (dict[datetime, int], {BERLIN: 1}, "a key of the argument when"),
        (datetime, BERLIN.astimezone(ZoneInfo("UTC")), None),
        (datetime, BERLIN.astimezone(timezone(timedelta(hours=1))), None),
        (datetime, BERLIN.replace(tzinfo=None), None),
    ],
)
def test_argument_that_loses_its_time_zone_is_sent_with_one_warning(
    kind: Any, value: Any, place: str | None, caplog: pytest.LogCaptureFixture
) -> None:
    def remind(when: Any) -> None: ...

    remind.__annotations__["when"] = kind
    task = TaskFunction(remind, "remind", None)
    for _ in range(2):
        assert task.call([value], {}).args[0] is value
    assert [f"{place} would arrive without its time zone Europe/" in text for text in caplog.messages] == (
        [True] if place else []
    )


@pytest.mark.parametrize("store", ["step", "result", "cached"])
@pytest.mark.parametrize(
    ("value", "change"),
    [
        (Payment(amount=5), "the result.amount would arrive with another value"),
        (Open.model_validate({"at": BERLIN}), "the result.at would arrive as str instead of datetime"),
        (Meeting([BERLIN]), "the result.starts[0] would arrive without its time zone"),
    ],
)
def test_result_that_changes_is_reported_once_wherever_it_is_stored(
    sp: Simpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture, *, store: str, value: Any, change: str
) -> None:
    def compute(number: int) -> Any:
        return value

    def with_step(number: int) -> None:
        current_job().step(f"step {number}", compute, number)

    compute.__annotations__["return"] = type(value)
    topic = sp.topic(name())
    task, cached = (
        sp.task(topic)(with_step if store == "step" else compute),
        sp.cached(name() + ":{number}", ttl=60)(compute),
    )
    for number in range(2):
        if store == "cached":
            cached(number)
        else:
            task.enqueue(number)
            run(sp._workers[0], Attempt(topic.consume()[0], "worker"))
    assert caplog.text.count(change) == 1
