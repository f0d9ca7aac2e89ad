"""Requests to a leader that hangs: each times out at its own deadline, even while queued behind others."""

import asyncio
from contextlib import closing
from types import SimpleNamespace
from typing import cast

import pytest

from simpul_server.decisions.node.leader_connection import LeaderConnection
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.raft.runner import Runner
from tests.harness.in_process.local_listener import bound, network
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

PATH, DEADLINE_S = "/raft/office", 0.2


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


async def test_queued_requests_time_out_at_their_own_deadlines() -> None:
    listening, leader = bound()  # it accepts no connection, so it hangs
    runner = cast("Runner", SimpleNamespace(soft_state=SimpleNamespace(leader=leader)))
    line = LeaderConnection("me", runner, network("me", leader), {})
    now = asyncio.get_running_loop().time
    began = now()

    async def ask() -> float:
        with pytest.raises(Unreachable):
            await line.ask(PATH, b"", DEADLINE_S)
        return now() - began

    with listening, closing(line):
        assert await asyncio.gather(*(ask() for _ in range(20))) == pytest.approx([DEADLINE_S] * 20)
