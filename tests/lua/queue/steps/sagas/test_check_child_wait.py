"""A saga's wait of a minute is logged once, unless the user has set `saga_wait`."""

import pytest

from tests.lua.queue.steps.parent import MINUTE_MS, Parent
from tests.lua.queue.steps.sagas.cleanup_waits import set_saga_wait


@pytest.mark.parametrize("saga_wait", [None, "always", "never"])
@pytest.mark.parametrize("has_parent_ended", [False, True])
async def test_wait_of_a_minute_logs_one_warning_only_without_the_setting(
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
        assert len(caplog.messages) == (saga_wait is None)
    for warning in caplog.messages:
        assert "the job 'j' of 't' has waited a minute" in warning
        assert any(f"'{cleanup}' of 'c'. Set saga_wait of 't'" in warning for cleanup in cleanups)
