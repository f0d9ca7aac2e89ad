"""A sample call of every script, and the data that those calls need.

A script that is in no table gets its call from the example of its operation.
"""

import json
from collections.abc import Callable
from functools import partial
from typing import Any

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.operation_examples import DATA_OPERATIONS, NAME_FIELDS, example_of
from tests.lua import groups
from tests.lua.memory_rules import scripts_of
from tests.lua.queue.admin.import_calls import imported
from tests.lua.queue.jobs.job_calls import batch, heartbeat
from tests.lua.queue.publishing import fan_out as fan
from tests.lua.queue.publishing.coalesce_calls import coalesce
from tests.lua.queue.schedules.schedule_calls import run_schedule
from tests.lua.queue.task_stats.reports import report
from tests.lua.runner import (
    COUNTER_BITS,
    GENERATION,
    QUARANTINE_MS,
    SESSION,
    SESSION_MS,
    Message,
    Reply,
    Runner,
    delivery_named,
    pack,
    waiter_of,
)

Once = Callable[[Runner, str], Reply]
"""A call that would change something in the prepared partition, with a request id."""
CHILDREN: dict[str, Any] = {"stem": "c", "topic_name": "topic", "parent": "p", "published": 0, "count": 1, "offset": 0}
REMEDY = "Add a call that succeeds to a table in tests/lua/every_script.py, and its data to `prepare` there"
OLD_TOKEN = ((GENERATION - 1) << COUNTER_BITS) + 1
SECOND_TOKEN = (GENERATION << COUNTER_BITS) + 2

MUTATIONS: dict[str, Once] = {
    "lock.acquire": lambda run, rid: run.acquire("new", resource="free", request_id=rid),
    "lock.wait": lambda run, rid: run.wait("new", resource="free", request_id=rid),
    "lock.release": lambda run, rid: run.call(
        "lock.release", "res", owner="a", all="", items=[{"token": ""}], request_id=rid
    ),
    "lock.renew": lambda run, rid: run.renew("a", token_of(run), 50_000, request_id=rid),
    "lock.upgrade": lambda run, rid: run.upgrade("r", SECOND_TOKEN, resource="up", request_id=rid),
    "lock.downgrade": lambda run, rid: run.downgrade("a", token_of(run) or SECOND_TOKEN - 1, request_id=rid),
    "queue.publish": lambda run, rid: run.publish("new", Message("late", delay_ms=5_000), request_id=rid),
    "queue.coalesce": lambda run, rid: coalesce(run, "new", request_id=rid),
    "queue.fan_out": lambda run, rid: fan.fan(run, "new", to=("s",), request_id=rid),
    "queue.subscribe": lambda run, rid: fan.subscribe(run, "new", request_id=rid)[0],
    "queue.unsubscribe": lambda run, rid: fan.unsubscribe(run, "s", request_id=rid),
    "queue.consume": lambda run, rid: run.consume_raw(2, request_id=rid),
    "queue.ack": lambda run, rid: run.call("queue.ack", "topic", items=[bare("m1")], request_id=rid),
    "queue.ack_consume": lambda run, rid: run.ack_consume("m1", request_id=rid),
    "queue.nack": lambda run, rid: run.hand_back("m1", request_id=rid),
    "queue.configure": lambda run, rid: run.configure(max_deliveries=3, request_id=rid),
    "queue.configure_keys": lambda run, rid: run.configure_keys({"key": "k", "key_rate": 3}, request_id=rid),
    "queue.cancel": lambda run, rid: run.call("queue.cancel", "topic", id="m1", request_id=rid),
    "queue.suspend": lambda run, rid: run.call(
        "queue.suspend", "topic", name="s", state="sleeping", duration_ms=9_000, **bare("m1"), request_id=rid
    ),
    "queue.signal": lambda run, rid: run.call("queue.signal", "topic", id="m1", name="s", data="1", request_id=rid),
    "queue.rerun": lambda run, rid: run.call("queue.rerun", "topic", id="m1", name="s", request_id=rid),
    "queue.batch": lambda run, rid: batch(run, "new", request_id=rid),
    "queue.kick": lambda run, rid: run.kick("delayed", request_id=rid),
    "queue.force_redrive": lambda run, rid: run.call("queue.force_redrive", "topic", max=1, items=[], request_id=rid),
    "queue.purge": lambda run, rid: run.purge("ready", request_id=rid),
    "queue.withdraw": lambda run, rid: run.call("queue.withdraw", "topic", consumer_id=f"{SESSION}:1", request_id=rid),
    "queue.schedule": lambda run, rid: run.schedule(5_000, "new", request_id=rid),
    "queue.run_schedule": run_schedule,
    "queue.import": lambda run, rid: imported(run, {"id": "new", "key": "k", "delivered_ms": 6}, request_id=rid),
    "queue.unschedule": lambda run, rid: run.unschedule(request_id=rid),
    "queue.extend": lambda run, rid: run.call(
        "queue.extend", "topic", visibility_ms=9_000, **bare("m1"), request_id=rid
    ),
    "cache.put": lambda run, rid: run.put("k", b"new", request_id=rid),
    "cache.put_with_options": lambda run, rid: run.put_with_options(
        "k", b"new", 60_000, stale_ms=1_000, tags=("t",), request_id=rid
    ),
    "cache.put_many": lambda run, rid: run._put_many({"k": (b"new", 0, ""), "k2": (b"2", 9_000, "")}, rid),
    "cache.put_many_with_notes": lambda run, rid: run.call(
        "cache.put_many_with_notes",
        "k",
        items=[{"value": b"new", "ttl_ms": 0, "if_version": "", "notes": b"{}"}],
        request_id=rid,
    ),
    "cache.put_combined": lambda run, rid: run.put_combined(("k", b"new", 0), ("k2", b"2", 9_000), request_id=rid),
    "cache.increment": lambda run, rid: run.call(
        "cache.increment", "counted", by=1, ttl_ms=0, name="counted", request_id=rid
    ),
    "cache.increment_combined": lambda run, rid: run.increment_combined(
        ("counted", 1, 0), ("k3", 2, 9_000), request_id=rid
    ),
    "cache.rate_limit": lambda run, rid: run.call(
        "cache.rate_limit", "limited", limit=9, per_ms=60_000, cost=1, request_id=rid
    ),
    "cache.rate_limit_combined": lambda run, rid: run.rate_limit_combined(
        ("limited", 9, 1), ("k2", 9, 2), per_ms=60_000, request_id=rid
    ),
    "cache.rate_limits": lambda run, rid: run.call(
        "cache.rate_limits",
        "limited",
        items=[{"limit": 9, "per_ms": 60_000, "cost": 1, "is_short_of_memory": ""}],
        request_id=rid,
    ),
    "cache.rate_limits_with_time": lambda run, rid: run.call(
        "cache.rate_limits_with_time",
        "limited",
        items=[{"limit": 9, "per_ms": 60_000, "cost": 1, "is_short_of_memory": ""}],
        request_id=rid,
    ),
    "cache.correct_rate_limit": lambda run, rid: run.call(
        "cache.correct_rate_limit", "limited", per_ms=60_000, admitted_ms=0, change=1, request_id=rid
    ),
    "cache.refund_rate_limit": lambda run, rid: run.call(
        "cache.refund_rate_limit", "limited", more_keys=[""], per_ms=60_000, admitted_ms=0, change=1, request_id=rid
    ),
    "cache.invalidate": lambda run, rid: run.invalidate("k", "none", request_id=rid),
    "cache.removal_outcome": lambda run, rid: run.call("cache.removal_outcome", "", removed=1, request_id=rid),
    "atomic.apply": lambda run, rid: groups.apply(
        run, groups.publish("new"), groups.ack(receipt_of(run, "m1")), groups.put("k"), request_id=rid
    ),
}
READS: dict[str, Callable[[Runner], Reply]] = {
    "lock.inspect": lambda run: run.call("lock.inspect", "res"),
    "lock.blockers": lambda run: run.call("lock.blockers", "res", cursor="0", after="0"),
    "lock.events": lambda run: run.call("lock.events", "", after="", most=256),
    "lock.history": lambda run: run.call("lock.history", "res", before="", most=10),
    "queue.inspect": lambda run: run.call("queue.inspect", "topic"),
    "queue.topics": lambda run: run.call("queue.topics", "", cursor=0),
    "queue.count": lambda run: run.count("topic", "none"),
    "queue.reports": lambda run: run.call("queue.reports", "n1"),
    "queue.read_stream": lambda run: run.call("queue.read_stream", "topic", id="m1"),
    "queue.peek": lambda run: run.call("queue.peek", "topic", state="ready", offset=0, limit=10),
    "queue.export": lambda run: run.call("queue.export", "topic", part="ready", member="", place=0),
    "queue.key_limits": lambda run: run.call("queue.key_limits", "topic"),
    "queue.key_pauses": lambda run: run.call("queue.key_pauses", "topic", ordering_keys=pack(["k"])),
    "queue.search": lambda run: run.call("queue.search", "topic", cursor=0),
    "queue.finish_times": lambda run: run.call("queue.finish_times", "topic", offset=0, limit=10),
    "queue.dead_groups": lambda run: run.call("queue.dead_groups", "topic", offset=0),
    "queue.schedules": lambda run: run.call("queue.schedules", "topic", topic="topic", after="", limit=10),
    "queue.find_schedules": lambda run: run.call("queue.find_schedules", "", items=[{"member": "t\0s"}]),
    "queue.next_schedules": lambda run: run.call("queue.next_schedules", "", limit=10),
    "queue.find_batch": lambda run: run.call("queue.find_batch", "topic", name="b"),
    "queue.cancelling": lambda run: run.call("queue.cancelling", "topic", consumer="c1"),
    "queue.workers": lambda run: run.call("queue.workers", ""),
    "queue.task_counts": lambda run: run.call("queue.task_counts", "topic", minutes=60),
    "queue.failing_queues": lambda run: run.call("queue.failing_queues", "", within_ms=1_000),
    "queue.running": lambda run: run.call("queue.running", "topic"),
    "cache.get": lambda run: run.read("k", "none"),
    "cache.get_copies_across": lambda run: run.call("cache.get_copies_across", "k", items=[{"known": ""}], bytes_max=9),
    "cache.get_across": lambda run: run.call("cache.get_across", "k", bytes_max=9),
    "cache.get_within_budget": lambda run: run.call("cache.get_within_budget", "k", items=[{"known": ""}]),
    "cache.list_evictable": lambda run: run.call("cache.list_evictable", "", max=9),
    "cache.list_tagged": lambda run: run.call("cache.list_tagged", "t", max=10),
    "cache.weigh_evictable": lambda run: run.call("cache.weigh_evictable", ""),
    "cache.find_stale": lambda run: run.compare(k=1),
    "cache.keys_with_prefix": lambda run: run.call("cache.keys_with_prefix", "", prefix="", after="", max=9),
}
STATES: dict[str, Callable[[Runner], Reply]] = {
    "lock.end_quarantine": lambda run: run.end_quarantine(),
    "lock.hand_over": lambda run: run.hand_over(),
    "fence.shorten_quarantine": lambda run: run.shorten_quarantine(1_000),
    "lock.record_events": lambda run: run.record(),
    "lock.note_end": lambda run: run.call(
        "lock.note_end", "res", owner="a", token=OLD_TOKEN, mode="exclusive", after="0-0"
    ),
}
"""Idempotent background work of the cluster."""
LINES: dict[str, Callable[[Runner], Reply]] = {
    "lock.withdraw": lambda run: run.call(
        "lock.withdraw", "res", owner="last", waiter=waiter_of("last"), session=SESSION, items=[{"token": ""}]
    ),
    "cache.begin_tag_removal": lambda run: run.call("cache.begin_tag_removal", "t", max=10),
    "cache.remove_tagged": lambda run: run.remove_tagged("t", "k"),
    "cache.evict": lambda run: run.call("cache.evict", "", used_until_ms=1),
    "cache.record_reads": lambda run: run.call("cache.record_reads", ""),
    "cache.get_or_lease": lambda run: run.get_or_lease("none"),
    "cache.begin_key_index": lambda run: run.begin_key_index(),
    "cache.index_keys": lambda run: run.index_keys("k"),
    "cache.remove_up_to_version": lambda run: run.remove_up_to_version("k", up_to=0),
    "lock.renew_session": lambda run: run.renew_session(),
    "queue.renew_session": lambda run: run.call("queue.renew_session", "", session=SESSION, session_ms=SESSION_MS),
    "queue.heartbeat": heartbeat,
    "queue.replace_schedule": lambda run: run.call(
        "queue.replace_schedule", "topic", member="topic\0s", expected="T\nS"
    ),
    "queue.publish_each": lambda run: run.publish_each("new", "newer", ids="ab"),
    "queue.consume_each": lambda run: run.consume_each("c1", "c2", ids="ab"),
    "queue.ack_each": lambda run: run.ack_each("m1", "m2", ids="ab"),
    "queue.emit": lambda run: run.call("queue.emit", "topic", number=1, batch="[]", **bare("m1")),
    "queue.drop_streams": lambda run: run.call("queue.drop_streams", "topic", items=[{"id": "gone"}]),
    "queue.steps": lambda run: run.call("queue.steps", "topic", **bare("m1")),
    "queue.on_failure": lambda run: run.call(
        "queue.on_failure", "topic", name="c", cleanup_id="c1", message='0\2\2{"a":"b"}\2null', **bare("m1")
    ),
    "queue.step": lambda run: run.call("queue.step", "topic", name="s", result="1", **bare("m1")),
    "queue.fail_step": lambda run: run.call("queue.fail_step", "topic", name="f", value="1\2\2\2", **bare("m1")),
    "queue.children": lambda run: run.call(
        "queue.children", "topic", name="c", state="children", value="c\2\2{}\2", **bare("m1")
    ),
    "queue.publish_children": lambda run: run.call(
        "queue.publish_children", "topic", pending_max=1, batch=b"\x93\xa0\xa10\xa11", **CHILDREN
    ),
    "queue.collect_children": lambda run: run.call("queue.collect_children", "topic", **CHILDREN),
    "queue.release_children": lambda run: run.call("queue.release_children", "topic", stem="c", first=0, last=0),
    "queue.check_parent": lambda run: run.call("queue.check_parent", "topic", id="m1", name="c", check="\0c"),
    "queue.schedule_check": lambda run: run.call("queue.schedule_check", "topic", check="\0c"),
    "queue.stop_children": lambda run: run.call(
        "queue.stop_children", "topic", stem="c", topic_name="topic", parent="p", count=1, offset=0
    ),
    "queue.undo_children": lambda run: run.call("queue.undo_children", "topic", stem="c", count=1),
    "queue.advance_wind_down": lambda run: run.call(
        "queue.advance_wind_down", "topic", id="m1", revision=1, claimed_until=1, progress=b"\x80"
    ),
    "queue.find_blocked_child": lambda run: run.call("queue.find_blocked_child", "topic", stem="c", offset=0),
    "queue.find_key_holder": lambda run: run.call("queue.find_key_holder", "topic", id="m1"),
    "queue.find_parent": lambda run: run.call("queue.find_parent", "topic", id="m1"),
    "queue.stop_awaiting_cleanup": lambda run: run.call("queue.stop_awaiting_cleanup", "topic", id="m1"),
    "queue.saga_wait": lambda run: run.call("queue.saga_wait", "topic", id="m1"),
    "queue.check_child_wait": lambda run: run.call("queue.check_child_wait", "topic", id="m1"),
    "queue.stop_awaiting_child": lambda run: run.call("queue.stop_awaiting_child", "topic", id="m1"),
    "queue.admit": lambda run: run.call("queue.admit", "topic", **bare("m1")),
    "queue.drop_journals": lambda run: run.call("queue.drop_journals", "topic", bytes_max=1, items=[{"id": "m1"}]),
    "queue.release_reserves": lambda run: run.call("queue.release_reserves", "topic"),
    "queue.list_reserving": lambda run: run.call("queue.list_reserving", "topic"),
    "queue.sweep_reserving": lambda run: run.call("queue.sweep_reserving", "topic"),
    "queue.due_topics": lambda run: run.due_topics(),
    "queue.process_due": lambda run: run.process_due(),
    "queue.expire_subscription": lambda run: run.call("queue.expire_subscription", "topic\1s", subscription="s"),
    "queue.due_schedules": lambda run: run.due_schedules(),
    "queue.publish_scheduled": lambda run: run.publish_scheduled(5, 6, "fired"),
    "queue.undeliver": lambda run: run.call("queue.undeliver", "topic", items=[delivery_named(receipt_of(run, "m1"))]),
    "queue.seen_tasks": lambda run: run.call("queue.seen_tasks", "topic", ids="m"),
    "queue.limit_deliveries": lambda run: run.call(
        "queue.limit_deliveries", "topic", items=[{**delivery_named(receipt_of(run, "m1")), "max_deliveries": 9}]
    ),
    "queue.claim": lambda run: run.call(
        "queue.claim", "topic", claim_ms=1_000, which="dead", max=1, items=[{"id": ""}]
    ),
    "queue.end_claim": lambda run: run.call(
        "queue.end_claim", "topic", claimed_until=1, has_moved="", items=[{"id": "m1"}]
    ),
    "queue.add_task_counts": report,
    "queue.drop_task_counts": lambda run: run.call("queue.drop_task_counts", "topic", name="topic"),
    "queue.save_report": lambda run: run.call("queue.save_report", "n1", report="x", keep_ms=1_000),
    "queue.move_in": lambda run: run.move_in(("m~1", Message("m"))),
    "lock.end_deadlocked_wait": lambda run: run.call(
        "lock.end_deadlocked_wait",
        "res",
        waiter=waiter_of("last"),
        place=1,
        blocker="a",
        token=token_of(run),
        why="because",
    ),
    "fence.restore_hold": lambda run: run.restore("b", OLD_TOKEN, resource="lost"),
    "lock.force_release": lambda run: run.force_release(("a", token_of(run))),
    "lock.raise_token_counter": lambda run: run.call("lock.raise_token_counter", ""),
}
"""Deduplicated by waiter, caller or session instead of a request id, or harmless to retry, like
lock.raise_token_counter. Scripts for several requests leave retries to the single-request scripts."""
IN_QUARANTINE = {"lock.end_quarantine", "fence.shorten_quarantine"}


def bare(message_id: str) -> dict[str, Any]:
    return {"id": message_id, "delivery": "", "generation": ""}


def receipt_of(run: Runner, message_id: str) -> str:
    """The receipt of the message's delivery, or a placeholder if it has none."""
    delivered = run.redis.hget(run.key("messages", "topic"), f"\1{message_id}") or b"1.5 "
    return f"{GENERATION}.{delivered.split(b' ')[0].decode()}.{message_id}"


def token_of(run: Runner, resource: str = "res") -> int:
    hold = run.redis.get(run.key("hold", resource)) or b"x0 "
    return int(hold.split(b" ")[0][1:])


def prepare(run: Runner, name: str = "", ordering_key: str = "") -> None:
    """Something for every script to act on. With an ordering key, the topic is more than a list."""
    if name in IN_QUARANTINE:
        run.redis.flushall()
        run.install(GENERATION, quarantine_ms=QUARANTINE_MS)
    else:
        run.granted("a")
    if name == "lock.upgrade":
        run.granted("r", "shared", resource="up")
    if name in LINES or name == "lock.hand_over":
        run.waiting("last")
    run.publish(*(Message(id_, key=ordering_key) for id_ in ("m1", "m2", "m3")), Message("m4", delay_ms=60_000))
    run.consume(1)
    run.put("k")
    if name == "queue.emit":
        run.configure(keep_finished_ms=60_000)
    if name == "queue.rerun":
        MUTATIONS["queue.suspend"](run, "")
    if name in ("queue.fan_out", "queue.unsubscribe", "queue.expire_subscription"):
        fan.subscribe(run, "s")


def call(run: Runner, name: str, request_id: str = "r1") -> Reply:
    if name in MUTATIONS:
        return MUTATIONS[name](run, request_id)
    return {**READS, **STATES, **LINES}[name](run)


_PREPARED_NAMES = {"r1": "res", "alice": "a", "t": "topic", "order-17": "m1", "order-18": "m2", "delayed": "m4"}
"""For the names in the examples of operations, the corresponding ones in the data of `prepare`."""


def _call_with_example(name: str, example: dict[str, Any], run: Runner, request_id: str = "") -> Reply:
    """Call a script with those fields of an example that its header names."""
    arguments: dict[str, Any] = {}
    for field, value in example.items():
        if isinstance(value, str):
            arguments[field] = _PREPARED_NAMES.get(value, value)
        else:
            arguments[field] = int(value) if isinstance(value, bool) else json.dumps(value)
    target = next((arguments[field] for field in NAME_FIELDS if field in arguments), "")
    arguments.setdefault("name", target)
    if "receipt" in example:
        arguments |= bare("m1")
    if "token" in example:
        arguments["token"] = token_of(run)
    arguments["request_id"] = request_id
    try:
        return run.call(name, target, **arguments)
    except (AssertionError, TypeError) as error:
        error.add_note(f"This call of {name} was made from the example of its operation. {REMEDY}")
        raise


def _add_calls_from_examples() -> None:
    scripts = shipped().scripts
    unlisted = scripts.keys() - {*MUTATIONS, *READS, *STATES, *LINES}
    for operation in DATA_OPERATIONS:
        for name in sorted(scripts_of(operation) & unlisted):
            sample = partial(_call_with_example, name, example_of(operation))
            if not scripts[name].writes:
                READS[name] = sample
            elif any(key.name == "outcome" for key in scripts[name].keys):
                MUTATIONS[name] = sample
            else:
                LINES[name] = sample


_add_calls_from_examples()
