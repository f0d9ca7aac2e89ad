"""The scripts under test on each flavour of server."""

from collections.abc import Iterator

import pytest

from tests.harness.support import RedisServer, ServersByFlavour
from tests.lua.memory_rules import with_first_write_check
from tests.lua.runner import Runner
from tests.lua.stepped_redis import SteppedRedis
from tests.simulator.redis import determinism


def pytest_itemcollected(item: pytest.Item) -> None:
    """On the real clock, a busy machine ends the short leases of these tests."""
    if determinism.skip_reason() and "servers" in getattr(item, "fixturenames", ()):
        item.add_marker(pytest.mark.slow)


@pytest.fixture(scope="session")
def servers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, RedisServer]]:
    with ServersByFlavour(SteppedRedis, tmp_path_factory) as started:
        yield started


@pytest.fixture
def run(any_server: SteppedRedis) -> Runner:
    any_server.reset_clock()
    runner = Runner(any_server)
    runner.scripts = with_first_write_check(runner.scripts, any_server)
    return runner
