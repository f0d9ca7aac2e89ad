"""fence.check_writable: whether Redis accepts writes, found out without changing anything."""

import pytest
from redis import ResponseError

from tests.lua.runner import Runner


@pytest.mark.parametrize("has_fence", [True, False])
def test_a_trial_write_changes_nothing(run: Runner, *, has_fence: bool) -> None:
    if not has_fence:
        run.redis.delete(run.key("fence"))
    before = run.snapshot()
    assert run.call("fence.check_writable", "") == ("ok", [])
    assert run.snapshot() == before


@pytest.mark.parametrize(
    ("setting", "refusal"),
    [("min-replicas-to-write", "NOREPLICAS"), ("maxmemory", "maxmemory")],
    ids=["replicas", "memory"],
)
def test_a_trial_write_is_refused_as_any_other(run: Runner, setting: str, refusal: str) -> None:
    run.redis.config_set(setting, 1)
    try:
        if not refuses_scripts(run):
            pytest.skip("this release of Redis lets scripts write all the same")
        with pytest.raises(AssertionError, match=refusal):
            run.call("fence.check_writable", "")
    finally:
        run.redis.config_set(setting, 0)


def refuses_scripts(run: Runner) -> bool:
    """Redis 6.2.6 does not count replicas for them."""
    try:
        run.redis.eval("return redis.call('SET', KEYS[1], '', 'XX')", 1, "trial")
    except ResponseError:
        return True
    return False
