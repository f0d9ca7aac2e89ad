"""Tests that each of the simulator's own checkers flags violations and accepts valid histories."""

from dataclasses import replace
from typing import Any

import pytest

from tests.chaos.checkers.cache import no_own_write_is_missed
from tests.chaos.history import NEMESIS, Event
from tests.simulator.checkers import (
    cache_versions_rise,
    check_history,
    deadlock_victims_hold_a_lock,
    deadlocks_are_ended,
    each_put_is_stored_once,
    every_job_is_done,
    every_node_recovers,
    invalidated_results_stay_gone,
    lost_locks_have_a_reason,
    status_matches_refusals,
)
from tests.simulator.faults import redis_goes_back_in_time
from tests.simulator.recovery import may_quarantine_last

ROLLBACK = redis_goes_back_in_time.__name__
LOSS = Event("", NEMESIS, "flush", 0, 1, "ok", values={"loses": True})


def _event(operation: str, target: str, begin_ms: float, end_ms: float, outcome: Any = "ok", **values: Any) -> Event:
    return Event("program", operation, target, begin_ms, end_ms, outcome, values=values)


def test_a_job_that_nobody_did_is_found_unless_redis_lost_data() -> None:
    sent = [_event("job_sent", "jobs", number, number + 1, data=number) for number in (1, 2)]
    done = _event("job_done", "jobs", 5, 6, data=1, result="r1")
    assert [found.events for found in every_job_is_done([*sent, done])] == [(sent[1],)]
    assert not every_job_is_done([*sent, done, LOSS])
    assert not every_job_is_done([_event("job_sent", "jobs", 1, 2, "unknown", data=1)])


def test_a_job_that_was_done_twice_is_found() -> None:
    first, again, other = (_event("job_done", "jobs", 5, 6, data=1, result=result) for result in ("r1", "r1", "r2"))
    assert not every_job_is_done([first, again])
    assert [found.events for found in every_job_is_done([first, again, other])] == [(again, other)]


def test_a_victim_of_a_deadlock_that_held_nothing_is_found() -> None:
    victim = replace(_event("acquire", "b", 100, 200, "refused"), code="lock_deadlock")
    held = _event("acquire", "a", 0, 10, ttl_ms=300)
    released = _event("release", "a", 20, 30)
    assert not deadlock_victims_hold_a_lock([held, victim])
    assert deadlock_victims_hold_a_lock([held, released, victim])
    assert deadlock_victims_hold_a_lock([replace(held, client="another"), victim])
    assert not deadlock_victims_hold_a_lock([victim, replace(victim, target="c")])


def test_unresolved_deadlocks_are_found() -> None:
    lasted = _event("deadlock", "cycle", 500, 500, "refused")
    assert deadlocks_are_ended([lasted])
    assert not deadlocks_are_ended([lasted, _event("deadlock", "cycle", 800, 800)])
    assert not deadlocks_are_ended([])


def test_a_lock_that_is_lost_without_a_reason_is_found() -> None:
    held = _event("acquire", "r", 0, 10, token=1, ttl_ms=1_000)
    lost = replace(_event("renew", "r", 500, 510, "refused", token=1), code="lock_lost")
    assert [found.events for found in lost_locks_have_a_reason([held, lost])] == [(held, lost)]
    assert not lost_locks_have_a_reason([held, replace(lost, completed_ms=990)])
    for reason in (
        LOSS,
        _event("restart", "n1", 100, 100),
        _event("release", "r", 100, 110, "unknown", token=1),
        _event("force_release", "r", 100, 110, owner="program", token=1),
    ):
        assert not lost_locks_have_a_reason([held, reason, lost])


def test_a_node_that_serves_late_or_not_at_all_is_found() -> None:
    served = _event("serves", "n1 /cache/put", 900, 900, since_ms=100)
    late = _event("serves", "n2 /cache/put", 9_000, 9_000, since_ms=100)
    never = _event("serves", "n3 /cache/put", 900, 900, "refused", since_ms=100)
    assert [found.events for found in every_node_recovers([served, late, never])] == [(never,), (late,)]


def test_a_result_that_outlives_its_invalidation_is_found() -> None:
    computed = _event("cached", "prices", 0, 10, value="a 1", is_new=True)
    forgotten = _event("forget", "prices", 20, 30)
    soon = _event("cached", "prices", 1_000, 1_001, value="a 1", is_new=False)
    late = _event("cached", "prices", 1_031, 1_032, value="a 1", is_new=False)
    assert not invalidated_results_stay_gone([computed, forgotten, soon])
    assert [found.events[-1] for found in invalidated_results_stay_gone([computed, forgotten, soon, late])] == [late]
    assert not invalidated_results_stay_gone([computed, late])


def test_a_status_that_says_fine_three_times_while_requests_are_refused_is_found() -> None:
    def look(at_ms: float, code: str = "store_unavailable", fine: tuple[str, ...] = ("/readyz", "/cluster")) -> Event:
        return _event("status", "n1 locks", at_ms, at_ms, code=code, fine=fine)

    assert status_matches_refusals([look(1), look(2), look(3)])
    assert status_matches_refusals([look(1), look(2, fine=("/cluster",)), look(3)])
    assert not status_matches_refusals([look(1), look(2)])
    assert not status_matches_refusals([look(1), look(2, code="no_delegation"), look(3)])
    assert not status_matches_refusals([look(1, fine=("/readyz",)), look(2, fine=("/cluster",)), look(3)])
    assert not status_matches_refusals([look(1), look(2), look(5_000)])


def test_a_rollback_goes_unnoticed_if_every_node_was_killed_but_not_if_one_was_stopped() -> None:
    grants = [_event("acquire", "r", at, at + 1, token=7, ttl_ms=10, mode="exclusive") for at in (0, 5_000)]
    reset = Event("", NEMESIS, ROLLBACK, 100, 3_000, "ok", values={"loses": True, "generations": 1})
    kills = [_event("restart", f"n{number}", at, at, was_killed=True) for number, at in enumerate((500, 600, 3_500))]
    stop = replace(kills[2], values={"was_killed": False})
    assert "tokens rise" in {found.rule for found in check_history([*grants, reset, *kills[:2], stop])}
    assert "tokens rise" not in {found.rule for found in check_history([*grants, reset, *kills])}


@pytest.mark.parametrize(
    ("times_ms", "is_excused"),
    [
        ((2_200, 60_000), True),
        ((3_200, 3_500), True),
        ((1_900, 3_500), False),
        ((2_200, 2_400), False),
        ((3_500, 60_000), False),
    ],
)
def test_a_rollback_excuses_the_loss_of_its_last_second_and_the_second_until_its_discovery(
    times_ms: tuple[int, int], *, is_excused: bool
) -> None:
    grants = [_event("acquire", "r", at, at + 1, token=7, ttl_ms=10, mode="exclusive") for at in times_ms]
    reset = Event("", NEMESIS, ROLLBACK, 100, 3_000, "ok", values={"loses": True, "generations": 1})
    assert bool(check_history([*grants, reset])) != is_excused


def test_a_quarantine_may_outlast_a_run_if_a_node_was_killed_before_it_announced() -> None:
    killed = _event("restart", "n2", 50, 50, was_killed=True, had_announced=False)
    assert may_quarantine_last([killed], lease_ms=1_000)
    assert may_quarantine_last([], lease_ms=2_000)
    for values in ({"was_killed": False}, {"had_announced": True}):
        assert not may_quarantine_last([replace(killed, values={**killed.values, **values})], lease_ms=1_000)


def test_a_rollback_does_not_excuse_a_status_that_is_too_good() -> None:
    probes = [_event("status", "n1 locks", at, at, code="fence_missing", fine=("/readyz",)) for at in (1, 2, 3)]
    reset = Event("", NEMESIS, ROLLBACK, 0, 100, "ok", values={"loses": True, "generations": 1})
    assert [found.rule for found in check_history([*probes, reset])] == ["status too good"]


def test_a_grant_just_after_a_rollback_is_excused_if_the_node_of_the_first_grant_restarted() -> None:
    first, soon, late = (
        replace(_event("acquire", "r", at, at + 1, token=7, ttl_ms=10, mode="exclusive"), node="n1")
        for at in (0, 3_500, 4_500)
    )
    reset = Event("", NEMESIS, ROLLBACK, 100, 3_000, "ok", values={"loses": True, "generations": 1})
    restart = _event("restart", "n1", 500, 500)
    assert not check_history([first, restart, reset, soon])
    assert check_history([first, restart, reset, late])
    assert check_history([first, replace(restart, target="n2"), reset, soon])


def test_a_lease_still_excludes_others_after_its_holder_gets_a_lock_lost_error() -> None:
    held = _event("acquire", "r", 0, 10, token=1, ttl_ms=1_000, mode="shared")
    lost = replace(_event("renew", "r", 500, 510, "refused", token=1), code="lock_lost")
    rival = replace(_event("acquire", "r", 600, 610, token=2, ttl_ms=1_000, mode="exclusive"), client="rival")
    assert [found.rule for found in check_history([held, LOSS, lost, rival])] == ["two holders"]


def test_a_read_that_misses_its_own_clients_write_is_found() -> None:
    first, second = (_event("put", "k", 10 * version, 10 * version + 1, version=version) for version in (1, 2))
    read = _event("get", "k", 30, 30, version=1, sees_own_writes=True)
    assert [found.events for found in no_own_write_is_missed([first, second, read])] == [(second, read)]
    assert not no_own_write_is_missed([first, replace(second, client="other"), read])


def test_put_with_two_versions_is_found_unless_redis_lost_data_meanwhile() -> None:
    put, read = _event("put", "k", 10, 50, value="a", version=3), _event("get", "k", 20, 21, value="a", version=1)
    assert [found.events for found in each_put_is_stored_once([put, read])] == [(put, read)]
    assert each_put_is_stored_once([LOSS, put, read])
    assert not each_put_is_stored_once([replace(LOSS, completed_ms=30), put, read])
    assert not each_put_is_stored_once([put, replace(read, values=put.values)])


def test_put_with_a_lower_version_than_an_acknowledged_one_is_found() -> None:
    first, later = _event("put", "k", 10, 20, version=5), _event("put", "k", 30, 40, version=1)
    assert [found.events for found in cache_versions_rise([LOSS, first, later])] == [(first, later)]
    assert not cache_versions_rise([first, replace(later, invoked_ms=15)])


@pytest.mark.parametrize(("put_ms", "rules"), [(3_100, []), (4_100, ["versions rise"])])
def test_a_rollback_excuses_a_lower_version_only_until_its_discovery(put_ms: int, rules: list[str]) -> None:
    reset = Event("", NEMESIS, ROLLBACK, 100, 3_000, "ok", values={"loses": True, "generations": 1})
    puts = (
        _event("put", "k", 500, 510, version=5, value="a"),
        _event("put", "k", put_ms, put_ms + 1, version=1, value="b"),
    )
    assert [found.rule for found in check_history([reset, *puts])] == rules
