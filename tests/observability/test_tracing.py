"""Spans with the SDK of OpenTelemetry: of a program that publishes, of a worker, and of the node between them."""

import asyncio
from collections.abc import Iterator
from functools import wraps
from pathlib import Path

import pytest
from opentelemetry import trace
from opentelemetry.sdk.trace import ReadableSpan, TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from opentelemetry.sdk.trace.sampling import ALWAYS_ON, SamplingResult
from opentelemetry.util._once import Once
from simpul import AsyncMessage, AsyncSimpul, LockHeld, Simpul, SimpulError, VersionMismatch
from simpul.queue.publish_span import traced_headers

from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import redis_server, wait_until


class Spans:
    """All that have ended, of this program and of the node."""

    def __init__(self, exporter: InMemorySpanExporter) -> None:
        self._exporter = exporter

    def named(self, name: str, kind: trace.SpanKind) -> list[ReadableSpan]:
        found = self._exporter.get_finished_spans()
        return [one for one in found if one.name == name and one.kind is kind]

    def one(self, name: str, kind: trace.SpanKind) -> ReadableSpan:
        return wait_until(lambda: self.named(name, kind), f"a span {name}")[0]


@pytest.fixture
def spans() -> Iterator[Spans]:
    """The SDK is set up once in a process: what it was before is put back for other tests."""
    provider, exporter = TracerProvider(), InMemorySpanExporter()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    trace.set_tracer_provider(provider)
    yield Spans(exporter)
    trace._TRACER_PROVIDER, trace._TRACER_PROVIDER_SET_ONCE = None, Once()
    provider.shutdown()


@pytest.fixture
def traced_node(tmp_path: Path, spans: Spans) -> Iterator[LoopNode]:
    with redis_server(tmp_path / "redis") as server:
        node = LoopNode(tmp_path / "n1", server.url).start()
        yield node
        node.stop()


def _came_from(span: ReadableSpan, other: ReadableSpan) -> bool:
    return any(link.context.span_id == other.context.span_id for link in span.links)


def _is_child(span: ReadableSpan, other: ReadableSpan) -> bool:
    return span.parent is not None and span.parent.span_id == other.context.span_id


def test_a_message_is_followed_from_its_publish_to_its_acknowledgement(traced_node: LoopNode, spans: Spans) -> None:
    tracer = trace.get_tracer("a program")

    async def live() -> None:
        async with AsyncSimpul(traced_node.url) as sp:
            orders = sp.topic("orders")
            with tracer.start_as_current_span("an order comes"):
                await orders.publish({"id": 7}, headers={"shop": "a"})
            seen: list[dict[str, str]] = []

            @orders.worker
            async def handle(message: AsyncMessage[object]) -> None:
                seen.append(message.headers)
                with tracer.start_as_current_span("pack"):
                    pass

            work = asyncio.create_task(sp.run_workers())
            async with asyncio.timeout(60):
                while not spans.named("POST /queue/ack", trace.SpanKind.SERVER):  # noqa: ASYNC110 - of another thread
                    await asyncio.sleep(0.01)
            work.cancel()
            await asyncio.gather(work, return_exceptions=True)
            assert seen[0]["shop"] == "a"

    asyncio.run(live())
    came = spans.one("an order comes", trace.SpanKind.INTERNAL)
    published = spans.one("publish orders", trace.SpanKind.PRODUCER)
    assert _is_child(published, came)
    sent = spans.one("POST /queue/publish", trace.SpanKind.CLIENT)
    stored = spans.one("POST /queue/publish", trace.SpanKind.SERVER)
    assert _is_child(sent, came)
    assert _is_child(stored, sent)
    assert stored.attributes
    assert stored.attributes["messaging.destination.name"] == "orders"
    assert stored.attributes["http.response.status_code"] == 200
    delivered = [one for one in spans.named("POST /queue/consume", trace.SpanKind.SERVER) if one.links]
    assert _came_from(delivered[0], published)
    handled = spans.one("process orders", trace.SpanKind.CONSUMER)
    assert _came_from(handled, published)
    assert _is_child(spans.one("pack", trace.SpanKind.INTERNAL), handled)
    assert _came_from(spans.one("POST /queue/ack", trace.SpanKind.CLIENT), published)


def test_blocking_calls_and_refusals_have_spans(traced_node: LoopNode, spans: Spans) -> None:
    tracer = trace.get_tracer("a program")
    with Simpul(traced_node.url) as sp, tracer.start_as_current_span("a report"):
        with sp.lock("report"):
            sp.topic("reports").publish(1)
        (message,) = sp.topic("reports").consume()
        message.ack()
        assert sp.get("nothing") is None
    report = spans.one("a report", trace.SpanKind.INTERNAL)
    for path in ("/lock/acquire", "/queue/publish", "/queue/consume", "/queue/ack"):
        asked = spans.one(f"POST {path}", trace.SpanKind.CLIENT)
        assert _is_child(spans.one(f"POST {path}", trace.SpanKind.SERVER), asked)
        assert asked.context.trace_id == report.context.trace_id
    taken = spans.one("POST /lock/acquire", trace.SpanKind.SERVER)
    assert taken.attributes
    assert taken.attributes["simpul.resource"] == "report"
    assert message.headers["traceparent"].split("-")[1] == f"{report.context.trace_id:032x}"


def test_messages_have_no_trace_headers_without_tracing(tmp_path: Path) -> None:
    with redis_server(tmp_path / "redis") as server:
        node = LoopNode(tmp_path / "n1", server.url).start()
        with Simpul(node.url) as sp:
            sp.topic("plain").publish(1)
            assert sp.topic("plain").consume()[0].headers == {}
        node.stop()


def test_expected_outcomes_are_not_error_spans(traced_node: LoopNode, spans: Spans) -> None:
    with Simpul(traced_node.url) as sp, sp.lock("report"):
        sp.put("visits", "many")
        with pytest.raises(VersionMismatch):
            sp.put("visits", 1, if_version=0)
        assert not sp.touch("absent", 1)
        with pytest.raises(LockHeld):
            sp.lock("report", wait=0, owner="other").acquire()
        with pytest.raises(SimpulError):
            sp.increment("visits")

    def outcome(path: str) -> tuple[object, ...]:
        span = spans.named(f"POST {path}", trace.SpanKind.CLIENT)[-1]
        return span.status.is_ok, len(span.events), span.attributes["simpul.code"]

    assert outcome("/cache/put") == (True, 0, "version_mismatch")
    assert outcome("/cache/touch") == (True, 0, "key_absent")
    assert outcome("/lock/acquire") == (True, 0, "lock_held")
    assert outcome("/cache/increment") == (False, 1, "value_not_integer")


def test_a_provider_may_be_named_in_the_environment_after_the_import(monkeypatch: pytest.MonkeyPatch) -> None:
    """Programs call `load_dotenv` below their imports."""
    monkeypatch.setattr(trace, "_TRACER_PROVIDER", None)
    monkeypatch.setattr(trace, "_TRACER_PROVIDER_SET_ONCE", Once())
    assert traced_headers("orders", None) is None
    monkeypatch.setenv("OTEL_PYTHON_TRACER_PROVIDER", "sdk_tracer_provider")
    assert "traceparent" in (traced_headers("orders", None) or {})


@pytest.mark.parametrize("kind", ["function", "proxy"])
def test_provider_from_a_wrapped_get_tracer_provider_enables_tracing(
    monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    """New Relic's agent supplies its provider this way, and never sets the global one."""
    provider, original = TracerProvider(shutdown_on_exit=False), trace.get_tracer_provider

    class Proxy:
        """Forwards attributes, as the wrappers of wrapt do."""

        def __getattr__(self, name: str) -> object:
            return getattr(original, name)

        def __call__(self) -> TracerProvider:
            return provider

    wrapper = Proxy() if kind == "proxy" else wraps(original)(lambda: provider)
    monkeypatch.setattr(trace, "_TRACER_PROVIDER", None)
    monkeypatch.setattr(trace, "get_tracer_provider", wrapper)
    assert "traceparent" in (traced_headers("orders", None) or {})


@pytest.mark.usefixtures("spans")
def test_message_with_a_subclass_of_str_in_a_header_gets_its_trace_context() -> None:
    class Tenant(str):
        __slots__ = ()

    assert "traceparent" in (traced_headers("orders", {"tenant": Tenant("acme")}) or {})


def test_publish_succeeds_if_the_sampler_raises_for_every_span_of_the_client(
    traced_node: LoopNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    def should_sample(context, trace_id, name, kind, *args) -> SamplingResult:
        if kind is not trace.SpanKind.SERVER:  # the node runs in this process
            raise KeyError("http.route")
        return ALWAYS_ON.should_sample(context, trace_id, name, kind, *args)

    monkeypatch.setattr(trace.get_tracer_provider().sampler, "should_sample", should_sample)
    with Simpul(traced_node.url) as sp:
        assert not sp.topic("orders").publish(1).duplicate
