"""Tests when the leader begins its next pass over a replication group."""

import asyncio
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from simpul_server.decisions.leader.group import control
from simpul_server.decisions.leader.group.control import RETRY_S, GroupControl
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio
CHECKS = 10


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


async def test_lost_connection_causes_no_busy_loop_while_passes_wait_for_reports(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Only a pass replaces the lost connection, so until then its event stays set."""
    is_lost = asyncio.Event()
    is_lost.set()
    watch = Mock(disconnections=lambda: [is_lost.wait()])
    monkeypatch.setattr(control, "Failover", Mock(return_value=SimpleNamespace(watch=watch)))
    member = Mock()
    member.machine.state.group = None
    watch.observed.views = ()
    member.runner = Mock(soft_state=SimpleNamespace(term=1), changed=asyncio.Event().wait)
    member.runner.leads.side_effect = [True] * CHECKS + [False]
    group_control = GroupControl(member, Mock(), Mock(), Mock(), failover_s=3)
    group_control.peers = Mock(have_most_reported=lambda: False)
    loop = asyncio.get_running_loop()
    began_s = loop.time()

    await group_control._lead(1)

    assert loop.time() - began_s == pytest.approx(CHECKS * RETRY_S, abs=RETRY_S)
