"""A parent without cleanups that is stopped keeps its ordering key until its descendants have settled."""

import pytest

from tests.lua.queue.steps.parent import MINUTE_MS, Parent


async def book_and_enqueue_next(job: Parent) -> None:
    """The grandchild of `j` holds a cleanup, and the job `next` waits for the key of `j`."""
    await job.start(key="customer", ttl_ms=MINUTE_MS)
    await job.await_children(1)
    await (await job.take("c")).await_children(1)
    grandchild = await job.take("c")
    await grandchild.hold("free room")
    await grandchild.send("suspend", name="nap", kind="sleep", duration_ms=10 * MINUTE_MS)
    await job.ask("/queue/publish", topic="t", id="next", data="next", key="customer")


@pytest.mark.parametrize("end", ["cancelled", "expired"])
async def test_next_job_of_the_key_waits_for_the_cleanup_of_a_grandchild(job: Parent, end: str) -> None:
    await book_and_enqueue_next(job)
    await (job.cancel("j") if end == "cancelled" else job.advance(MINUTE_MS))
    assert await job.drain() == []
    assert await job.drain("c") == ["free room"]
    assert await job.drain() == ["next"]
    assert await job.leaves_nothing()


@pytest.mark.parametrize("setting", [{"saga_wait": "never"}, {"key_hold": "while_running"}])
async def test_settings_free_the_key_before_the_cleanup(job: Parent, setting: dict[str, str]) -> None:
    await job.ask("/queue/settings", topic="t", **setting)
    await book_and_enqueue_next(job)
    await job.cancel("j")
    assert await job.drain() == ["next"]
