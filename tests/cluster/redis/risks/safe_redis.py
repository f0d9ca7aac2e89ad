"""Settings with which Redis has no risk, and what a node says while it refuses one."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.harness.support import PATIENT, NodeProcess, wait_until

SAFE = ("--appendonly", "yes", "--appendfsync", "always")
STRICT = {"SIMPUL_ACCEPT_RISKS": ""}
"""The default of a node. The harness accepts every risk."""


@contextmanager
def strict_node(folder: Path, redis_url: str, **env: str) -> Iterator[NodeProcess]:
    """A cluster of one, which need not become ready."""
    node = NodeProcess(folder, redis_url, **PATIENT | STRICT | env).start(ready=False)
    try:
        yield node
    finally:
        node.stop()


def refusal_of(node: NodeProcess) -> str:
    """Waits until /readyz names a risk, and returns that text. Fails if the node becomes ready instead."""

    def detail() -> str:
        response = node.get("/readyz")
        assert response.status == 503, "the node uses this Redis"
        is_refusal = response.json["code"] == "store_unavailable" and "has the risk" in response.json["detail"]
        return response.json["detail"] if is_refusal else ""

    return wait_until(detail, "the node to name a risk")
