"""A hit of `cached` or `get_or_put` equals the computed value. A value whose copy would differ is not stored."""

import asyncio
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

import pydantic
import pytest
from simpul import Simpul
from simpul.cache import cache_calls

from tests.client.either_client import done, for_client


@dataclass
class Account:
    credit: int


class FrozenAccount(Account):
    pass


class Price(pydantic.BaseModel):
    cents: int

    @pydantic.field_validator("cents")
    @classmethod
    def from_euros(cls, euros: int) -> int:
        return euros * 100


class Meeting(pydantic.BaseModel):
    at: datetime
    room: str | None = None


MEETING = Meeting(at=datetime(2026, 3, 28, 9, tzinfo=ZoneInfo("Europe/Rome")))
CHANGED = {
    "integer key": ({7: 12}, None),
    "decimal": (Decimal("9.90"), None),
    "tuple": ((1, 2), None),
    "subclass": (FrozenAccount(0), Account),
    "validator": (Price(cents=12), Price),
    "union": (b"raw", bytes | str),
    "wrong type": ("seven", int),
}


def returning(value, kind, calls):
    def function():
        calls.append(value)
        return value

    if kind is not None:
        function.__annotations__["return"] = kind
    return function


@pytest.mark.parametrize(("value", "kind"), CHANGED.values(), ids=CHANGED)
async def test_cached_returns_a_result_whose_copy_would_differ_and_logs_once(client, name, caplog, value, kind):
    key, calls = name(), []
    function = client.cached(key, ttl=600)(for_client(client, returning(value, kind, calls)))
    assert [await done(function()) is value for _ in range(2)] == [True, True]
    assert (len(calls), await done(client.entry(key))) == (2, None)
    (line,) = caplog.messages
    assert "the result is not cached: " in line


@pytest.mark.parametrize(("value", "kind"), CHANGED.values(), ids=CHANGED)
async def test_get_or_put_refuses_a_value_whose_copy_would_differ_and_frees_its_key(client, name, value, kind):
    key = name()
    with pytest.raises(TypeError, match=rf"get_or_put\('{key}'\): .*the value") as refusal:
        await done(client.get_or_put(key, for_client(client, lambda: value), type=kind, compute=60))
    assert refusal.value.is_misfit
    assert await done(client.list_keys(key)) == []


def test_refresh_whose_copy_would_differ_withdraws_the_old_result(sp, name):
    key, results = name(), [[1], (2,)]
    function = sp.cached(key, ttl=600)(lambda: results[0])
    function()
    del results[0]
    assert (function.refresh(), sp.entry(key)) == ((2,), None)


def test_get_or_put_takes_plain_json_that_its_type_converts(sp, name):
    key = name()
    sp.get_or_put(key, lambda: {"credit": 5}, type=Account)
    assert sp.get(key, type=Account, strong=True) == Account(5)


def test_put_takes_what_json_can_write(sp, name):
    key = name()
    sp.put(key, {7: (Decimal("9.90"),)})
    assert sp.get(key, strong=True) == {"7": ["9.90"]}


@pytest.mark.parametrize("local_cache", [0, 100])
def test_every_typed_read_keeps_the_time_zone_and_the_unset_fields(urls, name, local_cache):
    key, calls = name(), []
    with Simpul(urls, local_cache=local_cache) as client:
        function = client.cached(name(), ttl=600)(returning(MEETING, Meeting, calls))
        function()
        client.get_or_put(key, lambda: MEETING, type=Meeting)
        copies = [function(), function(), client.get_many([key], type=Meeting)[key], client.get(key, type=Meeting)]
        copies.append(client.get_or_put(key, lambda: None, type=Meeting))
        copies += [client.entry(key, type=Meeting).value, client.changes({key: 0}, type=Meeting)[key].value]
        assert client.get(key) == {"at": "2026-03-28T09:00:00+01:00", "room": None}
    assert len(calls) == 1
    assert [(copy.at.tzinfo, copy.model_fields_set) for copy in copies] == [(MEETING.at.tzinfo, {"at"})] * 7


@dataclass(frozen=True)
class Shift:
    begins: datetime


LONDON_WINTER = datetime(2026, 1, 5, 9, tzinfo=ZoneInfo("Europe/London"))
ZONED = {
    "time": (MEETING.at, datetime),
    "model": (MEETING, Meeting),
    "offset of 0": ([Shift(LONDON_WINTER), Shift(datetime(2026, 1, 5, tzinfo=UTC))], list[Shift]),
    "key": ({MEETING.at: 1}, dict[datetime, int]),
    "models in a dictionary": ({"next": [MEETING]}, dict[str, list[Meeting]]),
    "set": ({LONDON_WINTER}, set[datetime]),
}


@pytest.mark.parametrize(("value", "kind"), ZONED.values(), ids=ZONED)
async def test_every_put_keeps_time_zones_for_a_read_with_a_type(client, sp, name, value, kind):
    single, zoned, plain, grouped = name(), name(), name(), name()
    await done(client.put(single, value))
    await done(client.put_many({zoned: value, plain: 1}))
    with sp.atomic() as group:
        group.put(grouped, value, tags=[grouped])
    copies = await done(client.get_many([single, zoned, grouped], type=kind, strong=True))
    assert [repr(copy) for copy in copies.values()] == [repr(value)] * 3
    assert await done(client.get(plain, strong=True)) == 1


def test_put_many_sends_values_with_and_without_time_zones_in_one_request_and_in_order():
    values = {f"k{number}": MEETING.at if number % 2 else number for number in range(200)}
    [request] = cache_calls.put_many(values, None)
    assert [item.key for item in request.items] == list(values)


async def test_concurrent_puts_keep_time_zones(asp, name):
    keys = [name() for _ in range(8)]
    await asyncio.gather(*(asp.put(key, MEETING.at) for key in keys))
    copies = await asp.get_many(keys, type=datetime, strong=True)
    assert [copy.tzinfo for copy in copies.values()] == [MEETING.at.tzinfo] * len(keys)


def test_put_with_a_time_zone_is_readable_with_any_type_that_fits_its_json(sp, name):
    key = name()
    sp.put(key, {"at": MEETING.at, "price": Decimal("9.90"), "secret": pydantic.RootModel[pydantic.SecretStr]("a")})
    json = {"at": "2026-03-28T09:00:00+01:00", "price": "9.90", "secret": "**********"}
    assert [sp.get(key, type=kind, strong=True) for kind in (None, dict[str, str])] == [json, json]
