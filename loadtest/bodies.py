"""The bodies of requests, with the fields that the clients send by default.

A request id is a large part of what a write costs, because Redis stores the outcome under it. So a body that has one
serves for one request: a second would be recognized as a retry. tests/measuring compares them with the Python client's.
"""

from collections.abc import Sequence
from secrets import token_hex
from typing import Any

from simpul.transport.request_id import new_request_id

Body = dict[str, Any]

DATA = {"text": "x" * 117}
"""The payload of messages and cached values: 128 bytes as JSON."""
CALLER = "web-1:4711:9f3a2c:task-1"
"""Host, process and task, as the clients name a consumer."""
LEASE_MS = 30_000
ID_TTL_HEADER = "Simpul-Request-Id-Ttl-Ms"
ID_TTL_MS = 70_000
"""What the clients ask for with their default timeout."""


def has_id_ttl(path: str, body: Body) -> bool:
    """Whether the clients send ID_TTL_HEADER with this request."""
    return "request_id" in body and not path.startswith("/lock/")


def new_owner() -> str:
    return f"{CALLER}.{token_hex(6)}"


def acquire(resource: str, timeout_s: float = 5.0) -> Body:
    lock = {"resource": resource, "owner": new_owner()}
    return {**lock, "ttl_ms": LEASE_MS, "timeout": timeout_s, "request_id": new_request_id()}


def release(grant: Body) -> Body:
    return {"resource": grant["resource"], "owner": grant["owner"], "token": grant["token"]}


def renew(grant: Body) -> Body:
    return {**release(grant), "ttl_ms": LEASE_MS}


def publish(topic: str) -> Body:
    return {"topic": topic, "data": DATA, "request_id": new_request_id()}


def publish_batch(topic: str, count: int, **options: Any) -> Body:
    return {"topic": topic, "messages": [{"data": DATA, **options}] * count, "request_id": new_request_id()}


def consume(topic: str, most: int = 1) -> Body:
    return {"topic": topic, "consumer": CALLER, "max": most, "request_id": new_request_id()}


def ack(topic: str, delivery: Body) -> Body:
    return {"topic": topic, "receipt": delivery["receipt"]}


def ack_batch(topic: str, deliveries: Sequence[Body]) -> Body:
    return {"topic": topic, "receipts": [delivery["receipt"] for delivery in deliveries]}


def put(key: str, value: Any = DATA) -> Body:
    return {"key": key, "value": value, "request_id": new_request_id()}


def get(key: str, *, strong: bool = False) -> Body:
    return {"key": key, "consistency": "strong"} if strong else {"key": key}
