"""Ends a hold as an operator does."""

from tests.harness.support import NodeProcess


def end_hold(nodes: list[NodeProcess], lock: str) -> None:
    force = {"resource": lock, "reason": "host-7 is on fire"}
    assert nodes[0].post("/lock/force-release", force).status == 200
    for node in nodes:
        # A node reads the decisions up to the last one before it refuses this, so each knows the reason then.
        assert node.post("/lock/force-release", force).json["code"] == "no_such_hold"
