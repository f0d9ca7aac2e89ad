"""fence.remove: a partition is closed until it gets a fence of a new generation."""

from tests.lua.runner import GENERATION, Runner


def test_without_its_fence_a_partition_serves_nothing_and_loses_nothing(run: Runner) -> None:
    token = run.granted("a")
    before = run.snapshot()
    assert run.call("fence.remove", "") == ("ok", [])
    assert run.acquire("b", resource="free").code == "fence_missing"
    assert {**run.snapshot(), run.key("fence"): before[run.key("fence")]} == before
    run.install(GENERATION + 1)
    assert run.acquire("b").code == "lock_held"
    assert run.granted("b", resource="free") > token


def test_another_fence_is_not_removed(run: Runner) -> None:
    before = run.snapshot()
    run.fence = f"{GENERATION - 1}.set1"
    assert run.call("fence.remove", "").code == "fence_stale"
    assert run.snapshot() == before
