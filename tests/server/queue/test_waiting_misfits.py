"""/tasks/failing lists the jobs that wait for a worker whose code fits them."""

from typing import Any

from tests.harness.clients.task_stats import heartbeat
from tests.harness.in_process.direct_node import DirectNode

MINUTE_MS = 60_000
YEAR_2100_MS = 4_102_444_800_000


async def deliver(node: DirectNode) -> dict[str, str]:
    return {"topic": "t", "receipt": (await node.ask("/queue/consume", topic="t"))["receipt"]}


async def postpone(node: DirectNode, task: str, **fields: Any) -> None:
    request = {"delay_ms": MINUTE_MS, "count_attempt": False, "misfit": True, "error": "no express"} | fields
    await node.ask("/queue/nack", **await deliver(node), **request)
    await node.ask("/queue/heartbeat", **heartbeat({"task": task, "failed": 1, "misfit": 1}, topic="t"))


async def listed(node: DirectNode) -> list[dict[str, Any]]:
    return list((await node.ask("/tasks/failing"))["misfits"])


async def test_job_is_a_misfit_only_until_a_later_run_suspends_it(direct_node: DirectNode) -> None:
    async def described() -> Any:
        return (await direct_node.ask("/queue/peek", topic="t", state="delayed", describe=True))["messages"][0]

    await direct_node.ask("/queue/publish", topic="t", id="order", data={"task": "ship"})
    await direct_node.ask("/queue/suspend", **await deliver(direct_node), name="paid", kind="wait")
    await direct_node.ask("/queue/kick", topic="t")
    await postpone(direct_node, "ship")
    assert [row["id"] for row in await listed(direct_node)] == ["order"]
    assert "misfit" in await described()

    await direct_node.ask("/queue/kick", topic="t")
    await direct_node.ask("/queue/suspend", **await deliver(direct_node), name="paid", kind="wait")
    assert await listed(direct_node) == []
    assert "misfit" not in await described()


async def test_misfit_is_found_behind_many_messages_that_are_due_sooner(direct_node: DirectNode) -> None:
    for _ in range(120):
        await direct_node.ask("/queue/publish", topic="t", data={"task": "mail"}, delay_ms=50_000)
    await direct_node.ask("/queue/publish", topic="t", id="newer", data={"task": "ship"})
    await postpone(direct_node, "ship")
    assert [row["id"] for row in await listed(direct_node)] == ["newer"]


async def test_wait_of_a_misfit_ends_with_its_ttl_if_that_comes_first(direct_node: DirectNode) -> None:
    for task, fields in {"unlimited": {}, "limited": {"misfit_until_ms": YEAR_2100_MS}}.items():
        await direct_node.ask("/queue/publish", topic="t", id=task, data={"task": task}, ttl_ms=5 * MINUTE_MS)
        await postpone(direct_node, task, **fields)
        found = await direct_node.ask("/queue/find", topic="t", id=task)
        assert found["misfit"] == {"until_ms": found["expires_ms"]}
        assert {row["id"]: row["until_ms"] for row in await listed(direct_node)}[task] == found["expires_ms"]
