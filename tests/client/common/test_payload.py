"""Values of any type that programs use are read back as what they were."""

import datetime
import json
import math
from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum
from ipaddress import IPv4Address
from pathlib import Path, PureWindowsPath
from typing import Annotated, Any

import msgspec
import pytest
from django.utils.functional import SimpleLazyObject, lazystr
from django.utils.safestring import SafeString
from pydantic import BaseModel, ConfigDict, Field, IPvAnyAddress, PlainSerializer, computed_field, field_serializer
from pydantic.dataclasses import dataclass as checked_dataclass
from simpul.cache.cache_calls import put_request
from simpul.common.payload import decode, encode
from simpul.queue.publish_options import outgoing
from simpul.transport.call import call


class Price(BaseModel):
    cents: int = Field(alias="priceInCents")


class Sale(BaseModel):
    model_config = ConfigDict(strict=True)
    day: datetime.date


@dataclass
class Article:
    name: str
    price: Price
    sale: Sale | None = None


class Box(msgspec.Struct):
    articles: list[Article]


@checked_dataclass
class Stock:
    count: Annotated[int, Field(ge=0)]


@dataclass
class Weight:
    grams: float
    note: str | None = None


class Door(BaseModel):
    address: IPvAnyAddress
    note: str | None


class Mass(BaseModel):
    grams: float


class Free(BaseModel):
    anything: object
    more: dict[Any, Any] = {}


class Constants(Free):
    model_config = ConfigDict(ser_json_inf_nan="constants")


class Texts(BaseModel):
    model_config = ConfigDict(ser_json_inf_nan="strings")
    grams: float
    note: str | None = None


class Joined(BaseModel):
    sizes: dict[str, float]
    note: None = None

    @field_serializer("sizes", when_used="json")
    def join(self, sizes: dict[str, float]) -> str:
        return json.dumps(sizes)


PRICE, SALE = Price(priceInCents=5), Sale(day=datetime.date(2031, 5, 1))
ARTICLE = Article("pen", PRICE, SALE)


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Price, PRICE),
        (Price | None, PRICE),
        (Price | None, None),
        (list[Price], [PRICE]),
        (dict[str, Price], {"pen": PRICE}),
        (tuple[Price, Sale], (PRICE, SALE)),
        (Article, ARTICLE),
        (Box, Box([ARTICLE])),
        (Price | Sale, SALE),
        (dict[str, Price | str], {"pen": PRICE, "hat": "sold"}),
        (Stock, Stock(3)),
        (Annotated[list[Price], {"not": "hashable"}], [PRICE]),
        (datetime.date, SALE.day),
        (dict[str, object], {"a": [1]}),
        (Iterable[Price], [PRICE]),
        (list[Path], [Path("/a b")]),
        (PureWindowsPath | None, PureWindowsPath("C:/a")),
        (Door, Door(address=IPv4Address("10.0.0.1"), note=None)),
    ],
    ids=str,
)
def test_a_value_is_read_back_as_the_type_that_it_had(kind: Any, value: Any) -> None:
    assert decode(encode(value), kind) == value


@pytest.mark.parametrize(
    "kind", [Price, Price | None, list[Price], Article, Box, Price | Sale, Stock, int, complex, Path]
)
def test_value_of_the_wrong_type_raises_value_error(kind: Any) -> None:
    with pytest.raises(ValueError, match=r"."):
        decode(b'{"count":-1}', kind)


@pytest.mark.parametrize(
    ("value", "place"),
    [
        (math.nan, "the value is nan"),
        ({"a": [1.0, -math.inf]}, "a[1] is -inf"),
        ({"a": [None, -math.nan]}, "a[1] is nan"),
        ({"a": [2**70, math.inf]}, "a[1] is inf"),
        (Weight(math.inf), "grams is inf"),
        ([Weight(1), Mass(grams=math.nan)], "Mass.grams is nan"),
        (Mass(grams=math.inf), "Mass.grams is inf"),
        (Free(anything=math.nan), "Free.anything is nan"),
        (Free(anything=1, more={"b": {"c": (None, math.inf)}}), "Free.more.b.c[1] is inf"),
        (Free(anything=1, more={IPv4Address("10.0.0.1"): math.nan}), "Free.more.10.0.0.1 is nan"),
        ({"a": Free(anything=Mass(grams=math.nan))}, "Free.anything.grams is nan"),
        (Constants(anything=math.nan), "Constants.anything is nan"),
    ],
    ids=str,
)
def test_a_number_that_json_does_not_know_is_refused_and_named(value: Any, place: str) -> None:
    with pytest.raises(ValueError, match="NaN and infinity") as refused:
        encode(value)
    assert str(refused.value).startswith(f"{place}: ")


@pytest.mark.parametrize("value", [Texts(grams=math.inf), Texts(grams=1, note="NaN")])
def test_a_model_may_write_such_a_number_as_a_text(value: Texts) -> None:
    assert decode(encode(value), Texts) == value
    assert decode(encode([value]), list[Texts]) == [value]


@pytest.mark.parametrize("number", [1.7e308, 0xCB7FF0, 2**70])
def test_a_finite_number_whose_binary_form_resembles_nan_is_sent(number: float) -> None:
    assert decode(encode([None, number])) == [None, number]


def test_a_model_writes_a_part_in_a_form_of_its_own() -> None:
    assert encode(Joined(sizes={"a": math.inf})) == b'{"sizes":"{\\"a\\": Infinity}","note":null}'


def test_a_model_with_keys_of_any_type_and_a_none_is_sent() -> None:
    assert encode(Free(anything=None, more={IPv4Address("10.0.0.1"): SALE.day})) == (
        b'{"anything":null,"more":{"10.0.0.1":"2031-05-01"}}'
    )


def test_subclasses_of_texts_and_numbers_are_sent_as_those() -> None:
    class Cents(int):
        def __int__(self) -> int:
            return 0

    class Share(float): ...

    safe = SafeString("<b>")
    assert decode(encode([safe, {safe: Cents(5)}, Share(0.5), None])) == ["<b>", {"<b>": 5}, 0.5, None]
    with pytest.raises(ValueError, match=r"\[0\] is nan"):
        encode([Share("nan")])
    assert json.loads(call(put_request(safe, safe, tags=[safe])).body)["tags"] == ["<b>"]
    outgoing("mails", safe, id=safe, key=safe, headers={safe: safe})


def test_lazy_texts_of_django_are_sent_as_their_text() -> None:
    text = lazystr("hi")  # as gettext_lazy, which needs settings
    assert decode(encode(text)) == "hi"
    assert decode(encode([{text: text}, lazystr(SafeString("<b>")), None])) == [{"hi": "hi"}, "<b>", None]
    outgoing("mails", text, headers={"subject": text})


def test_nan_that_a_model_computes_or_that_a_lazy_proxy_hides_is_refused() -> None:
    class Ratio(BaseModel):
        count: int

        @computed_field
        def mean(self) -> float:
            return math.nan

    class Scaled(BaseModel):
        count: Annotated[int, PlainSerializer(lambda _: math.inf)]

    class Limit(Enum):
        NONE = math.inf

    for value in (Ratio(count=0), Scaled(count=0), Limit.NONE, SimpleLazyObject(lambda: Mass(grams=math.nan))):
        with pytest.raises(ValueError, match="NaN and infinity"):
            encode({"rows": [value]})
