"""Three real nodes survive the loss of their leader."""

from tests.harness.nodes.raft_cluster import decide, joined, kill, leader_of, others
from tests.harness.support import PATIENT, cluster, keep_delegation, wait_until

LOCK = {"resource": "r", "owner": "alice", "ttl_ms": 600_000}


def test_locks_and_messages_survive_a_killed_leader_and_another_node_takes_over(tmp_path, server):
    with cluster(tmp_path, server.url, **PATIENT | {"SIMPUL_ELECTION_MS": "1000"}) as nodes:
        keep_delegation(joined(nodes), {})
        token = wait_until(lambda: nodes[0].post("/lock/acquire", LOCK).json.get("token"), "the lock")
        nodes[0].ok("/queue/publish", topic="t", data="before")

        kill(leader := leader_of(nodes))

        first, second = survivors = others(nodes, leader)
        leader_of(survivors)
        wait_until(lambda: decide(first, 777).status == 200, "a decision of the new leader")
        assert [holder["token"] for holder in second.get("/lock/r").json["holders"]] == [token]
        assert second.ok("/queue/consume", topic="t")["message"]["data"] == "before"
