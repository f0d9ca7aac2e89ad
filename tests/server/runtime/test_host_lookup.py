"""A name server that does not answer for one host does not keep a node from reaching the others."""

import asyncio
import socket
import threading
from collections.abc import Awaitable, Callable
from queue import SimpleQueue
from typing import Any

import pytest

from simpul_server.raft.peers import network
from simpul_server.runtime import host_lookup
from tests.harness.support import DEADLINE_S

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
    monkeypatch.setattr(network, "ASK_S", 0.001)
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


def test_next_address_of_a_name_is_tried_after_a_refusal() -> None:
    async def connect(address: str) -> str:
        if address == "::1":
            raise ConnectionRefusedError
        return address

    assert asyncio.run(host_lookup.connect_to_any(["::1", "127.0.0.1"], connect)) == "127.0.0.1"
