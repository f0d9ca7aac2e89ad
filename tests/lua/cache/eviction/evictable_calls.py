"""Stores and lists evictable values."""

from tests.lua.runner import Runner


def put_evictable(run: Runner, key: str, value: bytes = b"1") -> None:
    item = {"value": value, "ttl_ms": 60_000, "if_version": ""}
    assert run.call("cache.put_many", key, evictable=1, items=[item]).code == "ok"


def listed(run: Runner, **page: int) -> list[bytes]:
    return run.call("cache.list_evictable", "", **{"max": 9, **page}).fields[::4]
