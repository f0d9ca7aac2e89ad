"""What a node does beside its requests."""

import asyncio

from simpul_server.runtime.background import Daemon
from tests.harness.in_process.loop_node import LoopNode


def test_a_node_does_all_its_work_in_the_background(loop_node: LoopNode) -> None:
    found: set[str] = set()
    loop_node.in_loop(lambda: found.update(task.get_name() for task in asyncio.all_tasks(loop_node.loop)))
    of_other_topologies = {"redis cluster map", "learning sentinels", "failing Redis over"}
    assert {one._work for one in Daemon.__subclasses__()} - of_other_topologies <= found
