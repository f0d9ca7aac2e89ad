"""Builds the task reports of a worker, and reads the counts that a node derives from them."""

from typing import Any
from uuid import uuid4

from tests.harness.support import NodeProcess


def heartbeat(*tasks: dict[str, Any], topic: str = "t") -> dict[str, Any]:
    """The first heartbeat of a new worker."""
    report = {"topic": topic, "reporter": uuid4().hex, "sequence": 1, "tasks": list(tasks)}
    return {"consumer": "w", "topics": [topic], "task_reports": [report]}


def table(node: NodeProcess, topic: str) -> dict[str, tuple[int, int, int]]:
    rows = node.get(f"/tasks?topic={topic}").json["tasks"]
    return {row["task"]: (row["done"], row["failed"], row["dead"]) for row in rows}
