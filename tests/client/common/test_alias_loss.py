"""`publish` and `put` take any model. A reader raises in place of losing a field through its alias."""

from typing import Annotated, Any

import pydantic
import pytest
from pydantic import AfterValidator, AliasChoices, BaseModel, ConfigDict, Field
from simpul.common.exceptions.misfit_errors import is_marked_as_misfit
from simpul.common.payload import decode, encode


class Payment(BaseModel):
    amount: int = Field(0, serialization_alias="amountCents")


class Order(BaseModel):
    payments: list[Payment]


class ReadByAlias(BaseModel):
    amount: int = Field(0, validation_alias="amountCents")


@pydantic.dataclasses.dataclass
class AliasedDataclass:
    amount: int = Field(0, alias="amountCents")


class Symmetric(BaseModel):
    model_config = ConfigDict(populate_by_name=True)
    one: int = Field(0, alias="One")
    two: int = Field(0, validation_alias="Two")
    three: int = Field(0, validation_alias=AliasChoices("3", "Three"), serialization_alias="Three")


class Price(BaseModel):
    amount: Annotated[int, AfterValidator(abs)]


class Invoice(BaseModel):
    payment: Payment = Payment()
    total: ReadByAlias = ReadByAlias.model_validate({})
    price: Price | None = None


@pytest.mark.parametrize(
    ("kind", "value", "field"),
    [
        (Payment, Payment(amount=5), "Payment.amount"),
        (Order, Order(payments=[Payment(), Payment(amount=5)]), "Payment.amount"),
        (dict[str, Payment], {"a": Payment(amount=5)}, "Payment.amount"),
        (Order | Payment, Payment(amount=5), "Payment.amount"),
        (ReadByAlias, ReadByAlias.model_validate({"amountCents": 5}), "ReadByAlias.amount"),
        (AliasedDataclass, AliasedDataclass(amountCents=5), "AliasedDataclass.amount"),
    ],
)
def test_field_that_would_be_lost_through_its_alias_raises(kind: Any, value: Any, field: str) -> None:
    with pytest.raises(ValueError, match=f"^{field} would lose its value") as raised:
        decode(encode(value), kind)
    assert is_marked_as_misfit(raised.value)


@pytest.mark.parametrize("value", [Payment(), Symmetric.model_validate({"One": 1, "Two": 2, "3": 3})])
def test_aliased_field_that_keeps_its_value_is_read(value: BaseModel) -> None:
    assert decode(encode(value), type(value)) == value


@pytest.mark.parametrize(
    "data",
    [
        {"total": {"amount": "12.00", "amountCents": 1200}},
        {"payment": {"amount": 5}},
        {"tax": {"amountCents": 7}},
        {"price": {"amount": -3}},
    ],
)
def test_foreign_json_with_the_written_name_of_a_field_is_read(data: dict[str, Any]) -> None:
    assert decode(encode(data), Invoice) == Invoice.model_validate(data)
