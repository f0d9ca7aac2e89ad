"""How much memory of Redis a message, a job, a step, a lock and a value take, and what the reserve adds."""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from simpul.transport.request_id import new_request_id

from loadtest import bodies
from loadtest.bodies import DATA
from loadtest.caller import Caller
from loadtest.rounds import table
from loadtest.stage import Stage, new_name
from simpul_server.limits import RATE_MAX
from tests.harness.support import START_MOST_S, wait_until

HOUR_MS = 3_600_000
DAY_MS = 24 * HOUR_MS
AT_ONCE = 200
STEPS_OF_A_JOB = 10
Ask = Callable[..., Any]
Fill = Callable[[Ask, str, int], None]
"""Stores so many of something, under this name."""


def messages(ask: Ask, topic: str, count: int, **options: Any) -> None:
    for _ in range(count // AT_ONCE):
        ask("/queue/publish", **bodies.publish_batch(topic, AT_ONCE, **options))


def receipts(ask: Ask, topic: str) -> Iterator[list[str]]:
    """Without request ids, because the outcome of a consume names each of its messages."""
    request = {"topic": topic, "consumer": bodies.CALLER, "max": AT_ONCE, "visibility_ms": HOUR_MS}
    while taken := ask("/queue/consume", **request)["messages"]:
        yield [delivery["receipt"] for delivery in taken]


def dead_letters(ask: Ask, topic: str, count: int) -> None:
    messages(ask, topic, count)
    for some in receipts(ask, topic):
        for receipt in some:
            ask("/queue/bury", topic=topic, receipt=receipt, error="KeyError: 'customer'")


def finished_jobs(ask: Ask, topic: str, count: int) -> None:
    messages(ask, topic, count, keep_finished_ms=DAY_MS)
    for some in receipts(ask, topic):
        ask("/queue/ack", topic=topic, receipts=some, results=[True] * len(some))


def jobs_with_steps(ask: Ask, topic: str, count: int, steps: int = STEPS_OF_A_JOB) -> None:
    messages(ask, topic, count // STEPS_OF_A_JOB)
    for some in receipts(ask, topic):
        for receipt in some:
            for number in range(steps):
                ask("/queue/step", topic=topic, receipt=receipt, name=f"step {number}", result=DATA)


def locks(ask: Ask, name: str, count: int) -> None:
    for number in range(count):
        ask("/lock/acquire", resource=f"{name}:{number}", owner=bodies.new_owner(), ttl_ms=HOUR_MS)


def values(ask: Ask, name: str, count: int) -> None:
    for done in range(0, count, AT_ONCE):
        keys = (f"{name}:{done + number}" for number in range(AT_ONCE))
        ask("/cache/mput", items=[{"key": key, "value": DATA, "ttl_ms": DAY_MS} for key in keys])


def outcomes(ask: Ask, name: str, count: int) -> None:
    for _ in range(count):
        ask("/cache/put", **bodies.put(name))


def rate_limit_outcomes(ask: Ask, name: str, count: int) -> None:
    for _ in range(count):
        ask("/cache/rate-limit", key=name, limit=RATE_MAX, per_ms=DAY_MS, request_id=new_request_id())


def lock_outcomes(ask: Ask, name: str, count: int) -> None:
    for _ in range(count):
        ask("/lock/release", **bodies.release(ask("/lock/acquire", **bodies.acquire(name))))


BACKLOGS: dict[str, Fill] = {
    "a message": messages,
    "a job that will be kept": partial(messages, keep_finished_ms=DAY_MS),
}
OTHERS: dict[str, Fill] = {
    "a kept job that has ended, with a short result": finished_jobs,
    "a dead letter, with a short error": dead_letters,
    "a step": jobs_with_steps,
    "a lock that is held": locks,
    "a value with a TTL": values,
    "the outcome of a put's request id": outcomes,
    "the outcome of a rate limit's request id": rate_limit_outcomes,
    "the outcome of an acquire's request id": lock_outcomes,
}


def measure(stage: Stage) -> Iterator[str]:
    count, redis = stage.size(20_000, 2_000), stage.redis()
    node, client = stage.node(redis), redis.kept_client()
    ask = stage.enter_context(Caller(node.port, id_ttl_ms=HOUR_MS)).post  # no outcome expires meanwhile

    def used_bytes() -> int:
        memory = client.info("memory")
        return int(memory["used_memory"] - memory["mem_not_counted_for_evict"] - memory["mem_clients_normal"])

    def bytes_each(fill: Fill) -> float:
        fill(ask, new_name(), AT_ONCE)  # this loads the scripts
        before = used_bytes()
        fill(ask, new_name(), count)
        return (used_bytes() - before) / count

    sizes = {title: bytes_each(fill) for title, fill in (BACKLOGS | OTHERS).items()}
    sizes["a step"] -= bytes_each(partial(jobs_with_steps, steps=0))
    client.config_set("maxmemory", 20 * used_bytes())
    wait_until(lambda: _has_maxmemory(node.get("/metrics").body), "the node to see maxmemory", START_MOST_S)
    reserved = {title: bytes_each(fill) for title, fill in BACKLOGS.items()}

    def row(title: str) -> list[str]:
        with_reserve = f"{reserved[title]:,.0f}" if title in reserved else ""
        fitting = round(0.85 * 100 * 2**20 / reserved.get(title, sizes[title]), -3)
        return [title, f"{sizes[title]:,.0f}", with_reserve, f"{fitting:,.0f}"]

    yield table(["", "bytes", "with the reserve", "fit into a `maxmemory` of 100 MB"], map(row, sizes))


def _has_maxmemory(metrics: bytes) -> bool:
    ratios = (line.split()[-1] for line in metrics.splitlines() if line.startswith(b"simpul_store_memory_ratio"))
    return any(map(float, ratios))
