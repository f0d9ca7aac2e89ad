"""A cache entry records its tags, so that increment, expire and touch keep them."""

from collections.abc import Callable, Sequence
from typing import Any

import pytest

from simpul_server.cache.near.near_cache import Entry
from simpul_server.cache.near.reading import parsed
from tests.lua import groups
from tests.lua.runner import Reply, Runner

TTL_MS = 100_000
LONG_TAGS = [f"{number}é".ljust(500, "x") for number in range(16)]


def change(run: Runner, script: str, tags: Sequence[str] = (), **arguments: Any) -> Reply:
    return run.call_with_keys(f"cache.{script}", "a", [run.key("tag", tag) for tag in tags], name="a", **arguments)


def stored(run: Runner) -> Entry:
    return parsed(run.redis.get(run.key("entry", "a")), 0.0, 0)


INCREMENTS: dict[str, Callable[[Runner], object]] = {
    "increment": lambda run: change(run, "increment", by=1),
    "atomic": lambda run: groups.apply(run, groups.increment("a")),
}


@pytest.mark.parametrize("increment", INCREMENTS.values(), ids=INCREMENTS)
@pytest.mark.parametrize("tags", [["user+7", "user"], LONG_TAGS], ids=["short", "longest"])
def test_increment_without_tags_keeps_them(run: Runner, increment: Callable[[Runner], object], tags: list[str]) -> None:
    run.put_with_options("a", b"1", TTL_MS, tags=tags, stale_ms=TTL_MS)
    increment(run)
    increment(run)
    assert stored(run).value == b"3"
    assert run.remove_tagged(tags[0], "a", keeps_values=1) == ("ok", [0, 1]), "a sweep keeps the name"
    assert run.remove_tagged(tags[-1], "a") == ("ok", [1])


def test_increment_keeps_the_tags_of_an_atomic_put(run: Runner) -> None:
    groups.apply(run, groups.put("a", b"1", tags=["t"]))
    change(run, "increment", by=1)
    assert run.remove_tagged("t", "a") == ("ok", [1])


@pytest.mark.parametrize(("script", "arguments"), [("increment", {"by": 1}), ("expire", {"ttl_ms": TTL_MS})])
def test_given_tags_replace_the_recorded_ones(run: Runner, script: str, arguments: dict[str, int]) -> None:
    run.put_with_options("a", tags=["user"])
    change(run, script, ["user:7"], **arguments)
    change(run, "increment", by=1)
    assert run.remove_tagged("user", "a") == ("ok", [0])
    assert run.remove_tagged("user:7", "a") == ("ok", [1])


def test_increment_of_a_stale_value_starts_without_tags(run: Runner) -> None:
    run.put_with_options("a", b"5", 1_000, tags=["t"], stale_ms=TTL_MS)
    run.pass_time(2_000)
    change(run, "increment", by=1)
    assert run.remove_tagged("t", "a") == ("ok", [0])


@pytest.mark.parametrize("script", ["expire", "touch"])
def test_longer_lifetime_needs_the_keys_of_the_recorded_tags(run: Runner, script: str) -> None:
    run.put_with_options("a", b"1", 1_000, tags=["t", "u"])
    before = run.redis.get(run.key("entry", "a"))
    wanted = ("tag_keys_wanted", [b"t\tu"])
    assert change(run, script, ttl_ms=TTL_MS) == wanted
    assert change(run, script, ["outdated"], ttl_ms=TTL_MS, keeps_tags=1) == wanted
    assert run.redis.get(run.key("entry", "a")) == before
    assert change(run, script, ["t", "u"], ttl_ms=TTL_MS, keeps_tags=1).code == "ok"
    run.pass_time(TTL_MS // 2)
    assert run.remove_tagged("u", "a") == ("ok", [1])


def test_touch_records_its_tags_in_an_entry_that_has_no_record(run: Runner) -> None:
    version = run.put("a", b"1", TTL_MS).fields[0]
    change(run, "touch", ["t"], ttl_ms=1)
    assert run.get("a") == (version, b"1")
    change(run, "increment", by=1)
    assert run.remove_tagged("t", "a") == ("ok", [1])


KEEPING_VALUE: dict[str, Callable[[Runner], object]] = {
    "expire": lambda run: change(run, "expire", ["u"], ttl_ms=TTL_MS),
    "touch": lambda run: change(run, "touch", ["u"], ttl_ms=5 * TTL_MS),
    "lease": lambda run: run.granted_fill("a", early=1),
    "release": lambda run: run.invalidate("a", fill_token=run.granted_fill("a", early=1)),
}


@pytest.mark.parametrize("keep", KEEPING_VALUE.values(), ids=KEEPING_VALUE)
def test_maker_and_notes_stay_with_their_value(run: Runner, keep: Callable[[Runner], object]) -> None:
    notes = b'{"zones":\n"%s"}' % (b"x + " * 5_000)
    options = {"ttl_ms": TTL_MS, "stale_ms": TTL_MS, "evictable": 1}
    change(run, "put_with_options", ["t"], value=b'"a b"', maker=7, notes=notes, **options)
    keep(run)
    entry = stored(run)
    assert (entry.value, entry.maker, entry.notes, entry.is_evictable) == (b'"a b"', 7, notes, True)


def test_increment_keeps_the_maker_and_drops_the_notes(run: Runner) -> None:
    change(run, "put_with_options", value=b"1", stale_ms=0, maker=7, notes=b"{}")
    change(run, "increment", by=1)
    entry = stored(run)
    assert (entry.value, entry.maker, entry.notes) == (b"2", 7, b"")
