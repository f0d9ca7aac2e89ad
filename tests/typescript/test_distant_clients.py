"""All three clients keep the shortest lease that the manual advises, behind a delay line and on the real clock.

The round trip is long, so that the pauses of a busy machine are small beside it. The node has TLS, because a renewal
that must open a connection then takes the most round trips.
"""

import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from tests.harness.manual_pages import page
from tests.harness.network.certificates import trusting
from tests.harness.network.delay_line import DelayLines
from tests.harness.support import HttpNode
from tests.typescript.package import built
from tests.typescript.programs import COMMANDS, Program, started

pytestmark = [pytest.mark.slow, pytest.mark.release]
ROUND_TRIP_MS = 500


@pytest.fixture
def only_node(tls_env: dict[str, str]) -> HttpNode:
    """The node as the test reaches it, without a delay."""
    node = HttpNode()
    node.url = tls_env["SIMPUL_URL"]
    node.tls = trusting(Path(tls_env["SSL_CERT_FILE"]).parent)
    return node


@pytest.fixture
def clients(tls_env: dict[str, str]) -> Iterator[dict[str, Program]]:
    built()
    with DelayLines(ROUND_TRIP_MS) as lines, ExitStack() as stack:
        line = lines.to(urlsplit(tls_env["SIMPUL_URL"]).port)
        env = {"SIMPUL_URL": f"https://127.0.0.1:{line.port}", "SSL_CERT_FILE": tls_env["SSL_CERT_FILE"]}
        yield {language: stack.enter_context(started(command, **env)) for language, command in COMMANDS.items()}


def test_lease_of_thirty_round_trips_is_kept_beside_other_calls(
    clients: dict[str, Program], only_node: HttpNode
) -> None:
    """Each client begins without a connection, and holds a lock and a job for two leases."""
    assert "Make a lease at least thirty times as long as a call takes." in page("docs/operate/zones.md").text
    lease_ms = 30 * ROUND_TRIP_MS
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
