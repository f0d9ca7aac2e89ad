"""A cluster of real nodes whose members a test adds, moves and removes."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.harness.nodes.raft_cluster import kill
from tests.harness.support import Answer, HttpNode, NodeProcess, free_port, wait_until_serving


class Cluster:
    """Nodes that come and go."""

    def __init__(self, folder: Path, redis_url: str) -> None:
        self.folder = folder
        self.redis_url = redis_url
        self.nodes: list[NodeProcess] = []

    def add(self, join: NodeProcess | None = None, **env: str) -> NodeProcess:
        """One more node: the first founds the cluster, the others join it."""
        node = self.spawn(join, **env)
        wait_until_serving(node)
        return node

    def spawn(self, join: NodeProcess | None = None, **env: str) -> NodeProcess:
        """Start a node without waiting until it is ready."""
        name = f"n{len(self.nodes) + 1}"
        more = {"SIMPUL_JOIN": join.url} if join else {}
        node = NodeProcess(self.folder, self.redis_url, **{"NODE_ID": name, "METRICS_PORT": "0", **more, **env})
        self.nodes.append(node)
        node.spawn()
        return node

    def stop(self) -> None:
        for node in self.nodes:
            if node.process is not None and node.process.poll() is None:
                kill(node)


@contextmanager
def growing(folder: Path, redis_url: str) -> Iterator[Cluster]:
    cluster = Cluster(folder, redis_url)
    try:
        yield cluster
    finally:
        cluster.stop()


def listed(node: HttpNode) -> dict[str, Any]:
    return {one["name"]: one for one in node.get("/nodes").json["nodes"]}


def change(by: HttpNode, what: str, node: HttpNode, **fields: str) -> Answer:
    return by.post(f"/cluster/{what}-node", {"url": node.url, **fields})


def lock(node: HttpNode, name: str) -> Answer:
    return node.post("/lock/acquire", {"resource": name, "owner": "me", "ttl_ms": 500})


def elsewhere(node: NodeProcess) -> NodeProcess:
    """The same node with its folder at another address, not started yet."""
    port = free_port()
    peers = node.env.get("PEERS", "").replace(node.url, f"http://127.0.0.1:{port}")
    settings = {**node.env, "HTTP_PORT": str(port), "PEERS": peers}
    return NodeProcess(node.log.parent, node.env["REDIS_URL"], **settings)


def move(by: HttpNode, node: HttpNode, to: str) -> Answer:
    return change(by, "move", node, to=to)
