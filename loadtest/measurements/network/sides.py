"""The calls of one asyncio program on Simpul and on its peers, with delay lines between all processes."""

import asyncio
import sys
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from importlib import import_module

from redis.asyncio import Redis
from simpul import AsyncSimpul, AsyncTask

from loadtest.links import Link, Links
from loadtest.measurements.coroutines import KEYS, VALUE, Call, checked, hold, launch_dbos, read, result_of
from loadtest.peers import replicated_jetstream, waiting_redis
from loadtest.peers.waiting_redis import REPLICAS
from loadtest.programs import rate_limits
from loadtest.programs.async_tasks import CONCURRENCY, STEPS, tasks_of
from loadtest.stage import BenchError, Stage, require_library
from tests.harness.support import RedisServer, call, wait_until

Calls = dict[str, Call]
"""By the title of the row."""
ORDERED_JOBS = 5
GET = "`get` · redis.asyncio"
STRONG_GET = "strong `get`"
PUT = "`put`"
INCREMENT = "`increment`"
LOCK = "a lock around an empty block"
COLD_START = "a new client and its first `put`"
BURST = f"{CONCURRENCY} increments at once, after a quiet time"
RATE_LIMIT = "`rate_limit` · `limits`"
PUBLISH = "`publish` · JetStream"
JOB = "a job and its result · SAQ"
JOB_WITH_STEPS = f"a job of {STEPS} steps · DBOS"
ORDERING_KEY = f"{ORDERED_JOBS} jobs with one ordering key"


def start_redis(stage: Stage, links: Links, replicas: int) -> RedisServer:
    """Returns the primary."""
    primary = stage.redis("--repl-diskless-sync-delay", "0")
    for _ in range(replicas):
        stage.redis("--replicaof", f"127.0.0.1 {links.to(Link.REPLICA, primary.port)}")
    client = primary.kept_client()
    wait_until(lambda: str(client.info("replication")).count("online") == replicas, "the replicas")
    return primary


def start_node(stage: Stage, links: Links, *, replicas: int = 0, is_beside_redis: bool = False) -> int:
    """Starts a node and its Redis, and returns the port for clients.

    A client stays with that port and its delay, because it is not the port of the node's `SELF_URL`.
    """
    redis = start_redis(stage, links, replicas)
    redis_port = redis.port if is_beside_redis else links.to(Link.REDIS, redis.port)
    node = stage.node(redis, REDIS_URL=f"redis://127.0.0.1:{redis_port}/0")

    def waits_for_replicas() -> bool:
        views = call(f"{node.url}/cluster").json["redis"].values()
        return any(view and len(view["in_sync"]) == replicas for view in views)

    if replicas:
        wait_until(waits_for_replicas, "the replicas to be in sync")
    return links.to(Link.CLIENT, node.port)


async def burst(increment: Call, _caller: int) -> None:
    await asyncio.gather(*map(increment, range(CONCURRENCY)))


async def run_in_order(task: AsyncTask[[int], int], caller: int) -> None:
    """Enqueues the jobs at once, and waits for their results."""
    ordered, numbers = task.options(key=KEYS[caller]), list(range(ORDERED_JOBS))
    if await asyncio.gather(*(result_of(ordered, number) for number in numbers)) != numbers:
        raise BenchError("a job with an ordering key had a wrong result")


@asynccontextmanager
async def on_simpul(stage: Stage, port: int) -> AsyncIterator[Calls]:
    url = f"http://127.0.0.1:{port}"
    stage.start(sys.executable, "-m", "loadtest.programs.async_tasks", env={"SIMPUL_URL": url})

    async def cold_start(caller: int) -> None:
        async with AsyncSimpul(url) as new_client:
            await new_client.put(KEYS[caller], VALUE)

    async def increment(caller: int) -> None:
        await sp.increment(f"count:{caller}")

    async with AsyncSimpul(url) as sp:
        await sp.put_many(dict.fromkeys(KEYS, VALUE))
        topic = sp.topic("messages")
        plain, with_steps, _ = tasks_of(sp)
        await result_of(plain, 0)  # the worker's start must not take CPU time from a round
        yield {
            GET: partial(read, sp.get),
            STRONG_GET: partial(read, partial(sp.get, strong=True)),
            PUT: lambda caller: sp.put(KEYS[caller], VALUE),
            INCREMENT: increment,
            LOCK: partial(hold, sp.lock),
            COLD_START: cold_start,
            BURST: partial(burst, increment),
            RATE_LIMIT: rate_limits.on_simpul(sp),
            PUBLISH: lambda _: topic.publish(VALUE),
            JOB: partial(checked, "Simpul", partial(result_of, plain)),
            JOB_WITH_STEPS: partial(checked, "Simpul", partial(result_of, with_steps)),
            ORDERING_KEY: partial(run_in_order, plain),
        }


@asynccontextmanager
async def on_peers(stage: Stage, links: Links) -> AsyncIterator[Calls]:
    url = f"redis://127.0.0.1:{links.to(Link.CLIENT, stage.redis().port)}/0"

    async def cold_start(caller: int) -> None:
        async with Redis.from_url(url) as new_client:
            await new_client.set(KEYS[caller], VALUE)

    async def increment(caller: int) -> None:
        await client.incr(f"count:{caller}")

    async with Redis.from_url(url, decode_responses=True) as client, AsyncExitStack() as stack:
        await client.mset(dict.fromkeys(KEYS, VALUE))
        calls: Calls = {
            GET: partial(read, client.get),
            STRONG_GET: partial(read, client.get),
            PUT: lambda caller: client.set(KEYS[caller], VALUE),
            INCREMENT: increment,
            LOCK: partial(hold, partial(client.lock, timeout=30)),
            COLD_START: cold_start,
            BURST: partial(burst, increment),
        }
        with stage.if_installed():
            calls[RATE_LIMIT] = rate_limits.on_limits(client)
        with stage.if_installed():
            require_library("saq", "saq")
            stage.start(sys.executable, "-m", "loadtest.peers.saq_jobs", url, str(CONCURRENCY))
            on_saq = await stack.enter_async_context(import_module("loadtest.peers.saq_jobs").round_trips(url))
            calls[JOB] = partial(checked, "SAQ", on_saq)
        with stage.if_installed():
            # Launched on a running event loop, DBOS would use that loop, which is closed before DBOS stops.
            workflows = await asyncio.to_thread(launch_dbos, stage, links)
            calls[JOB_WITH_STEPS] = partial(checked, "DBOS", workflows.with_steps)
        yield calls


@asynccontextmanager
async def on_replicated_peers(stage: Stage, links: Links) -> AsyncIterator[Calls]:
    """Has only the calls for which a peer can wait for its replicas."""
    port = links.to(Link.CLIENT, start_redis(stage, links, REPLICAS).port)

    async def increment(caller: int) -> None:
        await waiting_redis.write(client, "INCR", f"count:{caller}")

    async with Redis(host="127.0.0.1", port=port) as client, AsyncExitStack() as stack:
        calls: Calls = {
            PUT: lambda caller: waiting_redis.write(client, "SET", KEYS[caller], VALUE),
            INCREMENT: increment,
            LOCK: partial(waiting_redis.hold, client, await client.script_load(waiting_redis.RELEASE)),
            BURST: partial(burst, increment),
        }
        with stage.if_installed():
            publish = await stack.enter_async_context(replicated_jetstream.publisher(stage, links))
            calls[PUBLISH] = lambda _: publish(VALUE.encode())
        yield calls
