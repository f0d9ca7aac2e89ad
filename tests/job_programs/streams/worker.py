"""The task `talk` of `plans.py`, for `simpul worker`. With ASYNC=1 it is an async function."""

import asyncio
import os
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import copy_context
from typing import Any

from simpul import AsyncSimpul, Simpul, StepFailed, current_job

Texts = dict[str, str]
PAUSE_S = 0.02
sp, asp = Simpul(), AsyncSimpul()
_leftovers: set[asyncio.Task[None]] = set()


class PlannedError(Exception):
    pass


def ending_of(step: Any, call: int) -> str | None:
    return step["endings"][call - 1] if call <= len(step["endings"]) else None


def tokens_of(step: Any, call: int) -> list[str]:
    tokens = [f"{call}.{position} " for position in range(step["tokens"])]
    if (ending := ending_of(step, call)) in ("kill", "freeze"):
        tokens += [f"!{ending} {os.environ['WORKER']} ", *(f"{call}.more " for _ in range(500))]
    return tokens


@contextmanager
def catching(step: Any) -> Iterator[None]:
    try:
        yield
    except StepFailed:
        pass
    except PlannedError:
        if not step["is_caught"]:
            raise


def emit_late() -> None:
    for _ in range(20):
        current_job().emit("late ")
        time.sleep(PAUSE_S)


def speak(step: Any) -> Texts:
    job = current_job()
    call = sp.increment(f"{job.id}:{step['name']}")
    for token in tokens_of(step, call):
        job.emit(token)
        time.sleep(PAUSE_S)
    inner = run_step(step["inner"]) if step["inner"] else {}
    if ending_of(step, call) == "timeout":  # nothing can stop a blocking function, so it gives up by itself
        threading.Thread(target=copy_context().run, args=(emit_late,), daemon=True).start()
    if ending_of(step, call) in ("error", "timeout"):
        raise PlannedError
    return {step["name"]: "".join(tokens_of(step, call)), **inner}


def run_step(step: Any) -> Texts:
    job = current_job()
    with catching(step):
        return (job.retrying(step["attempts"], backoff=0) if step["attempts"] else job).step(step["name"], speak, step)
    return {}


def talk(plan: list[Any]) -> dict[str, Texts]:
    current_job().emit("run ")
    texts: Texts = {}
    for step in plan:
        texts |= run_step(step)
        if step["sleeps_after"]:
            current_job().sleep(f"after {step['name']}", 0.01)
    return {"texts": texts}


async def emit_late_async() -> None:
    for _ in range(20):
        current_job().emit("late ")
        await asyncio.sleep(PAUSE_S)


async def speak_async(step: Any) -> Texts:
    job = current_job()
    call = await asp.increment(f"{job.id}:{step['name']}")
    for token in tokens_of(step, call):
        job.emit(token)
        await asyncio.sleep(PAUSE_S)
    inner = await run_step_async(step["inner"]) if step["inner"] else {}
    if ending_of(step, call) == "timeout":
        try:
            await asyncio.Event().wait()
        finally:
            _leftovers.add(asyncio.create_task(emit_late_async()))
    if ending_of(step, call) == "error":
        raise PlannedError
    return {step["name"]: "".join(tokens_of(step, call)), **inner}


async def run_step_async(step: Any) -> Texts:
    job, timeout = current_job(), 1 if step["timeout"] else None
    with catching(step):
        steps = job.retrying(step["attempts"], backoff=0, timeout=timeout) if step["attempts"] else job
        return await steps.astep(step["name"], speak_async, step)
    return {}


async def talk_async(plan: list[Any]) -> dict[str, Texts]:
    current_job().emit("run ")
    texts: Texts = {}
    for step in plan:
        texts |= await run_step_async(step)
        if step["sleeps_after"]:
            await current_job().asleep(f"after {step['name']}", 0.01)
    return {"texts": texts}


if os.environ.get("ASYNC"):
    asp.task(asp.topic(os.environ["TOPIC"], visibility=3), name="talk", concurrency=8)(talk_async)
else:
    sp.task(sp.topic(os.environ["TOPIC"], visibility=3), name="talk", concurrency=8)(talk)
