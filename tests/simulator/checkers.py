"""The checkers of a simulated run: those of tests/chaos, and a few that only the simulator's clients need.

The promises that they check are listed in docs/reference/answers.md.
"""

from collections.abc import Sequence
from typing import Any

from tests.chaos.checkers import violations
from tests.chaos.checkers.cache import no_own_write_is_missed
from tests.chaos.checkers.excuses import before_first
from tests.chaos.checkers.holds import LOST_CODES, OPERATIONS, holds, no_two_holders
from tests.chaos.checkers.lease import lease_end_ms
from tests.chaos.history import NEMESIS, Event, Violation, by_target, conflict, lease_ending_jumps, losses, select
from tests.simulator.clients.key_slots import only_running_jobs_hold_key_slots
from tests.simulator.cluster import NODES
from tests.simulator.faults import (
    UNNOTICED_S,
    a_lagging_replica_in_sync_takes_over,
    a_replica_takes_over,
    redis_goes_back_in_time,
    redis_restarts,
    redis_restarts_above_maxmemory,
)
from tests.simulator.operator_changes import REMOVING_FAULTS
from tests.simulator.recovery import DEADLOCK, QUARANTINE, RECOVERY_S_MAX
from tests.simulator.system.node import RESTART

NEAR_STALE_MS = 1_000
PROBES_MS = 1_000
"""Three status probes count as consecutive only if they fit into this time."""
SLACK = 1.05
"""The factor by which Redis may keep a lease longer than was reported to its holder."""
ROUNDED_MS = 3
"""The time by which a node's record of a lease may fall short, because several steps round it down."""
ANNOUNCEMENTS_MS = 60_000, 600_000, 3_600_000, 86_400_000
"""A node announces the first of these that covers its longest lease."""
SILENT_GRANTS_MS = 10_000
"""How long a silent node may still grant locks, by default."""
_REPLACING_FAULTS = {
    fault.__name__
    for fault in (
        redis_restarts,
        redis_restarts_above_maxmemory,
        a_replica_takes_over,
        a_lagging_replica_in_sync_takes_over,
    )
}
"""These faults replace the process of Redis. They lose no data, but the nodes may be unable to prove that."""
INTERRUPTED_JUMP = "a jump whose leader failed"


def check_history(history: Sequence[Event]) -> list[Violation]:
    about_data = [
        *violations(history),
        *lost_leases_keep_others_out(history),
        *every_job_is_done(history),
        *only_running_jobs_hold_key_slots(history),
        *deadlock_victims_hold_a_lock(history),
        *lost_locks_have_a_reason(history),
        *invalidated_results_stay_gone(history),
        *no_own_write_is_missed(history),
        *each_put_is_stored_once(history),
        *cache_versions_rise(history),
    ]
    return [
        *(one for one in about_data if not _may_go_unnoticed(one, history)),
        *every_node_recovers(history),
        *lasting_quarantines_have_a_reason(history),
        *deadlocks_are_ended(history),
        *status_matches_refusals(history),
    ]


def _may_go_unnoticed(found: Violation, history: Sequence[Event]) -> bool:
    """Return whether a rollback of Redis excuses the violation.

    See docs/failures.md#data-that-goes-back-in-time.
    """
    rollbacks = [fault for fault in select(history, NEMESIS) if fault.target == redis_goes_back_in_time.__name__]
    return bool(found.events) and any(_is_excused_by(fault.completed_ms, found, history) for fault in rollbacks)


def _is_excused_by(rollback_ms: float, found: Violation, history: Sequence[Event]) -> bool:
    first, ended_ms = found.events[0], max(event.completed_ms for event in found.events)
    unnoticed_ms = 1_000 * UNNOTICED_S
    if ended_ms <= rollback_ms:
        return False
    ended_before_discovery = ended_ms < rollback_ms + unnoticed_ms
    if first.asked_ms > rollback_ms:
        return ended_before_discovery
    if found.rule == "versions rise" and ended_before_discovery:
        return True  # an acquire compares the counter with the node's highest token, but a put has no such check
    kills = [one for one in select(history, RESTART) if one.values.get("was_killed")]
    was_in_last_second = first.completed_ms > rollback_ms - unnoticed_ms
    all_nodes_forgot = len(_restarted(kills, first.completed_ms, ended_ms)) == NODES
    # A node that restarts may not have reported its last tokens to the others.
    granting_node_restarted = first.node in _restarted(history, first.completed_ms, rollback_ms)
    return was_in_last_second or all_nodes_forgot or (granting_node_restarted and ended_before_discovery)


def _restarted(history: Sequence[Event], since_ms: float, until_ms: float) -> set[str]:
    return {one.target for one in select(history, RESTART) if since_ms < one.completed_ms < until_ms}


def lost_leases_keep_others_out(history: Sequence[Event]) -> list[Violation]:
    """Check that a lease keeps other clients out until it ends, even after its holder got `lock_lost`."""
    without_refusals = [event for event in history if event.outcome != "refused" or event.code not in LOST_CODES]
    found = no_two_holders(without_refusals) if len(without_refusals) < len(history) else []
    return before_first(lease_ending_jumps(history), found)


def every_job_is_done(history: Sequence[Event]) -> list[Violation]:
    """Check that each published job has exactly one result.

    A worker acknowledges a job and publishes its result in one atomic group. The check of second results ends at the
    first data loss. A run with a loss does not wait for its jobs, so any result may be missing.
    """
    lost = losses(history)
    results: dict[tuple[str, Any], dict[str, Event]] = {}
    for event in select(history, "job_done"):
        results.setdefault((event.target, event.values["data"]), {})[event.values["result"]] = event
    found = [
        conflict("job not done", f"{event.target}: {event.values['data']} was published and never done", event)
        for event in select(history, "job_sent", outcome="ok")
        if not lost and (event.target, event.values["data"]) not in results
    ]
    for (target, data), by_id in results.items():
        if len(by_id) > 1:
            found.append(conflict("job done twice", f"{target}: {data} has {len(by_id)} results", *by_id.values()))
    return before_first(lost, found)


def deadlock_victims_hold_a_lock(history: Sequence[Event]) -> list[Violation]:
    """Check that a deadlock victim may hold another lock, or asked for several locks at once."""
    acquires = select(history, "acquire")
    found = []
    for event in acquires:
        if event.code != "lock_deadlock":
            continue
        own = [one for one in acquires if one.client == event.client and one is not event]
        asks_for_several = any(one.invoked_ms == event.invoked_ms for one in own)
        others = {one.target for one in own if one.invoked_ms < event.invoked_ms and one.outcome != "refused"}
        if not asks_for_several and not any(_may_hold(history, event, target) for target in others):
            says = f"{event.client} held nothing when it was refused {event.target}"
            found.append(conflict("innocent victim", says, event))
    return before_first([*losses(history), *lease_ending_jumps(history)], found)


def _may_hold(history: Sequence[Event], victim: Event, target: str) -> bool:
    """Return whether the victim may have held `target` when it sent the refused acquire."""
    before = [
        event
        for event in select(history, "acquire", "renew", "upgrade", "downgrade", "release")
        if event.client == victim.client and event.target == target and event.invoked_ms < victim.invoked_ms
    ]
    last = before[-1]
    if last.operation == "release" and last.outcome == "ok":
        return False
    longest_ms = max(event.completed_ms + float(event.values.get("ttl_ms", 0)) for event in before)
    return longest_ms * SLACK > victim.invoked_ms or any(event.outcome == "unknown" for event in before)


def deadlocks_are_ended(history: Sequence[Event]) -> list[Violation]:
    """Check that one of the deadlocks that were planted after the last fault was ended."""
    planted = select(history, DEADLOCK)
    if not planted or any(event.outcome == "ok" for event in planted):
        return []
    return [conflict("deadlock lasts", f"none of {len(planted)} deadlocks was ended", planted[0], planted[-1])]


def lost_locks_have_a_reason(history: Sequence[Event]) -> list[Violation]:
    """Check that a renewal is not refused with `lock_lost` while the lease runs and the holder has sent no release.

    The check ends at the first data loss, and skips locks that are force-released or upgraded. A node that restarts
    or leaves forgets its leases, which then cannot be proved in a quarantine.
    """
    removals = [fault for fault in select(history, NEMESIS) if fault.target in REMOVING_FAULTS]
    found, restarts = [], select(history, RESTART)
    for resource, events in by_target(select(history, *OPERATIONS)).items():
        if select(events, "force_release", "upgrade"):
            continue
        refusals = {(one.client, one.completed_ms): one for one in events if one.code == "lock_lost"}
        for hold in holds(events):
            since, refusal = hold.since, refusals.get((hold.client, hold.end_ms))
            if refusal is None or any(since.asked_ms <= one.completed_ms <= hold.end_ms for one in restarts):
                continue
            if (hold.end_ms - since.invoked_ms) * SLACK + ROUNDED_MS < lease_end_ms(since) - since.invoked_ms:
                says = f"{resource}: {hold.client} was notified that it lost a lock whose lease ran"
                found.append(conflict("lost without a reason", says, since, refusal))
    return before_first([*losses(history), *lease_ending_jumps(history), *removals], found)


def every_node_recovers(history: Sequence[Event]) -> list[Violation]:
    """Check that each node serves every kind of request soon after the last fault."""
    return [
        conflict("does not serve again", f"{event.target} was not answered within {RECOVERY_S_MAX:g} s", event)
        for event in select(history, "serves")
        if event.outcome != "ok" or event.completed_ms - event.values["since_ms"] > 1_000 * RECOVERY_S_MAX
    ]


def lasting_quarantines_have_a_reason(history: Sequence[Event]) -> list[Violation]:
    """Check that a quarantine follows a possible data loss, and ends with the last lease of a missing node.

    See docs/failures.md#what-a-silent-node-costs.
    """
    causes = {*_REPLACING_FAULTS, INTERRUPTED_JUMP}
    has_cause = bool(losses(history)) or any(fault.target in causes for fault in select(history, NEMESIS))
    found = []
    for event in select(history, QUARANTINE):
        announced_ms = min(length for length in ANNOUNCEMENTS_MS if length >= event.values["lease_ms"])
        if not has_cause:
            found.append(conflict("needless quarantine", "Redis has neither lost data nor been replaced", event))
        elif event.values["left_ms"] > (announced_ms + SILENT_GRANTS_MS) * SLACK:
            found.append(conflict("quarantine too long", f"no node had to announce over {announced_ms} ms", event))
    return found


def status_matches_refusals(history: Sequence[Event]) -> list[Violation]:
    """Check that a node does not keep reporting itself healthy for requests that it keeps refusing."""
    found = []
    for target, probes in by_target(select(history, "status")).items():
        for three in zip(probes, probes[1:], probes[2:], strict=False):
            page = next(iter(set.intersection(*({*probe.values["fine"]} for probe in three))), None)
            took_ms = three[-1].completed_ms - three[0].invoked_ms
            if page and took_ms < PROBES_MS and len({probe.values["code"] for probe in three}) == 1:
                says = f"{page} says that {target} are granted, and they are refused with {three[0].values['code']}"
                found.append(conflict("status too good", says, *three))
    return found


def invalidated_results_stay_gone(history: Sequence[Event]) -> list[Violation]:
    """Check that a cached function returns no result stored before its tag was invalidated.

    A near cache may lag by NEAR_STALE_MS. The check ends at the first data loss.
    """
    calls, origins, found = select(history, "cached"), dict[str, Event](), []
    for event in calls:
        if event.values["is_new"]:
            origins[event.values["value"]] = event
    for invalidation in select(history, "forget"):
        for event in calls:
            origin = origins.get(event.values["value"])
            is_old = origin is not None and origin.completed_ms < invalidation.invoked_ms
            if origin is not None and is_old and event.invoked_ms > invalidation.completed_ms + NEAR_STALE_MS:
                says = f"{event.values['value']} was returned though it had been invalidated"
                found.append(conflict("result outlives its tag", says, origin, invalidation, event))
    return before_first(losses(history), found)


def _with_versions(history: Sequence[Event], *operations: str) -> list[Event]:
    return [event for event in select(history, *operations, outcome="ok") if event.values.get("version")]


def _overlaps_any(faults: Sequence[Event], since_ms: float, until_ms: float) -> bool:
    return any(fault.invoked_ms <= until_ms and fault.completed_ms >= since_ms for fault in faults)


def each_put_is_stored_once(history: Sequence[Event]) -> list[Violation]:
    """Check that responses and reads show each value with only one version. A put that is stored again can overwrite
    a newer value.

    A retry is rightly stored again if Redis has lost its request id. A read does not wait for the replicas, so it can
    show a first attempt that a lagging replica lacks.
    """
    lagging = a_lagging_replica_in_sync_takes_over.__name__
    forgetting = [
        fault
        for fault in select(history, NEMESIS)
        if fault.values.get("loses") or fault.values.get("clock_steps") or fault.target == lagging
    ]
    puts = {put.values["value"]: put for put in select(history, "put") if "value" in put.values}
    first_seen: dict[str, Event] = {}
    found = []
    for event in _with_versions(history, "put", "get"):
        put = puts.get(event.values.get("value"))
        if put is None:
            continue
        first = first_seen.setdefault(put.values["value"], event)
        versions, until_ms = (
            (first.values["version"], event.values["version"]),
            max(first.completed_ms, event.completed_ms),
        )
        if versions[0] != versions[1] and not _overlaps_any(forgetting, put.invoked_ms, until_ms):
            says = f"{put.target}: {put.values['value']} has the versions {versions[0]} and {versions[1]}"
            found.append(conflict("put stored twice", says, first, event))
    return found


def cache_versions_rise(history: Sequence[Event]) -> list[Violation]:
    """Check that a put gets a higher version than every put of its key that was acknowledged before it began."""
    found = []
    for key, puts in by_target(_with_versions(history, "put")).items():
        for put in puts:
            earlier = (other for other in puts if other.completed_ms < put.asked_ms)
            highest = max(earlier, key=lambda other: other.values["version"], default=None)
            if highest is not None and highest.values["version"] >= put.values["version"]:
                says = f"{key} got version {put.values['version']} after {highest.values['version']}"
                found.append(conflict("versions rise", says, highest, put))
    return found
