"""The CPU time of Redis for a run of a job that gathers many sleeps, when half of them have ended.

The sleeps end one by one. Each end starts a run, and each suspension names all open sleeps, so the cost of one sleep
grows with their number.
"""

from collections.abc import Iterator
from functools import partial

from loadtest.measurements.cost import tree_of
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, new_name
from tests.harness.support import ROOT, NodeProcess, RedisServer

HOUR_MS = 3_600_000
RUNS = 10


def cpu_ms(redis: RedisServer) -> float:
    used = redis.kept_client().info("cpu")
    return 1000 * float(used["used_cpu_sys"] + used["used_cpu_user"])


def run_job(node: NodeProcess, redis: RedisServer, count: int) -> float:
    """Returns the milliseconds for each run. A sleep of 0 ms stands for the one that has woken the job."""
    topic, half = new_name(), range(count // 2)
    ended = [{"name": f"ended {number}", "state": "slept", "at_ms": 1, "until_ms": 2} for number in half]
    sleeps = [{"name": f"open {number}", "kind": "sleep", "duration_ms": HOUR_MS} for number in half]
    job = {"id": "j", "state": "ready", "published_ms": 1, "data": 0}
    node.ok("/queue/import", topic=topic, messages=[job | {"journal": {"steps": ended, "signals": [], "errors": []}}])

    def run(number: int) -> None:
        delivery = {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic)["receipt"]}
        takes_others = "concurrent_waits" in node.ok("/queue/steps", **delivery)
        due = {"name": f"due {number}", "kind": "sleep", "duration_ms": 0}
        for first, *others in ([due, *sleeps], sleeps):
            request = first | ({"others": others} if takes_others else {})
            if node.ok("/queue/suspend", **delivery, **request)["suspended"] == (first is due):
                raise BenchError(f"the sleep {first['name']!r} had the wrong outcome")
        node.ok("/queue/kick", topic=topic)

    run(RUNS)  # stores the open sleeps
    before_ms = cpu_ms(redis)
    for number in range(RUNS):
        run(number)
    return (cpu_ms(redis) - before_ms) / RUNS


def measure(stage: Stage) -> Iterator[str]:
    against, servers, rows = stage.options.against, {}, []
    for side, tree in {"here": ROOT, **({"there": tree_of(stage, against)} if against else {})}.items():
        redis = stage.redis()
        servers[side] = stage.node(redis, tree), redis
    for count in (100, 900):
        times = stage.turns({side: partial(run_job, *pair, count) for side, pair in servers.items()})
        rows.append([str(count), figure(times["here"]), *([ratio(*times.values())] if against else [])])
    yield table(["gathered sleeps", "Redis ms for a run", *([f"ratio to {against}"] if against else [])], rows)
