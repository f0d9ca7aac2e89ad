"""Runs a `Flow`, a generator that yields requests and receives their responses, in blocking or async code."""

from __future__ import annotations

import asyncio
import time
from typing import Any, NamedTuple, Protocol

import msgspec

from simpul.common.host.cancellation import shielded
from simpul.error import SimpulError
from simpul.transport.call import RELEASE_TIMEOUT_S, Call, Concurrently, Effect, Flow, Reply, Result


class Caller(Protocol):
    def _call(self, call: Call, *, timeout_s: float | None = None) -> Reply: ...


class AsyncCaller(Protocol):
    async def _call(self, call: Call, *, timeout_s: float | None = None) -> Reply: ...


class Sleep(NamedTuple):
    seconds: float

    def perform(self) -> None:
        time.sleep(self.seconds)

    async def perform_async(self) -> None:
        await asyncio.sleep(self.seconds)


def run_flow(client: Caller, flow: Flow[Result]) -> Result:
    """Sends the requests of a flow, and returns its result.

    An interruption such as Ctrl-C is raised inside the flow. The flow may then send further requests, with a short
    timeout, to release what it was granted.
    """
    timeout_s = None
    try:
        call = next(flow)
        while True:
            try:
                reply = client._call(call, timeout_s=timeout_s) if isinstance(call, Call) else _perform(call)
            except SimpulError as error:
                call = flow.throw(error)
            except BaseException as interruption:
                timeout_s = RELEASE_TIMEOUT_S
                call = flow.throw(interruption)
            else:
                call = flow.send(reply)
    except StopIteration as end:
        return end.value  # type: ignore[no-any-return]


async def run_flow_async(client: AsyncCaller, flow: Flow[Result], spent_s: float = 0.0) -> Result:
    """`run_flow` for async code. `spent_s` is subtracted from the timeout of the first request."""
    timeout_s = None
    try:
        call = next(flow)
        if spent_s and isinstance(call, Call):
            call = msgspec.structs.replace(call, spent_s=spent_s)
        while True:
            try:
                if not isinstance(call, Call):
                    reply = await _perform_async(client, call)
                elif timeout_s is None:
                    reply = await client._call(call, timeout_s=None)
                else:
                    with shielded():
                        reply = await client._call(call, timeout_s=timeout_s)
            except SimpulError as error:
                call = flow.throw(error)
            except BaseException as interruption:
                timeout_s = RELEASE_TIMEOUT_S
                call = flow.throw(interruption)
            else:
                call = flow.send(reply)
    except StopIteration as end:
        return end.value  # type: ignore[no-any-return]


def _perform(effect: Effect | Concurrently) -> Any:
    return None if isinstance(effect, Concurrently) else effect.perform()


async def _perform_async(client: AsyncCaller, effect: Effect | Concurrently) -> Any:
    if not isinstance(effect, Concurrently):
        return await effect.perform_async()
    # A TaskGroup would wrap the error in an ExceptionGroup, which the caller's `except` does not match.
    tasks = [asyncio.create_task(run_flow_async(client, flow)) for flow in effect.flows]
    try:
        return await asyncio.gather(*tasks)
    except (Exception, asyncio.CancelledError):
        for task in tasks:
            task.cancel()
        with shielded():
            await asyncio.wait(tasks)
        raise
