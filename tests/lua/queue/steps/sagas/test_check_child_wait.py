"""A saga's wait of a minute is logged with the job that holds it up, unless `saga_wait` is `never`."""

import pytest

from tests.lua.queue.steps.parent import HOUR_MS, MINUTE_MS, Parent
from tests.lua.queue.steps.sagas.cleanup_waits import set_saga_wait


@pytest.mark.parametrize("saga_wait", [None, "always", "never"])
@pytest.mark.parametrize("has_parent_ended", [False, True])
async def test_wait_of_a_minute_logs_one_warning_for_all_children(
    job: Parent, saga_wait: str | None, has_parent_ended: bool, caplog: pytest.LogCaptureFixture
) -> None:
    await set_saga_wait(job, saga_wait)
    await job.start()
    await job.hold("refund")
    await job.children(2)
    cleanups = []
    for child in (await job.take("c"), await job.take("c")):
        cleanups.append(await child.hold("release"))
        await child.send("bury")
    if has_parent_ended:
        await job.send("bury")
    await job.advance()
    await job.advance(MINUTE_MS - 1_000)
    assert caplog.messages == []
    for _ in range(3):
        await job.advance(MINUTE_MS)
        assert len(caplog.messages) == (saga_wait != "never")
    for warning in caplog.messages:
        assert "the job 'j' of 't' has waited for more than a minute" in warning
        assert any(f"`simpul queue cancel c {cleanup}`" in warning for cleanup in cleanups)
        assert "`simpul queue settings t saga_wait=never`" in warning


@pytest.mark.parametrize("has_parent_ended", [False, True])
async def test_wait_is_reported_again_when_the_next_cleanup_holds_it_up(
    job: Parent, has_parent_ended: bool, caplog: pytest.LogCaptureFixture
) -> None:
    await job.start()
    await job.hold("refund")
    await job.children(1)
    child = await job.take("c")
    cleanups = [await child.hold("second"), await child.hold("first")]
    await child.send("bury")
    if has_parent_ended:
        await job.send("bury")
    await job.advance()
    for cleanup in reversed(cleanups):
        caplog.clear()
        await job.advance(HOUR_MS // 10)
        (warning,) = caplog.messages
        assert f"`simpul queue cancel c {cleanup}`" in warning
        await job.cancel(cleanup, "c")


async def test_warning_does_not_advise_to_cancel_a_child_that_is_cancelled_already(
    job: Parent, caplog: pytest.LogCaptureFixture
) -> None:
    await job.start()
    await job.hold("refund")
    (child_id,) = await job.await_children(1)
    await job.take("c")
    await job.cancel("j")
    await job.advance()
    await job.advance(MINUTE_MS)
    (warning,) = caplog.messages
    assert f"the job '{child_id}' of 'c'. That job was cancelled, but has not ended" in warning
    assert "simpul queue cancel" not in warning
