// Publishes the cases in its argument, each with its baggage, as publish.py does.
import "./traced.mjs";
import { context, propagation, trace } from "@opentelemetry/api";
import { Simpul } from "simpul";
import { sp } from "./client.js";

const topic = process.env.TOPIC;

function publish({ id, headers, batch }) {
  if (batch === undefined) return sp.tasks(topic).enqueue("report", [], { id, headers });
  const then = { id, headers, data: { task: "report" } };
  return sp.call("/queue/batch", { topic, id: batch ?? undefined, messages: [{ data: 1 }], then });
}

for (const given of JSON.parse(process.argv[2])) {
  const baggage = propagation.createBaggage({ tenant: { value: given.tenant } });
  await context.with(propagation.setBaggage(context.active(), baggage), () =>
    trace.getTracer("shop").startActiveSpan(given.id, (span) => publish(given).finally(() => span.end())),
  );
}

// A node would refuse the repeat if it had another trace context.
const repeated = { topic: `${topic}-repeated`, data: 1, request_id: `${topic}-request` };
await sp.call("/queue/publish", repeated);
await sp.call("/queue/publish", repeated);
await new Simpul().topic(`${topic}-untraced`).publish(1);
