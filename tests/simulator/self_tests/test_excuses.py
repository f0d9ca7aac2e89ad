"""Each excuse of the simulator's own checkers still flags a violation that is planted beside it."""

import pytest

from tests.chaos.excuse_cases import Case, later
from tests.chaos.histories import event, loss
from tests.chaos.history import NEMESIS, Event
from tests.simulator import checkers, trace
from tests.simulator.clients.key_slots import SLOTS_MAX, only_running_jobs_hold_key_slots
from tests.simulator.faults import a_lagging_replica_in_sync_takes_over, redis_goes_back_in_time, redis_restarts
from tests.simulator.leaks import find_leaks
from tests.simulator.operator_changes import REMOVING_FAULTS
from tests.simulator.recovery import QUARANTINE
from tests.simulator.run import was_jump_interrupted, was_jump_unprotected
from tests.simulator.system.node import RESTART, STARTS_AGAIN
from tests.simulator.timed import TimedCluster, on_virtual_time


def fault(name: str, **values: object) -> list[Event]:
    return [event("", NEMESIS, name, (22, 25), **values)]


def restart(node: str, at_ms: float, **values: object) -> Event:
    return event(node, RESTART, node, (at_ms, at_ms), **values)


def lost_lock(name: str) -> list[Event]:
    return [
        event("holder", "acquire", name, (0, 10), token=1, ttl_ms=1_000),
        event("holder", "renew", name, (500, 510), "refused", code="lock_lost", token=1),
    ]


def rival_of_lost_lock(name: str) -> list[Event]:
    return [*lost_lock(name), event("rival", "acquire", name, (600, 610), token=2, ttl_ms=1_000)]


def two_results(name: str) -> list[Event]:
    return [event("worker", "job_done", "jobs", (at, at + 1), data=name, result=at) for at in (5, 30)]


def victim(name: str) -> list[Event]:
    return [event(name, "acquire", "wanted", (100, 200), "refused", code="lock_deadlock")]


def invalidated_result(name: str) -> list[Event]:
    return [
        event("program", "cached", "prices", (0, 10), value=name, is_new=True),
        event("program", "forget", "prices", (11, 12)),
        event("program", "cached", "prices", (2_000, 2_001), value=name, is_new=False),
    ]


def blocked_key(name: str, inflight: int = 0) -> list[Event]:
    return [event(name, "slots_counts", "jobs", (30, 31), ready=0, inflight=inflight, waiting=1)]


def two_versions(name: str) -> list[Event]:
    return [
        event("writer", "put", name, (10, 50), value=name, version=3),
        event("reader", "get", name, (20, 21), value=name, version=1),
    ]


def same_token(name: str, *times_ms: float, node: str = "n1") -> list[Event]:
    return [event("holder", "acquire", name, (at, at + 1), node=node, token=7, ttl_ms=10) for at in times_ms]


def same_version(name: str, *times_ms: float) -> list[Event]:
    return [event("writer", "put", name, (at, at + 1), version=7) for at in times_ms]


def quarantine(left_ms: int, lease_ms: int = 3_000) -> list[Event]:
    """The crash alone does not explain it."""
    probe = event("alive", QUARANTINE, "n1", (900, 900), left_ms=left_ms, lease_ms=lease_ms)
    return [*fault("node_crashes", generations=1), probe]


FAULTS = {
    "loss": [loss((22, 25))],
    "jump": fault("jump", clock_steps="forwards", ends_leases=True),
    "removed node": fault(min(REMOVING_FAULTS)),
    "restart": [restart("n1", 22)],
    "lagging replica": fault(a_lagging_replica_in_sync_takes_over.__name__),
}
# These faults excuse nothing that had ended before them.
_ENDED_BY_FAULTS = [
    (checkers.lost_leases_keep_others_out, rival_of_lost_lock, ["jump"]),
    (checkers.every_job_is_done, two_results, ["loss"]),
    (checkers.deadlock_victims_hold_a_lock, victim, ["loss", "jump"]),
    (checkers.lost_locks_have_a_reason, lost_lock, ["loss", "jump", "removed node"]),
    (checkers.invalidated_results_stay_gone, invalidated_result, ["loss"]),
    (only_running_jobs_hold_key_slots, blocked_key, ["loss"]),
]
# These also excuse nothing that begins after them.
_INTERRUPTED_BY_FAULTS = [
    (checkers.lost_locks_have_a_reason, lost_lock, ["restart"]),
    (checkers.each_put_is_stored_once, two_versions, ["loss", "jump", "lagging replica"]),
]
CASES = {}
for checker, broken, causes in _ENDED_BY_FAULTS + _INTERRUPTED_BY_FAULTS:
    for cause in causes:
        excuse, excused = later(FAULTS[cause], 10_000), later(broken("a"), 10_000)
        CASES[f"{checker.__name__}, before a {cause}"] = Case(checker, excuse, excused, broken("b"))
for checker, broken, causes in _INTERRUPTED_BY_FAULTS:
    for cause in causes:
        planted = later(broken("b"), 10_000)
        CASES[f"{checker.__name__}, after a {cause}"] = Case(checker, FAULTS[cause], broken("a"), planted)

for operation in ("force_release", "upgrade"):
    excuse = [event("other", operation, "a", (22, 25), owner="other", token=2)]
    CASES[f"lost lock, {operation}"] = Case(checkers.lost_locks_have_a_reason, excuse, lost_lock("a"), lost_lock("b"))

_OTHER_ACQUIRES = {
    "held lock": event("a", "acquire", "other", (0, 10), ttl_ms=300),
    "acquire without a response": event("a", "acquire", "other", (0, 10), "unknown"),
    "several locks": event("a", "acquire", "other", (100, 200), "refused"),
}
for cause, request in _OTHER_ACQUIRES.items():
    CASES[f"victim, {cause}"] = Case(checkers.deadlock_victims_hold_a_lock, [request], victim("a"), victim("b"))

ROLLBACK = event("", NEMESIS, redis_goes_back_in_time.__name__, (100, 3_000), loses=True, generations=1)
KILLS = [restart(node, 500, was_killed=True) for node in ("n1", "n2", "n3")]
CASES |= {
    "lasting quarantine, loss": Case(checkers.check_history, FAULTS["loss"], quarantine(71_400), quarantine(80_000)),
    "lasting quarantine, long lease and a restart of Redis": Case(
        checkers.check_history,
        fault(redis_restarts.__name__),
        quarantine(622_200, lease_ms=600_000),
        quarantine(700_000, lease_ms=600_000),
    ),
    "lasting quarantine, interrupted jump": Case(
        checkers.check_history, fault(checkers.INTERRUPTED_JUMP), quarantine(71_400), quarantine(80_000)
    ),
    "job not done, loss": Case(
        checkers.every_job_is_done,
        later(FAULTS["loss"], 100),
        [event("program", "job_sent", "jobs", (0, 1), data="a")],
        two_results("b"),
    ),
    "too many of a key, loss": Case(
        only_running_jobs_hold_key_slots, FAULTS["loss"], blocked_key("a"), blocked_key("b", SLOTS_MAX + 1)
    ),
    "rollback of the last second": Case(
        checkers.check_history, [ROLLBACK], same_token("a", 2_200, 9_000), same_token("b", 1_900, 9_000)
    ),
    "rollback before its discovery": Case(
        checkers.check_history, [ROLLBACK], same_token("a", 3_200, 3_500), same_token("b", 3_200, 4_100)
    ),
    "rollback of versions": Case(
        checkers.check_history, [ROLLBACK], same_version("a", 500, 3_500), same_token("b", 500, 3_500)
    ),
    "rollback after kills of all nodes": Case(
        checkers.check_history, [ROLLBACK, *KILLS], same_token("a", 200, 9_000), same_token("b", 600, 9_000)
    ),
    "rollback after a restart of the granting node": Case(
        checkers.check_history,
        [ROLLBACK, restart("n1", 500)],
        same_token("a", 200, 3_500),
        same_token("b", 200, 3_500, node="n2"),
    ),
}


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_excuse_does_not_hide_a_planted_violation(case: Case) -> None:
    case.check()


NEW_PROCESS = trace.Event(0, "fault", "n1", STARTS_AGAIN)
ELECTION = trace.Event(0, "log", "n1", "n1 became leader of term 2")
RESTORATION = trace.Event(0, "log", "n1", "clock jump: the clock of Redis went ahead by 5.0 s")
MISSING_NODE = trace.Event(0, "log", "n1", "the holds of n2 could not be restored")
JUMPS = {
    "complete restoration": ([RESTORATION, MISSING_NODE], [RESTORATION]),
    "new leader restores the holds": ([NEW_PROCESS, ELECTION], [NEW_PROCESS, ELECTION, RESTORATION]),
    "restart of a follower": ([NEW_PROCESS, ELECTION], [NEW_PROCESS._replace(who="n2"), ELECTION]),
    "restart of a former leader": ([ELECTION, NEW_PROCESS, ELECTION], [ELECTION, NEW_PROCESS]),
}


@pytest.mark.parametrize(("excused", "planted"), JUMPS.values(), ids=JUMPS)
def test_jump_excuses_a_lost_lock_only_with_a_missing_node_or_a_new_process_as_leader(
    excused: list[trace.Event], planted: list[trace.Event]
) -> None:
    def is_reported(events: list[trace.Event]) -> bool:
        recorded = trace.Trace()
        recorded.events = events
        jump = fault("jump", clock_steps="forwards", ends_leases=was_jump_unprotected(recorded))
        return bool(checkers.lost_locks_have_a_reason([*jump, *lost_lock("a")]))

    assert not is_reported(excused)
    assert is_reported(planted)


@pytest.mark.slow
@pytest.mark.parametrize("is_interrupted", [True, False])
@on_virtual_time
def test_jump_excuses_a_quarantine_only_if_its_leader_fails_before_the_fence(
    cluster: TimedCluster, is_interrupted: bool
) -> None:
    simulated = cluster._cluster
    leader, *_ = cluster.leader_and_followers()
    cluster.pass_time(2)
    machine = leader.node.context.member.machine
    generation = machine.state.generation
    simulated.redis.machine.clocks.set_wall(30)
    simulated.run_until(lambda: machine.state.generation > generation, "the generation of the jump")
    if not is_interrupted:
        cluster.pass_time(2)
    for node in simulated.nodes:
        node.crash()
    for node in simulated.nodes:
        node.restart()
    cluster.pass_time(10)

    response = leader.post("/lock/acquire", {"resource": "r", "owner": "alice", "timeout": 0})
    assert response.json.get("code") == ("lock_quarantine" if is_interrupted else None)
    assert was_jump_interrupted(simulated.world.trace) == is_interrupted


@pytest.mark.slow
@on_virtual_time
def test_loss_long_lease_or_restart_excuses_only_leaked_keys_that_expire(cluster: TimedCluster) -> None:
    simulated = cluster._cluster
    for key in ("readers:expiring", "readers:permanent", "waiters:expiring", "waiters:permanent", "shared:expiring"):
        simulated.redis.valkey.command(f"ZADD simpul:simpul:{{p00}}:{key} 1 member")
        if key.endswith("expiring"):
            simulated.redis.valkey.command(f"EXPIRE simpul:simpul:{{p00}}:{key} 3600")

    def leaked(*, lossless: bool = True, lease_ms: int = 1_000) -> set[str]:
        found = simulated.run(find_leaks(simulated, [], lossless=lossless, lease_ms=lease_ms))
        return {leak.says.removeprefix("Redis still has the key ").partition(",")[0] for leak in found}

    planted = {"readers of permanent", "waiters of permanent", "shared of expiring"}
    assert leaked() == {*planted, "readers of expiring"}
    assert leaked(lossless=False) == planted
    assert leaked(lease_ms=60_000) == planted
    cluster.nodes[0].stop()
    cluster.nodes[0].start()
    assert leaked() == planted
