"""Calls a second of one asyncio program on a Redis behind Sentinel, and on peers that also wait for their copies."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path
from secrets import token_hex

from redis.asyncio import Redis
from simpul import AsyncSimpul

from loadtest.measurements.coroutines import CALLERS, KEYS, ROUND_S, VALUE, Call, calls_per_s, hold, read
from loadtest.measurements.cost import tree_of
from loadtest.peers import replicated_jetstream, waiting_redis
from loadtest.peers.waiting_redis import REPLICAS
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage, new_name, run_from
from simpul_server.access.credential import Credential
from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.redis.redis_servers import Watched, watched
from tests.harness.support import OWN_FLAVOUR, ROOT, NodeProcess, call, free_port, running, wait_until

PUT = "`put` · redis.asyncio, `SET` and `WAIT`"
SECURE_PUT = "the same, with TLS and a key from client to node"
LOCK = "a lock · `SET NX` and a script, each with `WAIT`"
PUBLISH = "`publish` · `LPUSH` and `WAIT`"
PUBLISH_ON_JETSTREAM = "`publish` · JetStream"
STRONG_GET = "strong `get` · `GET`, which does not wait"
FSYNC_EACH_SECOND = {"appendfsync": "everysec"}
"""JetStream does not fsync each write, so Redis must not either."""


def start_node(stage: Stage, redis: Watched, tree: Path, *, is_secure: bool) -> AsyncSimpul:
    """Returns a client of a new node that waits for both replicas."""
    folder, port, secret = stage.folder(), free_port(), token_hex()
    node = NodeProcess(folder, redis.url, CLUSTER_NAME=new_name(), HTTP_PORT=str(port), METRICS_PORT="0")
    if is_secure:
        make_certificates(folder, "127.0.0.1")
        node.url, node.tls = f"https://127.0.0.1:{port}", trusting(folder)
        node.env |= settings_of(folder, "127.0.0.1")
        node.env |= {"SELF_URL": node.url, "SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": secret}
    run_from(tree, node)
    stage.enter_context(running([node]))
    key = str(Credential.root(secret)) if is_secure else None

    def waits_for_replicas() -> bool:
        headers = {"Authorization": f"Bearer {key}"} if key else {}
        views = call(f"{node.url}/cluster", headers=headers, tls=node.tls).json["redis"].values()
        return any(view and len(view["in_sync"]) == REPLICAS for view in views)

    wait_until(waits_for_replicas, "the replicas to be in sync")
    return AsyncSimpul(node.url, key=key, tls=node.tls)


@asynccontextmanager
async def on_simpul(stage: Stage, redis: Watched, tree: Path) -> AsyncIterator[dict[str, Call]]:
    start = partial(start_node, stage, redis, tree)
    async with start(is_secure=False) as sp, start(is_secure=True) as secure:
        await sp.put_many(dict.fromkeys(KEYS, VALUE))
        topic = sp.topic("messages")
        yield {
            PUT: lambda caller: sp.put(KEYS[caller], VALUE),
            SECURE_PUT: lambda caller: secure.put(KEYS[caller], VALUE),
            LOCK: partial(hold, sp.lock),
            STRONG_GET: partial(read, partial(sp.get, strong=True)),
            PUBLISH: lambda _: topic.publish(VALUE),
            PUBLISH_ON_JETSTREAM: lambda _: topic.publish(VALUE),
        }


@asynccontextmanager
async def on_peers(stage: Stage, redis: Watched) -> AsyncIterator[dict[str, Call]]:
    settings = redis.primary.settings
    url = f"rediss://:{settings['requirepass']}@{redis.primary.address}/0?ssl_ca_certs={settings['tls-ca-cert-file']}"
    async with Redis.from_url(url, decode_responses=True) as client, AsyncExitStack() as stack:
        await client.mset(dict.fromkeys(KEYS, VALUE))
        write = partial(waiting_redis.write, client)
        calls: dict[str, Call] = {
            PUT: lambda caller: write("SET", KEYS[caller], VALUE),
            SECURE_PUT: lambda caller: write("SET", KEYS[caller], VALUE),
            LOCK: partial(waiting_redis.hold, client, await client.script_load(waiting_redis.RELEASE)),
            STRONG_GET: partial(read, client.get),
            PUBLISH: lambda _: write("LPUSH", "messages", VALUE),
        }
        with stage.if_installed():
            publish = await stack.enter_async_context(replicated_jetstream.publisher(stage))
            calls[PUBLISH_ON_JETSTREAM] = lambda _: publish(VALUE.encode())
        yield calls


def measure(stage: Stage) -> Iterator[str]:
    against, seconds = stage.options.against, 0.01 if stage.options.quick else ROUND_S
    other_tree = tree_of(stage, against) if against else None
    redis = stage.enter_context(watched(stage.folder(), OWN_FLAVOUR, REPLICAS, overrides=FSYNC_EACH_SECOND))
    redis.set_timeout()
    stage.notes.append(f"The first table is measured on {OWN_FLAVOUR.replace('-', ' ').capitalize()}.")
    programs = {"ours": on_simpul(stage, redis, ROOT), "peer": on_peers(stage, redis)}
    if other_tree:
        programs["there"] = on_simpul(stage, redis, other_tree)
    runner, clients = stage.enter_context(asyncio.Runner()), AsyncExitStack()

    def rate(work: Call, callers: int) -> float:
        return runner.run(calls_per_s(work, callers, seconds))

    try:
        sides = {side: runner.run(clients.enter_async_context(program)) for side, program in programs.items()}
        rows = {title: [title] for title in sides["peer"]}
        for title, cells in rows.items():
            for callers in CALLERS:
                turns = {side: partial(rate, calls[title], callers) for side, calls in sides.items()}
                ours, *others = stage.turns(turns, 15).values()
                cells.extend([figure(ours), figure(others[0]), *(ratio(ours, other) for other in others)])
    finally:
        runner.run(clients.aclose())
    columns = ["peer", "ratio", *([f"ratio to {against}"] if against else [])]
    yield table(["calls a second", "1 caller", *columns, f"{CALLERS[-1]} callers", *columns], rows.values())
