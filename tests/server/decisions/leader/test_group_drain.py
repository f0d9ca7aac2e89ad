"""Tests that the leader demotes a running primary only when its stream has ended."""

import asyncio
from collections.abc import Collection
from math import inf
from unittest.mock import Mock

import pytest

from simpul_server.decisions.leader.group.core import roles
from simpul_server.decisions.leader.group.core.observation import Observation
from simpul_server.decisions.leader.group.core.roles import RoleChange
from simpul_server.decisions.leader.group.failover import CATCH_UP_S, Failover
from simpul_server.store.topology.group_view import UNASSIGNED, ServerView
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class WrittenPrimary:
    """Stands for the leader's `Watch`. Nodes write to the primary for `writes_s`, and the replica keeps up."""

    def __init__(self, writes_s: float) -> None:
        self.demoted_after_s = inf
        self._writes_s = writes_s
        self._began_s = asyncio.get_running_loop().time()

    @property
    def _elapsed_s(self) -> float:
        return asyncio.get_running_loop().time() - self._began_s

    @property
    def observed(self) -> Observation:
        offset = round(1e6 * min(self._elapsed_s, self._writes_s, self.demoted_after_s))
        follows = "" if self.demoted_after_s == inf else UNASSIGNED
        old = ServerView("old:1", "old", follows, "stream", offset=offset)
        chosen = ServerView("chosen:1", "chosen", "old:1", "stream", offset=offset, is_linked=True)
        return Observation((old.address, chosen.address), (old, chosen))

    async def refresh(self) -> None:
        """`observed` is always current."""

    async def change_roles(self, _: Collection[RoleChange]) -> None:
        self.demoted_after_s = self._elapsed_s


@pytest.mark.parametrize(("writes_s", "earliest_s"), [(0, 0), (0.1, 0.1), (inf, CATCH_UP_S)])
async def test_old_primary_is_demoted_when_writes_end_or_the_time_is_up(
    writes_s: float, earliest_s: float, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(roles, "chosen_view", lambda views, _: views[1])
    monkeypatch.setattr(
        roles, "next_changes", lambda views, *_: [RoleChange(view, UNASSIGNED) for view in views if view.is_primary]
    )
    member, peers = Mock(machine=Mock(state=Mock(adopted={}, in_sync=()))), Mock(is_disputed=lambda _: False)
    failover = Failover(member, Mock(), peers, Mock(), failover_s=3, is_in_term=lambda: True)
    failover.watch = primary = WrittenPrimary(writes_s)

    await failover.assign_roles()

    assert earliest_s <= primary.demoted_after_s <= earliest_s + 0.05
