"""When a replica that confirms no writes may leave the in-sync set."""

import pytest

from simpul_server.store.durability.removal_rule import (
    ADDRESS_MOVE_S,
    PROMOTED_S,
    ElectorReport,
    MissingReplica,
    SentinelContact,
    removal_obstacle,
)

NOW_S = 100.0
HUNG = MissingReplica(silent_since_s=98.0, was_reachable=True)
DEAD = HUNG._replace(refuses_connections=True)
BACKUP = HUNG._replace(is_backup=True)
DETACHED = HUNG._replace(promoted_at_s=NOW_S - PROMOTED_S)
HIDDEN = MissingReplica(silent_since_s=99.0, is_disconnected=True)

CONFIRMS = ElectorReport(NOW_S, last_contact_s=99.0, epoch=5)
CUT_OFF = CONFIRMS._replace(last_contact_s=97.9)
FAILING_OVER = CONFIRMS._replace(is_failing_over=True)
SWITCHED = CONFIRMS._replace(names_other_primary=True, epoch=6)
OUTDATED = SWITCHED._replace(epoch=4)
COMPLETING = FAILING_OVER._replace(names_other_primary=True)
ONE_OF_THREE = CONFIRMS._replace(known_electors=3)
VOTED = CONFIRMS._replace(open_vote=6)
MAJORITY = [CONFIRMS, CONFIRMS]

LEAVES, UNCONFIRMED = None, "did not confirm"
CASES = {
    "healthy sentinels": (HUNG, [*MAJORITY, CONFIRMS], 1, LEAVES),
    "lost host": (HUNG, [*MAJORITY, None], 1, LEAVES),
    "silent majority": (HUNG, [CONFIRMS, None, None], 1, "s2, s3 could promote it"),
    "majority without contact": (HUNG, [CONFIRMS, CUT_OFF, CUT_OFF], 1, UNCONFIRMED),
    "old contact": (HUNG._replace(silent_since_s=10), [CONFIRMS._replace(last_contact_s=96)], 1, UNCONFIRMED),
    "one sentinel": (HUNG, [CONFIRMS], 1, LEAVES),
    "half of two": (HUNG, [CONFIRMS, None], 1, LEAVES),
    "half of four": (HUNG, [*MAJORITY, None, None], 1, LEAVES),
    "two of five": (HUNG, [*MAJORITY, None, None, None], 1, UNCONFIRMED),
    "one of three is listed": (HUNG, [ONE_OF_THREE], 1, LEAVES),
    "two of three are listed": (HUNG, [ONE_OF_THREE, None], 1, UNCONFIRMED),
    "plain URL": (HUNG, [], 1, LEAVES),
    "minimum 0": (HUNG, [None] * 3, 0, LEAVES),
    "priority 0": (BACKUP, [None] * 3, 1, LEAVES),
    "dead replica": (DEAD, [None] * 3, 1, LEAVES),
    "port that was always closed": (DEAD._replace(was_reachable=False), [None] * 3, 1, UNCONFIRMED),
    "forced failover": (HUNG, [*MAJORITY, FAILING_OVER], 1, "s3 reports a failover"),
    "failover with minimum 0": (HUNG, [None, None, FAILING_OVER], 0, "a failover"),
    "failover with a dead replica": (DEAD, [*MAJORITY, FAILING_OVER], 1, "a failover"),
    "objector went silent": (HUNG, [*MAJORITY, FAILING_OVER._replace(at_s=90)], 1, "a failover"),
    "objector is gone": (HUNG, [*MAJORITY, FAILING_OVER._replace(at_s=NOW_S - PROMOTED_S)], 1, LEAVES),
    "newer primary": (HUNG, [*MAJORITY, SWITCHED], 1, "s3 reports another primary"),
    "replaced in a cluster": (HUNG, [ElectorReport(NOW_S, names_other_primary=True)], 0, "another primary"),
    "outdated sentinel does not object": (HUNG, [*MAJORITY, OUTDATED], 1, LEAVES),
    "outdated sentinel does not confirm": (HUNG, [CONFIRMS, None, OUTDATED], 1, UNCONFIRMED),
    "outdated sentinel fails over": (HUNG, [*MAJORITY, OUTDATED._replace(is_failing_over=True)], 1, "a failover"),
    "failover to this primary": (HUNG, [*MAJORITY, COMPLETING], 1, LEAVES),
    "open election": (HUNG, [VOTED, CONFIRMS, None], 1, "begun an election, and s3 could promote it"),
    "open election, and all confirm": (HUNG, [VOTED, *MAJORITY], 1, LEAVES),
    "open election with minimum 0": (HUNG, [VOTED, CONFIRMS, None], 0, LEAVES),
    "open election with a dead replica": (DEAD, [VOTED, CONFIRMS, None], 1, LEAVES),
    "a failover has ended the election": (HUNG, [VOTED, CONFIRMS._replace(epoch=6), None], 1, LEAVES),
    "promoted": (HUNG._replace(promoted_at_s=90), MAJORITY, 0, "has become a primary"),
    "promoted behind one address": (DETACHED, [], 0, "replica-priority"),
    "the address never moved": (HUNG._replace(promoted_at_s=NOW_S - ADDRESS_MOVE_S), [], 0, LEAVES),
    "detached and stopped": (DETACHED._replace(refuses_connections=True), [], 0, LEAVES),
    "a node reaches a successor": (HUNG._replace(successor_seen_s=50), [], 0, "leads some nodes"),
    "a node has long reached a successor": (HUNG._replace(successor_seen_s=40), [], 0, LEAVES),
    "never reachable": (HIDDEN, [], 0, "cannot be asked"),
    "never reachable, and its port is closed": (HIDDEN._replace(refuses_connections=True), [], 0, "cannot be asked"),
    "never reachable, and gone for 2 s": (HIDDEN._replace(silent_since_s=98), [], 0, LEAVES),
    "never reachable, and only slow": (HIDDEN._replace(is_disconnected=False), [], 0, LEAVES),
    "reachable, and disconnected": (HIDDEN._replace(was_reachable=True), [], 0, LEAVES),
    "detached by hand": (DETACHED, MAJORITY, 1, LEAVES),
    "promoted long ago by a silent majority": (DETACHED, [CONFIRMS, None, None], 1, UNCONFIRMED),
}


@pytest.mark.parametrize(("replica", "reports", "minimum", "reason"), CASES.values(), ids=CASES)
def test_a_replica_leaves_the_in_sync_set_only_if_nobody_may_be_promoting_it(
    replica: MissingReplica, reports: list[ElectorReport | None], minimum: int, reason: str | None
) -> None:
    electors = {f"s{number}": report for number, report in enumerate(reports, 1)}
    obstacle = removal_obstacle(replica, electors, {}, minimum, NOW_S)
    if reason is LEAVES:
        assert obstacle is None
    else:
        assert reason in obstacle.reason
        assert obstacle.is_objection == (UNCONFIRMED not in obstacle.reason)


Sentinel = tuple[SentinelContact, ElectorReport | None]


def confirming(name: str, *, is_listed: bool = False) -> Sentinel:
    return SentinelContact(name, is_listed, NOW_S), ONE_OF_THREE._replace(id=name)


def silent(name: str, *, is_listed: bool = False, since_s: float = 96.0) -> Sentinel:
    return SentinelContact(name, is_listed, since_s), None


LISTED = confirming("a", is_listed=True)
GONE = [silent("x", since_s=80), silent("y", since_s=80)]
BALANCED_TO_ANOTHER = (SentinelContact("b", last_response_s=NOW_S), ONE_OF_THREE._replace(id="a"))
PARTIAL_URLS = {
    "most are cut off": (HUNG, [LISTED, silent("b"), silent("c")], False),
    "two addresses of one sentinel": (HUNG, [LISTED, confirming("a"), silent("b"), silent("c")], False),
    "balancer changes its choice": (HUNG, [BALANCED_TO_ANOTHER, confirming("a"), silent("b"), silent("c")], False),
    "the listed one is lost": (HUNG, [silent("a", is_listed=True), confirming("b"), confirming("c")], True),
    "one of two listed is lost": (HUNG, [LISTED, silent("b", is_listed=True), confirming("c")], True),
    "a learned one is lost": (HUNG, [LISTED, confirming("b"), silent("c"), *GONE], True),
    "the others died earlier": (HUNG, [LISTED, *GONE], True),
    "half of the live ones are lost": (HUNG, [LISTED, silent("b"), *GONE], True),
    "new leader in a long partition": (HUNG._replace(last_contact_s=81), [LISTED, *GONE], False),
    "dead replica": (DEAD, [LISTED, silent("b"), silent("c")], True),
}


@pytest.mark.parametrize(("replica", "sentinels", "leaves"), PARTIAL_URLS.values(), ids=PARTIAL_URLS)
def test_learned_sentinels_count_once_and_only_if_they_were_live(
    replica: MissingReplica, sentinels: list[Sentinel], leaves: bool
) -> None:
    contacts = {f"s{number}": contact for number, (contact, _) in enumerate(sentinels)}
    reports = {f"s{number}": report for number, (_, report) in enumerate(sentinels)}
    assert (removal_obstacle(replica, reports, contacts, 1, NOW_S) is None) == leaves


@pytest.mark.parametrize(
    ("reports", "promoted_for_s", "is_excused"),
    [
        ([], 5.9, False),
        ([], 6, True),
        (MAJORITY, 5.9, False),
        (MAJORITY, 6, True),
        ([*MAJORITY, FAILING_OVER], 6, False),
        ([CONFIRMS, None, None], 6, False),
    ],
)
def test_renewals_pass_a_promoted_replica_after_6_s_unless_electors_may_be_failing_over(
    reports, promoted_for_s, is_excused
):
    replica = HUNG._replace(promoted_at_s=NOW_S - promoted_for_s)
    electors = {f"s{number}": report for number, report in enumerate(reports)}
    assert removal_obstacle(replica, electors, {}, 1, NOW_S).excuses_renewals == is_excused
