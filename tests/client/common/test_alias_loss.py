"""`publish` and `put` take any model. A reader that loses a field through its alias logs the field's name."""

from typing import Any

import pydantic
import pytest
from pydantic import AliasChoices, BaseModel, ConfigDict, Field
from simpul.common.payload import alias_loss, decode, encode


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


@pytest.fixture(autouse=True)
def nothing_warned(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(alias_loss, "_warned", set())


@pytest.mark.parametrize(
    ("kind", "value", "field"),
    [
        (Payment, Payment(amount=5), "Payment.amount"),
        (Order, Order(payments=[Payment(), Payment(amount=5)]), "Payment.amount"),
        (dict[str, Payment], {"a": Payment(amount=5)}, "Payment.amount"),
        (Order | Payment, Payment(amount=5), "Payment.amount"),
        (ReadByAlias, ReadByAlias.model_validate({"amountCents": 5}), "ReadByAlias.amount"),
        (AliasedDataclass, AliasedDataclass(amountCents=5), "AliasedDataclass.amount"),
        (Payment, Payment(), None),
        (Symmetric, Symmetric.model_validate({"One": 1, "Two": 2, "3": 3}), None),
    ],
)
def test_field_that_is_lost_through_its_alias_is_named_once(
    kind: Any, value: Any, field: str | None, caplog: pytest.LogCaptureFixture
) -> None:
    for _ in range(2):
        assert (decode(encode(value), kind) == value) == (field is None)
    assert [message.split()[0] for message in caplog.messages] == ([field] if field else [])
