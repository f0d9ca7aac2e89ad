"""One node, and real Redis servers behind a proxy that the test moves."""

from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, cluster, redis_server, wait_until


class Site:
    """A node whose address leads to a primary with one in-sync replica."""

    def __init__(self, stack, folder, flavour=DEFAULT_FLAVOUR, release=None):
        """With a `release`, the node is of that release."""
        self._stack, self._folder, self._flavour = stack, folder, flavour
        self.primary = self.start_server("primary")
        self.replica = self.start_replica("replica", self.primary)
        proxies = ProxyThread()
        stack.callback(proxies.stop)
        self.proxy = Proxy(proxies, self.primary.port)
        sources = {"PYTHONPATH": release.python_path} if release else {}
        (self.node,) = stack.enter_context(cluster(folder, f"redis://127.0.0.1:{self.proxy.port}", nodes=1, **sources))
        wait_until(lambda: complete_replicas(self.node) == 1, "the replica to be verified")

    def start_server(self, name, *options):
        server = redis_server(self._folder / name, self._flavour, "--repl-diskless-sync-delay", "0", *options)
        return self._stack.enter_context(server)

    def start_replica(self, name, primary):
        replica = self.start_server(name)
        ask(replica, "REPLICAOF", "127.0.0.1", primary.port)
        wait_until(lambda: ask(replica, "INFO", "replication")["master_link_status"] == "up", "the full copy")
        return replica

    def publish(self, data):
        body = {"topic": "t", "data": data, "request_id": data}
        wait_until(lambda: self.node.post("/queue/publish", body).status == 200, "writes")

    def warning(self, kind):
        warnings = self.node.get("/cluster").json["early_warnings"]
        return next((warning for warning in warnings if warning["kind"] == kind), None)

    def wait_for_fault(self, text):
        """Returns all faults in the status, once one of them has this text."""

        def faults():
            found = str(self.node.get("/cluster").json["wrong"])
            return found if text in found else ""

        return wait_until(faults, f"{text!r} in the status")
