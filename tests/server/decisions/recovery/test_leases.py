"""What a node remembers of its grants: never less than others must wait for, never more than a holder may claim."""

import json
import os
from pathlib import Path

import pytest

from simpul_server.decisions.recovery import lease_file, leases
from simpul_server.decisions.recovery.lease_file import LeaseRecord
from simpul_server.decisions.recovery.leases import ENDED, HoldDetails, KnownHold, Leases
from simpul_server.limits import LEASE_MS_SHORT
from tests.harness.work import counting_lines

LOCK, OWNER = b"lock:r", b"alice"


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    now = [100.0]
    monkeypatch.setattr(leases, "steady_s", lambda: now[0])
    monkeypatch.setattr(leases, "DRIFT_FACTOR", 1.0)  # test_clock_drift.py has clocks that drift
    return now


@pytest.fixture
def same_boot(monkeypatch: pytest.MonkeyPatch) -> None:
    """Makes a test independent of how the system identifies its boot, which test_clock.py checks."""
    monkeypatch.setattr(lease_file, "COUNTS_FROM_BOOT", True)
    monkeypatch.setattr(lease_file, "boot_id", lambda: "this boot")


def grant(made: Leases, sent_at: float, ttl_ms: int = 1_000, *, owner: bytes = OWNER, token: int = 7) -> None:
    made.granted(LOCK, owner, token, "exclusive", ttl_ms, sent_at=sent_at)


def test_reply_with_a_shorter_ttl_does_not_shorten_the_remembered_lease(clock: list[float]) -> None:
    made = Leases()
    grant(made, sent_at=100.0, ttl_ms=60_000)
    grant(made, sent_at=100.0, ttl_ms=59_990)
    assert made.left_ms() == 60_001
    made.ended(LOCK, OWNER, 7)
    assert made.left_ms() == 0, "and nothing once it is released"


def test_a_later_grant_to_the_same_owner_is_waited_for_instead_of_the_hold_it_gave_up(clock: list[float]) -> None:
    made = Leases()
    grant(made, sent_at=100.0, ttl_ms=60_000, token=6)
    grant(made, sent_at=100.0, ttl_ms=500)
    assert made.left_ms() == 501


def test_ended_leases_do_not_pile_up(clock: list[float]) -> None:
    made = Leases()
    for number in range(1_000):
        grant(made, sent_at=clock[0], owner=b"%d" % number)
        clock[0] += 1
    assert len(made) == 1


def test_long_leases_are_remembered_while_many_short_ones_come_and_go(
    clock: list[float], monkeypatch: pytest.MonkeyPatch
) -> None:
    """They are the oldest, and those that ended stand behind them."""
    monkeypatch.setattr(leases, "LEASES_REMEMBERED_MAX", 10)
    made = Leases()
    long = [b"long%d" % number for number in range(5)]
    for owner in long:
        grant(made, sent_at=100.0, owner=owner, ttl_ms=50_000)
    for number in range(100):
        grant(made, sent_at=clock[0], owner=b"%d" % number, ttl_ms=10)
        clock[0] += 0.02
    assert all(made.token_of(LOCK, owner) for owner in long)


def test_unlimited_long_leases_do_not_evict_short_ones(clock: list[float], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(leases, "LEASES_REMEMBERED_MAX", 10)
    made = Leases()
    short = [b"short%d" % number for number in range(5)]
    for owner in short:
        grant(made, sent_at=100.0, owner=owner, ttl_ms=LEASE_MS_SHORT)
    for number in range(100):
        grant(made, sent_at=100.0, owner=b"%d" % number, ttl_ms=LEASE_MS_SHORT + 1)
    assert all(made.token_of(LOCK, owner) for owner in short)
    assert len(made) <= 10


def test_evicted_lease_is_still_waited_for(clock: list[float], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(leases, "LEASES_REMEMBERED_MAX", 10)
    made = Leases()
    grant(made, sent_at=100.0, owner=b"long", ttl_ms=LEASE_MS_SHORT + 1)
    for number in range(20):
        grant(made, sent_at=100.0, owner=b"%d" % number)
    assert len(made) == 10
    assert not made.token_of(LOCK, b"long")
    assert made.left_ms() == LEASE_MS_SHORT + 2


def test_lease_file_is_synced_before_its_rename_and_its_deletion_before_its_use(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    note, flushed = tmp_path / "leases.json", []
    monkeypatch.setattr(
        os, "fsync", lambda _: flushed.append({one.name: one.read_text() for one in tmp_path.iterdir()})
    )
    lease_file.write(note, LeaseRecord.of(Leases(), None))
    written = note.read_text()
    lease_file.read_and_delete(note)
    assert flushed == [{"leases.new": written}, {}]


def test_unreadable_lease_file_counts_as_missing(tmp_path: Path) -> None:
    note = tmp_path / "leases.json"
    for text in ("", "{}", '{"boot": 1}', "[]"):
        note.write_text(text)
        assert lease_file.read_and_delete(note) is None


@pytest.mark.usefixtures("clock")
def test_the_work_of_a_grant_does_not_grow_with_the_number_of_leases(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(leases, "LEASES_REMEMBERED_MAX", 40_000)

    def lines(held: int) -> int:
        made = Leases()
        for number in range(held):
            grant(made, 100.0, 60_000, owner=b"held%d" % number)
        with counting_lines() as work:
            for number in range(1_000):
                grant(made, 100.0, owner=b"%d" % number)
                made.ended(LOCK, b"%d" % number, 7)
        return work.lines

    assert lines(30_000) < 8 * lines(100)


def test_a_lease_counts_from_the_sending_of_its_request(clock: list[float]) -> None:
    made = Leases()
    details = HoldDetails(holds=2, permits=3, limit=4, hold_left_ms=9_000, first_token=6, exits=1, last_release=b"f")
    made.granted(LOCK, OWNER, 7, "semaphore", 1_000, sent_at=99.75, details=details)
    assert [*made.known()] == [KnownHold(LOCK, OWNER, 7, "semaphore", 1, b"f", 3, 1_000, 750, 3, 4, 8_750, 6, 750)]
    assert made.end_at() == 100.75


def test_a_repeat_keeps_the_length_that_was_asked_for(clock: list[float]) -> None:
    made = Leases()
    made.granted(LOCK, OWNER, 7, "exclusive", 500, sent_at=100.0, length_ms=1_000)
    grant(made, sent_at=100.0, ttl_ms=250)
    assert [(one.left_ms, one.certain_ms, one.ttl_ms) for one in made.known()] == [(500, 500, 1_000)]


def test_out_of_order_reply_does_not_undo_a_later_one(clock: list[float]) -> None:
    made = Leases()
    for token, mode, holds in ((7, "shared", 3), (7, "exclusive", 2), (6, "exclusive", 9)):
        made.granted(LOCK, OWNER, token, mode, 1_000, sent_at=100.0, details=HoldDetails(holds))
    made.ended(LOCK, OWNER, 6)
    assert [(one.token, one.mode, one.entries) for one in made.known()] == [(6, "", 0), (7, "shared", 3)]


def test_a_released_lease_is_not_waited_for_and_its_end_is_remembered(clock: list[float]) -> None:
    made = Leases()
    grant(made, sent_at=100.0)
    made.ended(LOCK, OWNER, 7)
    assert (made.left_ms(), [*made.known()]) == (0, [KnownHold(LOCK, OWNER, 7, "exclusive", ENDED)])


def test_a_count_is_kept_until_redis_must_have_ended_the_lease_and_a_second_more(clock: list[float]) -> None:
    """Another node may have a lower count with a later end, if this request was in flight for long."""
    made = Leases()
    made.granted(LOCK, OWNER, 7, "exclusive", 1_000, sent_at=95.0, details=HoldDetails(holds=2))
    for clock[0], token in ((101.9, 7), (102.0, 0)):
        grant(made, sent_at=clock[0], owner=b"removes ended leases")
        assert made.token_of(LOCK, OWNER) == token


def test_a_hold_is_proven_if_it_was_seen_after_every_doubt_of_this_generation(clock: list[float]) -> None:
    made = Leases()
    grant(made, sent_at=99.5)
    assert not made.is_proven(LOCK, OWNER, 2)
    for generation, after, is_proven in ((2, 99.5, False), (1, 90, False), (2, 99.0, True), (2, 99.9, True)):
        made.trust(generation, after)
        assert made.is_proven(LOCK, OWNER, 2) is is_proven
    assert not made.is_proven(LOCK, OWNER, 3)
    assert not made.is_proven(LOCK, b"bob", 2)
    made.forget(200.0)
    assert not made.is_proven(LOCK, OWNER, 2), "a later state of it may be among the forgotten ones"


@pytest.mark.usefixtures("same_boot")
def test_lease_file_restores_all_leases_in_the_next_process(
    tmp_path: Path, clock: list[float], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lease_file, "steady_s", lambda: clock[0])
    note, stopped, started = tmp_path / "leases.json", Leases(), Leases()
    stopped.granted(
        b"\xff", OWNER, 7, "semaphore", 5_000, sent_at=99.0, details=HoldDetails(2, 3, 4, 9_000, 6, 1, b"f")
    )
    stopped.released_once(LOCK, OWNER, 5, HoldDetails(2, exits=1, last_release=b"g"))
    stopped.ended(LOCK, b"bob", 4)
    stopped.forget(103.0)
    lease_file.write(note, LeaseRecord.of(stopped, None))
    clock[0] = 101.0
    record = lease_file.read_and_delete(note)
    assert record
    assert record.is_of_this_boot
    record.load(started)
    assert ([*started.known()], started.forgotten_end_at) == ([*stopped.known()], 103.0)
    started.trust(2, 0.0)
    assert not started.is_proven(b"\xff", OWNER, 2)


@pytest.mark.usefixtures("same_boot")
def test_lease_file_of_release_0_1_0_has_only_the_end_of_the_last_lease(tmp_path: Path) -> None:
    note, started = tmp_path / "leases.json", Leases()
    note.write_text(json.dumps({"boot": lease_file.boot_id(), "ends_at": 130.5}))
    record = lease_file.read_and_delete(note)
    assert record
    assert record.is_of_this_boot
    record.load(started)
    assert ([*started.known()], started.forgotten_end_at) == ([], 130.5)
