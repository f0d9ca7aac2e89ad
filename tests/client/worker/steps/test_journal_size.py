"""A job whose results fill its journal."""

from typing import Any

import pytest
from simpul import current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def large() -> str:
    return "x" * 200_000


GROWTH = {
    "steps": lambda job, name, _: job.step(name, large),
    "steps of several runs": lambda job, name, _: (job.step(name, large), job.sleep(f"after {name}", 60)),
    "children": lambda job, name, child: job.child(name, child.call()),
}


@pytest.mark.parametrize("growth", GROWTH)
def test_task_gets_one_warning_at_half_the_limit_and_the_error_names_the_way_out(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, growth: str
) -> None:
    child, warnings_before = sp.task("tools")(large), dict[int, int]()

    def warnings() -> list[str]:
        return [message for message in caplog.messages if "half of its journal" in message]

    @sp.task("agents", keep=3600)
    def agent() -> None:
        for turn in range(6):
            warnings_before.setdefault(turn, len(warnings()))
            GROWTH[growth](current_job(), f"turn {turn}", child)

    job = agent.enqueue()
    for _ in range(6):
        sp.drain(retry=True)
        sp.advance(60)
    assert list(warnings_before.values()) == [0, 0, 0, 1, 1, 1]
    assert ["reference" in text for text in (*warnings(), str(job.status().reason))] == [True, True]


def test_signals_count_towards_the_warning(sp: SimpulFixture, caplog: pytest.LogCaptureFixture) -> None:
    @sp.task("agents", keep=3600)
    def agent() -> Any:
        return [len(current_job().receive("page")) for _ in range(3)]

    job = agent.enqueue()
    for _ in range(3):
        job.send("page", large())
    sp.drain()
    assert "half of its journal" in caplog.text
