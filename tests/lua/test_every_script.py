"""Guarantees of every script: the fence is checked first, a request id takes effect once, and no keys are leaked."""

import pytest

from simpul_server.store.lua_build import bundle
from tests.harness.support import DEADLINE_S, FLAVOURS
from tests.lua.every_script import LINES, MUTATIONS, READS, REMEDY, STATES, call, prepare
from tests.lua.runner import GENERATION, KEEP_MS, SESSION_MS, Message, Reply, Runner

FENCES = {"fence.install", "fence.check", "fence.check_writable", "fence.record_finding", "fence.remove"}
"""They are about the fence itself: each has tests of its own."""
COUNTING = ["lock.acquire", "lock.wait", "lock.upgrade", "lock.hand_over"]
for _name, _script in bundle.shipped().scripts.items():
    if {"versions", "entry_versions"} & {key.name for key in _script.keys} and _name not in FENCES:
        COUNTING.append(_name)
"""They give out tokens or versions, or say what is stale by them."""
COUNTING.remove("cache.get_copies_across")  # it leaves such a partition to cache.get, which reports the loss
LEASES_AT = {
    "lock.acquire": (1,),
    "lock.wait": (1,),
    "lock.renew": (0,),
    "lock.upgrade": (1,),
    "lock.downgrade": (1,),
}
"""The index of the lease duration in a reply. A retry returns the remaining time there."""
FIND_OUTCOME = "Return the reply of Idempotency.find_outcome before any other check except the fence"
everywhere = pytest.mark.parametrize("any_server", FLAVOURS, indirect=True)
each_mutation = pytest.mark.parametrize("name", MUTATIONS)


def test_the_tables_of_sample_calls_name_every_script() -> None:
    assert {*MUTATIONS, *READS, *STATES, *LINES, *FENCES} == set(bundle.shipped().scripts), REMEDY


@everywhere
@pytest.mark.parametrize("name", [*MUTATIONS, *READS, *STATES, *LINES])
def test_a_stale_or_missing_fence_is_refused_without_changes(run: Runner, name: str) -> None:
    prepare(run, name)
    ours = run.fence
    for request_id in ("", "known"):
        if request_id:
            call(run, name, request_id)
        before = run.snapshot()
        run.fence = f"{GENERATION}.set2"
        assert call(run, name, request_id) == ("fence_stale", [ours.encode()]), "Compare the fence before all else"
        assert run.snapshot() == before
        run.fence = ours
    run.redis.delete(run.key("fence"))
    before = run.snapshot()
    assert call(run, name) == ("fence_missing", [])
    assert run.snapshot() == before


def test_any_difference_in_the_fence_is_refused_as_stale(run: Runner) -> None:
    ours = run.fence
    for theirs in (f"{GENERATION - 1}.set1", f"{GENERATION + 1}.set1", f"{ours}0", ours[:-1], ""):
        run.fence = theirs
        assert run.acquire("a") == ("fence_stale", [ours.encode()])


@pytest.mark.parametrize("name", READS)
@pytest.mark.parametrize("linger", [False, True])
def test_a_read_changes_nothing_not_even_expired_data(run: Runner, name: str, linger: bool) -> None:
    prepare(run)
    run.pass_time(65_000, linger=linger)
    before = run.snapshot()
    call(run, name)
    assert run.snapshot() == before


@pytest.mark.parametrize("name", COUNTING)
def test_a_lost_counter_is_a_loss_of_data(run: Runner, name: str) -> None:
    prepare(run, name)
    run.redis.delete(run.key("tokens"), run.key("versions"))
    before = run.snapshot()
    assert call(run, name) == ("fence_missing", []), "Check CounterLoss.is_lost before the first write"
    assert run.snapshot() == before


@pytest.mark.parametrize("name", [*MUTATIONS, *STATES, *LINES])
def test_a_script_completes_when_redis_denies_its_publish_commands(run: Runner, name: str) -> None:
    prepare(run, name)
    run.record()
    run.park(1, topic="new")
    run.channels = "resetchannels"
    call(run, name)  # a script error fails the test


@everywhere
@each_mutation
def test_a_retry_returns_the_stored_outcome_and_changes_nothing(run: Runner, name: str) -> None:
    prepare(run, name)
    first = call(run, name, "r1")
    assert first.code == "ok", REMEDY
    assert KEEP_MS - 10_000 < run.redis.pttl(run.key("outcome", "r1")) <= KEEP_MS, "Reply with Idempotency.keep_outcome"
    before = run.snapshot()
    assert repeated(run, name, first) == first, FIND_OUTCOME
    # The retry may be recorded in the stored outcome: see lock.withdraw, queue.undeliver.
    after_retry = run.snapshot()
    assert after_retry.keys() == before.keys()
    assert {key for key in after_retry if after_retry[key] != before[key]} <= {run.key("outcome", "r1")}
    assert repeated(run, name, first) == first
    after_second = run.snapshot()
    assert {key for key in after_second if after_second[key] != after_retry[key]} <= {run.key("outcome", "r1")}


def repeated(run: Runner, name: str, first: Reply) -> Reply:
    """Retry the call. Lease durations that differ only by the elapsed time are reset to those of the first reply."""
    again = call(run, name, "r1")
    if name == "lock.release":
        assert again.fields == [0, 1, 0, b"ok", -1, b""], "a retry that ended no hold itself"
        return first
    for place in LEASES_AT.get(name, ()):
        assert first.fields[place] - DEADLINE_S * 1_000 < again.fields[place] <= first.fields[place]
        again.fields[place] = first.fields[place]
    return again


@pytest.mark.parametrize("name", STATES)
def test_background_scripts_are_idempotent(run: Runner, name: str) -> None:
    prepare(run, name)
    first = call(run, name)
    before = run.snapshot()
    again = call(run, name)
    assert again == (first.code, [pytest.approx(first.fields[0], abs=DEADLINE_S * 1_000), *first.fields[1:]])
    assert run.snapshot() == before
    assert "outcome" not in run.kinds()


@each_mutation
def test_a_reused_request_id_is_refused_without_changes(run: Runner, name: str) -> None:
    prepare(run, name)
    run.put("elsewhere", request_id="r1", fingerprint="another request")
    before = run.snapshot()
    assert call(run, name, "r1") == ("request_id_reused", []), FIND_OUTCOME
    assert run.snapshot() == before
    assert call(run, name, "r2").code == "ok", REMEDY


@each_mutation
def test_no_outcome_is_stored_without_a_request_id(run: Runner, name: str) -> None:
    prepare(run, name)
    assert call(run, name, "").code == "ok", REMEDY
    assert "outcome" not in run.kinds()


def test_a_refusal_is_not_stored_as_an_outcome(run: Runner) -> None:
    prepare(run)
    refusals = [
        run.acquire("b", request_id="r1").code,
        run.release("b", request_id="r1").code,
        run.release("a", 1, request_id="r1").code,
        run.renew("b", 1, request_id="r1").code,
        *run.ack("m2", "none", request_id="r1"),
        run.nack("m2", request_id="r1"),
        run.extend("m2", 1_000, request_id="r1"),
        run.put("k", if_version=1, request_id="r1").code,
    ]
    assert refusals == [
        "lock_held",
        "lock_not_held",
        "token_stale",
        "lock_lost",
        "receipt_expired",
        "already_acked",
        "receipt_expired",
        "receipt_expired",
        "version_mismatch",
    ]
    assert "outcome" not in run.kinds()


def test_completed_operations_leave_only_the_fence_the_counters_and_the_outcomes(run: Runner) -> None:
    for mode in ("exclusive", "shared"):
        run.granted("a", mode, request_id=f"1{mode}")
        run.waiting("w")
        run.withdraw("w")
        run.release("a", request_id=f"2{mode}")
    run.publish("m1", "m2", Message("m3", delay_ms=1_000), request_id="3")
    run.nack(run.receipt(), 1_000, request_id="4")
    run.pass_time(1_002)
    run.ack(*(delivery.receipt for delivery in run.consume(10, request_id="5")), request_id="6")
    run.put("k", request_id="7")
    run.invalidate("k", request_id="8")
    assert run.kinds() == {"outcome", "sessions"}
    run.pass_time(KEEP_MS)
    assert run.kinds() == set()


def test_a_wait_queue_leaves_no_keys_once_all_waiters_were_served_or_withdrew(run: Runner) -> None:
    run.granted("a")
    for owner, mode in (("b", "exclusive"), ("c", "shared"), ("d", "shared"), ("e", "exclusive")):
        run.waiting(owner, mode)
    run.withdraw("e")
    run.release("a")
    for owner in "bcd":
        run.release(owner)
    assert run.kinds() == {"sessions"}
    run.pass_time(SESSION_MS)
    assert run.kinds() == set()


def test_a_wait_queue_of_dead_nodes_expires(run: Runner) -> None:
    run.granted("a", ttl_ms=1_000)
    run.waiting("b", wait_ms=20_000)
    run.waiting("c", wait_ms=60_000)
    run.pass_time(69_000)
    assert run.kinds() == {"waiters", "waiter_info"}
    run.pass_time(1_001)
    assert run.kinds() == set()


def test_expired_leases_leave_no_keys(run: Runner) -> None:
    run.granted("a", ttl_ms=1_000)
    run.granted("r1", "shared", resource="other", ttl_ms=1_000)
    run.granted("r2", "shared", resource="other", ttl_ms=2_000)
    run.acquire("w")
    run.pass_lease(2_000)
    assert run.kinds() == set()
