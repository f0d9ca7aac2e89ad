"""One asyncio program on a group and on its peers, with a fast disk, with a cloud's disk, and with `everysec`."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial

from redis.asyncio import Redis
from simpul import AsyncSimpul

from loadtest.measurements.coroutines import CALLERS, KEYS, ROUND_S, VALUE, Call, calls_per_s, hold, read
from loadtest.measurements.durable import group
from loadtest.measurements.durable.group import Disk, Servers
from loadtest.peers import etcd, waiting_redis
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage

CLOUD_FSYNC_MS = 2.0
ROUNDS = 7
LOCK, GET, PUBLISH, PUT = "lock and release", "strong `get`", "`publish`", "`put`"
ROWS = (
    (LOCK, "etcd"),
    (GET, "etcd"),
    (PUBLISH, "`LPUSH` and `WAIT`"),
    (PUT, "`SET` and `WAIT`"),
    (LOCK, "`SET NX` and a script, each with `WAIT`"),
)
Calls = dict[tuple[str, str], Call]
"""By row."""


@asynccontextmanager
async def on_simpul(servers: Servers) -> AsyncIterator[Calls]:
    async with AsyncSimpul(servers.node.url) as sp:
        await sp.put_many(dict.fromkeys(KEYS, VALUE))
        topic = sp.topic("messages")
        calls: dict[str, Call] = {
            LOCK: partial(hold, sp.lock),
            GET: partial(read, partial(sp.get, strong=True)),
            PUBLISH: lambda _: topic.publish(VALUE),
            PUT: lambda caller: sp.put(KEYS[caller], VALUE),
        }
        yield {row: calls[row[0]] for row in ROWS}


@asynccontextmanager
async def on_peers(stage: Stage, servers: Servers, disk: Disk) -> AsyncIterator[Calls]:
    etcd_lock, etcd_get, lpush, set_value, set_nx = ROWS
    async with Redis(port=servers.primary.port, host="127.0.0.1", db=1) as redis, AsyncExitStack() as stack:
        calls: Calls = {}
        with stage.if_installed():
            client = await stack.enter_async_context(etcd.client(stage, disk.fsync_ms))
            for key in KEYS:
                await client.put(key, VALUE)
            calls = {etcd_lock: client.hold, etcd_get: partial(read, client.get)}
        yield calls | {
            lpush: lambda _: waiting_redis.write(redis, "LPUSH", "messages", VALUE),
            set_value: lambda caller: waiting_redis.write(redis, "SET", KEYS[caller], VALUE),
            set_nx: partial(waiting_redis.hold, redis, await redis.script_load(waiting_redis.RELEASE)),
        }


def compare(stage: Stage, disk: Disk, title: str) -> str:
    """Each round has three turns: the group, the peer, and a second group with `everysec`."""
    seconds, servers = 0.01 if stage.options.quick else ROUND_S, group.start(stage, disk)
    programs = {
        "ours": on_simpul(servers),
        "peer": on_peers(stage, servers, disk),
        "everysec": on_simpul(group.start(stage, Disk("everysec", disk.fsync_ms))),
    }
    runner, clients = stage.enter_context(asyncio.Runner()), AsyncExitStack()

    def rate(call: Call, callers: int) -> float:
        return runner.run(calls_per_s(call, callers, seconds))

    rows = []
    try:
        sides = {side: runner.run(clients.enter_async_context(program)) for side, program in programs.items()}
        for row in sides["peer"]:
            rows.append([" · ".join(row)])
            for callers in CALLERS:
                turns = {side: partial(rate, calls[row], callers) for side, calls in sides.items()}
                found = stage.turns(turns, ROUNDS)
                ours, theirs = found["ours"], found["peer"]
                rows[-1] += [figure(ours), figure(theirs), ratio(ours, theirs), ratio(found["everysec"], ours, 1)]
    finally:
        runner.run(clients.aclose())
    columns = ("peer", "ratio", "gain of `everysec`")
    return table([title, "1 caller", *columns, f"{CALLERS[-1]} callers", *columns], rows)


def measure(stage: Stage) -> Iterator[str]:
    disks = {group.measure_fsync_ms(stage): Disk(), CLOUD_FSYNC_MS: Disk(fsync_ms=CLOUD_FSYNC_MS)}
    for fsync_ms, disk in disks.items():
        with stage.part() as part:
            yield compare(part, disk, f"calls a second, fsyncs of {fsync_ms:.2g} ms")
