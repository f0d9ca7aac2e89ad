"""Each kind of annotation in each place that encodes or decodes, with and without Pydantic."""

import sys
import typing
import warnings
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from decimal import Decimal
from enum import Enum
from pathlib import Path
from typing import Annotated, Any, Generic, Literal, NamedTuple, NewType, NotRequired, TypedDict, TypeVar
from uuid import UUID
from zoneinfo import ZoneInfo

import msgspec
import pydantic
import pytest
from simpul import current_job
from simpul.common import payload

from tests.client.either_client import done, for_client, run_next_job
from tests.client.own_node import nodes, urls  # noqa: F401

pytestmark = pytest.mark.slow
Item = TypeVar("Item")
DAY, ID = date(2031, 5, 1), UUID(int=7)


@dataclass
class Card:
    amount: int


@dataclass
class Transfer:
    amount: int
    due: date


@dataclass
class Refund:
    amount: int


@dataclass
class Order:
    payment: Card | Transfer
    parts: "list[Order]" = field(default_factory=list)


@dataclass
class Page(Generic[Item]):
    items: list[Item]


class Pair(NamedTuple):
    payment: Card | Transfer
    day: date


class Row(TypedDict):
    id: UUID | str
    day: NotRequired[date]


class Cash(msgspec.Struct, rename="camel"):
    till_id: UUID | str


class Cheque(msgspec.Struct):
    bank: str


class Color(Enum):
    RED = "red"


class Model(pydantic.BaseModel):
    day: date


class Login(pydantic.BaseModel):
    password: pydantic.SecretStr


class Vector:
    """Like an array of NumPy, it is not equal to its copy."""

    def __init__(self, items):
        self.items = items


class Embedding(pydantic.BaseModel, arbitrary_types_allowed=True):
    vector: Annotated[Vector, pydantic.BeforeValidator(Vector), pydantic.PlainSerializer(lambda vector: vector.items)]


Rounded = Annotated[float, pydantic.PlainSerializer(round)]


class Price(pydantic.BaseModel):
    amount: float
    discounts: list[float] = []

    @pydantic.field_serializer("amount", "discounts")
    def rounded(self, value):
        return [round(item, 2) for item in value] if isinstance(value, list) else round(value, 2)


class CheckedPrice(Price):
    amount: Annotated[float, pydantic.AfterValidator(abs)]


class TaxedPrice(Price):
    @pydantic.field_validator("amount")
    @classmethod
    def with_tax(cls, amount):
        return amount * 1.2


class PriceTaxedAfterInit(Price):
    def model_post_init(self, _context):
        self.amount *= 1.2


class PriceTaxedInInit(Price):
    def __init__(self, amount, **others):
        super().__init__(amount=amount * 1.2, **others)


@pydantic.dataclasses.dataclass
class TaxedRecord:
    amount: Rounded

    def __post_init__(self):
        self.amount *= 2


with warnings.catch_warnings(action="ignore", category=DeprecationWarning):  # the forms of Pydantic 1

    class PriceWithOldValidator(Price):
        @pydantic.validator("amount")
        @classmethod
        def with_tax(cls, amount):
            return amount * 1.2

    class PriceWithRootValidator(Price):
        @pydantic.root_validator(skip_on_failure=True)
        @classmethod
        def with_tax(cls, values):
            return values | {"amount": values["amount"] * 1.2}

    class Reading(pydantic.BaseModel, json_encoders={float: round}):
        values: list[float] = []
        unit: Annotated[str, pydantic.StringConstraints(to_upper=True)] = "m"  # a default is not converted


class Cents(pydantic.BaseModel):
    amount: Annotated[int, pydantic.PlainSerializer(lambda amount: amount * 100)] = 0
    rates: set[Rounded] | None = None
    doubled: Annotated[int, pydantic.AfterValidator(lambda number: number * 2)] = 0


class Account(pydantic.BaseModel):
    name: str
    password: pydantic.SecretStr | None = None
    avatar: bytes | str = b""

    @pydantic.model_serializer(mode="wrap")
    def with_upper_name(self, serialize):
        return serialize(self) | {"name": self.name.upper()}


class Report(pydantic.BaseModel):
    id: int | str
    counts: dict = {}
    by_id: dict[int | str, int] = {}


@dataclass
class Summary:
    id: int | str
    counts: dict


TRANSFER = Transfer(5, DAY)
KEPT = [
    (None, {"a": [1]}),
    (dict[int, str], {1: "a"}),
    (tuple[int, date], (1, DAY)),
    (set[Color], {Color.RED}),
    (NewType("UserId", UUID), ID),
    (Card | None, Card(5)),
    (Page[date], Page([DAY])),
    (Card | Transfer, Card(5)),
    (Card | Transfer | None, TRANSFER),
    (UUID | str, ID),
    (UUID | str, "ada"),
    (Color | str, "blue"),
    (date | datetime, datetime(2031, 5, 1, 12)),
    (Decimal | Literal["free"], Decimal("1.10")),
    (Path | int, Path("a")),
    (list[int] | list[date], [DAY]),
    (Sequence[Card | Transfer], [Card(5), TRANSFER]),
    (dict[int, tuple[Card | Transfer, ...]], {1: (TRANSFER,)}),
    (Annotated[Card | Transfer, {"doc": "unhashable"}], TRANSFER),
    (Order, Order(Card(5), [Order(TRANSFER)])),
    (Page[Card | Transfer], Page([TRANSFER])),
    (Pair, Pair(TRANSFER, DAY)),
    (Row, {"id": ID, "day": DAY}),
    (NewType("Reference", Order), Order(TRANSFER)),
    (Cheque | Cash, Cash(ID)),
]
if sys.version_info >= (3, 12):
    KEPT.append((typing.TypeAliasType("Result", Card | Item, type_params=(Item,))[Transfer], TRANSFER))
KEPT_WITH_PYDANTIC = [(kind, Model(day=DAY)) for kind in (Model, Card | Model, Cheque | Model)]
CHANGED_KEYS = [(None, {1: "a"}), (Any, [(0, {1: "a"})]), (dict, {1: "a"})]
CHANGED = [
    (None, DAY),
    (None, (1, 2)),
    (Card, TRANSFER),
    (Card | Refund, Refund(5)),
    (UUID | str, str(ID)),
    (Counter[int], Counter([1])),
    (int, "no number"),
]


def returning(client, name, kind, value):
    scope = {"value": value}
    exec(compile("def compute(): return value", name(), "exec"), scope)  # noqa: S102 - warnings are per function
    scope["compute"].__qualname__ = name()
    scope["compute"].__annotations__ = {} if kind is None else {"return": kind}
    return for_client(client, scope["compute"])


async def cached(client, name, kind, value):
    function = client.cached(name(), ttl=600)(returning(client, name, kind, value))
    return [await done(function()) for _ in range(3)]


async def get_or_put(client, name, kind, value):
    key, make = name(), returning(client, name, kind, value)
    return [await done(client.get_or_put(key, make, type=kind)) for _ in range(2)]


async def cache_reads(client, name, kind, value):
    await done(client.put(key := name(), value))
    return [
        await done(client.get(key, type=kind)),
        (await done(client.get_many([key], type=kind)))[key],
        (await done(client.entry(key, type=kind))).value,
        (await done(client.changes({key: 0}, type=kind)))[key].value,
    ]


async def listings(topic):
    return [
        await done(topic.peek()),
        sorted(found.message for found in await done(topic.search("id-"))),
        [(await done(topic.find(message.id))).message for message in await done(topic.peek())],
        sorted(await done(topic.schedules())),
        await done(topic.consume(10)),
    ]


async def topic_with(client, name, kind, values):
    topic = client.topic(name(), type=kind)
    for number, value in enumerate(values):
        await done(topic.publish(value, id=f"id-{number}"))
        await done(topic.schedule(f"id-{number}", value, every=3600, paused=True))
    return topic


async def messages(client, name, kind, value):
    return [message.data for (message,) in await listings(await topic_with(client, name, kind, [value]))]


async def argument(client, name, kind, value):
    def receive(given):
        arrived.append(given)

    arrived, receive.__annotations__ = [], {} if kind is None else {"given": kind}
    await done(client.task(name())(for_client(client, receive)).enqueue(value))
    await run_next_job(client)
    return arrived


async def result(client, name, kind, value):
    job = await done(client.task(name(), keep=600)(returning(client, name, kind, value)).enqueue())
    await run_next_job(client)
    return [await done(job.result(wait=0))]


async def step(client, name, kind, value):
    def blocking():
        arrived.append(current_job().step("only", compute))

    async def awaiting():
        arrived.append(await current_job().astep("only", compute))

    arrived, compute = [], returning(client, name, kind, value)
    await done(client.task(name())(awaiting if hasattr(client, "__aenter__") else blocking).enqueue())
    await run_next_job(client)
    return arrived


@pytest.fixture(params=["with-pydantic", "without-pydantic"])
def kept(request, monkeypatch):
    payload._decoder.cache_clear()
    if request.param == "without-pydantic":
        monkeypatch.delitem(sys.modules, "pydantic")
    yield KEPT + (KEPT_WITH_PYDANTIC if "pydantic" in sys.modules else [])
    payload._decoder.cache_clear()


@pytest.mark.parametrize("place", [cached, get_or_put, argument, result, step, cache_reads, messages])
async def test_value_arrives_equal_without_a_warning(client, name, kept, *, place, caplog, subtests):
    for kind, value in kept:
        with subtests.test(str(kind)):
            caplog.clear()
            arrived = await place(client, name, kind, value)
            assert ({repr(copy) for copy in arrived}, caplog.messages) == ({repr(value)}, [])


@pytest.mark.usefixtures("kept")
@pytest.mark.parametrize("place", [get_or_put, argument])
async def test_value_that_would_arrive_changed_is_refused(client, name, place, subtests):
    for kind, value in [*CHANGED_KEYS, (None, DAY), (Card, TRANSFER)]:
        with subtests.test(str(kind)), pytest.raises(TypeError, match=r"would arrive|does not fit"):
            await place(client, name, kind, value)


MISREAD = [
    (bytes | str, "abcd"),
    (str | bytes, b"abcd"),
    (None, b"abcd"),
    (UUID | str, str(ID)),
    (str | UUID, ID),
    (date | str | None, "2031-05-01"),
    (Decimal | str, "1.10"),
    (Color | str, "red"),
    (list[int] | tuple[int, ...], (1, 2)),
    (dict[str, list[bytes | str]], {"a": ["abcd", b"abcd"]}),
    (dict[int | str, int], {1: 1, "2": 2}),
    (tuple[Any, bytes | str, bytes | str], (DAY, "abcd", b"abcd")),
    (Row, {"id": str(ID)}),
    (Page[Cash], Page([Cash(str(ID))])),
    (Card | Refund, Refund(5)),
    (Login, Login(password="secret")),
    (Page[bytes | str], Page(["abcd", b"abcd"])),
    (list[bytes] | list[str], ["abcd"]),
    (Report, Report(id=1, by_id={1: 1})),
    (TaxedPrice, TaxedPrice(amount=1.234)),
    (PriceTaxedAfterInit, PriceTaxedAfterInit(amount=5)),
    (PriceTaxedInInit, PriceTaxedInInit(amount=5)),
    (TaxedRecord, TaxedRecord(5.0)),
    (PriceWithOldValidator, PriceWithOldValidator(amount=5)),
    (PriceWithRootValidator, PriceWithRootValidator(amount=5)),
    (Reading, Reading()),
    (Cents, Cents(rates={1.25}, doubled=1)),
    (Account, Account(name="ada")),
    (Account, Account(name="ADA", password="secret")),
    (Account, Account(name="ADA", avatar="abcd")),
]
CHANGED_BY_SERIALIZERS = [
    (Price, Price(amount=1.234, discounts=[0.125])),
    (dict[str, list[Price]] | None, {"a": [Price(amount=1.234)]}),
    (Page[Price], Page([Price(amount=1.234)])),
    (CheckedPrice, CheckedPrice(amount=-1.234)),
    (Cents, Cents(rates={1.25})),
    (Reading, Reading(values=[1.25], unit="km")),
    (Report, Report(id=1, counts={1: 2})),
    (Summary, Summary(1, {1: 2})),
    (tuple[int | str, dict], (1, {1: 2})),
]
CONVERTED = [
    *CHANGED_KEYS,
    (None, [(1, DAY)]),
    (list[dict] | None, [{"day": DAY}]),
    (Sequence[int], (1, 2)),
    (Card, {"amount": 5}),
    ("OnlyForTypeCheckers", Card(5)),
]
UNEQUAL_TO_ANY_COPY = [
    (Embedding, Embedding(vector=[1, 2])),
    (Decimal, Decimal("NaN")),
    (datetime, datetime(2031, 10, 26, 2, 30, tzinfo=ZoneInfo("Europe/Berlin"))),  # unequal to any time of another zone
    (datetime, datetime(2031, 5, 1, tzinfo=ZoneInfo("Europe/Berlin"))),
]


@pytest.mark.usefixtures("kept")
async def test_cached_function_never_returns_a_misread_result(client, name, caplog, subtests):
    for kind, value in MISREAD + CHANGED + CHANGED_BY_SERIALIZERS + CONVERTED:
        with subtests.test(str(kind)):
            caplog.clear()
            assert [repr(copy) for copy in await cached(client, name, kind, value)] == [repr(value)] * 3
            assert len(caplog.messages) <= 1


@pytest.mark.parametrize(("kind", "value"), UNEQUAL_TO_ANY_COPY)
def test_result_whose_copy_is_unequal_but_not_misread_is_still_cached(sp, name, kind, value):
    key = name()
    sp.cached(key, ttl=600)(returning(sp, name, kind, value))()
    assert sp.entry(key)


def test_misread_result_does_not_keep_other_results_from_being_cached(sp, name, caplog):
    calls = []

    @sp.cached(name() + ":{text}", ttl=600)
    def echo(text: str) -> date | str:
        calls.append(text)
        return text

    assert [echo(text) for text in ("2031-05-01", "soon") * 2] == ["2031-05-01", "soon"] * 2
    assert (len(calls), ["is not cached" in text for text in caplog.messages]) == (3, [True])


@pytest.mark.parametrize(("kind", "unfit"), [(Card, "text"), (Card | Transfer, {})])
async def test_value_that_does_not_fit_is_listed_and_only_its_data_raises(client, name, kind, unfit):
    value = Card(5)
    for bad, good in await listings(await topic_with(client, name, kind, [unfit, value])):
        assert (good.data, "id-0" in repr(bad)) == (value, True)
        with pytest.raises(ValueError, match=r"Expected|fits none|validation error"):
            _ = bad.data
    values = {name(): unfit, name(): value}
    await done(client.put_many(values))
    changed = await done(client.changes(dict.fromkeys(values, 0), type=kind))
    bad_key, good_key = values
    assert (changed[good_key].value, changed[bad_key].version > 0) == (value, True)
    with pytest.raises(ValueError, match=r".+"):
        _value, _version = changed[bad_key]
    with pytest.raises(ValueError, match=bad_key):
        await done(client.get_many(values, type=kind))


@pytest.mark.parametrize(("zone", "text"), [(ZoneInfo("Europe/Berlin"), "Europe/Berlin"), (UTC, "UTC")])
async def test_time_zone_may_be_an_object(client, name, zone, text):
    topic = client.topic(name())
    task = client.task(topic, cron="0 2 * * *", time_zone=zone)(returning(client, name, None, 1))
    await done(topic.schedule("nightly", 1, cron="0 2 * * *", time_zone=zone, paused=True))
    assert (await done(topic.schedules()))[0].time_zone == task._task.schedule["time_zone"] == text
