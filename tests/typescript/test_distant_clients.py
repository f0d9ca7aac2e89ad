"""All three clients keep their leases behind a delay line, on the real clock.

The round trip is long, so that the pauses of a busy machine are small beside it.
"""

import time
from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from tests.harness.network.delay_line import DelayLines
from tests.harness.support import NodeProcess, redis_server, shared_cluster
from tests.typescript.package import built
from tests.typescript.programs import COMMANDS, Program, program

pytestmark = [pytest.mark.slow, pytest.mark.release]
ROUND_TRIP_MS = 1000


@pytest.fixture(scope="module")
def only_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    built()
    folder = tmp_path_factory.mktemp("distant")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url, nodes=1) as (node,):
        yield node


@pytest.fixture
def clients(only_node: NodeProcess) -> Iterator[dict[str, Program]]:
    with DelayLines(ROUND_TRIP_MS) as lines, ExitStack() as stack:
        url = lines.to(only_node.port).url
        yield {language: stack.enter_context(program(language, [url])) for language in COMMANDS}


def test_lease_of_ten_round_trips_is_kept_beside_other_calls(
    clients: dict[str, Program], only_node: NodeProcess
) -> None:
    """Each client begins without a connection, and holds a lock and a job for two leases."""
    lease_ms = 10 * ROUND_TRIP_MS
    for name, client in clients.items():
        task = {"task": "act", "args": ["wait"]}
        only_node.ok("/queue/publish", topic=name, id="job", data=task, keep_finished_ms=600_000)
        client.send("hold", name, lease_ms)
        client.send("work", name, lease_ms)
    for client in clients.values():
        client.expect("held")
        client.expect("began")

    ends_at = time.monotonic() + 2 * lease_ms / 1000
    while time.monotonic() < ends_at:
        for name, client in clients.items():
            client.send("increment", name)
        for client in clients.values():
            client.expect("increment")

    for name, client in clients.items():
        client.send("open", name)
        client.send("open", "job")
        assert client.expect("hold") is None, name
        job = only_node.ok("/queue/find", topic=name, id="job", wait_ms=50_000)
        assert (job["state"], job["attempts"]) == ("done", 1), name
