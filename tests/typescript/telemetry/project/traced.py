"""Sets up OpenTelemetry. With EXPORT=batch, spans are exported only when the provider is flushed."""

import os

from opentelemetry import trace
from opentelemetry.sdk.trace import SpanProcessor, TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor, SimpleSpanProcessor, SpanExporter, SpanExportResult
from opentelemetry.sdk.trace.sampling import Decision, StaticSampler
from records import record


def fields_of(span):
    return {
        "name": span.name,
        "kind": span.kind.name,
        "trace": f"{span.context.trace_id:032x}",
        "id": f"{span.context.span_id:016x}",
        "parent": span.parent and f"{span.parent.span_id:016x}",
        "links": [f"{link.context.span_id:016x}" for link in span.links],
        "status": span.status.status_code.name,
        "description": span.status.description,
        **span.attributes,
    }


class Starts(SpanProcessor):
    def on_start(self, span, parent_context=None):
        record("start", **fields_of(span))


class FaultySampler(StaticSampler):
    """The SDK catches the errors of span processors, but not those of a sampler."""

    def should_sample(self, parent_context, trace_id, name, kind=None, attributes=None, *args, **kwargs):
        if (attributes or {}).get("messaging.simpul.task") == "upsets_tracing":
            raise KeyError("http.route")
        return super().should_sample(parent_context, trace_id, name, kind, attributes, *args, **kwargs)


class Ends(SpanExporter):
    def export(self, spans):
        for span in spans:
            record("end", **fields_of(span))
        return SpanExportResult.SUCCESS


provider = TracerProvider(sampler=FaultySampler(Decision.RECORD_AND_SAMPLE))
provider.add_span_processor(Starts())
if os.environ.get("EXPORT") == "batch":
    provider.add_span_processor(BatchSpanProcessor(Ends(), schedule_delay_millis=3_600_000))
else:
    provider.add_span_processor(SimpleSpanProcessor(Ends()))
trace.set_tracer_provider(provider)
