"""What names are made of: keys of cached results, names of locks, and periods of `once`."""

from collections import OrderedDict, defaultdict
from dataclasses import InitVar, dataclass, field
from datetime import UTC, date, datetime, time
from decimal import Decimal
from enum import Enum, IntEnum
from functools import cached_property
from pathlib import PurePosixPath
from types import SimpleNamespace
from typing import NamedTuple
from uuid import UUID
from zoneinfo import ZoneInfo

import django
import pytest
from django.apps.registry import Apps
from django.conf import settings
from django.db import models
from django.utils.functional import SimpleLazyObject
from django.utils.safestring import SafeString
from pydantic import BaseModel, SecretStr
from simpul import AlreadyDone, AsyncSimpul, Simpul
from simpul.common.name_template import NameTemplate

from simpul_server.api.names import encode_name


@pytest.fixture(scope="module")
def rows():
    """Two customers and a supplier, who have one name."""
    if not settings.configured:
        settings.configure()
        django.setup()

    def model(name: str):
        meta = type("Meta", (), {"app_label": "shop", "apps": Apps()})
        return type(name, (models.Model,), {"__module__": __name__, "Meta": meta, "__str__": lambda _: "Ann Lee"})

    customer = model("Customer")
    return customer(pk=1), customer(pk=2), model("Supplier")(pk=1)


def key(value, template: str = "b:{value}") -> str | None:
    filled = NameTemplate(template, lambda value: None).fill_unambiguously((value,), {})
    return None if filled is None else filled[0]


@dataclass
class Order:
    customer: object
    note: str = field(default="", repr=False)


@dataclass(frozen=True)
class Price:
    cents: int


class Point(NamedTuple):
    x: int
    y: int


class Login(BaseModel):
    secret: object


class Size(IntEnum):
    SMALL = 1


class Colour(Enum):
    RED = "r"


class Shade(Enum):
    LIGHT, DARK = 1, 2

    def __str__(self) -> str:
        return "grey"


class Masked(str):
    def __str__(self) -> str:
        return "***"


class Named:
    def __repr__(self) -> str:
        return "Ann Lee"


async def test_rows_with_one_text_have_results_of_their_own(sp: Simpul, asp: AsyncSimpul, name, rows) -> None:
    asked, prefix = [], name()

    @sp.cached(prefix + ":{customer}", ttl=60)
    def balance(customer) -> str:
        asked.append(customer)
        return f"{customer._meta.label} {customer.pk}"

    async def same_function(customer) -> str:
        return "computed again"

    same_function.__qualname__ = balance.__qualname__
    cached_balance = asp.cached(prefix + ":{customer}", ttl=60)(same_function)

    expected = ["shop.Customer 1", "shop.Customer 2", "shop.Supplier 1"]
    assert [balance(row) for row in rows] == [await cached_balance(row) for row in rows] == expected
    assert balance(SimpleLazyObject(lambda: rows[1])) == expected[1]
    assert (len(asked), balance.invalidate(rows[0])) == (3, 1)


def test_values_with_one_text_have_keys_of_their_own(rows) -> None:
    first, second, _ = rows
    values = [
        *([first], [second], {"to": first}, {"to": second}, Order(first), Order(second), Order(first, "gift")),
        *(Masked("a"), Masked("b"), [Masked("a")], [Masked("b")], Shade.LIGHT, Shade.DARK),
        *(OrderedDict(a=1, b=2), OrderedDict(b=2, a=1), [1], ["1"], (1,), Login(secret="a"), Login(secret="b")),
        *("", " ", "\n", "\r", "?", "x" * 600, "x" * 601, "é" * 300, ["<a at 0x1f>"]),
    ]
    for template in ("{value}", "b:{value!r}:c"):
        keys = [key(value, template) for value in values]
        assert len({encode_name("key", one) for one in keys}) == len(values)
    assert key("x" * 600).startswith("b:xxx")


@dataclass
class Query:
    user: InitVar[object]

    def __post_init__(self, user) -> None:
        self.name = user


@dataclass
class Search(Query):
    name: object = field(init=False, repr=False, compare=False)


@dataclass
class Square:
    side: int

    def __post_init__(self) -> None:
        self.area = self.side**2


class Filter(BaseModel):
    parent: object = None


def test_state_missing_from_the_text_of_a_value_is_in_its_key(rows) -> None:
    here, there = type(rows[0])(pk=1), type(rows[0])(pk=1)
    here._state.db, there._state.db = "default", "b"
    noted = Order(1)
    noted.by = "ada"
    zones = [UTC, ZoneInfo("Europe/London"), ZoneInfo("Europe/Lisbon")]
    values = [
        *(here, there, Query("ada"), Query("bob"), Search("ada"), Search("bob"), Order(1), noted),
        *(Filter(), Filter(parent=None), *(datetime(2030, 1, 1, tzinfo=zone) for zone in zones)),
        *(time(9, tzinfo=zone) for zone in zones),
    ]
    values += [[value] for value in values]
    assert len({key(value) for value in values} - {None}) == len(values)
    assert key(here) == key(rows[0]) == "b:%shop.Customer(1)"
    assert key(Query(Named())) is None


def test_state_derived_from_the_text_of_a_value_is_not_in_its_key(caplog) -> None:
    @dataclass
    class Cube:
        side: int
        volume = cached_property(lambda self: self.side**3)

    cube = Cube(2)
    assert cube.volume == 8
    for value in (cube, Square(2), [Filter(parent=1)], datetime(2030, 1, 1, tzinfo=ZoneInfo("UTC"))):
        assert key(value) == f"b:{value}"
    assert key(datetime(2030, 1, 1, tzinfo=ZoneInfo("Europe/London")), "b:{value:%Y}") == "b:2030"
    lock_name = NameTemplate("{value}", lambda value: None).fill(([Filter(), Query("ada"), {8, 0}],), {})
    assert (lock_name, caplog.messages) == ("[Filter(parent=None), Query(), {0, 8}]", [])


def test_equal_collections_share_a_key() -> None:
    assert key({"a": 1, "b": {8, 0}}) == key(defaultdict(int, b=frozenset([0, 8]), a=1)) == "b:{'a': 1, 'b': {0, 8}}"


def test_keys_that_identify_their_values_are_those_of_an_f_string() -> None:
    for value in (
        *(7, 1.5, "pen", SafeString("pen"), b"pen", Decimal("1.50"), UUID(int=7), PurePosixPath("/a"), "x" * 510),
        *(date(2031, 5, 1), datetime(2031, 5, 1, tzinfo=UTC), Size.SMALL, Colour.RED, Price, Price(5), Point(1, 2)),
        *([1, "a", None, Colour.RED], (date(2031, 5, 1),), (), set(), {1, 2, 3}, {"a": [1.5], "b": Price(5)}),
    ):
        assert key(value) == f"b:{value}"
    assert key(date(2031, 5, 1), "b:{value:%Y}:{value!r}") == "b:2031:datetime.date(2031, 5, 1)"


def test_a_call_whose_argument_is_not_identified_runs_uncached_with_one_warning(sp: Simpul, name, rows, caplog) -> None:
    itself, asked = [], []
    itself.append(itself)

    @sp.cached(name() + ":{customer}", ttl=60)
    def balance(customer) -> int:
        asked.append(customer)
        return len(asked)

    values = [Named(), Named(), [Named()], type(rows[0])(), Login(secret=SecretStr("a")), itself] * 2
    assert [balance(value) for value in values] == list(range(1, 13))
    assert balance.invalidate(Named()) == 0
    (said,) = caplog.messages
    assert "without the cache: nothing is known that identifies a Named" in said
    assert "{customer.id}" in said


def test_results_with_long_or_odd_keys_and_tags_are_cached(sp: Simpul, name) -> None:
    prefix, asked = name(), []

    @sp.cached(prefix + ":{text}", ttl=60, tags=[prefix + ":{text}"])
    def length(text: str) -> int:
        asked.append(text)
        return len(text)

    texts = ["a\nb", "x" * 2000]
    assert [length(text) for text in texts * 2] == [3, 2000] * 2
    assert asked == texts
    assert [sp.invalidate(tag=f"{prefix}:{text}") for text in texts] == [1, 1]


def test_cached_has_a_key_of_its_own_for_each_none_on_the_path_of_a_field(sp: Simpul, name) -> None:
    prefix, asked = name(), []

    @sp.cached(prefix + ":{user.team[id]}", ttl=60, tags=[prefix + ":{user.team[id]}", prefix])
    def menu(user) -> int:
        asked.append(user)
        return len(asked)

    teams = [None, {"id": None}, {"id": "%Absent1"}]
    users = [None, *(SimpleNamespace(team=team) for team in teams)]
    assert [menu(user) for user in users * 2] == [1, 2, 3, 4] * 2
    assert (menu.invalidate(None), sp.invalidate(tag=prefix)) == (1, 3)
    with pytest.raises(AttributeError, match="team"):
        menu(SimpleNamespace())


def test_name_of_a_lock_raises_for_an_attribute_of_none() -> None:
    with pytest.raises(AttributeError, match="id"):
        NameTemplate("user:{user.id}", lambda user: None).fill((None,), {})


def test_the_name_of_a_lock_is_that_of_an_f_string_in_every_process(rows) -> None:
    """With another name, it would not exclude `lock(f"order:{value}")`, nor a program of an earlier release."""
    template = NameTemplate("order:{value}", lambda value: None)
    assert template.fill(({8, 0},), {}) == template.fill(({0, 8},), {}) == "order:{0, 8}"
    assert template.fill((frozenset([8, 0]),), {}) == "order:frozenset({0, 8})"
    assert [template.fill((row,), {}) for row in rows] == ["order:Ann Lee"] * 3


def test_work_is_done_once_for_each_row_and_each_long_period(sp: Simpul, name, rows) -> None:
    lock = name()
    for period in (*rows, "x" * 600, "x" * 601):
        with sp.lock(lock, once=period):
            pass
        with pytest.raises(AlreadyDone), sp.lock(lock, once=period):
            pass
    with pytest.raises(TypeError, match=r"once: .* has an address in memory"):
        sp.lock(lock, once=date.today)


def test_once_marks_of_an_earlier_release_for_a_row_stay_valid(sp: Simpul, name, rows) -> None:
    lock = name()
    sp.put(f"simpul:done:{{{lock}:Ann Lee}}", "an earlier release")
    with pytest.raises(AlreadyDone), sp.lock(lock, once=rows[0]):
        pass
