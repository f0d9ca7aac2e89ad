"""The blocking connection with the sockets of Windows, which are imitated. tests/systems/wine has real ones."""

import socket
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field

import pytest
from simpul.transport.blocking_connection import Connection
from simpul.transport.host_addresses import HostAddresses
from simpul.transport.response_errors import why_failed

TIMEOUT_S = 10.0
REFUSAL_S = 2.0


@dataclass
class Network:
    """Decides how a connection begins. No time passes, and each connection leads to a server that never responds."""

    addresses: list[str] = field(default_factory=list)
    accepts_after_s: dict[str, float] = field(default_factory=dict)
    tries: list[tuple[str, float]] = field(default_factory=list)
    reads_s: list[float] = field(default_factory=list)


@pytest.fixture
def network(monkeypatch: pytest.MonkeyPatch) -> Iterator[Network]:
    network = Network()

    class Socket(socket.socket):
        def connect(self, address: tuple[str, int]) -> None:
            network.tries.append((address[0], self.gettimeout()))
            if self.gettimeout() < network.accepts_after_s.get(address[0], REFUSAL_S):
                raise TimeoutError
            if address[0] not in network.accepts_after_s:
                raise ConnectionRefusedError
            super().connect(server.getsockname())

        def recv(self, size: int) -> bytes:
            network.reads_s.append(self.gettimeout())
            raise TimeoutError

    def resolve(*_: object) -> list[tuple]:
        return [(socket.AF_INET, socket.SOCK_STREAM, 0, "", (address, 80)) for address in network.addresses]

    with socket.create_server(("127.0.0.1", 0)) as server, monkeypatch.context() as patch:
        patch.setattr(socket, "socket", Socket)
        patch.setattr(socket, "getaddrinfo", resolve)
        yield network


def connected(addresses: HostAddresses | None = None) -> closing[Connection]:
    return closing(Connection("http://host", {}, None, TIMEOUT_S, addresses))


@pytest.mark.parametrize(
    ("addresses", "accepts_after_s", "tries"),
    [
        (["::1", "127.0.0.1"], {"127.0.0.1": 0}, [("::1", 0.05), ("127.0.0.1", 0.05)]),
        (["::1", "127.0.1.1"], {"127.0.1.1": 0}, [("::1", 0.05), ("127.0.1.1", 0.05)]),
        (["::1", "127.0.0.1"], {"::1": 0}, [("::1", 0.05)]),
        (["::1", "127.0.0.1"], {"::1": 1}, [("::1", 0.05), ("127.0.0.1", 0.05), ("::1", TIMEOUT_S)]),
        (["::1", "192.0.2.1"], {"192.0.2.1": 0}, [("::1", TIMEOUT_S), ("192.0.2.1", TIMEOUT_S)]),
        (["127.0.0.1"], {"127.0.0.1": 1}, [("127.0.0.1", TIMEOUT_S)]),
    ],
    ids=["ipv4", "other-loopback", "ipv6", "busy-server", "not-only-loopback", "one-address"],
)
def test_loopback_addresses_get_a_short_try_first(network: Network, addresses, accepts_after_s, tries) -> None:
    network.addresses, network.accepts_after_s = addresses, accepts_after_s
    with connected() as connection:
        assert network.tries == tries
        assert connection.sock.gettimeout() == TIMEOUT_S


def test_next_connection_begins_with_the_loopback_address_that_accepted(network: Network) -> None:
    network.addresses, network.accepts_after_s = ["::1", "127.0.0.1"], {"127.0.0.1": 0}
    with connected(remembered := HostAddresses()), connected(remembered):
        assert [address for address, _ in network.tries] == ["::1", "127.0.0.1", "127.0.0.1"]


def test_refusal_is_reported_if_no_loopback_address_accepts(network: Network) -> None:
    network.addresses = ["::1", "127.0.0.1"]
    with pytest.raises(ConnectionRefusedError):
        connected()


@pytest.mark.parametrize(
    ("platform", "in_main_thread", "reads_s"),
    [("win32", True, [0.25, 0.25, 0.125]), ("win32", False, [0.625]), ("linux", True, [0.625])],
)
def test_only_the_main_thread_on_windows_reads_in_slices(
    network: Network, monkeypatch: pytest.MonkeyPatch, platform: str, in_main_thread: bool, reads_s: list[float]
) -> None:
    network.addresses, network.accepts_after_s = ["127.0.0.1"], {"127.0.0.1": 0}
    with monkeypatch.context() as patch:
        patch.setattr(sys, "platform", platform)
        opened = connected()
    with opened as connection, ThreadPoolExecutor() as pool:
        if in_main_thread:
            assert connection.receive_within(0.625) is None
        else:
            assert pool.submit(connection.receive_within, 0.625).result() is None
        assert network.reads_s == reads_s
        assert connection.sock.gettimeout() == 0.625


@pytest.mark.parametrize(
    ("error", "reason"),
    [
        (ConnectionRefusedError(10061, "No connection could be made"), "Connection refused"),
        (ConnectionRefusedError(22, "The remote computer refused the network connection"), "Connection refused"),
        (socket.gaierror(11001, "getaddrinfo failed"), "getaddrinfo failed"),
        (OSError(10051, "The network is unreachable."), "The network is unreachable"),
    ],
)
def test_socket_errors_of_windows_are_explained(monkeypatch: pytest.MonkeyPatch, error: OSError, reason: str) -> None:
    with monkeypatch.context() as patch:
        patch.setattr(sys, "platform", "win32")
        explanation = why_failed(error, "http://host")
    assert explanation == reason
