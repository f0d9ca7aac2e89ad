"""Connections between nodes, on real sockets: deadlines, one retry, no mix-up, and what a stranger can do."""

from __future__ import annotations

import asyncio
import json
import socket
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import NamedTuple

import pytest

from simpul_server.raft.peers import listener
from simpul_server.raft.peers.channel import GREETING, HELLO_BYTES_MAX, NONCE_BYTES, Answer, Hello
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.raft.peers.listener import Listener
from simpul_server.raft.peers.network import Network
from simpul_server.tls.certificates import Certificates
from tests.harness.in_process.local_listener import SECRET, bound, listen, network
from tests.harness.network.certificates import make_certificates, settings_of
from tests.harness.support import DEADLINE_S, eventually

NEXT = "known-to-all-members-next"
PATH = "/raft/append"
ME = "http://127.0.0.1:1"

Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]
Serve = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]


@pytest.fixture(scope="module")
def anyio_backend() -> tuple[str, dict[str, bool]]:
    """Use the same event loop as the nodes."""
    return "asyncio", {"use_uvloop": True}


@asynccontextmanager
async def serving(at: socket.socket, serve: Serve) -> AsyncIterator[None]:
    async def end(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            await serve(reader, writer)
        except (asyncio.IncompleteReadError, ConnectionError):
            pass  # the other side has gone, as it may
        finally:
            writer.transport.abort()

    server = await asyncio.start_server(end, sock=at)
    try:
        yield
    finally:
        server.close()


class Node:
    """A listening node that records its requests."""

    def __init__(self, url: str = "") -> None:
        """`url`: how the others know it, if not by where it listens."""
        self.socket, self.own_url = bound()
        self.url = url or self.own_url
        self.port = self.socket.getsockname()[1]
        self.asked: list[tuple[str, bytes]] = []
        self.behaviour: Callable[[bytes], Awaitable[bytes]] = self._echo
        self.by = network(self.url, ME)
        self.listener: Listener

    async def __aenter__(self) -> Node:
        self.listener = await listen(self.socket, self.by, {PATH: self._answer})
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.listener.stop()

    async def _answer(self, sender: str, body: bytes) -> bytes:
        self.asked.append((sender, body))
        return await self.behaviour(body)

    async def _echo(self, body: bytes) -> bytes:
        return body

    def connection(self, by: Network | None = None) -> Connection:
        return Connection(by or network(ME, self.url), self.url, 100)


# Requests


async def test_requests_share_a_connection() -> None:
    async with Node() as node:
        connection = node.connection()
        for body in (b"one", b"two"):
            assert await connection.post(PATH, body, DEADLINE_S) == Answer("", body)
        assert len(node.listener._open) == 1
        assert node.asked == [(ME, b"one"), (ME, b"two")]
        connection.close()


async def test_a_connection_closed_by_the_other_side_costs_one_retry_on_a_fresh_one() -> None:
    async with Node() as node:
        connection = node.connection()
        await connection.post(PATH, b"one", DEADLINE_S)

        async def close_once(_: bytes) -> bytes:
            node.behaviour = node._echo
            next(iter(node.listener._open)).abort()
            return b""

        node.behaviour = close_once
        assert await connection.post(PATH, b"two", DEADLINE_S) == Answer("", b"two")
        assert [body for _, body in node.asked] == [b"one", b"two", b"two"]
        connection.close()


async def test_a_refused_connection_is_reported_at_once() -> None:
    async with Node() as node:
        connection = node.connection()
    with pytest.raises(Unreachable, match="nothing listens"):
        await connection.post(PATH, b"x", DEADLINE_S)


async def test_a_late_response_is_never_matched_to_the_next_request() -> None:
    async with Node() as node:
        is_late = asyncio.Event()

        async def wait(body: bytes) -> bytes:
            await is_late.wait()
            return body

        node.behaviour = wait
        connection = node.connection()
        with pytest.raises(Unreachable, match=r"no response within 0\.3 s"):
            await connection.post(PATH, b"one", 0.3)
        is_late.set()
        assert await connection.post(PATH, b"two", DEADLINE_S) == Answer("", b"two")
        connection.close()


async def test_an_oversized_response_is_rejected() -> None:
    async with Node() as node:
        with pytest.raises(Unreachable, match="bytes"):
            await node.connection().post(PATH, b"x" * 10_000, DEADLINE_S)


# Where a node listens


async def test_a_node_is_found_where_its_public_url_says_that_it_listens() -> None:
    public = socket.create_server(("127.0.0.1", 0))
    async with Node(f"http://127.0.0.1:{public.getsockname()[1]}") as node:

        async def advertise_port(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            head = await reader.readuntil(b"\r\n\r\n")
            assert head.startswith(b"GET /raft/state ")
            writer.write(b'HTTP/1.0 200 OK\r\n\r\n{"term":1,"peer_address":"127.0.0.1:%d"}' % node.port)
            await writer.drain()
            writer.write_eof()
            await reader.read()

        async with serving(public, advertise_port):
            connection = node.connection()
            assert await connection.post(PATH, b"x", DEADLINE_S) == Answer("", b"x")
            connection.close()


async def test_joining_node_that_is_refused_under_an_alias_asks_again_for_the_members_url(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("simpul_server.raft.peers.network.ASK_EVERY_S", 0)
    monkeypatch.setattr("simpul_server.raft.peers.network.ASK_S", DEADLINE_S)
    async with Node("http://127.0.0.1:2") as node:
        public_port = int(node.own_url.rpartition(":")[2])
        connection = Connection(network(ME), node.own_url, 100)
        assert "it takes this node for" in (await connection.post(PATH, b"x", DEADLINE_S)).text

        async def send_state(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            await reader.readuntil(b"\r\n\r\n")
            state = {"peer_address": f"127.0.0.1:{node.port}", "peers": {node.url: {"self": True}}}
            writer.write(b"HTTP/1.0 200 OK\r\n\r\n" + json.dumps(state).encode())
            writer.write_eof()
            await reader.read()

        async with serving(socket.create_server(("127.0.0.1", public_port)), send_state):
            assert await connection.post(PATH, b"x", DEADLINE_S) == Answer("", b"x")
        connection.close()


# What strangers can do


class Outcome(NamedTuple):
    answer: Answer | None
    asked: list[tuple[str, bytes]]
    """The requests that the node accepted."""
    seen: bytes
    """The bytes that a man in the middle could read."""


async def through(change: Callable[[bytes], bytes], body: bytes) -> Outcome:
    """Send a request through a proxy that applies `change` to the bytes."""
    way, url = bound()
    seen = b""

    async def pump(source: asyncio.StreamReader, to: asyncio.StreamWriter) -> None:
        nonlocal seen
        while data := await source.read(65536):
            seen += data
            to.write(change(data))
        to.close()

    async with Node(url) as node:

        async def carry(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            there, to = await asyncio.open_connection("127.0.0.1", node.port)
            await asyncio.gather(pump(reader, to), pump(there, writer))

        async with serving(way, carry):
            connection = node.connection()
            try:
                return Outcome(await connection.post(PATH, body, DEADLINE_S), node.asked, seen)
            except Unreachable:
                return Outcome(None, node.asked, seen)
            finally:
                connection.close()


async def test_tampered_requests_are_rejected_and_the_secret_is_never_sent() -> None:
    faithful = await through(lambda data: data, b"three")
    assert (faithful.answer, faithful.asked) == (Answer("", b"three"), [(ME, b"three")])
    assert b"three" in faithful.seen
    assert SECRET.encode() not in faithful.seen
    forged = await through(lambda data: data.replace(b"three", b"seven"), b"three")
    assert (forged.answer, forged.asked) == (None, [])


class _Mistaken(Network):
    def hello(self, to: str) -> Hello:
        return super().hello("n3")


@pytest.mark.parametrize(
    ("by", "refusal"),
    [
        (lambda url: network(ME, url, secret="another-secret-altogether"), "SIMPUL_CLUSTER_SECRET"),
        (lambda url: network(ME, url, cluster="d"), "belongs to cluster d"),
        (lambda url: network("http://127.0.0.1:2", url), "no longer, a member"),
        (lambda url: _Mistaken("c", ME, [url], [SECRET]), "it takes this node for n3"),
    ],
    ids=["another secret", "another cluster", "no member", "taken for another"],
)
async def test_only_cluster_members_are_accepted(by: Callable[[str], Network], refusal: str) -> None:
    async with Node() as node:
        try:
            result_text = (await node.connection(by(node.url)).post(PATH, b"x", DEADLINE_S)).text
        except Unreachable as error:
            result_text = str(error)
        assert refusal in result_text
        assert node.asked == []


@pytest.mark.parametrize(
    "said",
    [b"", GREETING, b"HTTP/1.1 200 OK\r\n" * 1000, GREETING + bytes(NONCE_BYTES) + b"\xff" * 100],
    ids=["nothing", "half a greeting", "another protocol", "an endless frame"],
)
async def test_a_listener_that_is_not_a_node_counts_as_unreachable(said: bytes) -> None:
    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(said)
        writer.write_eof()
        assert SECRET.encode() not in await reader.read()

    listening, url = bound()
    async with serving(listening, serve):
        with pytest.raises(Unreachable):
            await Connection(network(ME, url), url, 100).post(PATH, b"x", DEADLINE_S)


@pytest.mark.parametrize("has_tls", [False, True], ids=["plain", "tls"])
async def test_unauthenticated_connections_are_closed_and_do_not_lock_nodes_out(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, *, has_tls: bool
) -> None:
    strangers_max = 16  # both ends of all connections must fit into the 256 open files of macOS
    monkeypatch.setattr(listener, "STRANGERS_MAX", strangers_max)
    node = Node()
    other = network(ME, node.url)
    if has_tls:
        make_certificates(tmp_path, "localhost")
        certificate, key = settings_of(tmp_path, "localhost").values()
        node.by.tls = other.tls = Certificates(certificate, key, str(tmp_path / "ca.pem"))

    async def crowd() -> list[Streams]:
        return [await asyncio.open_connection("127.0.0.1", node.port) for _ in range(2 * strangers_max)]

    async def expect_closed(*strangers: Streams) -> None:
        for reader, writer in strangers:
            greeted = len(await asyncio.wait_for(reader.read(), DEADLINE_S))
            assert greeted in (0, len(GREETING) + NONCE_BYTES), "a greeting at the most, and the end"
            writer.close()

    async with node:
        monkeypatch.setattr(listener, "PROVE_S", 0.1)
        await expect_closed(*await crowd())
        await eventually(lambda: not node.listener._open, "nothing of theirs to be kept")
        await eventually(lambda: node.listener._counts.strangers >= 2 * strangers_max, "all to be counted")

        monkeypatch.setattr(listener, "PROVE_S", 2 * DEADLINE_S)
        staying = await crowd()
        assert await node.connection(other).post(PATH, b"x", DEADLINE_S) == Answer("", b"x")
        loud = await asyncio.open_connection("127.0.0.1", node.port)
        # Random bytes could look like the start of a TLS record, and OpenSSL would then wait for its rest.
        loud[1].write(b"x" * NONCE_BYTES + (HELLO_BYTES_MAX + 1).to_bytes(4, "big") + bytes(100))
        await expect_closed(loud, *staying[:strangers_max])
    await expect_closed(*staying[strangers_max:])


async def test_nodes_stay_connected_during_a_rolling_secret_rotation() -> None:
    async with Node() as node:
        # Each step of a replacement, as the nodes that have taken it and those that have not show their secrets.
        for known, shown in (([SECRET, NEXT], SECRET), ([SECRET, NEXT], NEXT), ([NEXT, SECRET], SECRET)):
            node.by.secrets = known
            connection = node.connection(network(ME, node.url, secret=shown))
            assert await connection.post(PATH, b"x", DEADLINE_S) == Answer("", b"x")
            connection.close()
        node.by.secrets = [NEXT]
        with pytest.raises(Unreachable, match="SIMPUL_CLUSTER_SECRET differs"):
            await node.connection(network(ME, node.url)).post(PATH, b"x", DEADLINE_S)
