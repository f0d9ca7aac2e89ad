"""cache.index_keys: names are whole once every key was looked at, and not before."""

from tests.lua.runner import Runner


def test_names_are_not_told_before_they_are_whole(run: Runner) -> None:
    run.put("old")
    run.begin_key_index()
    run.put_with_options("new")
    assert run.call("cache.keys_with_prefix", "", prefix="", after="", max=9).fields[0] == 0
    run.index_keys("old", "gone")
    assert run.call("cache.keys_with_prefix", "", prefix="", after="", max=9).fields[0] == 0
    run.index_keys(is_last=1)
    assert run.keys_with_prefix() == [b"new", b"old"]


def test_many_names_are_added_at_once(run: Runner) -> None:
    run.put_many(a=(b"1", 0, ""), b=(b"1", 0, ""))
    run.keep_names("a", "gone", "b")
    assert run.keys_with_prefix() == [b"a", b"b"]
    assert run.redis.zcard(run.key("names")) == 3, "and one that says that they are whole"


def test_a_look_that_began_before_the_names_did_is_refused(run: Runner) -> None:
    run.put("a")
    run.begin_key_index("b1")
    run.redis.delete(run.key("names"))
    run.install(run.generation + 1)
    run.begin_key_index("b2")
    before = run.snapshot()
    assert run.index_keys("a", build="b1", is_last=1) == ("ok", [0])
    assert run.snapshot() == before
    assert run.index_keys("a", build="b2", is_last=1) == ("ok", [1])
