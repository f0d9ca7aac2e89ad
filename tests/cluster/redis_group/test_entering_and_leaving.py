"""A cluster enters and leaves a replication group in a planned stop, and nodes with a wrong URL do no harm."""

from contextlib import ExitStack

from tests.cluster.redis_group.status import acquire, message_ids, publish, require_held, wait_for_text
from tests.harness.nodes.raft_cluster import leader_of, others
from tests.harness.redis.replication_group import PATIENT, GroupMember, server_states
from tests.harness.support import cluster, founders, wait_until


def restart_with(nodes, redis_url):
    for node in nodes:
        node.stop()
    for node in nodes:
        node.env["REDIS_URL"] = redis_url
        node.spawn()
    for node in nodes:
        node.wait_for("/livez")


def test_cluster_enters_and_leaves_a_group_with_its_messages_and_locks(tmp_path, group):
    first, *_ = group.servers
    first.kept_client().replicaof("NO", "ONE")
    with cluster(tmp_path, first.url, **PATIENT) as nodes, ExitStack() as sentinel:
        node, last = nodes[0], nodes[-1]
        publish(node, "before")
        hold = acquire(node)
        sentinel.enter_context(sentinel.enter_context(first.client()).pubsub()).subscribe("__sentinel__:hello")

        last.stop()
        restart_with(nodes[:-1], group.url)
        wait_for_text(node, "wrong", "Start n3 with it")
        last.env["REDIS_URL"] = group.url
        last.start(ready=False)
        wait_for_text(node, "wrong", "sentinel")
        forced = node.post("/cluster/fail-over", {"address": first.address, "accept_loss": True})
        assert forced.json["code"] == "failover_refused"
        sentinel.close()

        assert group.wait_until_in_sync(node)[0] is first
        wait_for_text(node, "early_warnings", "--replicaof 127.0.0.1 0")
        node.ok("/cluster/fail-over")
        second, *_ = group.wait_until_in_sync(node)
        assert "--replicaof" not in str(node.get("/cluster").json["early_warnings"])
        publish(node, "inside")

        restart_with(nodes, second.url)
        publish(node, "after")
        assert message_ids(node) == ["before", "inside", "after"]
        require_held(node, hold)
        status = node.get("/cluster").json
        assert (status["data_losses"], "redis_group" in status) == ([], False)


def test_node_whose_url_names_no_group_refuses_requests_and_hands_over_its_leadership(tmp_path, group):
    with cluster(tmp_path, group.url, **PATIENT) as nodes:
        primary, *_ = group.wait_until_in_sync(nodes[0])
        wrong, right, third = nodes
        restart_with([wrong], primary.url)
        wait_for_text(wrong, "wrong", "this node's REDIS_URL names none")
        assert wrong.post("/queue/publish", {"topic": "t", "data": 1}).status == 503

        third.stop()
        right.stop()
        right.env["SIMPUL_ELECTION_MS"] = "60000"  # so only the node with the wrong URL can be elected
        right.start(ready=False)
        wait_until(lambda: leader_of(others(nodes, third)) is right, "the leadership to be handed over")
        primary.kill()
        publish(right, "after")
        assert "no longer manage" not in wrong.log.read_text()


def test_first_start_refuses_servers_with_data_of_their_own(tmp_path, group):
    for server in group.servers[:2]:
        client = server.kept_client()
        client.replicaof("NO", "ONE")
        client.set("theirs", server.address)
        client.replicaof("127.0.0.1", 0)
    (node,) = founders(tmp_path, group.url, 1, **PATIENT)
    node.start(ready=False)
    try:
        wait_for_text(node, "wrong", "several servers have data of their own")
        assert [server.info()["master_port"] for server in group.servers] == [0, 0, 0]
    finally:
        node.stop()


def test_refused_first_choice_lists_the_running_primary_as_overwritten(tmp_path, group):
    primary, replica, absent = group.servers
    absent.kill()
    primary.kept_client().replicaof("NO", "ONE")
    replica.kept_client().replicaof("127.0.0.1", primary.port)
    with cluster(tmp_path, primary.url, 1, **PATIENT) as (node,):
        wait_for_text(node, "redis", f"'in_sync': ['{replica.address}']")
        restart_with([node], group.url)
        wait_for_text(node, "wrong", f"Start {absent.address}")
        refusal = node.post("/cluster/fail-over", {"address": replica.address}).json
        node.ok("/cluster/fail-over", address=replica.address, accept_loss=True)
        wait_until(lambda: primary.info().get("master_port") == replica.port, "the old primary to follow")
        assert refusal["overwritten"] == f"{primary.address}, {absent.address}"


def test_leader_takes_in_no_server_that_only_its_own_url_names(tmp_path, group):
    stranger = GroupMember(tmp_path / "stranger", group.servers[0].flavour)
    with cluster(tmp_path, group.url, **PATIENT) as nodes, ExitStack() as cleanup:
        cleanup.callback(stranger.kill)
        stranger.start()
        primary, *_ = group.wait_until_in_sync(nodes[0])
        wrong, right, third = nodes
        third.stop()  # so no URL has a majority
        wrong.stop()
        right.env["SIMPUL_ELECTION_MS"] = "60000"
        restart_with([right], group.url)
        wrong.env["REDIS_URL"] = f"{group.url},{stranger.address}"
        wrong.start()
        publish(wrong, "before")
        primary.kill()
        publish(wrong, "after")
        assert stranger.info()["master_port"] == 0

        third.env["REDIS_URL"] = wrong.env["REDIS_URL"]
        third.start(ready=False)
        wait_until(lambda: stranger.info()["master_link_status"] == "up", "a copy once most nodes name the server")


def test_replica_whose_primary_is_spelled_with_capitals_counts_as_in_sync(tmp_path, group):
    primary, *replicas = group.servers
    primary.kept_client().replicaof("NO", "ONE")
    for replica in replicas:
        replica.kept_client().replicaof("LocalHost", primary.port)
        wait_until(lambda replica=replica: replica.info()["master_link_status"] == "up", "its copy")
    with cluster(tmp_path, group.url.replace("127.0.0.1", "LocalHost"), 1, **PATIENT) as (node,):
        wait_until(lambda: sorted(server_states(node).values()) == ["in_sync", "in_sync", "primary"], "both replicas")
