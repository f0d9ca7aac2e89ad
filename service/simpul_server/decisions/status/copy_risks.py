"""What a crash or a failover of one primary would lose now, given what responses wait for."""

from collections.abc import Iterator, Mapping

from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.decisions.replicated.standing import Standing
from simpul_server.store.connection import advice
from simpul_server.store.connection.incarnation import UNKNOWN
from simpul_server.store.connection.offers import FAILOVER_LOSES, Offers, Promise, Risk
from simpul_server.store.durability.replica_probe import Probe, Problem
from simpul_server.store.durability.replication import Replication

_KEPT = (Promise.MESSAGES_KEPT,)
_BLOCKS_LOCKS = "blocks new locks while a node is missing"
_RECONNECT = (
    "A new address takes effect after `CLIENT KILL TYPE master` on the replica, and other programs get it too: "
    "see docs/operate/redis.md#replicas-that-nodes-cannot-reach"
)
_ANNOUNCE_IN_GROUP = (
    "If it is running, set replica-announce-ip and replica-announce-port there to its address in REDIS_URL, and run "
    "`CLIENT KILL TYPE master` on it"
)
_UNVERIFIED: dict[Problem | None, tuple[str, str]] = {
    Problem.UNREACHABLE: (
        "Simpul cannot connect to the replica {address} ({error})",
        "If you run the replica, add the credentials of REDIS_URL there, and set replica-announce-ip and "
        f"replica-announce-port to an address that the nodes can reach. {_RECONNECT}. If a managed Redis does not "
        "allow that, keep all nodes running during failovers, and lower the alert SimpulRedisRestarted to a ticket",
    ),
    Problem.WRONG_SERVER: (
        "the address {address} does not identify one replica of this primary",
        "Set replica-announce-ip and replica-announce-port so that each replica has an address of its own. "
        f"{_RECONNECT}",
    ),
    Problem.SYNCHRONIZING: ("the replica {address} is still loading its copy", "Wait until it has finished"),
    Problem.CLOCK_AHEAD: (
        "the clock of the replica {address} is ahead of the primary's",
        "Synchronize the clocks by slewing them, because a step also moves the expiry of all programs' keys",
    ),
    None: ("the leader has not verified the replica {address}", "If this persists, run `simpul check` on the leader"),
}
"""The cause and the action for each problem. None: the probe of this node found no problem, but the leader's did."""
_PROMOTION_UNSEEN = (Problem.UNREACHABLE, Problem.WRONG_SERVER, None)
"""With these problems, the leader may be unable to ask a replica whether it has been promoted."""


def risks_of(
    offers: Offers,
    replication: Replication | None,
    in_sync: InSync | None,
    durability: str,
    probes: Mapping[str, Probe],
    *,
    has_electors: bool,
    is_group: bool = False,
) -> list[Risk]:
    """The risks of the server and of its replicas. `durability` is the setting of this node, and `probes` has the
    results for the connected replicas. `has_electors` is False if REDIS_URL names one server."""
    risks = [*offers.risks_with(durability), *_of_replica_memory(offers, probes)]
    if is_group:
        return [*map(_crash_in_group, risks), *_of_group_replicas(in_sync, probes)]
    if replication is None or any(risk.name == "failover_loses" for risk in risks):
        return risks
    if durability == "primary" and in_sync is None and replication.copied:
        return [*risks, Risk("failover_loses", "SIMPUL_DURABILITY=primary", FAILOVER_LOSES, "", _KEPT, "failover")]
    return [*risks, *_of_replicas(replication, in_sync, probes, has_electors=has_electors)]


def risks_before_start(
    offers: Offers,
    replication: Replication | None,
    probes: Mapping[str, Probe],
    minimum: int,
    *,
    durability: str,
    has_electors: bool,
    is_group: bool,
) -> list[Risk]:
    """The risks that a node would report once the replicas have joined the in-sync set."""
    members = (Replica(address, probe.run_id, True) for address, probe in probes.items() if not probe.is_backup)
    in_sync = None if durability == "primary" else InSync("", "", tuple(members), minimum)
    return risks_of(offers, replication, in_sync, durability, probes, has_electors=has_electors, is_group=is_group)


def risks_as_primary(offers: Offers, *, durability: str) -> list[Risk]:
    """The risks that a server of a replication group would have after a failover to it."""
    return risks_of(offers, None, None, durability, {}, has_electors=True, is_group=True)


def replicas_to_probe(replication: Replication, in_sync: InSync | None) -> list[str]:
    """The connected replicas whose state the log does not explain: all but the verified members of the in-sync set."""
    verified = {replica.address for replica in in_sync.replicas if replica.run_id} if in_sync else set()
    return sorted(replication.copied.keys() - verified)


def _of_replica_memory(offers: Offers, probes: Mapping[str, Probe]) -> Iterator[Risk]:
    """The risks of memory settings that take effect when a replica is promoted. They break no promise until then."""
    evicting, smaller = [], []
    limit = offers.info.get("maxmemory", "")
    for address, probe in sorted(probes.items()):
        if probe.is_backup:
            continue
        policy = probe.maxmemory_policy or UNKNOWN
        if policy.startswith(("allkeys-", "volatile-")):
            evicting.append(f"the replica {address} has maxmemory-policy {policy}")
        if probe.maxmemory and limit.isdecimal() and (limit == "0" or probe.maxmemory < int(limit)):
            smaller.append(f"the replica {address} has maxmemory {probe.maxmemory} with the policy {policy}")
    if evicting:
        effect = "after a failover to it, a full Redis evicts held locks, and with allkeys-* also messages"
        yield Risk("replica_evicts", "; ".join(evicting), effect, advice.STOP_EVICTION, (), "eviction")
    if smaller:
        primary_limit = "no limit" if limit == "0" else limit
        cause = f"{'; '.join(smaller)}, and its primary has {primary_limit}"
        effect = "after a failover to it, Redis can be full at once, and then evicts keys or refuses writes"
        yield Risk("replica_memory_lower", cause, effect, advice.RAISE_REPLICA_MEMORY, ())


def _crash_in_group(risk: Risk) -> Risk:
    """After the crash of one server, the leader promotes another that has every acknowledged write."""
    if risk.name not in ("crash_loses", "restart_loses"):
        return risk
    return risk._replace(effect=f"if the primary and its in-sync replicas all fail, {risk.effect}")


def _of_group_replicas(in_sync: InSync | None, probes: Mapping[str, Probe]) -> Iterator[Risk]:
    """The leader promotes no replica that lags or is unverified, so none of these risks breaks a promise."""
    verified = {replica.address for replica in in_sync.replicas if replica.run_id} if in_sync else set()
    causes = [
        _UNVERIFIED[probe.problem][0].format(address=address, error=probe.error)
        for address, probe in sorted(probes.items())
        if probe.problem in (Problem.UNREACHABLE, Problem.WRONG_SERVER) and address not in verified
    ]
    if causes:
        yield Risk(
            "replica_unknown", "; ".join(causes), "it cannot join the in-sync set, or take over", _ANNOUNCE_IN_GROUP, ()
        )
    if ahead := ", ".join(sorted(at for at, probe in probes.items() if probe.problem is Problem.CLOCK_AHEAD)):
        cause, action = _UNVERIFIED[Problem.CLOCK_AHEAD]
        effect = f"a failover to it loses no write, but is reported as a possible loss, and {_BLOCKS_LOCKS}"
        yield Risk("replica_clock_ahead", cause.format(address=ahead), effect, action, ())
    if backups := ", ".join(sorted(address for address, probe in probes.items() if probe.is_backup)):
        effect = "it is promoted only by name, and may then lack writes"
        yield Risk("replica_excluded", f"the replica {backups} has replica-priority 0", effect, "", ())


def _of_replicas(
    replication: Replication, in_sync: InSync | None, probes: Mapping[str, Probe], *, has_electors: bool
) -> Iterator[Risk]:
    members, minimum = (in_sync.replicas, in_sync.minimum) if in_sync else ((), 0)
    outside = sorted(replication.copied.keys() - {replica.address for replica in members})
    backups = [address for address in outside if probes.get(address, Probe()).is_backup]
    if lagging := ", ".join(address for address in outside if address not in backups):
        action = "Find out why it lags. In a new cluster, replicas join once every node is up"
        yield Risk("failover_loses", f"the replica {lagging} is not in sync", FAILOVER_LOSES, action, _KEPT)
    if joining := ", ".join(replica.address for replica in members if replica.standing is Standing.JOINING):
        effect = f"it may lack writes, and a failover to it {_BLOCKS_LOCKS}"
        yield Risk("replica_joining", f"the replica {joining} is catching up", effect, "", _KEPT)
    if unverified := sorted(replica.address for replica in members if replica.standing is Standing.UNVERIFIED):
        results = {address: probes.get(address, Probe()) for address in unverified}
        risk = _unverified(results)
        replica_count = len(members) + len(outside)  # even a backup can take a member's place
        is_promotion_unseen = not has_electors and any(probe.problem in _PROMOTION_UNSEEN for probe in results.values())
        yield _with_loss(risk, replica_count) if is_promotion_unseen and minimum < replica_count else risk
    if backups:
        effect = "writes wait for it only if the minimum of replicas needs it, so promoting it by hand may lose writes"
        yield Risk("replica_excluded", f"the replica {', '.join(backups)} has replica-priority 0", effect, "", ())


def _unverified(probes: Mapping[str, Probe]) -> Risk:
    causes = (_UNVERIFIED[probe.problem][0].format(address=at, error=probe.error) for at, probe in probes.items())
    actions = dict.fromkeys(_UNVERIFIED[probe.problem][1] for probe in probes.values())
    effect = f"writes still wait for it, but a failover to it is reported as a possible loss, and {_BLOCKS_LOCKS}"
    return Risk("replica_unknown", "; ".join(causes), effect, ". ".join(actions), ())


def _with_loss(unverified: Risk, replica_count: int) -> Risk:
    """The risk of a replica that leaves the in-sync set once promoted, while nodes still use the old primary."""
    effect = (
        "a failover to it can lose acknowledged messages if the address in REDIS_URL moves more than about 2 s after "
        f"the promotion. Any failover to it is reported as a possible loss, and {_BLOCKS_LOCKS}"
    )
    action = f"SIMPUL_IN_SYNC_MIN={replica_count} prevents the loss, but stops writes while any Redis server is down"
    return unverified._replace(effect=effect, action=f"{unverified.action}. {action}", breaks=_KEPT)
