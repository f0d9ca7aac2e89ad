"""Retried steps and children involve several scripts, so their tests use the operations of a node."""

from collections.abc import AsyncIterator

import pytest

from tests.harness.in_process.direct_node import DirectLink, DirectNode
from tests.lua.queue.steps.parent import Parent
from tests.lua.stepped_redis import SteppedRedis
from tests.simulator.redis import determinism


@pytest.fixture
async def job(any_server: SteppedRedis) -> AsyncIterator[Parent]:
    if reason := determinism.skip_reason():
        pytest.skip(reason)
    any_server.reset_clock()
    node = await DirectNode(DirectLink(any_server.port)).begin()
    yield Parent(node, any_server)
    node.subscriber.close()
    node.link.close()
