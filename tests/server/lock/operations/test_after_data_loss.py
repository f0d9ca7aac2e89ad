"""What holders of locks can do after Redis has lost them: nobody else gets the lock, and the lease goes on."""

import asyncio
from functools import partial
from types import MappingProxyType
from typing import Any

import msgspec
import pytest

from simpul_server.decisions.replicated.commands import ForceRelease
from simpul_server.error_registry import LockHoldExceeded
from simpul_server.keys import COUNTER_BITS
from tests.server.lock.operations.nodes import LockNode, Redis, loading, lost

HELD_BACK_MS = 20_000


async def hold(node: LockNode, resource: str = "r", **more: Any) -> int:
    """Alice's token."""
    return int((await node.ask("acquire", resource=resource, owner="alice", **more))["token"])


class TestReleasing:
    async def test_a_hold_whose_lease_has_ended_cannot_be_released(self, redis: Redis, one: LockNode) -> None:
        token = await hold(one, ttl_ms=1_000)
        redis.lose()
        await asyncio.sleep(1.1)
        assert (await one.refusal("release", resource="r", owner="alice", token=token)).code == "lock_not_held"

    async def test_a_hold_of_this_generation_is_held_only_if_redis_has_it(self, redis: Redis, one: LockNode) -> None:
        token = await hold(one)
        redis.valkey.command("DEL", redis.keys.partition_of(b"r").lock + b"r")
        assert (await one.refusal("release", resource="r", owner="alice", token=token)).code == "lock_not_held"

    async def test_a_restored_reentrant_hold_can_be_ended_at_once(self, redis: Redis, one: LockNode) -> None:
        for _ in range(2):
            token = await hold(one, reentrant=True)
        redis.lose()
        assert await one.ask("release", resource="r", owner="alice", token=token, all=True) == {
            "released": True,
            "holds": 0,
        }
        assert (await one.refusal("release", resource="r", owner="alice", token=token)).code == "lock_not_held"


class TestRenewing:
    async def test_renew_all_after_data_loss_restores_only_unreleased_locks(self, redis: Redis, one: LockNode) -> None:
        names = ["{g}1", "{g}2"]
        tokens = (await one.ask("acquire_all", resources=names, owner="alice", ttl_ms=9_000))["tokens"]
        redis.lose()
        renewed = await one.ask("renew_all", resources=names, owner="alice", tokens=tokens)
        assert (renewed["ttl_ms"], renewed["tokens"]) == (9_000, tokens)
        await one.ask("release", resource="{g}1", owner="alice", token=tokens["{g}1"])
        redis.lose()
        refused = await one.refusal("renew_all", resources=names, owner="alice", tokens=tokens)
        assert refused.fields["outcomes"] == {"{g}1": "lock_lost", "{g}2": "held"}

    async def test_refused_multi_lock_request_reports_the_outcome_of_each_lock(
        self, redis: Redis, one: LockNode
    ) -> None:
        names = ["{g}1", "{g}2"]
        asked: dict[str, Any] = {"resources": names, "owner": "alice"}
        tokens = (await one.ask("acquire_all", **asked))["tokens"]
        await one.ask("release", resource="{g}1", owner="alice")
        outcomes = {"{g}1": "lock_lost", "{g}2": "held"}
        assert (await one.refusal("renew_all", **asked, tokens=tokens)).fields["outcomes"] == outcomes
        tokens["{g}1"] = await hold(one, "{g}1")
        redis.log.decide(ForceRelease("{g}1", (("alice", tokens["{g}1"]),), "why"))
        one.link.calls.clear()
        assert (await one.refusal("renew_all", **asked, tokens=tokens)).fields["outcomes"] == outcomes
        assert one.link.calls == [], "Redis need not be asked"
        for what in ("renew_all", "release_all"):
            refused = await one.refusal(what, **asked, tokens={"{g}1": 1, "other": 1})
            assert refused.code == "field_invalid"
        refused = await one.refusal("release_all", **{**asked, "resources": ["{g}2", "{g}3"]})
        assert refused.fields["outcomes"] == {"{g}2": "released", "{g}3": "lock_not_held"}

    async def test_a_hold_that_no_node_knows_is_lost(self, redis: Redis, one: LockNode) -> None:
        redis.lose()
        assert (await one.refusal("renew", resource="r", owner="alice", token=1 << COUNTER_BITS)).code == "lock_lost"

    async def test_force_released_hold_stays_lost_whatever_redis_contains(self, redis: Redis, one: LockNode) -> None:
        token = await hold(one)
        redis.log.decide(ForceRelease("r", (("alice", token),), "its host is gone"))
        refused = await one.refusal("renew", resource="r", owner="alice", token=token)
        assert (refused.code, refused.fields["reason"]) == ("lock_lost", "its host is gone")
        redis.lose()
        assert (await one.refusal("renew", resource="r", owner="alice", token=token)).code == "lock_lost"
        for change in ("upgrade", "downgrade"):
            assert (await one.refusal(change, resource="r", owner="alice", token=token)).code == "lock_lost"

    async def test_max_hold_time_keeps_counting_across_a_data_loss(self, redis: Redis, one: LockNode) -> None:
        token = await hold(one, ttl_ms=4_000, max_hold_ms=10_000)
        await asyncio.sleep(3)
        redis.lose()
        renewed = await one.ask("renew", resource="r", owner="alice", token=token, ttl_ms=20_000)
        assert renewed["ttl_ms"] == pytest.approx(7_000, abs=10)

    async def test_hold_is_not_renewed_beyond_max_hold(self, one: LockNode) -> None:
        token = await hold(one, ttl_ms=4_000, max_hold_ms=4_000)
        await asyncio.sleep(3.97)
        refused = await one.refusal("renew", resource="r", owner="alice", token=token, ttl_ms=4_000)
        assert isinstance(refused, LockHoldExceeded)
        assert 0 < refused.fields["left_ms"] <= 30

    async def test_a_request_id_is_not_used_for_another_renewal(self, one: LockNode) -> None:
        token = await hold(one)
        await one.ask("renew", resource="r", owner="alice", token=token, request_id="id")
        refused = await one.refusal("renew", resource="r", owner="alice", token=token, ttl_ms=1_000, request_id="id")
        assert refused.code == "request_id_reused"
        await one.ask("release", resource="r", owner="alice", token=token, request_id="end")
        refused = await one.refusal("release", resource="r", owner="alice", request_id="end")
        assert refused.code == "request_id_reused"

    async def test_delayed_renewal_does_not_shorten_the_restored_lease(
        self, redis: Redis, one: LockNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Redis returns the lease time left when the call arrives, and the node counts it from when the call was
        sent."""
        own = {"resource": "r", "owner": "alice", "token": await hold(one, ttl_ms=10_000)}
        send = one.link.send

        async def send_late(*call: Any) -> Any:
            await asyncio.sleep(4)
            return await send(*call)

        with monkeypatch.context() as patch:
            patch.setattr(one.link, "send", send_late)
            await one.ask("renew", **own, ttl_ms=100)
        await asyncio.sleep(3)
        redis.lose()
        assert await one.ask("renew", **own)

    async def test_force_released_holder_does_not_return_with_an_older_snapshot(
        self, redis: Redis, one: LockNode
    ) -> None:
        await one.ask("acquire", resource="r", owner="bob", limit=1)
        earlier = redis.valkey.copy()
        await one.ask("force_release", resource="r", owner="bob", reason="its host is gone")
        token = await hold(one, limit=1)
        redis.lose(earlier)
        assert (await one.ask("renew", resource="r", owner="alice", token=token))["token"] == token
        await one.ask("release", resource="r", owner="alice")
        assert await one.ask("acquire", resource="r", owner="carol", limit=1, timeout=0)


class TestWhatNodesRemember:
    """The leases that nodes remember determine how long locks are quarantined after a data loss."""

    async def test_long_lease_is_announced_first_and_its_release_is_reported_to_the_granting_node(
        self, one: LockNode, two: LockNode
    ) -> None:
        token = await hold(one, ttl_ms=3_600_000)
        assert one.redis.log.machine.state.cover(one.id).lease_ms == 3_600_000
        await two.ask("release", resource="r", owner="alice", token=token)
        assert [ended.token for ended in two.locks.ended_leases._pending[one.id]] == [token]

    async def test_a_lease_counts_until_its_last_entry_is_released(self, one: LockNode) -> None:
        for _ in range(2):
            token = await hold(one, reentrant=True)
        assert one.tokens.highest(one.redis.keys.partition_of(b"r")) == token
        assert (await one.refusal("release", resource="r", owner="alice", token=token + 1)).code == "token_stale"
        assert one.leases.left_ms() > 0
        await one.ask("release", resource="r", owner="alice", all=True)
        assert one.leases.left_ms() == 0

    async def test_a_repeated_release_ends_no_later_hold(self, one: LockNode) -> None:
        await hold(one)
        for _ in range(2):
            await one.ask("release", resource="r", owner="alice", request_id="id")
            assert one.leases.left_ms() == 0
            await hold(one, timeout=0)
            await one.ask("release", resource="r", owner="alice", request_id="id")
            assert one.leases.left_ms() > 0
            await one.ask("release", resource="r", owner="alice")


class TestReentry:
    @pytest.mark.parametrize("size", [{}, {"limit": 1}], ids=["lock", "semaphore"])
    async def test_reentry_of_a_released_hold_is_refused_after_a_data_loss(
        self, redis: Redis, one: LockNode, two: LockNode, size: dict[str, Any]
    ) -> None:
        """The granting node does not know of the release, and the other node has forgotten it."""
        await hold(one, reentrant=True, **size)
        await two.ask("release", resource="r", owner="alice")
        await one.ask("acquire", resource="r", owner="bob", **size)
        redis.begin_generation()
        redis.restore(one)
        refused = await two.refusal("acquire", resource="r", owner="alice", reentrant=True, timeout=0, **size)
        assert refused.code == "lock_held"

    async def test_entry_that_only_redis_knows_is_not_duplicated_by_a_retry(
        self, redis: Redis, one: LockNode, two: LockNode
    ) -> None:
        """Redis has kept its data, and with it the outcome. So the repeat does not take the hold once more."""
        token = await hold(one, reentrant=True)
        two.link.after["lock.acquire"], two.link.before["lock.withdraw"] = lost, loading
        entry = {"resource": "r", "owner": "alice", "reentrant": True, "request_id": "id", "timeout": 0}
        await two.refusal("acquire", **entry)
        redis.lose(redis.valkey.copy())
        await one.ask("renew", resource="r", owner="alice", token=token)
        await asyncio.sleep(0.2)
        assert (await one.ask("acquire", **entry))["holds"] == 2

    @pytest.mark.parametrize(
        ("held", "asked", "is_granted"),
        [
            ({"limit": 5, "permits": 2}, {"limit": 5, "permits": 2}, True),
            ({"limit": 5, "permits": 2}, {"limit": 5, "permits": 3}, False),
            ({}, {"mode": "shared"}, False),
            ({"owner": "bob"}, {}, False),
        ],
    )
    async def test_restored_hold_is_reentered_only_with_the_same_owner_mode_and_permits(
        self, redis: Redis, one: LockNode, held: dict[str, Any], asked: dict[str, Any], is_granted: bool
    ) -> None:
        usual = {"resource": "r", "owner": "alice", "reentrant": True}
        await one.ask("acquire", **{**usual, **held})
        redis.lose()
        if is_granted:
            assert (await one.ask("acquire", **usual, **asked, timeout=0))["holds"] == 2
        else:
            assert (await one.refusal("acquire", **usual, **asked, timeout=0)).code == "lock_held"


class TestCounts:
    """A restored hold never ends at an earlier release than its owner expects."""

    ALICE = MappingProxyType({"resource": "r", "owner": "alice"})

    async def test_withdrawing_an_entry_with_a_lost_reply_keeps_the_other_entries(
        self, redis: Redis, one: LockNode
    ) -> None:
        for _ in range(2):
            await hold(one, reentrant=True)
        one.link.after["lock.acquire"] = lost
        await one.refusal("acquire", **self.ALICE, reentrant=True, timeout=0)
        await asyncio.sleep(1)  # the entry is withdrawn
        assert (await one.ask("release", **self.ALICE))["holds"] == 1
        redis.lose()
        assert (await one.ask("release", **self.ALICE))["holds"] == 0

    async def test_a_release_that_only_a_renewal_has_seen_counts_once(self, redis: Redis, one: LockNode) -> None:
        for _ in range(2):
            token = await hold(one, reentrant=True)
        one.link.after["lock.release"] = lost
        await one.refusal("release", **self.ALICE, request_id="inner")
        await one.ask("renew", **self.ALICE, token=token)
        redis.lose()
        assert (await one.ask("release", **self.ALICE, request_id="inner"))["holds"] == 1

    async def test_node_missing_from_a_restore_keeps_its_entry_when_notified_that_the_hold_ended(
        self, redis: Redis, one: LockNode, two: LockNode
    ) -> None:
        for node in (one, two):
            await hold(node, reentrant=True, ttl_ms=600_000)
        redis.begin_generation(HELD_BACK_MS)
        redis.restore(one)
        await one.ask("release", **self.ALICE)
        await two.locks.ended_leases.handle(one.id, msgspec.msgpack.encode([*one.locks.ended_leases._pending[two.id]]))
        redis.restore(one, two)
        assert (await one.refusal("acquire", resource="r", owner="bob", timeout=0)).code == "lock_held"


@pytest.mark.parametrize(("alice", "bob"), [({}, {"mode": "shared"}), ({"limit": 1}, {"limit": 1})])
async def test_lease_expired_early_by_the_redis_clock_is_not_renewed_beside_a_later_one(
    redis: Redis, one: LockNode, alice: dict[str, Any], bob: dict[str, Any]
) -> None:
    token = await hold(one, ttl_ms=50_000, **alice)
    await asyncio.sleep(50.1)
    redis.valkey.command("DEL", redis.keys.partition_of(b"r").lock + b"r")
    await one.ask("acquire", resource="r", owner="bob", timeout=0, **bob)
    redis.lose()
    assert (await one.refusal("renew", resource="r", owner="alice", token=token)).code == "lock_hold_exceeded"


class TestGenerationChangeDuringACall:
    """A node may answer only for leases that it notes in the generation in which Redis granted them."""

    async def test_grant_is_confirmed_before_the_response_is_sent(self, redis: Redis, one: LockNode) -> None:
        one.link.after["lock.acquire"] = partial(redis.begin_generation, forget=False)
        token = await hold(one)
        assert token >> COUNTER_BITS == 1
        assert one.link.calls == ["lock.renew"]

    async def test_a_grant_that_was_lost_is_made_again(self, redis: Redis, one: LockNode) -> None:
        one.link.after["lock.acquire"] = redis.begin_generation
        assert await hold(one) >> COUNTER_BITS == 2
        assert one.link.calls == ["lock.renew", "lock.withdraw", "lock.acquire"]

    async def test_acquire_fails_if_redis_loses_its_data_after_every_attempt(self, redis: Redis, one: LockNode) -> None:
        def forget() -> None:
            redis.begin_generation()
            one.link.after["lock.acquire"] = forget

        forget()
        assert (await one.refusal("acquire", resource="r", owner="alice")).code == "outcome_unknown"

    async def test_grant_is_rolled_back_if_the_delegation_ended_during_the_call(
        self, one: LockNode, two: LockNode
    ) -> None:
        def end() -> None:
            one.delegation.ends_at = 0.0

        one.link.after["lock.acquire"] = end
        assert (await one.refusal("acquire", resource="r", owner="alice")).code == "no_delegation"
        one.link.calls.clear()
        assert ((await one.refusal("acquire", resource="r", owner="alice")).code, one.link.calls) == (
            "no_delegation",
            [],
        )
        assert await two.ask("acquire", resource="r", owner="bob", timeout=0)

    async def test_renewal_has_an_unknown_outcome_if_the_delegation_ended_during_the_call(
        self, one: LockNode, two: LockNode
    ) -> None:
        token = await hold(two)

        def end() -> None:
            one.delegation.ends_at = 0.0

        one.link.after["lock.renew"] = end
        refused = await one.refusal("renew", resource="r", owner="alice", token=token)
        assert refused.code == "outcome_unknown"
