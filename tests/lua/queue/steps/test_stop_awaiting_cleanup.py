"""A parent does not wait forever for a cleanup whose own child needs the parent's ordering key."""

from tests.lua.queue.steps.parent import MINUTE_MS, Parent


async def test_child_of_a_cleanup_behind_the_key_of_a_wind_down_is_reported_and_ends_the_wait(job: Parent) -> None:
    await job.start(key="k")
    await job.hold("refund")
    await job.await_children(1)
    child = await job.take("c")
    await child.hold("release")
    await child.send("nack")
    await job.cancel("j")
    release = await job.take("c")
    await release.children(1, topic="t", each={"key": "k"})
    await job.advance(MINUTE_MS)
    assert (await release.children(1, topic="t"))["blocked"]["holder"] == "j"
    await job.advance(MINUTE_MS)
    assert "refund" in await job.drain()


async def test_parent_stops_awaiting_a_cleanup_whose_child_waits_for_the_key_of_the_parent(job: Parent) -> None:
    await job.start(key="k")
    await job.children(1)
    child = await job.take("c")
    await child.hold("release")
    await child.send("bury")
    release = await job.take("c")
    await release.children(1, topic="t", each={"key": "k"})
    assert (await job.children(1))["step"]["state"] == "waiting"
    await job.advance(MINUTE_MS)
    await release.children(1, topic="t")
    assert (await job.children(1))["step"]["state"] == "done"
