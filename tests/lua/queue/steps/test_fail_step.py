"""queue.fail_step keeps all attempts of a step in one entry."""

from typing import Any

import pytest

from simpul_server.error_registry import FieldInvalid, JournalFull, ReceiptExpired
from simpul_server.limits import STEPS_MAX
from tests.lua.queue.steps.parent import HOUR_MS, Parent


async def fail(job: Parent, attempt: int = 1, name: str = "s", **more: Any) -> Any:
    return await job.send("fail-step", name=name, attempt=attempt, type="OSError", error=f"\0\1\2é {attempt}", **more)


async def test_backoff_suspends_without_using_an_attempt_and_the_final_failure_stays(job: Parent) -> None:
    await job.start()
    with pytest.raises(FieldInvalid):
        await job.send("suspend", name="s", kind="retry")
    first = await fail(job, retry_in_ms=5_000)
    assert await fail(job, retry_in_ms=9_000) == first
    assert first["until_ms"] - (await job.send("steps"))["now_ms"] == 5_000
    assert (await job.send("suspend", name="s", kind="retry"))["suspended"]
    with pytest.raises(ReceiptExpired):
        await fail(job, 2)
    assert [await job.resumes(4_999), await job.resumes(1)] == [False, True]
    assert (await job.ask("/queue/find", topic="t", id="j"))["attempts"] == 1
    assert not (await job.send("suspend", name="s", kind="retry"))["suspended"]
    last = await fail(job, 2)
    assert (last["failed_attempts"], last["failure"]) == (2, {"type": "OSError", "error": "\0\1\2é 2", "final": True})
    assert await fail(job, 3, retry_in_ms=1) == await job.send("step", name="s", result=1) == last


@pytest.mark.parametrize("others", [2, STEPS_MAX - 1])
async def test_retried_step_counts_once_and_moves_to_the_end_with_its_result(job: Parent, others: int) -> None:
    await job.start()
    await fail(job, retry_in_ms=0)
    steps = [{"name": str(number), "result": 0} for number in range(others)]
    for start in range(0, others, 100):
        await job.send("step", **steps[start], following=steps[start + 1 : start + 100])
    await fail(job, 2, retry_in_ms=0)
    done = await job.send("step", name="s", result=7)
    assert (done["state"], done["result"], done["failed_attempts"], "failure" in done) == ("done", 7, 2, False)
    assert await job.step_names() == [*map(str, range(others)), "s"]
    if others > 2:
        with pytest.raises(JournalFull):
            await fail(job, name="one more")


async def test_sleep_ends_once_for_a_backoff_that_ended_during_the_run(job: Parent) -> None:
    await job.start()
    await fail(job, retry_in_ms=5)
    await job.advance(10)
    for is_woken in (True, False):
        await job.send("suspend", name="nap", kind="sleep", duration_ms=HOUR_MS)
        assert await job.resumes() == is_woken


@pytest.mark.parametrize("beside", [[], ["other"]])
async def test_redrive_forgets_a_failure_unless_a_later_step_began_after_it(job: Parent, beside: list[str]) -> None:
    await job.start()
    await fail(job, name="open", retry_in_ms=1)
    await fail(job, name="other", retry_in_ms=1)
    await fail(job, beside=beside)
    await job.send("step", name="other", result=1)
    steps = (await job.send("steps"))["steps"]
    await job.send("bury")
    await job.export_and_import("t")
    assert (await job.ask("/queue/redrive", topic="t"))["redriven"] == len(beside)
    found = await job.ask("/queue/find", topic="t", id="j")
    assert found["journal"]["steps"] == (steps[::2] if beside else steps)


async def test_only_the_first_failure_stores_the_steps_beside_it(job: Parent) -> None:
    await job.start()
    await job.children(1, name="2")
    await job.run_children(fails=True)
    beside = [str(number) for number in range(STEPS_MAX)]
    steps = [await fail(job, name=name, beside=beside) for name in "01"]
    steps.append((await job.children(1, name="2", beside=beside))["step"])
    assert ["beside" in step for step in steps] == [True, False, False]
