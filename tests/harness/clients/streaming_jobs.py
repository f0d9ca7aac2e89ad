"""Jobs that emit, over HTTP, and what their streams leave in Redis."""

from collections.abc import Sequence

from tests.harness.redis.redis_servers import ask
from tests.harness.support import HttpNode, RedisServer

HOUR_MS = 3_600_000


def run_streaming_jobs(
    node: HttpNode, topic: str, ids: Sequence[str], values: Sequence[str], keep_ms: int = HOUR_MS
) -> None:
    """Each job emits the values and is done. No request may be refused, and no item dropped."""
    messages = [{"id": job_id, "data": 0, "keep_finished_ms": keep_ms} for job_id in ids]
    node.ok("/queue/publish", topic=topic, messages=messages)
    items = [{"value": value} for value in values]
    for delivered in node.ok("/queue/consume", topic=topic, max=100, visibility_ms=HOUR_MS)["messages"]:
        assert not node.ok("/queue/emit", topic=topic, receipt=delivered["receipt"], number=1, items=items)["dropped"]
        node.ok("/queue/ack", topic=topic, receipt=delivered["receipt"])


def item_kinds(node: HttpNode, topic: str, job_id: str) -> list[str]:
    return [item["kind"] for item in node.ok("/queue/read-stream", topic=topic, id=job_id)["items"]]


def stream_keys(server: RedisServer) -> list[bytes]:
    return list(ask(server, "KEYS", "*:job_stream:*"))


def eviction_index_size(server: RedisServer) -> int:
    return sum(ask(server, "ZCARD", index) for index in ask(server, "KEYS", "*:evictable"))
