"""Node programs that trace, and whose spans must neither gain their users' text nor lose what they have set."""

import json

import pytest

from tests.harness.support import ROOT
from tests.regressions.features import has_features_of, since
from tests.typescript.dependencies import installed

pytestmark = pytest.mark.slow

PRELUDE = """
import { createRequire } from "node:module";
import { currentJob, Simpul } from "simpul";

const require = createRequire(process.env.PACKAGES);
const api = require("@opentelemetry/api");
const { NodeTracerProvider } = require("@opentelemetry/sdk-trace-node");
const onEnd = ({ name, attributes, status }) =>
  console.log(JSON.stringify({ operation: name.split(" ")[0], description: status.message, ...attributes }));
new NodeTracerProvider({ spanProcessors: [{ onStart() {}, onEnd }] }).register();
const { TOPIC } = process.env;
let onStarted;
/** Resolves when so many jobs have called `onStarted`. */
const started = (count) => new Promise((resolve) => (onStarted = () => --count || resolve()));
"""
CLIENT = "const sp = new Simpul({ timeoutMs: 60_000, openTelemetry: api });"
# Before 0.16.0, a program made its own spans.
CLIENT_WITH_HOOK = """
const sp = new Simpul({ timeoutMs: 60_000 });
sp.aroundJob((job, run) => api.trace.getTracer("shop").startActiveSpan("process", async (span) => {
  try {
    return await run();
  } finally {
    span.end();
  }
}));
"""
CLOSE = "await sp.close();"

USER_TEXT = """
const task = "Book a blood test";
class Todo {
  #user = 7;
  task = task;
  toJSON() {
    return { task, user: this.#user };
  }
}
class Secret {
  user = 7;
  get task() {
    return task;
  }
}
const topic = sp.topic(TOPIC);
for (const data of [{ task, user: 7 }, { task, args: [], user: null }, new Todo(), new Secret()]) {
  await topic.publish(data);
}
await sp.call("/queue/publish", { topic: TOPIC, data: { task, user: 7 } });
await sp.call("/queue/publish", { topic: TOPIC, messages: [{ data: new Todo() }] });
topic.worker(async (message) => {
  if (message.task !== (process.env.EXPOSES_TASK ? message.data.task : undefined)) process.exitCode = 1;
  delete message.data.user;
  await message.step("book", () => onStarted());
});
await started(6);
"""
CALLS = """
const tasks = sp.tasks(TOPIC, { transformer: { serialize: JSON.stringify, deserialize: JSON.parse } });
await tasks.enqueue("book", [1], { kwargs: { user: 7 } });
await tasks.topic.publish({ task: "book" });
await tasks.topic.publish({ task: "book", args: [], kwargs: {}, user: undefined });
await tasks.topic.publish({ user: 7, toJSON: () => ({ task: "book" }) });
tasks.worker({ book: () => currentJob().step("book", () => onStarted()) });
await started(4);
"""
OWN_ERROR = """
function decline() {
  onStarted();
  const span = api.trace.getActiveSpan();
  span.setAttribute("error.type", "card_declined");
  span.setStatus({ code: api.SpanStatusCode.ERROR, message: "The bank has declined" });
}
const functions = {
  throws() {
    decline();
    throw new RangeError("no money");
  },
  buries() {
    decline();
    return sp.call("/queue/bury", { topic: TOPIC, receipt: currentJob().receipt, reason: "no money" });
  },
  has_step: () => currentJob().step("charge", functions.throws),
};
const tasks = sp.tasks(TOPIC);
await tasks.topic.configure({ max_deliveries: 1 });
await tasks.enqueue(process.env.TASK, []);
tasks.worker(functions);
await started(1);
"""

with_spans = since("0.16.0", "spans of the TypeScript client")


def spans_of(javascript, program: str, **variables: str) -> list[dict]:
    packages = installed(ROOT / "tests" / "typescript" / "telemetry") / "package.json"
    client = CLIENT if has_features_of("0.16.0") else CLIENT_WITH_HOOK
    done = javascript.run(PRELUDE + client + program + CLOSE, PACKAGES=str(packages), **variables)
    assert done.returncode == 0, done.stderr
    return [json.loads(line) for line in done.stdout.splitlines()]


def errors_of(spans: list[dict], operation: str) -> list[tuple[str, str]]:
    return [(span["error.type"], span["description"]) for span in spans if span["operation"] == operation]


def test_task_field_of_plain_data_reaches_no_span(javascript):
    spans = spans_of(javascript, USER_TEXT, EXPOSES_TASK="" if has_features_of("0.19.0") else "1")
    assert len(spans) == (6 * 3 if has_features_of("0.16.0") else 6)  # publish, process and step, or only the hook's
    assert [span for span in spans if "blood" in json.dumps(span)] == []


@with_spans
def test_spans_name_the_task_of_data_that_is_stored_as_a_call(javascript):
    spans = spans_of(javascript, CALLS)
    named = [span["operation"] for span in spans if span.get("messaging.simpul.task") == "book"]
    assert sorted(named) == ["process"] * 4 + ["publish"] * 4 + ["step"] * 4


def test_job_span_keeps_the_error_type_of_the_program(javascript):
    spans = spans_of(javascript, OWN_ERROR, TASK="throws")
    assert [error_type for error_type, _ in errors_of(spans, "process")] == ["card_declined"]


def test_job_span_keeps_the_error_type_and_description_of_the_program_after_bury(javascript):
    spans = spans_of(javascript, OWN_ERROR, TASK="buries")
    assert errors_of(spans, "process") == [("card_declined", "The bank has declined")]


@with_spans
def test_step_span_keeps_the_error_type_of_the_program(javascript):
    spans = spans_of(javascript, OWN_ERROR, TASK="has_step")
    assert errors_of(spans, "step") == [("card_declined", "RangeError: no money")]
    assert errors_of(spans, "process") == [("RangeError", "RangeError: no money")]
