"""The fast path and uvicorn's own protocol give the same responses and leave the same state."""

import pytest

from tests.harness.in_process.loop_node import LoopNode
from tests.server.http.protocol.fuzz import check


@pytest.mark.slow
def test_fast_path_and_uvicorn_protocol_are_equivalent(loop_node: LoopNode) -> None:
    """`make fuzz` goes on from here."""
    check(loop_node, range(40))
