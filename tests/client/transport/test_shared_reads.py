"""Concurrent reads of the async client share a request, and no caller suffers from another."""

import asyncio
import threading
import uuid
from collections.abc import AsyncIterator, Callable, Iterator
from typing import Any

import msgspec
import pytest
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from simpul import AsyncSimpul, NoAnswer
from simpul.aio import shared_reads
from simpul.common import clock
from simpul.errors import BY_CODE, FieldInvalid
from simpul.transport.call import Call
from simpul.transport.retry_policy import Exchange

from tests.harness.network.scripted_server import (
    Request,
    ScriptedServer,
    no_timeouts,  # noqa: F401 - a fixture
    response,
)
from tests.harness.support import DEADLINE_S, eventually

Name = Callable[[], str]
pytestmark = pytest.mark.usefixtures("no_timeouts")


def keys_of(request: Request) -> list[str] | str:
    return sorted(request.fields.get("keys", ())) or request.fields["key"]


def upper_case(request: Request) -> bytes:
    """The value of each key is the key in upper case."""

    def entry(key: str) -> dict[str, Any]:
        return {"found": True, "value": key.upper(), "version": 1, "fresh_ms": 3_600_000}

    keys = request.fields.get("keys")
    return response(msgspec.json.encode({"entries": [*map(entry, keys)]} if keys else entry(request.fields["key"])))


def refusal(code: str) -> bytes:
    kind = BY_CODE[code]
    return response(msgspec.json.encode({"code": code, "retry": kind.retry}), status=f"{kind.status} Refused")


@pytest.fixture
def server() -> Iterator[ScriptedServer]:
    with ScriptedServer(upper_case) as server:
        yield server


@pytest.fixture
async def sp(server: ScriptedServer) -> AsyncIterator[AsyncSimpul]:
    async with AsyncSimpul(server.url, timeout=3 * DEADLINE_S) as client:
        yield client


def sent(server: ScriptedServer) -> list[list[str] | str]:
    """The key of each get and the keys of each mget since the last call, sorted."""
    requests, server.requests = server.requests, []
    return sorted(map(keys_of, requests), key=str)


async def test_concurrent_reads_share_one_request_for_each_consistency(sp: AsyncSimpul, server) -> None:
    reads = sp.get("a"), sp.get("b", strong=True), sp.get("c"), sp.get("a"), sp.entry("d")
    assert await asyncio.gather(*reads) == ["A", "B", "C", "A", ("D", 1)]
    consistencies = {request.fields.get("consistency"): keys_of(request) for request in server.requests}
    assert (len(server.requests), consistencies) == (2, {None: ["a", "c"], "strong": ["b", "d"]})


async def test_more_reads_than_fit_into_a_request(sp: AsyncSimpul, server) -> None:
    keys = [f"k{number}" for number in range(250)]
    assert await asyncio.gather(*map(sp.get, keys)) == [key.upper() for key in keys]
    assert sorted(map(len, sent(server))) == [50, 100, 100]


async def test_lone_read_starts_no_task(sp: AsyncSimpul, server, monkeypatch) -> None:
    await sp.get("a")
    monkeypatch.setattr(sp._loop_state().reads, "_start", None)
    assert await sp.get("b") == "B"
    assert sent(server) == ["a", "b"]


async def test_read_neither_joins_nor_waits_for_a_request_in_flight(sp: AsyncSimpul, server) -> None:
    may_respond = threading.Event()
    server.script = lambda request: (keys_of(request) == "a" or may_respond.wait(DEADLINE_S)) and upper_case(request)
    earlier = asyncio.gather(sp.get("a"), sp.get("b"))
    await eventually(lambda: server.requests, "the shared request")
    assert await sp.get("a") == "A"
    assert not earlier.done()
    may_respond.set()
    assert await earlier == ["A", "B"]


@pytest.mark.parametrize("cancelled", [{0}, {1}, {0, 1}, {0, 1, 2}], ids=str)
@pytest.mark.parametrize("iterations", range(5))
async def test_cancelled_callers_affect_no_other(sp: AsyncSimpul, cancelled: set[int], iterations: int) -> None:
    tasks = [asyncio.create_task(sp.get(key)) for key in "abc"]
    for _ in range(iterations):
        await asyncio.sleep(0)
    for index in cancelled:
        tasks[index].cancel()
    await asyncio.wait(tasks)
    expected = [None if index in cancelled else value for index, value in enumerate("ABC")]
    assert [None if task.cancelled() else task.result() for task in tasks] == expected
    assert await asyncio.gather(sp.get("d"), sp.get("e")) == ["D", "E"]


@pytest.mark.parametrize("iterations", range(1, 6))
async def test_closing_the_client_fails_no_read(sp: AsyncSimpul, iterations: int) -> None:
    reads = asyncio.gather(sp.get("a"), sp.get("b"))
    for _ in range(iterations):
        await asyncio.sleep(0)
    await sp.close()
    assert await reads == ["A", "B"]


@pytest.mark.parametrize("fault", ["refuses", "hangs"])
async def test_sick_shard_costs_only_its_own_keys(sp: AsyncSimpul, server, monkeypatch, fault: str) -> None:
    def script(request: Request) -> bytes:
        if "sick" not in keys_of(request):
            return upper_case(request)
        return refusal("store_unavailable") if fault == "refuses" else b""

    server.script = script
    if fault == "hangs":
        monkeypatch.setattr(shared_reads, "SHARED_S", 0.01)
    monkeypatch.setattr(shared_reads, "PAUSE_S", 3600)
    sick = asyncio.create_task(sp.get("sick"))
    assert await asyncio.gather(sp.get("a"), sp.get("b")) == ["A", "B"]
    assert await asyncio.gather(sp.get("c"), sp.get("d")) == ["C", "D"]
    assert not sick.done()
    sick.cancel()
    assert [keys for keys in sent(server) if "sick" not in keys] == ["a", "b", "c", "d"]

    monkeypatch.setattr(shared_reads, "SHARED_S", DEADLINE_S)
    monkeypatch.setattr(clock, "moved_s", clock.moved_s + 3600)
    await asyncio.gather(sp.get("e"), sp.get("f"))
    assert ["e", "f"] in sent(server)


async def test_retry_alone_has_only_the_rest_of_the_timeout(sp: AsyncSimpul, server, monkeypatch) -> None:
    def script(request: Request) -> bytes:
        if isinstance(keys_of(request), list):
            monkeypatch.setattr(clock, "moved_s", clock.moved_s + DEADLINE_S)
            return refusal("store_unavailable")
        return upper_case(request)

    def exchange(nodes: Any, call: Call, *arguments: Any, **options: Any) -> Exchange:
        calls.append(call)
        return Exchange(nodes, call, *arguments, **options)

    server.script, calls = script, list[Call]()
    monkeypatch.setattr("simpul.aio.base_client.Exchange", exchange)
    await asyncio.gather(sp.get("a"), sp.get("b"))
    assert [call.spent_s for call in calls] == [0, DEADLINE_S, DEADLINE_S]
    last_try = Exchange(sp._nodes, calls[1], DEADLINE_S)
    last_try.begin()
    with pytest.raises(NoAnswer):
        last_try.failed(ConnectionRefusedError())
    assert sp._nodes.outage_s == DEADLINE_S, "calls that fail fast know that the whole timeout has passed"


async def test_local_copies_are_kept_and_used(server) -> None:
    async with AsyncSimpul(server.url, timeout=3 * DEADLINE_S, local_cache=10) as sp:
        await asyncio.gather(sp.get("a"), sp.get("b"))
        assert await asyncio.gather(*map(sp.get, "abcd")) == ["A", "B", "C", "D"]
        assert all("max_age_ms" in request.fields for request in server.requests)
    assert sent(server) == [["a", "b"], ["c", "d"]]


async def test_each_read_keeps_its_span_and_the_shared_request_links_to_them(sp, server, monkeypatch) -> None:
    provider, exporter = TracerProvider(), InMemorySpanExporter()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    monkeypatch.setattr(trace, "_TRACER_PROVIDER", provider)

    async def handle(key: str) -> None:
        with trace.get_tracer("test").start_as_current_span(key):
            await sp.get(key)

    await asyncio.gather(handle("a"), handle("b"))
    spans = exporter.get_finished_spans()
    names = {span.context.span_id: span.name for span in spans}
    reads = [span for span in spans if span.name == "POST /cache/get"]
    (shared,) = (span for span in spans if span.name == "POST /cache/mget")
    assert sorted(names[span.parent.span_id] for span in reads) == ["a", "b"]
    assert {link.context.span_id for link in shared.links} == {span.context.span_id for span in reads}
    assert f"{shared.context.span_id:016x}" in server.requests[0].headers["traceparent"]


@pytest.mark.parametrize("strong", [False, True])
async def test_each_caller_gets_what_it_would_get_alone(asp: AsyncSimpul, name: Name, *, strong: bool) -> None:
    listed, null, missing, by_uuid = name(), name(), name(), uuid.uuid4()
    await asp.put_many({listed: [1], null: None, str(by_uuid): 3})

    def get(key: Any, **options: Any) -> Any:
        return asp.get(key, "default", strong=strong, **options)

    found = await asyncio.gather(get(listed), get(listed), get(listed, type=tuple[int]), get(null), get(missing))
    assert found == [[1], [1], (1,), None, "default"]
    assert found[0] is not found[1]
    for wrong, error in (("", FieldInvalid), ("\ud800", ValueError), (object(), TypeError)):
        with pytest.raises(error) as alone:
            await get(wrong)
        *found, refused = await asyncio.gather(get(listed), get(null), get(by_uuid), get(wrong), return_exceptions=True)
        assert (found, repr(refused)) == ([[1], None, 3], repr(alone.value))
