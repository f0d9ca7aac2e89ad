"""A node finds out by a read whether one script call reaches all partitions."""

import hiredis
import pytest

from tests.harness.in_process.direct_node import DirectNode


async def is_confirmed(node: DirectNode) -> bool:
    check = node.caches.single_server
    assert not check.is_confirmed(), "nothing is known before the first check"
    await check._checking
    return check.is_confirmed()


async def test_single_server_is_confirmed(direct_node: DirectNode) -> None:
    assert await is_confirmed(direct_node)


async def test_sharded_redis_that_refuses_the_call_is_not_confirmed(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(direct_node.link, "ask_packed", lambda _: hiredis.ReplyError("ERR keys in several slots"))
    assert not await is_confirmed(direct_node)


async def test_proxy_that_runs_the_call_on_the_shard_of_its_first_key_is_not_confirmed(direct_node: DirectNode) -> None:
    direct_node.link.ask("DEL", direct_node.keys.partitions[-1].fence)
    assert not await is_confirmed(direct_node)
