"""No script reads enough bytes in one call to stall Redis, even with the largest messages and values.

The scripts run behind a wrapper that counts the bytes that `redis.call` returns to them, so no test measures time.
"""

from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.limits import ATOMIC_OPERATIONS_MAX, PAYLOAD_BYTES_MAX
from simpul_server.queue.publishing.outgoing import pack_texts
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.lua import every_script as every
from tests.lua import groups
from tests.lua.metered_runner import MeteredRunner
from tests.lua.queue.admin.import_calls import imported
from tests.lua.runner import Message, Runner, delivery_named, pack

LARGEST = b"1" * PAYLOAD_BYTES_MAX
IDS = [f"m{number:02}" for number in range(40)]
"""Together, so many messages of the largest size exceed the limit."""


pytestmark = [pytest.mark.slow, pytest.mark.parametrize("any_server", [DEFAULT_FLAVOUR], indirect=True)]


@pytest.fixture
def run(any_server: RedisServer) -> Runner:
    return MeteredRunner(any_server)


def publish_large(run: Runner, *, with_keys: bool = False, **options: Any) -> None:
    for name in IDS:
        run.publish(Message(name, LARGEST, key=name if with_keys else "", **options))


def bury_all(run: Runner) -> None:
    while deliveries := run.consume(1_000):
        for delivery in deliveries:
            run.nack(delivery.receipt, reason="bad")


def publish_small_before_large(run: Runner, **options: Any) -> None:
    """The end of each small message makes the large one with its ordering key ready."""
    run.publish(*(Message(f"small-{name}", key=name, **options) for name in IDS))
    publish_large(run, with_keys=True)


def process_all_due(run: Runner, after_ms: int = 0) -> None:
    if after_ms:
        run.pass_time(after_ms)
    while run.process_due().fields[1] == 0:
        pass


def ack_all(run: Runner, receipts: list[str]) -> None:
    while receipts:
        codes = run.ack(*receipts)
        assert set(codes) == {"ok"}
        receipts = receipts[len(codes) :]


def assert_large_are_ready(run: Runner) -> None:
    assert sorted(run.redis.lrange(run.key("ready", "topic"), 0, -1)) == [name.encode() for name in IDS]


def redrive(run: Runner) -> None:
    publish_large(run, ttl_ms=60_000)
    bury_all(run)
    while run.kick("dead").fields[1]:
        pass
    assert_large_are_ready(run)


def kick_delayed_by_id(run: Runner) -> None:
    publish_large(run, delay_ms=60_000)
    ids = IDS
    while unexamined := run.kick("delayed", *ids).fields[2:3]:
        ids = ids[-unexamined[0] :]
    assert_large_are_ready(run)


def move_dead_letters_by_id(run: Runner) -> None:
    publish_large(run)
    bury_all(run)
    while (claim := run.claim("dead", *IDS)).letters:
        run.end_claim(claim, has_moved=True)
    assert run.counted()["dead"] == 0


def end_delays(run: Runner) -> None:
    publish_large(run, with_keys=True, delay_ms=50_000)
    process_all_due(run, 50_002)
    assert_large_are_ready(run)


def expire(run: Runner) -> None:
    publish_large(run, ttl_ms=50_000)
    process_all_due(run, 50_002)
    assert run.kinds() == set()


def consume_behind_expired(run: Runner) -> None:
    publish_large(run, ttl_ms=50_000)
    run.publish("live")
    run.pass_time(50_002)
    assert any(run.consume_ids() == ["live"] for _ in IDS)


def consume_behind_held_back(run: Runner) -> None:
    run.configure(key_rate=1, per_ms=600_000, key_concurrency=100)
    for name in IDS:
        run.publish(Message(name, LARGEST, key="same"))
    run.publish("other")
    assert [name for _ in IDS for name in run.consume_ids(1_000)] == [IDS[0], "other"]


def free_key_slots(run: Runner) -> None:
    publish_small_before_large(run)
    for delivery in run.consume(1_000):
        run.nack(delivery.receipt, 600_000)
    run.configure(key_hold="while_running")
    process_all_due(run)
    assert run.counted()["ready"] == len(IDS)


def fill_key_slots(run: Runner) -> None:
    publish_small_before_large(run)
    run.configure(key_hold="while_running", key_concurrency=2)
    process_all_due(run)
    assert run.counted()["ready"] == 2 * len(IDS)


def turn_key_hold_off(run: Runner) -> None:
    run.configure(key_hold="while_running")
    publish_large(run, delay_ms=50_000)
    assert run.configure(key_hold="") == ("topic_in_use", [b"key_hold_unchecked"])


def consume_large_behind_small(run: Runner) -> None:
    run.publish("small")
    publish_large(run)
    assert [name for _ in IDS for name in run.consume_ids(1_000)] == ["small", *IDS]


def ack_before_large(run: Runner) -> None:
    publish_small_before_large(run)
    ack_all(run, [delivery.receipt for delivery in run.consume(1_000)])
    assert_large_are_ready(run)


def ack_last_members_of_batches(run: Runner) -> None:
    options = pack([(0, 0, "", ""), (0, 0, "", '{"batch":"b"}')])
    for name in IDS:
        texts = pack_texts([f"member-{name}".encode(), b"0", b"1", name.encode(), b"0", LARGEST])
        run.call("queue.batch", "topic", name=name, is_new=1, open_ms=60_000, closes=1, batch=texts, options=options)
    ack_all(run, [delivery.receipt for delivery in run.consume(1_000)])
    assert_large_are_ready(run)


def group_of_acks_before_large(run: Runner) -> None:
    publish_small_before_large(run)
    groups.apply(run, *(groups.ack(delivery.receipt) for delivery in run.consume(ATOMIC_OPERATIONS_MAX)))
    assert run.counts() == (len(IDS), 0, 0)


def last_deliveries_lapse_before_large(run: Runner) -> None:
    run.configure(max_deliveries=1)
    publish_small_before_large(run)
    run.consume(1_000)
    process_all_due(run, 60_002)
    assert_large_are_ready(run)


def undeliver_cancelled_before_large(run: Runner) -> None:
    publish_small_before_large(run)
    deliveries = run.consume(1_000)
    for delivery in deliveries:
        run.call("queue.cancel", "topic", id=delivery.id)
    assert run.undeliver(*(delivery.receipt for delivery in deliveries)) == len(IDS)
    process_all_due(run, 1)
    assert_large_are_ready(run)


def purge_small_before_large(run: Runner) -> None:
    publish_small_before_large(run)
    while run.purge("", *(f"small-{name}" for name in IDS)).fields[1]:
        pass
    assert run.counted()["waiting"] == 0
    while run.purge("ready").fields[1]:
        pass
    assert run.counts() == (0, 0, 0)


def drop_oldest(run: Runner) -> None:
    run.configure(max_length=len(IDS), overflow="drop_oldest")
    publish_large(run)
    run.publish(*(f"new-{name}" for name in IDS))
    assert run.counted()["dropped"] == len(IDS)


def drop_oldest_with_ordering_keys(run: Runner) -> None:
    run.configure(max_length=len(IDS), overflow="drop_oldest")
    publish_large(run, with_keys=True)
    run.publish(*(f"new-{name}" for name in IDS))
    for name in IDS:
        run.publish(f"later-{name}")
    assert run.counts() == (len(IDS), 0, 0)


def publish_duplicates(run: Runner) -> None:
    publish_large(run)
    assert run.publish(*IDS).fields == [0] * len(IDS)


def import_duplicates(run: Runner) -> None:
    publish_large(run)
    results: list[int] = []
    while len(results) < len(IDS):
        results += imported(run, *({"id": name} for name in IDS[len(results) :])).fields
    assert results == [-1] * len(IDS)


def time_out_with_large_journals(run: Runner) -> None:
    run.publish(*IDS)
    for delivery in run.consume(len(IDS), 60_000):
        stored = run.call("queue.step", "topic", name="s", result=LARGEST[:-100], **delivery_named(delivery.receipt))
        assert stored.code == "ok"
    process_all_due(run, 60_002)
    assert_large_are_ready(run)


def remove_journals_with_many_pages(run: Runner) -> None:
    """Deleting a page reads nothing, so the meter does not show it."""
    run.configure(keep_finished_ms=50_000)
    names, pages = IDS[:12], b"".join(b"\0s%d\1done 1 0 %b" % (number, b"1" * 500) for number in range(900))
    for remove in (lambda: run.purge("finished"), lambda: (run.pass_time(52_000), run.process_due())):
        run.publish(*names)
        for delivery in run.consume(len(names), 600_000):
            run.redis.hset(run.key("messages", "topic"), b"\x0b" + delivery.id.encode(), pages)
            run.call("queue.step", "topic", name="s", result="1", **delivery_named(delivery.receipt))
            run.ack(delivery.receipt)
        remove()
        assert "messages" in run.kinds()
        remove(), remove()
        assert "messages" not in run.kinds()


def release_and_skip_large_journals(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish(*IDS)
    for delivery in run.consume(len(IDS), 60_000):
        job, message = delivery_named(delivery.receipt), '0\2\2{"cleanup-name":"c"}\2null'
        run.call("queue.step", "topic", name="s", result=LARGEST[:-1000], **job)
        run.call("queue.on_failure", "topic", name="c", cleanup_id=f"c-{delivery.id}", message=message, **job)
    process_all_due(run, 60_002)
    assert len(run.consume(1_000)) == len(IDS)
    assert run.call("queue.kick", "topic", state="dead", max=1, items=[{"id": ""}]).fields[0] == 0
    assert run.call("queue.claim", "topic", claim_ms=1_000, which="all", max=1, items=[{"id": ""}]).code == "ok"


def stop_large_children(run: Runner) -> None:
    for index in range(len(IDS)):
        run.publish(Message(f"c-{index}", LARGEST))
    offset = 0
    while offset < len(IDS):
        offset += run.call(
            "queue.stop_children",
            "topic",
            stem="c",
            topic_name="topic",
            parent="p",
            is_concluded=1,
            count=len(IDS),
            offset=offset,
        ).fields[0]
    assert run.counted()["ready"] == 0


def undo_large_children(run: Runner) -> None:
    left = len(IDS)
    for index in range(left):
        run.publish(Message(f"c-{index}", LARGEST))
    while left:
        left = run.call("queue.undo_children", "topic", stem="c", count=left).fields[0]
    assert run.counted()["ready"] == 0


SCENARIOS = [
    undo_large_children,
    stop_large_children,
    *(time_out_with_large_journals, release_and_skip_large_journals, remove_journals_with_many_pages),
    *(redrive, kick_delayed_by_id, move_dead_letters_by_id, end_delays, expire, consume_behind_expired),
    free_key_slots,
    fill_key_slots,
    turn_key_hold_off,
    *(consume_behind_held_back, consume_large_behind_small, ack_before_large, ack_last_members_of_batches),
    *(group_of_acks_before_large, last_deliveries_lapse_before_large, undeliver_cancelled_before_large),
    *(purge_small_before_large, drop_oldest, drop_oldest_with_ordering_keys, publish_duplicates, import_duplicates),
]


@pytest.mark.first_cases(8)
@pytest.mark.parametrize("scenario", SCENARIOS)
def test_work_on_the_largest_messages_is_split_into_calls_within_the_budget(
    run: Runner, scenario: Callable[[Runner], None]
) -> None:
    scenario(run)


def test_every_script_stays_within_the_budget_on_a_topic_of_the_largest_messages(run: Runner) -> None:
    run.put("k", LARGEST)
    publish_large(run)
    bury_all(run)
    for name in IDS:
        run.publish(Message(f"delayed-{name}", LARGEST, delay_ms=600_000), Message(f"ready-{name}", LARGEST))
    for name in (*every.READS, *every.STATES, *every.LINES, *every.MUTATIONS):
        if not name.startswith(("lock.", "fence.")):  # locks have no payloads
            every.call(run, name, request_id=name)
