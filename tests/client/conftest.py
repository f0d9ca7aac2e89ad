"""Three real nodes for all tests of the client in a process; names are unique, so nothing is emptied."""

import inspect
import itertools
import signal
from collections.abc import AsyncIterator, Callable, Iterator

import pytest
from simpul import AsyncSimpul, Simpul
from simpul.transport import retry_policy

from tests.harness.support import DEADLINE_S, NodeProcess, RedisServer, redis_server, shared_cluster


@pytest.fixture(scope="session")
def redis(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    with redis_server(tmp_path_factory.mktemp("redis")) as server:
        yield server


@pytest.fixture(scope="session")
def nodes(redis: RedisServer, tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[NodeProcess]]:
    with shared_cluster(tmp_path_factory.mktemp("client"), redis.url) as running:
        yield running


@pytest.fixture(scope="session")
def urls(nodes: list[NodeProcess]) -> list[str]:
    return [node.url for node in nodes]


@pytest.fixture(autouse=True)
def _patient_clients(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """A slow node causes no error, no repeated request, and no cached function to run without the cache."""
    # A test with a full or dead Redis of its own waits for the end of the whole timeout.
    if shares_nodes := "nodes" in request.fixturenames:
        for client in (Simpul, AsyncSimpul):
            monkeypatch.setitem(inspect.unwrap(client.__init__).__kwdefaults__, "timeout", DEADLINE_S)
    if (shares_nodes or request.node.get_closest_marker("slow")) and "real_timeouts" not in request.fixturenames:
        for name in ("RESPONSE_TIMEOUT_S", "_CONNECT_S"):
            monkeypatch.setattr(retry_policy, name, DEADLINE_S / 2)


@pytest.fixture
def real_timeouts() -> None:
    """For a test that waits until the client gives up an attempt. It must tolerate further repeats."""


@pytest.fixture
def sp(urls: list[str]) -> Iterator[Simpul]:
    with Simpul(urls, timeout=DEADLINE_S) as client:
        yield client


@pytest.fixture
async def asp(urls: list[str]) -> AsyncIterator[AsyncSimpul]:
    async with AsyncSimpul(urls, timeout=DEADLINE_S) as client:
        yield client


@pytest.fixture(params=["blocking", "async"])
def client(request: pytest.FixtureRequest, sp: Simpul, asp: AsyncSimpul) -> Simpul | AsyncSimpul:
    """For tests that use `either_client`."""
    return sp if request.param == "blocking" else asp


_numbers = itertools.count(1)


@pytest.fixture
def name() -> Callable[[], str]:
    """A name no other test uses."""
    return lambda: f"name-{next(_numbers)}"


@pytest.fixture
def hung(nodes: list[NodeProcess]) -> Iterator[Callable[[], None]]:
    """Stops all nodes where they are; they go on after the test."""

    def hang() -> None:
        for node in nodes:
            node.signal(signal.SIGSTOP)

    yield hang
    for node in nodes:
        node.signal(signal.SIGCONT)
