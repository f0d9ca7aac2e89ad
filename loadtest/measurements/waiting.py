"""The memory that a node needs for a waiting request and its connection, with and without TLS."""

import json
import resource
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPConnection, HTTPSConnection

from loadtest.cpu import resident_bytes
from loadtest.rounds import figure, table
from loadtest.stage import BenchError, Stage, pid
from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.support import DEADLINE_S, NodeProcess, free_port, running, wait_until, wait_until_serving

HOST = "127.0.0.1"
WAIT_S = 60
WARM_UP = 100
NAMES = 20
"""How many locks or topics the requests wait for."""
GAUGES = ("simpul_queue_consumers ", "simpul_lock_waiters ")
REQUESTS = {
    "a message": ("/queue/consume", lambda name, _: {"topic": name, "wait_ms": WAIT_S * 1000}),
    "a lock": ("/lock/acquire", lambda name, number: {"resource": name, "owner": f"o{number}", "timeout": WAIT_S}),
}


def start_node(stage: Stage, *, has_tls: bool) -> NodeProcess:
    folder, port = stage.folder(), free_port()
    settings = {"HTTP_PORT": str(port), "SIMPUL_LOG_LEVEL": "warning"}
    if has_tls:
        make_certificates(folder / "certs", HOST)
        settings |= {"SELF_URL": f"https://{HOST}:{port}", **settings_of(folder / "certs", HOST)}
    node = NodeProcess(folder, stage.redis().url, **settings)
    if has_tls:
        node.tls = trusting(folder / "certs")
    stage.enter_context(running([node]))
    wait_until_serving(node)
    return node


def waiting_requests(node: NodeProcess) -> float:
    lines = node.get("/metrics").body.decode().splitlines()
    return sum(float(line.split()[1]) for line in lines if line.startswith(GAUGES))


def kilobytes_per_request(stage: Stage, awaited: str, count: int, *, has_tls: bool) -> float:
    """Each figure needs a new node, because a process reuses the memory that it has freed."""
    node = start_node(stage, has_tls=has_tls)
    path, fields_of = REQUESTS[awaited]
    for number in range(NAMES):
        node.ok("/lock/acquire", resource=f"name-{number}", owner="holder", ttl_ms=WAIT_S * 1000)

    def add_waiting(numbers: range) -> int:
        for number in numbers:
            if has_tls:
                connection = HTTPSConnection(HOST, node.port, timeout=DEADLINE_S, context=node.tls)
            else:
                connection = HTTPConnection(HOST, node.port, timeout=DEADLINE_S)
            stage.enter_context(closing(connection))
            body = json.dumps(fields_of(f"name-{number % NAMES}", number)).encode()
            connection.request("POST", path, body, {"Content-Type": "application/json"})
        wait_until(lambda: waiting_requests(node) >= numbers.stop, f"{numbers.stop} requests to wait")
        return resident_bytes(pid(node))

    before = add_waiting(range(WARM_UP))
    return (add_waiting(range(WARM_UP, WARM_UP + count)) - before) / count / 1000


def measure(stage: Stage) -> Iterator[str]:
    count = stage.size(3000, 100)
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    if 0 <= files_max < 5 * (WARM_UP + count):
        raise BenchError(f"it needs a hard limit of {5 * (WARM_UP + count):,} open files (`ulimit -Hn`)")
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))

    def cell(awaited: str, *, has_tls: bool) -> str:
        with stage.part() as part:
            return figure([kilobytes_per_request(part, awaited, count, has_tls=has_tls)])

    rows = [[awaited, cell(awaited, has_tls=False), cell(awaited, has_tls=True)] for awaited in REQUESTS]
    yield table([f"each of {count:,} requests that wait for", "kB of the node's memory", "with TLS"], rows)
