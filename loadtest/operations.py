"""The main operations, sent so that their CPU time can be compared to a few per cent.

A node pays less for each request if it finds more in one turn of its loop, and that number depends on the scheduler.
So requests come in waves: the node is stopped while a wave is sent, and then finds all of it in one turn.
"""

import os
import signal
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from itertools import chain
from typing import Any

from loadtest import bodies
from loadtest.caller import Busy, Caller, fill
from loadtest.cpu import Cost, cost_of, on_one_core
from loadtest.stage import BenchError, Stage, pid
from tests.harness.support import NodeProcess, RedisServer

ROUNDS = 40
WAVE = 32
BATCH = 100
BATCH_WAVE = 4
IDLE_COMMANDS_MAX = 200

Wave = Callable[[], int]
"""Does one wave of operations, and returns how many that were."""


class Crowd:
    """The callers of one node."""

    def __init__(self, stage: Stage, node: NodeProcess, redis: RedisServer, *, key: str = "") -> None:
        self.node = node
        self.redis = redis
        self._callers = [stage.enter_context(Caller(node.port, key=key)) for _ in range(WAVE)]

    def is_idle(self) -> bool:
        """Whether Redis gets few commands for a moment. It gets many while the node counts its topics."""
        client = self.redis.kept_client()
        client.config_resetstat()
        time.sleep(0.2)
        return sum(stats["calls"] for stats in client.info("commandstats").values()) <= IDLE_COMMANDS_MAX

    def ask(self, path: str, wave: Sequence[bodies.Body]) -> list[Any]:
        callers = self._callers[: len(wave)]
        self.node.signal(signal.SIGSTOP)
        try:
            for caller, body in zip(callers, wave, strict=True):
                caller.send(path, **body)
        finally:
            self.node.signal(signal.SIGCONT)
        answers = {}
        for caller in callers:
            with suppress(Busy):
                answers[caller] = caller.receive()
        # A node refuses part of a wave if Redis is slow, as it is under callgrind. Those requests go again, one by one.
        pairs = zip(callers, wave, strict=True)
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


def _names(name: str) -> list[str]:
    """A lock or key for each caller."""
    return [f"{name}-{number}" for number in range(WAVE)]


def _acquire(crowd: Crowd, name: str) -> list[bodies.Body]:
    return crowd.ask("/lock/acquire", [bodies.acquire(resource) for resource in _names(name)])


def acquire_release(crowd: Crowd, name: str, _: int) -> Wave:
    return lambda: len(crowd.ask("/lock/release", [bodies.release(grant) for grant in _acquire(crowd, name)]))


def renew(crowd: Crowd, name: str, _: int) -> Wave:
    renewals = [bodies.renew(grant) for grant in _acquire(crowd, name)]
    return lambda: len(crowd.ask("/lock/renew", renewals))


def publish(crowd: Crowd, name: str, _: int) -> Wave:
    return lambda: len(crowd.ask("/queue/publish", [bodies.publish(name) for _ in range(WAVE)]))


def consume_ack(crowd: Crowd, name: str, waves: int) -> Wave:
    fill(crowd.node.port, name, waves * WAVE)

    def wave() -> int:
        deliveries = crowd.ask("/queue/consume", [bodies.consume(name) for _ in range(WAVE)])
        return len(crowd.ask("/queue/ack", [bodies.ack(name, delivery) for delivery in deliveries]))

    return wave


def publish_batch(crowd: Crowd, name: str, _: int) -> Wave:
    return lambda: len(crowd.ask("/queue/publish", [bodies.publish_batch(name, BATCH) for _ in range(BATCH_WAVE)]))


def consume_ack_batch(crowd: Crowd, name: str, waves: int) -> Wave:
    fill(crowd.node.port, name, waves * BATCH_WAVE * BATCH)

    def wave() -> int:
        batches = crowd.ask("/queue/consume", [bodies.consume(name, BATCH) for _ in range(BATCH_WAVE)])
        acks = [bodies.ack_batch(name, batch["messages"]) for batch in batches]
        if any(answer["acked"] != BATCH for answer in crowd.ask("/queue/ack", acks)):
            raise BenchError(f"a batch had fewer than {BATCH} messages to acknowledge")
        return BATCH_WAVE

    return wave


def put(crowd: Crowd, name: str, _: int) -> Wave:
    return lambda: len(crowd.ask("/cache/put", [bodies.put(key) for key in _names(name)]))


def get(crowd: Crowd, name: str, _: int, *, strong: bool) -> Wave:
    reads = [bodies.get(key, strong=strong) for key in _names(name)]
    put(crowd, name, 1)()
    crowd.ask("/cache/get", reads)
    return lambda: sum(answer["found"] for answer in crowd.ask("/cache/get", reads))


near_get = partial(get, strong=False)

OPERATIONS: dict[str, Operation] = {
    "acquire + release": acquire_release,
    "renew": renew,
    "publish": publish,
    "consume + ack": consume_ack,
    f"publish {BATCH}": publish_batch,
    f"consume + ack {BATCH}": consume_ack_batch,
    "cache put": put,
    "cache get, strong": partial(get, strong=True),
    "cache get, near": near_get,
}
