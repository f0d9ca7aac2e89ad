"""The main operations, sent so that their CPU time can be compared to a few per cent.

A node pays less for each request if it finds more in one turn of its loop, and that number depends on the scheduler.
So requests come in waves: the node is stopped while a wave is sent, and then finds all of it in one turn.
"""

import os
import signal
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from itertools import chain
from typing import Any

from loadtest.caller import DATA, Busy, Caller, fill
from loadtest.cpu import Cost, cost_of, on_one_core
from loadtest.stage import BenchError, Stage, pid
from tests.harness.support import NodeProcess, RedisServer

ROUNDS = 40
WAVE = 32
BATCH = 100
BATCH_WAVE = 4

Wave = Callable[[], int]
"""Does one wave of operations, and returns how many that were."""


class Crowd:
    """The callers of one node."""

    def __init__(self, stage: Stage, node: NodeProcess, redis: RedisServer) -> None:
        self.node = node
        self.redis = redis
        self._callers = [stage.enter_context(Caller(node.port)) for _ in range(WAVE)]

    def ask(self, path: str, bodies: Sequence[dict[str, Any]]) -> list[Any]:
        callers = self._callers[: len(bodies)]
        self.node.signal(signal.SIGSTOP)
        try:
            for caller, body in zip(callers, bodies, strict=True):
                caller.send(path, **body)
        finally:
            self.node.signal(signal.SIGCONT)
        answers = {}
        for caller in callers:
            with suppress(Busy):
                answers[caller] = caller.receive()
        # A node refuses part of a wave if Redis is slow, as it is under callgrind. Those requests go again, one by one.
        pairs = zip(callers, bodies, strict=True)
        return [answers[caller] if caller in answers else caller.post(path, **body) for caller, body in pairs]


Operation = Callable[[Crowd, str, int], Wave]
"""Prepares so many waves on the topic, locks or keys of this name."""


def costs_in_turns(stage: Stage, crowds: dict[str, Crowd], operation: Operation, name: str) -> dict[str, list[Cost]]:
    """A round is one wave. All processes share one core, because the cost of a wake-up across cores varies."""
    waves = stage.rounds(ROUNDS) + 1
    pids = {side: (pid(crowd.node), pid(crowd.redis)) for side, crowd in crowds.items()}
    sides = {side: partial(cost_of, operation(crowd, name, waves), *pids[side]) for side, crowd in crowds.items()}
    with on_one_core(os.getpid(), *chain(*pids.values())):
        return stage.turns(sides, ROUNDS)


def acquire_release(crowd: Crowd, name: str, _: int) -> Wave:
    locks = [{"resource": f"{name}-{number}", "owner": "alice"} for number in range(WAVE)]

    def wave() -> int:
        crowd.ask("/lock/acquire", locks)
        return len(crowd.ask("/lock/release", locks))

    return wave


def renew(crowd: Crowd, name: str, _: int) -> Wave:
    locks = [{"resource": f"{name}-{number}", "owner": "alice"} for number in range(WAVE)]
    grants = crowd.ask("/lock/acquire", locks)
    holds = [{**lock, "token": grant["token"]} for lock, grant in zip(locks, grants, strict=True)]
    return lambda: len(crowd.ask("/lock/renew", holds))


def publish(crowd: Crowd, name: str, _: int) -> Wave:
    return lambda: len(crowd.ask("/queue/publish", [{"topic": name, "data": DATA}] * WAVE))


def consume_ack(crowd: Crowd, name: str, waves: int) -> Wave:
    fill(crowd.node.port, name, waves * WAVE)

    def wave() -> int:
        deliveries = crowd.ask("/queue/consume", [{"topic": name}] * WAVE)
        return len(crowd.ask("/queue/ack", [{"topic": name, "receipt": one["receipt"]} for one in deliveries]))

    return wave


def publish_batch(crowd: Crowd, name: str, _: int) -> Wave:
    return lambda: len(
        crowd.ask("/queue/publish", [{"topic": name, "messages": [{"data": DATA}] * BATCH}] * BATCH_WAVE)
    )


def consume_ack_batch(crowd: Crowd, name: str, waves: int) -> Wave:
    fill(crowd.node.port, name, waves * BATCH_WAVE * BATCH)

    def wave() -> int:
        batches = crowd.ask("/queue/consume", [{"topic": name, "max": BATCH}] * BATCH_WAVE)
        acks = [{"topic": name, "receipts": [one["receipt"] for one in batch["messages"]]} for batch in batches]
        if any(answer["acked"] != BATCH for answer in crowd.ask("/queue/ack", acks)):
            raise BenchError(f"a batch had fewer than {BATCH} messages to acknowledge")
        return BATCH_WAVE

    return wave


def put(crowd: Crowd, name: str, _: int) -> Wave:
    values = [{"key": f"{name}-{number}", "value": DATA} for number in range(WAVE)]
    return lambda: len(crowd.ask("/cache/put", values))


def _get(consistency: str) -> Operation:
    def prepare(crowd: Crowd, name: str, _: int) -> Wave:
        reads = [{"key": f"{name}-{number}", "consistency": consistency} for number in range(WAVE)]
        put(crowd, name, 1)()
        crowd.ask("/cache/get", reads)
        return lambda: sum(answer["found"] for answer in crowd.ask("/cache/get", reads))

    return prepare


near_get = _get("local")

OPERATIONS: dict[str, Operation] = {
    "acquire + release": acquire_release,
    "renew": renew,
    "publish": publish,
    "consume + ack": consume_ack,
    f"publish {BATCH}": publish_batch,
    f"consume + ack {BATCH}": consume_ack_batch,
    "cache put": put,
    "cache get, strong": _get("strong"),
    "cache get, near": near_get,
}
