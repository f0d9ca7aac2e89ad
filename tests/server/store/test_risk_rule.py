"""Which risks the facts about a primary and its replicas give. tests/cluster/redis/risks has real servers."""

from dataclasses import replace

import pytest

from simpul_server.settings.config import load
from simpul_server.settings.redis_url import Topology
from simpul_server.store.connection.offers import Offers
from simpul_server.store.risks.rule import ServerFacts, how_to_accept, risks_of_group, risks_of_primary

SAFE_INFO = {
    "role": "master",
    "run_id": "a",
    "master_replid": "b",
    "master_repl_offset": "1",
    "redis_version": "8.0.0",
    "aof_enabled": "1",
    "maxmemory_policy": "noeviction",
    "connected_slaves": "0",
}
UNREACHABLE = None


def server(
    *, appendfsync: bytes = b"always", refuses: str = "", minimum: int = 0, replicas: int = 0, **info: str
) -> ServerFacts:
    replies = {"CONFIG": [b"appendfsync", appendfsync], "WAIT": 0, "WAITAOF": [1, 0]}
    replies.pop(refuses, None)
    of_replicas = {"connected_slaves": str(replicas)} | {f"slave{number}": "ip=r,port=1," for number in range(replicas)}
    shown = {name: value for name, value in (SAFE_INFO | of_replicas | info).items() if value}
    return ServerFacts(Offers(shown, replies), min_replicas_to_write=minimum)


def with_setting(name: str, value: str, **info: str) -> ServerFacts:
    return ServerFacts(replace(server(**info).offers, settings={name: value}))


def risks(primary: ServerFacts, *replicas: ServerFacts | None, topology: Topology, **env: str) -> set[str]:
    by_address = {f"r:{number}": replica for number, replica in enumerate(replicas)}
    return {risk.accepted_as for risk in risks_of_primary("p:1", primary, by_address, load(env), topology)}


@pytest.mark.parametrize(
    ("facts", "durability", "expected"),
    [
        (server(), "replicas", set()),
        (server(appendfsync=b"everysec"), "replicas", {"crash"}),
        (server(appendfsync=b"everysec"), "primary", {"crash"}),
        (server(appendfsync=b"everysec"), "fsync", set()),
        (server(appendfsync=b"everysec", redis_version="7.2.4"), "fsync", {"crash"}),
        (server(appendfsync=b"everysec", refuses="WAITAOF"), "fsync", {"crash"}),
        (server(refuses="WAITAOF"), "fsync", set()),
        (server(refuses="CONFIG"), "replicas", {"crash"}),
        (server(aof_enabled=""), "replicas", {"crash"}),
        (server(redis_version="8.2.0", io_threads_active="1"), "replicas", {"crash"}),
        (server(redis_version="10.0.0", io_threads_active="1"), "primary", {"crash"}),
        (server(redis_version="8.2.0", io_threads_active="1"), "fsync", set()),
        (server(redis_version="8.2.0", io_threads_active="0"), "replicas", set()),
        (server(redis_version="8.0.2", io_threads_active="1"), "replicas", set()),
        (with_setting("io-threads", "4", redis_version="8.8.0"), "replicas", {"crash"}),
        (with_setting("preload-file", "rdb:/backup/dump.rdb"), "replicas", {"crash"}),
        (with_setting("preload-file", "rdb:/backup/dump.rdb"), "fsync", {"crash"}),
        (with_setting("preload-file", ""), "replicas", set()),
        (with_setting("no-appendfsync-on-rewrite", "yes"), "replicas", {"crash"}),
        (with_setting("no-appendfsync-on-rewrite", "yes"), "fsync", set()),
        (server(maxmemory_policy=""), "replicas", {"eviction"}),
        (server(connected_slaves=""), "replicas", {"failover"}),
        (server(connected_slaves=""), "primary", set()),
        (server(run_id=""), "primary", {"failover"}),
        (server(refuses="WAIT"), "replicas", set()),
        (server()._replace(has_foreign_keys=None), "replicas", {"flush"}),
    ],
)
def test_risks_of_a_single_server_include_those_that_it_hides(
    facts: ServerFacts, durability: str, expected: set[str]
) -> None:
    assert risks(facts, topology=Topology.STANDALONE, SIMPUL_DURABILITY=durability) == expected


@pytest.mark.parametrize(
    ("priorities", "minimum", "risky_behind"),
    [
        ([], "", {Topology.SENTINEL}),
        ([100], "", {Topology.SENTINEL, Topology.STANDALONE}),
        ([100], "0", set()),
        ([100], "1", set()),
        ([0], "", {Topology.SENTINEL}),
        ([100, 100], "1", set()),
        ([10, 100], "1", {Topology.SENTINEL, Topology.STANDALONE}),
        ([100, 0], "1", {Topology.SENTINEL, Topology.STANDALONE}),
        ([10, 100], "2", set()),
        ([UNREACHABLE, 100], "1", {Topology.STANDALONE}),
        ([UNREACHABLE, 100], "2", set()),
    ],
)
def test_failover_is_a_risk_if_one_fault_can_promote_a_stale_replica(
    priorities: list[int | None], minimum: str, risky_behind: set[Topology]
) -> None:
    replicas = [None if priority is UNREACHABLE else server(slave_priority=str(priority)) for priority in priorities]
    for topology in (Topology.SENTINEL, Topology.STANDALONE):
        found = risks(server(replicas=len(replicas)), *replicas, topology=topology, SIMPUL_IN_SYNC_MIN=minimum)
        assert found == ({"failover"} if topology in risky_behind else set()), topology


def test_minimum_of_redis_counts_only_if_the_next_primary_has_it_too() -> None:
    primary = server(replicas=1, minimum=1)
    assert risks(primary, server(minimum=1), topology=Topology.SENTINEL) == set()
    assert risks(primary, server(), topology=Topology.SENTINEL) == {"failover"}


@pytest.mark.parametrize("replicas", [0, 1])
def test_refused_wait_is_a_risk_under_sentinel_even_while_the_replica_is_away(replicas: int) -> None:
    primary = server(replicas=replicas, refuses="WAIT")
    assert risks(primary, *[server()] * replicas, topology=Topology.SENTINEL, SIMPUL_IN_SYNC_MIN="1") == {"failover"}


def test_servers_share_a_risk_and_a_backup_replica_has_none() -> None:
    evicting = {"maxmemory_policy": "allkeys-lru"}
    servers = {"a:1": server(**evicting), "b:1": server(**evicting), "c:1": server(slave_priority="0", **evicting)}
    config = load({"SIMPUL_ACCEPT_RISKS": "flush"})
    (risk,) = risks_of_group(servers, config)
    assert (risk.accepted_as, risk.addresses) == ("eviction", ("a:1", "b:1"))
    assert "SIMPUL_ACCEPT_RISKS=eviction,flush " in how_to_accept([risk], config)
