"""The retention ends no message before its first delivery is due, and drops none in a back-off, a sleep or a wait."""

from typing import Any

import pytest

from tests.lua.queue.steps.parent import HOUR_MS, Parent


async def test_shorter_retention_does_not_expire_a_message_that_is_already_delayed(job: Parent) -> None:
    await job.ask("/queue/publish", topic="t", data="late", delay_ms=2 * HOUR_MS)
    await job.ask("/queue/settings", topic="t", retention_ms=HOUR_MS)
    await job.advance(2 * HOUR_MS)
    assert await job.drain() == ["late"]


async def test_schedule_with_an_interval_beyond_the_retention_is_delivered(job: Parent) -> None:
    await job.ask("/queue/settings", topic="t", retention_ms=HOUR_MS)
    await job.ask("/queue/schedule", topic="t", name="daily", data="tick", every_ms=24 * HOUR_MS)
    await job.advance(2 * HOUR_MS)
    await job.ask("/queue/run-schedule", topic="t", name="daily")
    assert await job.drain() == ["tick"]


PAUSES = [
    pytest.param("nack", {"delay_ms": 2 * HOUR_MS}, id="back-off"),
    pytest.param("suspend", {"name": "nap", "kind": "sleep", "duration_ms": 2 * HOUR_MS}, id="sleep"),
    pytest.param("suspend", {"name": "approval", "kind": "wait"}, id="wait"),
]


@pytest.mark.parametrize("elapsed_ms", [HOUR_MS, 3 * HOUR_MS], ids=["in time", "owner is late"])
@pytest.mark.parametrize(("operation", "pause"), PAUSES)
async def test_pause_beyond_the_retention_makes_a_dead_letter_and_frees_the_key(
    job: Parent, operation: str, pause: dict[str, Any], elapsed_ms: int
) -> None:
    await job.ask("/queue/settings", topic="t", retention_ms=HOUR_MS)
    await job.start(key="k")
    await job.send(operation, **pause)
    await job.advance(elapsed_ms)

    (letter,) = (await job.ask("/queue/peek", topic="t", state="dead"))["messages"]
    assert (letter["id"], letter["reason"]) == ("j", "retention")
    await job.ask("/queue/publish", topic="t", data="next", key="k")
    assert await job.drain() == ["next"]
    await job.ask("/queue/redrive", topic="t", force=True)
    assert await job.resumes(2 * HOUR_MS)


@pytest.mark.parametrize(("operation", "pause"), PAUSES)
async def test_pause_beyond_the_own_ttl_expires_the_job(job: Parent, operation: str, pause: dict[str, Any]) -> None:
    await job.ask("/queue/settings", topic="t", retention_ms=HOUR_MS, keep_finished_ms=HOUR_MS)
    await job.start(ttl_ms=HOUR_MS // 2)
    await job.send(operation, **pause)
    await job.advance(HOUR_MS // 2)
    assert await job.state("j", "t") == "expired"
