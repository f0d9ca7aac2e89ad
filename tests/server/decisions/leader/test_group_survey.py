"""Tests which servers count as reached when the leader asks whether another node should lead."""

from unittest.mock import AsyncMock, Mock

import msgspec
import pytest

from simpul_server.decisions.leader.group.peers import Peers
from simpul_server.store.topology.group_view import ServerView

pytestmark = pytest.mark.anyio


async def test_loading_server_counts_as_reached_neither_by_the_leader_nor_by_other_nodes() -> None:
    results = {
        "ready:1": ServerView("ready:1", "ready", "dead:1", "stream"),
        "loading:1": ServerView("loading:1", "loading", "dead:1", "stream", is_loading=True),
        "dead:1": ConnectionRefusedError(),
    }
    member = Mock(id="n1", members=Mock(voters=["n1"]))
    peers = Peers(member, Mock(survey=AsyncMock(return_value=results)), Mock())

    assert await peers.survey() == {"n1": ["ready"]}
    assert msgspec.msgpack.decode(await peers.handle_survey("n2", b"")) == ["ready"]
