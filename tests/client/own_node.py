"""Fixtures for a module that makes so many topics that the shared cluster would serve its listings from a cache."""

import pytest

from tests.harness.support import redis_server, shared_cluster


@pytest.fixture(scope="module")
def nodes(tmp_path_factory):
    folder = tmp_path_factory.mktemp("own-node")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, 1) as running:
        yield running


@pytest.fixture
def urls(nodes):
    return [node.url for node in nodes]
