"""Two nodes that share a Redis, on virtual time."""

from collections.abc import AsyncIterator

import pytest

from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend
from tests.server.lock.operations.nodes import LockNode, Redis, nodes
from tests.simulator.redis import determinism
from tests.simulator.timed import shared_valkey


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


@pytest.fixture
async def redis() -> AsyncIterator[Redis]:
    if skip_reason := determinism.skip_reason():
        pytest.skip(skip_reason)
    made = Redis(shared_valkey())
    nodes(made, "n1", "n2")
    yield made
    await made.stop()


@pytest.fixture
def one(redis: Redis) -> LockNode:
    return redis.nodes["http://n1"]


@pytest.fixture
def two(redis: Redis) -> LockNode:
    return redis.nodes["http://n2"]
