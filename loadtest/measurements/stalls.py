"""How long hostile or crowded workloads keep a node's event loop from other requests: the CPU time of its longest
iteration. Each workload also checks its responses."""

import json
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial

from loadtest.rounds import figure, table
from loadtest.stage import Stage
from simpul_server.limits import BODY_BYTES_MAX, LOCK_WAITERS_SHOWN_MAX, MGET_BYTES_MAX, PAYLOAD_BYTES_MAX
from tests.harness.clients.event_stream import watching
from tests.harness.clients.wire import HOST, Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.support import wait_until

OBJECTS_HELD = 1_600_000
"""As many as 16 000 requests that wait for a lock."""
REFUSAL_BYTES_MAX = 4_000


def full(before: str, item: Callable[[int], str], after: str, size: int = BODY_BYTES_MAX) -> bytes:
    """As many items as there is room for."""
    items, number = [], 0
    left = size - len(before) - len(after)
    while (left := left - len(text := item(number)) - 1) > 0:
        items.append(text)
        number += 1
    return (before + ",".join(items) + after).encode()


def batch(payload: bytes) -> bytes:
    one = b'{"data":%b}' % payload
    return b'{"topic":"turns","messages":[%b]}' % b",".join([one] * (BODY_BYTES_MAX // (len(one) + 1) - 1))


def chunked(*chunks: bytes) -> bytes:
    return b"POST /cache/put HTTP/1.1\r\n" + HOST + b"Transfer-Encoding: chunked\r\n\r\n" + b"".join(chunks)


HEADERS = json.dumps({f"name-{number}": "v" * 100 for number in range(32)})

GRANTED: dict[str, Callable[[], bytes]] = {
    "payloads of brackets": lambda: post("/queue/publish", batch(full("[", lambda _: "[]", "]", PAYLOAD_BYTES_MAX))),
    "payloads of objects": lambda: post(
        "/queue/publish", batch(full("[", lambda _: '{"a":1}', "]", PAYLOAD_BYTES_MAX))
    ),
    "payloads of names": lambda: post("/queue/publish", batch(full("{", lambda n: f'"{n}":1', "}", PAYLOAD_BYTES_MAX))),
    "headers of a thousand messages": lambda: post(
        "/queue/publish",
        b'{"topic":"turns","messages":[%b]}' % b",".join([b'{"data":1,"headers":%b}' % HEADERS.encode()] * 1_000),
    ),
    "values": lambda: post(
        "/cache/mput",
        full('{"items":[', lambda n: f'{{"key":"{n}","value":{json.dumps([[]] * 40_000)}}}', "]}"),
    ),
    "values of a group": lambda: post(
        "/atomic",
        b'{"operations":[%b]}'
        % b",".join(
            b'{"op":"cache.put","key":"{a}%d","value":%b}' % (n, json.dumps([[]] * 40_000).encode()) for n in range(4)
        ),
    ),
    "requests in one go": lambda: post("/cache/get", {"key": "turns"}) * 3_000,
}
REFUSED: dict[str, Callable[[], bytes]] = {
    "a long name of a field": lambda: post("/cache/put", b'{"key":"a","value":1,"%b\\n":1}' % (b" - at `$" * 60_000)),
    "backticks": lambda: post("/lock/acquire", b'{"resource":"a","owner":"b","mode":"%b"}' % (b"`" * 4_000_000)),
    "fields that are not known": lambda: post("/lock/acquire", full("{", lambda n: f'"{n}":1', "}")),
    "fields beside the other form": lambda: post("/lock/acquire", full('{"resources":[],', lambda n: f'"{n}":1', "}")),
    "tokens": lambda: post("/lock/renew", full('{"resources":["a"],"tokens":{', lambda n: f'"{n}":1', "}}")),
    "ids": lambda: post("/queue/redrive", full('{"topic":"turns","ids":[', lambda _: '"a"', "]}")),
    "messages": lambda: post("/queue/publish", full('{"messages":[', lambda _: '{"data":1}', "]}")),
    "headers of a message": lambda: post("/queue/publish", full('{"data":1,"headers":{', lambda n: f'"{n}":""', "}}")),
    "headers given twice": lambda: post(
        "/queue/publish", full('{"data":1,"headers":{', lambda n: f'"{n}":""', '},"headers":{}}')
    ),
    "JSON that breaks off": lambda: post("/cache/put", full('{"key":"a","value":[', lambda _: '{"a":1}', "")),
    "chunks of one byte": lambda: chunked(b"1\r\n \r\n" * 500_000, b"0\r\n\r\n"),
    "headers behind the chunks": lambda: chunked(b"1\r\n{\r\n0\r\n", b"a: b\r\n" * 500_000),
}


class Probe:
    """Collects the longest iteration of each round, in ms. What other processes do does not count."""

    def __init__(self, node: LoopNode, rounds: int) -> None:
        self._node = node
        self.rounds = range(rounds)
        self.longest_ms: list[float] = []
        self._began_s: float | None = None

    @contextmanager
    def measuring(self) -> Iterator[None]:
        self.longest_ms.append(0.0)
        self._node.in_loop(self._begin)
        yield
        self._node.in_loop(self._end)

    def _begin(self) -> None:
        self._began_s = time.thread_time()
        self._node.loop.call_soon(self._on_iteration)

    def _end(self) -> None:
        self._began_s = None

    def _on_iteration(self) -> None:
        if self._began_s is not None:
            self.longest_ms[-1] = max(self.longest_ms[-1], (time.thread_time() - self._began_s) * 1000)
            self._begin()


def growing_heap(node: LoopNode, probe: Probe, held: list[object]) -> None:
    """The objects stay, so the garbage collector sees them in the other workloads, too."""
    for _ in probe.rounds:
        held.clear()
        with probe.measuring():
            for _ in range(OBJECTS_HELD // 10_000):
                node.in_loop(lambda: held.append([{"item": []} for _ in range(5_000)]))


def largest_mget(node: LoopNode, probe: Probe) -> None:
    keys = [f"long-{number}" for number in range(MGET_BYTES_MAX // PAYLOAD_BYTES_MAX)]
    for key in keys:
        node.ok("/cache/put", key=key, value="v" * (PAYLOAD_BYTES_MAX - 2))
    for _ in probe.rounds:
        with connected(node.port) as wire, probe.measuring():
            wire.send(post("/cache/mget", {"keys": keys}))
            assert len(wire.answer().document["entries"]) == len(keys)


def large_requests(requests: dict[str, Callable[[], bytes]], node: LoopNode, probe: Probe) -> None:
    sent = {name: build() for name, build in requests.items()}
    for _ in probe.rounds:
        with probe.measuring():
            for name, data in sent.items():
                with connected(node.port) as wire:
                    wire.send_all(data)
                    replies = [wire.answer() for _ in range(3_000 if name == "requests in one go" else 1)]
                assert {reply.status == 200 for reply in replies} == {name in GRANTED}, name
                assert name in GRANTED or int(replies[0].headers["content-length"]) < REFUSAL_BYTES_MAX, name


LOCKS_USED = 2_048
STREAMS = 1_000
LEAVING = 3_000
READERS = 2_000
HOLDERS = 1_000


def recorded_events(node: LoopNode, probe: Probe) -> None:
    with watching(node.url, lock_prefix="recorded"):
        pass
    with connected(node.port) as wire:
        for first in range(0, LOCKS_USED, 64):
            locks = [{"resource": f"recorded{number}", "owner": "a"} for number in range(first, first + 64)]
            wire.send(b"".join(post("/lock/acquire", lock) + post("/lock/release", lock) for lock in locks))
            assert {wire.answer().status for _ in range(2 * len(locks))} == {200}
    for number in probe.rounds:
        with probe.measuring(), watching(node.url, lock_prefix="recorded") as stream:
            node.post("/lock/acquire", {"resource": f"recorded{number}", "owner": "b"})
            stream.until(lambda event: event.data["owner"] == "b")
        wait_until(lambda: node.context.watching.partitions_read == 0, "the readers to end")


def watched_event(node: LoopNode, probe: Probe) -> None:
    def until(stream: Wire, event: bytes) -> None:
        while stream.line() != b"event: %b\n" % event:
            continue

    lock = {"resource": "famous", "owner": "a"}
    with ExitStack() as stack:
        streams = []
        for _ in range(STREAMS):
            streams.append(stream := stack.enter_context(connected(node.port)))
            stream.send(get("/events?lock=famous"))
            until(stream, b"state")
        for _ in probe.rounds:
            with probe.measuring():
                assert node.post("/lock/acquire", lock).status == 200
                for stream in streams:
                    until(stream, b"granted")
            node.post("/lock/release", lock)
    wait_until(lambda: node.context.watching.watchers == 0, "the streams to end")


def leaving_consumers(node: LoopNode, probe: Probe) -> None:
    consumers = node.context.waiting_consumers
    for _ in probe.rounds:
        with ExitStack() as stack:
            for _ in range(LEAVING):
                wire = stack.enter_context(connected(node.port))
                wire.send(post("/queue/consume", {"topic": "left", "wait_ms": 60_000}))
            wait_until(lambda: consumers.parked == LEAVING, "them to wait")
            with probe.measuring():
                stack.close()
                wait_until(lambda: consumers.parked == 0, "them to be gone")


def waiting_readers(node: LoopNode, probe: Probe) -> None:
    filler = node.context.caches.filler
    for number in probe.rounds:
        key = f"awaited{number}"
        asked = {"key": key, "fill_ms": 60_000}
        token = node.post("/cache/get", asked).json["fill_token"]
        before = filler.refills_avoided
        with ExitStack() as stack:
            readers = [stack.enter_context(connected(node.port)) for _ in range(READERS)]
            for place, reader in enumerate(readers):
                reader.send(post("/cache/get", {**asked, "consistency": ("local", "strong")[place % 2]}))
            expected = before + READERS
            wait_until(lambda expected=expected: filler.refills_avoided == expected, "them to wait")  # type: ignore[misc]
            with probe.measuring():
                assert node.post("/cache/put", {"key": key, "value": 1, "fill_token": token}).status == 200
                assert {reader.answer().document["value"] for reader in readers} == {1}


def crowded_lock(node: LoopNode, probe: Probe) -> None:
    def asked(owner: str, **more: str | int) -> bytes:
        return post("/lock/acquire", {"resource": "crowded", "owner": owner, **more})

    with ExitStack() as stack:
        holder = stack.enter_context(connected(node.port))
        for first in range(0, HOLDERS, 100):
            holder.send(b"".join(asked(f"reader{first + number}", mode="shared") for number in range(100)))
            assert {holder.answer().status for _ in range(100)} == {200}
        waiting = node.context.waiting
        for number in range(LOCK_WAITERS_SHOWN_MAX):
            stack.enter_context(connected(node.port)).send(asked(f"writer{number}", timeout=60))
            wait_until(lambda: waiting.parked > number, "it to wait")  # noqa: B023 - called at once
        wait_until(lambda: len(node.get("/locks/waits").json["waits"]) == LOCK_WAITERS_SHOWN_MAX, "them to be reported")
        for _ in probe.rounds:
            with probe.measuring():
                assert node.get("/locks/waits").json["waits"][0]["holder_count"] == HOLDERS


CHUNKED = 50


def tiny_chunks(node: LoopNode, probe: Probe) -> None:
    """What comes at once is what the system kept while the node was busy."""
    for _ in probe.rounds:
        with ExitStack() as stack:
            clients = [stack.enter_context(connected(node.port)) for _ in range(CHUNKED)]
            for client in clients:
                client.send(chunked())
            with probe.measuring():
                has_sent = threading.Event()
                node.loop.call_soon_threadsafe(has_sent.wait)
                for client in clients:
                    client.send(b"1\r\n \r\n" * 10_000)
                has_sent.set()
                assert node.get("/livez").status == 200


def impossible_schedules(node: LoopNode, probe: Probe) -> None:
    """Each of these is looked for through 50 years."""
    for month in (number % 8 + 1 for number in probe.rounds):
        with ExitStack() as stack, probe.measuring():
            clients = [stack.enter_context(connected(node.port)) for _ in range(20)]
            for number, client in enumerate(clients):
                cron = f"0 * */31 {month}-{month + number % 5} {number % 7}#5"
                client.send(post("/queue/schedule", {"topic": "c", "name": "x", "data": 1, "cron": cron}))
            assert {client.answer().status for client in clients} == {422}


def script_pages(node: LoopNode, probe: Probe) -> None:
    page = f"/scripts/{node.get('/scripts').json['version']}"
    for _ in probe.rounds:
        with ExitStack() as stack:
            clients = [stack.enter_context(connected(node.port)) for _ in range(100)]
            with probe.measuring():
                has_sent = threading.Event()
                node.loop.call_soon_threadsafe(has_sent.wait)
                for client in clients:
                    client.send(get(page))
                has_sent.set()
                assert {client.answer().status for client in clients} == {200}


WORKLOADS: dict[str, Callable[[LoopNode, Probe], None]] = {
    "the largest mget": largest_mget,
    "requests of 4 MiB that are served": partial(large_requests, GRANTED),
    "requests of 4 MiB that are refused": partial(large_requests, REFUSED),
    "a stream of 2,048 locks with recorded events": recorded_events,
    "an event for 1,000 streams": watched_event,
    "3,000 waiting consumers leave": leaving_consumers,
    "a put for 2,000 waiting readers": waiting_readers,
    "the waits of a lock with 1,000 holders": crowded_lock,
    "50 bodies in chunks of one byte": tiny_chunks,
    "20 schedules that are never due": impossible_schedules,
    "100 requests for the script set": script_pages,
}


def measure(stage: Stage) -> Iterator[str]:
    node = stage.enter_context(shared_loop_node(stage.folder()))
    rows = []
    for title, workload in {
        "the heap grows by 1.6 million objects": partial(growing_heap, held=[]),
        **WORKLOADS,
    }.items():
        workload(node, probe := Probe(node, stage.rounds(3)))
        rows.append([title, figure(probe.longest_ms)])
    yield table(["workload", "longest iteration, ms"], rows)
