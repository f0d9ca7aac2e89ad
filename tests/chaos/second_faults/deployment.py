"""Three nodes with default settings, and Redis as sentinel.md sets it up, except for what `Setup` names.

Processes are named by their role at the start: `primary`; `candidate`, the replica that Sentinel prefers; `replica`;
`elector1` to `elector3`; `leader`, `follower1` and `follower2`. The electors are sentinels. In a Redis Cluster they are
the other primaries, and there is no `elector1`. Behind one address, the nodes know only a name that resolves to the
primary, and the steps of a scenario move it.
"""

import re
import signal
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from simpul_server.cli.host.redis_setup import SYNC_AT_ONCE, Instance
from simpul_server.keys import Keys
from simpul_server.store.connection.incarnation import describes
from simpul_server.store.connection.redis_permissions import OF_SENTINEL, Rights
from simpul_server.tls import private_authority
from tests.chaos.second_faults import haproxy
from tests.chaos.second_faults.network import MOVING_NAME, Network
from tests.harness.nodes.raft_cluster import complete_replicas, leader_of, others
from tests.harness.nodes.releases import LATEST, Release
from tests.harness.redis.redis_servers import SERVICE, ask
from tests.harness.redis.shipped_redis import (
    AS_SHIPPED,
    FAILOVER_TIMEOUT,
    NO_TLS_OR_PASSWORD,
    ConfiguredServer,
    Overrides,
    ShippedRedis,
    start_replicated,
)
from tests.harness.support import ROOT, NodeProcess, require, wait_until

NODES = ("leader", "follower1", "follower2")
ELECTORS = ("elector1", "elector2", "elector3")
NODE_TIMEOUT_MS = 10_000
FAILOVER_TIMEOUT_MS = 10_000
"""Shorter than shipped, because sentinels repeat a failed election only after twice this time."""
_PORT = 6379
_SENTINEL_PORT = 26379
_HIDDEN_HOST = "127.0.0.99"
_ALL_HOSTS = [f"127.0.0.{number}" for number in range(11, 31)]


@dataclass(frozen=True)
class Setup:
    is_cluster: bool = False
    replicas: int = 2
    sentinels: int = 3
    minimum: int = 1
    """The `min-replicas-to-write` of Redis."""
    in_sync_min: str = ""
    has_old_followers: bool = False
    listed: tuple[str, ...] = ()
    """The sentinels in REDIS_URL, if it does not list all."""
    has_one_address: bool = False
    """Whether REDIS_URL has only MOVING_NAME. That is also the only name in the certificate of Redis."""
    balance: str = ""
    """If it is set, the one address is that of an HAProxy with this algorithm."""
    proxy_idle_s: int = 0
    """If it is set, it replaces the manual's timeouts after which HAProxy closes an idle connection."""
    has_tls: bool = True
    are_replicas_hidden: bool = False
    """Whether replicas announce an address at which the nodes get no response, as at a provider."""
    is_as_shipped: bool = False
    """For published figures. Otherwise Sentinel prefers the candidate and has FAILOVER_TIMEOUT_MS, `minimum` applies,
    and the nodes log in as the restricted users of the manual."""


class Deployment:
    """Its processes end with the process namespace."""

    def __init__(self, folder: Path, setup: Setup, flavour: str, release: str | None) -> None:
        self.network = Network(folder)
        self.setup = setup
        self.servers: dict[str, ConfiguredServer] = {}
        self.nodes: dict[str, NodeProcess] = {}
        self.hosts: dict[str, str] = {}
        self.data_servers = ("primary", "candidate", "replica")[: setup.replicas + 1]
        self.has_old_nodes = setup.has_old_followers or bool(release)
        self.combines_calls = not (setup.is_cluster or self.has_old_nodes)
        """Whether the nodes must offer combined puts and rate limits. Earlier releases may lack them."""
        self._folder, self._flavour = folder, flavour
        self._stalled: set[str] = set()
        self._stopped_nodes: set[str] = set()
        self._env_by_host: dict[str, dict[str, str]] = {}
        url = self._start_cluster() if setup.is_cluster else self._start_sentinels()
        self.nodes = dict(zip(NODES, self._start_nodes(url, release), strict=True))
        self.hosts |= {name: server.host for name, server in self.servers.items()}
        self.hosts |= {name: node.env["SIMPUL_HOST"] for name, node in self.nodes.items()}
        self.url = ",".join(node.url for node in self.nodes.values())

    def _new_instance(self, name: str, port: int) -> Instance:
        host, env = self.network.add_machine()
        self._env_by_host[host] = env
        return Instance(host, port, self._folder / name)

    def _add(self, name: str, server: ConfiguredServer) -> ConfiguredServer:
        server.env = self._env_by_host[server.host]
        self.servers[name] = server
        return server

    def _redis_overrides(self, name: str) -> Overrides:
        if self.setup.is_as_shipped:
            return AS_SHIPPED | self._tls_overrides()
        rules = Rights(Keys("simpul"), of_redis_cluster=self.setup.is_cluster).rules
        hidden = {"replica-announce-ip": _HIDDEN_HOST} if self.setup.are_replicas_hidden else {}
        return (
            self._tls_overrides()
            | hidden
            | {
                "min-replicas-to-write": str(self.setup.minimum if name in self.data_servers else 0),
                "replica-priority": "10" if name == "candidate" else "100",
                "user simpul": f"on >secret resetchannels {' '.join(rules)}",
            }
        )

    def _tls_overrides(self) -> Overrides:
        if not self.setup.has_tls:
            return {name: None for name in NO_TLS_OR_PASSWORD if name.startswith("tls-")}
        if self.setup.has_one_address:
            return {"tls-cert-file": f"{self._folder}/named.pem", "tls-key-file": f"{self._folder}/named-key.pem"}
        return {}

    def _sentinel_overrides(self) -> Overrides:
        if self.setup.is_as_shipped:
            return AS_SHIPPED | self._tls_overrides()
        return self._tls_overrides() | {
            FAILOVER_TIMEOUT: str(FAILOVER_TIMEOUT_MS),
            "user simpul": f"on >secret resetchannels {' '.join(OF_SENTINEL)}",
        }

    def _start_sentinels(self) -> str:
        names = ELECTORS[: self.setup.sentinels]
        servers = {name: self._new_instance(name, _PORT) for name in self.data_servers}
        sentinels = {name: self._new_instance(name, _SENTINEL_PORT) for name in names}
        files = ShippedRedis(self._folder, self._flavour, list(servers.values()), list(sentinels.values()), _ALL_HOSTS)
        private_authority.make_for([MOVING_NAME], self._folder, *private_authority.authority_in(self._folder), "named")
        for name, instance in servers.items():
            self._add(name, files.server(instance, self._redis_overrides(name)))
        primary, *replicas = self.servers.values()
        start_replicated(primary, replicas)
        for name, instance in sentinels.items():
            self._add(name, files.sentinel(instance, self._sentinel_overrides())).start()
        peers = {str(len(names) - 1)}
        wait_until(lambda: {self.sentinel_view(name)["num-other-sentinels"] for name in names} <= peers, "sentinels")
        if self.setup.has_one_address:
            return self._url_with_one_address()
        url = files.url
        if self.setup.listed:
            seeds = ",".join(self.servers[name].address for name in self.setup.listed)
            url = re.sub("@[^/]+", f"@{seeds}", url, count=1)
        return url if self.setup.is_as_shipped else url.replace("//:", "//simpul:") + "&sentinel_username=simpul"

    def _url_with_one_address(self) -> str:
        user = "" if self.setup.is_as_shipped else "simpul"
        host = MOVING_NAME
        if self.setup.balance:
            host, env = self.network.add_machine()
            self.hosts["proxy"] = host
            servers = [self.servers[name].host for name in self.data_servers]
            haproxy.start(self._folder, host, env, servers, self.setup.balance, idle_s=self.setup.proxy_idle_s)
        server = f"{user}:secret@{host}:{_PORT}"
        return f"rediss://{server}?ssl_ca_certs={self._folder}/ca.pem" if self.setup.has_tls else f"redis://{server}"

    def _start_cluster_member(self, name: str) -> ConfiguredServer:
        """The manual sets up no Redis Cluster, so these settings are the test's own."""
        instance = self._new_instance(name, _PORT)
        settings = {
            "bind": instance.host,
            "port": str(instance.port),
            "dir": str(instance.folder),
            "protected-mode": "no",
            "appendonly": "yes",
            "min-replicas-max-lag": "5",
            "cluster-enabled": "yes",
            "cluster-node-timeout": str(NODE_TIMEOUT_MS),
            "cluster-allow-replica-migration": "no",
            **SYNC_AT_ONCE,
            **self._redis_overrides(name),
        }
        command = [require(self._flavour), f"{instance.folder}/redis.conf"]
        server = self._add(name, ConfiguredServer(instance, self._flavour, settings, command))
        server.start()
        return server

    def _start_cluster(self) -> str:
        """The other two shards have one slot each, so that all traffic goes through the failover."""
        primary, *rest = map(self._start_cluster_member, (*self.data_servers, *ELECTORS[1:]))
        shards = {"primary": range(2, 16_384), "elector2": [0], "elector3": [1]}
        for epoch, (name, slots) in enumerate(shards.items(), 1):
            ask(self.servers[name], "CLUSTER", "ADDSLOTS", *slots)
            ask(self.servers[name], "CLUSTER", "SET-CONFIG-EPOCH", epoch)
        for server in rest:
            ask(primary, "CLUSTER", "MEET", server.host, _PORT)

        def all_report(command: str, text: bytes, count: int) -> bool:
            return all(ask(server, "CLUSTER", command).count(text) == count for server in self.servers.values())

        wait_until(lambda: all_report("INFO", b"cluster_state:ok", 1), "the cluster")
        primary_id = ask(primary, "CLUSTER", "MYID")
        wait_until(lambda: all_report("NODES", primary_id, 1), "the end of the handshakes with the primary")
        for name in self.data_servers[1:]:
            ask(self.servers[name], "CLUSTER", "REPLICATE", primary_id)
        wait_until(lambda: all_report("NODES", b"slave", self.setup.replicas) and self.sole_primary(), "the replicas")
        return f"redis+cluster://simpul:secret@{','.join(self.servers[name].address for name in shards)}"

    def _start_nodes(self, redis_url: str, release: str | None) -> list[NodeProcess]:
        machines = [self.network.add_machine() for _ in NODES]
        peers = ",".join(f"http://{host}:8001" for host, _ in machines)
        nodes = []
        for number, (host, env) in enumerate(machines, 1):
            self.network.resolve_name(host, self.servers["primary"].host)
            own = {"SELF_URL": f"http://{host}:8001", "SIMPUL_HOST": host, "SIMPUL_PEER_LISTEN": f"{host}:18001"}
            common = {
                "HTTP_PORT": "8001",
                "METRICS_PORT": "0",
                "PEERS": peers,
                "SIMPUL_IN_SYNC_MIN": self.setup.in_sync_min,
            }
            nodes.append(NodeProcess(self._folder, redis_url, NODE_ID=f"n{number}", **env, **own, **common))
        if self.setup.are_replicas_hidden:
            self.network.cut([_HIDDEN_HOST], [host for host, _ in machines])
        if release or self.setup.has_old_followers:
            earlier = Release(release or LATEST, self._folder)
            for node in nodes:
                earlier.install(node)
        for node in nodes:
            node.spawn()
        for node in nodes:
            node.wait_for("/readyz")
        if self.setup.has_old_followers and not release:
            _upgrade_only_the_leader(nodes)
        # The nodes of 0.10.0 cannot verify a replica whose certificate has only the name.
        is_unverified = self.setup.are_replicas_hidden or (release and self.setup.has_one_address)
        count = _in_sync_replicas if is_unverified else complete_replicas
        wait_until(lambda: {*map(count, nodes)} == {self.setup.replicas}, "the replicas to be in sync")
        leader = leader_of(nodes)
        return [leader, *others(nodes, leader)]

    # Faults

    def stall(self, *names: str) -> None:
        self._stalled.update(names)
        self._signal(names, signal.SIGSTOP)

    def resume(self, *names: str) -> None:
        self._stalled.difference_update(names)
        self._signal(names, signal.SIGCONT)

    def _signal(self, names: Iterable[str], number: int) -> None:
        for name in names:
            if process := (self.nodes.get(name) or self.servers[name]).process:
                process.send_signal(number)

    def stop_node(self, name: str) -> None:
        self._stopped_nodes.add(name)
        self.nodes[name].stop()

    def cut(self, side: Iterable[str], other_side: Iterable[str] = ()) -> int:
        """Without `other_side`, `side` is cut off from all other servers and nodes. Clients reach every node."""
        hosts = {self.hosts[name] for name in side if name in self.hosts}
        other_hosts = {self.hosts[name] for name in other_side or self.hosts if name in self.hosts}
        return self.network.cut(hosts, other_hosts - hosts)

    def move_address(self, server: ConfiguredServer, nodes: Iterable[str] = NODES) -> None:
        """New connections of these nodes go to this server. The open ones stay where they are."""
        for node in nodes:
            self.network.resolve_name(self.hosts[node], server.host)

    def replicate(self, *names: str) -> None:
        """Make these servers replicas of the candidate."""
        for name in names:
            ask(self.servers[name], "REPLICAOF", self.hosts["candidate"], _PORT)

    def repair(self) -> None:
        """End all faults but those of clocks."""
        self.network.heal(*self.network.cuts)
        self.resume(*self._stalled)
        # Sentinels first, because a crashed primary waits for their election.
        for server in reversed(self.servers.values()):
            if server.process is None:
                server.start()
        if not self.setup.sentinels and self.is_primary("candidate"):
            self.replicate("primary")
        while self._stopped_nodes:
            self.nodes[self._stopped_nodes.pop()].start()

    def rename_promoted_to_candidate(self) -> None:
        """With the shipped settings, Sentinel prefers neither replica."""
        if self.setup.is_as_shipped and self.is_primary("replica"):
            for by_name in (self.servers, self.hosts):
                by_name["candidate"], by_name["replica"] = by_name["replica"], by_name["candidate"]

    # Observations

    def responding(self, names: Iterable[str]) -> list[str]:
        running = {name for name, server in self.servers.items() if server.process} | self.nodes.keys()
        return [name for name in names if name in running - self._stalled - self._stopped_nodes]

    def had_quarantine(self) -> bool:
        """Whether the holds were ever restored while a node was missing."""
        return any("without those of" in node.log.read_text() for node in self.nodes.values())

    def is_primary(self, name: str) -> bool:
        return self._replication(name)["role"] == "master"

    def _replication(self, name: str) -> dict[str, Any]:
        return self.servers[name].kept_client().info("replication")

    def sentinel_view(self, name: str) -> dict[str, str]:
        flat = [
            word.decode() for word in self.servers[name].kept_client().execute_command("SENTINEL", "MASTER", SERVICE)
        ]
        return dict(zip(flat[::2], flat[1::2], strict=True))

    def elected_hosts(self) -> set[str]:
        """The hosts that the responding electors name as the primary."""
        names = self.responding(ELECTORS)
        if self.setup.is_cluster:
            return {max(ask(self.servers[name], "CLUSTER", "SLOTS"))[2][0].decode() for name in names}
        return {self.sentinel_view(name)["ip"] for name in names}

    def sole_primary(self) -> ConfiguredServer | None:
        """The primary, once all other data servers follow it and all electors name it."""
        for name in self.data_servers:
            server, info = self.servers[name], self._replication(name)
            if info["role"] == "master" and str(info).count("online") == self.setup.replicas:
                return server if self.elected_hosts() <= {server.host} else None
        return None

    def accepted(self, node: str) -> dict[str, Any]:
        """The node's view of each accepted primary that it is connected to, by address."""
        views = self.nodes[node].get("/cluster").json["redis"]
        accepted = {address: view for address, view in views.items() if view and view["is_blessed"]}
        if not self.setup.has_one_address:
            return accepted
        return {self._address_of(view["incarnation"]): view for view in accepted.values()}

    def _address_of(self, incarnation: str) -> str:
        """The own address of the server that a node describes. One that does not respond is the first primary."""
        for name in self.responding(self.data_servers):
            if describes(incarnation, self.servers[name].info("server")["run_id"]):
                return self.servers[name].address
        return self.servers["primary"].address


def _in_sync_replicas(node: NodeProcess) -> int:
    return sum(len(view["in_sync"]) for view in node.get("/cluster").json["redis"].values() if view)


def _upgrade_only_the_leader(nodes: list[NodeProcess]) -> None:
    upgraded = nodes[0]
    upgraded.stop()
    upgraded.command = NodeProcess.command
    upgraded.install(ROOT)
    upgraded.start()
    while (leader := leader_of(nodes)) is not upgraded:
        leader.signal(signal.SIGSTOP)
        leader_of(others(nodes, leader))
        leader.signal(signal.SIGCONT)
