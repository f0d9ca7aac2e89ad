"""The only address in REDIS_URL leads to another primary, while the accepted one keeps running."""

import shutil
from contextlib import ExitStack

import pytest

from tests.cluster.redis.proxied_site import Site
from tests.harness.clients.traffic import consume_all
from tests.harness.redis.redis_servers import ask
from tests.harness.support import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def site(release, tmp_path):
    with ExitStack() as stack:
        yield Site(stack, tmp_path, release=release)


def copy_after_its_own_failover(site):
    """A restored snapshot that had its own failover looks like a promoted replica, but lacks the later writes."""
    ask(site.primary, "SAVE")
    folder = site.primary.folder.with_name("restored")
    folder.mkdir()
    shutil.copy(site.primary.folder / "dump.rdb", folder)
    copy = site.start_replica("copy", site.start_server(folder.name))
    ask(copy, "REPLICAOF", "NO", "ONE")
    return copy


def test_a_node_stays_and_warns_when_the_address_leads_to_a_copy_that_had_its_own_failover(site):
    """0.12.0 followed the copy, and lost the first message."""

    def has_decided():
        # An idle replica confirms only once a second, so on a busy machine it could count as silent.
        site.node.post("/queue/publish", {"topic": "traffic", "data": "x"})
        return site.warning("address_moved") or site.node.get("/readyz").json.get("data_losses")

    copy = copy_after_its_own_failover(site)
    site.publish("before")
    site.proxy.target_port = copy.port
    wait_until(has_decided, "a decision")
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]
    assert "Do not stop the old primary or its replicas" in str(site.warning("address_moved"))


def test_a_node_follows_two_promotions_in_a_row_that_began_with_an_in_sync_replica(site):
    site.publish("before")
    ask(site.replica, "REPLICAOF", "NO", "ONE")
    second = site.start_replica("second", site.replica)
    ask(second, "REPLICAOF", "NO", "ONE")
    site.proxy.target_port = second.port
    wait_until(lambda: site.node.get("/raft/state").json["generation"] == 2, "the new primary")
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]


def test_the_idle_barrier_connection_is_pinged_and_confirms_writes_while_the_address_leads_elsewhere(site):
    """0.12.0 sent nothing on it, so proxies closed it."""

    def barrier_commands():
        clients = site.primary.kept_client().client_list()
        return [client["cmd"] for client in clients if client["name"].endswith("-barrier")]

    site.publish("before")
    site.proxy.target_port = site.start_server("restarted").port
    wait_until(lambda: barrier_commands() == ["ping"], "a PING on the barrier's connection")
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]
