"""cache.begin_key_index: new keys are indexed only after it has run."""

from tests.lua import groups
from tests.lua.runner import COUNTER_BITS, Runner

MARK = 1 << (COUNTER_BITS - 1)


def test_keys_are_not_indexed_before_the_index_is_begun(run: Runner) -> None:
    run.put("a")
    run.put_with_options("b", tags=("t",))
    run.put_many(c=(b"1", 0, ""))
    run.get_or_lease("d")
    assert "names" not in run.kinds()


def test_every_write_script_indexes_a_new_key(run: Runner) -> None:
    run.keep_names()
    run.put_with_options("b")
    run.put_many(c=(b"1", 0, ""), a=(b"1", 0, 0))
    run.get_or_lease("d")
    groups.apply(run, groups.put("e", tags=("t",)))
    run.call("cache.increment", "f", by=1)
    assert run.keys_with_prefix() == [b"a", b"b", b"c", b"d", b"e", b"f"]


def test_a_plain_put_stores_nothing_and_defers_to_the_indexing_script(run: Runner) -> None:
    run.keep_names()
    before = run.snapshot()
    assert run.put("a", request_id="r1") == ("ok", [0])
    assert run.snapshot() == before


def test_the_version_counter_gets_the_index_bit_only_once(run: Runner) -> None:
    version = run.put("a").fields[0]
    run.keep_names("a")
    assert run.counter() == version + MARK
    assert run.begin_key_index("b2") == ("ok", [1])
    assert run.counter() == version + MARK
    assert run.put_with_options("a").fields == [version + MARK + 1]


def test_a_key_index_of_an_older_generation_is_not_trusted(run: Runner) -> None:
    run.keep_names()
    run.put_with_options("a")
    run.install(run.generation + 1)
    run.put("b")
    assert run.call("cache.keys_with_prefix", "", prefix="", after="", max=9).fields[0] == 0
    assert run.begin_key_index("b2") == ("ok", [0])
    run.index_keys("b", build="b2", is_last=1)
    assert run.keys_with_prefix() == [b"b"], "the old index was dropped and must be rebuilt"
