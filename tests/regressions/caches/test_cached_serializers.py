"""Since 0.12.0, `cached` skips a model whose serializer changes a field. The upgrade notes have these remedies."""

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

PROGRAM = """
from pydantic import BaseModel, field_serializer

sp = Simpul(timeout=60)

class Product(BaseModel):
    name: str
    price: float
    tags: list[str]

class ShownProduct(Product):
    title = field_serializer("name")(lambda self, name: name.title())
    cents = field_serializer("price")(lambda self, price: price * 100)
    ordered = field_serializer("tags")(lambda self, tags: sorted(tags))

FIELDS = {"name": "green tea", "price": 2.5, "tags": ["b", "a"]}
expected = ShownProduct(**FIELDS)

@sp.cached(f"{TOPIC}/model", ttl=600)
def without_serializers() -> Product:
    note("model")
    return Product(**FIELDS)

@sp.cached(f"{TOPIC}/dump", ttl=600)
def dumped() -> dict:
    note("dump")
    return ShownProduct(**FIELDS).model_dump(mode="json")

for _ in range(2):
    assert ShownProduct.model_validate(without_serializers(), from_attributes=True) == expected
    assert dumped() == expected.model_dump(mode="json")
"""


@pytest.mark.release
def test_model_without_serializers_and_dump_are_cached_without_a_warning(shop: Shop) -> None:
    assert log_at_exit(shop.python(PROGRAM, "shop.py")) == ""
    assert shop.ledger() == ["model", "dump"]
