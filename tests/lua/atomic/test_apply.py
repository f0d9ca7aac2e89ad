"""atomic.apply: checks every operation before the first write, then applies all of them."""

from collections.abc import Callable

import pytest

from tests.lua.groups import Operation, ack, apply, check, increment, invalidate, publish, put
from tests.lua.queue.publishing.fan_out import subscribe
from tests.lua.runner import (
    CHANNEL,
    COUNTER_BITS,
    GENERATION,
    QUARANTINE_MS,
    SESSION,
    Message,
    Runner,
    detail,
    out_of_memory,
    published_on,
)

OWNER = "simpul:test:wake"
WOKEN = f"{OWNER}:{SESSION}"
OLD_TOKEN = ((GENERATION - 1) << COUNTER_BITS) + 1


def received(run: Runner, message: Message | str = "m", topic: str = "in") -> str:
    """Publish and consume a message, and return its receipt."""
    run.publish(message, topic=topic)
    return run.consume(topic=topic)[0].receipt


def valid_operations(run: Runner) -> tuple[Operation, ...]:
    """One valid operation of each kind."""
    return (
        check(run.granted("a"), "a"),
        ack(received(run), "in"),
        publish("next", "out"),
        put("k", b"new", 60_000, tags=("t", "u")),
        invalidate("old"),
        increment("sum", 5, tags=("t",)),
    )


def test_all_operations_are_done_together(run: Runner) -> None:
    run.put("old")
    operations = valid_operations(run)
    last = run.redis.get(run.key("versions"))
    assert apply(run, *operations) == ("ok", [1, 1, 1, int(last) + 1, 1, 5])
    assert run.holders() == {"a": int(operations[0].asked.split()[0])}
    assert run.counts("in") == (0, 0, 0)
    assert run.consume_ids(9, topic="out") == ["next"]
    assert run.get("k") == (int(last) + 1, b"new")
    assert run.redis.pttl(run.key("entry", "k")) > 50_000
    assert (run.keys_with_tag("t"), run.keys_with_tag("u")) == ([b"2", b"k", b"sum"], [b"1", b"k"])
    assert run.get("old") is None


Refusing = Callable[[Runner], Operation]


def superseded(run: Runner) -> Operation:
    run.publish("again", topic="in")
    (first,) = run.consume(topic="in")
    run.nack(first.receipt, topic="in")
    run.consume(topic="in")
    return ack(first.receipt, "in")


def expired(run: Runner) -> Operation:
    run.publish("m", topic="late")
    (first,) = run.consume(topic="late", visibility_ms=1_000)
    run.pass_lease(1_000)
    return ack(first.receipt, "late")


def full(run: Runner) -> Operation:
    run.configure(topic="full", max_length=1)
    run.publish("there", topic="full")
    return publish("more", "full")


def paused(run: Runner) -> Operation:
    run.configure(topic="paused", paused_in=True)
    return publish("more", "paused")


def changed(run: Runner) -> Operation:
    run.put("changed", if_version="")
    return put("changed", if_version=1)


def shared(run: Runner) -> Operation:
    return check(run.granted("r", "shared", resource="shared"), resource="shared")


def in_quarantine(run: Runner) -> Operation:
    run.redis.set(run.key("tokens"), f"{int(run.redis.time()[0]) * 1000 + QUARANTINE_MS} 0")
    return check(OLD_TOKEN, "a", resource="before")


def subscribed(run: Runner) -> Operation:
    subscribe(run, "s", topic="fanned")
    return publish("more", "fanned")


REFUSALS: dict[str, tuple[Refusing, str]] = {
    "no hold": (lambda run: check(1 << 40, "a", resource="free"), "lock_lost"),
    "another token": (lambda run: check(run.granted("b", resource="r2") + 1, "b", resource="r2"), "lock_lost"),
    "another owner": (lambda run: check(run.granted("b", resource="r2"), "c", resource="r2"), "lock_lost"),
    "shared without an owner": (shared, "lock_is_shared"),
    "from before a loss": (in_quarantine, "lock_quarantine"),
    "superseded": (superseded, "receipt_superseded"),
    "expired": (expired, "receipt_expired"),
    "never there": (lambda run: ack(f"{GENERATION}.1.5.none", "in"), "already_acked"),
    "full": (full, "topic_full"),
    "paused": (paused, "topic_paused"),
    "subscribed": (subscribed, "topic_subscribed"),
    "another version": (changed, "version_mismatch"),
    "no integer": (lambda run: increment("text") if run.put("text", b'"1"') else put(""), "value_not_integer"),
    "is there": (lambda run: put("there", if_version=0) if run.put("there") else put(""), "version_mismatch"),
}
each_refusal = pytest.mark.parametrize(("refusing", "code"), REFUSALS.values(), ids=REFUSALS.keys())


@each_refusal
@pytest.mark.parametrize("index", [0, 3, 5])
def test_one_refused_operation_leaves_all_data_unchanged(
    run: Runner, refusing: Refusing, code: str, index: int
) -> None:
    operations = list(valid_operations(run))
    refused = refusing(run)
    operations.insert(index, refused)
    before = run.snapshot()
    with published_on(run, CHANNEL) as invalidations, published_on(run, OWNER) as notifications:
        reply = apply(run, *operations, request_id="r1")
    assert (reply.code, reply.fields[0]) == (code, index)
    assert run.snapshot() == before
    assert (invalidations, notifications) == ([], [])
    del operations[index]
    assert apply(run, *operations, request_id="r1").code == "ok"


def test_the_first_refused_operation_is_reported_with_its_index_and_details(run: Runner) -> None:
    version = run.put("k").fields[0]
    operations = [put("other"), put("k", if_version=version - 1), full(run)]
    assert apply(run, *operations) == ("version_mismatch", [1, str(version).encode()])
    assert apply(run, operations[0], *operations[:0:-1]) == ("topic_full", [1, 1])


@pytest.mark.parametrize("mode", ["exclusive", "shared", "semaphore"])
def test_a_hold_of_any_mode_is_found_by_owner_and_token(run: Runner, mode: str) -> None:
    args = {"detail": detail(limit=2)} if mode == "semaphore" else {}
    tokens = [run.granted("a", mode, **args)]
    if mode != "exclusive":
        tokens.append(run.granted("b", mode, **args))
    for owner, token in zip("ab", tokens, strict=False):
        assert apply(run, check(token, owner)) == ("ok", [1])
        assert apply(run, check(token + 5, owner)) == ("lock_lost", [0])


def test_an_exclusive_hold_is_found_by_its_token_alone(run: Runner) -> None:
    token = run.granted("a", detail=detail(reentrant=True))
    assert apply(run, check(token)) == ("ok", [1])
    assert apply(run, check(token - 1)) == ("lock_lost", [0])
    run.release("a")
    assert apply(run, check(token)) == ("lock_lost", [0])


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_lock_check_fails_after_the_lease_expires(run: Runner, mode: str) -> None:
    token = run.granted("a", mode, ttl_ms=1_000)
    run.granted("b", "shared" if mode == "shared" else "exclusive", resource="res" if mode == "shared" else "other")
    run.pass_lease(1_000)
    assert apply(run, check(token, "a")) == ("lock_lost", [0])


def test_a_token_from_before_a_data_loss_is_valid_again_after_the_quarantine(run: Runner) -> None:
    token = run.granted("a", ttl_ms=120_000)
    run.install(GENERATION + 1, quarantine_ms=QUARANTINE_MS)
    code, (index, left_ms) = apply(run, check(token, "a"))
    assert (code, index) == ("lock_quarantine", 0)
    assert 0 < left_ms <= QUARANTINE_MS
    run.pass_time(QUARANTINE_MS)
    assert apply(run, check(token, "a")) == ("ok", [1])


def test_a_parked_consumer_is_woken_for_each_message(run: Runner) -> None:
    for number in (1, 2, 3):
        run.park(number, topic="out")
    with published_on(run, WOKEN) as woken:
        assert apply(run, publish("a", "out"), put("k"), publish("b", "out")).code == "ok"
    assert woken == [f"{SESSION}:{number}".encode() for number in (1, 2)]
    assert [run.park(number, topic="out")[0].id for number in (1, 2)] == ["a", "b"]


def test_a_refused_group_wakes_nobody(run: Runner) -> None:
    run.park(topic="out")
    with published_on(run, WOKEN) as woken:
        assert apply(run, publish("a", "out"), check(1 << 40)).code == "lock_lost"
    assert woken == []


def test_messages_keep_the_order_of_the_list_and_their_attributes(run: Runner) -> None:
    messages = [
        Message("low"),
        Message("high", b"[]", priority=9, headers=b'{"h":"1"}'),
        Message("late", delay_ms=1_000),
        Message("short", ttl_ms=1_000),
        Message("k1", key="k"),
        Message("k2", key="k"),
        Message("last"),
    ]
    assert apply(run, *(publish(message) for message in messages)) == ("ok", [1] * 7)
    assert run.counted()["waiting"] == 1
    assert run.consume_ids(9) == ["high", "low", "short", "k1", "last"]
    run.pass_lease(1_000)
    assert run.consume_ids(9) == ["late"]


def test_an_existing_or_recently_published_message_id_is_deduplicated(run: Runner) -> None:
    run.publish("there")
    run.configure(topic="seen", dedup_ms=60_000)
    run.publish("gone", topic="seen")
    run.ack(run.consume(topic="seen")[0].receipt, topic="seen")
    assert apply(run, publish("there"), publish("gone", "seen"), publish("new", "seen")) == ("ok", [0, 0, 1])
    assert apply(run, publish("new", "seen")) == ("ok", [0])
    assert (run.counts()[0], run.counts("seen")[0]) == (1, 1)


def test_acks_in_a_group_free_capacity_for_its_publishes(run: Runner) -> None:
    run.configure(topic="in", max_length=2)
    first, second = received(run, "a"), received(run, "b")
    assert apply(run, publish("c", "in")) == ("topic_full", [0, 2])
    assert apply(run, publish("c", "in"), publish("d", "in"), ack(first, "in")) == ("topic_full", [0, 2])
    assert apply(run, publish("c", "in"), ack(first, "in"), ack(second, "in"), publish("d", "in")).code == "ok"
    assert run.counts("in") == (2, 0, 0)


def test_a_duplicate_message_id_needs_no_capacity(run: Runner) -> None:
    run.configure(topic="in", max_length=2)
    first, _ = received(run, "a"), run.publish("b", topic="in")
    assert apply(run, publish("b", "in"), publish("a", "in")) == ("ok", [0, 0])
    assert apply(run, publish("b", "in"), publish("c", "in")) == ("topic_full", [0, 2])
    assert apply(run, publish("b", "in"), publish("c", "in"), ack(first, "in")) == ("ok", [0, 1, 1])


def test_drop_oldest_drops_one_message_for_each_publish_over_the_limit(run: Runner) -> None:
    run.configure(max_length=2, overflow="drop_oldest")
    run.publish("a", "b")
    assert apply(run, publish("c"), put("k"), publish("d")).code == "ok"
    assert run.consume_ids(9) == ["c", "d"]
    assert run.counted()["dropped"] == 2


def test_a_message_dropped_on_overflow_is_not_stored_again_by_the_same_group(run: Runner) -> None:
    run.configure(max_length=1, overflow="drop_oldest")
    run.publish("a")
    assert apply(run, publish("b"), publish("a")) == ("ok", [1, 0])
    assert run.consume_ids(9) == ["b"]


def test_an_ack_unblocks_the_next_message_of_its_ordering_key(run: Runner) -> None:
    run.publish(Message("k1", key="k"), Message("k2", key="k", ttl_ms=60_000))
    receipt = run.receipt()
    run.park()
    with published_on(run, WOKEN) as woken:
        assert apply(run, ack(receipt), publish(Message("k3", key="k"))).code == "ok"
    assert woken == [f"{SESSION}:1".encode()]
    assert [message.id for message in run.park()] == ["k2"]
    assert run.counted()["waiting"] == 1


def test_the_partition_owner_is_notified_only_of_an_earlier_due_time(run: Runner) -> None:
    apply(run, publish(Message("late", delay_ms=5_000)))
    run.due_topics()
    with published_on(run, OWNER) as notifications:
        apply(run, publish(Message("later", delay_ms=9_000)))
    assert notifications == []
    with published_on(run, OWNER) as notifications:
        apply(run, publish(Message("sooner", delay_ms=1_000)))
    assert notifications == [b"@" + run.key("due")]


def test_near_caches_receive_invalidations_in_version_order(run: Runner) -> None:
    run.put("old")
    with published_on(run, CHANNEL) as invalidations:
        _, results = apply(run, put("k"), invalidate("old"), invalidate("none"), put("k2"))
    first = results[0]
    assert results == [first, 1, 0, first + 3]
    keys = [run.key("entry", name) for name in ("k", "old", "none", "k2")]
    assert invalidations == [b"%d " % (first + place) + key for place, key in enumerate(keys)]


def test_increment_keeps_the_ttl_and_the_stale_period(run: Runner) -> None:
    run.put("k", b"7", ttl_ms=60_000)
    run.put_with_options("stale", b"7", ttl_ms=60_000, stale_ms=60_000)
    assert apply(run, increment("k", -9), increment("stale", 1, 5)) == ("ok", [-2, 8])
    assert 50_000 < run.redis.pttl(run.key("entry", "k")) <= 60_000
    assert 110_000 < run.redis.pttl(run.key("entry", "stale")) <= 120_000


def test_a_put_supersedes_the_fill_lease(run: Runner) -> None:
    token = run.granted_fill("k")
    assert apply(run, put("k", b"9")).code == "ok"
    assert run.put_with_options("k", b"old", fill_token=token).code == "fill_superseded"


def test_tag_removal_removes_values_stored_by_a_group(run: Runner) -> None:
    apply(run, put("k", tags=("t", "u")), put("k2", ttl_ms=5_000, tags=("t",)))
    assert run.redis.pttl(run.key("tag", "t")) == -1
    assert run.remove_tagged("t", "k", "k2").fields == [2]
    assert (run.get("k"), run.get("k2")) == (None, None)


def test_a_lost_version_counter_blocks_only_groups_with_cache_writes(run: Runner) -> None:
    run.redis.delete(run.key("versions"))
    before = run.snapshot()
    assert apply(run, publish("a"), put("k")) == ("fence_missing", [])
    assert apply(run, publish("a"), invalidate("k")) == ("fence_missing", [])
    assert run.snapshot() == before
    assert apply(run, publish("a")) == ("ok", [1])


def test_a_retry_returns_the_stored_outcome_of_the_whole_group(run: Runner) -> None:
    operations = valid_operations(run)
    first = apply(run, *operations, request_id="r1")
    run.release("a")
    run.put("k", b"newer")
    run.ack(run.consume(topic="out")[0].receipt, topic="out")
    before = run.snapshot()
    assert apply(run, *operations, request_id="r1") == first
    assert run.snapshot() == before


def test_a_group_is_refused_without_changes_when_redis_is_out_of_memory(run: Runner) -> None:
    before = run.snapshot()
    with out_of_memory(run), pytest.raises(AssertionError, match="maxmemory"):
        apply(run, publish("next", "out"), put("k"))
    assert run.snapshot() == before


def test_a_group_that_has_begun_to_write_completes_when_redis_is_out_of_memory(run: Runner) -> None:
    """Redis refuses no command of a script once one has written, and an acknowledgement needs no memory."""
    receipt = received(run)
    with out_of_memory(run):
        assert apply(run, ack(receipt, "in"), publish("next", "out"), put("k")).code == "ok"
    assert (run.counts("in"), run.counts("out")) == ((0, 0, 0), (1, 0, 0))
    assert run.get("k")


def test_a_group_leaves_no_extra_keys_behind(run: Runner) -> None:
    receipt = received(run, "m")
    apply(run, ack(receipt, "in"), publish("next", "out"), put("k", ttl_ms=1_000))
    run.ack(run.consume(topic="out")[0].receipt, topic="out")
    run.pass_lease(1_000)
    assert run.kinds() == set()
