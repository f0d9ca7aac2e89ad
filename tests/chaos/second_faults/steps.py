"""The steps of a scenario. A step that has `for_s` ends its fault after that time; other faults last to the end."""

import re
import shutil
import time
from collections.abc import Callable
from dataclasses import dataclass

from simpul_server.store.connection.incarnation import describes
from tests.chaos.second_faults.deployment import NODES, Deployment
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import SERVICE, ask
from tests.harness.support import is_serving

Step = Callable[[Deployment], None]
STAGE_S_MAX = 120


@dataclass
class RequestFailover:
    def __call__(self, site: Deployment) -> None:
        if site.setup.is_cluster:
            ask(site.servers["candidate"], "CLUSTER", "FAILOVER")
        else:
            ask(site.servers["elector2"], "SENTINEL", "FAILOVER", SERVICE)


@dataclass
class PromoteByHand:
    """The old primary is not told, and keeps accepting writes."""

    def __call__(self, site: Deployment) -> None:
        ask(site.servers["candidate"], "REPLICAOF", "NO", "ONE")
        site.replicate(*site.data_servers[2:])


@dataclass
class Detach:
    """The candidate is a primary for a while, and no other server follows it."""

    for_s: float

    def __call__(self, site: Deployment) -> None:
        candidate, primary = site.servers["candidate"], site.servers["primary"]
        ask(candidate, "REPLICAOF", "NO", "ONE")
        time.sleep(self.for_s)
        ask(candidate, "REPLICAOF", primary.host, primary.port)


@dataclass
class Command:
    name: str
    line: str

    def __call__(self, site: Deployment) -> None:
        ask(site.servers[self.name], *self.line.split())


@dataclass
class Restart:
    """Kill a server if it runs, and start it at once."""

    name: str
    data: str = "aof"
    """What it starts from: "aof", "rdb" (the file of its last SAVE) or "nothing"."""
    keeps_role: bool = False

    def __call__(self, site: Deployment) -> None:
        server = site.servers[self.name]
        if server.process:
            server.kill()
        if not self.keeps_role:
            server.conf.write_text(re.sub(r"(?m)^replicaof .*\n", "", server.conf.read_text()))
        if self.data == "nothing":
            shutil.rmtree(server.folder / "appendonlydir", ignore_errors=True)
            for file in ("appendonly.aof", "dump.rdb"):
                (server.folder / file).unlink(missing_ok=True)
        server.start("--appendonly", "no" if self.data == "rdb" else "yes")


@dataclass
class MoveAddress:
    to: str = "candidate"
    nodes: tuple[str, ...] = NODES
    """The nodes that see the move."""

    def __call__(self, site: Deployment) -> None:
        site.move_address(site.servers[self.to], self.nodes)


@dataclass
class DropConnections:
    """The candidate closes the connections of all nodes, as a proxy does when it is reloaded."""

    def __call__(self, site: Deployment) -> None:
        ask(site.servers["candidate"], "CLIENT", "KILL", "USER", "simpul")


@dataclass
class WinElection:
    """One sentinel loses contact with the primary, and gets the votes of the others. This ends before it promotes."""

    name: str

    def __call__(self, site: Deployment) -> None:
        ask(site.servers[self.name], "SENTINEL", "SET", SERVICE, "quorum", 1)
        site.cut((self.name,), ("primary",))
        deadline_s = time.monotonic() + STAGE_S_MAX
        while site.sentinel_view(self.name).get("failover-state", "wait_start") == "wait_start":
            assert time.monotonic() < deadline_s, f"{self.name} was not elected"
            time.sleep(0.002)


@dataclass
class Kill:
    names: tuple[str, ...]

    def __call__(self, site: Deployment) -> None:
        for name in self.names:
            site.servers[name].kill()


@dataclass
class StopNode:
    name: str

    def __call__(self, site: Deployment) -> None:
        site.stop_node(self.name)


@dataclass
class Stall:
    names: tuple[str, ...]
    for_s: float = 0

    def __call__(self, site: Deployment) -> None:
        site.stall(*self.names)
        if self.for_s:
            time.sleep(self.for_s)
            site.resume(*self.names)


@dataclass
class Cut:
    side: tuple[str, ...]
    other_side: tuple[str, ...] = ()
    """Empty: all others."""
    for_s: float = 0
    replaces_earlier_cuts: bool = False

    def __call__(self, site: Deployment) -> None:
        earlier = site.network.cuts
        cut = site.cut(self.side, self.other_side)
        if self.replaces_earlier_cuts:
            site.network.heal(*earlier)
        if self.for_s:
            time.sleep(self.for_s)
            site.network.heal(cut)


@dataclass
class HealCuts:
    def __call__(self, site: Deployment) -> None:
        site.network.heal(*site.network.cuts)


@dataclass
class Skew:
    name: str
    ahead_s: float

    def __call__(self, site: Deployment) -> None:
        site.network.set_clock(site.hosts[self.name], self.ahead_s)


@dataclass
class Continue:
    """Let the faults last."""

    for_s: float

    def __call__(self, _: Deployment) -> None:
        time.sleep(self.for_s)


def _is_promoted(site: Deployment) -> bool:
    return any(map(site.is_primary, site.responding(site.data_servers[1:])))


def _is_announced(site: Deployment) -> bool:
    return bool(site.elected_hosts() - {site.hosts["primary"]})


def _is_accepted(site: Deployment) -> bool:
    return any(site.accepted(node).keys() - {site.servers["primary"].address} for node in site.responding(NODES))


def _is_unverified(site: Deployment) -> bool:
    return any("replica_unknown" in view["risks"] for view in site.accepted("leader").values())


def _is_removed(site: Deployment) -> bool:
    return any(site.servers["candidate"].address not in view["in_sync"] for view in site.accepted("follower1").values())


def _is_restart_decided(site: Deployment) -> bool:
    """Whether the restarted primary was refused or accepted. A wrong acceptance is left to the verdict."""
    run_id = site.servers["primary"].info("server")["run_id"]
    is_accepted = any(describes(view["incarnation"], run_id) for view in site.accepted("leader").values())
    return is_accepted or any("responds at" in str(node.get("/cluster").json["wrong"]) for node in site.nodes.values())


def _is_in_sync(site: Deployment) -> bool:
    primary = site.sole_primary()
    is_in_use = primary is not None and all(primary.address in site.accepted(node) for node in NODES)
    return is_in_use and complete_replicas(site.nodes["leader"]) == site.setup.replicas


def _is_serving(site: Deployment) -> bool:
    """Whether each node has all its connections to the primary. It opens that of the barrier for its first write."""
    return all(
        any(view["in_sync"] for view in site.accepted(node).values())
        and is_serving(site.nodes[node])
        and site.nodes[node].post("/cache/put", {"key": "serving", "value": node}).status == 200
        for node in NODES
    )


STAGES: dict[str, Callable[[Deployment], bool]] = {
    "begun": lambda _: True,
    "promoted": _is_promoted,
    "announced": _is_announced,
    "accepted": _is_accepted,
}
"""The stages of a failover, in order."""
_CONDITIONS = STAGES | {
    "unverified": _is_unverified,
    "removed": _is_removed,
    "restart decided": _is_restart_decided,
    "serving": _is_serving,
    "in sync": _is_in_sync,
}


@dataclass
class Until:
    """Wait for a stage, until the candidate is `unverified` or `removed` from the set, until the primary's
    restart is decided, until all nodes are `serving`, or until all replicas are `in sync`."""

    condition: str

    def __call__(self, site: Deployment) -> None:
        # Sentinel can notice a promotion within milliseconds, and the next fault should come before that.
        pause_s = 0.002 if self.condition == "promoted" else 0.2
        deadline_s = time.monotonic() + STAGE_S_MAX
        while not _CONDITIONS[self.condition](site):
            assert time.monotonic() < deadline_s, f"the stage {self.condition!r} was not reached"
            time.sleep(pause_s)
        if self.condition == "promoted":
            site.rename_promoted_to_candidate()
