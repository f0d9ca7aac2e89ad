"""A node's queues and caches for tests that need no more of it."""

from collections.abc import AsyncIterator, Iterator

import pytest

from tests.harness.in_process.direct_node import DirectLink, DirectNode
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, RedisServer


@pytest.fixture(scope="session")
def direct_link(servers: dict[str, RedisServer]) -> Iterator[DirectLink]:
    link = DirectLink(servers[DEFAULT_FLAVOUR].port)
    yield link
    link.close()


@pytest.fixture
async def direct_node(direct_link: DirectLink, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[DirectNode]:
    for timeout in ("api.caller.ROLLBACK_S_MAX", "cache.prefix_removal.BUILD_INDEX_TIMEOUT_S"):
        monkeypatch.setattr(f"simpul_server.{timeout}", DEADLINE_S)
    begun = await DirectNode(direct_link).begin()
    yield begun
    begun.subscriber.close()
