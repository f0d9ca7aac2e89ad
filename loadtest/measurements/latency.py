"""How late a client at another node learns of a change. Clocks start before the request, so figures err to late."""

from collections.abc import Iterator
from functools import partial
from statistics import quantiles
from time import perf_counter

from loadtest import bodies
from loadtest.caller import Caller
from loadtest.rounds import figure, table
from loadtest.stage import BenchError, Stage, new_name

DUE_MS = 100
WAIT_MS = 10_000
ROUNDS = 100


def ms_since(began: float) -> float:
    return (perf_counter() - began) * 1000


def near_cache(here: Caller, there: Caller) -> float:
    key = new_name()
    here.post("/cache/put", **bodies.put(key, "old"))
    while there.post("/cache/get", key=key)["source"] != "local":
        pass
    began = perf_counter()
    here.post("/cache/put", **bodies.put(key, "new"))
    while there.post("/cache/get", key=key)["value"] != "new":
        if ms_since(began) > WAIT_MS:
            raise BenchError(f"a node served an old value for {WAIT_MS} ms")
    return ms_since(began)


def delay(here: Caller, there: Caller) -> float:
    topic, began = new_name(), perf_counter()
    here.post("/queue/publish", **bodies.publish(topic), delay_ms=DUE_MS)
    return _delivered(there, topic, began)


def lapse(here: Caller, there: Caller) -> float:
    topic = new_name()
    here.post("/queue/publish", **bodies.publish(topic))
    began = perf_counter()
    here.post("/queue/consume", **bodies.consume(topic), visibility_ms=DUE_MS)
    return _delivered(there, topic, began)


def _delivered(there: Caller, topic: str, began: float) -> float:
    delivery = there.post("/queue/consume", **bodies.consume(topic), wait_ms=WAIT_MS)
    late_ms = ms_since(began) - DUE_MS
    there.post("/queue/ack", **bodies.ack(topic, delivery))
    return late_ms


def lease(here: Caller, there: Caller) -> float:
    resource, began = new_name(), perf_counter()
    here.post("/lock/acquire", **bodies.acquire(resource) | {"ttl_ms": DUE_MS})
    there.post("/lock/acquire", **bodies.acquire(resource, WAIT_MS / 1000))
    return ms_since(began) - DUE_MS


EVENTS = {
    "from a put to its value in a near cache": near_cache,
    "from the end of a delay to the delivery": delay,
    "from a visibility timeout to the next delivery": lapse,
    "from the end of a lease to the next grant": lease,
}


def measure(stage: Stage) -> Iterator[str]:
    here, there, _ = (stage.enter_context(Caller(node.port)) for node in stage.nodes(stage.redis(), 3))
    found = stage.turns({title: partial(event, here, there) for title, event in EVENTS.items()}, ROUNDS)
    rows = []
    for title, times in found.items():
        p90 = quantiles(times, n=10, method="inclusive")[-1] if len(times) > 1 else times[0]
        rows.append([title, figure(times), figure([p90]), figure([max(times)])])
    yield table(["ms", "p50", "p90", "maximum"], rows)
