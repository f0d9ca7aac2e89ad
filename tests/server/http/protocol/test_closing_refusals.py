"""Behind one address, only a new connection reaches another node."""

from pathlib import Path

from simpul.transport.retry_policy import _NODE_LOCAL_ERRORS

from simpul_server.error_registry import BY_CODE
from simpul_server.http.problem import ALIKE_ON_EVERY_NODE
from tests.harness.clients.wire import connected, get, post
from tests.harness.support import RedisServer, cluster, wait_until


def test_a_node_that_has_lost_redis_closes_the_connection_after_its_refusal(
    server: RedisServer, tmp_path: Path
) -> None:
    put = {"key": "k", "value": 1}
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        server.kill()
        wait_until(lambda: node.post("/cache/put", put).json["code"] == "store_unavailable", "Redis to be missed")
        for request in (post("/cache/put", put), get("/lock/a"), get("/lock/a").replace(b"GET", b"HEAD")):
            with connected(node.port) as wire:
                wire.send(post("/cache/put", {}))
                assert "connection" not in wire.answer().headers, "any node would refuse this"
                wire.send(request)
                status, headers, _ = wire.answer(has_body=not request.startswith(b"HEAD"))
                assert (status, headers["connection"], wire.is_closed()) == (503, "close", True)


def test_every_node_specific_refusal_closes_the_connection() -> None:
    assert ALIKE_ON_EVERY_NODE.issubset(BY_CODE)
    assert ALIKE_ON_EVERY_NODE.isdisjoint(_NODE_LOCAL_ERRORS)
