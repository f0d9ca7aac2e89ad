"""key_hold = while_running beside steps, sagas, batches, subscriptions, dead-letter topics and imports."""

from typing import Any

import pytest

from simpul_server.error_registry import TopicInUse
from tests.lua.queue.steps.parent import HOUR_MS, MINUTE_MS, Parent


async def set_key_hold(job: Parent, topic: str = "t", **others: Any) -> None:
    response = await job.ask("/queue/settings", topic=topic, key_hold="while_running", **others)
    assert response["settings"]["key_hold"] == "while_running"


async def enqueue(job: Parent, *ids: str) -> None:
    await job.ask("/queue/publish", topic="t", messages=[{"id": name, "data": name, "key": "k"} for name in ids])


async def ids_in(job: Parent, state: str, topic: str = "t", **more: Any) -> list[str]:
    await job.advance()
    return [message["id"] for message in (await job.ask("/queue/peek", topic=topic, state=state, **more))["messages"]]


@pytest.mark.parametrize("is_set_late", [False, True])
@pytest.mark.parametrize("kind", ["sleep", "wait", "concurrent waits", "step retry", "children"])
async def test_suspended_job_frees_its_slot_and_resumes_before_new_jobs(
    job: Parent, kind: str, is_set_late: bool
) -> None:
    if not is_set_late:
        await set_key_hold(job)
    await job.start(key="k")
    await enqueue(job, "b", "c")
    if kind == "children":
        await job.await_children(1)
    elif kind == "step retry":
        await job.send("fail-step", name="s", attempt=1, type="Busy", error="later", retry_in_ms=MINUTE_MS)
        await job.send("suspend", name="s", kind="retry")
    elif kind == "concurrent waits":
        await job.send("suspend", name="s", kind="wait", others=[{"name": "nap", "kind": "sleep", "duration_ms": 900}])
    else:
        await job.send("suspend", name="s", kind=kind, duration_ms=MINUTE_MS)
    await set_key_hold(job)
    assert await ids_in(job, "ready") == ["b"]
    await job.run_children()
    await job.advance(MINUTE_MS)
    assert await ids_in(job, "waiting") == ["j", "c"]
    assert await job.drain() == ["b", 0, "c"]


@pytest.mark.parametrize("is_woken", [False, True])
@pytest.mark.parametrize("end", ["cancel", "purge", "ttl"])
async def test_end_of_a_job_without_a_slot_frees_none(job: Parent, end: str, is_woken: bool) -> None:
    await set_key_hold(job)
    await job.start(key="k", ttl_ms=MINUTE_MS)
    await enqueue(job, "b", "c")
    await job.send("suspend", name="approval", kind="wait")
    if is_woken:
        await job.ask("/queue/signal", topic="t", id="j", name="approval")
        assert await ids_in(job, "waiting") == ["j", "c"]
    if end == "cancel":
        await job.cancel("j")
    elif end == "purge":
        await job.ask("/queue/purge", topic="t", ids=["j"])
    else:
        await job.advance(MINUTE_MS)
    assert (await ids_in(job, "ready"), await ids_in(job, "waiting")) == (["b"], ["c"])


async def test_woken_cleanup_goes_before_jobs_that_woke_earlier(job: Parent) -> None:
    await set_key_hold(job)
    await job.start(key="k")
    await enqueue(job, "woken", "running", "new")
    await job.hold("refund")
    await job.send("bury")
    for delay_ms in (MINUTE_MS, 1_000):
        await (await job.take("t")).send("nack", delay_ms=delay_ms)
    await job.advance(MINUTE_MS)
    assert await job.drain() == ["running", "refund", "woken", "new"]


@pytest.mark.parametrize("start", ["at once", "after a delay", "kicked"])
async def test_new_job_waits_for_the_cleanup_of_an_earlier_job_with_its_id(job: Parent, start: str) -> None:
    await set_key_hold(job)
    await job.start(key="k")
    await job.hold("release seat")
    await job.send("suspend", name="payment", kind="wait")
    await job.cancel("j")
    await (await job.take("t")).send("nack", delay_ms=HOUR_MS)
    delay_ms = 0 if start == "at once" else MINUTE_MS
    await job.ask("/queue/publish", topic="t", id="j", data="book again", key="k", delay_ms=delay_ms)
    if start == "kicked":
        await job.ask("/queue/kick", topic="t", ids=["j"])
    await enqueue(job, "other")
    await job.advance(MINUTE_MS)
    assert await job.drain() == ["other"]
    await job.advance(HOUR_MS)
    assert await job.drain() == ["release seat", "book again"]
    await job.ask("/queue/settings", topic="t", key_hold=None)  # refused if a slot is left over


async def test_wind_down_holds_no_slot_and_keeps_key_hold_on(job: Parent) -> None:
    await set_key_hold(job)
    await job.start(key="k")
    await job.hold("refund")
    await job.children(1)
    child = await job.take("c")
    await enqueue(job, "b")
    await job.send("bury")
    assert await job.drain() == ["b"]
    with pytest.raises(TopicInUse, match="key_hold must stay while_running"):
        await job.ask("/queue/settings", topic="t", key_hold=None)
    await child.send("ack")
    assert await job.drain() == ["refund"]
    await job.ask("/queue/settings", topic="t", key_hold=None)


async def test_grandchild_with_the_key_of_its_waiting_grandparent_runs(job: Parent) -> None:
    await set_key_hold(job)
    await job.start(key="k")
    await job.await_children(1)
    (grandchild,) = await (await job.take("c")).await_children(1, topic="t", each={"key": "k"})
    assert await ids_in(job, "ready") == [grandchild]


async def test_raised_key_concurrency_does_not_start_the_follow_up_of_a_pending_batch(job: Parent) -> None:
    members = [{"data": name, "key": "k"} for name in "abc"]
    await job.ask("/queue/batch", topic="t", messages=members, then={"data": "then", "key": "k"})
    await (await job.take("t")).send("suspend", name="s", kind="sleep", duration_ms=MINUTE_MS)
    await set_key_hold(job, key_concurrency=5)
    assert await job.drain() == ["b", "c"]
    await job.advance(MINUTE_MS)
    assert await job.drain() == ["a", "then"]


async def test_each_subscription_has_its_own_key_hold(job: Parent) -> None:
    for name in ("ordered", "chosen"):
        await job.ask("/queue/subscribe", topic="t", subscription=name)
    await set_key_hold(job, subscription="chosen")
    await set_key_hold(job)
    await job.ask("/queue/subscribe", topic="t", subscription="inherited")
    await enqueue(job, "a", "b")
    for name, ready in (("ordered", []), ("chosen", ["b"]), ("inherited", ["b"])):
        receipt = (await job.ask("/queue/consume", topic="t", subscription=name))["receipt"]
        await job.ask("/queue/suspend", topic="t", subscription=name, receipt=receipt, name="s", kind="wait")
        assert await ids_in(job, "ready", subscription=name) == ready


async def test_job_from_a_dead_letter_topic_returns_to_the_end_of_its_key(job: Parent) -> None:
    await set_key_hold(job, dead_letter_topic="other")
    await set_key_hold(job, "other")
    await job.start(key="k")
    await job.send("suspend", name="s", kind="sleep", duration_ms=MINUTE_MS)
    assert await job.resumes(MINUTE_MS)
    await enqueue(job, "b", "c")
    await job.send("bury")
    await (await job.take("other")).send("nack", delay_ms=MINUTE_MS)
    await job.advance(MINUTE_MS)
    await job.ask("/queue/redrive", topic="other")
    assert (await ids_in(job, "ready"), await ids_in(job, "waiting")) == (["b"], ["c", "j"])
    await job.ask("/queue/settings", topic="other", key_hold=None)  # refused if a slot is left over


async def test_import_keeps_suspended_jobs_without_slots_and_woken_jobs_in_order(job: Parent) -> None:
    await set_key_hold(job)
    await enqueue(job, "asleep", "woken", "running", "new")
    for duration_ms in (HOUR_MS, MINUTE_MS):
        await (await job.take("t")).send("suspend", name="s", kind="sleep", duration_ms=duration_ms)
    await job.advance(MINUTE_MS)
    pages = [await job.ask("/queue/export", topic="t")]
    while pages[-1]["cursor"]:
        pages.append(await job.ask("/queue/export", topic="t", cursor=pages[-1]["cursor"]))
    messages = [message for page in pages for message in page["messages"]]
    messages.sort(key=lambda message: message["state"] == "waiting")  # as in an export file
    await set_key_hold(job, "other")
    await job.ask("/queue/import", topic="other", messages=messages)
    assert await ids_in(job, "delayed", "other") == ["asleep"]
    await job.advance(HOUR_MS)
    assert await job.drain("other") == ["running", "woken", "asleep", "new"]
