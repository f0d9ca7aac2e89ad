"""Requests that wait on a node: who is woken, and what happens if Redis, a message or the node itself fails."""

import asyncio
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest

from simpul_server.api.caller import Caller
from simpul_server.error_registry import LockWaitersFull
from simpul_server.lock.inspect import state_of
from simpul_server.lock.lock_keys import lock_keys
from simpul_server.lock.waiting.parked_requests import EVERY, SESSION_MS, SESSION_SURE_S
from simpul_server.runtime.clock import steady_s
from tests.server.lock.operations.nodes import LockNode, Redis, loading, lost

WAITS: dict[str, Any] = {"resource": "r", "timeout": 60}


async def begin_to_wait(node: LockNode, owner: str, **more: Any) -> asyncio.Task[Any]:
    asked = asyncio.create_task(node.ask("acquire", **{**WAITS, "owner": owner, **more}))
    await asyncio.sleep(0.01)
    return asked


async def test_a_lock_passes_on_when_its_lease_ends_and_nothing_is_polled(one: LockNode, two: LockNode) -> None:
    token = (await one.ask("acquire", resource="r", owner="alice", ttl_ms=5_000))["token"]
    began_s = steady_s()
    asked = await begin_to_wait(two, "bob")
    await one.ask("renew", resource="r", owner="alice", token=token, ttl_ms=25_000)
    assert await asked
    assert steady_s() - began_s == pytest.approx(25.5, abs=0.1)
    calls = [call for call in two.link.calls if call != "lock.renew_session"]
    assert calls == ["lock.acquire", "lock.wait", "lock.hand_over", "lock.hand_over", "lock.wait"]


async def test_a_queue_has_one_timer_which_ends_with_the_last_wait(one: LockNode, two: LockNode) -> None:
    token = (await one.ask("acquire", resource="r", owner="alice", ttl_ms=5_000))["token"]
    await two.refusal("acquire", resource="r", owner="bob", timeout=1)
    waiting = [await begin_to_wait(two, "carol", timeout=9)]
    await one.ask("renew", resource="r", owner="alice", token=token, ttl_ms=25_000)
    waiting.append(await begin_to_wait(two, "dave", timeout=9))
    await asyncio.gather(*waiting, return_exceptions=True)
    assert "lock.hand_over" not in two.link.calls


async def test_multi_lock_request_also_polls(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="{g}1", owner="alice")
    await two.refusal("acquire_all", resources=["{g}1", "{g}2"], owner="bob", timeout=25)
    assert two.link.calls.count("lock.wait") == 3


@pytest.mark.parametrize("by_prefix", [False, True])
async def test_a_lock_that_is_free_earlier_than_announced_passes_on_at_once(one: LockNode, by_prefix: bool) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    asked = await begin_to_wait(one, "bob")
    keys, began_s = lock_keys(one.redis.keys, "r"), steady_s()
    one.redis.valkey.command("DEL", keys.lock)
    one.waiting.on_wake(EVERY + keys.partition.lock if by_prefix else keys.lock)
    assert await asked
    assert steady_s() == began_s


async def test_lock_passes_to_the_next_waiter_if_the_first_waiters_node_is_down(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    silent, asked = await begin_to_wait(one, "bob", timeout=5), await begin_to_wait(two, "carol")
    one.link.is_up = False
    await two.ask("release", resource="r", owner="alice")
    assert (await asked)["waited_ms"] < 3_200
    await asyncio.gather(silent, return_exceptions=True)


async def test_a_message_that_was_lost_delays_a_waiter_by_a_second(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    asked = await begin_to_wait(two, "bob")
    two.drops_messages = True
    await one.ask("release", resource="r", owner="alice")
    began_s = steady_s()
    assert await asked
    assert 0 < steady_s() - began_s < 1.2


async def test_node_polls_at_once_after_a_subscription_gap(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    asked = await begin_to_wait(two, "bob")
    two.drops_messages = True
    await one.ask("release", resource="r", owner="alice")
    began_s = steady_s()
    two.waiting.renew_now()
    assert await asked
    assert steady_s() == began_s


async def test_after_a_loss_of_data_waiters_join_again_and_wait_for_the_quarantine(
    redis: Redis, one: LockNode, two: LockNode
) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    waiting = [await begin_to_wait(two, f"w{number}") for number in range(10)]
    redis.begin_generation(5_000)
    two.follow()
    began_s = steady_s()
    for number, asked in enumerate(waiting):
        assert (await asked)["owner"] == f"w{number}", "in their order"
        assert steady_s() - began_s == pytest.approx(5, abs=0.2)
        await one.ask("release", resource="r", owner=f"w{number}")


async def test_waiters_rejoin_at_once_if_older_data_has_their_session_but_no_queue_entries(
    redis: Redis, one: LockNode, two: LockNode
) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    asked = await begin_to_wait(two, "bob")
    redis.valkey.evict([*lock_keys(redis.keys, "r").keys])
    redis.begin_generation(forget=False)
    two.follow()
    began_s = steady_s()
    assert await asked
    assert steady_s() == began_s


@pytest.mark.parametrize("evicted", [b":waiters:", b":waiter_info:"])
async def test_waiter_rejoins_an_evicted_queue_when_the_lease_ends(
    redis: Redis, one: LockNode, two: LockNode, evicted: bytes
) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=2_000)
    asked = await begin_to_wait(two, "bob", timeout=3)
    redis.valkey.evict([key for key in lock_keys(redis.keys, "r").keys if evicted in key])
    await asyncio.wait([asked])
    assert two.link.calls.count("lock.hand_over") == 1
    assert (await asked)["owner"] == "bob"


async def test_a_node_whose_session_has_ended_joins_again(one: LockNode, two: LockNode) -> None:
    had: list[str] = []

    async def use(node: LockNode, owner: str) -> None:
        await node.ask("acquire", **WAITS, owner=owner)
        had.append(owner)
        await node.ask("release", resource="r", owner=owner)

    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    waiting = [asyncio.create_task(use(two, owner)) for owner in ("w0", "w1")]
    await asyncio.sleep(0.1)
    two.link.is_up = False
    await asyncio.sleep(SESSION_MS / 1000 + 2)
    waiting.append(asyncio.create_task(use(one, "other")))
    await asyncio.sleep(0.1)
    two.link.is_up = True
    await asyncio.sleep(2)
    await one.ask("release", resource="r", owner="alice")
    began_s = steady_s()
    await asyncio.gather(*waiting)
    assert steady_s() - began_s < 1
    assert had.index("w0") < had.index("w1")


async def test_waiters_rejoin_if_the_session_may_have_expired_unnoticed(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    asked = await begin_to_wait(two, "bob")
    calls = two.link.calls
    two.link.is_up = False
    await asyncio.sleep(SESSION_SURE_S + 0.5)
    two.link.is_up = True
    calls.clear()
    await asyncio.sleep(1.1)
    assert "lock.wait" in calls
    asked.cancel()
    await asyncio.wait([asked])


async def test_a_hand_over_that_redis_refused_is_tried_again(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=2_000)
    asked = await begin_to_wait(two, "bob")
    two.waiting.renew_now()
    two.link.before["lock.hand_over"] = loading
    assert await asked
    assert two.link.calls.count("lock.hand_over") >= 2


async def test_redis_error_fails_a_first_wait_call_but_a_later_one_is_retried(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    two.link.before["lock.wait"] = loading
    assert (await two.refusal("acquire", **WAITS, owner="bob")).code == "store_loading"
    asked = await begin_to_wait(two, "bob")
    two.link.before["lock.wait"] = loading
    await one.ask("release", resource="r", owner="alice")
    assert await asked


@pytest.mark.parametrize("quarantine_ms", [0, 5_000])
async def test_waiter_whose_grant_reply_is_lost_retries_until_redis_confirms_it(
    redis: Redis, one: LockNode, two: LockNode, quarantine_ms: int
) -> None:
    token = (await one.ask("acquire", resource="r", owner="alice"))["token"]
    asked = await begin_to_wait(two, "bob")
    two.link.after["lock.wait"] = lost
    await one.ask("release", resource="r", owner="alice")
    await asyncio.sleep(0.01)
    if quarantine_ms:
        redis.begin_generation(quarantine_ms, forget=False)
    granted = await asked
    assert (granted["token"], granted["waited_ms"] < quarantine_ms + 1_200) == (token + 1, True)


async def test_failed_withdrawal_from_the_queue_is_retried(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    two.link.before["lock.withdraw"] = loading
    await two.refusal("acquire", resource="r", owner="bob", timeout=1)
    await asyncio.sleep(1.1)
    assert (await one.refusal("acquire", resource="r", owner="carol", timeout=0)).fields["waiters"] == 0


async def test_node_limits_its_waiters_and_accepts_none_once_it_stops(one: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    one.waiting._parked_max = 2
    waiting = [await begin_to_wait(one, f"w{number}") for number in range(2)]
    refused = await one.refusal("acquire", **WAITS, owner="w2")
    assert isinstance(refused, LockWaitersFull)
    assert (one.waiting.parked, one.waiting.is_closed) == (2, False)
    one.waiting.close()
    for asked in waiting:
        await asyncio.wait([asked])
        assert getattr(asked.exception(), "code", "") == "node_stopping"
    assert one.waiting.parked == 0
    assert (await one.refusal("acquire", **WAITS, owner="w3")).code == "node_stopping"


async def test_stopping_node_finishes_its_rollbacks_and_then_calls_nothing(one: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=5_000)
    asked = await begin_to_wait(one, "bob", timeout=10)
    one.link.before["lock.withdraw"] = loading
    await one.refusal("acquire", resource="r", owner="carol", timeout=1)
    began_s = steady_s()
    one.waiting.rollbacks.start(asyncio.sleep(0.5))
    await one.waiting.stop()
    assert steady_s() - began_s == pytest.approx(0.5)
    one.link.calls.clear()
    await asyncio.sleep(8)
    assert one.link.calls == []
    await asyncio.gather(asked, return_exceptions=True)


async def test_a_node_without_waiters_calls_nothing_and_sets_no_timer(one: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    await one.refusal("acquire", resource="r", owner="bob", timeout=1)
    await asyncio.sleep(2)
    one.link.calls.clear()
    one.waiting.on_wake(lock_keys(one.redis.keys, "r").lock)  # the node has forgotten the lock
    loop = asyncio.get_running_loop()
    with patch.object(loop, "call_at", wraps=loop.call_at) as timers:
        await asyncio.sleep(10)
    assert (one.link.calls, timers.call_count) == ([], 1), "the timer of this test"


async def test_retry_of_a_waiting_request_keeps_its_queue_position(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice", ttl_ms=60_000)
    same = {"owner": "bob", "request_id": "id"}
    first = await begin_to_wait(two, **same)
    other = await begin_to_wait(two, "carol")
    again = await begin_to_wait(two, **same)
    first.cancel()
    await asyncio.wait([first])
    await one.ask("release", resource="r", owner="alice")
    assert ((await again)["owner"], other.done()) == ("bob", False)
    await one.ask("release", resource="r", owner="bob")
    assert await other


async def test_a_repeat_of_an_upgrade_may_have_another_timeout(one: LockNode, two: LockNode) -> None:
    token = (await one.ask("acquire", resource="r", owner="alice", mode="shared"))["token"]
    request = {"resource": "r", "owner": "alice", "token": token, "request_id": "u"}
    upgraded = await one.ask("upgrade", **request, timeout=5)
    assert (await two.ask("upgrade", **request, timeout=0))["token"] == upgraded["token"]


async def test_request_joins_the_queue_without_trying_to_acquire_if_others_wait(one: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    waiting = [await begin_to_wait(one, "bob")]
    one.link.calls.clear()
    waiting.append(await begin_to_wait(one, "carol"))
    assert one.link.calls == ["lock.wait"]
    assert (await one.refusal("acquire", **{**WAITS, "owner": "dave", "timeout": 0})).code == "lock_held"
    one.link.calls.clear()
    one.link.is_busy = True
    waiting.append(await begin_to_wait(one, "erin"))
    assert one.link.calls == ["lock.acquire", "lock.wait"], "only a try is held back"
    for asked in waiting:
        asked.cancel()


class AtItsQuota(Caller):
    def may_park(self) -> bool:
        return False


async def test_retry_and_reentry_do_not_queue_behind_other_waiters(one: LockNode) -> None:
    first = {**WAITS, "owner": "alice", "request_id": "first"}
    token = (await one.ask("acquire", **first))["token"]
    asked = await begin_to_wait(one, "bob")
    one.link.calls.clear()
    assert (await one.ask("acquire", AtItsQuota(), **first))["token"] == token
    assert (await one.ask("acquire", **WAITS, owner="alice", reentrant=True))["holds"] == 2
    assert one.link.calls == ["lock.acquire"] * 2
    assert (await one.ask("acquire", **first))["token"] == token
    asked.cancel()


async def test_queued_reentrant_request_reenters_only_at_its_timeout(one: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="bob")
    first = await begin_to_wait(one, "alice", reentrant=True)
    patient = await begin_to_wait(one, "alice", reentrant=True)
    impatient = await begin_to_wait(one, "alice", reentrant=True, timeout=2)
    await one.ask("release", resource="r", owner="bob")
    token = (await first)["token"]
    reentered = await impatient
    assert (reentered["token"], reentered["holds"]) == (token, 2)
    await one.ask("release", resource="r", owner="alice", all=True)
    assert (await patient)["token"] > token


async def test_a_hand_off_on_one_node_needs_no_notice(one: LockNode, two: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    nodes = {"bob": one, "carol": one, "dave": two, "erin": one}
    waiting = {owner: await begin_to_wait(node, owner) for owner, node in nodes.items()}
    one.drops_messages, began_s = True, steady_s()
    for holder, following in (("alice", "bob"), ("bob", "carol"), ("carol", "dave")):
        await one.ask("release", resource="r", owner=holder)
        assert (await waiting[following])["granted"]
    assert steady_s() == began_s
    assert one.link.calls.count("lock.wait") == 3 + 2, "erin has only joined"
    waiting["erin"].cancel()


async def test_failed_release_costs_the_next_waiter_one_call_and_not_its_queue_position(one: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    first, second = await begin_to_wait(one, "bob"), await begin_to_wait(one, "carol")
    one.link.calls.clear()
    for _ in range(3):
        await one.refusal("release", resource="r", owner="nobody")
        await asyncio.sleep(0.001)
    assert one.link.calls.count("lock.wait") == 1
    await one.ask("release", resource="r", owner="alice")
    assert (await first)["granted"]
    second.cancel()


@pytest.mark.parametrize("kind", [{}, {"mode": "shared"}], ids=str)
@pytest.mark.parametrize("is_slow", ["the replicas", "the way back"])
async def test_request_does_not_overtake_one_whose_first_attempt_is_in_flight(
    one: LockNode, two: LockNode, kind: dict[str, str], is_slow: str
) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    send = one.link.send

    async def reply_late(*call: Any) -> Any:
        reply = await send(*call)
        await asyncio.sleep(0.5)
        return reply

    if is_slow == "the replicas":
        slow = SimpleNamespace(refusal=None, ticket=lambda **_: None, passed=lambda **_: asyncio.sleep(0.5))
        one.link.barrier = two.link.barrier = slow
    else:
        one.link.send = reply_late
    waiting = []
    for owner, node, more in (("bob", one, {}), ("carol", two if two.link.barrier else one, kind), ("dave", one, {})):
        waiting.append(await begin_to_wait(node, owner, **more))
        await asyncio.sleep(0.3)
    await asyncio.sleep(2)
    assert [waiter.owner for waiter in (await state_of(two.locks, "r")).waiters] == ["bob", "carol", "dave"]
    one.link.barrier, two.link.barrier, one.link.send = None, None, send
    for asked in waiting:
        asked.cancel()


async def test_a_request_whose_first_call_is_refused_has_nothing_to_withdraw(one: LockNode) -> None:
    await one.ask("acquire", resource="r", owner="alice")
    asked = await begin_to_wait(one, "bob")
    one.link.calls.clear()
    one.link.before["lock.wait"] = loading
    assert (await one.refusal("acquire", **WAITS, owner="carol")).code == "store_loading"
    assert one.link.calls == ["lock.wait"]
    asked.cancel()
