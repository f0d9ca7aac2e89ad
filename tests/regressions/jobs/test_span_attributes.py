"""Programs whose spans must not get the texts of users, nor lose what the program has set on them."""

import json

from tests.client.worker.program.shop import log_at_exit
from tests.regressions.features import has_features_of

TRACED = """
import json
from opentelemetry import trace
from opentelemetry.sdk.trace import SpanProcessor, TracerProvider

class Notes(SpanProcessor):
    def on_end(self, span):
        note(json.dumps({"name": span.name.split()[0], "description": span.status.description, **span.attributes}))

provider = TracerProvider()
provider.add_span_processor(Notes())
trace.set_tracer_provider(provider)
sp = Simpul(timeout=60)
topic = sp.topic(TOPIC, max_deliveries=1)
"""

PLAIN_MESSAGES = """
@topic.worker()
def handle(message):
    current_job().step("save", str)
    note(json.dumps({"name": "job", "task": current_job().task}))

topic.publish({"task": "Book a blood test", "user": 7})
topic.publish_many([{"task": "Book an X-ray", "args": [], "kwargs": {}, "user": 7}])
topic.publish({"task": "tidy"})
topic.publish({"task": "greet", "args": None, "kwargs": {"name": "Ada"}})
sp.run_workers(burst=True)
"""

OWN_ERROR_TYPES = """
def describe(error_type):
    trace.get_current_span().set_attribute("error.type", error_type)

def charge():
    describe("card_declined")
    raise Reject("no funds")

@topic.worker()
def handle(message):
    describe(f"own_{message.data}")
    if message.data == "step":
        current_job().step("charge", charge)
    if message.data == "raise":
        raise ValueError
    trace.get_current_span().set_status(trace.StatusCode.ERROR, "own description")
    getattr(message, message.data)()

topic.publish_many(["raise", "step", "nack", "bury"])
sp.run_workers(burst=True)
"""


def records_of(shop, program):
    log_at_exit(shop.python(TRACED + program, "shop.py"))
    return [json.loads(line) for line in shop.ledger()]


def test_field_task_of_a_plain_message_reaches_no_span(shop):
    records = records_of(shop, PLAIN_MESSAGES)
    tasks = [record["task"] for record in records if record["name"] == "job"]
    of_plain_messages = [None, None] if has_features_of("0.19.0") else ["Book a blood test", "Book an X-ray"]
    assert tasks == [*of_plain_messages, "tidy", "greet"]
    spans = [record for record in records if record["name"] != "job"]
    assert "Book" not in json.dumps(spans)
    if has_features_of("0.16.0"):
        named = {(span["name"], span["messaging.simpul.task"]) for span in spans if "messaging.simpul.task" in span}
        assert named == {(name, task) for name in ("publish", "process", "step") for task in ("tidy", "greet")}


def test_failed_job_keeps_the_error_type_and_status_that_the_program_has_set(shop):
    spans = [span for span in records_of(shop, OWN_ERROR_TYPES) if "error.type" in span]
    # Without a span of its own, the step describes that of the job.
    of_step = ["card_declined", "own_step"] if has_features_of("0.16.0") else ["card_declined"]
    assert [span["error.type"] for span in spans] == ["own_raise", *of_step, "own_nack", "own_bury"]
    assert [span["description"] for span in spans[-2:]] == ["own description"] * 2
