"""A leader that loses its traffic to Redis hands over, so that the other nodes can go on writing."""

from tests.cluster.redis_group.status import publish
from tests.harness.network.proxy import Proxy, ProxyThread, process_of
from tests.harness.nodes.raft_cluster import leader_of, others
from tests.harness.redis.redis_servers import ask
from tests.harness.support import cluster, wait_until

FAILOVER_MS = "14000"
"""The leader's remaining replica has no follower, so it would wait five times as long: beyond the test's deadline."""


def test_leader_whose_host_loses_the_other_servers_hands_over_and_the_primary_stays(tmp_path, group, request):
    thread = ProxyThread()
    request.addfinalizer(thread.stop)
    proxies = {server: Proxy(thread, server.port) for server in group.servers}
    for server, proxy in proxies.items():
        server.address = f"127.0.0.1:{proxy.port}"
        ask(server, "CONFIG", "SET", "replica-announce-port", proxy.port)
    with cluster(tmp_path, group.url, SIMPUL_FAILOVER_MS=FAILOVER_MS) as nodes:
        primary, local_replica, other_replica = group.wait_until_in_sync(nodes[0])
        leader = leader_of(nodes)
        survivors = others(nodes, leader)
        on_host = [leader.process.pid, local_replica.process.pid]
        for proxy in (proxies[primary], proxies[other_replica]):
            proxy.hold(lambda port, proxy=proxy: process_of(port, proxy.port, on_host) is not None)

        wait_until(lambda: "should lead" in leader.log.read_text(), "the leader to hand over")
        publish(survivors[0], "without the replica on that host")

        assert leader_of(nodes) in survivors
        assert primary.info()["role"] == "master"
