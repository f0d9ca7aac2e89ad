"""A backlog that fills Redis up to the limit for publishes is drained within `maxmemory`."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from tests.cluster.overload.test_nearly_full import MIB, used
from tests.harness.redis_servers import ask
from tests.harness.support import NodeProcess, RedisServer, cluster, wait_until

ERROR = "ValueError: " + "é" * 200
CONSUMER = "mail-worker-7d9f8c6b5d-x2k4q.production:12345"
TRACEBACK = "t" * 2_000


def post(node: NodeProcess, operation: str, **fields: Any) -> Any:
    return node.ok(f"/queue/{operation}", topic="t", request_id=uuid4().hex, **fields)


def accepts_publishes(node: NodeProcess, expected: bool) -> bool:
    """Whether the node accepts a publish, or refuses it itself, as expected. A refusal by Redis is neither."""
    response = node.post("/queue/publish", {"topic": "probe", "id": "probe", "data": 1})
    return response.json.get("code") == (None if expected else "store_nearly_full")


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
def test_draining_small_jobs_stays_below_maxmemory(
    tmp_path: Path, server: RedisServer, end: Callable[[NodeProcess, list[str]], None], state: str, *, is_kept: bool
) -> None:
    backlog = {"topic": "t", "messages": [{"data": 1, **({"keep_finished_ms": 600_000} if is_kept else {})}] * 50}
    ids, peak = [], 0.0
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        # The scripts are loaded by now. A refusal that comes and goes shows that the node knows the limit.
        maxmemory = ask(server, "INFO", "memory")["used_memory"] + 2 * MIB
        for limit in (1, maxmemory):
            ask(server, "CONFIG", "SET", "maxmemory", limit)
            wait_until(partial(accepts_publishes, node, limit == maxmemory), "the node to poll the memory")
        while (response := node.post("/queue/publish", backlog)).status == 200:
            ids += response.json["ids"]
        assert len(ids) > 500
        while messages := post(node, "consume", max=50, consumer=CONSUMER)["messages"]:
            end(node, [message["receipt"] for message in messages])
            peak = max(peak, used(server))
        assert peak < 1
        assert {node.ok("/queue/find", topic="t", id=name)["state"] for name in (ids[0], ids[-1])} == {state}


@pytest.mark.parametrize("percent", [50, 87, 93, 97])
def test_optional_data_is_dropped_by_the_share_of_memory(tmp_path: Path, server: RedisServer, percent: int) -> None:
    results = {"tiny": "r", "small": "r" * 1_000, "large": "r" * 2_000}
    ask(server, "SETRANGE", "filler", 20 * MIB, "x")  # so that the jobs do not change the share
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        messages = [{"id": name, "data": 1, "keep_finished_ms": 600_000} for name in (*results, "grouped", "failing")]
        post(node, "publish", messages=messages)
        *receipts, grouped, failing = [message["receipt"] for message in post(node, "consume", max=5)["messages"]]
        ask(server, "CONFIG", "SET", "maxmemory", ask(server, "INFO", "memory")["used_memory"] * 100 // percent)
        wait_until(partial(accepts_publishes, node, percent == 50), "the node to poll the memory")

        batch_ack = {"topic": "t", "receipts": receipts, "results": list(results.values()), "request_id": "ack"}
        assert node.ok("/queue/ack", **batch_ack)["ack"]
        assert node.ok("/queue/ack", **batch_ack)["ack"], "a retry gets the first outcome at any share"
        ack = {"op": "queue.ack", "topic": "t", "receipt": grouped, "result": results["small"]}
        node.ok("/atomic", operations=[ack])
        fail(node, [failing])

        found = {name: node.ok("/queue/find", topic="t", id=name) for name in (*results, "grouped", "failing")}
        dropped = [name for name, job in found.items() if job.get("result_dropped")]
        assert dropped == {50: [], 87: ["large"]}.get(percent, ["small", "large", "grouped"])
        assert found["failing"].get("traceback") == (TRACEBACK if percent == 50 else None)
        assert found["failing"]["error"] == {93: ERROR[:36] + "...", 97: "ValueError: ..."}.get(percent, ERROR)
