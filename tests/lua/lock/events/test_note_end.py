"""lock.note_end: records the expiry of a hold that was not released, once."""

import pytest

from tests.lua.runner import GENERATION, Event, Runner, in_redis

MODES = ("exclusive", "shared")


def last_id(run: Runner) -> str:
    return run.events()[-1].id


@pytest.mark.parametrize("mode", MODES)
def test_a_lease_expiry_is_recorded_once(run: Runner, mode: str) -> None:
    run.record()
    token = run.granted("a", mode, ttl_ms=1_000)
    seen = last_id(run)
    run.pass_lease(1_000)
    for _ in range(2):
        assert run.note_end("a", token, seen, mode=mode) == 0
    assert run.events(seen) == [Event(last_id(run), "expired", "res", "a", token, mode)]


@pytest.mark.parametrize("mode", MODES)
def test_an_active_hold_is_left_alone(run: Runner, mode: str) -> None:
    run.record()
    token = run.granted("a", mode, ttl_ms=5_000)
    before = run.events()
    run.renew("a", token)
    assert 0 < run.note_end("a", token, before[-1].id, mode=mode) <= in_redis(5_000)
    assert run.events() == before
    assert run.holders() == {"a": token}


@pytest.mark.parametrize("mode", MODES)
def test_a_released_hold_is_not_recorded_as_expired(run: Runner, mode: str) -> None:
    run.record()
    token = run.granted("a", mode)
    seen = last_id(run)
    run.release("a")
    before = run.events()
    assert run.note_end("a", token, seen, mode=mode) == 0
    assert run.events() == before


def test_events_of_other_locks_do_not_prevent_recording_an_expiry(run: Runner) -> None:
    run.record()
    token = run.granted("a", ttl_ms=1_000)
    seen = last_id(run)
    run.granted("b", resource="other")
    run.pass_lease(1_000)
    run.note_end("a", token, seen)
    assert [entry.event for entry in run.events(seen)] == ["granted", "expired"]


def test_a_caller_far_behind_in_the_stream_records_nothing(run: Runner) -> None:
    run.record()
    token = run.granted("a", ttl_ms=1_000)
    seen = last_id(run)
    for _ in range(128):
        run.granted("b", resource="other")
        run.release("b", resource="other")
    run.release("a")
    run.pass_lease(1_000)
    assert run.note_end("a", token, seen) == 0
    assert run.events()[-1].event == "released"


def test_a_hold_of_an_older_generation_is_lost_once_its_quarantine_is_over(run: Runner) -> None:
    token = run.granted("a")
    run.lose_everything(quarantine_ms=10_000)
    run.record()
    seen = last_id(run)
    assert 9_000 < run.note_end("a", token, seen) <= 10_000
    run.pass_lease(10_000)
    assert run.note_end("a", token, seen) == 0
    assert [(entry.event, entry.token) for entry in run.events(seen)] == [("lost", token)]
    assert token >> 36 == GENERATION


def test_an_expiry_is_not_recorded_while_recording_is_off(run: Runner) -> None:
    token = run.granted("a", ttl_ms=1_000)
    run.pass_lease(1_000)
    assert run.note_end("a", token, "0-0") == 0
    assert run.kinds() == set()
