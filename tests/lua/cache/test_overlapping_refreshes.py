"""A refresh stores its value unless the key was removed, or written by anything but an earlier refresh."""

from collections.abc import Iterator
from itertools import permutations, product

import msgspec
import pytest

from simpul_server.cache.put import FillToken
from tests.lua.runner import Runner


def begin_refresh(run: Runner, fill_ms: int = 60_000, nonce: str = "a1") -> str:
    reply = run.call("cache.get_or_lease", "a", fill_ms=fill_ms, stale_ms=0, nonce=nonce, early=1, refresh=1)
    return str(reply.fields[-1].decode())


def is_stored(run: Runner, token: str, value: bytes = b"1", **options) -> bool:
    return run.put_with_options("a", value, fill_token=token, **options).code == "ok"


def histories() -> Iterator[tuple[str, ...]]:
    """Each order of three refreshes and one other event. A number occurs twice: its refresh begins, and it ends."""
    for events in sorted(set(permutations(["1", "1", "2", "2", "3", "3", "other"]))):
        if events.index("1") < events.index("2") < events.index("3"):
            yield events


@pytest.mark.slow
@pytest.mark.each_value
@pytest.mark.parametrize("has_value", [True, False])
@pytest.mark.parametrize("other", ["put", "removal", "failed fill"])
def test_every_history_of_three_refreshes_follows_the_rule(run: Runner, other: str, has_value: bool) -> None:
    for events, failing in product(histories(), ["", "2", "3", "13"]):
        run.invalidate("a")
        if has_value:
            run.put("a", b"0")
        tokens, may_store = {}, set()
        for event in events:
            if event == "other" and other == "failed fill":
                if token := run.get_or_lease("a", early=1).fields[-1]:
                    assert run.invalidate("a", fill_token=token).code == "ok"
            elif event == "other":
                assert (run.put("a") if other == "put" else run.invalidate("a")).code == "ok"
                may_store.clear()
            elif event not in tokens:
                tokens[event] = begin_refresh(run, nonce=f"n{event}")
                may_store.add(event)
            elif event in failing:
                run.invalidate("a", fill_token=tokens[event])
            else:
                assert is_stored(run, tokens[event], event.encode()) == (event in may_store), (events, failing, event)
                if event in may_store:
                    assert run.get("a")[1] == event.encode()
                    may_store = {later for later in may_store if later > event}


def test_each_refresh_stores_once_and_the_last_leaves_no_lease(run: Runner) -> None:
    for token in [begin_refresh(run) for _ in range(3)]:
        assert [is_stored(run, token, guarded=1) for _ in range(2)] == [True, False]
    assert run.redis.get(run.key("entry", "a")) == b"%d 1" % run.get("a")[0]


def test_fill_after_a_failed_refresh_waits_for_nobody_and_cancels_no_earlier_refresh(run: Runner) -> None:
    earlier, failed = begin_refresh(run), begin_refresh(run)
    run.invalidate("a", fill_token=failed)
    fill = run.granted_fill("a")
    assert [is_stored(run, earlier), is_stored(run, fill)] == [True, True]


def test_refresh_supersedes_a_fill_that_began_between_refreshes(run: Runner) -> None:
    earlier, failed = begin_refresh(run), begin_refresh(run)
    run.invalidate("a", fill_token=failed)
    fill = run.granted_fill("a")
    begin_refresh(run)
    assert [is_stored(run, fill), is_stored(run, earlier)] == [False, True]


def test_refresh_of_a_missing_key_outlasts_a_later_and_shorter_lease(run: Runner) -> None:
    earlier = begin_refresh(run)
    begin_refresh(run, fill_ms=1_000)
    run.pass_time(2_000)
    assert is_stored(run, earlier)


@pytest.mark.parametrize("old_ttl_ms", [0, 600_000])
@pytest.mark.parametrize(("value", "stale_ms"), [(b"1", 0), (b"1", 5_000), (b"", 0)])
def test_refresh_outlasts_the_short_lived_result_of_an_earlier_one(run: Runner, value, stale_ms, old_ttl_ms) -> None:
    run.put("a", b"0", old_ttl_ms)
    first, second, failed = [begin_refresh(run) for _ in range(3)]
    run.invalidate("a", fill_token=failed)
    assert is_stored(run, first, value, ttl_ms=10_000, stale_ms=stale_ms)
    assert run.get_or_lease("a", fill_ms=0).fields[1] == b"fresh"
    assert run.redis.pttl(run.key("entry", "a")) <= 60_000
    for _ in range(2):
        run.pass_time(10_001)
        assert run.get_or_lease("a", fill_ms=0).fields[1] == b"none"
    assert is_stored(run, second)


def test_only_a_guarded_put_ignores_the_version_of_an_earlier_refresh(run: Runner) -> None:
    first, second = begin_refresh(run), begin_refresh(run)
    assert is_stored(run, first)
    assert run.put_with_options("a", if_version=0, fill_token=second).code == "version_mismatch"
    assert is_stored(run, second, if_version=0, guarded=1)


def test_removal_of_a_tag_refuses_only_the_refreshes_that_began_before_it(run: Runner) -> None:
    tokens = [begin_refresh(run)]
    run.keys_with_tag("t")
    tokens += [begin_refresh(run), begin_refresh(run)]
    assert [is_stored(run, token, tags=["t"]) for token in tokens] == [False, True, True]


@pytest.mark.parametrize("next_waiter_has_lease", [False, True])
def test_refused_fill_frees_its_waiters_and_cancels_no_refresh(run: Runner, next_waiter_has_lease: bool) -> None:
    earlier, failed = begin_refresh(run), begin_refresh(run)
    assert run.put_with_options("a", b"", 5_000, if_version=0, guarded=1).code == "fill_superseded"
    run.invalidate("a", fill_token=failed)
    fill = run.granted_fill("a")
    run.keys_with_tag("t")
    assert not is_stored(run, fill, tags=["t"])
    if next_waiter_has_lease:
        run.granted_fill("a")
    assert run.put_with_options("a", b"", 5_000, if_version=0, guarded=1).code == "ok"
    assert run.get_or_lease("a").fields[1] == b"fresh"
    run.pass_time(5_001)
    assert run.get_or_lease("a", fill_ms=0).fields[1] != b"fresh"
    assert is_stored(run, earlier, if_version=0, guarded=1)


@pytest.mark.parametrize("value", [b"1", b""], ids=["value", "absence"])
@pytest.mark.parametrize("last_fails", [False, True])
def test_prefix_removal_ends_refreshes_when_one_stores_during_it(run: Runner, value: bytes, last_fails: bool) -> None:
    run.keep_names()
    first, second, last = [begin_refresh(run) for _ in range(3)]
    version_at_listing = run.counter()
    assert is_stored(run, first, value, ttl_ms=600_000)
    if last_fails:
        run.invalidate("a", fill_token=last)
    run.remove_up_to_version("a", up_to=version_at_listing)
    assert run.get("a") is None
    assert not is_stored(run, second)


def test_cleanup_of_the_name_index_ends_no_refresh(run: Runner) -> None:
    run.keep_names()
    tokens = [begin_refresh(run), begin_refresh(run)]
    run.remove_up_to_version("a", up_to=-1)
    assert [is_stored(run, token) for token in tokens] == [True, True]


def test_tokens_fit_the_api_at_the_highest_version(run: Runner) -> None:
    run.redis.set(run.partition.versions, 2**53 - 10)
    for token in [begin_refresh(run, nonce="f" * 16) for _ in range(3)]:
        assert is_stored(run, msgspec.convert(token, FillToken), ttl_ms=600_000, stale_ms=1)
