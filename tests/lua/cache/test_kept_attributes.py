"""A script that changes one part of a cache entry keeps the others: its stale period, its tags and its marks."""

from collections.abc import Callable
from typing import NamedTuple

import pytest

from simpul_server.cache.near.reading import parsed
from tests.lua.runner import Reply, Runner

TTL_MS, STALE_MS, TOUCHED_MS = 100_000, 50_000, 300_000
MARGIN_MS = 10_000


class Change(NamedTuple):
    """A call on the key `a`, which is also the name of its tag."""

    apply: Callable[[Runner], object]
    fresh_ms: int = TTL_MS
    """The lifetime of the value afterwards."""


def touch(run: Runner, ttl_ms: int = TOUCHED_MS) -> Reply:
    return run.call("cache.touch", "a", ttl_ms=ttl_ms, name="a")


def take_lease(run: Runner) -> str:
    return run.granted_fill("a", early=1)


def end_lease(run: Runner) -> None:
    """A fill is refused, and its lease ends, if one of its tags was invalidated."""
    token = take_lease(run)
    run.keys_with_tag("other")
    assert run.put_with_options("a", tags=["other"], fill_token=token).code == "fill_superseded"


SAME_VALUE = {
    "touch": Change(touch, TOUCHED_MS),
    "touch_with_shorter_ttl": Change(lambda run: touch(run, 1_000)),
    "take_lease": Change(take_lease),
    "end_lease": Change(end_lease),
}
NEW_VALUE = {
    "increment": Change(lambda run: run.call("cache.increment", "a", by=1, name="a")),
    "put_with_keep_ttl": Change(lambda run: run.put_with_options("a", b"2", keep_ttl=1, tags=["a"])),
}
CHANGES = SAME_VALUE | NEW_VALUE


def read_accepting_stale(run: Runner) -> tuple[bytes, bool]:
    """The state that cache.get_or_lease reports, and whether it serves a value."""
    _, state, _, entry, _ = run.get_or_lease("a", fill_ms=0, stale_ms=10 * STALE_MS).fields
    return state, bool(entry)


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_stale_period_still_follows_the_lifetime_after_a_change(run: Runner, change: Change) -> None:
    run.put_with_options("a", b"1", TTL_MS, stale_ms=STALE_MS)
    change.apply(run)
    run.pass_time(change.fresh_ms - MARGIN_MS)
    assert read_accepting_stale(run) == (b"fresh", True)
    run.pass_time(MARGIN_MS + 1)
    assert read_accepting_stale(run) == (b"none", True), "the stale period has begun"
    run.pass_time(STALE_MS - MARGIN_MS)
    assert read_accepting_stale(run) == (b"none", True), "the stale period has not ended"
    run.pass_time(MARGIN_MS)
    assert read_accepting_stale(run) == (b"none", False)


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_tag_still_invalidates_a_changed_value_in_its_stale_period(run: Runner, change: Change) -> None:
    """Where the change itself can tag the value, the tag is new. So it cannot have its TTL from the first put."""
    is_tagged_by_change = change.apply not in (take_lease, end_lease)
    run.put_with_options("a", b"1", TTL_MS, stale_ms=STALE_MS, tags=[] if is_tagged_by_change else ["a"])
    change.apply(run)
    run.pass_time(change.fresh_ms + STALE_MS - MARGIN_MS)
    assert run.remove_tagged("a", "a") == ("ok", [1])


KEEPING_EVICTABLE = SAME_VALUE | {"expire": Change(lambda run: run.call("cache.expire", "a", ttl_ms=TTL_MS, name="a"))}


@pytest.mark.parametrize("change", KEEPING_EVICTABLE.values(), ids=KEEPING_EVICTABLE)
def test_evictable_value_stays_evictable_after_a_change(run: Runner, change: Change) -> None:
    run.call("cache.put_with_options", "a", value=b"1", ttl_ms=TTL_MS, stale_ms=STALE_MS, evictable=1)
    change.apply(run)
    assert parsed(run.redis.get(run.key("entry", "a")), 0.0, 0).is_evictable


def test_touch_keeps_a_running_fill_lease(run: Runner) -> None:
    run.put_with_options("a", b"1", TTL_MS, stale_ms=STALE_MS)
    token = take_lease(run)
    touch(run)
    assert run.put_with_options("a", b"2", fill_token=token).code == "ok"
