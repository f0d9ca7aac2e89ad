"""A worker whose heartbeats carry task reports, during an upgrade from 0.6.0."""

import asyncio
from pathlib import Path
from typing import Any

import pytest
from simpul import AsyncSimpul
from simpul.transport.call import Call, Reply
from simpul.worker.reporting import heartbeat

from tests.client.worker.running import workers_of
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, PATIENT, NodeProcess, RedisServer, keep_delegation, running

pytestmark = pytest.mark.release


async def cancel_after_a_report(node: NodeProcess, monkeypatch: pytest.MonkeyPatch) -> None:
    sp = AsyncSimpul(node.url, timeout=DEADLINE_S)
    has_reported, is_running, is_cancelled, send = asyncio.Event(), asyncio.Event(), asyncio.Event(), sp._call

    async def observed(call: Call, **options: Any) -> Reply:
        if b"task_reports" in call.body:
            has_reported.set()
        return await send(call, **options)

    # No extension is due, so only a heartbeat can bring the cancellation.
    @sp.task(sp.topic(node.name, visibility=3600), name="wait")
    async def wait(is_endless: bool) -> None:
        if is_endless:
            is_running.set()
            try:
                await asyncio.Future()
            finally:
                is_cancelled.set()

    monkeypatch.setattr(sp, "_call", observed)
    async with workers_of(sp), asyncio.timeout(DEADLINE_S):
        await wait.enqueue(False)
        job = await wait.enqueue(True)
        await asyncio.gather(has_reported.wait(), is_running.wait())
        await job.cancel()
        await is_cancelled.wait()


async def test_reporting_worker_gets_cancellations_from_each_node_of_a_mixed_cluster(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    for constant in ("REPORT_EVERY_S", "_WAIT_S", "_SHORT_WAIT_S"):
        monkeypatch.setattr(heartbeat, constant, 0.05)
    env = PATIENT | {"METRICS_PORT": "0"}
    old = Release(COMMITS["0.6.0"], tmp_path).install(NodeProcess(tmp_path, server.url, **env))
    with running([old]):
        keep_delegation(old, env)
        with running([NodeProcess(tmp_path, server.url, NODE_ID="n2", SIMPUL_JOIN=old.url, **env)]) as (new,):
            for node, code in ((old, "not_found"), (new, "script_absent")):
                await cancel_after_a_report(node, monkeypatch)
                assert node.get("/tasks").json["code"] == code
