"""The interpreter for async Python."""

import asyncio
from contextlib import closing, suppress
from typing import Any
from urllib.parse import urlencode, urlsplit

from simpul import AsyncSimpul

from tests.job_programs.workers.reporting import (
    SETTINGS,
    PlannedFailure,
    Run,
    Values,
    caught_by,
    merged,
    register,
    seconds_of,
    step_result,
)

sp = AsyncSimpul(SETTINGS["url"], timeout=SETTINGS["timeout_s"])
if SETTINGS["outbox"] == "sqlalchemy":
    from tests.job_programs.workers.with_sqlalchemy import add_outbox

    add_outbox(sp)


async def _interpret(argument: dict[str, Any]) -> Values:
    run = Run(argument)
    return run.returned(await sequence(run, argument["program"]))


async def _with_new_argument(argument: dict[str, Any], added_by_deploy: bool) -> Values:
    raise AssertionError("no job has this argument")


TASKS = register(sp, _interpret, _with_new_argument)
interpret = TASKS[SETTINGS["topic"]]


async def sequence(run: Run, program: list[dict[str, Any]]) -> Values:
    return merged([await OPERATIONS[operation["op"]](run, operation) for operation in program])


async def begin(run: Run, operation: dict[str, Any]) -> Values:
    return run.began(await run.job.astep(operation["name"], run.begin_function()))


async def step(run: Run, operation: dict[str, Any]) -> Values:
    async def work() -> dict[str, Any]:
        values = await sequence(run, operation.get("body", []))
        if "batch" in operation:
            await sp.batch(**run.batch_arguments(interpret, operation))
        if signal := operation.get("signal"):
            await sp.job(run.job.topic, run.argument["parent"]).signal(signal, f"data of {signal}")
        with run.effect(operation["name"]) as outcomes:
            outcomes.append(await _get(f"/step?{urlencode(run.step_query(operation['name']))}"))
        return step_result(operation, values)

    async def work_or_hang() -> dict[str, Any]:
        with suppress(PlannedFailure):
            return await work()
        return await asyncio.Future()

    options = {"timeout": operation["timeout_ms"] / 1000} if "timeout_ms" in operation else {}
    with run.reporting_outcome(operation):
        stored = await run.steps_for(operation, **options).astep(operation["name"], work_or_hang if options else work)
        return stored["values"]


async def _get(path: str) -> str:
    """Importing an HTTP library would double the time that a worker needs to start."""
    reader, writer = await asyncio.open_connection("127.0.0.1", urlsplit(SETTINGS["url"]).port)
    with closing(writer):
        writer.write(f"GET {path} HTTP/1.0\r\n\r\n".encode())
        return (await reader.read()).decode().partition("\r\n\r\n")[2]


async def sleep(run: Run, operation: dict[str, Any]) -> Values:
    await run.job.asleep(operation["name"], seconds_of(operation))
    return {}


async def wait_for(run: Run, operation: dict[str, Any]) -> Values:
    name = operation["name"]
    run.report("wait", name=name)
    try:
        if "queue" in operation:
            (winner,), data = operation["signals"], await run.job.areceive(operation["queue"])
        elif "any" in operation:
            winner, data = await run.job.await_any_signal(operation["any"], seconds_of(operation))
        else:
            winner, data = name, await run.job.await_signal(name, seconds_of(operation))
    except TimeoutError:
        return run.woke(name, "timeout")
    return run.woke(name, f"{winner}: {data}")


async def lock(run: Run, operation: dict[str, Any]) -> Values:
    with run.reporting_lost_lock():
        async with run.lock(sp, operation) as held:
            with run.holding(held):
                return await sequence(run, operation["body"])


async def group(run: Run, operation: dict[str, Any]) -> Values:
    branches = [sequence(run, branch) for branch in operation["branches"]]
    if operation["how"] == "gather":
        return merged(await asyncio.gather(*branches))
    if operation["how"] == "race":
        await next(asyncio.as_completed(branches))
        return {}
    async with asyncio.TaskGroup() as tasks:
        started = [tasks.create_task(branch) for branch in branches]
    return merged([task.result() for task in started])


async def children(run: Run, operation: dict[str, Any]) -> Values:
    name, calls = operation["name"], run.calls(TASKS, operation)
    with run.reporting_outcome(operation) as results:
        if "single" in operation:
            results.append(await run.job.achild(name, *calls))
        else:
            results.extend(await run.job.achildren(name, calls, return_failures="return_failures" in operation))
    return {}


async def on_failure(run: Run, operation: dict[str, Any]) -> Values:
    await run.job.aon_failure(operation["name"], *run.calls(TASKS, operation))
    return {}


async def catch(run: Run, operation: dict[str, Any]) -> Values:
    try:
        await sequence(run, operation["body"])
    except caught_by(operation):
        await sequence(run, operation["undo"])
        if "is_saga" in operation:
            raise
    return {}


OPERATIONS = {"step": step, "sleep": sleep, "wait": wait_for, "lock": lock, "group": group}
OPERATIONS |= {"begin": begin, "children": children, "on_failure": on_failure, "catch": catch}
