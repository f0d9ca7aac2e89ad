"""The error that a replay raises lets a handler take the same branch, and its stored copy has no secrets."""

import json
import subprocess
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum
from typing import Any, NoReturn

import httpx2
import msgspec
import pydantic
import pytest
from simpul import Retry
from simpul.errors import MessageUnknown
from simpul.steps.failures.error_copies import ErrorCopy, copy_of
from simpul.steps.failures.replayed_errors import rebuilt

SECRET = "hunter-4242"


class LostField(BaseException):
    pass


def _refuse(path: str) -> NoReturn:
    raise LostField(path)


def replayed(error: Exception) -> Any:
    stored = msgspec.json.encode(copy_of(error))
    assert SECRET.encode() not in stored
    assert len(stored) < 20_000
    return rebuilt(msgspec.json.decode(stored, type=ErrorCopy), _refuse)


class Reason(Enum):
    EXPIRED = 1


@dataclass(frozen=True)
class Declined(Exception):
    reason: Reason
    amount: Decimal
    items: tuple[str, ...]

    def __str__(self) -> str:
        return f"declined: {self.reason.name}"


class ProviderError(Exception):
    def __new__(cls, **fields: Any) -> "ProviderError":
        return super().__new__(cls, *fields.values())

    def __init__(self, **fields: Any) -> None:
        vars(self).update(fields)

    def __str__(self) -> str:
        return "the provider has refused"


@pytest.mark.parametrize(
    ("error", "fields"),
    [
        (KeyError("sku"), ["args"]),
        (ValueError(), ["args"]),
        (FileNotFoundError(2, "No such file", "/tmp/a"), ["errno", "strerror", "filename"]),
        (ConnectionResetError(104, "reset"), ["errno"]),
        (subprocess.CalledProcessError(3, ["ffmpeg", "-i"]), ["returncode", "cmd"]),
        (json.JSONDecodeError("Expecting value", SECRET, 4), ["pos", "msg"]),
        (Declined(Reason.EXPIRED, Decimal("9.90"), ("tea",)), ["reason", "amount", "items"]),
        (ProviderError(provider="stripe", retry_after=1.5), ["provider", "retry_after"]),
        (Retry(3, "later", count_attempt=False), ["delay", "count_attempt"]),
        (MessageUnknown("No job.", "Enqueue it.", {"id": "order-7"}), ["id", "code", "detail"]),
    ],
    ids=lambda value: type(value).__name__,
)
def test_replayed_error_has_its_class_text_and_fields(error: Exception, fields: list[str]) -> None:
    copy = replayed(error)
    assert (type(copy), str(copy)) == (type(error), str(error))
    assert [getattr(copy, name) for name in fields] == [getattr(error, name) for name in fields]


@pytest.mark.parametrize(
    ("fields", "use"),
    [
        ({"api_key": SECRET}, lambda error: f"{error.api_key}"),
        ({"url": f"https://ada:{SECRET}@db"}, lambda error: error.url.startswith("https")),
        ({"filename": f"https://a.test/?key={SECRET}"}, lambda error: error.filename == ""),
        ({"sent": f"Bearer {SECRET}"}, lambda error: len(error.sent)),
        ({"headers": {"Authorization": SECRET}}, lambda error: error.headers["Authorization"] == ""),
        ({"settings": {"stripe": SECRET}}, lambda error: bool(error.settings["stripe"])),
        ({"tokens": [SECRET]}, lambda error: list(error.tokens)),
        ({"auth": {"code": SECRET}}, lambda error: error.auth["code"]),
    ],
)
def test_secret_is_not_stored_and_its_use_is_refused(fields: dict[str, Any], use: Any) -> None:
    copy = replayed(ProviderError(**fields))
    assert SECRET not in repr(copy) + repr(vars(copy))
    with pytest.raises(LostField, match=f"error.{next(iter(fields))}"):
        use(copy)


def test_http_error_keeps_its_status_and_retry_after_without_its_request() -> None:
    request = httpx2.Request("POST", f"https://pay.test/?key={SECRET}", headers={"Authorization": SECRET})
    response = httpx2.Response(429, headers={"Retry-After": "7", "Set-Cookie": SECRET}, text=SECRET, request=request)
    copy = replayed(httpx2.HTTPStatusError("too many requests", request=request, response=response))
    assert type(copy) is httpx2.HTTPStatusError
    assert (copy.response.status_code, copy.response.headers.get("Retry-After")) == (429, "7")
    with pytest.raises(LostField, match=r"error\.response\.text"):
        _ = copy.response.text


def test_object_that_0_19_0_has_stored_without_its_class_keeps_its_fields() -> None:
    response = {"type": "object", "fields": {"status_code": 404}}
    stored = {"type": "error", "classes": ["builtins:Exception"], "text": "no", "fields": {"response": response}}
    copy: Any = rebuilt(msgspec.convert(stored, ErrorCopy), _refuse)
    assert copy.response.status_code == 404
    with pytest.raises(LostField, match=r"error\.response\.is_error"):
        _ = copy.response.is_error


def test_properties_store_no_secret_and_read_no_body() -> None:
    class ApiError(Exception):
        account = property(lambda _: SECRET)
        limits = property(lambda _: {"left": 0, "owner": SECRET})
        body = property(lambda _: pytest.fail("The handler may still need the stream."))

    replayed(ApiError("refused"))


def test_nested_error_code_is_kept() -> None:
    copy = replayed(ProviderError(response={"Error": {"Code": "NoSuchKey", "Echo": SECRET}}))
    assert copy.response["Error"]["Code"] == "NoSuchKey"


def test_error_whose_text_needs_a_lost_field_keeps_that_text() -> None:
    error = UnicodeDecodeError("utf-8", b"\xff", 0, 1, "invalid start byte")
    copy = replayed(error)
    assert isinstance(copy, UnicodeDecodeError)
    assert (type(copy).__name__, str(copy), copy.reason) == ("UnicodeDecodeError", str(error), error.reason)


def test_validation_error_keeps_its_violations_without_the_input() -> None:
    class Login(pydantic.BaseModel):
        pin: int

    with pytest.raises(pydantic.ValidationError) as raised:
        Login.model_validate({"pin": SECRET})
    copy = replayed(raised.value)
    assert (type(copy), copy.title) == (pydantic.ValidationError, "Login")
    assert [(found["type"], found["loc"]) for found in copy.errors()] == [("int_parsing", ("pin",))]


def test_large_group_keeps_each_class_and_the_causes() -> None:
    last = KeyError("sku")
    last.__cause__ = TimeoutError("slow")
    copy = replayed(ExpectedGroup("failed", [*(ValueError("x" * 5000) for _ in range(500)), last]))
    assert type(copy) is ExpectedGroup
    assert {type(member) for member in copy.exceptions} == {ValueError, KeyError}
    assert isinstance(copy.exceptions[-1].__cause__, TimeoutError)


class ExpectedGroup(ExceptionGroup[Exception]):
    pass


def test_class_that_a_function_defines_matches_the_handler_of_each_call() -> None:
    def define() -> type[Exception]:
        class OutOfStock(Exception):
            pass

        return OutOfStock

    first, second = define(), define()
    assert isinstance(replayed(first("tea")), second)


def test_class_that_is_not_loaded_is_not_imported() -> None:
    copy = rebuilt(ErrorCopy(["antigravity:Crash", "builtins:KeyError", "builtins:Exception"], "down"), _refuse)
    assert (type(copy).__name__, type(copy).__bases__, str(copy)) == ("Crash", (KeyError,), "down")


@pytest.mark.parametrize("name", ["os:system", "subprocess:Popen", "builtins:SystemExit"])
def test_stored_name_of_anything_but_an_error_class_is_not_used(name: str) -> None:
    assert type(rebuilt(ErrorCopy([name], "true"), _refuse)).__bases__ == (Exception,)
