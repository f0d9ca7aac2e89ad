"""cache.removal_outcome."""

from tests.lua.runner import Runner


def test_lookup_stores_nothing_and_the_first_outcome_stays(run: Runner) -> None:
    assert run.call("cache.removal_outcome", "", request_id="r").fields == []
    for removed in (0, 7):
        run.call("cache.removal_outcome", "", removed=removed, request_id="r")
    assert run.call("cache.removal_outcome", "", request_id="r").fields == [b"0"]
