"""Multi-lock requests acquire all locks or none, and a failed request leaves nothing behind."""

import asyncio
from functools import partial
from types import SimpleNamespace
from typing import Any

import msgspec
import pytest

from simpul_server.api.caller import Caller
from simpul_server.error_registry import LockHeld
from simpul_server.limits import LEASE_MS_SHORT
from simpul_server.lock.acquire import AcquireRequest, acquire
from simpul_server.lock.lock_keys import grouped
from simpul_server.store.connection.memory_limit import LOCK_BYTES
from tests.server.lock.operations.nodes import LockNode, Redis, loading, lost

NAMES = ["a", "b", "c"]
"""Each in a partition of its own."""


async def free(node: LockNode, *names: str) -> bool:
    """Whether bob gets all these locks at once."""
    for name in names:
        try:
            await node.ask("acquire", resource=name, owner="bob", timeout=0)
        except Exception:
            return False
    return True


async def test_the_names_are_of_different_partitions(redis: Redis) -> None:
    assert len(grouped(redis.keys, NAMES)) == len(NAMES)


@pytest.mark.parametrize("more", [{"timeout": 0}, {"timeout": 100}, {"timeout": 100, "request_id": "id"}], ids=repr)
async def test_a_refused_request_holds_nothing(one: LockNode, two: LockNode, more: dict[str, Any]) -> None:
    """Also after a wait that is longer than outcomes are usually kept."""
    last = grouped(one.redis.keys, NAMES)[-1][0].resource
    await two.ask("acquire", resource=last, owner="carol", ttl_ms=200_000)
    refused = await one.refusal("acquire_all", resources=NAMES, owner="alice", **more)
    assert (refused.code, refused.fields["resource"]) == ("lock_held", last)
    assert await free(two, *{*NAMES} - {last})


async def test_request_whose_last_reply_is_lost_releases_all_its_locks(one: LockNode, two: LockNode) -> None:
    for number in range(len(NAMES)):
        count = iter(range(len(NAMES)))

        def act(at: int = number, count: Any = count) -> None:
            if next(count) == at:
                lost()
            one.link.after["lock.acquire_all"] = one.link.after["lock.acquire"] = act

        act_first = act
        one.link.after["lock.acquire"] = act_first
        refused = await one.refusal("acquire_all", resources=NAMES, owner="alice", timeout=0)
        assert refused.code == "outcome_unknown"
        one.link.after.clear()
        await asyncio.sleep(0.01)
        assert await free(two, *NAMES)
        for name in NAMES:
            await two.ask("release", resource=name, owner="bob")


async def test_request_that_redis_refused_needs_no_rollback(one: LockNode) -> None:
    one.link.before["lock.acquire"] = loading
    assert (await one.refusal("acquire", resource="r", owner="alice", request_id="id")).code == "store_loading"
    await one.ask("acquire", resource="r", owner="bob")
    assert (await one.refusal("acquire", resource="r", owner="alice", request_id="id", timeout=0)).code == "lock_held"
    await asyncio.sleep(0.01)
    assert one.link.calls == ["lock.acquire"] * 3


async def test_grant_with_a_request_id_is_rolled_back_if_its_reply_is_lost(one: LockNode, two: LockNode) -> None:
    one.link.after["lock.acquire"] = lost
    assert (await one.refusal("acquire", resource="r", owner="alice", request_id="id")).code == "outcome_unknown"
    await asyncio.sleep(0.01)
    assert await free(two, "r")


async def test_leases_that_grow_old_while_others_are_taken_are_renewed(one: LockNode, two: LockNode) -> None:
    last = grouped(one.redis.keys, NAMES)[-1][0].resource
    await two.ask("acquire", resource=last, owner="carol", ttl_ms=60_000)
    asked = asyncio.create_task(one.ask("acquire_all", resources=NAMES, owner="alice", ttl_ms=3_000, timeout=30))
    await asyncio.sleep(20)
    assert not await free(two, *{*NAMES} - {last}), "they are kept for as long as it waits"
    await two.ask("release", resource=last, owner="carol")
    granted = await asked
    assert granted["ttl_ms"] > 2_900
    assert granted["waited_ms"] == pytest.approx(20_000, rel=0.03)


async def test_wait_restarts_if_the_locks_acquired_so_far_are_lost(redis: Redis, one: LockNode, two: LockNode) -> None:
    last = grouped(redis.keys, NAMES)[-1][0].resource
    await two.ask("acquire", resource=last, owner="carol", ttl_ms=60_000)
    asked = asyncio.create_task(one.ask("acquire_all", resources=NAMES, owner="alice", ttl_ms=3_000, timeout=30))
    await asyncio.sleep(1)
    redis.begin_generation()
    two.follow()
    granted = await asked
    assert {token >> 36 for token in granted["tokens"].values()} == {2}
    assert granted["waited_ms"] < 5_000


async def test_a_lock_that_ends_during_the_wait_for_another_is_taken_again(one: LockNode, two: LockNode) -> None:
    first, _, last = (group[0].resource for group in grouped(one.redis.keys, NAMES))
    await two.ask("acquire", resource=last, owner="carol")
    asked = asyncio.create_task(one.ask("acquire_all", resources=NAMES, owner="alice", ttl_ms=3_000, timeout=20))
    await asyncio.sleep(0.5)
    await two.ask("release", resource=first, owner="alice")
    await asyncio.sleep(1)
    assert not await free(two, first)
    await two.ask("release", resource=last, owner="carol")
    assert await asked


@pytest.mark.parametrize("cause", ["loss of data", "pause"])
async def test_locks_that_end_before_the_last_is_taken_are_taken_again(redis: Redis, two: LockNode, cause: str) -> None:
    loop: Any = asyncio.get_running_loop()
    end = redis.begin_generation if cause == "loss of data" else partial(loop.pass_time, 4)
    two.link.after["lock.acquire"] = lambda: two.link.before.update({"lock.acquire": end})
    granted = await two.ask("acquire_all", resources=NAMES, owner="alice", mode="shared", ttl_ms=3_000, timeout=0)
    assert granted["mode"] == "shared"
    assert await two.ask("renew_all", resources=NAMES, owner="alice", tokens=granted["tokens"])


async def test_request_gives_up_if_its_leases_always_expire_before_the_last_lock(one: LockNode) -> None:
    loop: Any = asyncio.get_running_loop()

    def pause() -> None:
        loop.pass_time(4)
        one.link.before["lock.acquire"] = pause

    pause()
    refused = await one.refusal("acquire_all", resources=NAMES, owner="alice", ttl_ms=3_000, timeout=0)
    assert refused.code == "lock_lost"


async def test_wait_timeout_reports_the_queue_position(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    asked = [
        asyncio.create_task(two.refusal("acquire", resource="r", owner=f"for {wait_s} s", timeout=wait_s))
        for wait_s in (3, 2)
    ]
    assert [(await one_asked).fields["position"] for one_asked in asked] == [1, 2]
    assert two.waiting.parked == 0


async def test_a_client_that_leaves_holds_nothing_and_waits_for_nothing(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    asked = asyncio.create_task(two.ask("acquire", resource="r", owner="carol", timeout=20))
    await asyncio.sleep(1)
    asked.cancel()
    await asyncio.wait([asked])
    await asyncio.sleep(0.01)
    await one.ask("release", resource="r", owner="alice")
    assert await free(one, "r")


async def test_waiters_of_a_dead_node_block_nobody(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", mode="shared", ttl_ms=60_000)
    asked = asyncio.create_task(two.ask("acquire", resource="r", owner="carol", timeout=60))
    await asyncio.sleep(1)
    reader = {"resource": "r", "mode": "shared", "timeout": 0}
    assert (await one.refusal("acquire", owner="bob", **reader)).code == "lock_held", "a writer waits"
    two.link.is_up = False
    await asyncio.sleep(11)
    assert await one.ask("acquire", owner="bob", **reader)
    asked.cancel()
    await asyncio.wait([asked])
    two.link.is_up = True


async def test_retry_does_not_return_a_force_released_lock(one: LockNode, two: LockNode) -> None:
    same = {"resource": "r", "owner": "alice", "request_id": "id"}
    first = (await one.ask("acquire", **same))["token"]
    assert (await one.ask("acquire", **same))["token"] == first
    copy = one.redis.valkey.copy()
    await one.ask("force_release", resource="r", reason="its host is gone")
    one.redis.valkey.go_back(copy)
    assert (await two.refusal("acquire", **same)).code == "lock_released"


class TestUpgrades:
    async def begin(self, node: LockNode, *owners: str) -> list[int]:
        return [(await node.ask("acquire", resource="r", owner=one, mode="shared"))["token"] for one in owners]

    async def test_an_upgrade_waits_for_the_other_readers(self, one: LockNode, two: LockNode) -> None:
        alice, _ = await self.begin(one, "alice", "bob")
        asked = asyncio.create_task(one.ask("upgrade", resource="r", owner="alice", token=alice, timeout=20))
        await asyncio.sleep(5)
        await two.ask("release", resource="r", owner="bob")
        granted = await asked
        assert granted["waited_ms"] == pytest.approx(5_000, rel=0.05)
        assert granted["token"] > alice

    @pytest.mark.parametrize("leaves", [False, True])
    async def test_an_upgrade_that_ends_without_the_lock_keeps_no_reader_out(
        self, one: LockNode, two: LockNode, leaves: bool
    ) -> None:
        alice, _ = await self.begin(one, "alice", "bob")
        asked = asyncio.create_task(one.refusal("upgrade", resource="r", owner="alice", token=alice, timeout=2))
        await asyncio.sleep(1)
        assert (await two.refusal("acquire", resource="r", owner="carol", mode="shared", timeout=0)).code == "lock_held"
        if leaves:
            asked.cancel()
            await asyncio.wait([asked])
            await asyncio.sleep(0.01)
        else:
            assert (await asked).code == "lock_held"
        assert await two.ask("acquire", resource="r", owner="carol", mode="shared", timeout=0)

    async def test_upgrade_whose_reply_is_lost_is_retried_and_gets_its_grant(self, one: LockNode) -> None:
        alice, _ = await self.begin(one, "alice", "bob")
        asked = asyncio.create_task(one.ask("upgrade", resource="r", owner="alice", token=alice, timeout=20))
        await asyncio.sleep(1)
        one.link.after["lock.upgrade"] = lost
        await one.ask("release", resource="r", owner="bob")
        granted = await asked
        assert (granted["token"], granted["waited_ms"] < 2_200) == (alice + 2, True)

    async def test_upgrade_with_zero_timeout_does_not_wait(self, one: LockNode) -> None:
        alice, _ = await self.begin(one, "alice", "bob")
        refused = await one.refusal("upgrade", resource="r", owner="alice", token=alice, timeout=0)
        assert refused.code == "lock_held"
        assert one.link.calls.count("lock.upgrade") == 1


class TestOneLock:
    async def test_uncontended_acquire_stores_only_the_lock_key(self, redis: Redis, one: LockNode) -> None:
        before = {*redis.valkey.names()}
        await one.ask("acquire", resource="r", owner="alice", timeout=0)
        assert {*redis.valkey.names()} - before == {redis.keys.partition_of(b"r").lock + b"r"}

    async def test_a_long_lease_needs_memory_to_spare(self, one: LockNode) -> None:
        asked: list[int] = []
        one.link.lease_memory = SimpleNamespace(take=asked.append)
        await one.ask("acquire", resource="s", owner="alice", ttl_ms=LEASE_MS_SHORT + 1)
        assert asked == [LOCK_BYTES + len("s" + "alice")]

    @pytest.mark.parametrize(
        ("more", "field"),
        [
            ({"mode": "semaphore"}, "limit"),
            ({"mode": "exclusive", "limit": 2}, "limit"),
            ({"mode": "shared", "limit": 2}, "limit"),
            ({"permits": 1}, "permits"),
            ({"mode": "shared", "permits": 1}, "permits"),
            ({"mode": "semaphore", "limit": 2, "permits": 3}, "permits"),
            ({"ttl_ms": 1_000, "max_hold_ms": 999}, "max_hold_ms"),
            ({"max_hold_ms": 29_999}, "max_hold_ms"),
        ],
        ids=repr,
    )
    async def test_incompatible_options_are_refused_and_the_error_names_the_field(
        self, one: LockNode, more: dict[str, Any], field: str
    ) -> None:
        refused = await one.refusal("acquire", resource="r", owner="alice", **more)
        assert (refused.status, refused.fields["field"], one.link.calls) == (422, field, [])

    async def test_one_holder_may_take_all_permits(self, one: LockNode) -> None:
        assert (await one.ask("acquire", resource="r", owner="alice", limit=2, permits=2))["permits"] == 2

    @pytest.mark.parametrize("more", [{}, {"metadata": None}], ids=repr)
    async def test_a_plain_lock_takes_the_fast_path_of_the_script(
        self, one: LockNode, monkeypatch: pytest.MonkeyPatch, more: dict[str, Any]
    ) -> None:
        """Only the fast path replies with the token alone."""
        send, replies = one.link.send, []

        async def send_and_note(*call: Any) -> Any:
            replies.append(await send(*call))
            return replies[-1]

        monkeypatch.setattr(one.link, "send", send_and_note)
        assert [(await one.ask("acquire", resource="r", owner="alice", **more))["token"]] == replies

    async def test_a_request_keeps_its_metadata_and_not_the_whole_body(self, one: LockNode) -> None:
        body = bytearray(b'{"resource": "r", "owner": "alice", "metadata": [1]}')
        request = msgspec.json.decode(body, type=AcquireRequest)
        await acquire(one.locks, request)
        body.clear()  # raises BufferError while anything points into the body

    async def test_request_with_zero_timeout_does_not_count_as_waiting(self, one: LockNode) -> None:
        class AtItsQuota(Caller):
            def wait(self, waiting: Any) -> Any:
                waiting.close()
                raise AssertionError("it may not wait")

        await one.ask("acquire", resource="r", owner="alice")
        with pytest.raises(LockHeld):
            await one.ask("acquire", AtItsQuota(), resource="r", owner="bob", timeout=0)
