"""Nodes on Linux, and a Windows virtual environment whose programs use them."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.support import DEADLINE_S, redis_server, shared_cluster
from tests.systems.wine.environment import Windows, installed


@pytest.fixture(scope="session")
def _windows_python() -> Iterator[None]:
    with installed():
        yield


@pytest.fixture(scope="session")
def urls(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[str]]:
    folder = tmp_path_factory.mktemp("cluster")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url) as nodes:
        yield [node.url for node in nodes]


@pytest.fixture
def sp(urls: list[str]) -> Iterator[Simpul]:
    with Simpul(urls, timeout=DEADLINE_S) as client:
        yield client


@pytest.fixture
def windows(_windows_python: None, urls: list[str], tmp_path: Path) -> Windows:
    return Windows(tmp_path, {"SIMPUL_URL": urls[0]})
