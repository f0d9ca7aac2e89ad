"""A decorator with `functools.wraps` hides how it treats the arguments of a task."""

from collections.abc import Callable
from datetime import date
from functools import wraps
from typing import Any

import msgspec
import pytest
import wrapt
from simpul.tasks.functions import TaskFunction, _decode_call

Function = Callable[..., Any]


def with_tenant(function: Function) -> Function:
    @wraps(function)
    def wrapper(*args: Any, **kwargs: Any) -> Any:
        return kwargs.get("tenant"), function(*args, **kwargs)

    return wrapper


def with_named_tenant(function: Function) -> Function:
    return wraps(function)(lambda *args, tenant=None: (tenant, function(*args)))


class WithTenant:
    def __init__(self, function: Function) -> None:
        wraps(function)(self)
        self.function = function

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        return kwargs.get("tenant"), self.function(*args, **kwargs)


@wrapt.decorator
def with_wrapt(wrapped: Function, _instance: Any, args: Any, kwargs: Any) -> Any:
    return kwargs.get("tenant"), wrapped(*args, **kwargs)


def with_subscript(function: Function, key: str = "tenant") -> Function:
    return wraps(function)(lambda *args, **kwargs: (kwargs[key] if kwargs else None, function(*args, **kwargs)))


def forwarding(function: Function) -> Function:
    return wraps(function)(lambda *args, **kwargs: function(*args, **kwargs))  # noqa: PLW0108


def with_session(function: Function) -> Function:
    return wraps(function)(lambda *args, **kwargs: function("session", *args, **kwargs))


def bill(order: int, tenant: str = "default") -> str:
    return tenant


def bill_by_keyword(order: int, *, tenant: str = "default") -> str:
    return tenant


def enqueue_and_run(function: Function) -> Any:
    task = TaskFunction(function, "bill", None)
    args, kwargs = task.arguments(_decode_call(msgspec.json.encode(task.call([7], {"tenant": "acme"}))))
    return function(*args, **kwargs)


@pytest.mark.parametrize("decorator", [with_tenant, with_named_tenant, WithTenant, with_wrapt, with_subscript])
def test_decorator_that_reads_a_keyword_gets_it_as_in_a_direct_call(decorator: Function) -> None:
    function = forwarding(decorator(bill))
    assert enqueue_and_run(function) == function(7, tenant="acme")


def test_decorator_that_reads_one_keyword_gets_the_other_arguments_as_they_were_given() -> None:
    def send(order: int, day: date, tenant: str, *, copies: int) -> tuple[object, ...]:
        return order, day, tenant, copies

    task = TaskFunction(with_tenant(send), "send", None)
    keywords = {"tenant": "acme", "day": date(2027, 1, 8), "copies": 2}
    args, kwargs = task.arguments(_decode_call(msgspec.json.encode(task.call([7], keywords))))
    assert (args, kwargs) == ((7,), keywords)


@pytest.mark.parametrize(
    ("function", "result"),
    [
        (bill, "acme"),
        (forwarding(bill), "acme"),
        (wraps(bill)(lambda *args: args[1]), "acme"),
        (with_subscript(bill, "other"), (None, "acme")),
        (wraps(bill)(lambda *args, **kwargs: kwargs.get("tenant") or args[1]), "acme"),
        (with_tenant(bill_by_keyword), ("acme", "acme")),
        (wraps(bill)(lambda order, tenant, **kwargs: (tenant, kwargs)), ("acme", {})),
    ],
)
def test_other_decorators_get_keywords_by_position(function: Function, result: Any) -> None:
    assert enqueue_and_run(function) == result


def test_error_for_an_argument_that_a_decorator_supplies_names_the_decorator() -> None:
    advice = "missing a required argument.*decorator with_session.*plain function"
    with pytest.raises(TypeError, match=advice):
        TaskFunction(with_session(lambda session, order: None), "bill", None).call([7], {})
    with pytest.raises(TypeError, match=advice):
        TaskFunction(with_session(lambda session: None), "bill", None, {"every": 60})
