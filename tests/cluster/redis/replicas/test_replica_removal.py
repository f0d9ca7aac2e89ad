"""The leader asks real sentinels and primaries before a replica leaves the in-sync set.

test_removal_rule.py has the rule, and tests/chaos/second_faults has whole failovers.
"""

from contextlib import suppress
from math import inf
from pathlib import Path
from types import SimpleNamespace

import pytest

from simpul_server.settings import redis_url
from simpul_server.store.connection.dial import DialError
from simpul_server.store.durability.removal_rule import ElectorReport
from simpul_server.store.topology.electors import Electors
from simpul_server.store.topology.sentinel import Sentinels
from tests.cluster.redis.reported_status import in_sync_ports, wait_for_fault
from tests.cluster.write_probes import PUBLISH, refusal_code
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import SERVICE, ask, hang, redis_cluster, sentinel_url, watched
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, cluster, eventually, wait_until

pytestmark = pytest.mark.slow


def test_a_hung_replica_leaves_only_with_a_majority_of_sentinels_and_a_dead_one_without(tmp_path: Path) -> None:
    with (
        watched(tmp_path / "redis", DEFAULT_FLAVOUR, 3, ("--min-replicas-to-write", "1")) as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        healthy, hung, dead = redis.replicas
        wait_until(lambda: complete_replicas(node) == 3, "the replicas to be in sync")
        hang(*redis.sentinels[1:], hung)
        dead.process.kill()
        wait_until(lambda: refusal_code(node) == "store_too_few_replicas", "writes to be refused")
        assert "min-replicas-to-write" in wait_for_fault(node, f"{redis.sentinels[2].port} could promote it")["action"]
        wait_until(lambda: {*in_sync_ports(node)} == {healthy.port, hung.port}, "the dead replica to leave")

        redis.sentinels[1].resume()
        wait_until(lambda: node.post(*PUBLISH).status == 200, "writes")
        wait_until(lambda: in_sync_ports(node) == [healthy.port], "the hung replica to leave")
        wait_until(lambda: "in-sync set" not in str(node.get("/cluster").json["wrong"]), "the fault to end")


def test_a_silent_replica_stays_in_the_set_while_one_sentinel_promotes_it(tmp_path: Path) -> None:
    """The other sentinels hang, so the replica cannot leave merely because the objection is late."""
    with (
        watched(tmp_path / "redis", DEFAULT_FLAVOUR, 2, ("--min-replicas-to-write", "1")) as redis,
        cluster(tmp_path, sentinel_url(redis.sentinels[2]), nodes=1) as (node,),
    ):
        wait_until(lambda: complete_replicas(node) == 2, "the replicas to be in sync")
        promoter = redis.sentinels[2]
        ask(promoter, "SENTINEL", "SET", SERVICE, "failover-timeout", 600_000)
        # The failover cannot end, because the replicas refuse their promotion.
        for replica in redis.replicas:
            ask(replica, "ACL", "SETUSER", "default", "-slaveof", "-replicaof")
        ask(promoter, "SENTINEL", "FAILOVER", SERVICE)
        hang(redis.replica, *redis.sentinels[:2])
        assert node.post(*PUBLISH).status != 200
        wait_for_fault(node, f"{promoter.port} reports a failover")


@pytest.mark.parametrize("flavour", ["redis-6.2", DEFAULT_FLAVOUR, "valkey-9"])
async def test_asking_a_sentinel_for_its_last_vote_casts_none(tmp_path: Path, flavour: str) -> None:
    with watched(tmp_path, flavour) as redis:
        sentinel = redis.sentinels[0]
        roster = Sentinels(redis_url.parse(sentinel_url(sentinel)), client_name="test", timeout_s=1).roster
        address = f"127.0.0.1:{sentinel.port}"
        assert (await roster.query(address, DEADLINE_S)).vote_epoch == 0
        request = ("SENTINEL", "IS-MASTER-DOWN-BY-ADDR", "127.0.0.1", redis.primary.port, 1, "winner")
        assert ask(sentinel, *request)[1:] == [b"winner", 1]
        assert roster.open_vote(address, await roster.query(address, DEADLINE_S)) == 1


async def test_a_sentinel_that_was_just_reset_does_not_confirm_a_primary_that_it_cannot_reach(tmp_path: Path) -> None:
    with watched(tmp_path, DEFAULT_FLAVOUR) as redis:
        sentinel = redis.sentinels[0]
        url = redis_url.parse(sentinel_url(sentinel))
        electors = Electors(url, Sentinels(url, client_name="test", timeout_s=1), b"", client_name="test")
        link = SimpleNamespace(address=f"127.0.0.1:{redis.primary.port}")
        (query,) = (await electors.queries(link, "run id")).values()

        async def report() -> ElectorReport | None:
            with suppress(DialError, TimeoutError):
                return await query()
            return None

        assert (await eventually(report, "a report")).last_contact_s > -inf
        hang(redis.primary)
        ask(sentinel, "SENTINEL", "RESET", SERVICE)
        assert (await eventually(report, "a report")).last_contact_s == -inf


@pytest.mark.release
def test_a_hung_replica_of_a_redis_cluster_leaves_once_the_other_primaries_confirm_the_primary(tmp_path: Path) -> None:
    options = ("--repl-ping-replica-period", "1")  # an idle replica lags only behind pings
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=2, options=options) as redis:
        primary, *electors = redis.primaries
        with cluster(tmp_path, redis.url, nodes=1, SIMPUL_IN_SYNC_MIN="1") as (node,):
            wait_until(lambda: complete_replicas(node) == 6, "the replicas to be in sync")
            for elector in electors:
                ask(elector, "ACL", "SETUSER", "default", "-cluster")
            hang(redis.replica_of(primary))
            wait_for_fault(node, "did not confirm contact with the primary")
            ask(electors[0], "ACL", "SETUSER", "default", "+cluster")
            wait_until(lambda: complete_replicas(node) == 5, "the replica to leave")
