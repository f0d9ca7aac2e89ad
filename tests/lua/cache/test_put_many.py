"""cache.put_many: stores several values in one call and checks each one separately."""

from tests.lua.runner import CHANNEL, COUNTER_BITS, GENERATION, Runner, published_on

FLOOR = GENERATION << COUNTER_BITS


def test_all_are_stored_and_published_in_order(run: Runner) -> None:
    with published_on(run, CHANNEL) as messages:
        assert run.put_many(a=(b"1", 0, ""), b=(b"2", 60_000, "")).fields == [1, FLOOR + 1, 1, FLOOR + 2]
    assert messages == [b"%d %s" % (FLOOR + n, run.key("entry", key)) for n, key in ((1, "a"), (2, "b"))]
    assert (run.get("a"), run.get("b")) == ((FLOOR + 1, b"1"), (FLOOR + 2, b"2"))
    assert run.redis.pttl(run.key("entry", "a")) == -1
    assert 50_000 < run.redis.pttl(run.key("entry", "b")) <= 60_000


def test_a_version_mismatch_of_one_item_does_not_affect_the_others(run: Runner) -> None:
    version = run.put("a").fields[0]
    assert run.put_many(a=(b"2", 0, version + 1), b=(b"2", 0, 0)).fields == [0, version, 1, version + 1]
    assert run.put_many(a=(b"2", 0, version), b=(b"3", 0, 0)).fields == [1, version + 2, 0, version + 1]
