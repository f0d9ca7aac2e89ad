"""A server can announce any text as its address. If that is not host:port, the server is unreachable."""

from pathlib import Path

import pytest

from simpul_server.settings import redis_url
from simpul_server.store.connection.dial import DialError, dial
from tests.cluster.redis.replicas.setups import checked_risks, primary_with
from tests.cluster.redis.reported_status import risks
from tests.cluster.write_probes import PUBLISH
from tests.harness.clients.traffic import ok
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, cluster, free_port, wait_until


@pytest.mark.slow
def test_replica_that_announces_a_host_in_brackets_is_unreachable(tmp_path: Path) -> None:
    with primary_with(tmp_path, ("--replica-announce-ip", "[::1]")) as (primary, _):
        assert "is not host:port" in checked_risks(primary)["replica_unknown"]
        with cluster(tmp_path, primary.url, nodes=1) as (node,):
            wait_until(lambda: "is not host:port" in risks(node).get("replica_unknown", ""), "the warning")
            ok(node.post(*PUBLISH))


@pytest.mark.release
def test_node_serves_a_redis_cluster_whose_replicas_announce_a_host_in_brackets(tmp_path: Path) -> None:
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=1) as redis:
        for server in redis.servers:
            if server not in redis.primaries:
                ask(server, "CONFIG", "SET", "replica-announce-ip", "[::1]")
                ask(server, "CLIENT", "KILL", "TYPE", "master")
        with cluster(tmp_path, redis.url, nodes=1) as (node,):
            wait_until(lambda: b"is not host:port" in node.get("/cluster").body, "the warning")
            ok(node.post(*PUBLISH))


@pytest.mark.parametrize(
    "address",
    [
        "[[::1]]:{port}",
        "[127.0.0.1:{port}]:{port}",
        "127.0.0.1]:{port}",
        "127.0.0.1:70000",
        "127.0.0.1:-1",
        "127.0.0.1:{port}?db=x",
        "user@127.0.0.1:{port}",
        "127.0.0.%31:{port}",
    ],
)
async def test_malformed_address_of_a_server_or_sentinel_is_not_dialed(address: str) -> None:
    port = free_port()
    url = redis_url.parse(f"redis+sentinel://127.0.0.1:{port}/main")
    for server_at in (url.server, url.sentinel):
        with pytest.raises(DialError, match="is not host:port"):
            await dial(server_at(address.format(port=port)), client_name="test", timeout_s=DEADLINE_S)


@pytest.mark.parametrize("address", ["127.0.0.1:1", "[::1]:1", "[FE80::1%eth0]:1", "Redis_0.svc.:65535", "bücher:1"])
def test_usual_addresses_are_valid(address: str) -> None:
    assert redis_url.is_address(address)
