"""Simpul with three nodes. Deliveries and `hand_offs_apart` go from node to node; all other load goes to one."""

from contextlib import ExitStack
from functools import partial
from statistics import median
from time import perf_counter, sleep

from loadtest import bodies, load
from loadtest.caller import Caller, fill
from loadtest.peers import PAUSE_S, Lock, Works, hand_offs_per_s
from loadtest.stage import Stage, new_name
from tests.harness.support import NodeProcess

MORE_IN_BATCHES = 5
"""Times as many messages as a peer gets. Otherwise a round would be too short to measure."""


def delivery(nodes: list[NodeProcess], messages: int) -> float:
    topic, times = new_name(), []
    with Caller(nodes[0].port) as producer, Caller(nodes[1].port) as consumer:
        for _ in range(messages):
            consumer.send("/queue/consume", **bodies.consume(topic), wait_ms=10_000)
            sleep(PAUSE_S)
            began = perf_counter()
            producer.send("/queue/publish", **bodies.publish(topic))
            delivered = consumer.receive()
            times.append(perf_counter() - began)
            producer.receive()
            consumer.post("/queue/ack", **bodies.ack(topic, delivered))
    return median(times) * 1000


def hand_offs(nodes: list[NodeProcess], grants: int) -> float:
    resource = new_name()
    with ExitStack() as callers:

        def lock(number: int) -> Lock:
            caller = callers.enter_context(Caller(nodes[number % len(nodes)].port))
            grant: bodies.Body = {}
            return (
                lambda: grant.update(caller.post("/lock/acquire", **bodies.acquire(resource, timeout_s=30))),
                lambda: caller.post("/lock/release", **bodies.release(grant)),
            )

        return hand_offs_per_s([lock(number) for number in range(load.CONNECTIONS)], grants)


def consume(node: NodeProcess, _: int) -> float:
    topic = new_name()
    fill(node.port, topic, load.FILLED)
    return load.consume_ack(node, topic).per_s / 2


def start(stage: Stage) -> Works:
    nodes = stage.nodes(stage.redis(), 3)
    return {
        "delivery": partial(delivery, nodes),
        "hand_offs": partial(hand_offs, nodes[:1]),
        "hand_offs_apart": partial(hand_offs, nodes),
        "publish": lambda _: load.publish(nodes[0], new_name()).per_s,
        "consume": partial(consume, nodes[0]),
        "get": lambda _: load.get(nodes[0], new_name()).per_s,
        "publish_batches": lambda times: load.publish_batches(nodes[0], times * MORE_IN_BATCHES),
        "consume_batches": lambda times: load.consume_batches(nodes[0], times * MORE_IN_BATCHES),
    }
