"""The mark of a journal whose calls inside steps have scoped names, and workers that do not know those names."""

import logging
from typing import Any

import pytest

from simpul_server.runtime import failure_log
from tests.harness.in_process.direct_jobs import HOUR_MS, Delivery, deliver, export, find, signal, start
from tests.harness.in_process.direct_node import DirectNode

CALLS: dict[str, tuple[str, dict[str, Any]]] = {
    "step": ("/queue/step", {"result": "x" * 600}),
    "failed step": ("/queue/fail-step", {"attempt": 1, "type": "E", "error": ""}),
    "children": ("/queue/children", {"children_topic": "c", "count": 0}),
    "cleanup": ("/queue/on-failure", {"message": {"data": 1}}),
    "sleep": ("/queue/suspend", {"kind": "sleep", "duration_ms": HOUR_MS}),
    "concurrent sleep": (
        "/queue/suspend",
        {"kind": "sleep", "duration_ms": HOUR_MS, "others": [{"name": "go", "kind": "wait"}]},
    ),
}


async def store(node: DirectNode, delivery: Delivery, call: str, name: str) -> Delivery:
    """Returns the job's next delivery."""
    path, fields = CALLS[call]
    await node.ask(path, **delivery, name=name, **fields)
    if path == "/queue/suspend":
        await node.ask("/queue/kick", topic="t", ids=["j"])
    else:
        await node.ask("/queue/nack", **delivery, delay_ms=0)
    return await deliver(node)


async def test_scoped_worker_marks_a_journal_that_has_only_signals_and_errors(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await signal(direct_node, data="x" * 600)
    await direct_node.ask("/queue/nack", **delivery, delay_ms=0, error="boom")
    journal = await direct_node.ask("/queue/steps", **await deliver(direct_node), scoped=True)
    assert (journal["scoped"], len(journal["signals"]), len(journal["errors"])) == (True, 1, 1)


@pytest.mark.parametrize("call", CALLS)
async def test_job_that_an_unscoped_worker_has_begun_stays_unmarked(direct_node: DirectNode, call: str) -> None:
    delivery = await store(direct_node, await start(direct_node), call, "a > b")
    assert "scoped" not in await direct_node.ask("/queue/steps", **delivery, scoped=True)
    assert "postpone_ms" not in await direct_node.ask("/queue/steps", **delivery)


@pytest.mark.parametrize("call", CALLS)
async def test_unscoped_worker_is_postponed_by_a_scoped_name(direct_node: DirectNode, call: str) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/steps", **delivery, scoped=True)
    delivery = await store(direct_node, delivery, call, "bill > charge")
    refused = await direct_node.ask("/queue/steps", **delivery)
    assert refused == {"steps": [], "signals": [], "errors": [], "postpone_ms": 1000}
    assert (await direct_node.ask("/queue/steps", **delivery, scoped=True))["scoped"]


async def test_unscoped_worker_takes_over_a_job_without_scoped_names(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/steps", **delivery, scoped=True)
    await direct_node.ask("/queue/step", **delivery, name="compare", result="a > b" * 200)
    assert [step["name"] for step in (await direct_node.ask("/queue/steps", **delivery))["steps"]] == ["compare"]
    assert "scoped" not in await direct_node.ask("/queue/steps", **delivery, scoped=True)


async def test_node_warns_of_a_job_that_only_unscoped_workers_take(
    direct_node: DirectNode, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/steps", **delivery, scoped=True)
    await direct_node.ask("/queue/step", **delivery, name="bill > charge", result=1)
    with caplog.at_level(logging.WARNING, logger="simpul.node"):
        for now_s in (0.0, failure_log.WARN_AFTER_S / 2, failure_log.WARN_AFTER_S):
            assert not caplog.messages
            monkeypatch.setattr(failure_log, "steady_s", lambda now_s=now_s: now_s)
            await direct_node.ask("/queue/steps", **delivery)
    (warning,) = caplog.messages
    assert "job 'j' of topic 't'" in warning
    assert "waits for a newer worker" in warning


async def test_mark_survives_an_export(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/steps", **delivery, scoped=True)
    await direct_node.ask("/queue/step", **delivery, name="bill > charge", result=1)
    await direct_node.ask("/queue/import", topic="copy", messages=await export(direct_node))
    assert (await find(direct_node, "copy"))["journal"] == (await find(direct_node))["journal"]
    assert "postpone_ms" in await direct_node.ask("/queue/steps", **await deliver(direct_node, "copy"))
