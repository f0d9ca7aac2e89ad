"""Async steps that are ready together share a request, and return in the order of the journal."""

import asyncio
import json
import statistics
from collections.abc import Callable
from contextvars import Context, copy_context
from itertools import pairwise
from typing import Any

import pytest
from simpul import AsyncSimpul, Reject, Simpul, current_job
from simpul.errors import BodyTooLarge
from simpul.queue.message import Attempt
from simpul.steps.effects import Waiters
from simpul.transport.call import Call, Reply
from simpul.worker.execution import result_or_raise, run, start_async

Name = Callable[[], str]


async def run_and_replay(client: Any, topic: str, function: Any) -> list[Any]:
    """The results of two runs of one job. A blocking client runs the function as Django does."""
    if isinstance(client, Simpul):
        client.task(topic, name="job")(lambda: asyncio.run(function())).enqueue()
        attempt = Attempt(client.topic(topic).consume()[0], "worker")
        results = [await asyncio.to_thread(run, client._workers[-1], attempt) for _ in range(2)]
    else:
        await client.task(topic, name="job")(function).enqueue()
        attempt = Attempt((await client.topic(topic).consume())[0], "worker")
        results = [result_or_raise(await start_async(client._workers[-1], attempt)) for _ in range(2)]
    return [json.loads(result.json) for result in results if result]


async def echo(value: Any) -> Any:
    return value


def gathering(count: int) -> Any:
    async def gather() -> list[int]:
        returned = []

        async def branch(number: int) -> None:
            returned.append(await current_job().astep(str(number), echo, number))

        await asyncio.gather(*map(branch, range(count)))
        return returned

    return gather


@pytest.mark.parametrize(("is_refused", "count", "sizes"), [(False, 110, [101, 9]), (True, 3, [3, 1, 1, 1])])
async def test_ready_steps_share_a_request_and_keep_their_order(
    *, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch, is_refused: bool, count: int, sizes: list[int]
) -> None:
    sent, send = list[int](), asp._send

    async def counting(call: Call, *rest: Any) -> Reply:
        if call.path == "/queue/step":
            sent.append(1 + len(json.loads(call.body).get("following", ())))
            if is_refused and sent[-1] > 1:
                raise BodyTooLarge
        return await send(call, *rest)

    monkeypatch.setattr(asp, "_send", counting)
    assert await run_and_replay(asp, name(), gathering(count)) == [list(range(count))] * 2
    assert sent == sizes


async def test_conditions_are_checked_in_proportion_to_the_steps(
    asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    checks, notify = list[int](), Waiters.notify

    def counting(waiters: Waiters) -> None:
        checks[-1] += len(waiters)
        notify(waiters)

    monkeypatch.setattr(Waiters, "notify", counting)
    for count in (20, 200):
        checks.append(0)
        await run_and_replay(asp, name(), gathering(count))
    assert 0 < checks[1] <= 12 * checks[0]


def test_other_work_in_the_event_loop_does_not_delay_steps(urls: list[str], name: Name) -> None:
    iterations = 0

    async def other_work() -> None:
        nonlocal iterations
        while True:
            iterations += 1
            await asyncio.sleep(0)

    async def branch(number: int) -> int:
        await current_job().astep(str(number), echo, number)
        return iterations

    async def iterations_per_step() -> float:
        returned_at = await asyncio.gather(*map(branch, range(41)))
        return statistics.median(later - earlier for earlier, later in pairwise(returned_at))

    async def main() -> None:
        working = asyncio.create_task(other_work())
        async with AsyncSimpul(urls) as client:
            assert max(await run_and_replay(client, name(), iterations_per_step)) <= 3
        working.cancel()

    with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
        runner.run(main())


@pytest.mark.parametrize("has_context", [True, False])
@pytest.mark.parametrize("client", ["sp", "asp"])
async def test_race_of_steps_that_share_a_request_has_one_winner_in_every_run(
    sp: Simpul, asp: AsyncSimpul, name: Name, client: str, has_context: bool
) -> None:
    async def after(iterations: int) -> int:
        for _ in range(iterations):
            await asyncio.sleep(0)
        return iterations

    async def race() -> list[Any]:
        job = current_job()
        context = copy_context() if has_context else Context()
        steps = [context.run(asyncio.gather, job.astep(str(number), after, number)) for number in (3, 2, 1)]
        first = asyncio.create_task(job.astep("keeps the writer busy", echo, 0))
        done, _ = await asyncio.wait(steps, return_when=asyncio.FIRST_COMPLETED)
        await asyncio.gather(first, *steps)
        return [step.result() for step in done]

    winners, replayed = await run_and_replay(sp if client == "sp" else asp, name(), race)
    assert (len(winners), replayed) == (1, winners)


async def test_full_journal_rejects_only_the_step_that_does_not_fit(asp: AsyncSimpul, name: Name) -> None:
    async def fill() -> list[bool]:
        sizes = [250_000] * 4 + [20_000, 100_000, 1]
        steps = [current_job().astep(str(number), echo, "x" * size) for number, size in enumerate(sizes)]
        return [isinstance(result, Reject) for result in await asyncio.gather(*steps, return_exceptions=True)]

    assert await run_and_replay(asp, name(), fill) == [[False] * 5 + [True, False]] * 2
