"""The CPU time of Redis for a job that gathers many sleeps, which end one by one. It sends a worker's requests."""

from collections.abc import Iterator
from functools import partial

from loadtest.measurements.cost import tree_of
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, new_name
from tests.harness.support import ROOT, NodeProcess, RedisServer

HOUR_MS = 3_600_000


def cpu_ms(redis: RedisServer) -> float:
    used = redis.kept_client().info("cpu")
    return 1000 * float(used["used_cpu_sys"] + used["used_cpu_user"])


def run_job(node: NodeProcess, redis: RedisServer, count: int) -> float:
    """Returns the milliseconds for each sleep."""
    topic, before_ms = new_name(), cpu_ms(redis)
    sleeps = [
        {"name": f"sleep {hours}", "kind": "sleep", "duration_ms": hours * HOUR_MS} for hours in range(1, count + 1)
    ]
    node.ok("/queue/publish", topic=topic, data=0)
    for _ in range(count + 1):
        delivery = {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic)["receipt"]}
        takes_others = "concurrent_waits" in node.ok("/queue/steps", **delivery)
        while sleeps:
            request = sleeps[0] | ({"others": sleeps[1:]} if takes_others else {"duration_ms": HOUR_MS})
            if node.ok("/queue/suspend", **delivery, **request)["suspended"]:
                node.ok("/test/advance", ms=HOUR_MS)
                break
            del sleeps[0]
    if sleeps:
        raise BenchError(f"{len(sleeps)} of {count} sleeps have not ended")
    node.ok("/queue/ack", **delivery)
    return (cpu_ms(redis) - before_ms) / count


def measure(stage: Stage) -> Iterator[str]:
    against, servers, rows = stage.options.against, {}, []
    for side, tree in {"here": ROOT, **({"there": tree_of(stage, against)} if against else {})}.items():
        redis = stage.redis()
        servers[side] = stage.node(redis, tree, SIMPUL_MOVABLE_TIME="1"), redis
    for count in (stage.size(100, 2), stage.size(900, 5)):
        times = stage.turns({side: partial(run_job, *pair, count) for side, pair in servers.items()}, 3)
        rows.append([str(count), figure(times["here"]), *([ratio(*times.values())] if against else [])])
    yield table(["gathered sleeps", "Redis ms for each", *([f"ratio to {against}"] if against else [])], rows)
