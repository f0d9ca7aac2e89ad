"""A job whose delivery is extended while Redis fails over to a replica."""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Callable, Iterator
from pathlib import Path

from simpul import AsyncSimpul
from simpul.aio.topic import AsyncMessage

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    HttpNode,
    RedisServer,
    cluster,
    redis_server,
    wait_until,
)


@contextlib.asynccontextmanager
async def working(sp: AsyncSimpul) -> AsyncIterator[None]:
    work = asyncio.create_task(sp.run_workers())
    try:
        yield
    finally:
        work.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await work


@contextlib.contextmanager
def redis_that_fails_over(folder: Path) -> Iterator[tuple[str, Callable[[], None]]]:
    """Its URL, and what kills the primary and promotes its replica."""
    ways = ProxyThread()
    with contextlib.ExitStack() as stack:
        stack.callback(ways.stop)
        primary = stack.enter_context(
            redis_server(folder / "primary", DEFAULT_FLAVOUR, "--repl-diskless-sync-delay", "0")
        )
        follow = ("--replicaof", f"127.0.0.1 {primary.port}")
        replica = stack.enter_context(redis_server(folder / "replica", DEFAULT_FLAVOUR, *follow))
        proxy = Proxy(ways, primary.port)

        def fail_over() -> None:
            with primary.client() as old, replica.client() as new:
                old.set("last write", 1)
                wait_until(lambda: new.get("last write"), "the replica to be in step")
                primary.kill()
                new.replicaof("NO", "ONE")
            proxy.retarget(replica.port)

        wait_until(lambda: _is_in_step(replica), "the replica to be in step")
        yield f"redis://127.0.0.1:{proxy.port}/0", fail_over


def _is_in_step(replica: RedisServer) -> bool:
    with replica.client() as client:
        return bool(client.info("replication").get("master_link_status") == "up")


async def attempts(node: HttpNode, fail_over: Callable[[], None]) -> list[int]:
    """Which deliveries of one message began. Redis fails over as its job begins, which runs until an extension."""
    begun: list[int] = []

    def fail_over_and_await_extension() -> None:
        def until_ms() -> int:
            return int(node.post("/queue/find", {"topic": "jobs", "id": "long"}).json.get("until_ms", 0))

        fail_over()
        first_ms = wait_until(until_ms, "the node to use the new primary")
        wait_until(lambda: until_ms() > first_ms, "an extension")

    async with AsyncSimpul(node.url) as sp:
        topic, has_begun, is_over = sp.topic("jobs"), asyncio.Event(), asyncio.Event()

        @topic.worker(concurrency=2, visibility=LEASE_S)
        async def handle(message: AsyncMessage) -> None:
            begun.append(message.attempt)
            has_begun.set()
            await is_over.wait()

        await topic.publish("long", id="long")
        async with working(sp):
            await has_begun.wait()
            try:
                await asyncio.to_thread(fail_over_and_await_extension)
            finally:
                is_over.set()
        assert await topic.peek("ready") == await topic.peek("inflight") == []
    return begun


def run(folder: Path) -> list[int]:
    with redis_that_fails_over(folder) as (redis_url, fail_over), cluster(folder, redis_url, nodes=1) as nodes:
        return asyncio.run(attempts(nodes[0], fail_over))
