"""fence.shorten_quarantine: shortens a quarantine, never extends it, and notifies the waiters."""

import pytest

from tests.lua.fence.wake_messages import beginning
from tests.lua.runner import COUNTER_BITS, QUARANTINE_MS, WAKE_CHANNEL, Runner, published_on


def test_a_quarantine_is_shortened_to_the_time_given(run: Runner) -> None:
    run.lose_everything(60_000)
    assert run.shorten_quarantine(20_000) == ("ok", [20_000])
    assert 10_000 < run.quarantine_left_ms() <= 20_000
    assert run.acquire("a").code == "lock_quarantine"
    run.pass_time(20_000)
    assert run.acquire("a").code == "ok"


def test_a_quarantine_is_never_prolonged(run: Runner) -> None:
    run.lose_everything(60_000)
    before = run.snapshot()
    for longer_ms in (60_001, 61_000, 9_000_000):
        code, (left_ms,) = run.shorten_quarantine(longer_ms)
        assert code == "ok"
        assert 30_000 < left_ms <= 60_000
    assert run.snapshot() == before


def test_a_quarantine_shortened_to_nothing_is_over(run: Runner) -> None:
    run.lose_everything()
    assert run.shorten_quarantine(0) == ("ok", [0])
    assert run.acquire("a").code == "ok"


def test_a_quarantine_that_is_over_stays_over(run: Runner) -> None:
    run.lose_everything(1_000)
    run.pass_time(1_000)
    before = run.snapshot()
    assert run.shorten_quarantine(500) == ("ok", [0])
    assert run.snapshot() == before


def test_without_a_quarantine_nothing_is_done(run: Runner) -> None:
    before = run.snapshot()
    assert run.shorten_quarantine(0) == ("ok", [-1])
    assert run.snapshot() == before


def test_shortening_keeps_the_quarantined_token_counter(run: Runner) -> None:
    run.granted("a")
    run.release("a")
    run.install(run.generation + 1, quarantine_ms=QUARANTINE_MS)
    run.shorten_quarantine(0)
    assert run.granted("a") == (run.generation << COUNTER_BITS) + 1


def test_all_waiters_in_the_partition_are_notified(run: Runner) -> None:
    run.lose_everything()
    with published_on(run, WAKE_CHANNEL) as messages:
        run.shorten_quarantine(1_000)
    assert messages == [beginning(run)]
    assert run.key("hold", "res").startswith(messages[0][1:])


@pytest.mark.parametrize("quarantine_ms", [-1, QUARANTINE_MS], ids=["no quarantine", "none shortened"])
def test_nobody_is_notified_if_nothing_was_shortened(run: Runner, quarantine_ms: int) -> None:
    if quarantine_ms > 0:
        run.lose_everything(quarantine_ms)
    with published_on(run, WAKE_CHANNEL) as messages:
        run.shorten_quarantine(QUARANTINE_MS + 1)
    assert messages == []
