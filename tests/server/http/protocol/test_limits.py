"""Every resource that a client can consume has a limit, and other clients are still served."""

import gc
import select
import tracemalloc
import weakref
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack
from pathlib import Path

import pytest

from tests.harness.clients.wire import HOST, Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode, shared_loop_node
from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.support import DEADLINE_S, NodeProcess, RedisServer, call, redis_server, wait_until

HEAD_BYTES_MAX = 16_384
HEADERS_MAX = 100
CONNECTIONS_MAX = 24
BUFFER_BYTES_MAX = 33_554_432
PIPELINE_BYTES_MAX = 2_048
WATCHERS_MAX = 2
PARKED_MAX = CONNECTIONS_MAX // 4
LONG = "v" * 262_000
also_over_tls = pytest.mark.parametrize("strict", ["http", "https"], indirect=True)


LIMITS = {
    "SIMPUL_CONNECTIONS": str(CONNECTIONS_MAX),
    "SIMPUL_BUFFER_BYTES": str(BUFFER_BYTES_MAX),
    "SIMPUL_PIPELINE_BYTES": str(PIPELINE_BYTES_MAX),
    "SIMPUL_WATCHERS": str(WATCHERS_MAX),
    "SIMPUL_PARKED": str(PARKED_MAX),
}


def limited_node(request: pytest.FixtureRequest, folder: Path, **env: str) -> AbstractContextManager[LoopNode]:
    if getattr(request, "param", "http") == "http":
        return shared_loop_node(folder, **LIMITS, **env)
    make_certificates(folder, "localhost")
    return shared_loop_node(folder, trusting(folder), **LIMITS, **env, **settings_of(folder, "localhost"))


@pytest.fixture(scope="module")
def strict(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[LoopNode]:
    """A node with low limits, and with timeouts that no test reaches."""
    with limited_node(request, tmp_path_factory.mktemp("strict")) as node:
        yield node


@pytest.fixture
def impatient(request: pytest.FixtureRequest, tmp_path: Path, limit: str) -> Iterator[LoopNode]:
    """The same with one short timeout: the one that the test waits for."""
    with limited_node(request, tmp_path, **{f"SIMPUL_{limit.removesuffix('_time').upper()}_MS": "1000"}) as node:
        yield node


def counted(node: LoopNode, limit: str) -> int:
    return node.context.traffic.limits_met.counts[limit]


def head_of(size: int) -> bytes:
    """A request without a body whose head has so many bytes."""
    head = b"GET /health HTTP/1.1\r\n" + HOST + b"X: "
    return head + b"x" * (size - len(head) - 4) + b"\r\n\r\n"


@pytest.mark.slow
@also_over_tls
@pytest.mark.parametrize(
    "sent",
    [
        get("/livez"),
        post("/cache/put", {"key": "k", "value": 1}, b"Authorization: Bearer simpul_x_0"),
        post("/cache/put", {"key": "k"}),
        get("/livez").replace(HOST, b"Host: elsewhere.example\r\n"),
        b"nonsense\r\n\r\n",
    ],
    ids=["served", "wrong key", "wrong field", "foreign host", "malformed"],
)
def test_a_connection_that_has_ended_is_freed_without_a_garbage_collection(strict: LoopNode, sent: bytes) -> None:
    """A collection skips what was in use at an earlier one."""
    gc.disable()
    try:
        with strict.connected() as wire:
            wire.send(sent)
            wire.answer()
            kept = [weakref.ref(one) for one in strict.connections()]
            assert kept
        wait_until(lambda: not any(one() for one in kept), "the connection to be freed")
    finally:
        gc.enable()


@pytest.mark.parametrize("pieces", [1, 7])
def test_a_head_has_a_limit_in_bytes(loop_node: LoopNode, pieces: int) -> None:
    for size, status in ((HEAD_BYTES_MAX, 200), (HEAD_BYTES_MAX + 1, 431), (24 << 20, 431)):
        with connected(loop_node.port) as wire:
            data = head_of(size)
            step = len(data) // pieces + 1
            all(wire.send_all(data[at : at + step]) for at in range(0, len(data), step))
            assert wire.answer().status == status, size


@pytest.mark.parametrize(
    "before",
    [
        get("/health"),
        post("/health", {"to": "the application"}),
        post("/cache/get", {"key": "head"}),
        post("/cache/get", {"key": "head"}, b"Connection: Upgrade", b"Upgrade: h2c"),
    ],
    ids=["without a body", "to the application", "to an operation", "with an offer"],
)
def test_a_head_that_begins_in_the_segment_of_another_request_has_the_same_limit(
    loop_node: LoopNode, before: bytes
) -> None:
    for size, status in ((HEAD_BYTES_MAX, 200), (HEAD_BYTES_MAX + 1, 431)):
        with connected(loop_node.port) as wire:
            data = head_of(size)
            wire.send(before + data[:8_000])
            wire.answer()
            wire.send(data[8_000:])
            assert wire.answer().status == status, size


def test_a_head_behind_an_empty_line_has_the_same_limit(wire: Wire) -> None:
    wire.send(post("/cache/get", b" " * 100_000))
    assert wire.answer().status == 400
    wire.send(b"\r\n\r\n" + head_of(HEAD_BYTES_MAX)[:8_000])
    wire.send(head_of(HEAD_BYTES_MAX + 1)[8_000:])
    assert wire.answer().status == 431


def test_a_head_has_a_limit_in_headers(wire: Wire) -> None:
    for number, status in ((HEADERS_MAX - 1, 200), (HEADERS_MAX, 431)):
        wire.send(get("/health", *(b"X%d: y" % one for one in range(number))))
        assert wire.answer().status == status
    assert wire.is_closed()


@pytest.mark.parametrize(
    "rest", [b"a: b\r\n" * 100_000, b"a: " + b"b" * 600_000, b"1;" + b"a" * 600_000], ids=["many", "long", "of a chunk"]
)
def test_chunk_extensions_and_trailers_have_the_limit_of_a_head(wire: Wire, rest: bytes) -> None:
    end = b"" if rest.startswith(b"1") else b"0\r\n"
    wire.send(b"POST /cache/put HTTP/1.1\r\n" + HOST + b"Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n" + end)
    wire.send_all(rest)
    assert wire.answer().document["code"] == "head_too_large"


@pytest.mark.parametrize("impatient", ["http", "https"], indirect=True)
@pytest.mark.parametrize(
    ("sent", "status", "limit"),
    [
        (b"GET /health HTT", 408, "head_time"),
        (b"G", 408, "head_time"),
        (post("/cache/put", {"key": "half", "value": 1})[:-1], 408, "body_time"),
        (b"", None, "head_time"),
    ],
)
@pytest.mark.each_value
def test_client_that_stalls_mid_request_is_disconnected(
    impatient: LoopNode, sent: bytes, status: int | None, limit: str
) -> None:
    before = counted(impatient, limit)
    with impatient.connected() as wire:
        wire.send(sent)
        if status is not None:
            assert wire.answer().document["code"] == "request_timeout"
        assert wire.is_closed()
    assert counted(impatient, limit) == before + 1


@pytest.mark.parametrize("impatient", ["http", "https"], indirect=True)
@pytest.mark.parametrize("limit", ["head_time"])
def test_client_that_sends_nothing_is_disconnected(impatient: LoopNode) -> None:
    before = counted(impatient, "head_time")
    with connected(impatient.port) as wire:
        assert wire.is_closed()
    assert counted(impatient, "head_time") == before + 1


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("impatient", ["http", "https"], indirect=True)
@pytest.mark.parametrize("limit", ["idle"])
def test_a_connection_is_kept_between_requests_for_a_while(impatient: LoopNode) -> None:
    with impatient.connected() as wire:
        for _ in range(3):
            wire.send(get("/health"))
            assert wire.answer().status == 200
        assert wire.is_closed()


@pytest.mark.parametrize("limit", ["idle"])
def test_a_request_that_waits_is_not_idle(impatient: LoopNode) -> None:
    with impatient.connected() as wire:
        wire.send(post("/queue/consume", {"topic": "patience", "wait_ms": 2_500}))
        assert wire.answer().status == 200


def test_a_client_that_waits_may_send_only_so_much_behind_its_request(strict: LoopNode) -> None:
    before = counted(strict, "pipeline")
    with strict.connected() as wire:
        wire.send(post("/queue/consume", {"topic": "patience", "wait_ms": 60_000}))
        wait_until(lambda: strict.context.waiting_consumers.parked == 1, "it to wait")
        wire.send(head_of(PIPELINE_BYTES_MAX + 1))
        assert wire.is_closed()
    assert counted(strict, "pipeline") == before + 1


def test_streams_of_events_have_a_limit(strict: LoopNode) -> None:
    before = counted(strict, "watchers")
    with ExitStack() as stack:
        for status in (200, 200, 503):
            wire = stack.enter_context(strict.connected())
            wire.send(get("/events?lock=limited"))
            assert wire.line().split()[1] == b"%d" % status
    assert counted(strict, "watchers") == before + 1
    wait_until(lambda: strict.context.watching.watchers == 0, "the streams to end")


WAITS = {
    "consumers": post("/queue/consume", {"topic": "busy", "wait_ms": 60_000}),
    "lock_waiters": post("/lock/acquire", {"resource": "busy", "owner": "b", "timeout": 60}),
    "fill_waiters": post("/cache/get", {"key": "busy", "fill_ms": 60_000}),
}


@pytest.fixture
def held(strict: LoopNode) -> Iterator[None]:
    """The lock and the value that WAITS wait for."""
    lock = {"resource": "busy", "owner": "a"}
    assert strict.post("/lock/acquire", lock).status == 200
    assert strict.post("/cache/get", {"key": "busy", "fill_ms": 60_000}).json["fill_token"]
    yield
    assert strict.post("/lock/release", lock).status == 200
    assert strict.post("/cache/invalidate", {"keys": ["busy"]}).status == 200


def parked(node: LoopNode) -> int:
    return node.context.waiting_consumers.parked + node.context.waiting.parked + node.context.caches.filler.parked


@pytest.mark.usefixtures("held")
@pytest.mark.parametrize(("limit", "status"), [("consumers", 429), ("lock_waiters", 503), ("fill_waiters", 200)])
def test_requests_that_wait_have_a_limit(strict: LoopNode, limit: str, status: int) -> None:
    before = counted(strict, limit)
    with ExitStack() as stack:
        for _ in range(PARKED_MAX):
            stack.enter_context(strict.connected()).send(WAITS[limit])
        wait_until(lambda: parked(strict) == PARKED_MAX, "them to wait")
        with strict.connected() as late:
            late.send(WAITS[limit])
            assert late.answer().status == status
    assert counted(strict, limit) == before + 1
    wait_until(lambda: not parked(strict), "them to be gone")


def long_request(node: LoopNode) -> bytes:
    """A request that is answered with 25 MB."""
    keys = [f"long{number}" for number in range(100)]
    for key in keys:
        assert node.post("/cache/put", {"key": key, "value": LONG}).status == 200
    return post("/cache/mget", {"keys": keys})


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("impatient", ["http", "https"], indirect=True)
@pytest.mark.parametrize("limit", ["stall"])
def test_a_client_that_reads_nothing_is_disconnected(impatient: LoopNode) -> None:
    long_answer = long_request(impatient)
    before = counted(impatient, "stall")
    with impatient.connected() as wire:
        wire.send(long_answer * 5)
        wait_until(lambda: counted(impatient, "stall") > before, "it to be disconnected")


@pytest.mark.first_cases(1)
@pytest.mark.slow
@also_over_tls
def test_unread_responses_share_a_memory_limit(strict: LoopNode) -> None:
    long_answer = long_request(strict)
    before = counted(strict, "buffers")
    with ExitStack() as stack:
        for _ in range(2):
            stack.enter_context(strict.connected()).send(long_answer)
        wait_until(lambda: counted(strict, "buffers") > before, "one to be disconnected")
    with strict.connected() as reader:
        reader.send(long_answer)
        assert len(reader.answer().document["entries"]) == 100


SHORT = b" " * 60_000
WAITING = post("/queue/consume", {"topic": "wait", "wait_ms": 60_000})


@pytest.mark.release
@pytest.mark.parametrize("before", [b"", WAITING], ids=["alone", "behind a request that waits"])
def test_incomplete_short_requests_share_a_memory_limit(tmp_path: Path, server: RedisServer, before: bytes) -> None:
    half = post("/cache/put", SHORT)[:-1]
    node = LoopNode(tmp_path / "n1", server.url, SIMPUL_BUFFER_BYTES=str(BUFFER_BYTES_MAX)).start()
    try:
        with ExitStack() as stack:
            innocent = stack.enter_context(connected(node.port))
            innocent.send(post("/queue/consume", {"topic": "innocent", "wait_ms": 60_000}))
            for _ in range(BUFFER_BYTES_MAX // len(half) + 2):
                stack.enter_context(connected(node.port)).send_all(before + half)
            wait_until(lambda: counted(node, "buffers") > 0, "the slowest to be refused")
            assert not any(connection.held_bytes() for connection in node.refused())
            assert node.post("/queue/publish", {"topic": "innocent", "data": "it waited on"}).status == 200
            assert innocent.answer().document["message"]["data"] == "it waited on"
    finally:
        node.stop()


@pytest.mark.slow
def test_requests_that_wait_leave_connections_to_others(tmp_path: Path, server: RedisServer) -> None:
    lock, value = {"resource": "r", "owner": "o", "timeout": 60}, {"key": "k", "fill_ms": 60_000}
    waits = {"/queue/consume": {"topic": "t", "wait_ms": 60_000}, "/lock/acquire": lock, "/cache/get": value}
    node = LoopNode(tmp_path / "n1", server.url, SIMPUL_CONNECTIONS="40").start()
    try:
        node.post("/lock/acquire", {**lock, "owner": "first"})
        node.post("/cache/get", value)
        with ExitStack() as stack:
            for path, body in waits.items():
                wires = {one.raw: one for one in (stack.enter_context(connected(node.port)) for _ in range(12))}
                for wire in wires.values():
                    wire.send(post(path, body))
                (turned_away, *_), _, _ = select.select(wires, [], [], DEADLINE_S)
                answer = wires[turned_away].answer().document
                assert answer.get("code") in ("consumers_full", "lock_waiters_full") or answer["filling_ms"]
            assert node.get("/livez").status == 200
    finally:
        node.stop()


def test_partial_head_counts_as_buffered_memory(strict: LoopNode) -> None:
    with strict.connected() as wire:
        wire.send(b"GET /livez HTTP/1.1\r\nX: " + b"y" * 15_000)
        wait_until(lambda: any(one.held_bytes() > 15_000 for one in strict.connections()), "the node to count it")


def waiting_requests(node: LoopNode) -> int:
    """Unlike `parked`, this leaves out consumers whose script call is in flight."""
    exchanges = [connection.cycle for connection in node.connections()]
    return sum(1 for exchange in exchanges if exchange and exchange.on_disconnect)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "fields"),
    [
        ("/queue/consume", b'"topic":"lean","wait_ms":60000'),
        ("/lock/acquire", b'"resource":"lean","owner":"b","timeout":60,"metadata":{}'),
    ],
)
def test_a_request_that_waits_keeps_only_its_fields(loop_node: LoopNode, path: str, fields: bytes) -> None:
    loop_node.post("/lock/acquire", {"resource": "lean", "owner": "a"})
    padding = b"x" * 15_000
    request = post(path, b"{%b%b}" % (fields, SHORT), b"X: " + padding)
    with ExitStack() as stack:
        wires = [stack.enter_context(connected(loop_node.port)) for _ in range(50)]
        tracemalloc.start()
        stack.callback(tracemalloc.stop)
        for wire in wires:
            wire.send(request)
        wait_until(lambda: waiting_requests(loop_node) == 50, "them to wait")
        sizes = [trace.size for trace in tracemalloc.take_snapshot().traces]
    assert sum(sizes) < 50 * 28_000
    large_sizes = [size for size in sizes if size >= len(padding)]
    assert len(large_sizes) < 25, "the process has a few buffers, but no head or body for each request"
    wait_until(lambda: not parked(loop_node), "them to leave")


@also_over_tls
def test_silent_clients_keep_nobody_out(strict: LoopNode) -> None:
    with ExitStack() as stack:
        regular = stack.enter_context(strict.connected())
        for _ in range(3 * CONNECTIONS_MAX):
            stack.enter_context(connected(strict.port))
            assert strict.get("/health").status == 200, "a newcomer"
            regular.send(get("/health"))
            assert regular.answer().status == 200, "one that was there before"


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    "sent",
    [b"P", post("/cache/put", {"key": "half", "value": 1})[:-1], post("/cache/get", {"key": "long"}) * 100],
    ids=["half a head", "half a body", "answers that nobody reads"],
)
def test_clients_that_make_no_progress_keep_nobody_out(tmp_path: Path, server: RedisServer, sent: bytes) -> None:
    node = LoopNode(tmp_path / "n1", server.url, SIMPUL_CONNECTIONS=str(CONNECTIONS_MAX)).start()
    try:
        assert node.post("/cache/put", {"key": "long", "value": LONG}).status == 200
        with ExitStack() as stack:
            for _ in range(CONNECTIONS_MAX):
                stack.enter_context(connected(node.port)).send(sent)
            wait_until(lambda: node.get("/health").status == 200, "room for a newcomer")
    finally:
        node.stop()


def test_new_client_is_refused_when_all_connections_are_busy(tmp_path: Path) -> None:
    with redis_server(tmp_path / "redis") as server, ExitStack() as stack:
        most = str(CONNECTIONS_MAX)
        node = LoopNode(tmp_path / "n1", server.url, SIMPUL_CONNECTIONS=most, SIMPUL_STORE_TIMEOUT_MS="60000").start()
        stack.callback(node.stop)
        redis = stack.enter_context(server.client())
        redis.client_pause(60_000, all=False)
        stack.callback(redis.client_unpause)
        workers = [stack.enter_context(connected(node.port)) for _ in range(CONNECTIONS_MAX)]
        for worker in workers:
            worker.send(post("/cache/put", {"key": "k", "value": 1}))
        wait_until(lambda: node.context.traffic.in_flight == CONNECTIONS_MAX, "all of them to wait")
        with connected(node.port) as late:
            status, headers, document = late.answer()
        assert (status, document["code"]) == (503, "connections_full")
        assert int(headers["retry-after"]) > 0
        redis.client_unpause()
        assert {worker.answer().status for worker in workers} == {200}
        assert node.get("/health").status == 200


@pytest.mark.release
def test_connection_limit_leaves_file_descriptors_for_redis(tmp_path: Path, server: RedisServer) -> None:
    node = NodeProcess(tmp_path, server.url)
    node.command = ("sh", "-c", 'ulimit -n 128; exec "$@"', "sh", *node.command)
    try:
        node.start()
        with ExitStack() as stack:
            for _ in range(150):
                stack.enter_context(connected(node.port))
            assert node.post("/cache/put", {"key": "k", "value": 1}).status == 200
            kill = server.client()
            kill.client_kill_filter(_type="normal", skipme=True)
            wait_until(
                lambda: node.post("/cache/put", {"key": "k", "value": 2}).status == 200, "a new connection to Redis"
            )
        assert node.log.read_text().count("clients exceeded limits") == 1
    finally:
        node.stop()


def test_idle_connections_to_the_metrics_port_have_no_threads(node: NodeProcess) -> None:
    assert node.process
    port = int(node.env["METRICS_PORT"])
    threads = Path(f"/proc/{node.process.pid}/task")
    before = len(list(threads.iterdir()))
    with ExitStack() as stack:
        for _ in range(20):
            stack.enter_context(connected(port))
        answer = call(f"http://127.0.0.1:{port}/")
        assert b"simpul_connections" in answer.body
        assert len(list(threads.iterdir())) == before
