"""What /queue/rerun removes, keeps and skips."""

from typing import Any

import pytest

from tests.harness.in_process.direct_jobs import (
    HOUR_MS,
    assert_nothing_is_left,
    bury,
    deliver,
    drain,
    find,
    hold,
    send_dead,
    signal,
    start,
)
from tests.harness.in_process.direct_node import DirectNode

FAILURE: dict[str, Any] = {"attempt": 1, "type": "E", "error": ""}
STOPS: dict[str, dict[str, Any]] = {
    "ack": {"result": "wrong"},
    "bury": {"error": "wrong", "traceback": "frames"},
    "nack": {"delay_ms": HOUR_MS},
    "suspend": {"name": "nap", "kind": "sleep", "duration_ms": HOUR_MS},
}


async def store(node: DirectNode, delivery: dict[str, Any], *names: str) -> dict[str, Any]:
    """Each result fills a page."""
    for name in names:
        await node.ask("/queue/step", **delivery, name=name, result="x" * 600)
    return delivery


async def rerun(node: DirectNode, **fields: Any) -> Any:
    (job,) = (await node.ask("/queue/rerun", **{"topic": "t", "ids": ["j"], "step": "price", **fields}))["jobs"]
    return job


async def names_of(node: DirectNode, part: str) -> list[str]:
    return [entry["name"] for entry in (await find(node))["journal"][part]]


async def why_unchanged(node: DirectNode, topic: str = "t", **fields: Any) -> Any:
    before = (await node.ask("/queue/export", topic=topic))["messages"]
    job = await rerun(node, topic=topic, **fields)
    assert (await node.ask("/queue/export", topic=topic))["messages"] == before
    assert bool(job["detail"]) == bool(job["reason"])
    return job["reason"]


async def ack_in_order(node: DirectNode, *ids: str) -> None:
    for job_id in ids:
        (delivered,) = (await node.ask("/queue/consume", topic="t", max=10))["messages"]
        assert (delivered["id"], delivered["attempt"]) == (job_id, 1)
        await node.ask("/queue/ack", topic="t", receipt=delivered["receipt"])


@pytest.mark.parametrize("stop", STOPS)
async def test_rerun_keeps_earlier_steps_and_only_an_unfinished_job_keeps_its_ttl_and_slot(
    direct_node: DirectNode, stop: str
) -> None:
    await direct_node.ask("/queue/settings", topic="t", keep_finished_ms=HOUR_MS)
    await direct_node.ask("/queue/nack", **await start(direct_node, key="k", ttl_ms=2 * HOUR_MS), delay_ms=0)
    delivery = await store(direct_node, await deliver(direct_node), "price list", "price", "mail")
    await direct_node.ask("/queue/publish", topic="t", id="next", key="k", data=0)
    await direct_node.ask(f"/queue/{stop}", **delivery, **STOPS[stop])

    assert await why_unchanged(direct_node, dry_run=True) is None
    assert (await rerun(direct_node))["steps"] == ["price", "mail"] + ["nap"] * (stop == "suspend")
    assert await names_of(direct_node, "steps") == ["price list"]
    found, had_ended = await find(direct_node), stop in ("ack", "bury")
    note = found["journal"]["errors"][-1]
    assert (note["attempt"], note["error"]) == (0, "rerun from step price")
    assert (found.get("expires_ms") is None) == had_ended
    assert not any(map(found.get, ("result", "reason", "traceback", "finished_ms")))
    assert (await direct_node.refusal("/queue/ack", **delivery)).code == "receipt_expired"
    await ack_in_order(direct_node, *(("next", "j") if had_ended else ("j", "next")))
    assert (await find(direct_node))["state"] == "done"
    await direct_node.ask("/queue/purge", topic="t", state="finished")
    assert_nothing_is_left(direct_node)


@pytest.mark.parametrize("stop", STOPS)
async def test_rerun_job_waits_for_a_slot_if_only_running_jobs_hold_their_key(
    direct_node: DirectNode, stop: str
) -> None:
    await direct_node.ask("/queue/settings", topic="t", key_hold="while_running")
    delivery = await store(direct_node, await start(direct_node, key="k", keep_finished_ms=HOUR_MS), "extract", "price")
    for job_id in ("running", "new"):
        await direct_node.ask("/queue/publish", topic="t", id=job_id, key="k", data=0)
    await direct_node.ask(f"/queue/{stop}", **delivery, **STOPS[stop])
    running = await deliver(direct_node)
    for step in ("price", "extract"):  # the second rerun finds the job waiting for its key
        assert (await rerun(direct_node, step=step))["reason"] is None
        assert (await direct_node.ask("/queue/consume", topic="t", max=10))["messages"] == []
    await direct_node.ask("/queue/ack", **running)
    await ack_in_order(direct_node, *(("new", "j") if stop in ("ack", "bury") else ("j", "new")))
    await direct_node.ask("/queue/purge", topic="t", state="finished")
    assert_nothing_is_left(direct_node)


async def test_rerun_needs_a_choice_for_each_signal_that_no_kept_wait_has_received(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    for name in ("item #1", "item #2", "item #3", "yes", "no", "approved", "paid"):
        await signal(direct_node, name)
    await direct_node.ask("/queue/suspend", **delivery, name="first", kind="wait", signals=["item #1"])
    await direct_node.ask("/queue/suspend", **delivery, name="vote", kind="wait", signals=["no", "yes"])
    await store(direct_node, delivery, "price")
    await direct_node.ask("/queue/suspend", **delivery, name="approved", kind="wait")
    await bury(direct_node, delivery)

    assert (await rerun(direct_node))["signals"] == ["item", "no", "approved", "paid"]
    drop = ["item", "yes", "approved"]
    assert await why_unchanged(direct_node, drop_signals=drop, keep_signals=["paid"]) == "has_signals"
    for kept in ("approved", "item #2"):
        refusal = await direct_node.refusal(
            "/queue/rerun", ids=["j"], step="price", keep_signals=[kept], drop_signals=drop
        )
        assert refusal.code == "field_invalid"
    await rerun(direct_node, drop_signals=drop, keep_signals=["paid", "no"])
    await signal(direct_node, "item", numbered=True)
    assert await names_of(direct_node, "signals") == ["item #1", "yes", "no", "paid", "item #2"]


@pytest.mark.parametrize("step", ["price", "go"])
async def test_rerun_forgets_the_deadlines_of_concurrent_waits(direct_node: DirectNode, step: str) -> None:
    delivery = await store(direct_node, await start(direct_node), "price")
    await direct_node.ask("/queue/suspend", **delivery, name="go", kind="wait", others=[STOPS["suspend"]])
    assert (await rerun(direct_node, step=step))["steps"] == ["price"] * (step == "price") + ["go", "nap"]
    assert (await find(direct_node))["journal"]["concurrent_waits"]
    slept = await direct_node.ask(
        "/queue/suspend", **await deliver(direct_node), name="nap", kind="sleep", duration_ms=0, others=[]
    )
    assert slept["step"]["state"] == "slept"


async def test_rerun_skips_unknown_running_repaired_and_cancelled_jobs(direct_node: DirectNode) -> None:
    assert await why_unchanged(direct_node) == "unknown"
    delivery = await store(direct_node, await start(direct_node, keep_finished_ms=HOUR_MS), "price")
    assert await why_unchanged(direct_node) == "running"
    await bury(direct_node, delivery)
    assert await why_unchanged(direct_node, step="pri") == "step_missing"
    stored_ms = (await find(direct_node))["journal"]["steps"][0]["at_ms"]
    assert await why_unchanged(direct_node, stored_before_ms=stored_ms) == "step_newer"
    assert await why_unchanged(direct_node, stored_before_ms=stored_ms + 1, dry_run=True) is None
    await direct_node.ask("/queue/redrive", topic="t")
    await direct_node.ask("/queue/cancel", topic="t", id="j")
    assert await why_unchanged(direct_node) == "cancelled"


async def test_repeated_request_id_does_not_remove_the_new_result(direct_node: DirectNode) -> None:
    await bury(direct_node, await store(direct_node, await start(direct_node), "price"))
    first = await rerun(direct_node, request_id="r")
    await bury(direct_node, await store(direct_node, await deliver(direct_node), "price"))
    assert await rerun(direct_node, request_id="r") == first
    assert await names_of(direct_node, "steps") == ["price"]


async def test_rerun_skips_a_moved_job_in_both_topics_until_it_is_redriven(direct_node: DirectNode) -> None:
    await bury(direct_node, await store(direct_node, await start(direct_node, keep_finished_ms=HOUR_MS), "price"))
    await send_dead(direct_node)
    (moved,) = (await direct_node.ask("/queue/peek", topic="grave"))["messages"]
    assert await why_unchanged(direct_node) == await why_unchanged(direct_node, "grave", ids=[moved["id"]]) == "moved"
    await direct_node.ask("/queue/redrive", topic="grave")
    assert (await rerun(direct_node))["steps"] == ["price"]
    await ack_in_order(direct_node, "j")


async def test_rerun_removes_a_failure_only_if_no_step_followed_it(direct_node: DirectNode) -> None:
    delivery = await store(direct_node, await start(direct_node), "price")
    await direct_node.ask("/queue/fail-step", **delivery, **FAILURE, name="ship", beside=["label"])
    await direct_node.ask("/queue/nack", **await store(direct_node, delivery, "label"), delay_ms=0)
    assert await why_unchanged(direct_node, dry_run=True) is None
    await bury(direct_node, await store(direct_node, await deliver(direct_node), "refund"))
    assert (
        await why_unchanged(direct_node) == await why_unchanged(direct_node, step="ship") == "continued_after_failure"
    )
    assert (await rerun(direct_node, step="refund"))["steps"] == ["refund"]


@pytest.mark.parametrize("return_failures", [False, True])
@pytest.mark.parametrize("has_failed", [False, True])
async def test_rerun_removes_a_failed_child_only_if_no_step_followed_it(
    direct_node: DirectNode, has_failed: bool, return_failures: bool
) -> None:
    delivery = await store(direct_node, await start(direct_node), "price")
    call = {"name": "ship", "children_topic": "c", "count": 1, "return_failures": return_failures}
    await direct_node.ask("/queue/children", **delivery, **call, messages=[{"data": 1}])
    child = await deliver(direct_node, "c")
    if has_failed:
        await bury(direct_node, child)
    else:
        await direct_node.ask("/queue/ack", **child, result={"parcels": 1, "failures": [{"index": 0}]})
    assert (await direct_node.ask("/queue/children", **delivery, **call))["step"]["state"] == "done"
    await direct_node.ask("/queue/nack", **delivery, delay_ms=0)
    assert await why_unchanged(direct_node, dry_run=True) is None
    await bury(direct_node, await store(direct_node, await deliver(direct_node), "refund"))
    assert await why_unchanged(direct_node, dry_run=True) == ("continued_after_failure" if has_failed else None)
    assert (await rerun(direct_node, step="refund"))["steps"] == ["refund"]


@pytest.mark.parametrize("stop", STOPS)
async def test_rerun_skips_a_job_with_cleanups_also_after_an_import(direct_node: DirectNode, stop: str) -> None:
    delivery = await start(direct_node, keep_finished_ms=HOUR_MS)
    await hold(direct_node, delivery, "refund")
    await direct_node.ask(f"/queue/{stop}", **await store(direct_node, delivery, "price"), **STOPS[stop])
    await drain(direct_node)
    await direct_node.ask(
        "/queue/import", topic="copy", messages=(await direct_node.ask("/queue/export", topic="t"))["messages"]
    )
    assert await why_unchanged(direct_node) == await why_unchanged(direct_node, "copy") == "has_cleanups"


async def test_rerun_skips_a_cleanup_and_the_restarted_job_that_had_it(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await hold(direct_node, delivery, "refund")
    await bury(direct_node, delivery)
    await direct_node.ask("/queue/nack", **await store(direct_node, await deliver(direct_node), "price"), delay_ms=0)
    assert (
        await why_unchanged(direct_node, ids=[(await find(direct_node))["journal"]["cleanups"][0]["id"]]) == "in_saga"
    )
    await drain(direct_node)
    await direct_node.ask("/queue/redrive", topic="t", restart=True)
    await bury(direct_node, await store(direct_node, await deliver(direct_node), "price"))
    assert await why_unchanged(direct_node) == "has_cleanups"


@pytest.mark.parametrize(
    ("is_saga", "stop", "reason"), [(True, "bury", "in_saga"), (False, "ack", "finished_child"), (False, "bury", None)]
)
async def test_rerun_skips_a_child_that_has_finished_or_is_in_a_saga(
    direct_node: DirectNode, is_saga: bool, stop: str, reason: str | None
) -> None:
    delivery = await start(direct_node)
    if is_saga:
        await hold(direct_node, delivery, "refund")
    called = await direct_node.ask(
        "/queue/children", **delivery, name="c", children_topic="c", count=1, messages=[{"data": 1}]
    )
    await direct_node.ask(f"/queue/{stop}", **await store(direct_node, await deliver(direct_node, "c"), "price"))
    assert (await rerun(direct_node, topic="c", ids=[called["step"]["children"]["stem"] + "-0"]))["reason"] == reason


async def test_batch_counts_a_rerun_member_once(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/settings", topic="t", keep_finished_ms=HOUR_MS)
    members = [{"data": 1}, {"data": 2, "delay_ms": HOUR_MS}]
    batch = await direct_node.ask("/queue/batch", topic="t", messages=members, then={"data": 3})
    await direct_node.ask("/queue/ack", **await store(direct_node, await deliver(direct_node), "price"))
    await rerun(direct_node, ids=batch["ids"][:1])
    await ack_in_order(direct_node, batch["ids"][0])
    assert (await direct_node.ask("/queue/find-batch", topic="t", batch=batch["batch"]))["pending"] == 1


async def test_rerun_in_a_subscription_delivers_the_shared_payload_again(direct_node: DirectNode) -> None:
    queue = {"topic": "t", "subscription": "s"}
    await direct_node.ask("/queue/subscribe", **queue)
    await direct_node.ask("/queue/publish", topic="t", id="j", data="payload", keep_finished_ms=HOUR_MS)
    await direct_node.ask(
        "/queue/ack", **await store(direct_node, queue | await deliver(direct_node, **queue), "price")
    )
    await rerun(direct_node, **queue)
    assert (await direct_node.ask("/queue/consume", **queue))["message"]["data"] == "payload"


async def test_stored_ending_of_a_plain_step_survives_a_redrive_and_a_rerun_from_it_removes_it(
    direct_node: DirectNode,
) -> None:
    """Clients store the failure to which a job has reacted as a nested step."""
    delivery = await store(direct_node, await start(direct_node), "charge")
    await direct_node.ask("/queue/step", **delivery, name="ship (failure 1)", result={"error": "E"}, nested=True)
    await bury(direct_node, await store(direct_node, delivery, "notify"))

    await direct_node.ask("/queue/redrive", topic="t")
    await bury(direct_node, await deliver(direct_node))
    assert await names_of(direct_node, "steps") == ["charge", "ship (failure 1)", "notify"]

    assert (await rerun(direct_node, step="ship (failure 1)"))["reason"] is None
    assert ((await find(direct_node))["state"], await names_of(direct_node, "steps")) == ("ready", ["charge"])
