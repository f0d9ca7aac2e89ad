"""A backlog that fills Redis up to the limit for publishes is drained within `maxmemory`."""

from collections.abc import Callable
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from tests.harness.redis.memory_levels import (
    LIMIT_PERCENT,
    MIB,
    ballasted_node,
    filled_to,
    memory_limit,
    used_bytes,
    used_percent,
)
from tests.harness.support import NodeProcess, RedisServer, shared_cluster

ERROR = "ValueError: " + "é" * 200
CONSUMER = "mail-worker-7d9f8c6b5d-x2k4q.production:12345"
TRACEBACK = "t" * 2_000


def post(node: NodeProcess, operation: str, **fields: Any) -> Any:
    return node.ok(f"/queue/{operation}", topic="t", request_id=uuid4().hex, **fields)


def succeed(node: NodeProcess, receipts: list[str]) -> None:
    post(node, "ack", receipts=receipts, results=["r" * 900] * len(receipts))


def fail(node: NodeProcess, receipts: list[str]) -> None:
    for receipt in receipts:
        post(node, "bury", receipt=receipt, error=ERROR, traceback=TRACEBACK)


def retry_later(node: NodeProcess, receipts: list[str]) -> None:
    for receipt in receipts:
        post(node, "nack", receipt=receipt, delay_ms=600_000, error=ERROR, traceback=TRACEBACK)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("end", "state", "is_kept"), [(succeed, "done", True), (fail, "dead", False), (retry_later, "delayed", False)]
)
@pytest.mark.first_cases(1)
def test_draining_small_jobs_stays_below_maxmemory(
    tmp_path: Path, server: RedisServer, end: Callable[[NodeProcess, list[str]], None], state: str, *, is_kept: bool
) -> None:
    backlog = {"topic": "t", "messages": [{"data": 1, **({"keep_finished_ms": 600_000} if is_kept else {})}] * 50}
    ids, peak = [], 0.0
    with shared_cluster(tmp_path, server.url, nodes=1) as (node,):
        with memory_limit(server, node, (used_bytes(server) + MIB) * 100 // LIMIT_PERCENT):
            while (response := node.post("/queue/publish", backlog)).status == 200:
                ids += response.json["ids"]
            while messages := post(node, "consume", max=50, consumer=CONSUMER)["messages"]:
                end(node, [message["receipt"] for message in messages])
                peak = max(peak, used_percent(server))
        assert peak < 100
        assert {node.ok("/queue/find", topic="t", id=name)["state"] for name in (ids[0], ids[-1])} == {state}


@pytest.mark.first_cases(2)
@pytest.mark.parametrize("percent", [50, 87, 93, 97])
def test_optional_data_is_dropped_by_the_share_of_memory(tmp_path: Path, server: RedisServer, percent: int) -> None:
    results = {"tiny": "r", "small": "r" * 1_000, "large": "r" * 2_000}
    with ballasted_node(tmp_path, server) as node:
        messages = [{"id": name, "data": 1, "keep_finished_ms": 600_000} for name in (*results, "grouped", "failing")]
        post(node, "publish", messages=messages)
        *receipts, grouped, failing = [
            message["receipt"] for message in post(node, "consume", max=5, visibility_ms=600_000)["messages"]
        ]
        batch_ack = {"topic": "t", "receipts": receipts, "results": list(results.values()), "request_id": "ack"}
        with filled_to(server, node, percent):
            assert node.ok("/queue/ack", **batch_ack)["ack"]
            assert node.ok("/queue/ack", **batch_ack)["ack"], "a retry gets the first outcome at any share"
            ack = {"op": "queue.ack", "topic": "t", "receipt": grouped, "result": results["small"]}
            node.ok("/atomic", operations=[ack])
            extended = post(node, "extend", receipt=failing, visibility_ms=600_000, progress=results["small"])
            fail(node, [failing])

        found = {name: node.ok("/queue/find", topic="t", id=name) for name in (*results, "grouped", "failing")}
        dropped = [name for name, job in found.items() if job.get("result_dropped")]
        assert dropped == {50: [], 87: ["large"]}.get(percent, ["small", "large", "grouped"])
        assert ("progress" in found["failing"], "progress_dropped" in extended) == (percent < 90, percent > 90)
        assert found["failing"].get("traceback") == (TRACEBACK if percent == 50 else None)
        assert found["failing"]["error"] == {93: ERROR[:36] + "...", 97: "ValueError: ..."}.get(percent, ERROR)
