"""A restart is not a promotion: real servers behind a proxy. test_primary_rule.py enumerates the histories."""

from contextlib import ExitStack

import pytest

from tests.harness.clients.traffic import consume_all
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, cluster, redis_server, server_binaries, wait_until

pytestmark = pytest.mark.slow


class Site:
    """A node whose address leads to a primary with one in-sync replica."""

    def __init__(self, stack, folder, flavour):
        self._stack, self._folder, self._flavour = stack, folder, flavour
        self.primary, self.replica = self.start_server("primary"), self.start_server("replica")
        ask(self.replica, "REPLICAOF", "127.0.0.1", self.primary.port)
        proxies = ProxyThread()
        stack.callback(proxies.stop)
        self.proxy = Proxy(proxies, self.primary.port)
        (self.node,) = stack.enter_context(cluster(folder, f"redis://127.0.0.1:{self.proxy.port}", nodes=1))
        wait_until(lambda: complete_replicas(self.node) == 1, "the replica to be verified")

    def start_server(self, name):
        server = redis_server(self._folder / name, self._flavour, "--repl-diskless-sync-delay", "0")
        return self._stack.enter_context(server)

    def publish(self, data):
        body = {"topic": "t", "data": data, "request_id": data}
        wait_until(lambda: self.node.post("/queue/publish", body).status == 200, "writes")

    def warning(self, kind):
        warnings = self.node.get("/cluster").json["early_warnings"]
        return next((warning for warning in warnings if warning["kind"] == kind), None)


@pytest.fixture
def site(request, tmp_path):
    with ExitStack() as stack:
        yield Site(stack, tmp_path, getattr(request, "param", DEFAULT_FLAVOUR))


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


def test_a_killed_primary_that_returns_after_the_promotion_is_refused_until_the_address_moves(site):
    ask(site.primary, "SAVE")
    site.publish("before")
    site.primary.kill()
    ask(site.replica, "REPLICAOF", "NO", "ONE")
    site.primary.start()
    reason = f"a more recent primary responds at 127.0.0.1:{site.replica.port}"
    wait_until(lambda: reason in str(site.node.get("/cluster").json["wrong"]), "the refusal")
    site.proxy.target_port = site.replica.port
    site.publish("after")
    assert consume_all(site.node, "t") == ["before", "after"]


def test_the_status_warns_of_a_chained_replica(site):
    assert not site.warning("chained_replica")
    ask(site.start_server("chained"), "REPLICAOF", "127.0.0.1", site.replica.port)
    warning = wait_until(lambda: site.warning("chained_replica"), "the warning")
    assert f":{site.replica.port} " in warning["detail"]
