"""lock.end_quarantine: only the current partition owner ends a quarantine, and only after it has expired."""

import pytest

from tests.lua.fence.wake_messages import beginning
from tests.lua.runner import COUNTER_BITS, WAKE_CHANNEL, Runner, published_on


def test_a_quarantine_does_not_end_before_its_time(run: Runner) -> None:
    run.lose_everything(60_000)
    run.pass_time(30_000)
    code, (left_ms,) = run.end_quarantine()
    assert code == "ok"
    assert 10_000 < left_ms <= 30_000
    assert run.acquire("a").code == "lock_quarantine"


def test_ending_an_expired_quarantine_restores_the_counter_and_grants_nothing(run: Runner) -> None:
    run.lose_everything(60_000)
    run.pass_time(60_000)
    assert run.end_quarantine() == ("ok", [0])
    assert run.kinds() == set()
    assert run.redis.get(run.key("tokens")) == str((run.generation << COUNTER_BITS) + 1).encode()
    assert run.check() == ("ok", [-1])


def test_without_a_quarantine_the_counter_is_let_alone(run: Runner) -> None:
    token = run.granted("a")
    assert run.end_quarantine() == ("ok", [-1])
    assert run.granted("a", resource="other") == token + 1


def test_ending_a_quarantine_twice_does_not_reset_the_counter(run: Runner) -> None:
    run.lose_everything(1_000)
    run.pass_time(1_000)
    run.end_quarantine()
    token = run.granted("a")
    assert run.end_quarantine() == ("ok", [-1])
    assert run.granted("a", resource="other") == token + 1


def test_waiters_are_woken_only_when_the_quarantine_ends(run: Runner) -> None:
    with published_on(run, WAKE_CHANNEL) as messages:
        run.end_quarantine()
        run.lose_everything(1_000)
        run.end_quarantine()
        run.pass_time(1_000)
        assert run.end_quarantine() == ("ok", [0])
        run.end_quarantine()
    assert messages == [beginning(run)]


@pytest.mark.parametrize(
    ("assignment", "node"),
    [(6, "n1"), (6, "n2"), (7, "n2"), (7, "n"), (7, "n10"), (0, "")],
    ids=["earlier", "earlier, of another", "another node's", "beginning of a name", "longer name", "none"],
)
def test_a_former_partition_owner_is_refused_without_changes(run: Runner, assignment: int, node: str) -> None:
    run.end_quarantine(7, "n1")
    run.lose_everything(1_000)
    run.end_quarantine(7, "n1")
    run.pass_time(1_000)
    before = run.snapshot()
    with published_on(run, WAKE_CHANNEL) as messages:
        assert run.end_quarantine(assignment, node) == ("duty_stale", [b"7 n1"])
    assert messages == []
    assert run.snapshot() == before
    assert run.end_quarantine(7, "n1") == ("ok", [0])


def test_a_newer_assignment_takes_over_for_good(run: Runner) -> None:
    run.end_quarantine(7, "n1")
    assert run.end_quarantine(8, "n2") == ("ok", [-1])
    assert run.end_quarantine(7, "n1") == ("duty_stale", [b"8 n2"])
    assert run.end_quarantine(8, "n2").code == "ok"


def test_assignments_are_compared_as_numbers(run: Runner) -> None:
    run.end_quarantine(9, "n1")
    assert run.end_quarantine(10, "n2").code == "ok"
    assert run.end_quarantine(9, "n1") == ("duty_stale", [b"10 n2"])


def test_the_same_node_with_a_newer_assignment_is_accepted(run: Runner) -> None:
    run.end_quarantine(7, "n1")
    assert run.end_quarantine(8, "n1").code == "ok"
    assert run.end_quarantine(7, "n1").code == "duty_stale"


def test_a_node_name_with_spaces_is_one_name(run: Runner) -> None:
    run.end_quarantine(7, "a b")
    assert run.end_quarantine(7, "a").code == "duty_stale"
    assert run.end_quarantine(7, "a b").code == "ok"
