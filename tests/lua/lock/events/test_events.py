"""Recording, publishing and reading lock events: lib/event and lock.events."""

import pytest

from tests.lua.runner import Event, Runner, published_on

MODES = ("exclusive", "shared")


def recorded(run: Runner, after: str = "") -> list[tuple[str, str, int]]:
    """Event, owner and token of every entry except the start marker."""
    return [(entry.event, entry.owner, entry.token) for entry in run.events(after) if entry.event != "recording"]


def last_id(run: Runner) -> str:
    return run.events()[-1].id


@pytest.mark.parametrize("mode", MODES)
def test_nothing_is_recorded_unless_recording_was_requested(run: Runner, mode: str) -> None:
    token = run.granted("a", mode)
    run.renew("a", token, 1_000)
    run.release("a")
    assert "lock_events" not in run.kinds()


@pytest.mark.parametrize("request_id", ["", "r1"])
@pytest.mark.parametrize("mode", MODES)
def test_a_grant_and_its_release_are_recorded(run: Runner, mode: str, request_id: str) -> None:
    run.record()
    token = run.granted("a", mode, ttl_ms=5_000, request_id=request_id and "g1")
    run.release("a", request_id=request_id and "g2")
    _, granted, released = run.events()
    assert granted[1:] == ("granted", "res", "a", token, mode, {"ttl_ms": "5000"})
    assert released[1:] == ("released", "res", "a", token, mode, {})


def test_a_sixteen_digit_token_is_recorded_exactly(run: Runner) -> None:
    run.install(131_071)
    run.record()
    for mode in MODES:
        token = run.granted("a", mode)
        run.release("a")
        assert {entry.token for entry in run.events()[-2:]} == {token}
        assert token > 10**15


def test_changes_of_mode_are_recorded(run: Runner) -> None:
    run.record()
    low = run.granted("a", "shared", ttl_ms=5_000)
    high = run.upgrade("a", low).fields[0]
    assert [entry[1:] for entry in run.events()[-2:]] == [
        ("released", "res", "a", low, "shared", {}),
        ("granted", "res", "a", high, "exclusive", {"ttl_ms": "5000"}),
    ]
    run.downgrade("a", high)
    assert run.events()[-1][1:6] == ("renewed", "res", "a", high, "shared")


@pytest.mark.parametrize("mode", MODES)
def test_refusals_and_retries_are_not_recorded(run: Runner, mode: str) -> None:
    run.record()
    token = run.granted("a", mode, request_id="r1")
    before = run.events()
    run.acquire("a", mode, request_id="r1")
    run.acquire("b")
    run.release("b")
    run.release("a", token + 1)
    run.renew("b", token)
    assert run.events() == before


@pytest.mark.parametrize("mode", MODES)
def test_a_renewal_is_recorded_when_it_is_longer_than_any_before(run: Runner, mode: str) -> None:
    run.record()
    token = run.granted("a", mode, ttl_ms=5_000)
    run.renew("a", token)
    run.renew("a", token, 4_000)
    assert len(run.events()) == 2
    run.renew("a", token, 6_000)
    assert run.events()[-1][1:] == ("renewed", "res", "a", token, mode, {"ttl_ms": "6000"})


@pytest.mark.parametrize("mode", MODES)
def test_a_waiters_grant_is_recorded_only_when_it_claims_the_lock(run: Runner, mode: str) -> None:
    run.record()
    first = run.granted("a")
    run.waiting("b", mode, ttl_ms=7_000)
    run.claims_at_once = False
    run.release("a")
    assert recorded(run) == [("granted", "a", first), ("released", "a", first)]
    run.claim_locks()
    assert recorded(run)[2:] == [("granted", "b", run.holders()["b"])]
    assert run.events()[-1].more == {"ttl_ms": "7000"}


def test_holds_that_are_restored_and_those_that_had_ended_are_recorded(run: Runner) -> None:
    low, high = run.granted("a"), run.granted("b", resource="other")
    run.lose_everything()
    run.record()
    for _ in range(2):
        run.restore("b", high)
        run.restore("a", low)
    run.restore("b", high, "", 0, exits=1)
    assert recorded(run) == [("reattached", "b", high), ("released", "b", high)]


@pytest.mark.parametrize("mode", MODES)
def test_hold_with_a_recorded_release_is_not_restored(run: Runner, mode: str) -> None:
    run.record()
    token = run.granted("a", mode)
    run.release("a")
    after = last_id(run)
    run.restore("a", token, mode)
    assert recorded(run, after) == []
    run.restore("a", token + 1, mode)
    assert recorded(run, after) == [("reattached", "a", token + 1)]


def test_shared_hold_is_restored_if_only_an_upgrade_ended_it(run: Runner) -> None:
    run.record()
    token = run.granted("a", "shared")
    upgraded = int(run.upgrade("a", token).fields[0])
    run.restore("a", upgraded, "", 0, exits=1)
    run.restore("a", token, "shared")
    assert recorded(run)[-1] == ("reattached", "a", token)


def test_reentrant_hold_is_restored_after_a_recorded_release_but_not_released_again(run: Runner) -> None:
    run.record()
    token = run.granted("a")
    run.release("a")
    run.restore("a", token, entries=2, exits=1)
    run.restore("a", token, entries=2, exits=2)
    assert [event for event, *_ in recorded(run)] == ["granted", "released", "reattached", "lost"]


def test_subscribers_receive_the_lock_key_for_every_event(run: Runner) -> None:
    channel = run.key("lock_events").decode()
    with published_on(run, channel) as before:
        run.granted("a")
        run.release("a")
    run.record()
    with published_on(run, channel) as messages:
        run.granted("a")
        run.release("a")
        run.release("a")
    assert (before, messages) == ([], [run.key("hold", "res")] * 2)


def test_the_oldest_events_are_trimmed(run: Runner) -> None:
    run.record()
    first = run.events()[0].id
    for _ in range(700):
        run.granted("a")
        run.release("a")
    assert 1_024 <= run.redis.xlen(run.key("lock_events")) < 1_024 + 100
    assert run.call("lock.events", "", after=first, most=10).fields == [1]
    assert run.redis.pttl(run.key("lock_events")) > 0


def test_reading_resumes_at_the_cursor_and_returns_at_most_256_entries(run: Runner) -> None:
    run.record()
    for _ in range(150):
        run.granted("a")
        run.release("a")
    seen: list[Event] = []
    while page := run.events(seen[-1].id if seen else "", 1_000):
        assert len(page) <= 256
        seen += page
    assert len(seen) == 301
    assert [entry.id for entry in seen] == sorted(
        {entry.id for entry in seen}, key=lambda id_: tuple(map(int, id_.split("-")))
    )


def test_reading_after_a_trimmed_entry_reports_a_gap(run: Runner) -> None:
    assert run.call("lock.events", "", after="5-0", most=10).fields == [1]
    run.record()
    assert run.call("lock.events", "", after="5-0", most=10).fields == [1]
    assert run.call("lock.events", "", after=last_id(run), most=10).fields == [0]


def test_a_grant_of_several_locks_is_recorded_for_each(run: Runner) -> None:
    run.record()
    tokens = run.granted_all("a", "xy")
    assert recorded(run) == [("granted", "a", token) for token in tokens]
