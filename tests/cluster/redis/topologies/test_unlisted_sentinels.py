"""A REDIS_URL that omits sentinels, with real servers. tests/chaos/second_faults has the network partitions."""

import re
import socket
from pathlib import Path

import pytest

from tests.cluster.redis.check_command import checked
from tests.cluster.redis.reported_status import details, status_text, wait_for_fault
from tests.cluster.write_probes import PUBLISH, refusal_code, serves_from
from tests.harness.network.loopback import needs_loopback_range
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import SERVICE, Watched, ask, hang, sentinel_url, watched
from tests.harness.redis.shipped_redis import AS_SHIPPED
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, cluster, wait_until

pytestmark = pytest.mark.slow

MINIMUM_1 = ("--min-replicas-to-write", "1")


def wait_for_subscriptions(redis: Watched) -> None:
    def are_subscribed() -> bool:
        return all(b" sub=1 " in ask(sentinel, "CLIENT", "LIST") for sentinel in redis.sentinels)

    wait_until(are_subscribed, "a subscription at each sentinel")


def test_unlisted_sentinels_decide_whether_a_silent_replica_leaves(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR, 2, MINIMUM_1) as redis:
        listed, *unlisted = redis.sentinels
        with cluster(tmp_path, sentinel_url(listed), nodes=1) as (node,):
            wait_until(lambda: complete_replicas(node) == 2, "the replicas to be in sync")
            wait_for_subscriptions(redis)
            hang(redis.replica, *unlisted)
            wait_until(lambda: refusal_code(node) == "store_too_few_replicas", "writes to be refused")
            wait_for_fault(node, f":{unlisted[0].port}")

            hang(listed)
            for sentinel in unlisted:
                sentinel.resume()
            wait_until(lambda: node.post(*PUBLISH).status == 200, "writes without the listed sentinel")


def test_failover_is_followed_after_the_only_listed_sentinel_is_lost(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR) as redis:
        listed, unlisted, _ = redis.sentinels
        with cluster(tmp_path, sentinel_url(listed), nodes=1) as (node,):
            wait_for_subscriptions(redis)
            hang(listed)
            ask(unlisted, "SENTINEL", "FAILOVER", SERVICE)
            wait_until(lambda: serves_from(node, redis.replica.port), "the new primary")


@pytest.mark.needs_server("redis-7")
def test_status_and_check_warn_of_a_partial_url_only_while_the_permissions_are_missing(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", "redis-7", 2, MINIMUM_1) as redis:
        url, warning = sentinel_url(redis.sentinels[0]), "warning REDIS_URL names 1 of 3 sentinels"
        with cluster(tmp_path, url, nodes=1) as (node,):
            wait_until(lambda: complete_replicas(node) == 2, "the replicas to be in sync")
            wait_for_subscriptions(redis)
            assert not details(node, "sentinels_omitted")
            assert checked(url, "--json")[1]["warnings"] == []

            for sentinel in redis.sentinels:
                ask(sentinel, "ACL", "SETUSER", "default", "-sentinel|myid", "-sentinel|sentinels")
            wait_until(lambda: warning in status_text(node), "the warning")
            exit_code, output = checked(url)
            assert (exit_code, warning in output) == (0, True)
            assert checked(redis.url, "--json")[1]["warnings"] == []

            hang(redis.replica, *redis.sentinels[1:])
            wait_until(lambda: node.post(*PUBLISH).status == 200, "the listed sentinel to decide alone")


@needs_loopback_range
@pytest.mark.needs_server("redis-7")
def test_primary_is_found_over_tls_when_the_first_address_of_a_name_drops_packets(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def look_up(host: str, **_: float) -> list[str]:
        return ["127.0.0.2", "127.0.0.1"] if host == "sentinels" else [host]

    monkeypatch.setattr("simpul_server.store.connection.dial.look_up", look_up)
    monkeypatch.setattr("simpul_server.store.topology.sentinel.SENTINEL_TIMEOUT_S", DEADLINE_S)
    with watched(tmp_path, "redis-7", overrides=AS_SHIPPED) as redis:
        port = redis.sentinels[0].port
        url = re.sub("@[^/]+", f"@sentinels:{port}", redis.url, count=1)
        with socket.create_server(("127.0.0.2", port), backlog=0) as full, socket.create_connection(full.getsockname()):
            assert "not valid for 'sentinels'" in checked(url)[1], "the certificate names only the address"
            assert checked(f"{url}&ssl_check_hostname=false")[0] == 0
