"""Writes that show whether a node serves requests."""

from tests.harness.support import NodeProcess
from tests.simulator.timed import TimedNode

PUBLISH = "/queue/publish", {"topic": "t", "data": 1}


def publishes(node: TimedNode) -> bool:
    return node.post(*PUBLISH).status == 200


def refusal_code(node: NodeProcess) -> str:
    response = node.post(*PUBLISH)
    assert response.status != 200
    return response.json["code"]


def serves_from(node: NodeProcess, port: int) -> bool:
    is_put = node.post("/cache/put", {"key": "k", "value": 1}).status == 200
    return is_put and f"Redis at 127.0.0.1:{port} is up" in node.log.read_text()


def puts(node: NodeProcess) -> bool:
    return bool(node.post("/cache/put", {"key": "k", "value": 1}).status == 200)


def serves(node: TimedNode) -> bool:
    return node.post("/cache/put", {"key": "k", "value": "kept"}).status == 200
