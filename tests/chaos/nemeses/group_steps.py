"""The steps that the nemeses of a replication group share."""

import shutil
import time
from collections.abc import Iterator
from contextlib import contextmanager

from tests.chaos.group_servers import FaultyMember
from tests.chaos.nemeses.commands import command
from tests.chaos.world import World, is_working
from tests.harness.nodes.raft_cluster import pause
from tests.harness.redis.replication_group import server_states
from tests.harness.support import Answer, HttpNode, NodeProcess, wait_until

STATUS_EVERY_S = 0.2


class _PolledNode(HttpNode):
    """A status costs a node new connections to all servers. Polled at full speed, that starves it on a busy machine."""

    def __init__(self, node: NodeProcess) -> None:
        self.url = node.url

    def get(self, path: str) -> Answer:
        time.sleep(STATUS_EVERY_S)
        return super().get(path)


def working_node(world: World) -> NodeProcess:
    return next(filter(is_working, world.nodes))


def freeze(node: NodeProcess) -> None:
    """Returns when the signal has taken effect, so that `working_node` passes the node over."""
    pause(node)
    wait_until(lambda: not is_working(node), f"{node.name} to be paused")


def in_sync(world: World) -> list[FaultyMember]:
    """Waits until every running server is in sync. Returns them, the primary first."""
    node = working_node(world)
    with _status_on_failure(node):
        servers = world.group.wait_until_in_sync(_PolledNode(node))
    world.primary = servers[0]
    return servers


def wait_for_writes(world: World) -> None:
    node = working_node(world)
    with _status_on_failure(node):
        wait_until(lambda: node.post("/cache/put", {"key": "works", "value": 1}).status == 200, "a write")


def wait_for_successor(world: World, old: FaultyMember) -> FaultyMember:
    """Waits until another server is the primary, and writes succeed."""
    node = working_node(world)

    def successor() -> str:
        states = server_states(_PolledNode(node)).items()
        return next((address for address, state in states if state == "primary" and address != old.address), "")

    with _status_on_failure(node):
        address = wait_until(successor, f"a successor of {old.address}")
    wait_for_writes(world)
    return world.group.at(address)


def wait_for_detail(world: World, server: FaultyMember, text: str) -> None:
    """Waits until the status has this text in the row of the server."""
    node = working_node(world)

    def is_shown() -> bool:
        rows = _PolledNode(node).get("/cluster").json["redis_group"]
        return any(row["address"] == server.address and text in row["detail"] for row in rows)

    with _status_on_failure(node):
        wait_until(is_shown, f"the status to say {text!r} of {server.address}")


@contextmanager
def _status_on_failure(node: NodeProcess) -> Iterator[None]:
    try:
        yield
    except AssertionError as error:
        status = node.get("/cluster").json
        raise AssertionError(f"{error}: {status.get('wrong')} {status.get('redis_group')}") from None


def switch(world: World, to: FaultyMember | None = None) -> FaultyMember:
    """Orders a failover, and returns the chosen server.

    The order is repeated if it meets an election, or a server that is too slow for the leader on a busy machine.
    """
    node = working_node(world)
    order = {"address": to.address if to else "", "request_id": f"switch-{world.recorder.now_ms():.0f}"}

    def chosen() -> str:
        response = node.post("/cluster/fail-over", order)
        assert response.status == 200 or response.status >= 500 or response.json["code"] == "failover_refused", response
        return response.json["address"] if response.status == 200 else ""

    return world.group.at(wait_until(chosen, "the switch to be committed"))


def restart(server: FaultyMember, *options: str, has_disk: bool = True) -> None:
    server.kill()
    if not has_disk:
        for path in server.folder.iterdir():
            if path.is_dir():
                shutil.rmtree(path)
            elif path.suffix != ".log":
                path.unlink()
    server.start(*options, wait=False)


def slow_down_copies(world: World, setting: str, copy_s: float) -> None:
    """`setting` is the delay for each key on the sending side, or on the loading side. 0 s ends the fault."""
    with world.primary.client() as client:
        delay_us = round(copy_s * 1e6 / client.dbsize())
    for server in world.group.servers:
        command(server, "CONFIG", "SET", setting, str(delay_us))


@contextmanager
def no_failover(world: World) -> Iterator[None]:
    """Fails if the leader chooses a primary meanwhile, or before all servers are in sync again."""
    before = choices(world)
    yield
    wait_for_writes(world)
    in_sync(world)
    assert choices(world) == before, f"a needless failover: {sorted(choices(world) - before)}"


def choices(world: World) -> set[str]:
    """The line of each choice in the logs of the nodes."""
    lines = (line for node in world.nodes for line in node.log.read_text().splitlines())
    return {line for line in lines if "becomes the primary" in line}
