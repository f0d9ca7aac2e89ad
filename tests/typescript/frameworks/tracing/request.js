// A traced request declares settings and publishes. Prints the paths in its trace, at its end and two polls later.
const { EventEmitter, once } = require("node:events");
const { HttpInstrumentation } = require("@opentelemetry/instrumentation-http");
const { NodeTracerProvider } = require("@opentelemetry/sdk-trace-node");

const spans = [];
const ended = new EventEmitter();
const recorder = {
  onStart() {},
  onEnd(span) {
    const url = span.attributes["url.full"] ?? span.attributes["http.url"];
    if (!url) return;
    const path = new URL(url).pathname;
    spans.push({ path, traceId: span.spanContext().traceId });
    ended.emit(path);
  },
};
const provider = new NodeTracerProvider({ spanProcessors: [recorder] });
provider.register();
new HttpInstrumentation().setTracerProvider(provider);

const { Simpul } = require("simpul");

const pathsOf = (traceId) => spans.filter((span) => span.traceId === traceId).map((span) => span.path);

async function main() {
  const keepAlive = setInterval(() => {}, 60_000); // the poll does not keep a process alive
  const sp = new Simpul();
  const traceId = await provider.getTracer("test").startActiveSpan("request", async (span) => {
    await sp.topic("traced").configure({ max_deliveries: 3 });
    await sp.topic("traced").publish("hello");
    span.end();
    return span.spanContext().traceId;
  });
  const atEnd = pathsOf(traceId);
  await once(ended, "/cluster/emptied");
  await once(ended, "/cluster/emptied");
  console.log(JSON.stringify([atEnd, pathsOf(traceId)]));
  await sp.close();
  clearInterval(keepAlive);
}
void main();
