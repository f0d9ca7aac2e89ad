"""cache.find_stale: which copies are out of date, and how far the partition has counted."""

from tests.lua.cache.test_get import counter
from tests.lua.runner import Runner


def test_copies_are_compared_by_version(run: Runner) -> None:
    old = run.put("a").fields[0]
    a, b = run.put("a").fields[0], run.put("b").fields[0]
    assert run.compare(a=a, b=b).fields == [counter(3), 1, 1]
    assert run.compare(a=old, b=b // 10, gone=b).fields == [counter(3), 0, 0, 0]


def test_without_copies_the_counter_alone_is_told(run: Runner) -> None:
    run.put("a")
    assert run.compare().fields == [counter(1)]
