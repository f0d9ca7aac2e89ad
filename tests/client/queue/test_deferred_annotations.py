"""Since Python 3.14, an annotation may name a class that is defined later, or only for type checkers."""

import sys

import pytest
from simpul.cache.caching import _return_type

PROGRAM = """
from dataclasses import dataclass
from simpul import Simpul

sp = Simpul("http://127.0.0.1:1")

def local_task():
    @sp.task("orders")
    def restock(item: Item) -> list[Item]: ...

    @dataclass
    class Item:
        count: int

    return restock, Item

@sp.task("orders")
def ship(order: Order, notes: list[OnlyForTypeCheckers] | None = None) -> Order: ...

@sp.topic("mails").worker
def send(message: Message[Order]) -> None: ...

@sp.locked("order:{order.id}")
def lock(order: Order) -> None: ...

@sp.cached("order:{number}", ttl=1, ignore=["database"])
def load(number: int, database: OnlyForTypeCheckers) -> Order: ...

@dataclass
class Order:
    id: int
"""


@pytest.fixture
def program() -> dict:
    # Earlier versions get the same meaning with this import.
    head = "" if sys.version_info >= (3, 14) else "from __future__ import annotations\n"
    exec(head + PROGRAM, names := {"__name__": __name__})  # noqa: S102
    return names


def test_a_task_resolves_annotations_that_are_defined_after_it(program: dict) -> None:
    order = program["Order"]
    program["ship"].call(order(7), ["fragile"])
    assert program["ship"]._task.result_type is order
    with pytest.raises(TypeError, match="order: Expected `object`, got `int`"):
        program["ship"].call(7)
    with pytest.raises(TypeError, match=r"notes\[0\] would arrive as dict instead of Order.*TYPE_CHECKING"):
        program["ship"].call(order(7), [order(8)])
    if sys.version_info >= (3, 14):
        restock, item = program["local_task"]()
        assert restock._task.result_type == list[item]


def test_a_cached_function_resolves_its_return_type_alone(program: dict) -> None:
    assert _return_type(program["load"].__wrapped__) is program["Order"]
