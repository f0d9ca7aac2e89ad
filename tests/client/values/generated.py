"""Generates values with annotations from a seed, and observes them as a program would, without the client's test."""

import dataclasses
from collections.abc import Callable, Mapping
from datetime import UTC, date, datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum
from random import Random
from typing import Annotated, Any, NamedTuple
from uuid import UUID
from zoneinfo import ZoneInfo

import msgspec
from dateutil import tz
from pydantic import AfterValidator, BaseModel, Field, SecretStr, create_model, field_serializer


class Case(NamedTuple):
    kind: Any
    value: Any
    must_arrive: bool
    """Whether the annotation is right, and no type changes its own JSON. Then a refusal is a fault."""


class Size(Enum):
    SMALL = 1
    LARGE = 2


class Patch(BaseModel):
    name: str | None = None
    age: int = 0


class User(BaseModel):
    name: str
    is_blocked: bool = Field(False, exclude=True)


class Admin(User):
    pass


class Price(BaseModel):
    cents: Annotated[int, AfterValidator(lambda euros: euros * 100)]


class Login(BaseModel):
    password: SecretStr


class Weight(BaseModel):
    kilos: float

    @field_serializer("kilos")
    def rounded(self, kilos: float) -> float:
        return round(kilos, 1)


@dataclasses.dataclass
class Taxed:
    total: int

    def __post_init__(self) -> None:
        self.total += 19


ZONES = [None, UTC, timezone(timedelta(hours=-3)), ZoneInfo("Europe/Rome"), ZoneInfo("UTC"), tz.gettz("America/Denver")]
HOURS = [datetime(2030, 3, 30, 9), datetime(2030, 10, 27, 2, 30), datetime(2030, 11, 3, 1, 30, 0, 250_000)]


def _time(random: Random) -> datetime:
    zone = random.choice(ZONES)
    return random.choice(HOURS).replace(tzinfo=zone, fold=random.randrange(2) if zone else 0)


KEYS: dict[Any, Callable[[Random], Any]] = {
    int: lambda random: random.choice([0, 7, -1, 2**53 + 123]),
    str: lambda random: random.choice(["", "7", "9.90", "null", "é\n", "12:00:00"]),
    Decimal: lambda random: Decimal(random.choice(["9.90", "0", "1E+3"])),
    UUID: lambda random: UUID(int=random.getrandbits(128)),
    date: lambda random: date(2030, 1, random.randint(1, 31)),
    datetime: _time,
}
LEAVES: dict[Any, Callable[[Random], Any]] = KEYS | {
    float: lambda random: random.choice([0.1, -2.5, 1e300]),
    bool: lambda random: random.random() < 0.5,
    timedelta: lambda random: timedelta(seconds=random.randint(-5, 10**6)),
    Size: lambda random: random.choice(list(Size)),
    Patch: lambda random: Patch(**dict(random.sample([("name", None), ("age", 3)], random.randrange(3)))),
    User: lambda random: User(name="Ada", is_blocked=random.random() < 0.5),
}
CHANGING: list[tuple[Any, Callable[[Random], Any]]] = [
    (Price, lambda random: Price(cents=random.randrange(3))),
    (Taxed, lambda random: Taxed(random.randrange(3))),
    (Login, lambda _: Login(password=SecretStr("hunter2"))),
    (Weight, lambda random: Weight(kilos=random.choice([0.5, 0.54]))),
    (User, lambda _: Admin(name="Ada")),
    (datetime, lambda random: _time(random).replace(tzinfo=tz.tzstr("CET-1CEST"))),
]


class Generator:
    """A shape is an annotation, and a function that makes values for it."""

    def __init__(self, seed: int) -> None:
        self._random = Random(seed)
        self._must_arrive = True

    def case(self) -> Case:
        kind, make = self._shape(depth=3, is_in_model=False)
        return Case(kind, make(), self._must_arrive)

    def _shape(self, depth: int, *, is_in_model: bool) -> tuple[Any, Callable[[], Any]]:
        random = self._random
        if depth and random.random() < 0.7:
            compose = random.choice([self._list, self._pair, self._set, self._dict, self._optional, self._record])
            kind, make = compose(depth - 1, is_in_model=is_in_model)
        elif random.random() < 0.15:
            self._must_arrive = False
            kind, make = self._leaf(CHANGING)
        else:
            kind, make = self._leaf(list(LEAVES.items()))
        if depth < 3 and random.random() < 0.1:  # a missing annotation
            self._must_arrive = False
            return Any, make
        return kind, make

    def _leaf(self, choices: list[tuple[Any, Callable[[Random], Any]]]) -> tuple[Any, Callable[[], Any]]:
        weights = [5 if kind is datetime else 1 for kind, _ in choices]
        ((kind, make),) = self._random.choices(choices, weights)
        return kind, lambda: make(self._random)

    def _several(self, make: Callable[[], Any]) -> list[Any]:
        return [make() for _ in range(self._random.randint(1, 3))]

    def _list(self, depth: int, *, is_in_model: bool) -> tuple[Any, Callable[[], Any]]:
        kind, make = self._shape(depth, is_in_model=is_in_model)
        return list[kind], lambda: self._several(make)

    def _pair(self, depth: int, *, is_in_model: bool) -> tuple[Any, Callable[[], Any]]:
        (first, make_first), (second, make_second) = (self._shape(depth, is_in_model=is_in_model) for _ in range(2))
        return tuple[first, second], lambda: (make_first(), make_second())

    def _set(self, _: int, *, is_in_model: bool) -> tuple[Any, Callable[[], Any]]:
        kind, make = self._leaf(list(KEYS.items()))
        return frozenset[kind], lambda: frozenset(self._several(make))

    def _dict(self, depth: int, *, is_in_model: bool) -> tuple[Any, Callable[[], Any]]:
        key, make_key = self._leaf(list(KEYS.items()))
        kind, make = self._shape(depth, is_in_model=is_in_model)
        return dict[key, kind], lambda: dict(self._several(lambda: (make_key(), make())))

    def _optional(self, depth: int, *, is_in_model: bool) -> tuple[Any, Callable[[], Any]]:
        kind, make = self._shape(depth, is_in_model=is_in_model)
        return kind | None, lambda: make() if self._random.random() < 0.8 else None

    def _record(self, depth: int, *, is_in_model: bool) -> tuple[Any, Callable[[], Any]]:
        library = self._random.choice(["pydantic", "dataclass", *([] if is_in_model else ["msgspec"])])
        shapes = {name: self._shape(depth, is_in_model=is_in_model or library == "pydantic") for name in "ab"}
        fields = [(name, kind) for name, (kind, _) in shapes.items()]
        if library == "pydantic":
            record = create_model("Model", **{name: (kind, ...) for name, kind in fields})
        elif library == "dataclass":
            record = dataclasses.make_dataclass("Data", fields, frozen=True)
        else:
            record = msgspec.defstruct("Struct", fields, frozen=True)
        return record, lambda: record(**{name: make() for name, (_, make) in shapes.items()})


def observe(value: Any) -> Any:  # noqa: PLR0911 - one for each kind of value
    """What a program can see of a value. A tuple serves as a list, and an excluded field may be missing."""
    if isinstance(value, datetime):
        return value.isoformat(), (value + timedelta(days=120)).isoformat()
    if isinstance(value, SecretStr):
        return "secret", value.get_secret_value()
    if isinstance(value, User):
        return type(value), value.name, getattr(value, "is_blocked", True)
    if isinstance(value, BaseModel):
        return type(value), sorted(value.model_fields_set), observe(dict(value))
    if dataclasses.is_dataclass(value) or isinstance(value, msgspec.Struct):
        return type(value), [observe(getattr(value, name)) for name in type(value).__annotations__]
    if isinstance(value, Mapping):
        return "dict", [observe(pair) for pair in value.items()]
    if isinstance(value, (set, frozenset)):
        return "set", sorted(repr(observe(member)) for member in value)
    if isinstance(value, (list, tuple)):
        return [observe(item) for item in value]
    return type(value), value
