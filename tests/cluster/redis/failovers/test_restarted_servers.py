"""A restart is not a promotion: real servers behind a proxy. test_primary_rule.py enumerates the histories."""

from contextlib import ExitStack

import pytest

from simpul_server.store.durability.removal_rule import ADDRESS_MOVE_S
from tests.cluster.redis.proxied_site import Site
from tests.harness.clients.traffic import consume_all
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, server_binaries, wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def site(request, tmp_path):
    with ExitStack() as stack:
        yield Site(stack, tmp_path, getattr(request, "param", DEFAULT_FLAVOUR))


@pytest.mark.release
@pytest.mark.parametrize("site", list(server_binaries()), indirect=True)
def test_a_node_stays_and_warns_when_the_address_leads_to_a_replica_that_restarted_as_a_primary(site):
    ask(site.replica, "SAVE")
    site.publish("before")
    site.replica.kill()
    site.replica.start()
    site.proxy.target_port = site.replica.port
    warning = wait_until(lambda: site.warning("address_moved"), "the warning")
    assert warning["action"] in site.node.log.read_text()
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("is_restarted", [True, False])
def test_the_status_says_to_move_the_address_back_once_the_other_primary_is_a_replica(site, is_restarted):
    def warning():
        site.node.post("/queue/publish", {"topic": "traffic", "data": "x"})  # so that the replica is never silent
        return str(site.warning("address_moved") or "")

    other = site.start_server("other")
    site.proxy.target_port = other.port
    wait_until(lambda: "leads to another primary" in warning(), "the first warning")
    if is_restarted:
        other.kill()
        other.start("--replicaof", "127.0.0.1", str(site.primary.port))
    else:
        ask(other, "REPLICAOF", "127.0.0.1", site.primary.port)
    wait_until(lambda: "leads to a replica" in warning(), "the second warning")
    action = site.warning("address_moved")["action"]
    assert "Move the address back" in action
    assert "make" not in action
    site.proxy.target_port = site.primary.port
    wait_until(lambda: not warning(), "the end of the warning")
    assert site.node.log.read_text().count("leads to a replica") == 1


def test_a_killed_primary_that_returns_after_the_promotion_is_refused_until_the_address_moves(site):
    ask(site.primary, "SAVE")
    site.publish("before")
    site.primary.kill()
    ask(site.replica, "REPLICAOF", "NO", "ONE")
    site.primary.start()
    assert "address lead only to" in site.wait_for_fault(f"responds at 127.0.0.1:{site.replica.port}")
    site.proxy.target_port = site.replica.port
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("minimum", [0, 1])
def test_a_primary_that_restarts_beside_a_detached_replica_is_accepted_once_that_server_stops(site, minimum):
    site.start_replica("remaining", site.primary)
    wait_until(lambda: complete_replicas(site.node) == 2, "both replicas to be verified")
    for server in (site.primary, site.replica):
        ask(server, "CONFIG", "SET", "min-replicas-to-write", minimum)
    site.publish("before")
    ask(site.replica, "REPLICAOF", "NO", "ONE")
    ask(site.primary, "SAVE")
    site.primary.kill()
    site.primary.start("--min-replicas-to-write", str(minimum))
    advice = site.wait_for_fault(f"responds at 127.0.0.1:{site.replica.port}")
    assert "If you have only detached it, stop it" in advice
    assert ("give it a replica" in advice) == bool(minimum)
    site.replica.kill()
    # The usual deadline would outlast the refusal, which also ends by itself.
    wait_until(lambda: site.node.get("/raft/state").json["generation"] > 1, "the acceptance", ADDRESS_MOVE_S * 0.75)
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]


def test_a_primary_that_restarts_after_a_detached_replica_has_stopped_is_never_refused(site):
    site.publish("before")
    ask(site.replica, "REPLICAOF", "NO", "ONE")
    site.wait_for_fault("it has become a primary")
    site.replica.kill()
    ask(site.primary, "SAVE")
    site.primary.kill()
    site.primary.start()
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]
    assert "responds at" not in site.node.log.read_text()


def test_the_refusal_of_a_primary_that_restarts_empty_advises_moving_to_the_detached_replica(site):
    ask(site.replica, "REPLICAOF", "NO", "ONE")
    site.primary.kill()
    site.primary.start("--dbfilename", "missing.rdb")
    site.wait_for_fault(f"a more recent primary responds at 127.0.0.1:{site.replica.port}")
    assert "If you have only detached it" not in site.node.log.read_text()


def test_the_status_warns_of_a_chained_replica(site):
    assert not site.warning("chained_replica")
    ask(site.start_server("chained"), "REPLICAOF", "127.0.0.1", site.replica.port)
    warning = wait_until(lambda: site.warning("chained_replica"), "the warning")
    assert f":{site.replica.port} " in warning["detail"]
