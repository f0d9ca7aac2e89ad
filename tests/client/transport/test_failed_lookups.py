"""Which idle connections a client keeps and uses when it cannot open a new one."""

import errno
import socket
from collections.abc import Callable, Iterator

import pytest
from simpul.aio.connections import Connections as AsyncConnections
from simpul.blocking.connections import Connections
from simpul.common import clock
from simpul.transport.call import Call, list_nodes_after
from simpul.transport.nodes import Headers, Nodes
from simpul.transport.response_errors import ConnectionFailed
from simpul.transport.wire import IDLE_S

from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.support import DEADLINE_S

RENEWAL = Call("/lock/renew", b"{}")
NEEDS_SECOND_CONNECTION = Call("/lock/renew", b"{}", spared_connections=1)
TRY_AGAIN = socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")
OTHER_ERRORS = [
    socket.gaierror(socket.EAI_NONAME, "Name or service not known"),
    ConnectionRefusedError(errno.ECONNREFUSED, "Connection refused"),
    TimeoutError(),
]


class Pool:
    """The connections to one server, behind a resolver that the test controls."""

    def __init__(self, server: ScriptedServer, monkeypatch: pytest.MonkeyPatch) -> None:
        self.server = server
        self.error: OSError | None = None
        self.during_lookup: Callable[[], object] | None = None
        self._connections = Connections(Headers(Nodes([server.url]), None), None)
        self._monkeypatch = monkeypatch
        self._resolve = socket.getaddrinfo
        monkeypatch.setattr(socket, "getaddrinfo", self._getaddrinfo)

    def _getaddrinfo(self, *arguments, **options):
        action, self.during_lookup = self.during_lookup, None
        if action is not None:
            action()
        if self.error is not None:
            raise self.error
        return self._resolve(*arguments, **options)

    @property
    def idle_count(self) -> int:
        return len(self._connections._idle[self.server.url])

    def send(self, call: Call = RENEWAL) -> None:
        self._connections.send(self.server.url, call, {}, DEADLINE_S, DEADLINE_S)

    def open_two(self) -> None:
        self.during_lookup = self.send
        self.send()

    def advance(self, seconds: float) -> None:
        self._monkeypatch.setattr(clock, "moved_s", clock.moved_s + seconds)


@pytest.fixture
def pool(monkeypatch: pytest.MonkeyPatch) -> Iterator[Pool]:
    with ScriptedServer(lambda _: response()) as server:
        yield Pool(server, monkeypatch)


def test_expired_connection_is_not_used_after_a_temporary_failure_of_a_lookup(pool: Pool) -> None:
    pool.send()
    pool.advance(IDLE_S)
    pool.error = TRY_AGAIN
    with pytest.raises(ConnectionFailed):
        pool.send()
    assert (len(pool.server.requests), pool.idle_count) == (1, 0)


@pytest.mark.parametrize("error", [TRY_AGAIN, *OTHER_ERRORS], ids=["try again", "unknown name", "refused", "timeout"])
def test_only_a_temporary_failure_of_a_lookup_leaves_the_idle_connections_open(pool: Pool, error) -> None:
    pool.send()
    pool.error = error
    with pytest.raises(ConnectionFailed):
        pool.send(NEEDS_SECOND_CONNECTION)
    assert pool.idle_count == (error is TRY_AGAIN)


async def test_async_client_keeps_its_connection_after_a_temporary_failure_of_a_lookup(pool: Pool) -> None:
    url = pool.server.url.replace("127.0.0.1", "localhost")
    connections = AsyncConnections(Headers(Nodes([url]), None), None, 10)
    await connections.send(url, RENEWAL, {}, DEADLINE_S, DEADLINE_S)
    connections._pools[url, url].connector.forget_addresses()
    pool.error = TRY_AGAIN
    with pytest.raises(ConnectionFailed):
        await connections.send(url, NEEDS_SECOND_CONNECTION, {}, DEADLINE_S, DEADLINE_S)
    await connections.send(url, RENEWAL, {}, DEADLINE_S, DEADLINE_S)
    connections._pools[url, url].clear()
    assert (len(pool.server.requests), len(pool.server.opened)) == (2, 1)


def test_expired_connections_are_closed_and_replaced(pool: Pool) -> None:
    pool.open_two()
    pool.advance(IDLE_S)
    pool.send()
    assert (len(pool.server.opened), pool.idle_count) == (3, 1)


@pytest.mark.parametrize("error", [TRY_AGAIN, *OTHER_ERRORS], ids=["try again", "unknown name", "refused", "timeout"])
def test_request_for_the_list_of_nodes_that_cannot_connect_closes_no_connection(pool: Pool, error) -> None:
    pool.send()
    pool.error = error
    with pytest.raises(ConnectionFailed):
        pool.send(list_nodes_after(RENEWAL))
    assert pool.idle_count == 1


def test_expired_connection_does_not_count_as_the_one_that_is_spared_for_a_renewal(pool: Pool) -> None:
    pool.open_two()
    pool.advance(IDLE_S / 2)
    pool.send()
    pool.advance(IDLE_S / 2)
    pool.send(list_nodes_after(RENEWAL))
    assert len(pool.server.opened) == 3
