"""Requests that take several calls to Redis: a refusal that promises that nothing was changed keeps its promise."""

from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

import pytest

from simpul_server.error_registry import OutcomeUnknown, StoreUnavailable
from simpul_server.errors import SimpulError
from simpul_server.keys import Keys
from simpul_server.limits import COPIED_AT_ONCE_MAX
from simpul_server.queue.dead_letters import dead_letter_moves
from simpul_server.queue.delivery.consume import ConsumeRequest, Delivery, consume
from simpul_server.runtime.clock import steady_s
from simpul_server.store.scripts.script_call import Script
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import NewName

Call = Callable[..., Awaitable[Any]]
KEYS = Keys("simpul")
GONE = StoreUnavailable(address="redis", reason="the test cut it off")


@contextmanager
def calls_go_through(node: LoopNode, call: Call) -> Iterator[None]:
    """`call` gets the way to Redis, and what is to be sent there."""
    scripts: Any = node.context.scripts
    scripts.call = partial(call, scripts.call)
    try:
        yield
    finally:
        del scripts.call


@contextmanager
def redis_gone_after(node: LoopNode, script: str, *, answers: SimpulError | None = None) -> Iterator[list[Any]]:
    """Redis takes one call of the script, and no other call after it. Yields the reply to that one, which the
    node does not receive when it is to raise `answers` instead."""
    replies: list[Any] = []
    is_gone = False

    async def call(real: Call, called: Script, *about: Any, **arguments: Any) -> Any:
        nonlocal is_gone
        if is_gone:
            raise GONE
        is_gone = called.name == script
        reply = await real(called, *about, **arguments)
        if called.name == script:
            replies.append(reply)
            if answers is not None:
                raise answers
        return reply

    with calls_go_through(node, call):
        yield replies


def apart(name: NewName) -> list[str]:
    """Two names in two partitions."""
    first = second = name()
    while KEYS.partition_of(second.encode()) is KEYS.partition_of(first.encode()):
        second = name()
    return [first, second]


def publish(node: LoopNode, topic: str, count: int) -> None:
    node.ok("/queue/publish", topic=topic, messages=[{"data": number} for number in range(count)])


def dead_letters(node: LoopNode, topic: str, count: int) -> None:
    publish(node, topic, count)
    for one in node.ok("/queue/consume", topic=topic, max=100)["messages"]:
        node.ok("/queue/bury", topic=topic, receipt=one["receipt"])


Request = tuple[str, dict[str, Any]]


def put_many(node: LoopNode, name: NewName) -> Request:
    return "/cache/mput", {"items": [{"key": key, "value": 1} for key in apart(name)]}


def invalidate_keys(node: LoopNode, name: NewName) -> Request:
    path, body = put_many(node, name)
    node.ok(path, **body)
    return "/cache/invalidate", {"keys": [item["key"] for item in body["items"]]}


def invalidate_tag(node: LoopNode, name: NewName) -> Request:
    tag = name()
    for key in apart(name):
        node.ok("/cache/put", key=key, value=1, tags=[tag])
    return "/cache/invalidate", {"tag": tag}


def invalidate_prefix(node: LoopNode, name: NewName) -> Request:
    prefix = f"{{{name()}}}"
    node.ok("/cache/mput", items=[{"key": f"{prefix}{number}", "value": 1} for number in range(101)])
    return "/cache/invalidate", {"prefix": prefix}


def hold_two(node: LoopNode, name: NewName) -> dict[str, Any]:
    held = node.ok("/lock/acquire", resources=apart(name), owner="alice")
    return {"resources": held["resources"], "owner": "alice", "tokens": held["tokens"]}


def release(node: LoopNode, name: NewName) -> Request:
    return "/lock/release", hold_two(node, name)


def renew(node: LoopNode, name: NewName) -> Request:
    return "/lock/renew", hold_two(node, name)


def redrive(node: LoopNode, name: NewName) -> Request:
    topic = name()
    dead_letters(node, topic, 3)
    return "/queue/redrive", {"topic": topic, "to": name()}


def delete(node: LoopNode, name: NewName) -> Request:
    topic = name()
    publish(node, topic, 1_000)
    publish(node, topic, 1)
    return "/queue/delete", {"topic": topic}


def unsubscribe(node: LoopNode, name: NewName) -> Request:
    topic = name()
    node.ok("/queue/subscribe", topic=topic, subscription="s")
    publish(node, topic, 1)
    return "/queue/unsubscribe", {"topic": topic, "subscription": "s"}


@pytest.mark.parametrize(
    ("request_for", "changes"),
    [
        (put_many, "cache.put_many"),
        (invalidate_keys, "cache.invalidate"),
        (invalidate_tag, "cache.remove_tagged"),
        (invalidate_prefix, "cache.remove_up_to_version"),
        (release, "lock.release"),
        (renew, "lock.renew"),
        (redrive, "queue.claim"),
        (redrive, "queue.move_in"),
        (redrive, "queue.end_claim"),
        (delete, "queue.purge"),
        (unsubscribe, "queue.unsubscribe"),
    ],
)
def test_half_done_request_has_an_unknown_outcome_when_redis_fails(
    loop_node: LoopNode, name: NewName, request_for: Callable[[LoopNode, NewName], Request], changes: str
) -> None:
    path, body = request_for(loop_node, name)
    with redis_gone_after(loop_node, changes) as replies:
        answer = loop_node.post(path, body)
    assert len(replies) == 1, "one call was done"
    assert (answer.status, answer.json["code"]) == (504, "outcome_unknown")


@pytest.mark.parametrize(
    ("answers", "outcomes"), [(OutcomeUnknown(reason="Redis did not answer"), ["unknown"]), (GONE, []), (None, ["did"])]
)
def test_an_action_is_in_the_audit_log_unless_it_changed_nothing(
    loop_node: LoopNode, name: NewName, answers: SimpulError | None, outcomes: list[str]
) -> None:
    topic = name()
    with redis_gone_after(loop_node, "queue.purge", answers=answers):
        loop_node.post("/queue/purge", {"topic": topic, "state": "ready"})
    entries = [one for one in loop_node.get("/audit").json["entries"] if topic in str(one["about"])]
    assert [(one["action"], one["outcome"]) for one in entries] == [("/queue/purge", outcome) for outcome in outcomes]


def test_one_call_of_a_redrive_makes_no_more_copies_than_a_publish(loop_node: LoopNode, name: NewName) -> None:
    """However many subscriptions get the dead letters. Redis answers nobody else meanwhile."""
    topic, count, moved = name(), COPIED_AT_ONCE_MAX + 1, list[int]()
    dead_letters(loop_node, topic, count)

    async def count_moved(real: Call, called: Script, *about: Any, **arguments: Any) -> Any:
        reply = await real(called, *about, **arguments)
        if called.name == "queue.move_in":
            moved.append(reply.stored)
        return reply

    with calls_go_through(loop_node, count_moved):
        assert loop_node.ok("/queue/redrive", topic=topic, to=name())["redriven"] == count
    assert moved == [count - 1, 1]


def test_a_redrive_whose_move_was_not_answered_is_of_unknown_outcome(loop_node: LoopNode, name: NewName) -> None:
    """Although the letters cannot be let go of either."""
    path, body = redrive(loop_node, name)
    with redis_gone_after(loop_node, "queue.move_in", answers=OutcomeUnknown(reason="Redis did not answer")):
        answer = loop_node.post(path, body)
    assert (answer.status, answer.json["code"]) == (504, "outcome_unknown")
    assert loop_node.get(f"/queue/{body['to']}").json["ready"] == 3


def test_a_dead_letter_whose_removal_was_cut_off_moves_again_when_it_dies_again(
    loop_node: LoopNode, name: NewName
) -> None:
    path, body = redrive(loop_node, name)

    async def letters_stay(real: Call, called: Script, *about: Any, **arguments: Any) -> Any:
        if called.name == "queue.end_claim":
            assert arguments["has_moved"] == 1
            arguments["has_moved"] = b""
        return await real(called, *about, **arguments)

    with calls_go_through(loop_node, letters_stay):
        assert loop_node.ok(path, **body, max=1)["redriven"] == 1
    (moved,) = loop_node.ok("/queue/consume", topic=body["to"], max=9)["messages"]
    loop_node.ok("/queue/ack", topic=body["to"], receipt=moved["receipt"])
    assert loop_node.ok(path, topic=body["topic"], max=1)["redriven"] == 1
    again = loop_node.ok("/queue/consume", topic=body["topic"])
    loop_node.ok("/queue/bury", topic=body["topic"], receipt=again["receipt"])
    assert loop_node.ok(path, **body)["redriven"] == 3
    assert loop_node.get(f"/queue/{body['to']}").json["ready"] == 3


def test_ack_succeeds_when_redis_fails_while_it_waits_for_the_next_message(loop_node: LoopNode, topic: str) -> None:
    publish(loop_node, topic, 1)
    receipt = loop_node.ok("/queue/consume", topic=topic)["receipt"]
    with redis_gone_after(loop_node, "queue.ack_consume"):
        answer = loop_node.ok("/queue/ack", topic=topic, receipt=receipt, then="consume", wait_ms=50)
    assert answer == {"ack": True, "next": {"messages": []}}
    assert loop_node.post("/queue/ack", {"topic": topic, "receipt": receipt}).json["code"] == "already_acked"


@pytest.mark.parametrize("is_near", [True, False], ids=["same server", "another server"])
def test_dead_letters_do_not_move_once_somebody_else_may_have_them(
    loop_node: LoopNode, name: NewName, is_near: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """As when the node hung between claim and store."""
    path, body = redrive(loop_node, name)
    monkeypatch.setattr(type(loop_node.context.scripts), "are_on_one_server", lambda *_: is_near)

    async def is_late(real: Call, called: Script, *about: Any, **arguments: Any) -> Any:
        if called.name == "queue.claim":
            arguments["claim_ms"] -= dead_letter_moves.CLAIM_MS
            monkeypatch.setattr(dead_letter_moves, "steady_s", lambda: steady_s() + dead_letter_moves.CLAIM_MS / 1000)
        return await real(called, *about, **arguments)

    with calls_go_through(loop_node, is_late):
        refused = loop_node.post(path, body)
    assert (refused.status, refused.json["code"], refused.json["retry"]) == (503, "claim_expired", "later")
    monkeypatch.setattr(dead_letter_moves, "steady_s", steady_s)
    assert loop_node.get(f"/queue/{body['to']}").json["ready"] == 0
    assert loop_node.ok(path, **body)["redriven"] == 3
    assert loop_node.get(f"/queue/{body['to']}").json["ready"] == 3


def test_a_delete_that_has_begun_also_removes_what_is_delivered_meanwhile(loop_node: LoopNode, name: NewName) -> None:
    path, body = delete(loop_node, name)
    delivered: list[Any] = []

    async def call(real: Call, called: Script, *about: Any, **arguments: Any) -> Any:
        reply = await real(called, *about, **arguments)
        if called.name == "queue.purge" and not delivered:
            delivered.append(None)
            delivered[0] = await consume(loop_node.context.queues, ConsumeRequest(topic=body["topic"]))
        return reply

    with calls_go_through(loop_node, call):
        assert loop_node.ok(path, **body) == {"deleted": True, "purged": 1_001}
    assert isinstance(delivered[0], Delivery)
