"""The calls that take a receipt, as parameters of a test."""

from collections.abc import Callable

import pytest

from tests.lua.runner import Runner, delivery_named

Settle = Callable[[Runner, str], str]

SETTLES: dict[str, Settle] = {
    "ack": lambda run, receipt: run.ack(receipt)[0],
    "nack": lambda run, receipt: run.nack(receipt),
    "extend": lambda run, receipt: run.extend(receipt, 60_000),
    "left": lambda run, receipt: run.call("queue.left", "topic", **delivery_named(receipt)).code,
}
each_settle = pytest.mark.parametrize("settle", SETTLES.values(), ids=SETTLES.keys())
