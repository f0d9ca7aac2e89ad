"""NATS JetStream through nats-py: a stream in files that keeps messages until they are acknowledged."""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial
from importlib import import_module
from statistics import median
from time import perf_counter
from typing import Any

import orjson
import uvloop

from loadtest.bodies import DATA
from loadtest.load import CONNECTIONS
from loadtest.peers import PAUSE_S, Works
from loadtest.stage import Stage, new_name, program, require_library
from tests.harness.support import free_port

BODY = orjson.dumps(DATA)
WAIT_S = 30


async def delivery(stream: Any, name: str, messages: int) -> float:
    consumer, times = await stream.pull_subscribe(name, durable="worker"), []
    for _ in range(messages):
        fetching = asyncio.create_task(consumer.fetch(1, WAIT_S))
        await asyncio.sleep(PAUSE_S)
        began = perf_counter()
        publishing = asyncio.create_task(stream.publish(name, BODY))
        (message,) = await fetching
        times.append(perf_counter() - began)
        await publishing
        await message.ack_sync(WAIT_S)
    return median(times) * 1000


async def _per_s(call: Callable[[Any], Awaitable[object]], callers: list[Any], times: int) -> float:
    left, began = iter(range(times)), perf_counter()

    async def repeat(caller: Any) -> None:
        for _ in left:
            await call(caller)

    await asyncio.gather(*map(repeat, callers))
    return times / (perf_counter() - began)


async def publish(stream: Any, name: str, messages: int) -> float:
    return await _per_s(lambda caller: caller.publish(name, BODY), [stream] * CONNECTIONS, messages)


async def consume(stream: Any, name: str, messages: int) -> float:
    async def one(consumer: Any) -> None:
        (message,) = await consumer.fetch(1, WAIT_S)
        await message.ack_sync(WAIT_S)

    await publish_batches(stream, name, messages)
    return await _per_s(one, [await stream.pull_subscribe(name, "worker") for _ in range(CONNECTIONS)], messages)


async def publish_batches(stream: Any, name: str, messages: int) -> float:
    began = perf_counter()
    await asyncio.gather(*[await stream.publish_async(name, BODY) for _ in range(messages)])
    return messages / (perf_counter() - began)


async def consume_batches(stream: Any, name: str, messages: int) -> float:
    await publish_batches(stream, name, messages)
    consumer, left, began = await stream.pull_subscribe(name, durable="worker"), messages, perf_counter()
    while left:
        *others, last = batch = await consumer.fetch(min(1000, left), WAIT_S)
        for message in others:
            await message.ack()
        await last.ack_sync(WAIT_S)
        left -= len(batch)
    return messages / (perf_counter() - began)


def start(stage: Stage) -> Works:
    require_library("nats", "nats-py")
    port = free_port()
    stage.serve(port, program("nats-server"), "-a", "127.0.0.1", "-p", str(port), "-js", "-sd", str(stage.folder()))

    async def connected(work: Callable[[Any, str, int], Awaitable[float]], times: int) -> float:
        async with await import_module("nats").connect(f"nats://127.0.0.1:{port}") as connection:
            stream, name = connection.jetstream(), new_name()
            await stream.add_stream(name=name, subjects=[name], storage="file", retention="workqueue")
            return await work(stream, name, times)

    def do(work: Callable[[Any, str, int], Awaitable[float]], times: int) -> float:
        return uvloop.run(connected(work, times))

    return {work.__name__: partial(do, work) for work in (delivery, publish, consume, publish_batches, consume_batches)}
