"""One real node over one real server for all HTTP tests of a process; names are unique, so nothing is emptied."""

import itertools
from collections.abc import Iterator

import pytest

from tests.harness import support
from tests.harness.clients.wire import Wire, connected
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import NewName, NodeProcess, free_port, redis_server, shared_cluster


@pytest.fixture(scope="session")
def node(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess | LoopNode]:
    if support.NODES_LIVE_HERE:
        yield request.getfixturevalue("loop_node")
        return
    folder = tmp_path_factory.mktemp("http")
    port = str(free_port())
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, 1, METRICS_PORT=port) as nodes:
        yield nodes[0]


@pytest.fixture(scope="module")
def loop_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LoopNode]:
    """For tests that look into the node's loop, or that compare it with uvicorn's own protocol.

    It ends with the module. Its thread would otherwise call the fake clocks and sleeps of later tests, and move them.
    """
    with shared_loop_node(tmp_path_factory.mktemp("loop")) as running:
        yield running


@pytest.fixture(autouse=True)
def no_error_in_the_loop(caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    """Fail on errors in asyncio's log: a bug in the protocol code may show only there, and not in the response."""
    yield
    assert not [one.getMessage() for one in caplog.get_records("call") if one.name == "asyncio"]


@pytest.fixture
def wire(loop_node: LoopNode) -> Iterator[Wire]:
    """A raw connection to `loop_node`."""
    with connected(loop_node.port) as one:
        yield one


_numbers = itertools.count(1)


@pytest.fixture
def name() -> NewName:
    """A name no other test uses."""
    return lambda: f"name-{next(_numbers)}"


@pytest.fixture
def topic(name: NewName) -> str:
    """One such name. So are the fixtures with the names below."""
    return name()


key = lock = resource = topic
