"""The short way of operations and uvicorn's own give the same answers, and leave the same behind."""

import pytest

from tests.server.http.loop_node import LoopNode
from tests.server.http.protocol.fuzz import check


@pytest.mark.slow
def test_two_ways_to_one_node_do_not_differ(loop_node: LoopNode) -> None:
    """`make fuzz` goes on from here."""
    check(loop_node, range(40))
