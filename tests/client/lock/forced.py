"""Ends a hold as an operator does."""

from functools import partial
from uuid import uuid4

from tests.harness.support import NodeProcess, wait_until

_TIMED_OUT = ("not_committed", "decision_unknown")
"""A node waits only a few seconds for the leader, however busy the machine is."""


def end_hold(nodes: list[NodeProcess], lock: str) -> None:
    force = {"resource": lock, "reason": "host-7 is on fire"}
    wait_until(partial(_is_decided, nodes[0], force | {"request_id": uuid4().hex}, None), "the forced release")
    for node in nodes:
        # A node reads the decisions up to the last one before it refuses this, so each knows the reason then.
        wait_until(partial(_is_decided, node, force, "no_such_hold"), f"the refusal of {node.name}")


def _is_decided(node: NodeProcess, request: dict[str, str], expected_code: str | None) -> bool:
    response = node.post("/lock/force-release", request)
    code = response.json.get("code")
    assert code in (expected_code, *_TIMED_OUT), response
    return code == expected_code
