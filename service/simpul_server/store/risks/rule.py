"""Which of the named risks a primary and its possible successors have. These are pure functions.

A fact that a server hides counts as the risk that it hides.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import NamedTuple

from simpul_server.settings.config import Config
from simpul_server.settings.redis_url import Topology, parse
from simpul_server.settings.risks import RISKS
from simpul_server.store.connection import advice
from simpul_server.store.connection.offers import AOF_INCOMPLETE, IDENTITY_INCOMPLETE, Offers, Promise, Risk

_DEFAULT_PRIORITY = 100


class ServerFacts(NamedTuple):
    """What was read from one server."""

    offers: Offers
    replicas: tuple[str, ...] = ()
    """The addresses that the connected ones announce, including those that are still getting their copy."""
    cluster_replicas: int = 0
    """How many replicas Redis Cluster knows of, connected or not."""
    min_replicas_to_write: int = 0
    has_foreign_keys: bool | None = False
    """None if the server refuses SCAN."""

    @property
    def priority(self) -> int:
        """Its `replica-priority`, which Redis Cluster ignores and a primary does not show. 0 is never promoted."""
        info = self.offers.info
        if info.get("cluster_enabled") == "1":
            return _DEFAULT_PRIORITY
        return int(info.get("slave_priority") or _DEFAULT_PRIORITY)


def risks_of_group(servers: Mapping[str, ServerFacts], config: Config) -> list[Risk]:
    """The leader promotes only a replica that has every write, so a replication group has no risk of a failover."""
    promotable = {address: server for address, server in servers.items() if server.priority}
    return merged(
        risk._replace(addresses=(address,))
        for address, server in promotable.items()
        for risk in _of_server(server, config)
    )


def risks_of_primary(
    address: str, primary: ServerFacts, replicas: Mapping[str, ServerFacts | None], config: Config, topology: Topology
) -> list[Risk]:
    """The risks where somebody else promotes replicas. A replica that could not be read is None."""
    readable = {at: replica for at, replica in replicas.items() if replica is not None}
    of_servers = risks_of_group({address: primary, **readable}, config)
    of_failover = _of_failover(primary, list(replicas.values()), config, topology)
    return [*of_servers, *(risk._replace(addresses=(address,)) for risk in of_failover)]


def merged(risks: Iterable[Risk]) -> list[Risk]:
    """Each cause once, with the addresses of all its servers."""
    by_cause: dict[tuple[str, str], Risk] = {}
    for risk in risks:
        key = risk.cause, risk.action
        earlier = by_cause[key].addresses if key in by_cause else ()
        by_cause[key] = risk._replace(addresses=earlier + risk.addresses)
    return list(by_cause.values())


def accepted_effects(config: Config) -> dict[str, str]:
    """The risks that a node's settings accept, each with its effect."""
    names = set(config.accepted_risks)
    if config.lets_primary_write_alone and parse(config.redis_url).topology is not Topology.GROUP:
        names.add("failover")
    return {name: RISKS[name] for name in sorted(names)}


def how_to_accept(risks: Collection[Risk], config: Config) -> str:
    names = config.accepted_risks | {risk.accepted_as for risk in risks}
    return f"To accept the loss instead, set SIMPUL_ACCEPT_RISKS={','.join(sorted(names))} on every node."


def refusal_text(risks: Collection[Risk], config: Config) -> str:
    """Each cause with its cure, and the setting that accepts them all."""
    sentences = [f"{risk.description} {risk.action}." for risk in risks]
    return " ".join((*sentences, how_to_accept(risks, config)))


def _flush_risk(cause: str, action: str) -> Risk:
    return Risk("flush_loses", cause, RISKS["flush"], action, (Promise.MESSAGES_KEPT,), "flush")


def _failover_risk(cause: str, action: str) -> Risk:
    return Risk("failover_loses", cause, RISKS["failover"], action, (Promise.MESSAGES_KEPT,), "failover")


def _of_server(server: ServerFacts, config: Config) -> Iterator[Risk]:
    # A replica rewrites its file after each full copy, and INFO does not tell that from a first rewrite.
    is_replica = server.offers.info.get("role") == "slave"
    for risk in server.offers.risks_with(config.durability):
        if risk.accepted_as in ("crash", "eviction"):
            yield risk
        elif risk.name == AOF_INCOMPLETE and not is_replica:
            yield risk._replace(accepted_as="crash")  # it also stays a warning for those who accept that
    if server.has_foreign_keys is None:
        yield _flush_risk("SCAN is refused, so other programs' keys cannot be seen", advice.ALLOW_SCAN)
    elif server.has_foreign_keys:
        yield _flush_risk("another program has keys in this database", advice.OWN_DATABASE)


def _of_failover(
    primary: ServerFacts, replicas: Collection[ServerFacts | None], config: Config, topology: Topology
) -> Iterator[Risk]:
    offers = primary.offers
    yield from (risk for risk in offers.guards_off if risk.name == IDENTITY_INCOMPLETE)
    if config.lets_primary_write_alone:
        return
    yield from offers.unconfirmed_replicas
    # Sentinel and Redis Cluster can promote a replica that is away now.
    expects_failover = topology is Topology.SENTINEL or primary.cluster_replicas > 0
    if expects_failover and not offers.replicas and not offers.allows("WAIT"):
        yield _failover_risk("it refuses WAIT", advice.ALLOW_WAIT)
    has_promotable = any(replica is None or replica.priority for replica in replicas)
    if expects_failover or has_promotable:
        yield from _of_stale_replicas(primary, replicas, config, topology)


def _of_stale_replicas(
    primary: ServerFacts, replicas: Collection[ServerFacts | None], config: Config, topology: Topology
) -> Iterator[Risk]:
    """The ways in which writes go on without a replica that is then promoted."""
    promotable = [replica for replica in replicas if replica is not None and replica.priority]
    minimum = config.in_sync_minimum or min(server.min_replicas_to_write for server in (primary, *promotable))
    priorities = [_DEFAULT_PRIORITY if replica is None else replica.priority for replica in replicas]
    best = min(filter(None, priorities), default=0)
    has_preferred = best > 0 and priorities.count(best) == 1
    wait_for_all = f"set SIMPUL_IN_SYNC_MIN={len(replicas)}, which stops writes while any server is down"
    if topology is Topology.STANDALONE and None in replicas and minimum < len(replicas):
        cure = f"Make it reachable (docs/operate/redis.md#replicas-that-nodes-cannot-reach), or {wait_for_all}"
        yield _failover_risk("a replica cannot be reached, so its promotion would go unnoticed", cure)
    elif has_preferred and max(minimum, 1) < len(replicas):
        cure = f"Give at least two replicas the lowest replica-priority above 0, or {wait_for_all}"
        yield _failover_risk("replica-priority prefers one replica, even if it lacks writes", cure)
    if not minimum:
        yield _failover_risk("writes go on while no replica confirms them", advice.REQUIRE_REPLICA)
