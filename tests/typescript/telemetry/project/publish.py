"""Publishes the cases in its argument, each with its baggage, as publish.mjs does."""

import json
import sys

import traced  # noqa: F401
from kinds import TOPIC, sp
from opentelemetry import baggage, context, trace
from simpul import TaskCall


@sp.task(TOPIC)
def report():
    pass


for case in json.loads(sys.argv[1]):
    token = context.attach(baggage.set_baggage("tenant", case["tenant"]))
    with trace.get_tracer("shop").start_as_current_span(case["id"]):
        call = report.options(id=case["id"], headers=case["headers"])
        if "batch" in case:
            sp.batch([TaskCall("member")], then=call.call(), id=case["batch"])
        else:
            call.enqueue()
    context.detach(token)
