"""cache.index_keys: the key index is complete only after every key was scanned."""

from tests.lua.runner import Runner


def test_keys_are_not_listed_before_the_index_is_complete(run: Runner) -> None:
    run.put("old")
    run.begin_key_index()
    run.put_with_options("new")
    assert run.call("cache.keys_with_prefix", "", prefix="", after="", max=9).fields[0] == 0
    run.index_keys("old", "gone")
    assert run.call("cache.keys_with_prefix", "", prefix="", after="", max=9).fields[0] == 0
    run.index_keys(is_last=1)
    assert run.keys_with_prefix() == [b"new", b"old"]


def test_many_keys_are_indexed_in_one_call(run: Runner) -> None:
    run.put_many(a=(b"1", 0, ""), b=(b"1", 0, ""))
    run.keep_names("a", "gone", "b")
    assert run.keys_with_prefix() == [b"a", b"b"]
    assert run.redis.zcard(run.key("names")) == 3, "two keys and the completion marker"


def test_a_scan_from_an_earlier_index_build_is_refused(run: Runner) -> None:
    run.put("a")
    run.begin_key_index("b1")
    run.redis.delete(run.key("names"))
    run.install(run.generation + 1)
    run.begin_key_index("b2")
    before = run.snapshot()
    assert run.index_keys("a", build="b1", is_last=1) == ("ok", [0])
    assert run.snapshot() == before
    assert run.index_keys("a", build="b2", is_last=1) == ("ok", [1])
