"""What an operation costs the node and Redis together when they hold ten times as much."""

import resource
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from itertools import cycle
from typing import NamedTuple

from loadtest import bodies
from loadtest.bodies import DATA
from loadtest.caller import Busy, Caller, fill
from loadtest.cpu import resident_bytes
from loadtest.operations import OPERATIONS, WAVE, Crowd, costs_in_turns
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, pid
from tests.harness.support import START_MOST_S, wait_until

NAME = "grown"
"""The topic, and the beginning of the names of the locks, that operations are measured on."""
WAITERS_AT_ONCE = 200
WAITED_FOR = 100
"""Locks over which the waiters are spread."""


def messages(_: Stage, crowds: list[Crowd], count: int) -> None:
    fill(crowds[0].node.port, NAME, count)


def topics(_: Stage, crowds: list[Crowd], count: int) -> None:
    """Without request ids, because their outcomes would count as memory of the topics."""
    publishes = [{"topic": f"t{number}", "data": DATA} for number in range(count)]
    for done in range(0, count, WAVE):
        crowds[0].ask("/queue/publish", publishes[done : done + WAVE])


def results(_: Stage, crowds: list[Crowd], count: int) -> None:
    node = crowds[0].node
    node.ok("/queue/settings", topic=NAME, keep_finished_ms=3_600_000)
    fill(node.port, NAME, count)
    while batch := node.ok("/queue/consume", topic=NAME, max=1000)["messages"]:
        node.ok("/queue/ack", topic=NAME, receipts=[one["receipt"] for one in batch], results=[DATA] * len(batch))


def lock_waiters(stage: Stage, crowds: list[Crowd], count: int) -> None:
    node, locks = crowds[0].node, [f"held-{number}" for number in range(min(WAITED_FOR, count))]
    ports = cycle(crowd.node.port for crowd in crowds)
    for lock in locks:
        node.ok("/lock/acquire", resource=lock, owner="holder", ttl_ms=300_000)

    asked = [bodies.acquire(locks[number % len(locks)], timeout_s=300) for number in range(count)]
    waiters = {stage.enter_context(Caller(next(ports))): body for body in asked}

    def are_waiting(some: list[Caller], looked_at: list[str], each: int) -> bool:
        """Asks again for those that were refused because Redis was busy. Other refusals raise BenchError."""
        for waiter in filter(Caller.is_answered, some):
            with suppress(Busy):
                raise BenchError(f"a waiter got a lock that is held: {waiter.receive()}")
            waiter.send("/lock/acquire", **waiters[waiter])
        return all(node.get(f"/lock/{lock}").json.get("waiter_count") == each for lock in looked_at)

    callers = list(waiters)
    for done in range(0, count, WAITERS_AT_ONCE):
        some = callers[done : done + WAITERS_AT_ONCE]
        for waiter in some:
            waiter.send("/lock/acquire", **waiters[waiter])
        each = (done + len(some)) // len(locks)
        wait_until(partial(are_waiting, callers[: done + len(some)], locks[-3:], each), "waiters", START_MOST_S)
    wait_until(partial(are_waiting, callers, locks, count // len(locks)), "all waiters", START_MOST_S)


class Kind(NamedTuple):
    title: str
    build: Callable[[Stage, list[Crowd], int], None]
    usual: int
    operations: tuple[str, ...]
    nodes: int = 1
    """Operations go to the first. A node gives waiters only a share of its open files, so they need several."""


KINDS = (
    Kind("messages", messages, 100_000, ("publish", "consume + ack")),
    Kind("topics", topics, 10_000, ("publish", "consume + ack")),
    Kind("kept results", results, 10_000, ("consume + ack",)),
    Kind("waiters", lock_waiters, 1_000, ("acquire + release",), nodes=3),
)


def rows_of(stage: Stage, kind: Kind) -> Iterator[list[str]]:
    usual = stage.size(kind.usual, 10)
    crowds, memory = {}, {}
    for side, count in (("usual", usual), ("tenfold", 10 * usual)):
        redis = stage.redis()
        cluster = [Crowd(stage, node, redis) for node in stage.nodes(redis, stage.size(kind.nodes, 1))]
        kind.build(stage, cluster, count)
        crowds[side] = cluster[0]
        of_nodes = sum(resident_bytes(pid(crowd.node)) for crowd in cluster)
        memory[side] = of_nodes, redis.kept_client().info("memory")["used_memory"]
    bytes_each = [f"{(more - less) / (9 * usual):z,.0f}" for less, more in zip(*memory.values(), strict=True)]
    for title in kind.operations:
        if kind.build is topics:
            wait_until(lambda: all(crowd.is_idle() for crowd in crowds.values()), "a count to end", START_MOST_S)
        found = costs_in_turns(stage, crowds, OPERATIONS[title], NAME)
        few, many = ([cost.total_us for cost in costs] for costs in found.values())
        yield [f"{10 * usual:,} {kind.title}: {title}", figure(many), ratio(many, few), *bytes_each]
        bytes_each = ["", ""]


def measure(stage: Stage) -> Iterator[str]:
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))  # each waiter is a connection
    rows: list[list[str]] = []
    for kind in KINDS[-2:] if stage.options.quick else KINDS:  # each kind starts two clusters
        with Stage(stage.options) as own:
            rows += rows_of(own, kind)
    head = ["", "CPU µs", "ratio to the smaller cluster", "bytes per item in nodes", "bytes per item in Redis"]
    yield table(head, rows)
