"""cache.put_combined: it stores each value as cache.put would, in order."""

from tests.lua.runner import Runner


def test_values_are_stored_in_order_with_their_lifetimes(run: Runner) -> None:
    versions = run.put_combined(("a", b"1", 0), ("b", b"2", 1_000), ("a", b"3", 0)).fields
    assert versions == [versions[0], versions[0] + 1, versions[0] + 2]
    assert (run.get("a"), run.get("b")) == ((versions[2], b"3"), (versions[1], b"2"))
    run.pass_time(1_000)
    assert (run.get("a"), run.get("b")) == ((versions[2], b"3"), None)


def test_cancelled_put_leaves_the_old_value(run: Runner) -> None:
    (old_version,) = run.put("a", b"old").fields
    assert run.put_combined(("a", b"", 0), ("b", b"2", 0)).fields == [0, old_version + 1]
    assert run.get("a") == (old_version, b"old")
