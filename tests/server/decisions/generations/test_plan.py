"""The pure core as tables: what the leader has seen, what it sees now, and what it decides.

There are two primaries with one partition each. A scenario describes the first, and the second is in order.
"""

from itertools import product
from typing import NamedTuple

import pytest

from simpul_server.decisions.generations.core import plan
from simpul_server.decisions.generations.core.finding import Finding, Found
from simpul_server.decisions.generations.core.records import Records
from simpul_server.decisions.generations.core.verdict import Observation, compare_fences, judge, origin_of
from simpul_server.decisions.replicated.accepted import as_accepted
from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.decisions.replicated.state import Generation, State
from simpul_server.keys import Keys
from simpul_server.store.connection.incarnation import UNKNOWN, Incarnation

FIRST, SECOND = Keys("test").partitions[:2]
CURRENT = 5
OLD_LEASES_MS = 30_000
LOSS, JUMP = "Redis at r was emptied", "clock jump: the clock of Redis at r went ahead by 9.0 s"

IN_ORDER = Finding(Found.OPEN, CURRENT)
CLOSED = Finding(Found.CLOSED, CURRENT)
OTHER_SCRIPTS = Finding(Found.OTHER_SCRIPTS, CURRENT)
MISSING = Finding(Found.MISSING)
PREVIOUS = Finding(Found.OLDER, CURRENT - 1)
ANCIENT = Finding(Found.OLDER, 1)
NEWER = Finding(Found.NEWER, CURRENT + 3)
ADOPTED = Finding(Found.OTHER_CLUSTER, CURRENT + 3, "theirs")
FINDINGS = (IN_ORDER, CLOSED, OTHER_SCRIPTS, MISSING, PREVIOUS, ANCIENT, NEWER, ADOPTED)


def process(run_id, replication_id="new data", follows="data"):
    return Incarnation(run_id, replication_id, follows, "master", "redis 8", loading=False)


ACCEPTED = process("accepted", "data", follows="")
COMPLETE, EXCUSED, JOINING, RESTARTED = map(process, ("complete", "excused", "joining", "restarted"))
COMPLETE_WITH_OTHER_DATA = process("complete", follows="other data")
COMPLETE_BEHIND_PROXY = process("complete", UNKNOWN)
PROCESSES = (ACCEPTED, COMPLETE, EXCUSED, JOINING, RESTARTED, COMPLETE_WITH_OTHER_DATA, COMPLETE_BEHIND_PROXY)
REPLICAS = (
    Replica("r1", "complete", is_complete=True),
    Replica("r2", "", is_excused=True, excused_run_id="excused"),
    Replica("r3", "joining"),
)


# What this leader has done in the first partition before the pass


def unreached(records):
    """It began the current generation while the primary was unreachable."""
    records.on_generation(inspected=(), to_restore=())


def refused(records):
    """It found the previous fence and began the current generation, but Redis refused the new fence."""
    records.on_findings({FIRST: Finding(Found.OPEN, CURRENT - 1)}, ())
    records.on_generation(inspected={FIRST}, to_restore=())


def reply_lost(records):
    unreached(records)
    records.on_install_reply_lost(FIRST)


def installed(records):
    refused(records)
    records.on_installed(FIRST, CURRENT)


def removed(records):
    """It removed the fence, because the hourly limit delayed the next generation."""
    installed(records)
    records.on_removing_fences({FIRST})


def new_term(records):
    refused(records)
    records.on_new_term()


class Seen(NamedTuple):
    process: Incarnation = ACCEPTED
    finding: Finding = IN_ORDER
    before: object = installed
    current_why: str = LOSS
    jump_ms: int | None = None
    has_token_rollback: bool = False
    is_unchanged: bool = False
    may_be_unreached: bool = False
    may_be_added: bool = False
    was_restarted_cleanly: bool = False


class Decided(NamedTuple):
    generation: int
    report: str
    """What the status says about a loss: "none", "maybe" or "lost"."""
    fence: str
    """What the first partition gets: "unchanged", "open", "closed", or "quarantined", which is closed too."""
    second_fence: str


UNTROUBLED = Seen()


def decide(first, second=UNTROUBLED):
    accepted = (as_accepted(ACCEPTED),)
    state = State(adopted={"theirs": 0}, in_sync=(InSync("accepted", "data", REPLICAS, 0),))
    state.generations = [
        Generation(CURRENT - 1, LOSS, 0, accepted),
        Generation(CURRENT, first.current_why, 0, accepted),
    ]
    records = Records((FIRST, SECOND))
    first.before(records)
    records.on_check_began()
    verdicts = [verdict_of(FIRST, first, state, records), verdict_of(SECOND, second, state, records)]
    report = "none"
    if new := plan.next_generation(state, records, verdicts):
        state.generations.append(Generation(new.number, new.cause.text, 0, accepted))
        records.on_generation(records.partitions, new.to_restore)
        if not new.is_intact:
            report = "lost" if new.is_loss_certain else "maybe"
    return Decided(state.generation, report, fence_of(records[FIRST], state), fence_of(records[SECOND], state))


def verdict_of(partition, seen, state, records):
    records.on_findings({partition: seen.finding}, state.adopted)
    observation = Observation(
        "r",
        (partition,),
        origin_of(
            seen.process, state, may_be_added=seen.may_be_added, was_restarted_cleanly=seen.was_restarted_cleanly
        ),
        compare_fences({partition: seen.finding}, records, state.generation),
        unchanged={partition} if seen.is_unchanged else (),
        may_be_unreached=seen.may_be_unreached,
        has_token_rollback=seen.has_token_rollback,
        clock_jump_ms=seen.jump_ms,
    )
    return judge(observation)


def fence_of(record, state):
    if not record.is_outdated:
        return "unchanged"
    fence = plan.next_fence(state, record, OLD_LEASES_MS)
    names = {(False, 0): "open", (True, 0): "closed", (True, OLD_LEASES_MS): "quarantined"}
    return names[fence.is_closed, fence.quarantine_ms]


SCENARIOS = {
    # name: (what the leader sees, the generation after the pass, the reported loss, the fence)
    "nothing happened": (Seen(), 5, "none", "unchanged"),
    "other scripts are active": (Seen(finding=OTHER_SCRIPTS), 5, "none", "open"),
    "restoration was interrupted": (Seen(finding=CLOSED, before=new_term), 5, "none", "unchanged"),
    # Losses
    "flush": (Seen(finding=MISSING), 6, "lost", "quarantined"),
    "older fence": (Seen(finding=PREVIOUS), 6, "lost", "quarantined"),
    "older token counter": (Seen(has_token_rollback=True), 6, "lost", "quarantined"),
    "undecided generation": (Seen(finding=NEWER), 9, "lost", "quarantined"),
    "adopted data": (Seen(finding=ADOPTED), 1_009, "lost", "quarantined"),
    # Other processes
    "restart": (Seen(RESTARTED), 6, "maybe", "quarantined"),
    "clean restart": (Seen(RESTARTED, was_restarted_cleanly=True), 6, "none", "quarantined"),
    "added primary": (Seen(RESTARTED, may_be_added=True), 6, "none", "quarantined"),
    "added primary that hides an id": (Seen(process("added", UNKNOWN), may_be_added=True), 6, "maybe", "quarantined"),
    "complete replica": (Seen(COMPLETE), 6, "none", "open"),
    "complete replica during a restoration": (Seen(COMPLETE, CLOSED), 6, "none", "quarantined"),
    "complete replica that was flushed": (Seen(COMPLETE, MISSING), 6, "lost", "quarantined"),
    "complete replica that followed another server": (Seen(COMPLETE_WITH_OTHER_DATA), 6, "maybe", "quarantined"),
    "complete replica that hides an id": (Seen(COMPLETE_BEHIND_PROXY), 6, "maybe", "quarantined"),
    "excused replica": (Seen(EXCUSED), 6, "none", "quarantined"),
    "replica that had not caught up": (Seen(JOINING), 6, "maybe", "quarantined"),
    # Clocks
    "jump": (Seen(jump_ms=9_000), 6, "none", "closed"),
    "jump that was set back": (Seen(jump_ms=0), 6, "none", "closed"),
    "jump and flush": (Seen(finding=MISSING, jump_ms=9_000), 6, "lost", "quarantined"),
    "jump and restart": (Seen(RESTARTED, jump_ms=9_000), 6, "maybe", "quarantined"),
    "complete replica whose clock is ahead": (Seen(COMPLETE, jump_ms=9_000), 6, "none", "closed"),
    "excused replica whose clock is ahead": (Seen(EXCUSED, jump_ms=9_000), 6, "none", "quarantined"),
    "unreached during a jump": (Seen(ACCEPTED, PREVIOUS, unreached, JUMP), 5, "none", "closed"),
    "unreached during a jump, and empty": (Seen(ACCEPTED, MISSING, unreached, JUMP), 5, "none", "quarantined"),
    "unreached during a jump, and restarted": (Seen(RESTARTED, PREVIOUS, unreached, JUMP), 6, "maybe", "quarantined"),
    # Interrupted installations
    "unreached": (Seen(ACCEPTED, PREVIOUS, unreached), 5, "none", "quarantined"),
    "unreached, and empty": (Seen(ACCEPTED, MISSING, unreached), 5, "none", "quarantined"),
    "unreached, with an undecided generation": (Seen(ACCEPTED, NEWER, unreached), 9, "lost", "quarantined"),
    "fence refused": (Seen(ACCEPTED, PREVIOUS, refused), 5, "none", "quarantined"),
    "fence refused, then flushed": (Seen(ACCEPTED, MISSING, refused), 6, "lost", "quarantined"),
    "reply lost, fence is there": (Seen(ACCEPTED, IN_ORDER, reply_lost), 5, "none", "unchanged"),
    "reply lost, previous fence is there": (Seen(ACCEPTED, PREVIOUS, reply_lost), 5, "none", "quarantined"),
    "reply lost, and empty": (Seen(ACCEPTED, MISSING, reply_lost), 6, "lost", "quarantined"),
    "new term, as recorded": (Seen(ACCEPTED, PREVIOUS, new_term, is_unchanged=True), 6, "none", "quarantined"),
    "new term, not as recorded": (Seen(ACCEPTED, PREVIOUS, new_term), 6, "lost", "quarantined"),
    "new term, never reached": (Seen(ACCEPTED, PREVIOUS, new_term, may_be_unreached=True), 6, "maybe", "quarantined"),
    "new term, and empty": (Seen(ACCEPTED, MISSING, new_term, may_be_unreached=True), 6, "lost", "quarantined"),
    "removed by this leader": (Seen(RESTARTED, MISSING, removed, is_unchanged=True), 6, "maybe", "quarantined"),
    "removed by another leader": (Seen(RESTARTED, MISSING, new_term, is_unchanged=True), 6, "maybe", "quarantined"),
    "record outlived the installation": (Seen(finding=PREVIOUS, is_unchanged=True), 6, "lost", "quarantined"),
}


@pytest.mark.parametrize(("seen", "generation", "report", "fence"), SCENARIOS.values(), ids=SCENARIOS)
def test_scenario_gets_its_generation_report_and_fence(seen, generation, report, fence):
    second_fence = "unchanged" if generation == CURRENT else "open"
    assert decide(seen) == Decided(generation, report, fence, second_fence)


def test_clock_jump_does_not_spare_another_primary_its_quarantine():
    assert decide(Seen(jump_ms=9_000), Seen(RESTARTED)) == Decided(6, "maybe", "quarantined", "quarantined")


def test_certain_loss_is_reported_although_another_primary_was_only_restarted():
    assert decide(Seen(finding=MISSING), Seen(RESTARTED)) == Decided(6, "lost", "quarantined", "quarantined")


@pytest.mark.parametrize("before", [unreached, refused, reply_lost, installed, new_term])
def test_no_combination_of_observations_repeats_a_token_or_opens_a_partition_without_its_holds(before):
    flags = [(False, True)] * 5
    for values in product(PROCESSES, FINDINGS, [before], (LOSS, JUMP), (None, 9_000), *flags):
        seen = Seen(*values)
        decided = decide(seen)
        may_lack_writes = seen.process not in (ACCEPTED, COMPLETE) or seen.has_token_rollback
        may_have_served = before in (installed, new_term)
        if seen.process != ACCEPTED or seen.has_token_rollback or (may_have_served and seen.finding.suggests_loss):
            assert decided.generation > max(CURRENT, seen.finding.generation), seen
        if may_lack_writes or seen.finding in (MISSING, ANCIENT, NEWER, ADOPTED):
            assert decided.fence == "quarantined", seen
        if seen.jump_ms or seen.finding == PREVIOUS:
            assert decided.fence in ("closed", "quarantined"), seen
        if seen.finding == CLOSED:
            assert decided.fence != "open", seen
        assert decided.second_fence in ("unchanged", "open"), seen
