"""Full load on a node: single requests from wrk, batches from threads. Each function checks that its work was done.

wrk does not count the requests that are in flight when its time is up, so the checks allow one for each connection.
"""

import json
import os
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from secrets import token_hex
from time import perf_counter
from typing import Any, NamedTuple

from loadtest import bodies
from loadtest.bodies import DATA, ID_TTL_MS, Body
from loadtest.caller import Caller, fill
from loadtest.stage import BenchError, new_name, program
from tests.harness.support import NodeProcess

CONNECTIONS = 32
BATCH_CALLERS = 4
FILLED = 50_000
"""More messages than a node can deliver and have acknowledged in a round."""
SCRIPTS = Path(__file__).parent / "wrk"
NUMBER = "%08d"
"""In a body, wrk/numbered.lua replaces it with the number of the request."""


class Load(NamedTuple):
    """One round of wrk, which lasts a second."""

    requests: int
    per_s: float
    p50_ms: float
    p99_ms: float


def wrk(url: str, script: str, *arguments: Any, connections: int = CONNECTIONS) -> Load:
    """Arguments other than text are passed as JSON."""
    texts = [one if isinstance(one, str) else json.dumps(one, separators=(",", ":")) for one in arguments]
    command = [program("wrk"), "-t1", f"-c{connections}", "-d1s", "-s", f"{SCRIPTS}/{script}.lua", url, "--", *texts]
    env = {**os.environ, "LUA_PATH": f"{SCRIPTS}/?.lua;;"}
    ran = subprocess.run(command, env=env, capture_output=True, text=True, check=False)
    if ran.returncode:
        raise BenchError(f"wrk failed: {ran.stdout} {ran.stderr}")
    found = json.loads(ran.stdout.splitlines()[-1])
    if found["bad_status"] or found["socket_errors"] or not found["requests"]:
        raise BenchError(f"requests failed under {script} {' '.join(texts[:2])}: {found}")
    per_s = found["requests"] / found["duration_us"] * 1e6
    return Load(found["requests"], per_s, found["p50_us"] / 1000, found["p99_us"] / 1000)


def numbered(body: Body) -> Body:
    """The body with a request id that differs in each request and each round. It is as long as a client's."""
    return {**body, "request_id": token_hex(4) + NUMBER}


def numbered_acquire(prefix: str) -> Body:
    """Each request has its own lock and owner. A lock that an earlier round left held would be refused."""
    return numbered({**bodies.acquire(f"{prefix}-{NUMBER}"), "owner": f"{bodies.CALLER}.{token_hex(2)}{NUMBER}"})


def _checked(load: Load, done: int) -> Load:
    if not load.requests <= done <= load.requests + CONNECTIONS:
        raise BenchError(f"{load.requests} requests were answered, but {done} had an effect")
    return load


def publish(node: NodeProcess, topic: str) -> Load:
    load = wrk(node.url, "write", "/queue/publish", numbered(bodies.publish(topic)), ID_TTL_MS)
    return _checked(load, node.get(f"/queue/{topic}").json["ready"])


def consume_ack(node: NodeProcess, topic: str) -> Load:
    """Of a topic that holds FILLED messages. A message takes two requests."""
    load = wrk(
        node.url, "queue_pair", "/queue/consume", "/queue/ack", numbered(bodies.consume(topic)), topic, ID_TTL_MS
    )
    left = node.get(f"/queue/{topic}").json
    return _checked(load, 2 * (FILLED - left["ready"]) - left["inflight"])


def acquire_release(node: NodeProcess, prefix: str) -> Load:
    """Every lock is new and released once, so a lost one would show as a refusal."""
    load = wrk(node.url, "lock_pair", "/lock/acquire", "/lock/release", numbered_acquire(prefix))
    # Each connection may leave one lock held when the round ends. On a slow machine, those are among the first.
    early_locks = [f"{prefix}-{NUMBER % number}" for number in range(CONNECTIONS, 2 * CONNECTIONS + 1)]
    if all(node.get(f"/lock/{name}").json.get("holders") for name in early_locks):
        raise BenchError("wrk did not release its first locks")
    return load


def put(node: NodeProcess, key: str) -> Load:
    before = node.ok("/cache/put", key=key, value=0)["version"]
    load = wrk(node.url, "write", "/cache/put", numbered(bodies.put(key)), ID_TTL_MS)
    return _checked(load, node.ok("/cache/get", key=key, consistency="strong")["version"] - before)


def get(node: NodeProcess, key: str, *, strong: bool = False) -> Load:
    node.ok("/cache/put", key=key, value=DATA)
    load = wrk(node.url, "fixed", "POST", "/cache/get", bodies.get(key, strong=strong))
    if node.ok("/cache/get", **bodies.get(key, strong=strong)).get("value") != DATA:
        raise BenchError("the cache lost the value that was read")
    return load


def lock_state(node: NodeProcess, resource: str) -> Load:
    node.ok("/lock/acquire", resource=resource, owner="alice")
    return wrk(node.url, "fixed", "GET", f"/lock/{resource}")


def publish_batches(node: NodeProcess, messages: int) -> float:
    """Messages a second."""
    topic, began = new_name(), perf_counter()
    with ThreadPoolExecutor(BATCH_CALLERS) as pool:
        list(pool.map(lambda _: fill(node.port, topic, messages // BATCH_CALLERS), range(BATCH_CALLERS)))
    took_s = perf_counter() - began
    return node.get(f"/queue/{topic}").json["ready"] / took_s


def consume_batches(node: NodeProcess, messages: int) -> float:
    """Messages a second that are consumed and acknowledged."""
    topic = new_name()

    def work(_: int) -> int:
        acked = 0
        with Caller(node.port) as caller:
            while batch := caller.post("/queue/consume", **bodies.consume(topic, 1000))["messages"]:
                acked += caller.post("/queue/ack", **bodies.ack_batch(topic, batch))["acked"]
        return acked

    fill(node.port, topic, messages)
    began = perf_counter()
    with ThreadPoolExecutor(BATCH_CALLERS) as pool:
        acked = sum(pool.map(work, range(BATCH_CALLERS)))
    if acked != messages:
        raise BenchError(f"{messages} messages were published, and {acked} acknowledged")
    return messages / (perf_counter() - began)
