"""OpenTelemetry spans for operations, if the OpenTelemetry SDK is configured in the node's process.

A span is the child of its client's request, which sends `traceparent`. The span of a consume is linked to the publishes
of the delivered messages, whose headers have the trace context.
"""

from collections.abc import Iterable
from functools import partial
from typing import Any

import msgspec
from opentelemetry import trace
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

from simpul_server.api.caller import Caller
from simpul_server.api.operation import Operation, Perform, Services
from simpul_server.api.remote_caller import RemoteCaller
from simpul_server.http.endpoints.operation_endpoint import OperationEndpoint
from simpul_server.http.exchange import Exchange
from simpul_server.http.problem import HttpResponse
from simpul_server.queue.delivery.consume import Deliveries, Delivery
from simpul_server.queue.publishing.message import Message

_W3C = TraceContextTextMapPropagator()
_CONTEXT = (b"traceparent", b"tracestate")


def is_set_up() -> bool:
    """Whether spans are exported."""
    return not isinstance(trace.get_tracer_provider(), trace.ProxyTracerProvider | trace.NoOpTracerProvider)


class TracedOperation(OperationEndpoint):
    def __init__(self, operation: Operation, services: Services) -> None:
        super().__init__(operation, services)
        self._span_name = f"POST {operation.path}"
        self._attributes = {"http.request.method": "POST", "http.route": operation.path}
        performs, kind = self.operation.perform_by_type, operation.request
        performs[kind] = partial(_perform, performs[kind], operation.package == "simpul_server.queue")

    async def handle(self, exchange: Exchange, caller: RemoteCaller) -> HttpResponse:
        sent = {name.decode(): value.decode("latin-1") for name, value in exchange.head.headers if name in _CONTEXT}
        with trace.get_tracer("simpul.node").start_as_current_span(
            self._span_name,
            _W3C.extract(sent),
            trace.SpanKind.SERVER,
            self._attributes,
            record_exception=False,  # a client that has left is no error
            set_status_on_exception=False,
        ) as span:
            response = await super().handle(exchange, caller)
            span.set_attribute("http.response.status_code", response[0])
            if response[0] >= 500:
                span.set_status(trace.StatusCode.ERROR)
            return response


async def _perform(perform: Perform, is_about_messages: bool, request: Any, caller: Caller) -> Any:
    span = trace.get_current_span()
    if is_about_messages:
        span.set_attribute("messaging.system", "simpul")
        span.set_attribute("messaging.destination.name", request.topic)
    elif resource := getattr(request, "resource", None):
        span.set_attribute("simpul.resource", resource)
    reply = await perform(request, caller)
    for message in _delivered(reply):
        published = _published_in(message)
        if published.is_valid:
            span.add_link(published)
    return reply


def _delivered(reply: Any) -> Iterable[Message]:
    if isinstance(reply, Delivery):
        return [reply.message]
    batch = reply if isinstance(reply, Deliveries) else getattr(reply, "next", None)
    return [delivery.message for delivery in batch.messages] if isinstance(batch, Deliveries) else ()


def _published_in(message: Message) -> trace.SpanContext:
    """The trace context that the publisher sent with the message, if any."""
    headers = msgspec.json.decode(message.headers) if message.headers else {}
    return trace.get_current_span(_W3C.extract(headers)).get_span_context()
