"""Acquires locks over HTTP, and counts the requests that wait."""

from typing import Any

from tests.harness.support import NodeProcess


def acquire(node: NodeProcess, resource: str, owner: str, **more: object) -> Any:
    answer = node.post("/lock/acquire", {"resource": resource, "owner": owner, "timeout": 0, **more})
    assert answer.status in (200, 409), answer
    return answer.json


def waiters(node: NodeProcess) -> int:
    """How many requests are parked on the node."""
    line = next(line for line in node.get("/metrics").body.splitlines() if line.startswith(b"simpul_lock_waiters "))
    return int(float(line.split()[1]))
