"""A result that its Pydantic serializer changes is not cached."""

from collections import deque
from collections.abc import Callable, Sequence
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Annotated, Any, Literal
from zoneinfo import ZoneInfo

import pydantic
import pytest

MOMENT = datetime(2031, 5, 1, 12, 30, 15, 1999, tzinfo=ZoneInfo("Europe/Berlin"))


def model_with(kind: Any, value: Any, serialize: Callable[[Any], Any]) -> pydantic.BaseModel:
    class Model(pydantic.BaseModel):
        field: kind = value
        labels: set[int] = {0, 8, 16, 24}

        @pydantic.field_serializer("field")
        def write_field(self, value):
            return serialize(value)

        @pydantic.computed_field
        def text(self) -> str:
            return str(self.field)

    return Model()


def returning(kind: Any, value: Any) -> Callable[[], Any]:
    def compute() -> kind:
        return value

    return compute


def cents(price: Any) -> int:
    return round(price * 100)


CHANGED = {
    "cents": (Decimal, Decimal("19.99"), cents),
    "cents of an int in a float field": (float, 1999, cents),
    "cents in a set": (set[float], {19.99}, lambda prices: set(map(cents, prices))),
    "cents in a tuple": (Sequence[float], (19.99,), lambda prices: list(map(cents, prices))),
    "cents in a deque": (deque[float], deque([19.99]), lambda prices: list(map(cents, prices))),
    "masked in a set of pairs": (set[tuple[str, float]], {("token", 1.5)}, lambda _: {("***", 1.5)}),
    "milliseconds": (timedelta, timedelta(seconds=2), lambda time: time.total_seconds() * 1000),
    "path with a prefix": (Path, Path("1999.png"), lambda path: f"media/{path}"),
    "keys with a prefix": (dict[str, int], {"a": 1}, lambda counts: {f"x-{key}": 1 for key in counts}),
    "masked": (str, "token-1999", lambda _: "***"),
    "hidden": (str | None, "token-1999", lambda _: None),
    "flag": (bool, True, lambda _: False),
    "time zone dropped": (datetime, MOMENT, lambda at: at.replace(tzinfo=None)),
    "time zone added": (datetime, MOMENT.replace(tzinfo=None), lambda at: at.replace(tzinfo=UTC)),
    "time zone replaced": (datetime, MOMENT, lambda at: at.replace(tzinfo=UTC)),
    "rounded float": (float, 19.991, partial(round, ndigits=2)),
    "rounded float to int": (int | float, 19.99, round),
    "rounded decimal": (Decimal, Decimal("19.991"), "{:.2f}".format),
    "rounded set": (set[float], {19.99, 19.98}, lambda prices: set(map(round, prices))),
    "rounded tuple": (Sequence[float], (19.99,), lambda prices: list(map(round, prices))),
    "rounded deque": (deque[float], deque([19.99]), lambda prices: list(map(round, prices))),
    "rounded set of pairs": (set[tuple[str, float]], {("pen", 19.99)}, lambda pairs: {(n, round(p)) for n, p in pairs}),
    "rounded keys": (dict[float, int], {19.99: 1}, lambda counts: {round(key): 1 for key in counts}),
    "rounded datetime": (datetime, MOMENT, lambda at: at.isoformat(timespec="seconds")),
    "rounded timedelta": (timedelta, timedelta(seconds=19.99), lambda time: time.seconds),
}


@pytest.mark.parametrize("case", CHANGED)
def test_result_with_a_changed_field_is_not_cached_and_the_log_omits_its_value(sp, name, caplog, case) -> None:
    key, model = name(), model_with(*CHANGED[case])
    compute = sp.cached(key, ttl=600)(returning(type(model), model))
    assert compute() is compute() is model
    (line,) = caplog.messages
    assert "is not cached" in line
    assert "the result.field" in line
    assert "99" not in line


class Product(pydantic.BaseModel):
    price: Annotated[float, pydantic.PlainSerializer(cents)] = 19.99


class Book(Product):
    pages: int = 1


class Page(pydantic.BaseModel):
    following: "Page | None" = None
    kind: Literal["products"] = "products"
    products: list[Product]


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Product, Book()),
        (Sequence[Product], (Product(),)),
        (list[Product], [Product(price=0), Product()]),
        (Sequence[Product | None], (None, Product())),
        (Sequence[list[Product]], ([Product()],)),
        (Sequence[dict[str, Product]], ({"pen": Product()},)),
        (dict[str, Product], {1: Product()}),
        (tuple[int, Product], [1, Product()]),
        (Page, {"products": [Product()], "unknown": 1}),
    ],
)
def test_changed_field_is_found_in_a_subclass_or_collection(sp, name, caplog, kind, value) -> None:
    compute = sp.cached(name(), ttl=600)(returning(kind, value))
    assert compute() is compute()
    assert "is not cached" in caplog.text


def test_serializer_that_a_validator_reverses_is_cached_without_a_warning(sp, name, caplog) -> None:
    from_cents = pydantic.AfterValidator(lambda price, info: price / 100 if info.mode == "json" else price)
    model = model_with(Annotated[Decimal, from_cents], Decimal("19.99"), cents)
    compute = sp.cached(name(), ttl=600)(returning(type(model), model))
    assert compute() is not compute()
    assert (compute().field, caplog.messages) == (model.field, [])
