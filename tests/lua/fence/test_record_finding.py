"""fence.record_finding: a record exists only until the fence of its generation is installed."""

import pytest

from tests.lua.runner import GENERATION, Runner, out_of_memory


def record(run: Runner, generation: int, finding: str) -> list[bytes]:
    assert run.call("fence.record_finding", "", fence=f"{generation}.restoring", finding=finding) == ("ok", [])
    return sorted(run.redis.hkeys(run.key("findings")))


def test_findings_are_kept_until_a_newer_fence_is_installed(run: Runner) -> None:
    record(run, GENERATION + 1, "first")
    run.install(GENERATION, "set2")
    assert record(run, GENERATION + 2, "second") == [b"first", b"second"]
    run.install(GENERATION + 2)
    assert not run.redis.exists(run.key("findings"))


@pytest.mark.parametrize("generation", [GENERATION - 1, GENERATION])
def test_late_finding_of_a_deposed_leader_is_not_recorded(run: Runner, generation: int) -> None:
    assert record(run, generation, "late") == []


def test_finding_is_recorded_without_a_fence_and_above_maxmemory(run: Runner) -> None:
    run.redis.flushall()
    with out_of_memory(run):
        assert record(run, 1, "empty") == [b"empty"]
