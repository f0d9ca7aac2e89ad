"""Membership changes that are retried because the first response was lost."""

from typing import Any, cast

import msgspec
import pytest

from simpul_server.decisions.leader.leader_requests import LeaderClient
from simpul_server.decisions.node.leader_connection import LeaderConnection
from simpul_server.decisions.replicated.commands import Outcome, refused
from simpul_server.error_registry import MemberUnknown
from simpul_server.raft.peers.connection import Unreachable

GONE, NEW = "http://gone", "http://new"


class Leader:
    """Loses the response to the first request. Afterwards it knows no member at `GONE`, and one at `NEW`."""

    def __init__(self) -> None:
        self.asked: list[Any] = []

    async def ask(self, _: str, question: bytes, *__: Any) -> bytes:
        kind, *about = msgspec.msgpack.decode(question)
        self.asked.append((kind, *about[:2]))
        if len(self.asked) == 1:
            raise Unreachable("lost")
        found = refused(MemberUnknown(url=GONE)) if GONE in about else Outcome("ok")
        return msgspec.msgpack.encode(found)


async def nobody() -> None:
    return None


@pytest.fixture
def leader() -> Leader:
    return Leader()


@pytest.fixture
def client(leader: Leader) -> LeaderClient:
    return LeaderClient(cast("LeaderConnection", leader), nobody)


async def test_retried_remove_succeeds_if_the_member_is_gone(client: LeaderClient) -> None:
    await client.change_member("remove", GONE)


async def test_retried_replace_promotes_the_new_node_if_the_old_voter_is_gone(
    client: LeaderClient, leader: Leader
) -> None:
    await client.replace_member(GONE, NEW)
    assert leader.asked[-1] == ("change_member", "promote", NEW)


async def test_retried_move_of_an_unknown_member_fails(client: LeaderClient) -> None:
    with pytest.raises(MemberUnknown):
        await client.move_member(GONE, NEW)
