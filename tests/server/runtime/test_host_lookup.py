"""A name server that does not answer for one host does not keep a node from reaching the others."""

import asyncio
import socket
import threading
from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, contextmanager
from queue import SimpleQueue
from typing import Any

import pytest
import uvloop

from simpul_server.raft.peers import network
from simpul_server.runtime import host_lookup
from tests.harness.network.loopback import needs_loopback_range
from tests.harness.support import DEADLINE_S, free_port

TRIES = 40
"""More than an event loop has threads for lookups."""


async def reach() -> None:
    with pytest.raises(TimeoutError):
        async with asyncio.timeout(0.001):
            await host_lookup.look_up("gone")


async def ask_node() -> None:
    assert await network._ask("http://gone:8001", "") is None


@pytest.mark.parametrize("look_for_it", [reach, ask_node])
def test_a_host_whose_lookup_hangs_does_not_keep_others_from_being_reached(
    monkeypatch: pytest.MonkeyPatch, look_for_it: Callable[[], Awaitable[None]]
) -> None:
    look_up, server_answers = socket.getaddrinfo, threading.Event()

    def of_name_server(host: Any, *more: Any, **further: Any) -> Any:
        if host == "gone":
            server_answers.wait()
            raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")
        return look_up(host, *more, **further)

    async def scenario() -> None:
        try:
            for _ in range(TRIES):
                await look_for_it()
            async with asyncio.timeout(DEADLINE_S):
                await asyncio.get_running_loop().getaddrinfo("localhost", None)
        finally:
            server_answers.set()

    monkeypatch.setattr(socket, "getaddrinfo", of_name_server)
    monkeypatch.setattr(network, "DISCOVERY_TIMEOUT_S", 0.001)
    asyncio.run(scenario())


def test_previous_address_is_used_only_while_dns_is_slow_and_it_is_recent(monkeypatch: pytest.MonkeyPatch) -> None:
    responses: SimpleQueue[str] = SimpleQueue()

    async def scenario() -> None:
        monkeypatch.setattr(host_lookup, "SLOW_S", DEADLINE_S)
        for address in ("127.0.0.1", "127.0.0.2"):
            responses.put(address)
            assert await host_lookup.look_up("moving") == [address]
        monkeypatch.setattr(host_lookup, "SLOW_S", 0)
        only_current = asyncio.create_task(host_lookup.look_up("moving", age_s_max=-1))
        for _ in range(2):
            assert await host_lookup.look_up("moving") == ["127.0.0.2"]
        responses.put("127.0.0.3")
        assert await only_current == ["127.0.0.3"]

    monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: [(0, 0, 0, "", (responses.get(), 0))])
    asyncio.run(scenario())


@contextmanager
def addresses_that(*behaviours: str) -> Iterator[tuple[list[str], int]]:
    """Loopback addresses with a common port. A listener whose backlog is full drops packets."""
    addresses, port = [f"127.0.0.{number + 1}" for number in range(len(behaviours))], free_port()
    with ExitStack() as stack:
        for address, behaviour in zip(addresses, behaviours, strict=True):
            listener = stack.enter_context(socket.socket())
            listener.bind((address, port))
            if behaviour != "refuse":
                listener.listen(0)
            if behaviour == "drop":
                stack.enter_context(socket.create_connection((address, port)))
        yield addresses, port


@needs_loopback_range
@pytest.mark.parametrize("run", [asyncio.run, uvloop.run], ids=["asyncio", "uvloop"])
@pytest.mark.parametrize("faults", [("refuse",), ("drop",), ("drop", "drop"), ("reset", "drop", "refuse")], ids=str)
def test_next_address_of_a_name_is_tried_when_one_fails_or_is_silent(run: Any, faults: tuple[str, ...]) -> None:
    async def connect(**target: Any) -> str:
        _, writer = await asyncio.open_connection(**target)
        address = writer.get_extra_info("peername")[0]
        writer.transport.abort()
        if address != addresses[-1]:
            raise ConnectionResetError  # as during a TLS handshake with a proxy that has no backend
        return address

    with addresses_that(*faults, "accept") as (addresses, port):
        assert run(asyncio.wait_for(host_lookup.connect_to_any(addresses, port, connect), DEADLINE_S)) == addresses[-1]


@needs_loopback_range
async def test_a_name_refuses_connections_only_if_all_its_addresses_do() -> None:
    """A replica that refuses connections counts as dead, and leaves the in-sync set."""
    with addresses_that("refuse", "refuse") as target, pytest.raises(ConnectionRefusedError):
        await host_lookup.connect_to_any(*target, asyncio.open_connection)
    with addresses_that("drop", "refuse") as target, pytest.raises(TimeoutError):
        await asyncio.wait_for(host_lookup.connect_to_any(*target, asyncio.open_connection), 0.2)
