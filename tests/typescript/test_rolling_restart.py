"""After a rolling restart of real nodes, each client is back on its node. All three kinds of client run at once."""

import signal
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.harness.nodes.raft_cluster import kill
from tests.harness.support import NodeProcess, cluster, redis_server, wait_until
from tests.typescript.package import built
from tests.typescript.programs import Program, started

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
COMMANDS = {
    "blocking": (sys.executable, "-P", HERE / "fleet_driver.py", "blocking"),
    "async": (sys.executable, "-P", HERE / "fleet_driver.py", "async"),
    "node": ("node", HERE / "fleet-driver.mjs"),
}
CLIENTS = 45
"""Of each kind. One of three nodes gets none of them by chance in one of 28 million runs."""
REFRESH_MS, DEMOTED_MS, PATIENT_MS = 30_000, 600_000, 60_000
Placement = dict[str, list[str]]
"""For each kind of client, the name of the node that has served each."""


class Fleet:
    def __init__(self, programs: dict[str, Program], nodes: list[NodeProcess]) -> None:
        self._programs = programs
        self.nodes = nodes

    def do(self, order: str, *arguments: object) -> Placement:
        for program in self._programs.values():
            program.send(order, *arguments)
        return {kind: program.expect(order) for kind, program in self._programs.items()}

    def after_refresh(self, elapsed_ms: int = REFRESH_MS) -> Placement:
        self.do("advance", elapsed_ms)
        self.do("call")
        return self.do("call")

    def restart(self, node: NodeProcess, *, hangs: bool) -> None:
        """All clients make a call while the node is away. One that hangs stands for a host that reboots."""
        if hangs:
            self.do("response timeout", 3000)
            node.signal(signal.SIGSTOP)
        else:
            node.stop()
        assert node.name not in nodes_in(self.do("call"))
        self.do("response timeout", PATIENT_MS)
        if hangs:
            kill(node)
        node.start()
        self.wait_until_all_are_listed()

    def wait_until_all_are_listed(self) -> None:
        def lists_all(node: NodeProcess) -> bool:
            return all(listed["is_heard"] for listed in node.get("/nodes").json["nodes"])

        wait_until(lambda: all(map(lists_all, self.nodes)), "the leader to have contact with all nodes")


def nodes_in(placement: Placement) -> set[str]:
    return {name for names in placement.values() for name in names}


def uses_all_nodes(placement: Placement) -> bool:
    return all(set(names) == {"n1", "n2", "n3"} for names in placement.values())


@pytest.fixture
def fleet(tmp_path: Path) -> Iterator[Fleet]:
    built()
    with redis_server(tmp_path / "redis") as redis, cluster(tmp_path, redis.url) as nodes, ExitStack() as stack:
        fleet = Fleet({kind: stack.enter_context(started(command)) for kind, command in COMMANDS.items()}, nodes)
        fleet.wait_until_all_are_listed()
        yield fleet


def test_clients_return_after_a_refusing_restart_and_ten_minutes_after_a_timeout(fleet: Fleet) -> None:
    fleet.do("create", CLIENTS, [node.url for node in fleet.nodes])
    initial = fleet.do("call")
    assert uses_all_nodes(initial)
    assert fleet.after_refresh() == initial

    fleet.restart(fleet.nodes[0], hangs=False)
    assert fleet.after_refresh() == initial

    fleet.restart(fleet.nodes[1], hangs=True)
    assert "n2" not in nodes_in(fleet.after_refresh(DEMOTED_MS // 2))
    assert fleet.after_refresh(DEMOTED_MS // 2) == initial


@pytest.mark.release
@pytest.mark.parametrize("given_urls", [1, 3])
@pytest.mark.parametrize("hangs", [False, True], ids=["refusing", "timing out"])
def test_rolling_restart_keeps_each_client_on_its_node(fleet: Fleet, given_urls: int, *, hangs: bool) -> None:
    fleet.do("create", 2 * CLIENTS, [node.url for node in fleet.nodes[:given_urls]])
    initial = fleet.after_refresh()
    assert uses_all_nodes(initial)

    for node in fleet.nodes:
        fleet.restart(node, hangs=hangs)
        fleet.after_refresh()
    assert fleet.after_refresh(DEMOTED_MS if hangs else REFRESH_MS) == initial
    assert fleet.after_refresh() == initial
