"""cache.find_stale: reports outdated near-cache copies and the partition's version counter."""

from tests.lua.cache.versions import counter
from tests.lua.runner import Runner


def test_copies_are_compared_by_version(run: Runner) -> None:
    old = run.put("a").fields[0]
    a, b = run.put("a").fields[0], run.put("b").fields[0]
    assert run.compare(a=a, b=b).fields == [counter(3), 1, 1]
    assert run.compare(a=old, b=b // 10, gone=b).fields == [counter(3), 0, 0, 0]


def test_without_copies_only_the_version_counter_is_returned(run: Runner) -> None:
    run.put("a")
    assert run.compare().fields == [counter(1)]
