"""Spans for OpenTelemetry. Without the package opentelemetry-api, all functions here do nothing.

A publish stores its trace context in the header `traceparent` of the message. So the span of the message's handling is
linked to the publish, even days later and in another program.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from types import FunctionType
from typing import Any, Protocol

from simpul.api_types import MESSAGE_HEADERS_MAX
from simpul.common.frozen_errors import PassingFrozenErrors
from simpul.error import SimpulError
from simpul.transport.environment import environment_reader

try:
    from opentelemetry import context as otel_context
    from opentelemetry import trace
    from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
except ImportError:
    IS_INSTALLED = False
else:
    IS_INSTALLED = True

MESSAGE_HEADER = "traceparent"
_SYSTEM = {"messaging.system": "simpul"}
_LINKS_MAX = 100
"""The limit for one request, which may concern a thousand messages."""
_EXPECTED_CODES = frozenset(
    {
        "fill_superseded",
        "key_absent",
        "lock_held",
        "message_unknown",
        "operation_refused",
        "schedule_unknown",
        "topic_unknown",
        "version_mismatch",
    }
)
"""Outcomes that a correct program expects: a condition that is not met, or something that does not exist."""
_NO_SPAN = nullcontext()
_read_provider_name = environment_reader("OTEL_PYTHON_TRACER_PROVIDER")


class Message(Protocol):
    """A message that was delivered."""

    id: str
    topic: str
    attempt: int
    headers: dict[str, str]


@contextmanager
def request(method: str, path: str, published_in: Sequence[str]) -> Iterator[dict[str, str]]:
    """The span of a request, if tracing `is_on`. Yields headers that pass the span's context to the node.

    `published_in` has the trace contexts in which its messages were published. The span is linked to them, because a
    worker acknowledges, extends and requeues messages outside the spans of their handling.
    """
    # The span is named after the operation, because the path of a read contains names of topics or keys.
    name = path if method == "POST" else "/" + path.split("?", maxsplit=1)[0].split("/")[1]
    attributes = {"http.request.method": method, "url.path": path}
    links = [link for context in published_in[:_LINKS_MAX] for link in _links({MESSAGE_HEADER: context})]
    with _span(f"{method} {name}", trace.SpanKind.CLIENT, attributes, links, _EXPECTED_CODES):
        headers: dict[str, str] = {}
        TraceContextTextMapPropagator().inject(headers)
        yield headers


@contextmanager
def _span(
    name: str,
    kind: trace.SpanKind,
    attributes: Mapping[str, Any],
    links: list[trace.Link],
    expected_codes: Container[str],
) -> Iterator[None]:
    """The current span for the block. An exception marks it as an error, unless its code is expected."""
    expected = None
    with _tracer().start_as_current_span(name, kind=kind, attributes=attributes, links=links) as span:
        try:
            yield
        except SimpulError as error:
            if error.code:
                span.set_attribute("simpul.code", error.code)
            if error.code not in expected_codes:
                raise
            expected = error
    if expected is not None:
        raise expected


def message_headers(topic: str, headers: Mapping[str, str] | None) -> dict[str, str] | None:
    """The headers for a message that is about to be published, with the context of its span."""
    given = None if headers is None else dict(headers)
    if not is_on() or (given and (MESSAGE_HEADER in given or len(given) >= MESSAGE_HEADERS_MAX)):
        return given
    about = {**_SYSTEM, "messaging.operation.name": "publish", "messaging.destination.name": topic}
    with _tracer().start_as_current_span(f"publish {topic}", kind=trace.SpanKind.PRODUCER, attributes=about):
        carrier: dict[str, str] = {}
        TraceContextTextMapPropagator().inject(carrier)
    context = carrier.get(MESSAGE_HEADER)
    return {**(given or {}), MESSAGE_HEADER: context} if context else given


def handling(message: Message) -> AbstractContextManager[Any]:
    """The span of a worker's function, linked to the span of the publish."""
    if not is_on():
        return _NO_SPAN
    span = _span(
        f"process {message.topic}",
        kind=trace.SpanKind.CONSUMER,
        links=_links(message.headers),
        expected_codes={"job_cancelled"},
        attributes={
            **_SYSTEM,
            "messaging.operation.name": "process",
            "messaging.destination.name": message.topic,
            "messaging.message.id": message.id,
            "messaging.simpul.attempt": message.attempt,
        },
    )
    return PassingFrozenErrors(span)


def contexts_of(messages: Iterable[Message]) -> tuple[str, ...]:
    """The trace contexts in which these messages were published, as far as they have any."""
    return tuple(message.headers[MESSAGE_HEADER] for message in messages if MESSAGE_HEADER in message.headers)


def _links(headers: Mapping[str, str]) -> list[trace.Link]:
    """A link to the span of the publish, if the headers of the message have its context."""
    published = trace.get_current_span(TraceContextTextMapPropagator().extract(headers)).get_span_context()
    return [trace.Link(published)] if published.is_valid else []


def is_on() -> bool:
    """Other libraries install the package, too. Spans that nobody records would cost more than an empty job."""
    if not IS_INSTALLED:
        return False
    if _may_have_provider() and not isinstance(trace.get_tracer_provider(), trace.ProxyTracerProvider):
        return True
    return bool(otel_context.get_current()) and trace.get_current_span().get_span_context().is_valid


def _may_have_provider() -> bool:
    """Whether to call `get_tracer_provider`. Without a provider it searches the environment, which is slow."""
    if getattr(trace, "_TRACER_PROVIDER", True) is not None or _read_provider_name() is not None:
        return True
    # Monitoring agents such as New Relic's wrap the function, and never set the global provider.
    getter = trace.get_tracer_provider
    return type(getter) is not FunctionType or getter.__globals__ is not trace.__dict__


def _tracer() -> trace.Tracer:
    return trace.get_tracer("simpul")
