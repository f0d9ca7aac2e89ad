"""Defaults that lack their field's type, computed fields and sets for an `Iterable` are no changes."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from itertools import count
from pathlib import Path
from typing import Annotated, Any
from uuid import UUID, uuid4
from zoneinfo import ZoneInfo

import attrs
import msgspec
import pydantic
import pytest
from pydantic import AfterValidator, BaseModel, Field, create_model
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import Rule, pack, unpack, unpack_result

pytestmark = pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")

Cents = Annotated[Decimal, AfterValidator(lambda euros: euros * 100)]
numbers = count()


class Invoice(BaseModel):
    vat: Decimal = 0.19
    folder: Path = "reports"
    tags: set[str] = []


@dataclass
class DataInvoice:
    vat: Decimal = 0.19
    folder: Path = "reports"
    tags: set[str] = field(default_factory=list)


@attrs.define
class AttrsInvoice:
    vat: Decimal = 0.19
    folder: Path = "reports"
    tags: set[str] = attrs.Factory(list)


class StructInvoice(msgspec.Struct):
    vat: Decimal = 0.19
    folder: Path = "reports"
    tags: set[str] = []


class CorrectedInvoice(BaseModel):
    vat: Decimal = Decimal("0.19")
    folder: Path = Path("reports")
    tags: set[str] = set()


class Price(BaseModel):
    cents: Cents


@dataclass
class Ticket:
    id: UUID = field(init=False)
    number: int = field(init=False)
    label: str = field(init=False)

    def __post_init__(self) -> None:
        self.id, self.number, self.label = uuid4(), next(numbers), str(uuid4())


@dataclass
class Connection:
    _token: str = field(init=False)

    def __post_init__(self) -> None:
        self._token = str(uuid4())


@dataclass(order=True)
class HeapItem:
    priority: int
    item: Any = field(compare=False)


@dataclass
class Selection:
    ids: Iterable[int]


@attrs.define
class Account:
    _owner: str | None = None


@pydantic.dataclasses.dataclass
class Import:
    errors: list[str] | None = field(init=False, default=None)


@dataclass
class Draft:
    note: str | None = None

    def __post_init__(self) -> None:
        self.note = None


@dataclass
class Upload:
    content: bytes = "name"


@dataclass
class Login:
    reply: Annotated[str | None, Field(exclude=True)] = field(init=False, default=None)


@dataclass
class Receipt:
    number: int = field(init=False)
    """Pydantic writes such a field only if it has a default."""
    label: str = field(init=False, default="")

    def __post_init__(self) -> None:
        self.number, self.label = next(numbers), str(uuid4())


def with_field(record: Any, name: str, value: Any) -> Any:
    setattr(record, name, value)
    return record


def round_trip(value: Any, kind: Any, rule: Rule) -> Any:
    packed = pack(value, kind, "value", rule)
    assert packed.change is None
    return unpack(packed.json, kind, packed.notes, "value")


def assert_refused(value: Any, kind: Any, rule: Rule) -> None:
    packed = pack(value, kind, "value", rule)
    assert packed.change
    with pytest.raises(ValueChanged):
        unpack(packed.json, kind, packed.notes, "value")


@pytest.mark.parametrize("kind", [Invoice, DataInvoice, AttrsInvoice, StructInvoice])
def test_default_gets_its_declared_type_in_a_job_and_stays_as_it_is_in_a_cache(kind: Any) -> None:
    in_job, cached = round_trip(kind(), kind, "job"), round_trip(kind(), kind, "exact")
    assert (in_job.vat, in_job.folder, in_job.tags) == (Decimal("0.19"), Path("reports"), set())
    assert (cached.vat, cached.folder, cached.tags) == (0.19, "reports", [])


def test_value_of_the_wrong_type_among_defaults_is_named() -> None:
    packed = pack([DataInvoice(), DataInvoice(vat=0.07)], list[DataInvoice], "value", "job")
    assert packed.change.startswith("value[1].vat would arrive as Decimal instead of float")


@pytest.mark.parametrize("rule", ["job", "exact"])
@pytest.mark.parametrize(
    ("annotation", "default"),
    [(Cents, 0.5), (Cents, Decimal(5)), (list[Cents], [0.5]), (Price, {"cents": 0.5}), (Any, Decimal(5))],
)
def test_default_that_would_get_another_value_is_refused(annotation: Any, default: Any, rule: Rule) -> None:
    model = create_model("Order", total=(annotation, default))
    assert_refused(model(), model, rule)


@pytest.mark.parametrize(
    "record",
    [Account("ada"), with_field(Import(), "errors", ["late"]), with_field(Draft(), "note", "urgent"), Upload()],
    ids=lambda record: type(record).__name__,
)
def test_field_that_would_be_reset_to_its_default_or_read_as_base64_is_refused(record: Any) -> None:
    assert_refused(record, type(record), "job")


@pytest.mark.parametrize("kind", [Invoice, DataInvoice, CorrectedInvoice])
def test_result_whose_defaults_0_19_0_has_noted_as_changes_is_read(kind: Any) -> None:
    notes = (
        b'{"unset":["folder","tags","vat"],'
        b'"fields":[["vat",{"type":"float"}],["folder",{"type":"str"}],["tags",{"type":"list"}]]}'
    )
    copy = unpack(b'{"vat":0.19,"folder":"reports","tags":[]}', kind, notes, "value")
    assert vars(copy) == vars(CorrectedInvoice())


@pytest.mark.parametrize("rule", ["job", "exact"])
def test_scalar_field_without_init_keeps_its_value(rule: Rule) -> None:
    tickets = [Ticket(), Ticket()]
    assert round_trip(tickets, list[Ticket], rule) == tickets


def test_computed_field_with_a_private_name_is_not_copied_into_the_notes() -> None:
    connection = Connection()
    assert connection._token.encode() not in bytes(pack(connection, Connection, "value").notes)
    assert_refused(connection, Connection, "job")


def test_computed_field_that_a_model_excludes_is_not_copied_into_the_notes() -> None:
    model = create_model("Visit", login=(Login, ...))
    visit = model(login=with_field(Login(), "reply", "hunter2"))
    assert b"hunter2" not in bytes(pack(visit, model, "value").notes)
    assert_refused(visit, model, "job")


def test_computed_field_inside_a_model_keeps_its_value() -> None:
    model = create_model("Counter", receipts=(list[Receipt], ...))
    counter = model(receipts=[Receipt(), Receipt()])
    assert round_trip(counter, model, "job") == counter


@pytest.mark.parametrize("name", ["_otp", "_cvv", "_pin_code", "_card_pin", "_ssn", "_passcode"])
def test_private_number_whose_name_suggests_a_secret_is_not_copied_into_the_notes(name: str) -> None:
    model = type("Check", (BaseModel,), {name: None, "__module__": __name__})
    assert b"424242" not in bytes(pack(with_field(model(), name, 424242), model, "value").notes)


def test_field_that_is_not_compared_must_not_change_either() -> None:
    assert_refused(HeapItem(1, Decimal(5)), HeapItem, "job")


@pytest.mark.parametrize(
    ("kind", "wrap", "unwrap"),
    [
        (Iterable[int], lambda ids: ids, lambda ids: ids),
        (Collection[int] | None, frozenset, lambda ids: ids),
        (dict[str, Iterable[int]], lambda ids: {"a": ids}, lambda groups: groups["a"]),
        (Selection, Selection, lambda selection: selection.ids),
    ],
)
def test_set_arrives_as_the_list_of_an_iterable(kind: Any, wrap: Any, unwrap: Any) -> None:
    assert sorted(unwrap(round_trip(wrap({8, 0, 3}), kind, "job"))) == [0, 3, 8]


def test_members_of_a_set_for_an_iterable_are_still_checked_and_restored() -> None:
    times = {datetime(2030, 1, 1, tzinfo=ZoneInfo(name)) for name in ("Europe/Rome", "Asia/Tokyo", "America/Lima")}
    assert repr(sorted(round_trip(times, Iterable[datetime], "job"))) == repr(sorted(times))
    assert pack({Decimal(1)}, Iterable[Any], "value", "job").change
    assert_refused({1}, list[int], "job")


def test_result_whose_set_for_an_iterable_0_19_0_has_noted_as_a_change_is_read() -> None:
    assert unpack_result(b"[0,3]", Iterable[int], b'{"type":"set"}', "the result") == [0, 3]
    with pytest.raises(ValueChanged):
        unpack_result(b"[0,3]", list[int], b'{"type":"set"}', "the result")
