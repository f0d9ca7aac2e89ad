"""cache.put_many_with_notes: stores several values, each with its own notes."""

import pytest

from simpul_server.cache.near.reading import parsed
from tests.lua.runner import Runner


@pytest.mark.parametrize("evictable", [0, 1])
def test_each_value_is_stored_with_its_own_notes(run: Runner, evictable: int) -> None:
    contents = {"a": (b'"x y"', b'{"zone":\n"1 + 2"}'), "b": (b"2", b""), "c": (b"3", b"4")}
    items = [{"value": value, "ttl_ms": 60_000, "if_version": 0, "notes": notes} for value, notes in contents.values()]
    reply = run.call("cache.put_many_with_notes", "a", more_keys=["b", "c"], items=items, evictable=evictable)
    assert reply.code == "ok"
    for key, (value, notes) in contents.items():
        entry = parsed(run.redis.get(run.key("entry", key)), 0.0, 0)
        assert (entry.value, entry.notes, entry.is_evictable) == (value, notes, bool(evictable))
        assert 0 < run.redis.pttl(run.key("entry", key)) <= 60_000
