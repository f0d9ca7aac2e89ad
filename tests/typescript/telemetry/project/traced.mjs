// Sets up OpenTelemetry.
import { SpanKind, SpanStatusCode } from "@opentelemetry/api";
import { NodeTracerProvider } from "@opentelemetry/sdk-trace-node";
import { record } from "./records.mjs";

const fieldsOf = (span) => ({
  name: span.name,
  kind: SpanKind[span.kind],
  trace: span.spanContext().traceId,
  id: span.spanContext().spanId,
  parent: span.parentSpanContext?.spanId ?? null,
  links: span.links.map(({ context }) => context.spanId),
  status: SpanStatusCode[span.status.code],
  description: span.status.message ?? null,
  ...span.attributes,
});

const recorder = {
  onStart(span) {
    record("start", fieldsOf(span));
    if (span.attributes["messaging.simpul.task"] === "upsets_tracing") throw new TypeError("no http.route");
  },
  onEnd: (span) => record("end", fieldsOf(span)),
};
new NodeTracerProvider({ spanProcessors: [recorder] }).register();
