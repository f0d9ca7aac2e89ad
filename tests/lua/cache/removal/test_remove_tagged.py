"""cache.remove_tagged: removes only the values that have the tag."""

import pytest

from simpul_server.limits import FILL_MS_MAX
from tests.lua.runner import CHANNEL, Runner, published_on


def test_tagged_values_are_removed_and_near_caches_are_notified(run: Runner) -> None:
    for key in "ab":
        run.put_with_options(key, tags=("t",))
    run.put("c")
    with published_on(run, CHANNEL) as messages:
        assert run.remove_tagged("t", "a", "b", "c") == ("ok", [2])
    assert [message.partition(b" ")[2] for message in messages] == [run.key("entry", "a"), run.key("entry", "b")]
    assert (run.get("a"), run.get("b")) == (None, None)
    assert run.get("c")
    assert run.keys_with_tag("t") == [b"0"]


def test_a_value_stored_since_without_the_tag_stays(run: Runner) -> None:
    run.put_with_options("a", tags=("t",))
    version = run.put("a", b"2").fields[0]
    assert run.remove_tagged("t", "a") == ("ok", [0])
    assert run.get("a") == (version, b"2")
    assert run.keys_with_tag("t") == [b"0"]


def test_a_negative_entry_can_be_removed_by_tag(run: Runner) -> None:
    run.put_with_options("a", b"", 5_000, tags=("t",))
    assert run.remove_tagged("t", "a") == ("ok", [1])


def test_sweep_removes_only_the_names_of_values_that_are_gone_or_replaced(run: Runner) -> None:
    names = ("live", "stale", "expired", "replaced")
    for name, ttl_ms in zip(names, (0, 1_000, 1_000, 0), strict=True):
        run.put_with_options(name, ttl_ms=ttl_ms, stale_ms=60_000 * (name == "stale"), tags=("t",))
    run.put("replaced")
    run.pass_time(2_000)
    run.granted_fill("stale", early=1)
    assert run.remove_tagged("t", *names, keeps_values=1) == ("ok", [0, 2])
    assert run.redis.zrange(run.key("tag", "t"), 0, -1) == [b"live", b"stale"]
    assert run.get("live")
    assert run.get("replaced")


@pytest.mark.parametrize("ttl_ms", [0, 10 * FILL_MS_MAX])
def test_emptied_tag_guards_fills_and_then_expires(run: Runner, ttl_ms: int) -> None:
    for name in "ab":
        run.put_with_options(name, ttl_ms=ttl_ms, tags=("t",))
    token = run.granted_fill("filled")
    run.keys_with_tag("t")
    for name, expires_soon in (("a", False), ("b", True)):
        run.remove_tagged("t", name)
        assert (0 < run.redis.pttl(run.key("tag", "t")) <= FILL_MS_MAX) == expires_soon
    assert run.put_with_options("filled", tags=("t",), fill_token=token).code == "fill_superseded"
