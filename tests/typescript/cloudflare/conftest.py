"""The node that the Workers under test use."""

from collections.abc import Iterator

import pytest

from tests.harness.support import NodeProcess, redis_server, shared_cluster


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    folder = tmp_path_factory.mktemp("node")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url, 1) as (started,):
        yield started
