"""Rows of SQLModel and SQLAlchemy as arguments, results, steps and cached values."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from enum import Enum
from typing import Any
from uuid import UUID, uuid4

import pytest
from pydantic import BaseModel, PastDate, field_validator, model_validator
from simpul import AsyncSimpul, Simpul, current_job
from simpul.common.exceptions.misfit_errors import is_marked_as_misfit
from simpul.common.payload import decode, encode, orm_rows
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import pack, unpack
from sqlalchemy import JSON, Float, StaticPool, String, inspect
from sqlalchemy.orm import DeclarativeBase, Mapped, MappedAsDataclass, defer, mapped_column
from sqlmodel import Field, Relationship, Session, SQLModel, create_engine

from tests.harness.support import DEADLINE_S

PRICE = Decimal("12.50")


class Size(Enum):
    SMALL = 1
    LARGE = 2


class Maker(SQLModel, table=True):
    id: int | None = Field(None, primary_key=True)
    founded: date | None = None


class Product(SQLModel, table=True):
    id: int | None = Field(None, primary_key=True)
    price: Decimal = Field(Decimal(0), max_digits=8, decimal_places=2)
    active: bool = True
    code: UUID = Field(default_factory=uuid4, alias="Code")
    size: Size = Size.LARGE
    added: datetime = datetime(2030, 1, 2, 3, tzinfo=UTC)
    warranty: timedelta | None = timedelta(days=2)
    label: bytes = b"new"
    secret: str = Field("", exclude=True)
    maker_id: int | None = Field(None, foreign_key="maker.id")
    maker: Maker | None = Relationship()


class Problem(BaseModel):
    reason: str


class Unvalidated(SQLModel, table=True):
    """What the database returns here differs from what validation would make of it."""

    id: int = Field(None, primary_key=True)
    balance: Decimal = Field(gt=0)
    password: str
    due: date = Field(None, nullable=True)
    born: PastDate = Field(sa_type=Maker.__table__.c.founded.type)
    problems: list[Problem] = Field(sa_type=JSON)
    day: date = Field(sa_type=String)
    weight: Decimal = Field(sa_type=Float)

    @field_validator("password")
    @classmethod
    def hashed(cls, password: str) -> str:
        return f"hash of {password}"


class Page(BaseModel):
    items: list[Product]


class Offer(SQLModel):
    item: Product


@dataclass
class Line:
    item: Product


class Base(MappedAsDataclass, DeclarativeBase):
    pass


class Note(Base):
    __tablename__ = "note"
    id: Mapped[int] = mapped_column(primary_key=True)
    text: Mapped[str] = mapped_column(default="", deferred=True)


SHAPES = pytest.mark.parametrize(
    ("kind", "wrap", "unwrap"),
    [
        pytest.param(Product, lambda row: row, lambda row: row, id="row"),
        pytest.param(Product | None, lambda row: row, lambda row: row, id="optional"),
        pytest.param(Maker | Product | Problem, lambda row: row, lambda row: row, id="union"),
        pytest.param(dict[str, list[Product]], lambda row: {"a": [row]}, lambda rows: rows["a"][0], id="collections"),
        pytest.param(Page, lambda row: Page(items=[row]), lambda page: page.items[0], id="pydantic"),
        pytest.param(list[Offer], lambda row: [Offer(item=row)], lambda offers: offers[0].item, id="sqlmodel"),
        pytest.param(Line, Line, lambda line: line.item, id="dataclass"),
    ],
)


@pytest.fixture
def session() -> Iterator[Session]:
    engine = create_engine("sqlite://", poolclass=StaticPool, connect_args={"check_same_thread": False})
    for base in (SQLModel, Base):
        base.metadata.create_all(engine)
    with Session(engine) as session:
        session.add_all([Product(price=PRICE, active=False, maker=Maker()), Note(1, "long")])
        session.commit()
        session.expunge_all()
        yield session
    engine.dispose()


def columns(row: SQLModel) -> dict[str, tuple[type, Any]]:
    return {name: (type(value := getattr(row, name)), value) for name in type(row).model_fields}


def cached_as(sp: Simpul, key: str, kind: Any, compute: Callable[[], Any]) -> Any:
    compute.__annotations__["return"] = kind
    return sp.cached(key, ttl=3600, compute=60)(compute)


@SHAPES
def test_unset_fields_of_a_row_stay_unset_so_that_an_update_clears_nothing(kind, wrap, unwrap) -> None:
    packed = pack(wrap(Product(id=1, price=PRICE)), kind, "row", "job")
    copy = unwrap(unpack(packed.json, kind, packed.notes, "row"))
    assert copy.model_dump(exclude_unset=True) == {"id": 1, "price": PRICE}


def copy_in_job(row: Any) -> Any:
    packed = pack(row, type(row), "row", "job")
    return unpack(packed.json, type(row), packed.notes, "row")


def test_saved_row_has_all_columns_set_and_an_edited_one_only_the_edited(session) -> None:
    product = session.get(Product, 1)
    assert copy_in_job(product).model_dump(exclude_unset=True) == product.model_dump()
    product.price = PRICE * 2
    assert copy_in_job(product).model_dump(exclude_unset=True) == {"price": PRICE * 2}


class Parcel(SQLModel, table=True):
    id: int | None = Field(default=None, primary_key=True)
    _weight: int | None = None


def test_private_number_of_a_row_travels() -> None:
    parcel = Parcel(id=1)
    parcel._weight = 7
    assert copy_in_job(parcel)._weight == 7


@SHAPES
def test_cache_hit_of_a_row_equals_the_miss(sp, name, session, caplog, *, kind, wrap, unwrap) -> None:
    product = cached_as(sp, name(), kind, lambda: wrap(session.get(Product, 1)))
    miss, hit = unwrap(product()), unwrap(product())
    assert hit is not miss
    assert (columns(hit), hit.price * 2, caplog.text) == (columns(miss), 25, "")


@SHAPES
def test_committed_row_is_returned_uncached_and_frees_the_lease(
    sp, name, session, caplog, *, kind, wrap, unwrap
) -> None:
    row, key = session.get(Product, 1), name()
    result = wrap(row)
    session.commit()
    product = cached_as(sp, key, kind, lambda: result)
    assert unwrap(product()) is row
    read = sp._run(sp._cache_reader.read(key, strong=True, fill=60))
    assert (read.found, read.filling_ms, read.fill_token) == (False, None, None)
    assert unwrap(product()) is row
    assert not session.in_transaction()
    assert ["session.refresh" in message for message in caplog.messages] == [True]


@pytest.mark.parametrize(("deferred", "is_cached"), [("price", False), ("secret", True)])
async def test_deferred_column_prevents_caching_unless_excluded(
    asp: AsyncSimpul, name, session, deferred, is_cached
) -> None:
    @asp.cached(name(), ttl=3600, compute=60)
    async def product() -> Product:
        return session.get(Product, 1, options=[defer(getattr(Product, deferred))])

    miss, second = await product(), await product()
    assert (second is not miss, second.price) == (is_cached, PRICE)


@pytest.mark.parametrize(("is_attached", "reason"), [(True, "does not fit its type"), (False, "session.refresh")])
def test_mapped_dataclass_is_returned_uncached(sp, name, session, caplog, *, is_attached, reason) -> None:
    row, key = session.get(Note, 1), name()
    if not is_attached:
        session.close()
    assert cached_as(sp, key, Note, lambda: row)() is row
    assert (sp.get(key, strong=True), reason in caplog.text) == (None, True)


def test_row_keeps_its_types_as_argument_step_and_result(sp, name, session, caplog) -> None:
    seen = []

    def unchanged(row: Product) -> Product:
        seen.append(columns(row))
        return row

    @sp.task(name(), keep=3600)
    def forward(row: Product) -> Product:
        return unchanged(current_job().step("copy", unchanged, row))

    row = session.get(Product, 1)
    with sp.running_workers():
        unchanged(forward.enqueue(row).result(wait=DEADLINE_S))
    assert seen == [columns(row)] * 3
    assert "logged once" not in caplog.text


def test_conversion_runs_no_validators_and_keeps_the_types_of_the_database(session) -> None:
    plain = {"password": "a", "problems": [{"reason": "b"}], "day": "2030-01-02", "weight": 0.1}
    session.add(row := Unvalidated(balance=-PRICE, born=date.max, **plain))
    session.commit()
    session.refresh(row)
    assert columns(decode(row.model_dump_json(warnings=False).encode(), Unvalidated)) == columns(row)


def test_model_validator_gets_converted_columns() -> None:
    class Refund(SQLModel, table=True):
        amount: Decimal = Field(primary_key=True)

        @model_validator(mode="after")
        def positive(self) -> Any:
            assert self.amount > 0, "not positive"
            return self

    assert decode(b'[{"amount":"12.50"}]', list[Refund])[0].amount == PRICE
    with pytest.raises(ValueError, match="not positive"):
        decode(b'{"amount":"-1"}', Refund)


def test_row_in_a_union_does_not_absorb_other_members() -> None:
    values = [Problem(reason="sold out"), Maker(founded=date.min), Product(), None]
    copies = decode(encode(values), list[Product | Maker | Problem | None])
    assert [*map(type, copies)] == [*map(type, values)]
    assert decode(b'{"price":"12.50","dropped":1}', Product | Problem).price == PRICE


def test_converted_row_can_be_merged_into_a_session(session) -> None:
    merged = session.merge(decode(encode(session.get(Product, 1)), Product))
    assert inspect(merged).persistent
    assert not session.is_modified(merged)


def test_loaded_relationship_is_left_out(session) -> None:
    row = session.get(Product, 1)
    assert row.maker is not None
    assert decode(encode(Page(items=[row])), Page).items[0].maker is None


@pytest.mark.parametrize(
    "send",
    [
        lambda sp, key, row: sp.topic(key).publish(row),
        lambda sp, key, row: sp.topic(key).publish_many([{"page": Page(items=[row])}]),
        lambda sp, key, row: sp.topic(key).schedule("nightly", row, every=60),
        lambda sp, key, row: sp.put(key, row),
        lambda sp, key, row: sp.put_many({key: [row]}),
        lambda sp, key, row: sp.job(key, "order").signal("paid", row),
    ],
)
def test_committed_row_is_refused_in_place_of_arriving_with_defaults(sp, name, session, send) -> None:
    session.add(row := Product(price=PRICE))
    session.commit()
    with pytest.raises(TypeError, match=r"Product has expired .*price.*session\.refresh") as raised:
        send(sp, name(), row)
    assert is_marked_as_misfit(raised.value)


def test_committed_row_in_an_untyped_result_is_encoded_with_a_warning(session, caplog, monkeypatch) -> None:
    monkeypatch.setattr("simpul.common.warn_once._subjects", {})
    session.add(row := Product(price=PRICE))
    session.commit()
    assert [encode(row), encode([row])] == [b"{}", b"[{}]"]
    assert ["session.refresh" in message for message in caplog.messages] == [True]


def test_refusal_of_a_committed_argument_says_refresh(sp, name, session) -> None:
    @sp.task(name())
    def ship(row: Product) -> None: ...

    session.add(row := Product(price=PRICE))
    session.commit()
    with pytest.raises(TypeError, match=r"row: Product has expired .*price.*session\.refresh"):
        ship.enqueue(row)


def test_only_models_that_can_hold_rows_are_searched() -> None:
    class Prices(BaseModel):
        by_size: dict[Size, list[Decimal | None]]

    class Envelope(BaseModel):
        content: dict[str, Any]

    kinds = (Prices, Problem, Envelope, Page, Maker)
    assert [kind for kind in kinds if orm_rows.may_hold_rows(kind)] == [Envelope, Page, Maker]


def unpacked(row: Product) -> Product:
    packed = pack(row, Product, "row", "job")
    return unpack(packed.json, Product, packed.notes, "row")


def test_relationship_of_a_copy_raises_when_read_and_loads_in_a_session(session) -> None:
    row = session.get(Product, 1)
    assert pack(row, Product, "row", "job").change is None
    copy = unpacked(unpacked(row))
    with pytest.raises(ValueChanged, match=r"row\.maker was not stored"):
        _ = copy.maker
    assert session.merge(copy).maker.id == 1
    copy.id = 2
    session.add(copy)
    session.commit()
    assert copy.maker.id == 1


def test_relationship_of_a_copy_can_be_assigned(session) -> None:
    copy = unpacked(session.get(Product, 1))
    copy.maker = Maker(id=7)
    assert copy.maker.id == 7


def test_loaded_relationship_is_a_change_and_logs_nothing(session, caplog) -> None:
    row = session.get(Product, 1)
    assert row.maker is not None
    assert "row.maker is a relationship" in str(pack(row, Product, "row", "job").change)
    assert caplog.messages == []


def test_expired_column_of_a_copy_raises_in_place_of_showing_its_default(session) -> None:
    row = session.get(Product, 1)
    session.commit()
    with pytest.raises(ValueChanged, match=r"row\.active was not stored"):
        _ = unpacked(row).active
