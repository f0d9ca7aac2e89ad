"""A packed value is unpacked as it was, or `change` names the field and its readers refuse it."""

import sys
from collections import Counter, OrderedDict, deque
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time, timedelta, timezone
from decimal import Decimal
from enum import StrEnum
from pathlib import Path
from types import MappingProxyType
from typing import Annotated, Any, Generic, NamedTuple, TypeVar
from zoneinfo import ZoneInfo

import attrs
import msgspec
import pytest
import pytz
from dateutil import tz
from pydantic import (
    AfterValidator,
    BaseModel,
    ConfigDict,
    Field,
    HttpUrl,
    PlainSerializer,
    PrivateAttr,
    SecretStr,
    field_serializer,
    model_validator,
)
from simpul.common.payload import encode
from simpul.common.payload.notes import is_value_refusal
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import pack, pack_result, unpack, unpack_result

ROME = ZoneInfo("Europe/Rome")
EVE_OF_SUMMER_TIME = datetime(2030, 3, 30, 9, tzinfo=ROME)
REPEATED_HOUR = datetime(2030, 10, 27, 2, 30, tzinfo=ROME)
Item = TypeVar("Item")


class Price(BaseModel):
    cents: Annotated[int, AfterValidator(lambda euros: euros * 100)]


class Account(BaseModel):
    credit: int = 100


class FrozenAccount(Account):
    pass


class Aliased(BaseModel):
    amount: int = Field(0, serialization_alias="amountCents")


class Login(BaseModel):
    password: SecretStr


class RevealedLogin(Login):
    @field_serializer("password")
    def reveal(self, password: SecretStr) -> str:
        return password.get_secret_value()


class Card(BaseModel):
    number: str

    @field_serializer("number")
    def mask(self, number: str) -> str:
        return "*" * 12 + number[-4:]


class User(BaseModel):
    name: str = ""
    is_blocked: bool = Field(False, exclude=True)
    initial: str = Field("", exclude=True)

    @model_validator(mode="after")
    def derive_initial(self) -> "User":
        self.initial = self.name[:1]
        return self


class Patch(BaseModel):
    model_config = ConfigDict(extra="allow")
    name: str | None = None
    email: str | None = None


class Page(BaseModel, Generic[Item]):
    items: list[Item]


class Link(BaseModel):
    url: HttpUrl


class History(BaseModel):
    times: deque[datetime]


class Calendar(BaseModel):
    days: Annotated[dict[str, datetime], AfterValidator(MappingProxyType), PlainSerializer(dict)]


class Meeting(BaseModel, frozen=True):
    at: datetime


@dataclass(frozen=True, slots=True)
class Slot:
    at: datetime


@attrs.frozen
class Shift:
    at: datetime


class Alarm(msgspec.Struct, frozen=True):
    at: datetime


class Span(NamedTuple):
    at: datetime


@dataclass
class Taxed:
    id: int
    total: int = field(compare=False)

    def __post_init__(self) -> None:
        self.total += 19


class Colour(StrEnum):
    RED = "red"


def round_trip(value: Any, kind: Any) -> Any:
    packed = pack(value, kind, "value")
    assert (packed.json, packed.change) == (encode(value), None)
    return unpack(packed.json, kind, packed.notes, "value")


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (None, {"a": [1, 2.5, None, True, "12:00:00"]}),
        (float, 1),
        (str, Colour.RED),
        (Decimal, Decimal("NaN")),
        (dict[str, int], Counter(a=1)),
        (dict[int, Decimal], OrderedDict({7: Decimal("9.90")})),
        (set[int], frozenset({1, 2})),
        (set[int | str], {*range(50), *map(str, range(50))}),
        (Path, Path("/a")),
        (datetime, datetime(2030, 1, 1, tzinfo=UTC)),
        (datetime, datetime(2030, 1, 1, tzinfo=timezone(timedelta(hours=2)))),
        (datetime, datetime(2030, 1, 1, tzinfo=tz.tzutc())),
        (Page[date], Page(items=[date.min])),
        (Link, Link(url=HttpUrl("https://example.com/a"))),
        (RevealedLogin, RevealedLogin(password=SecretStr("hunter2"))),
    ],
)
def test_value_with_an_equal_copy_needs_no_notes(kind: Any, value: Any) -> None:
    assert pack(value, kind, "value") == (encode(value), None, None)


@pytest.mark.parametrize(
    ("kind", "wrap", "unwrap"),
    [
        (datetime, lambda at: at, lambda at: at),
        (list[datetime], lambda at: [at.astimezone(UTC), at, at.astimezone(UTC)], lambda times: times[1]),
        (tuple[int, datetime], lambda at: (1, at), lambda pair: pair[1]),
        (History, lambda at: History(times=deque([at])), lambda history: history.times[0]),
        (Calendar, lambda at: Calendar(days={"a": at}), lambda calendar: calendar.days["a"]),
        (set[datetime], lambda at: {at, datetime(1999, 1, 1, tzinfo=ZoneInfo("Asia/Tokyo"))}, max),
        (frozenset[Meeting], lambda at: frozenset({Meeting(at=at)}), lambda meetings: next(iter(meetings)).at),
        (dict[datetime, int], lambda at: {at: 1, datetime(1999, 1, 1, tzinfo=UTC): 2}, max),
        (dict[int, datetime], lambda at: {7: at}, lambda times: times[7]),
        *[(record, lambda at, record=record: record(at=at), lambda copy: copy.at) for record in (Meeting, Slot, Shift)],
        *[(record, record, lambda copy: copy.at) for record in (Alarm, Span)],
    ],
)
@pytest.mark.parametrize("zone", [ROME, tz.gettz("Europe/Rome")], ids=["zoneinfo", "dateutil"])
def test_time_zone_is_kept_so_that_a_day_later_is_the_same_hour(kind: Any, wrap: Any, unwrap: Any, zone: Any) -> None:
    at = EVE_OF_SUMMER_TIME.replace(tzinfo=zone)
    copy = unwrap(round_trip(wrap(at), kind))
    assert (copy + timedelta(days=1)).isoformat() == "2030-03-31T09:00:00+02:00"


@pytest.mark.parametrize(
    "value",
    [
        REPEATED_HOUR,
        REPEATED_HOUR.replace(fold=1),
        datetime(2030, 3, 31, 2, 30, tzinfo=ROME),
        datetime(1880, 1, 1, tzinfo=ROME),
        time(9, tzinfo=ROME),
    ],
    ids=["repeated hour", "its repetition", "skipped hour", "offset with seconds", "time of day"],
)
def test_unusual_local_time_keeps_its_hour_and_offset(value: Any) -> None:
    copy = round_trip(value, type(value))
    assert (copy.isoformat(), copy.tzinfo) == (value.isoformat(), ROME)


@pytest.mark.parametrize("days", [0, 2], ids=["localized", "not normalized"])
def test_time_of_pytz_keeps_the_offset_arithmetic_of_pytz(days: int) -> None:
    rome = pytz.timezone("Europe/Rome")
    value = rome.localize(EVE_OF_SUMMER_TIME.replace(tzinfo=None)) + timedelta(days=days)
    copy = round_trip(value, datetime)
    assert (copy + timedelta(days=1)).isoformat() == (value + timedelta(days=1)).isoformat()
    if not days:
        assert rome.normalize(copy + timedelta(days=1)).isoformat() == "2030-03-31T10:00:00+02:00"


@pytest.mark.skipif(sys.platform == "win32", reason="it needs tzset")
def test_local_zone_of_dateutil_keeps_daylight_saving_time(monkeypatch: pytest.MonkeyPatch) -> None:
    from time import tzset

    try:
        with monkeypatch.context() as patch:
            patch.setenv("TZ", "Europe/Rome")
            tzset()
            copy = round_trip(EVE_OF_SUMMER_TIME.replace(tzinfo=tz.tzlocal()), datetime)
    finally:
        tzset()
    assert (copy + timedelta(days=1)).isoformat() == "2030-03-31T09:00:00+02:00"


def test_unset_fields_stay_unset_so_that_a_patch_clears_nothing() -> None:
    patches = [Patch(name="Ada"), Patch(email=None), Patch.model_validate({"age": 3}), Patch(name="Bob")]
    copies = round_trip(patches, list[Patch])
    assert [copy.model_dump(exclude_unset=True) for copy in copies] == [
        {"name": "Ada"},
        {"email": None},
        {"age": 3},
        {"name": "Bob"},
    ]


def test_equal_notes_of_many_items_are_stored_once() -> None:
    few, many = (pack([Patch(name="Ada")] * count, list[Patch], "value").notes for count in (1, 500))
    assert few == many


def test_excluded_field_raises_when_read_also_after_another_trip() -> None:
    copy = round_trip(round_trip(User(name="Ada", is_blocked=True), User), User)
    with pytest.raises(AttributeError, match="is_blocked") as raised:
        _ = copy.is_blocked
    assert is_value_refusal(raised.value)
    with pytest.raises(AttributeError) as misspelled:
        _ = copy.is_bolcked
    assert not is_value_refusal(misspelled.value)


def test_excluded_field_with_its_default_or_from_a_validator_is_readable() -> None:
    copy = round_trip(User(name="Ada"), User)
    assert (copy.is_blocked, copy.initial) == (False, "A")


class Report(BaseModel):
    title: str
    _tenant: str = "public"
    _colour: Colour | None = None
    _slug: str = ""
    _total: Any = None
    _pin: int = 0
    _rows: list[int]
    _loaded_at: datetime
    _connection: object = PrivateAttr(default_factory=object)

    def model_post_init(self, _: Any) -> None:
        self._slug = self.title.lower()


@pytest.mark.parametrize(
    ("name", "value"), [("_tenant", "acme"), ("_colour", Colour.RED), ("_pin", 1234), ("_rows", [1234])]
)
def test_changed_private_attribute_raises_when_read_also_after_another_trip(name: str, value: Any) -> None:
    report = Report(title="Sales")
    setattr(report, name, value)
    (copy,) = round_trip(round_trip([report], list[Report]), list[Report])
    with pytest.raises(AttributeError, match=rf"{name} was not stored.* functools\.cached_property") as raised:
        getattr(copy, name)
    assert is_value_refusal(raised.value)
    assert b"1234" not in bytes(pack(report, Report, "value").notes)


@pytest.mark.parametrize("name", ["_total", "_loaded_at"], ids=["with a default", "without one"])
@pytest.mark.parametrize("value", [None, True, 2**70, 0.5, Decimal("9.90"), date.min, REPEATED_HOUR.replace(fold=1)])
def test_private_number_or_time_travels(name: str, value: Any) -> None:
    report = Report(title="Sales")
    setattr(report, name, value)
    unchanged, copy = round_trip([Report(title="Costs"), report], list[Report])
    assert (repr(getattr(copy, name)), unchanged._total) == (repr(value), None)


def test_private_attribute_that_the_copy_builds_itself_is_readable() -> None:
    copy = round_trip(Report(title="Sales"), Report)
    assert (copy._tenant, copy._slug, type(copy._connection)) == ("public", "sales", object)


class PriceInCents(BaseModel):
    cents: int


PriceInCents.__name__ = "Price"


@pytest.mark.parametrize(
    ("kind", "value", "change", "corrected"),
    [
        (Price, Price(cents=12), r"value\.cents would arrive with another value", PriceInCents),
        (list[Price], [Price(cents=0), Price(cents=1)], r"value\[1\]\.cents would", list[PriceInCents]),
        (Taxed, Taxed(1, 100), r"value\.total would arrive with another value", None),
        (Aliased, Aliased(amount=5), r".*Aliased\.amount would lose its value", None),
        (None, Decimal("9.90"), "value would arrive as str instead of Decimal", Decimal),
        (None, b"abc", "value would arrive as str instead of bytes", bytes),
        (dict, {7: 12}, "a key of value would arrive as str instead of int", dict[int, int]),
        (
            dict[str, Any],
            {"at": EVE_OF_SUMMER_TIME},
            r"value\['at'\] would arrive as str instead of datetime",
            dict[str, datetime],
        ),
        (None, {Decimal(1)}, "value would arrive as list instead of set", set[Decimal]),
        (Account, FrozenAccount(), "value would arrive as Account instead of FrozenAccount", FrozenAccount),
        (None, Meeting(at=EVE_OF_SUMMER_TIME), "value would arrive as dict instead of Meeting", Meeting),
        (None, Span(REPEATED_HOUR), "value would arrive as list instead of Span", Span),
        (Patch, Patch.model_validate({"on": date.min}), r"value\.on would arrive as str instead of date", None),
        (Login, Login(password=SecretStr("hunter2")), r"value\.password is a secret", None),
        (Card, Card(number="4242424242424242"), r"value\.number would arrive with another value\. Its serial", None),
        (datetime, datetime(2030, 1, 1, tzinfo=tz.tzstr("CET-1CEST")), "value would arrive without its time", None),
    ],
)
def test_changed_copy_is_named_and_refused_until_its_type_is_corrected(
    kind: Any, value: Any, change: str, corrected: Any
) -> None:
    packed = pack(value, kind, "value", "job")
    with pytest.raises(TypeError, match=f"^{change}"):
        raise TypeError(packed.change)
    with pytest.raises(ValueChanged, match="value"):
        unpack(packed.json, kind, packed.notes, "value")
    if corrected is not None:
        copy = unpack(packed.json, corrected, packed.notes, "value")
        assert repr(copy) == repr(value)


@pytest.mark.parametrize("kind", [None, Card])
def test_notes_reveal_nothing_of_a_masked_field(kind: Any) -> None:
    first, second = (pack(Card(number=f"{digits}4242"), kind, "value") for digits in ("1" * 12, "2" * 12))
    assert first == second


def test_secret_is_refused_also_after_its_missing_annotation_is_added() -> None:
    packed = pack(Login(password=SecretStr("hunter2")), None, "login", "job")
    with pytest.raises(ValueChanged, match=r"login\.password was not stored"):
        unpack(packed.json, Login, packed.notes, "login")


@pytest.mark.parametrize(
    ("kind", "value", "passes"),
    [
        (Account, {"credit": 1}, {"plain", "job"}),
        (date, "2030-01-01", {"plain", "job"}),
        (None, (1, [2, (3,)]), {"job"}),
        (Sequence[Decimal], (Decimal(1),), {"job"}),
        (tuple[datetime], Span(REPEATED_HOUR), {"job"}),
        (int, "no number", {"job"}),
    ],
)
def test_rule_decides_which_conversions_pass(kind: Any, value: Any, passes: set[str]) -> None:
    rules: list[Any] = ["exact", "plain", "job"]
    assert {rule for rule in rules if pack(value, kind, "value", rule).change is None} == passes


@pytest.mark.parametrize("kind", [None, Any])
def test_result_without_a_type_is_plain_json(kind: Any) -> None:
    assert pack_result(Decimal("9.90"), kind) == (b'"9.90"', None, None)
    packed = pack_result(FrozenAccount(), Account)
    assert unpack_result(packed.json, kind, packed.notes, "the result") == {"credit": 100}


@pytest.mark.parametrize(
    "notes",
    [b'{"zone":"../../etc/passwd"}', b'{"zone":"this/s"}', b'{"type":"this.s"}', b"[1]", b'{"fields":7}'],
)
def test_invalid_notes_are_refused_and_import_nothing(notes: bytes) -> None:
    with pytest.raises(ValueChanged):
        unpack(b'"2030-01-01T00:00:00Z"', datetime, notes, "value")
    assert "this" not in sys.modules


def test_notes_reach_only_the_fields_of_a_value() -> None:
    notes = (
        b'{"unknown":1,"absent":["__class__"],"fields":[["__class__",{"lost":true}]],"items":{"usual":{"lost":true}}}'
    )
    assert unpack(b'{"credit":1}', Account, notes, "value") == Account(credit=1)


def test_rows_that_differ_in_their_zones_fields_and_classes_keep_their_own_notes() -> None:
    times = [EVE_OF_SUMMER_TIME, REPEATED_HOUR.replace(fold=1), REPEATED_HOUR.astimezone(UTC), None] * 5
    meetings = [at and Meeting(at=at) for at in times]
    patches = [Patch.model_validate({f"extra{row % 3}": row} if row % 2 else {"name": "Ada"}) for row in range(20)]
    rows = [{"from": at, "to": None} for at in times]
    value = (meetings, patches, rows)
    copy = round_trip(value, tuple[list[Meeting | None], list[Patch], list[dict[str, datetime | None]]])
    assert repr((copy[0], copy[2])).replace("TzInfo(0)", "datetime.timezone.utc") == repr((meetings, rows))
    assert [patch.model_fields_set for patch in copy[1]] == [patch.model_fields_set for patch in patches]


@pytest.mark.parametrize(
    ("kind", "usual", "odd", "change"),
    [
        (Price, Price(cents=0), Price(cents=1), r"value\[17\]\.cents would arrive with another value"),
        (Account, Account(), FrozenAccount(), r"value\[17\] would arrive as Account instead of FrozenAccount"),
        (dict[str, Any], {"a": [1]}, {"a": [Decimal(1)]}, r"value\[17\]\['a'\]\[0\] would arrive as str"),
    ],
)
def test_one_changed_row_among_many_is_named_and_refused(kind: Any, usual: Any, odd: Any, change: str) -> None:
    packed = pack([usual] * 17 + [odd] + [usual] * 2, list[kind], "value")
    with pytest.raises(TypeError, match=change):
        raise TypeError(packed.change)
    with pytest.raises(ValueChanged, match=r"value\[17\]"):
        unpack(packed.json, list[kind], packed.notes, "value")


class Agenda(BaseModel):
    meetings: Iterable[Meeting] | None
    note: str | None = None


class Week(BaseModel):
    days: Iterable[Agenda]


def test_iterable_field_of_a_model_keeps_its_items_in_the_copy_and_in_the_original() -> None:
    meetings = [Meeting(at=EVE_OF_SUMMER_TIME), Meeting(at=REPEATED_HOUR.replace(fold=1))]
    week = Week(days=[Agenda(meetings=meetings), Agenda(meetings=[])])
    for value in (round_trip(week, Week), week):
        assert repr([list(day.meetings) for day in value.days]) == repr([meetings, []])


def test_changed_item_of_an_iterable_field_is_refused() -> None:
    class Prices(BaseModel):
        items: Iterable[Price]

    assert pack(Prices(items=[Price(cents=1)]), Prices, "value").change.startswith("value.items[0].cents would arrive")


def test_field_that_was_set_stays_set_although_its_model_does_not_write_it() -> None:
    class Update(BaseModel):
        region: str | None = Field(None, exclude_if=lambda region: region is None)

    copies = round_trip([Update(region=None), Update()], list[Update])
    assert [copy.model_fields_set for copy in copies] == [{"region"}, set()]
