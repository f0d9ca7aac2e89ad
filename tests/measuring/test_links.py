"""The delay lines of the benchmark. Times have only lower bounds, which hold on a machine of any speed."""

import socket
from argparse import Namespace
from collections.abc import Iterator
from time import perf_counter

import pytest

from loadtest.links import Link, Links
from loadtest.stage import BenchError, Stage
from tests.harness.support import DEADLINE_S, free_port

pytestmark = pytest.mark.release
Ends = tuple[socket.socket, socket.socket]


@pytest.fixture
def links() -> Iterator[Links]:
    with Stage(Namespace()) as stage:
        yield Links(stage)


@pytest.fixture
def ends(links: Links) -> Iterator[Ends]:
    """The client's and the server's socket of a connection on the client link."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(DEADLINE_S)
        port = links.to(Link.CLIENT, listener.getsockname()[1])
        with socket.create_connection(("127.0.0.1", port), DEADLINE_S) as client, listener.accept()[0] as server:
            server.settimeout(DEADLINE_S)
            yield client, server


@pytest.mark.parametrize("round_trip_ms", [1, 40])
def test_reported_delay_is_between_the_set_and_the_observed_delay(links: Links, ends: Ends, round_trip_ms: int) -> None:
    links.set_round_trips({Link.CLIENT: round_trip_ms, Link.REDIS: 3_600_000})
    began = perf_counter()
    for sender, receiver in (ends, reversed(ends)):
        sender.sendall(b"x")
        assert receiver.recv(1) == b"x"
    observed_ms = 1000 * (perf_counter() - began)
    assert round_trip_ms <= links.measured_round_trip_ms() <= observed_ms


def test_bytes_and_close_stay_in_order_when_the_delay_is_lowered(links: Links, ends: Ends) -> None:
    client, server = ends
    for round_trip_ms, chunk in ((600, b"a"), (300, b"b"), (0, b"c")):
        links.set_round_trips({Link.CLIENT: round_trip_ms})
        client.sendall(chunk)
    client.close()
    with server.makefile("rb") as received:
        assert received.read() == b"abc"


def test_line_to_a_closed_port_ends_the_connection_and_reports_no_delay(links: Links) -> None:
    with socket.create_connection(("127.0.0.1", links.to(Link.CLIENT, free_port())), DEADLINE_S) as client:
        assert client.recv(1) == b""
    with pytest.raises(BenchError, match="no traffic"):
        links.measured_round_trip_ms()
