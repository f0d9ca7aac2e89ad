"""How long requests wait for a silent replica, for each phase of the leader's passes and the sentinels' pings."""

import asyncio
from functools import partial
from itertools import product
from math import ceil, inf

import pytest

from simpul_server.decisions.leader.replica_removal import RemovalCheck
from simpul_server.decisions.leader.replica_watch import ReplicaWatch
from simpul_server.decisions.replicated.commands import Replica
from simpul_server.runtime.clock import steady_s
from simpul_server.store.durability.barrier import PATIENCE_S
from simpul_server.store.durability.removal_rule import ElectorReport
from simpul_server.store.durability.replica_probe import CONNECT_S, Probe, ReplicaState
from simpul_server.store.durability.replication import ReplicaContacts, Replication
from tests.harness.in_process.virtual_time import VirtualTime

REPLICA = Replica("replica:6379", "run id", is_complete=True)
PING_EVERY_S = 1.1
PHASES = (0.01, 0.35, 0.7, 0.99)


async def hang(*_: object) -> None:
    await asyncio.sleep(CONNECT_S)
    raise TimeoutError


class SilentProber:
    state_of = hang

    def last_identified(self, _: str) -> None:
        return None


async def removal_delay_s(fault_phase: float, ping_phase: float, *, is_split: bool) -> float:
    """The replica and one sentinel fall silent. In a split, the other sentinels lose contact with the primary too, and
    the replica was idle. Offsets count milliseconds."""
    fault_s = ceil(steady_s()) + 3 + fault_phase
    last_confirmation_s = fault_s - 0.99 if is_split else fault_s

    async def ask_sentinel() -> ElectorReport:
        until_s = min(steady_s(), fault_s if is_split else inf)
        return ElectorReport(steady_s(), until_s - (until_s + ping_phase) % PING_EVERY_S)

    queries = {"s1": ask_sentinel, "s2": ask_sentinel, "s3": hang}
    prober = SilentProber()
    watched = ReplicaWatch(prober, RemovalCheck(prober, partial(asyncio.sleep, 0, queries), dict, ReplicaContacts()))
    while (now_s := steady_s()) < fault_s + 2 * PATIENCE_S:
        copied = int(min(now_s, last_confirmation_s) * 1000)
        found = Replication(int(now_s * 1000), {REPLICA.address: copied}, {}, frozenset())
        leaving = [REPLICA] if copied < watched.due_offset(now_s, found.offset) else []
        silent_since = watched.silent_since(now_s, found, [REPLICA])
        obstacles = await watched.removal.poll_obstacles(silent_since, leaving, "id", 1, disconnected=())
        if leaving and not obstacles:
            return steady_s() - fault_s
        await asyncio.sleep(ceil(steady_s() + 0.05) - steady_s())
    return inf


@pytest.mark.parametrize("is_split", [False, True])
def test_a_replica_on_a_lost_host_leaves_before_requests_fail_but_stays_in_a_split(*, is_split: bool) -> None:
    with asyncio.Runner(loop_factory=VirtualTime) as runner:
        delays_s = [runner.run(removal_delay_s(*phases, is_split=is_split)) for phases in product(PHASES, PHASES)]
    if is_split:
        assert min(delays_s) == inf
    else:
        assert max(delays_s) < PATIENCE_S - 0.7


async def disconnection(replica_s: float, promoter_s: float, *, is_promoted: bool) -> tuple[bool, float]:
    """Whether a replica that has just disconnected stays, and how long the decision takes. Two sentinels confirm the
    primary at once. The replica and the third sentinel respond after the given times."""

    async def ask_sentinel(delay_s: float = 0, *, is_failing_over: bool = False) -> ElectorReport:
        await asyncio.sleep(delay_s)
        return ElectorReport(steady_s(), steady_s(), is_failing_over=is_failing_over)

    prober = SilentProber()
    state = ReplicaState.PROMOTED if is_promoted else ReplicaState.REFUSES_CONNECTIONS
    prober.state_of = lambda *_: asyncio.sleep(replica_s, state)
    promoter = partial(ask_sentinel, promoter_s, is_failing_over=is_promoted)
    check = RemovalCheck(
        prober,
        partial(asyncio.sleep, 0, {"s1": ask_sentinel, "s2": ask_sentinel, "s3": promoter}),
        dict,
        ReplicaContacts(),
    )
    began_s = steady_s()
    obstacles = await check.poll_obstacles({REPLICA: began_s}, [REPLICA], "id", 1, disconnected=[REPLICA])
    return bool(obstacles), steady_s() - began_s


@pytest.mark.parametrize("delays_s", [(0.7, 0.7), (1.4, CONNECT_S), (CONNECT_S, 1.4)])
def test_a_replica_stays_when_it_is_promoted_in_a_distant_region(delays_s: tuple[float, float]) -> None:
    with asyncio.Runner(loop_factory=VirtualTime) as runner:
        stays, _ = runner.run(disconnection(*delays_s, is_promoted=True))
    assert stays


@pytest.mark.parametrize(
    ("delays_s", "expected_s"), [((0, 0), 0), ((0, CONNECT_S), 0.5), ((CONNECT_S, 0), 0.5), ((CONNECT_S,) * 2, 1.5)]
)
def test_a_dead_replica_leaves_later_only_if_both_its_host_and_a_sentinel_are_silent(
    delays_s: tuple[float, float], expected_s: float
) -> None:
    with asyncio.Runner(loop_factory=VirtualTime) as runner:
        assert runner.run(disconnection(*delays_s, is_promoted=False)) == (False, pytest.approx(expected_s, abs=0.11))


@pytest.mark.parametrize(("usual_s", "stays", "expected_s"), [(0.01, False, 0.5), (0.6, True, 0.9)])
def test_behind_one_address_a_distant_replica_gets_time_to_report_its_promotion(
    usual_s: float, expected_s: float, *, stays: bool
) -> None:
    async def decide() -> tuple[bool, float]:
        prober = SilentProber()
        prober.last_identified = lambda _: Probe("run id", response_s=usual_s)
        prober.state_of = lambda *_: asyncio.sleep(0.9, ReplicaState.PROMOTED)
        check = RemovalCheck(prober, partial(asyncio.sleep, 0, {}), dict, ReplicaContacts())
        began_s = steady_s()
        obstacles = await check.poll_obstacles({REPLICA: began_s}, [REPLICA], "id", 0, disconnected=[REPLICA])
        return bool(obstacles), steady_s() - began_s

    with asyncio.Runner(loop_factory=VirtualTime) as runner:
        assert runner.run(decide()) == (stays, pytest.approx(expected_s, abs=0.01))
