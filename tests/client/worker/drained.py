"""Fixtures for durable jobs that `drain` runs, on a server whose time moves."""

from collections.abc import Iterator

import pytest
from simpul import AsyncSimpul
from simpul.testing import SimpulFixture
from simpul.testing.isolation import isolated


@pytest.fixture(scope="module")
def movable_url(shared_movable_url: str) -> str:
    return shared_movable_url


@pytest.fixture
def asp(movable_url: str) -> AsyncSimpul:
    return AsyncSimpul(movable_url)


@pytest.fixture
def sp(movable_url: str, asp: AsyncSimpul, monkeypatch: pytest.MonkeyPatch) -> Iterator[SimpulFixture]:
    with isolated(movable_url) as client:
        monkeypatch.setattr("simpul.testing.draining.clients", [client])
        monkeypatch.setattr("simpul.testing.draining.async_clients", [asp])
        monkeypatch.setattr("simpul.queue.message._warned", set())
        monkeypatch.setattr("simpul.common.clock.moved_s", 0.0)
        yield client
