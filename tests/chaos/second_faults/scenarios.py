"""The named scenarios, and the generator of the others."""

import random
from dataclasses import replace
from typing import NamedTuple

from tests.chaos.second_faults.deployment import ELECTORS, NODES, Setup
from tests.chaos.second_faults.steps import (
    STAGES,
    Command,
    Continue,
    Cut,
    Detach,
    DropConnections,
    HealCuts,
    Kill,
    MoveAddress,
    PromoteByHand,
    RequestFailover,
    Restart,
    Skew,
    Stall,
    Step,
    StopNode,
    Until,
    WinElection,
)

REMOVED_REPLICA_PROMOTED = "Sentinel promotes a replica that has rightly left the set"
PROMOTER_CUT_OFF = "after SENTINEL FAILOVER, the promoting sentinel is cut off together with its replica"
ADDRESS_MOVES_LATE = "the address moves late to a replica that the nodes cannot reach at its own address"


class Scenario(NamedTuple):
    steps: list[Step]
    setup: Setup = Setup()
    known_loss: str = ""
    """One of the losses that the manual admits. The run must show it, and keep the writes before and after it."""
    fails_no_request: bool = False
    """Whether even a client that never retries must see no error."""
    serves_before_repair: bool = False
    keeps_locks: bool = False
    """Whether the holders of default leases must keep them."""
    avoids_quarantine: bool = False
    steps_before_traffic: tuple[Step, ...] = ()


SHIPPED = Setup(is_as_shipped=True)
CLUSTER = Setup(is_cluster=True)
ONE_ADDRESS = Setup(has_one_address=True)
BY_HAND = Setup(has_one_address=True, has_tls=False, sentinels=0, minimum=0)
HIDDEN = replace(BY_HAND, replicas=1, are_replicas_hidden=True)
CANDIDATE = ("candidate",)
MAJORITY = ("candidate", "elector2", "elector3")
MINORITY = ("primary", "replica", "elector1")

_STALLED = [RequestFailover(), Until("promoted"), Stall(CANDIDATE, for_s=3)]
_SPLIT = [Cut(MAJORITY), Until("announced"), Continue(2)]
_SPLIT_OF_REDIS = [Cut(MAJORITY, MINORITY), Until("announced"), Continue(2)]
_LEADER_AT_OLD_PRIMARY = [
    Cut(("primary", "elector1"), (*MAJORITY, "replica")),
    Cut(("leader",), (*MAJORITY, "replica")),
    Until("announced"),
]
_HUNG = [Stall(CANDIDATE), Until("removed")]
_DEAD = [Kill(CANDIDATE), Until("removed")]
_LOST_HOST = [Cut(("candidate", "elector2")), Until("removed")]
_PROMOTE_REMOVED = [Cut(CANDIDATE, ("primary",)), Continue(6), Kill(("primary",)), Until("announced")]
_CUT_OFF_PROMOTER = [Cut(("candidate", "elector2")), RequestFailover(), Until("promoted"), Continue(6)]
_PLANNED = [RequestFailover(), Until("promoted")]
_FLAPPING = [MoveAddress(), Continue(2), MoveAddress("primary"), DropConnections(), Continue(4)]

NAMED = {
    # A replica is silent because it is being promoted.
    "stalled": Scenario(_STALLED, SHIPPED, serves_before_repair=True),
    "stalled-minimum-0": Scenario(_STALLED, Setup(minimum=0), serves_before_repair=True),
    "clock-ahead": Scenario(
        [Skew("candidate", 0.5), Skew("replica", 0.5), Until("unverified"), RequestFailover(), Until("promoted")],
        SHIPPED,
        serves_before_repair=True,
    ),
    "unreachable": Scenario([Cut(CANDIDATE, NODES), RequestFailover(), Until("announced"), Continue(2)]),
    "split": Scenario(_SPLIT, SHIPPED),
    "split-of-redis": Scenario(_SPLIT_OF_REDIS),
    "split-old-followers": Scenario(_SPLIT, Setup(has_old_followers=True)),
    "cluster-split": Scenario(_SPLIT, CLUSTER),
    "cluster-split-of-redis": Scenario(_SPLIT_OF_REDIS, CLUSTER),
    # The healthy side serves, and errors say what may have happened.
    "leader-at-old-primary": Scenario(_LEADER_AT_OLD_PRIMARY, SHIPPED, serves_before_repair=True),
    "cluster-leader-at-old-primary": Scenario(_LEADER_AT_OLD_PRIMARY, CLUSTER, serves_before_repair=True),
    "node-cut-off": Scenario(
        [Cut(("primary", "elector1", "leader")), Until("announced")], SHIPPED, serves_before_repair=True
    ),
    "redis-hangs": Scenario([Stall(("primary",), for_s=4)], serves_before_repair=True),
    # Nobody promotes the replica.
    "hung-replica": Scenario(_HUNG, fails_no_request=True),
    "dead-replica": Scenario(_DEAD, fails_no_request=True),
    "lost-host": Scenario(_LOST_HOST, fails_no_request=True),
    "lost-host-old-followers": Scenario(_LOST_HOST, Setup(has_old_followers=True), fails_no_request=True),
    "lost-host-with-leader": Scenario(
        [Cut(("candidate", "elector2", "leader")), Until("removed")], serves_before_repair=True
    ),
    "cluster-hung-replica": Scenario(_HUNG, CLUSTER, fails_no_request=True),
    "two-machines": Scenario(_LOST_HOST, Setup(replicas=1, sentinels=2, minimum=0), fails_no_request=True),
    "one-sentinel": Scenario(_HUNG, Setup(sentinels=1), fails_no_request=True),
    "sentinels-down": Scenario([Kill(ELECTORS), *_DEAD], fails_no_request=True),
    "sentinels-down-minimum-0": Scenario([Stall(ELECTORS), *_HUNG], Setup(minimum=0), fails_no_request=True),
    # REDIS_URL omits sentinels.
    "split-one-listed": Scenario(_SPLIT, Setup(listed=("elector1",))),
    "split-one-listed-new-leader": Scenario(
        [*_SPLIT, Continue(5), Stall(("leader",)), Continue(12)], Setup(listed=("elector1",))
    ),
    "lost-host-one-listed": Scenario(_LOST_HOST, Setup(listed=("elector2",)), fails_no_request=True),
    "lost-host-two-listed": Scenario(_LOST_HOST, Setup(listed=("elector1", "elector2")), fails_no_request=True),
    # The winner of an election has not promoted yet.
    "winner-cut-off": Scenario([WinElection("elector2"), Cut(("candidate", "elector2")), Continue(8)]),
    # REDIS_URL names one server.
    "one-address": Scenario(
        [*_PLANNED, MoveAddress()], replace(SHIPPED, has_one_address=True), serves_before_repair=True
    ),
    "one-address-no-tls": Scenario(
        [*_PLANNED, MoveAddress()], replace(ONE_ADDRESS, has_tls=False, minimum=0), serves_before_repair=True
    ),
    "one-address-crash": Scenario(
        [Kill(("primary",)), Until("promoted"), MoveAddress()], ONE_ADDRESS, serves_before_repair=True
    ),
    "one-address-by-hand": Scenario([PromoteByHand(), MoveAddress()], BY_HAND, serves_before_repair=True),
    "one-address-by-hand-minimum-1": Scenario(
        [PromoteByHand(), MoveAddress()], replace(BY_HAND, has_tls=True, minimum=1), serves_before_repair=True
    ),
    "one-address-late": Scenario(
        [PromoteByHand(), Continue(40), MoveAddress()], BY_HAND, serves_before_repair=True, keeps_locks=True
    ),
    "one-address-late-old-followers": Scenario(
        [PromoteByHand(), Continue(40), MoveAddress()], replace(BY_HAND, has_old_followers=True)
    ),
    "one-address-late-leader": Scenario(
        [PromoteByHand(), MoveAddress(nodes=NODES[1:]), Continue(20), MoveAddress()], BY_HAND, serves_before_repair=True
    ),
    "one-address-early-leader": Scenario(
        [PromoteByHand(), MoveAddress(nodes=NODES[:1]), Continue(10), MoveAddress()], BY_HAND, serves_before_repair=True
    ),
    "one-address-flapping": Scenario(
        [PromoteByHand(), *_FLAPPING * 4, MoveAddress()], BY_HAND, serves_before_repair=True
    ),
    "one-address-hung-replica": Scenario(_HUNG, ONE_ADDRESS, fails_no_request=True),
    "one-address-dead-replica": Scenario(_DEAD, ONE_ADDRESS, fails_no_request=True),
    # The nodes cannot reach the replica at the address that it announces.
    "hidden": Scenario([PromoteByHand(), MoveAddress()], HIDDEN, serves_before_repair=True),
    "hidden-one-node-first": Scenario(
        [PromoteByHand(), MoveAddress(nodes=NODES[2:]), Continue(10), MoveAddress()], HIDDEN, serves_before_repair=True
    ),
    "hidden-dead-replica": Scenario([Kill(CANDIDATE), Continue(5)], HIDDEN, fails_no_request=True),
    # The losses that remain, and the setting that prevents them.
    "hidden-late": Scenario([PromoteByHand(), Continue(8), MoveAddress()], HIDDEN, known_loss=ADDRESS_MOVES_LATE),
    "hidden-late-minimum-1": Scenario([PromoteByHand(), Continue(8), MoveAddress()], replace(HIDDEN, in_sync_min="1")),
    "removed-replica": Scenario(_PROMOTE_REMOVED, known_loss=REMOVED_REPLICA_PROMOTED),
    "removed-replica-minimum-2": Scenario(_PROMOTE_REMOVED, Setup(in_sync_min="2")),
    "promoter-cut-off": Scenario(_CUT_OFF_PROMOTER, known_loss=PROMOTER_CUT_OFF),
    "promoter-cut-off-minimum-2": Scenario(_CUT_OFF_PROMOTER, Setup(in_sync_min="2")),
}


def _behind_haproxy(balance: str) -> dict[str, Scenario]:
    """The minimum is 0 unless a scenario says otherwise, so that Redis itself protects nothing."""
    setup = replace(ONE_ADDRESS, balance=balance, has_tls=False, minimum=0)
    by_hand = replace(setup, sentinels=0)
    reaches_all = balance == "roundrobin"
    in_sync, save = Until("in sync"), Command("primary", "SAVE")
    crash = [save, Kill(("primary",)), Until("promoted")]
    crash_by_hand = [save, Kill(("primary",)), PromoteByHand()]
    restarts = [
        *_PLANNED,
        in_sync,
        save,
        Restart("primary", "rdb"),
        in_sync,
        Restart("replica", "nothing", keeps_role=True),
        in_sync,
        Restart("candidate", keeps_role=True),
        in_sync,
    ]
    scenarios = {
        "restarts": Scenario(restarts, replace(setup, minimum=1), keeps_locks=reaches_all),
        "detach": Scenario([Detach(40)], replace(by_hand, minimum=1), keeps_locks=True),
        "detach-backup": Scenario(
            [Command("candidate", "CONFIG SET replica-priority 0"), Until("removed"), Detach(20)],
            by_hand,
            fails_no_request=True,
        ),
        "drain": Scenario(
            [*_PLANNED, Until("accepted"), StopNode("follower2")],
            replace(setup, minimum=1),
            serves_before_repair=True,
            keeps_locks=reaches_all,
            avoids_quarantine=True,
        ),
    }
    for data in ("rdb", "aof", "nothing"):
        # With `first`, a node that has not written yet could not open the barrier's connection after the restart.
        scenarios[f"replica-restarts-from-{data}"] = Scenario(
            [*crash, Until("serving"), Restart("primary"), in_sync, save, Restart("primary", data), in_sync],
            setup,
            keeps_locks=True,
        )
        # The proxy sees the restart before the promotion.
        returns = [Cut(("proxy",), CANDIDATE), *crash, Restart("primary", data), Continue(1.5), HealCuts(), in_sync]
        scenarios[f"primary-returns-from-{data}"] = Scenario(returns, setup, keeps_locks=reaches_all)
    if reaches_all:
        scenarios["by-hand"] = Scenario([PromoteByHand()], by_hand, serves_before_repair=True, keeps_locks=True)
        returns = [Cut(("proxy",), CANDIDATE), *crash_by_hand, Restart("primary", "rdb"), Until("restart decided")]
        scenarios["by-hand-primary-returns"] = Scenario(
            [*returns, HealCuts()], by_hand, serves_before_repair=True, keeps_locks=True
        )
        scenarios["drain-node-first"] = scenarios["drain"]._replace(steps=[StopNode("follower2"), *_PLANNED])
        scenarios["old-followers"] = Scenario(
            [*crash, Restart("primary", "rdb"), in_sync], replace(setup, has_old_followers=True)
        )
    else:
        # New connections reach only the old primary, and the nodes are idle for longer than the proxy's timeout.
        # The manual's timeout would race with the index sweep, which writes once a minute.
        idle = (*crash_by_hand, Until("serving"), Restart("primary"), Continue(35), Until("serving"))
        scenarios["idle"] = Scenario([], replace(by_hand, proxy_idle_s=15), steps_before_traffic=idle)
    return {f"haproxy-{balance}-{name}": scenario for name, scenario in scenarios.items()}


NAMED |= _behind_haproxy("roundrobin") | _behind_haproxy("first")

_FAILOVERS: list[tuple[Step, int]] = [
    (RequestFailover(), 4),
    (Cut(MAJORITY), 3),
    (Kill(("primary",)), 4),
    (Cut(MAJORITY, MINORITY), 3),
    (Cut(("primary", "elector1", "leader")), 4),
]
"""What starts each failover, and how many stages it reaches. A new primary without a replica is not accepted."""
_MOMENTS = [(start, stage) for start, stages in _FAILOVERS for stage in list(STAGES)[:stages]]


def generated(seed: int) -> Scenario:
    """Consecutive seeds go through every stage of every failover."""
    rng = random.Random(seed)
    start, stage = _MOMENTS[seed % len(_MOMENTS)]
    setup = rng.choice([Setup(), Setup(), CLUSTER])
    return Scenario([start, Until(stage), _second_fault(rng, setup), Continue(rng.choice((3, 9)))], setup)


def generated_with_one_address(seed: int) -> Scenario:
    """The address moves late, and for one node later still. A second fault strikes a node or the old primary."""
    rng = random.Random(seed)
    setup = replace(rng.choice([ONE_ADDRESS, BY_HAND]), has_tls=rng.random() < 0.5, minimum=rng.choice((0, 1)))
    late_node, victim = rng.choice(NODES), rng.choice([*NODES, "primary"])
    for_s = rng.choice((0.7, 2, 4, 7))
    steps = [
        *(_PLANNED if setup.sentinels else [PromoteByHand()]),
        Continue(rng.choice((0, 1, 5, 18))),
        MoveAddress(nodes=tuple(node for node in NODES if node != late_node)),
        Continue(rng.choice((0, 0.5, 3))),
        rng.choice([Stall((victim,), for_s), Cut((victim,), for_s=for_s), DropConnections()]),
        MoveAddress(),
    ]
    return Scenario(steps, setup, serves_before_repair=True)


def _second_fault(rng: random.Random, setup: Setup) -> Step:
    servers = ["primary", "candidate", "replica", *(ELECTORS[1:] if setup.is_cluster else ELECTORS)]
    victim = rng.choice([*servers, "candidate", "candidate", "leader", "follower1"])
    peer = rng.choice([name for name in (*servers, "leader") if name != victim])
    for_s = rng.choice((0.7, 2, 4, 7))
    faults: list[Step] = [
        Stall((victim,), for_s),
        Cut((victim,), rng.choice([(peer,), NODES, ()]), for_s),
        Cut(rng.choice([(victim,), MINORITY, ("primary", "leader")]), for_s=for_s, replaces_earlier_cuts=True),
        Skew(rng.choice(servers), rng.choice((-3, -0.5, 0.5, 3))),
    ]
    return rng.choice(faults)


def scenario_of(name: str) -> Scenario:
    """A name in NAMED, or a seed. Every fourth seed has one address."""
    if not name.isdecimal():
        return NAMED[name]
    group, position = divmod(int(name), 4)
    return generated_with_one_address(group) if position == 3 else generated(3 * group + position)
