"""Work that continues when its caller leaves."""

import asyncio
import gc
from typing import Any

import pytest

from simpul_server.runtime.shielding import shielded


async def outcome(work: "asyncio.Future[str]", *, leaves: bool) -> tuple[Any, list[str]]:
    """What a caller gets, and what asyncio logs. `work` ends after the caller has left, if it leaves."""
    logged: list[str] = []
    asyncio.get_running_loop().set_exception_handler(lambda _, about: logged.append(about["message"]))
    caller = asyncio.ensure_future(shielded(work))
    await asyncio.sleep(0)
    if leaves:
        caller.cancel()
    got = (await asyncio.gather(caller, return_exceptions=True))[0]
    await asyncio.wait([work])
    return got, logged


async def work_that(fails: bool) -> str:
    for _ in range(5):
        await asyncio.sleep(0)
    if fails:
        raise OSError("failed")
    return "done"


@pytest.mark.parametrize("fails", [False, True])
def test_the_caller_gets_the_result_or_the_error(fails: bool) -> None:
    async def run() -> None:
        got, logged = await outcome(asyncio.ensure_future(work_that(fails)), leaves=False)
        assert str(got) == ("failed" if fails else "done")
        assert not logged

    asyncio.run(run())


@pytest.mark.parametrize("fails", [False, True])
def test_work_continues_without_its_caller_and_its_failure_is_not_logged(fails: bool) -> None:
    async def run() -> None:
        work = asyncio.ensure_future(work_that(fails))
        got, logged = await outcome(work, leaves=True)
        assert isinstance(got, asyncio.CancelledError)
        assert not work.cancelled()
        del work, got
        await asyncio.sleep(0)
        gc.collect()
        assert not logged

    asyncio.run(run())
