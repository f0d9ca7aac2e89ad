"""The message about a value that does not fit its type names the field and the reason, and not the input."""

import copy
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from typing import Annotated, Any, Literal
from uuid import UUID

import pytest
from pydantic import BaseModel, Field, HttpUrl, SecretStr, ValidationError, create_model, field_validator
from pydantic_core import PydanticCustomError
from simpul import JobFailed, Simpul, current_job
from simpul.common.exceptions.error_chain import error_chain
from simpul.common.payload import decode, encode

from tests.harness.support import DEADLINE_S

SECRET = "hunter2"
OLD_LOGIN: Any = {"password": SECRET}


class Login(BaseModel):
    password: SecretStr
    region: str


class Token(BaseModel):
    token: SecretStr


@dataclass
class Account:
    login: Login


@dataclass
class Server:
    region: Literal["eu", "us"]


class Checked(BaseModel):
    short: SecretStr = Field(min_length=20)
    address: HttpUrl
    numbers: list[int]
    weak: SecretStr
    leaked: SecretStr

    @field_validator("weak")
    @classmethod
    def refuse_weak(cls, _: SecretStr) -> SecretStr:
        raise ValueError("is too weak")

    @field_validator("leaked")
    @classmethod
    def refuse_leaked(cls, _: SecretStr) -> SecretStr:
        raise PydanticCustomError("leaked", "was in {count} leaks", {"count": 3})


def text_of_chain(error: BaseException) -> str:
    """Includes suppressed contexts, which some error trackers show."""
    return "\n".join(f"{linked} {linked!r} {vars(linked)}" for linked in error_chain(error))


def assert_hides_input(text: str) -> None:
    assert "region" in text
    assert "Field required" in text
    assert SECRET not in text


def log_in(login: Login) -> None:
    raise AssertionError("the argument does not fit")


def old_login() -> Login:
    return OLD_LOGIN


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Login, OLD_LOGIN),
        (list[Login], [OLD_LOGIN]),
        (Login | None, OLD_LOGIN),
        (Login | Token, OLD_LOGIN),
        (Account, {"login": OLD_LOGIN}),
    ],
)
def test_validation_error_hides_input_wherever_the_model_is(kind: Any, value: Any) -> None:
    with pytest.raises(ValueError, match="region") as raised:
        decode(encode(value), kind)
    assert_hides_input(text_of_chain(raised.value))
    assert_hides_input(str(copy.copy(raised.value)))


@pytest.mark.parametrize("value", [SECRET, f"it's {SECRET}", f"'\" - at `$.{SECRET}`"])
def test_invalid_enum_value_is_not_quoted(value: str) -> None:
    with pytest.raises(ValueError, match=r"^Invalid enum value - at `\$.region`$"):
        decode(encode({"region": value}), Server)


def test_validation_error_keeps_its_class_and_details() -> None:
    raw = encode(dict.fromkeys(Checked.model_fields, SECRET))
    with pytest.raises(ValidationError) as original:
        Checked.model_validate_json(raw)
    with pytest.raises(ValidationError) as raised:
        decode(raw, Checked)
    assert (raised.value.title, raised.value.json()) == (original.value.title, original.value.json())
    assert SECRET not in text_of_chain(raised.value)


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Annotated[Decimal, Field(gt=Decimal("10.50"))], "1"),
        (Annotated[Decimal, Field(max_digits=1)], "123"),
        (Annotated[date, Field(gt=date(2030, 1, 1))], "2020-01-01"),
        (Annotated[timedelta, Field(le=timedelta(seconds=1))], 5),
        (Annotated[set[int], Field(max_length=1)], [1, 2, 3]),
        (Annotated[str, Field(pattern="^a{2}$")], "b"),
        (dict[int, UUID], {"a": "b"}),
        (Literal["a", 1] | Login, []),
    ],
)
def test_validation_error_keeps_the_type_place_and_context_of_a_constraint(kind: Any, value: Any) -> None:
    model, raw = create_model("Constrained", field=(kind, ...)), encode({"field": value})
    with pytest.raises(ValidationError) as original:
        model.model_validate_json(raw)
    with pytest.raises(ValidationError) as raised:
        decode(raw, model)
    # Pydantic writes the limit 10.50 as 10.5 in a rebuilt error, as it does in an unpickled one.
    expected = [{**details, "msg": details["msg"].replace("10.50", "10.5")} for details in original.value.errors()]
    assert raised.value.errors() == expected
    assert copy.copy(raised.value).errors() == expected


def test_validation_error_keeps_the_cause_that_its_model_asks_for() -> None:
    class WithCause(Checked, validation_error_cause=True):
        pass

    with pytest.raises(ValidationError) as raised:
        decode(encode({"weak": SECRET}), WithCause)
    assert "is too weak" in repr(raised.value.__cause__)
    assert SECRET not in text_of_chain(raised.value)


@pytest.mark.parametrize("place", ["argument", "step", "child", "result"])
def test_job_failure_and_log_hide_input(
    sp: Simpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture, place: str
) -> None:
    topic = sp.topic(name(), max_deliveries=1)
    child = sp.task(name(), keep=600)(old_login)
    functions = {
        "argument": log_in,
        "step": lambda _: current_job().step("fetch", old_login),
        "child": lambda _: current_job().children("fetch", [child.call()]),
        "result": lambda _: child.enqueue().result(DEADLINE_S),
    }
    sp.task(topic, name=place)(functions[place])
    job = sp.enqueue(topic, place, [OLD_LOGIN], keep=600)
    with sp.running_workers(), pytest.raises(JobFailed) as raised:
        job.result(DEADLINE_S)
    assert_hides_input(text_of_chain(raised.value))
    assert_hides_input(caplog.text)


def test_log_of_typed_topic_worker_hides_input(
    sp: Simpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture
) -> None:
    topic = sp.topic(name(), type=Login, max_deliveries=1)
    topic.worker()(lambda message: message.data)
    sp.topic(topic.name).publish(OLD_LOGIN)
    sp.run_workers(burst=True)
    assert_hides_input(caplog.text)


def test_refusal_of_enqueue_hides_input(sp: Simpul, name: Callable[[], str]) -> None:
    with pytest.raises(TypeError) as raised:
        sp.task(name())(log_in).enqueue(OLD_LOGIN)
    assert_hides_input(text_of_chain(raised.value))


def test_warning_of_cached_hides_input(sp: Simpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture) -> None:
    cached_login = sp.cached(ttl=600, key=name())(old_login)
    for _ in range(2):
        cached_login()
    assert_hides_input(caplog.text)
