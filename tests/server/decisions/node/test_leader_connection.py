"""LeaderRequests to a leader that hangs: each gives up at its own deadline, also those that wait for their turn."""

import asyncio
from types import SimpleNamespace
from typing import Any, cast

import pytest

from simpul_server.decisions.node.leader_connection import LeaderConnection
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.raft.runner import Runner
from tests.server.raft.peers.local_listener import bound, network

PATH, DEADLINE_S = "/raft/office", 0.2


async def ask_one_that_hangs(questions: int) -> list[float]:
    """How long each of so many at once waited for nothing, in s."""
    heard: list[asyncio.StreamWriter] = []

    async def hang(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        heard.append(writer)

    listening, leader = bound()
    server = await asyncio.start_server(hang, sock=listening)
    runner = cast("Runner", SimpleNamespace(soft_state=SimpleNamespace(leader=leader)))
    line = LeaderConnection("me", runner, network("me", leader), {})
    loop: Any = asyncio.get_running_loop()

    async def ask() -> float:
        began = loop.time()
        with pytest.raises(Unreachable):
            await line.ask(PATH, b"", DEADLINE_S)
        return float(loop.time() - began)

    try:
        return await asyncio.gather(*(ask() for _ in range(questions)))
    finally:
        line.close()
        for writer in heard:
            writer.transport.abort()
        server.close()
        await server.wait_closed()


def test_nobody_waits_for_the_deadlines_of_those_before() -> None:
    waited = asyncio.run(ask_one_that_hangs(20))
    assert max(waited) < 10 * DEADLINE_S, "one after the other they would take twenty times as long"
