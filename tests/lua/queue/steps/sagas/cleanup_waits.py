"""Brings a saga into the states in which it waits for a child's cleanup."""

from tests.lua.queue.steps.parent import HOUR_MS, Parent


async def start_cleanup(job: Parent, levels_below: int = 0) -> Parent:
    """The job, with the key `k`, calls a child that fails. Returns that child's cleanup, or a descendant of it."""
    await job.start(key="k")
    await job.hold("refund")
    await job.children(1)
    child = await job.take("c")
    await child.hold("release")
    await child.send("bury")
    caller = await job.take("c")
    for _ in range(levels_below):
        await caller.children(1, topic="other")
        caller = await job.take("other")
    return caller


async def is_waiting(job: Parent) -> bool:
    return bool((await job.children(1))["step"]["state"] == "waiting")


async def fail_child(job: Parent) -> None:
    await job.children(1)
    child = await job.take("c")
    await child.hold("release")
    await child.send("bury")


async def enqueue_note(job: Parent, key: str = "k") -> None:
    await job.advance()
    await job.ask("/queue/publish", topic="t", data="note", key=key)
    await job.advance()


async def wait(cleanup: Parent, kind: str) -> None:
    if kind == "children":
        await cleanup.children(1, topic="other")
        await cleanup.send("suspend", name="s", kind="children")
    elif kind == "uncounted retry":
        await cleanup.send("nack", delay_ms=HOUR_MS, count_attempt=False)
    elif kind != "in flight":
        await cleanup.send("suspend", name="noted", kind=kind, duration_ms=HOUR_MS)


async def set_saga_wait(job: Parent, value: str | None, topic: str = "t") -> None:
    assert (await job.ask("/queue/settings", topic=topic, saga_wait=value))["settings"]["saga_wait"] == value
