"""No request keeps the node's loop to itself: whatever it holds, and whatever the node holds, others are answered in
between.

Measured is the CPU time of the loop's longest turn, compared with what the machine can do at that time. These requests
once took up to 4 s.
"""

import json
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack

import pytest

from simpul_server.limits import BODY_BYTES_MAX, LOCK_WAITERS_SHOWN_MAX, MGET_BYTES_MAX, PAYLOAD_BYTES_MAX
from tests.harness.event_stream import watching
from tests.harness.support import wait_until
from tests.server.http.loop_node import LoopNode, Turns
from tests.server.http.wire import HOST, Reply, Wire, connected, get, post

pytestmark = pytest.mark.speed

TURN_S_MAX = 0.05
TRIES = 4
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


def tries(node: LoopNode) -> Iterator[Turns]:
    """Until no turn was long. Work takes more CPU time while other processes use the machine's caches."""
    seen: list[float] = []
    while len(seen) < TRIES:
        yield (turns := Turns(node.loop))
        seen.append(turns.longest_s)
        if turns.longest_s < TURN_S_MAX:
            return
    pytest.fail(f"turns took {seen} s")


@pytest.fixture(scope="module")
def holds_much(loop_node: LoopNode) -> Iterator[None]:
    """The node does, from now on. It had no long turn as this grew."""
    held: list[list[dict[str, list[int]]]] = []
    for turns in tries(loop_node):
        held.clear()
        with loop_node.measuring(turns):
            for _ in range(OBJECTS_HELD // 10_000):
                loop_node.in_loop(lambda: held.append([{"item": []} for _ in range(5_000)]))
    yield
    held.clear()


def answers_to(node: LoopNode, data: bytes, number: int, turns: Turns) -> list[Reply]:
    with connected(node.port) as wire, node.measuring(turns):
        wire.send_all(data)
        return [wire.answer() for _ in range(number)]


def test_a_long_answer_leaves_others_their_turn(loop_node: LoopNode) -> None:
    keys = [f"long-{number}" for number in range(MGET_BYTES_MAX // PAYLOAD_BYTES_MAX)]
    for key in keys:
        loop_node.post("/cache/put", {"key": key, "value": "v" * (PAYLOAD_BYTES_MAX - 2)})
    for turns in tries(loop_node):
        (reply,) = answers_to(loop_node, post("/cache/mget", {"keys": keys}), 1, turns)
        assert len(reply.document["entries"]) == len(keys)
    (reply,) = answers_to(loop_node, post("/cache/mget", {"keys": [*keys, keys[0]]}), 1, Turns(loop_node.loop))
    assert (reply.status, reply.document["field"]) == (422, "keys")


@pytest.mark.slow
@pytest.mark.usefixtures("holds_much")
@pytest.mark.parametrize("name", [*GRANTED, *REFUSED])
def test_a_request_leaves_others_their_turn(loop_node: LoopNode, name: str) -> None:
    data = (GRANTED.get(name) or REFUSED[name])()
    for turns in tries(loop_node):
        replies = answers_to(loop_node, data, 3_000 if name == "requests in one go" else 1, turns)
        assert {reply.status == 200 for reply in replies} == {name in GRANTED}
        assert name in GRANTED or int(replies[0].headers["content-length"]) < REFUSAL_BYTES_MAX, "no echo"


LOCKS_USED = 2_048
STREAMS = 1_000
LEAVING = 3_000
READERS = 2_000
HOLDERS = 1_000


@pytest.mark.slow
def test_a_stream_of_locks_with_many_recorded_events_leaves_others_their_turn(loop_node: LoopNode) -> None:
    with watching(loop_node.url, lock_prefix="recorded"):
        pass
    with connected(loop_node.port) as wire:
        for first in range(0, LOCKS_USED, 64):
            locks = [{"resource": f"recorded{number}", "owner": "a"} for number in range(first, first + 64)]
            wire.send(b"".join(post("/lock/acquire", lock) + post("/lock/release", lock) for lock in locks))
            assert {wire.answer().status for _ in range(2 * len(locks))} == {200}
    for number, turns in enumerate(tries(loop_node)):
        with loop_node.measuring(turns), watching(loop_node.url, lock_prefix="recorded") as stream:
            loop_node.post("/lock/acquire", {"resource": f"recorded{number}", "owner": "b"})
            stream.until(lambda event: event.data["owner"] == "b")
        wait_until(lambda: loop_node.context.watching.partitions_read == 0, "the readers to end")


@pytest.mark.slow
def test_an_event_that_many_watch_leaves_others_their_turn(loop_node: LoopNode) -> None:
    def until(stream: Wire, event: bytes) -> None:
        while stream.line() != b"event: %b\n" % event:
            continue

    lock = {"resource": "famous", "owner": "a"}
    with ExitStack() as stack:
        streams = []
        for _ in range(STREAMS):
            streams.append(stream := stack.enter_context(connected(loop_node.port)))
            stream.send(get("/events?lock=famous"))
            until(stream, b"state")
        for turns in tries(loop_node):
            with loop_node.measuring(turns):
                assert loop_node.post("/lock/acquire", lock).status == 200
                for stream in streams:
                    until(stream, b"granted")
            loop_node.post("/lock/release", lock)
    wait_until(lambda: loop_node.context.watching.watchers == 0, "the streams to end")


@pytest.mark.slow
def test_waiting_clients_that_leave_together_leave_others_their_turn(loop_node: LoopNode) -> None:
    consumers = loop_node.context.waiting_consumers
    for turns in tries(loop_node):
        with ExitStack() as stack:
            for _ in range(LEAVING):
                wire = stack.enter_context(connected(loop_node.port))
                wire.send(post("/queue/consume", {"topic": "left", "wait_ms": 60_000}))
            wait_until(lambda: consumers.parked == LEAVING, "them to wait")
            with loop_node.measuring(turns):
                stack.close()
                wait_until(lambda: consumers.parked == 0, "them to be gone")


def test_readers_that_wait_for_one_value_leave_others_their_turn(loop_node: LoopNode) -> None:
    filler = loop_node.context.caches.filler
    for number, turns in enumerate(tries(loop_node)):
        key = f"awaited{number}"
        asked = {"key": key, "fill_ms": 60_000}
        token = loop_node.post("/cache/get", asked).json["fill_token"]
        before = filler.refills_avoided
        with ExitStack() as stack:
            readers = [stack.enter_context(connected(loop_node.port)) for _ in range(READERS)]
            for place, reader in enumerate(readers):
                reader.send(post("/cache/get", {**asked, "consistency": ("local", "strong")[place % 2]}))
            told = before + READERS
            wait_until(lambda told=told: filler.refills_avoided == told, "them to wait")  # type: ignore[misc]
            with loop_node.measuring(turns):
                assert loop_node.post("/cache/put", {"key": key, "value": 1, "fill_token": token}).status == 200
                assert {reader.answer().document["value"] for reader in readers} == {1}


@pytest.mark.slow
def test_who_asks_what_locks_are_waited_for_leaves_others_their_turn(loop_node: LoopNode) -> None:
    def asked(owner: str, **more: str | int) -> bytes:
        return post("/lock/acquire", {"resource": "crowded", "owner": owner, **more})

    with ExitStack() as stack:
        holder = stack.enter_context(connected(loop_node.port))
        for first in range(0, HOLDERS, 100):
            holder.send(b"".join(asked(f"reader{first + number}", mode="shared") for number in range(100)))
            assert {holder.answer().status for _ in range(100)} == {200}
        waiting = loop_node.context.waiting
        for number in range(LOCK_WAITERS_SHOWN_MAX):
            stack.enter_context(connected(loop_node.port)).send(asked(f"writer{number}", timeout=60))
            wait_until(lambda: waiting.parked > number, "it to wait")  # noqa: B023 - called at once
        wait_until(
            lambda: len(loop_node.get("/locks/waits").json["waits"]) == LOCK_WAITERS_SHOWN_MAX, "them to be reported"
        )
        for turns in tries(loop_node):
            with loop_node.measuring(turns):
                assert loop_node.get("/locks/waits").json["waits"][0]["holder_count"] == HOLDERS


CHUNKED = 50


def test_many_bodies_in_chunks_of_one_byte_leave_others_their_turn(loop_node: LoopNode) -> None:
    """What comes at once is what the system kept while the node was busy."""
    for turns in tries(loop_node):
        with ExitStack() as stack:
            clients = [stack.enter_context(connected(loop_node.port)) for _ in range(CHUNKED)]
            for client in clients:
                client.send(chunked())
            with loop_node.measuring(turns):
                has_sent = threading.Event()
                loop_node.loop.call_soon_threadsafe(has_sent.wait)
                for client in clients:
                    client.send(b"1\r\n \r\n" * 10_000)
                has_sent.set()
                assert loop_node.get("/livez").status == 200


def test_schedules_that_never_come_leave_others_their_turn(loop_node: LoopNode) -> None:
    """Each of these is looked for through 50 years."""
    for month, turns in enumerate(tries(loop_node), 1):
        with ExitStack() as stack, loop_node.measuring(turns):
            clients = [stack.enter_context(connected(loop_node.port)) for _ in range(20)]
            for number, client in enumerate(clients):
                cron = f"0 * */31 {month}-{month + number % 5} {number % 7}#5"
                client.send(post("/queue/schedule", {"topic": "c", "name": "x", "data": 1, "cron": cron}))
            assert {client.answer().status for client in clients} == {422}


@pytest.mark.slow
def test_pages_that_many_ask_for_at_once_leave_others_their_turn(loop_node: LoopNode) -> None:
    page = f"/scripts/{loop_node.get('/scripts').json['version']}"
    for turns in tries(loop_node):
        with ExitStack() as stack:
            clients = [stack.enter_context(connected(loop_node.port)) for _ in range(100)]
            with loop_node.measuring(turns):
                has_sent = threading.Event()
                loop_node.loop.call_soon_threadsafe(has_sent.wait)
                for client in clients:
                    client.send(get(page))
                has_sent.set()
                assert {client.answer().status for client in clients} == {200}
