"""A restored snapshot that had its own failover looks like a promoted replica, but lacks the later writes."""

import shutil
from contextlib import ExitStack

import pytest

from tests.cluster.redis.proxied_site import Site
from tests.harness.clients.traffic import consume_all
from tests.harness.redis.redis_servers import ask
from tests.harness.support import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def site(request, tmp_path):
    with ExitStack() as stack:
        yield Site(stack, tmp_path, version=getattr(request, "param", ""))


def copy_after_its_own_failover(site):
    ask(site.primary, "SAVE")
    folder = site.primary.folder.with_name("restored")
    folder.mkdir()
    shutil.copy(site.primary.folder / "dump.rdb", folder)
    copy = site.start_replica("copy", site.start_server(folder.name))
    ask(copy, "REPLICAOF", "NO", "ONE")
    return copy


def test_a_node_stays_and_warns_when_the_address_leads_to_a_copy_that_had_its_own_failover(site):
    copy = copy_after_its_own_failover(site)
    site.publish("before")
    site.proxy.target_port = copy.port
    wait_until(lambda: site.warning("address_moved") or site.node.get("/readyz").json.get("data_losses"), "a decision")
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]
    assert site.warning("address_moved")


@pytest.mark.release
@pytest.mark.parametrize("site", ["0.12.0"], indirect=True)
def test_a_node_of_0_12_follows_the_same_copy_and_loses_a_message(site):
    copy = copy_after_its_own_failover(site)
    site.publish("before")
    site.proxy.target_port = copy.port
    wait_until(lambda: site.node.get("/readyz").json.get("data_losses"), "the loss")
    site.publish("after")
    assert consume_all(site.node, "t") == ["after"]


def test_a_node_follows_two_promotions_in_a_row_that_began_with_an_in_sync_replica(site):
    site.publish("before")
    ask(site.replica, "REPLICAOF", "NO", "ONE")
    second = site.start_replica("second", site.replica)
    ask(second, "REPLICAOF", "NO", "ONE")
    site.proxy.target_port = second.port
    wait_until(lambda: site.node.get("/raft/state").json["generation"] == 2, "the new primary")
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]
