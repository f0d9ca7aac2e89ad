"""A task gets the arguments that its caller gave, or the caller gets an error."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any

import pytest
from pydantic import BaseModel, Field, SecretStr, field_serializer
from simpul import Simpul
from simpul.common.payload import decode, encode
from simpul.common.payload.values import json_of
from simpul.tasks.functions import TaskFunction

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date as Day


class Login(BaseModel):
    password: SecretStr | None = None
    port: int = Field(22, serialization_alias="Port")
    notes: object = None
    cache: int = Field(0, exclude=True)


class OpenLogin(Login):
    @field_serializer("password")
    def reveal(self, password: SecretStr) -> str:
        return password.get_secret_value()


@dataclass
class Site:
    logins: dict[str, list[Login]]


@pytest.fixture
def upload():
    def upload(site: Site | None = None, *logins: Login, own: OpenLogin | None = None, days: Sequence[Day] = ()): ...

    with Simpul("http://127.0.0.1:1") as sp:
        yield sp.task("uploads")(upload)


@pytest.mark.parametrize(
    ("args", "kwargs", "problem"),
    [
        ([None, Login(password="x")], {}, r"logins\[0\]\.password is a secret"),
        ([Site({"a": [Login(), Login(password="x")]})], {}, r"site\.logins\['a'\]\[1\]\.password is a secret"),
        ([None, Login(port=2222)], {}, r"logins: Login\.port would lose its value.* alias"),
        (
            [],
            {"days": [date(2031, 5, 1)]},
            r"days\[0\] would arrive as str instead of date.*Sequence\[Day\].*TYPE_CHECKING",
        ),
    ],
)
def test_an_argument_that_would_arrive_changed_is_refused(upload, args, kwargs, problem) -> None:
    with pytest.raises(TypeError, match=problem):
        upload.call(*args, **kwargs)


def test_revealed_or_deliberately_excluded_model_fields_are_accepted(upload) -> None:
    upload.call(None, Login(port=22, cache=1, notes=(1, 2)), own=OpenLogin(password="x"), days=("mon",))


@dataclass
class Payment:
    amount: int


@dataclass
class Refund(Payment):
    reason: str


@dataclass(eq=False)
class Basket:
    payments: list[Payment]


class Picky(BaseModel):
    id: int

    def __eq__(self, other) -> bool:
        return self.id == other.id

    __hash__ = None


def task_for(annotation: Any) -> TaskFunction:
    def pay(value): ...

    pay.__annotations__ = {"value": annotation}
    return TaskFunction(pay, "pay", None)


@pytest.mark.parametrize(
    ("annotation", "value", "change"),
    [
        (Payment, Refund(5, "hunter2"), " would arrive as Payment instead of Refund"),
        (Basket, Basket([Payment(1), Refund(5, "")]), ".payments[1] would arrive as Payment instead of Refund"),
        (Login, OpenLogin(password="hunter2"), " would arrive as Login instead of"),
        (dict[str, Any], {"day": date(2031, 5, 1)}, "['day'] would arrive as str instead of date"),
        (list, [b"hunter2"], "[0] would arrive as str instead of bytes"),
        (object, Picky(id=1), " would arrive as dict instead of Picky"),
    ],
)
def test_changed_argument_is_refused_without_quoting_it_except_in_a_job(annotation, value, change) -> None:
    task = task_for(annotation)
    with pytest.raises(TypeError) as refused:
        task.call([value], {})
    assert str(refused.value).startswith(f"pay(): value{change}")
    assert "hunter2" not in str(refused.value)
    assert decode(json_of(task.call([value], {}, is_in_job=True)))["args"] == [decode(encode(value))]


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (Payment, Payment(5)),
        (Basket, Basket([Payment(1)])),
        (dict[int, date], {7: date(2031, 5, 1)}),
        (float, 1),
        (tuple[int, ...], (1, 2)),
        (Login, Login(cache=1)),
        (Any, {"a": [1, None, 0.1]}),
        (object, (1, (2, 3))),
        (list[date], (date(2031, 5, 1),)),
        (Payment, {"amount": 5}),
        (date, "2031-05-01"),
    ],
)
def test_equal_copy_and_plain_json_and_tuples_are_accepted(annotation, value) -> None:
    call = task_for(annotation).call([], {"value": value})
    assert decode(json_of(call))["kwargs"] == {"value": decode(encode(value))}
