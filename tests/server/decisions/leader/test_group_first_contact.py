"""Tests that a new leader judges an operator's order only when it has tried to reach every server."""

import asyncio
from math import inf
from unittest.mock import AsyncMock, Mock

import pytest

from simpul_server.decisions.leader.group import control, watch
from simpul_server.decisions.leader.group.control import GroupControl
from simpul_server.decisions.leader.group.watch import Watch
from simpul_server.store.topology.group_connection import TIMEOUT_S
from simpul_server.store.topology.group_view import ServerView
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio
CONNECTS_IN_S = {"near:1": 0, "distant:1": TIMEOUT_S / 2, "hung:1": inf}


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


def slow_connection(_: object, address: str, *__: object) -> Mock:
    async def take_control(*_: object) -> None:
        await asyncio.sleep(min(CONNECTS_IN_S[address], 1_000))

    view = AsyncMock(return_value=ServerView(address, address, "", "stream"))
    return Mock(is_lost=asyncio.Event(), take_control=take_control, view=view)


async def test_order_after_an_election_waits_for_a_distant_server_but_not_for_a_hung_one(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    command_for_order = Mock()
    monkeypatch.setattr(control, "command_for_order", command_for_order)
    monkeypatch.setattr(watch, "RoleConnection", slow_connection)
    group, member = Mock(addresses=tuple(CONNECTS_IN_S), url=Mock(seeds=tuple(CONNECTS_IN_S))), Mock()
    group.link.connects = 0
    member.machine.state.outcomes = {}
    group_control = GroupControl(member, group, Mock(), Mock(), failover_s=3)
    group_control.peers = Mock(voter_of_other_group=lambda: None)
    group_control._failover = failover = AsyncMock(watch=Watch(group, "cluster", AsyncMock()))
    began_s = asyncio.get_running_loop().time()

    await group_control.fail_over("distant:1", "id", accepts_loss=False, by="")
    failover.watch.close()

    observed = command_for_order.call_args.args[0]
    assert [view.address for view in observed.views] == ["near:1", "distant:1"]
    assert asyncio.get_running_loop().time() - began_s < 2 * TIMEOUT_S
