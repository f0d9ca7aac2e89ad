"""Families that wait for each other's ordering keys. tests/typescript/sagas.mjs has the warning of TypeScript."""

import pytest
from simpul import current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@pytest.mark.parametrize(
    "routes",
    [
        pytest.param([["orders/c", "payments/p", "orders/c"]], id="grandchild with the key of its grandparent"),
        pytest.param([["orders/a", "orders/b"], ["orders/b", "orders/a"]], id="opposite transfers"),
    ],
)
def test_parent_warns_at_its_periodic_check_of_a_child_behind_a_waiting_parent(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, routes: list[list[str]]
) -> None:
    def visit(route: list[str]) -> None:
        topic, key = route[0].split("/")
        current_job().child("next", tasks[topic].options(key=key).call(route[1:]))

    tasks = {topic: sp.task(topic)(visit) for topic in ("orders", "payments")}
    holders = [tasks["orders"].options(key=first.split("/")[1]).enqueue(rest) for first, *rest in routes]
    sp.drain()
    assert not caplog.messages
    sp.advance(61)
    sp.drain()
    assert len(caplog.messages) == len(holders)
    for holder in holders:
        assert f"held by the job {holder.id}, which also waits for children" in caplog.text
