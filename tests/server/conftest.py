"""A node's queues and caches for tests that need no more of it."""

from collections.abc import AsyncIterator, Iterator

import pytest

from tests.harness.direct_node import DirectLink, DirectNode
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer


@pytest.fixture(scope="session")
def direct_link(servers: dict[str, RedisServer]) -> Iterator[DirectLink]:
    link = DirectLink(servers[DEFAULT_FLAVOUR].port)
    yield link
    link.close()


@pytest.fixture
async def node(direct_link: DirectLink) -> AsyncIterator[DirectNode]:
    begun = await DirectNode(direct_link).begin()
    yield begun
    begun.subscriber.close()
