"""Changes of the members whose first answer was lost."""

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
    """Does not answer the first question. After that, it knows no member at `GONE`, and one at `NEW`."""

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


async def test_a_member_that_is_gone_was_removed(client: LeaderClient) -> None:
    await client.change_member("remove", GONE)


async def test_a_node_has_its_vote_if_the_voter_that_it_replaces_is_gone(client: LeaderClient, leader: Leader) -> None:
    await client.replace_member(GONE, NEW)
    assert leader.asked[-1] == ("change_member", "promote", NEW)


async def test_a_member_that_is_unknown_was_not_moved(client: LeaderClient) -> None:
    with pytest.raises(MemberUnknown):
        await client.move_member(GONE, NEW)
