"""One set of scenarios for the blocking and the async client: what lies between a client and its nodes."""

import asyncio
import base64
import gc
import os
import select
import signal
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack

import pytest
from asgiref.sync import async_to_sync
from simpul import AsyncSimpul, NoAnswer, Simpul, SimpulError
from simpul.common import clock
from simpul.errors import BY_CODE
from simpul.transport.call import Call
from simpul.transport.nodes import FIRST_REFRESH_S

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.clients.leases import renew_early
from tests.harness.network.scripted_server import (
    SILENCE,
    Request,
    ScriptedServer,
    json_response,
    no_timeouts,  # noqa: F401 - a fixture
)
from tests.harness.support import DEADLINE_S, eventually, wait_until

pytestmark = pytest.mark.usefixtures("no_timeouts")
FLAGS = dict.fromkeys(("ok", "granted", "renewed", "released"), True)
DONE_FIELDS = {**FLAGS, "version": 1, "token": 1, "ttl_ms": 30_000, "waited_ms": 0}
DONE = json_response(DONE_FIELDS)


@pytest.fixture
def front() -> Iterator[Callable[..., ScriptedServer]]:
    with ExitStack() as stack:
        yield lambda answer=lambda _: DONE: stack.enter_context(ScriptedServer(answer))


def refusal(code: str, **headers: str) -> bytes:
    kind = BY_CODE[code]
    lines = [f"{name.replace('_', '-')}: {value}" for name, value in headers.items()]
    return json_response({"code": code, "retry": kind.retry, "detail": f"it is {code}."}, *lines, status=kind.status)


class Program:
    """A client of either kind. Its calls are awaited."""

    def __init__(self, client: Simpul | AsyncSimpul) -> None:
        self.sp = client

    async def do(self, call: Callable, *args):
        if isinstance(self.sp, AsyncSimpul):
            return await call(*args)
        loop = asyncio.get_running_loop()
        result = loop.create_future()

        def run() -> None:
            try:
                loop.call_soon_threadsafe(result.set_result, call(*args))
            except Exception as error:
                loop.call_soon_threadsafe(result.set_exception, error)

        threading.Thread(target=run).start()
        return await result

    async def put(self) -> int:
        return await self.do(self.sp.put, "a", 1)


@pytest.fixture(params=[Simpul, AsyncSimpul])
async def program(request: pytest.FixtureRequest):
    begun = []

    def begin(urls, **options) -> Program:
        begun.append(Program(request.param(urls, **{"timeout": DEADLINE_S, **options})))
        return begun[-1]

    yield begin
    for one in begun:
        await one.do(one.sp.close)


async def with_idle_connections(one: Program, server: ScriptedServer, count: int) -> None:
    together = threading.Barrier(count, timeout=DEADLINE_S)
    server.script = lambda _: (together.wait(), DONE)[1]
    await asyncio.gather(*(one.put() for _ in range(count)))
    server.requests.clear()


@pytest.mark.parametrize("code", ["store_unavailable", "store_too_few_replicas", "store_busy"])
async def test_after_a_503_the_only_address_is_asked_on_a_new_connection(program, front, code: str) -> None:
    server = front()
    one = program(server.url)
    await with_idle_connections(one, server, 4)
    known = set(server.opened)
    server.script = lambda asked: refusal(code) if asked.connection in known else DONE
    assert await one.put() == 1
    assert [asked.connection not in known for asked in server.requests] == [False, True]


async def test_after_any_503_another_node_is_asked(program, front) -> None:
    useless, healthy = front(), front()
    for code in [code for code, kind in BY_CODE.items() if kind.status == 503]:
        useless.script = lambda _, code=code: refusal(code, retry_after="60")
        useless.requests.clear()
        one = program([useless.url, healthy.url])
        one.sp._nodes._current = useless.url
        assert [await one.put(), await one.put(), len(useless.requests)] == [1, 1, 1], code


async def test_after_one_time_out_no_other_idle_connection_is_tried(program, front, monkeypatch) -> None:
    """A balancer has forgotten them without a reset."""
    server = front()
    one = program(server.url)
    await with_idle_connections(one, server, 16)
    known = set(server.opened)
    server.script = lambda asked: SILENCE if asked.connection in known else DONE
    monkeypatch.setattr("simpul.transport.retry_policy.RESPONSE_TIMEOUT_S", 0.3)
    assert await one.put() == 1
    assert sum(asked.connection in known for asked in server.requests) == 1
    await asyncio.to_thread(wait_until, lambda: len(server.closed) >= len(known), "the idle connections to be closed")


@pytest.mark.parametrize("header", ["retry_after", "Retry_After"])
async def test_retry_after_is_obeyed_however_it_is_spelled(program, front, header: str) -> None:
    def refuse_once(_: Request) -> bytes:
        received_at.append(time.monotonic())
        return DONE if len(received_at) > 1 else refusal("store_busy", **{header: "0.2"})

    received_at: list[float] = []
    await program(front(refuse_once).url).put()
    assert received_at[1] - received_at[0] >= 0.2


async def test_a_password_in_the_address_is_sent_there_and_never_shown(program, front, caplog, monkeypatch) -> None:
    monkeypatch.setattr("simpul.transport.nodes.LOG_OUTAGE_AFTER_S", 0)
    server, other = front(), front()
    url = server.url.replace("//", "//ada:s3%40cret@")
    one = program([url, other.url])
    for asked in (server, other):
        one.sp._nodes._current = asked.url
        await one.put()
    assert server.requests[0].headers["Authorization"] == f"Basic {base64.b64encode(b'ada:s3@cret').decode()}"
    assert other.requests[0].headers["Authorization"] is None
    await program(url, key="simpul_a").put()
    assert server.requests[1].headers["Authorization"] == "Bearer simpul_a"
    assert "is not sent" in caplog.text

    said = []
    for answer, kind, timeout in (
        (SILENCE, NoAnswer, 0.2),
        (json_response("who?", status=401), SimpulError, DEADLINE_S),
    ):
        server.script = lambda _, answer=answer: answer
        with pytest.raises(kind, match=server.url) as error:
            await program(url, timeout=timeout).put()
        said.append(repr(error.value))
    for wrong in ("ftp://ada:s3cret@n1", "http://ada:s3cret@n1:port", "http://ada:s3cret,x@n1", "http://a:s3/cret@n1"):
        with pytest.raises(ValueError, match=r"^urls: ") as error:
            program(wrong)
        said.append(repr(error.value))
    assert "s3" not in caplog.text + "".join(said)


@pytest.mark.slow
async def test_no_renewal_waits_for_another_one(program, front, monkeypatch) -> None:
    """Renewals are slow while a node is silent that may know of their leases."""
    count, renewed, all_are_here = 200, set(), threading.Event()

    def answer(asked: Request) -> bytes:
        if asked.path == "/lock/renew":
            renewed.add(asked.fields["resource"])
            if len(renewed) == count:
                all_are_here.set()
            all_are_here.wait(2 * DEADLINE_S)
        return json_response({**DONE_FIELDS, "resource": "a", "owner": "b", "mode": "exclusive", "ttl_ms": 600_000})

    one = program(front(answer).url)
    holds = [await one.do(one.sp.lock(f"lock-{number}", ttl=600).acquire) for number in range(count)]
    first_end_at = max(held._ends_at for held in holds)
    monkeypatch.setattr("simpul.common.clock.moved_s", clock.moved_s + 210)
    assert await asyncio.to_thread(all_are_here.wait, DEADLINE_S)
    await asyncio.to_thread(wait_until, lambda: all(held._ends_at > first_end_at for held in holds), "the renewals")
    for held in holds:
        await one.do(held.release)


@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
@pytest.mark.slow
def test_no_extension_of_a_delivery_waits_for_another_one(front, kind, monkeypatch) -> None:
    receipts, extended, others_go_on = [f"1.1.1.{number}" for number in range(40)], Counter(), threading.Event()
    waiting = [{"id": one, "receipt": one, "attempt": 1, "message": {"data": 1, "ts": 1}} for one in receipts]

    def answer(asked: Request) -> bytes:
        if asked.path == "/queue/consume":
            return json_response({"messages": [waiting.pop() for _ in range(len(waiting))]})
        if asked.method == "GET":  # after an empty fetch, the worker tries to read the topic's subscriptions
            refusal = {"ok": False, "code": "scope_missing", "detail": "No scope.", "action": "", "retry": "never"}
            return json_response(refusal, status=403)
        if asked.path == "/queue/extend":
            extended[asked.fields["receipt"]] += 1
            if all(extended[one] >= 2 for one in receipts[:-1]):
                others_go_on.set()
            if asked.fields["receipt"] == receipts[-1]:
                others_go_on.wait(DEADLINE_S)
        return json_response({"ack": True, "acked": len(receipts), "refused": []})

    def handle(message) -> None:
        results.append(others_go_on.wait(DEADLINE_S))
        if message.id == receipts[0]:
            os.kill(os.getpid(), signal.SIGTERM)

    async def handle_async(message) -> None:
        await eventually(others_go_on.is_set, "extensions")
        handle(message)

    # No request ends by a timeout, which would free those that wait for it.
    monkeypatch.setattr("simpul.transport.retry_policy.RESPONSE_TIMEOUT_S", LEASE_S)
    renew_early(monkeypatch.setattr)
    results, sp = [], kind(front(answer).url)
    sp.topic("a").worker(concurrency=len(receipts), visibility=LEASE_S)(handle if kind is Simpul else handle_async)
    sp.run_workers() if kind is Simpul else asyncio.run(sp.run_workers())
    assert set(results) == {True}


def test_the_blocking_client_needs_no_poll(front, monkeypatch) -> None:
    """Windows has none."""
    server = front()
    monkeypatch.delattr(select, "poll")
    with Simpul(server.url, timeout=DEADLINE_S) as sp:
        assert [sp.put("a", 1), sp.put("a", 1)] == [1, 1]
        assert len(server.opened) == 1
        server.opened[0].shutdown(2)
        assert sp.put("a", 1) == 1


def test_the_connections_of_an_event_loop_end_with_it(front) -> None:
    server = front()
    sp = AsyncSimpul(server.url, timeout=DEADLINE_S)
    for _ in range(10):
        asyncio.run(sp.put("a", 1))
        async_to_sync(sp.put)("a", 1)
    wait_until(lambda: len(server.closed) == 20, "all connections to be closed")
    assert len(sp._loops) <= 1


@pytest.mark.filterwarnings("ignore::ResourceWarning")  # of asyncio, about a loop that was not shut down
def test_the_connections_of_a_loop_that_was_only_closed_end_with_the_next_call(front) -> None:
    server = front()
    sp = AsyncSimpul(server.url, timeout=DEADLINE_S)
    for _ in range(5):
        loop = asyncio.new_event_loop()
        loop.run_until_complete(sp.put("a", 1))
        loop.close()
    asyncio.run(sp.put("a", 1))
    wait_until(lambda: len(server.closed) == 6, "all connections to be closed")
    gc.collect()


async def test_nodes_are_listed_right_after_a_long_wait(program, front, monkeypatch) -> None:
    """The holder needs the other nodes for its first renewal, if this one fails."""

    def answer(asked: Request) -> bytes:
        if asked.path == "/lock/acquire":
            monkeypatch.setattr("simpul.common.clock.moved_s", clock.moved_s + FIRST_REFRESH_S)
        return json_response({**DONE_FIELDS, "resource": "a", "owner": "b", "mode": "exclusive", "ttl_ms": 600_000})

    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", FIRST_REFRESH_S)
    server = front(answer)
    one = program(server.url)
    held = await one.do(one.sp.lock("a", ttl=600, wait=60).acquire)
    await asyncio.to_thread(wait_until, lambda: server.was_asked_for_nodes, "GET /nodes")
    await one.do(held.release)


@pytest.mark.parametrize(("path", "connections"), [("/lock/renew", 2), ("/cache/put", 1)])
async def test_node_list_request_spares_the_only_connection_after_a_renewal(
    program, front, monkeypatch, path: str, connections: int
) -> None:
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", 0)
    server = front()
    client = program(server.url)
    await client.do(client.sp._call, Call(path, b"{}"))
    await asyncio.to_thread(wait_until, lambda: server.was_asked_for_nodes, "GET /nodes")
    assert len(server.opened) == connections
