"""Which disk counts as slow, and when that changes a role. test_histories.py checks that this is safe."""

import msgspec
import pytest

from simpul_server.decisions.leader.group.core.catching_up import BEHIND_READS, gains_by_reconnecting
from simpul_server.decisions.leader.group.core.slow_disks import (
    Fsync,
    FsyncReport,
    faster_primary,
    without_slow_replicas,
)
from tests.server.decisions.group.faults import STARTS

WORLD = STARTS["appendfsync always"]()
STATE = WORLD.log.state
FIRST, PRIMARY, LAST = WORLD.observed.views
MEMBERS = WORLD.log.members


def report(ages_s=(), duration_ms=1000, age_s=0):
    return FsyncReport(age_s, tuple(Fsync(age, duration_ms) for age in ages_s))


FAST, SLOW, VERY_SLOW = report(), report(range(10)), report(range(0, 60, 3), 3000)


def reports(first, primary, last):
    given = zip((FIRST, PRIMARY, LAST), (first, primary, last), strict=True)
    return {view.run_id: found for view, found in given if found is not None}


def with_set(**changes):
    return msgspec.structs.replace(STATE, in_sync=(msgspec.structs.replace(STATE.in_sync[0], **changes),))


def kept(replicas, state, found, minimum=1):
    return [replica.address for replica in without_slow_replicas(replicas, minimum, state, found)]


@pytest.mark.parametrize(
    ("found", "slow_ms"),
    [
        (report(range(5), 250), 250),
        (report((1, 3, 5, 7, 9), 2000), 2000),
        (report(range(10), 249), 0),
        (report(range(4), 1000), 0),
        (report((0, 2, 5, 7), 2500), 2500),
        (report((0, 4, 8), 4000), 4000),
        (report((0, 5), 4000), 0),
        (report((0,), 9000), 0),
        (report((2, 4, 6, 8, 10)), 0),
        (report(range(10), age_s=11), 0),
    ],
)
def test_disk_is_slow_with_fsyncs_of_250_ms_in_5_of_the_last_10_seconds(found, slow_ms):
    assert found.slow_ms() == slow_ms


@pytest.mark.parametrize(
    ("first", "primary", "last", "switches"),
    [
        pytest.param(FAST, SLOW, FAST, True, id="only the primary is slow"),
        pytest.param(report((3,)), SLOW, report(range(10), 100), True, id="one spike, and a tenth of the time"),
        pytest.param(FAST, VERY_SLOW, FAST, True, id="each fsync takes 3 s"),
        pytest.param(VERY_SLOW, VERY_SLOW, FAST, False, id="it does so on a replica too"),
        pytest.param(FAST, FAST, FAST, False, id="Redis is only busy"),
        pytest.param(SLOW, SLOW, SLOW, False, id="all are slow"),
        pytest.param(FAST, SLOW, SLOW, False, id="the successor would wait for a slow replica"),
        pytest.param(FAST, SLOW, report(range(3)), False, id="a replica is getting slow too"),
        pytest.param(FAST, report(range(10), 300), report(range(10), 200), False, id="a replica is a little faster"),
        pytest.param(FAST, SLOW, None, False, id="a replica has no report"),
        pytest.param(FAST, SLOW, report(age_s=2), False, id="a replica's report is late"),
        pytest.param(FAST, None, FAST, False, id="the primary has no report"),
    ],
)
def test_slow_primary_is_replaced_only_if_its_successor_has_a_fast_replica(first, primary, last, switches):
    without_primary = WORLD.observed._replace(views=(FIRST, LAST))
    assert faster_primary(without_primary, STATE, reports(first, primary, last)) == (FIRST if switches else None)


def test_slow_primary_stays_if_the_minimum_would_need_it_as_a_replica():
    assert faster_primary(WORLD.observed, with_set(minimum=2), reports(FAST, SLOW, FAST)) is None


@pytest.mark.parametrize(
    ("first", "primary", "minimum", "expected"),
    [
        (FAST, FAST, 1, ["a"]),
        (FAST, FAST, 0, ["a"]),
        (FAST, FAST, 2, ["a", "c"]),
        (SLOW, FAST, 0, ["a", "c"]),
        (FAST, SLOW, 1, ["a", "c"]),
        (None, FAST, 1, ["a", "c"]),
        (FAST, None, 1, ["a", "c"]),
    ],
)
def test_slow_replica_leaves_only_beside_a_fast_primary_and_enough_fast_members(first, primary, minimum, expected):
    assert kept(MEMBERS, STATE, reports(first, primary, SLOW), minimum) == expected


@pytest.mark.parametrize(
    ("ages_s", "returns"),
    [(range(30, 40), False), (range(65, 75), False), (range(66, 76), True), (range(0, 60, 5), True)],
)
def test_replica_returns_after_60_seconds_without_being_slow(ages_s, returns):
    found = reports(FAST, FAST, report(ages_s))
    assert ("c" in kept(MEMBERS, with_set(replicas=MEMBERS[:1]), found)) == returns


def test_very_slow_replica_stays_out_while_its_next_report_is_pending():
    """A report waits for two fsyncs, so it serves until it is as old as four."""
    found = reports(FAST, FAST, VERY_SLOW._replace(age_s=12))
    assert kept(MEMBERS, with_set(replicas=MEMBERS[:1]), found) == ["a"]


def test_slow_replica_returns_at_once_when_the_other_one_is_gone_or_slow():
    state = with_set(replicas=MEMBERS[:1])
    assert kept(MEMBERS[1:], state, reports(FAST, FAST, SLOW)) == ["c"]
    assert kept(MEMBERS, state, reports(report(range(5)), FAST, report(range(20, 60)))) == ["a", "c"]


def test_replica_is_not_kept_out_for_a_time_in_which_all_disks_were_slow():
    earlier = report(range(20, 40))
    assert kept(MEMBERS, with_set(replicas=MEMBERS[:1]), reports(earlier, earlier, earlier)) == ["a", "c"]


@pytest.mark.parametrize(
    ("offset", "changes", "reconnects"),
    [
        (9_000, {}, True),
        (10_000, {}, False),
        (7_000, {}, False),
        (9_000, {"master_replid": "another"}, False),
        (9_000, {"master_link_status": "down"}, False),
    ],
)
def test_slow_replica_reconnects_only_if_it_is_behind_and_far_from_needing_a_full_copy(offset, changes, reconnects):
    backlog = {"master_replid": "stream", "repl_backlog_first_byte_offset": "1", "repl_backlog_size": "12000"}
    primary = [{**backlog, "master_repl_offset": str(10_000 + read)} for read in range(BEHIND_READS)]
    replica = {"master_replid": "stream", "master_link_status": "up", "master_repl_offset": str(offset), **changes}
    assert gains_by_reconnecting(replica, primary) == reconnects
