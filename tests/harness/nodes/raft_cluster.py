"""Three real nodes as Raft sees them: who leads, what is decided, and waiting for either."""

import asyncio
import re
import signal
import subprocess
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from simpul_server.raft.peers.channel import Answer as Reply
from simpul_server.raft.peers.connection import Connection
from simpul_server.raft.peers.network import Network
from simpul_server.raft.peers.wire import PARCEL_BYTES_MAX
from tests.harness.support import (
    DEADLINE_S,
    START_MOST_S,
    Answer,
    HttpNode,
    NodeProcess,
    wait_until,
    wait_until_serving,
)

SETTING = "outcomes_kept"
"""A harmless setting to propose, which is shown by GET /cluster."""
_DELEGATION_LEFT = re.compile(rb"^simpul_delegation_left_seconds ([0-9.]+)$", re.MULTILINE)


def state(node: HttpNode) -> dict[str, Any]:
    """GET /raft/state; empty while the node does not answer."""
    try:
        answer: dict[str, Any] = node.get("/raft/state").json
    except OSError:
        return {}
    return answer


def leader_of(nodes: Iterable[NodeProcess], deadline_s: float = DEADLINE_S) -> NodeProcess:
    """The node that all of `nodes` follow; waits until there is one among them."""
    nodes = list(nodes)

    def agreed() -> NodeProcess | None:
        leaders = {state(node).get("leader") for node in nodes}
        return next((node for node in nodes if leaders == {node.url}), None)

    found = wait_until(agreed, f"a leader among {[node.url for node in nodes]}", deadline_s)
    assert found is not None
    return found


def joined(nodes: Iterable[NodeProcess]) -> NodeProcess:
    """The leader, once every one of `nodes` is registered, shows it, and serves. On timeout, reports each node's
    state and latest output."""
    nodes = list(nodes)
    leader = leader_of(nodes, START_MOST_S)
    wanted = {node.url for node in nodes}
    try:
        wait_until(lambda: all(set(decided(node)["nodes"]) >= wanted for node in nodes), "registration", START_MOST_S)
    except AssertionError as late:
        stand = [f"{node.name}: {decided(node)}\n{state(node)}\n{node.log.read_text()[-2000:]}" for node in nodes]
        raise AssertionError("\n".join([str(late), *stand])) from None
    wait_until_serving(*nodes)
    return leader


def secret_of(node: NodeProcess) -> str:
    """Return the cluster secret that the nodes of a test share by default."""
    return Path(node.env["XDG_STATE_HOME"], "simpul", "cluster-secret").read_text().strip()


def say(node: NodeProcess, by: NodeProcess, path: str, body: bytes) -> Reply:
    """Send `node` a peer request, authenticated with the cluster secret as node `by`. Return the response."""

    async def ask() -> Reply:
        network = Network(node.env.get("CLUSTER_NAME", "simpul"), by.url, [node.url], [secret_of(node)])
        connection = Connection(network, node.url, PARCEL_BYTES_MAX)
        try:
            return await connection.post(path, body, DEADLINE_S)
        finally:
            connection.close()

    return asyncio.run(ask())


def others(nodes: Iterable[NodeProcess], *without: NodeProcess) -> list[NodeProcess]:
    return [node for node in nodes if node not in without]


def decide(node: HttpNode, value: int, **fields: Any) -> Answer:
    """Propose a change through `node`, which need not be the leader."""
    return node.post("/cluster/settings", {"name": SETTING, "value": value, **fields})


def decided(node: HttpNode) -> dict[str, Any]:
    answer: dict[str, Any] = node.get("/cluster").json
    return answer


def shows(node: HttpNode, value: int) -> bool:
    return bool(decided(node)["settings"][SETTING] == value)


def wait_for_value(nodes: Iterable[NodeProcess], value: int) -> None:
    for node in nodes:
        wait_until(lambda node=node: shows(node, value), f"{node.url} to show {value}")  # type: ignore[misc]


def kill(node: NodeProcess) -> None:
    assert node.process
    node.process.kill()
    node.process.wait()


def ended(node: NodeProcess, deadline_s: float = DEADLINE_S) -> int:
    """The exit code of a node that ends by itself."""
    assert node.process
    try:
        return node.process.wait(deadline_s)
    except subprocess.TimeoutExpired:
        raise AssertionError(f"{node.url} still runs: {node.log.read_text()[-2000:]}") from None


def start_in_vain(node: NodeProcess) -> str:
    """Start a node whose startup must fail, and return its output."""
    before = node.log.stat().st_size if node.log.exists() else 0
    node.spawn()
    assert ended(node) in (1, 2), "refused at once, or by the others"
    return node.log.read_text()[before:]


def pause(node: NodeProcess) -> None:
    node.signal(signal.SIGSTOP)


def resume(node: NodeProcess) -> None:
    node.signal(signal.SIGCONT)


def raft_file(folder: Path, node: NodeProcess) -> Path:
    (found,) = (folder / node.name).glob("raft-*.sqlite3")
    return found


def delegation_left_s(node: HttpNode) -> float:
    found = _DELEGATION_LEFT.search(node.get("/metrics").body)
    assert found
    return float(found[1])


def complete_replicas(node: NodeProcess) -> int:
    """How many replicas could take over without a loss, by what this node knows."""
    views = [view for view in node.get("/cluster").json["redis"].values() if view]
    return sum(
        len(view["in_sync"]) for view in views if not {"replica_joining", "replica_unknown"} & view["risks"].keys()
    )
