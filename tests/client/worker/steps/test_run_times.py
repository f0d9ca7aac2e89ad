"""A worker reports how long each step ran."""

import asyncio
from contextlib import suppress
from pathlib import Path

import pytest
from simpul import AsyncSimpul, StepFailed, current_job
from simpul.steps import steps
from simpul.steps.calls import retrying
from simpul.steps.lifecycle import activities

from tests.client.worker.running import workers_of
from tests.harness.support import DEADLINE_S, PATIENT, NodeProcess, RedisServer, running


async def run_job(url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    sp, elapsed_s = AsyncSimpul(url, timeout=DEADLINE_S), list[int]()
    for module in (activities, retrying, steps):
        monkeypatch.setattr(module, "steady_s", lambda: sum(elapsed_s))

    async def work(seconds: int) -> None:
        elapsed_s.append(seconds)

    async def fail() -> None:
        await work(4)
        raise OSError

    async def outer() -> None:
        await asyncio.gather(current_job().astep("a", work, 1), current_job().astep("b", work, 2))

    @sp.task("t", keep=3600)
    async def job() -> None:
        await current_job().astep("outer", outer)
        with suppress(StepFailed):
            await current_job().retrying(2, backoff=0).astep("failed", fail)

    async with workers_of(sp):
        await (await job.options(id="j").enqueue()).result(DEADLINE_S)


@pytest.mark.release
def test_worker_sends_the_run_time_of_each_step(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    node = NodeProcess(tmp_path, server.url, **PATIENT)
    with running([node]):
        asyncio.run(run_job(node.url, monkeypatch))
        stored = node.ok("/queue/find", topic="t", id="j")["journal"]["steps"]
    assert [step.get("run_ms") for step in stored] == [1000, 2000, 3000, 4000]
    assert [step.get("nested") for step in stored] == [True, True, None, None]
