"""A job that reads the stream of another job, which it may keep from starting."""

from contextlib import suppress
from queue import SimpleQueue

import pytest
from simpul import JobFailed, Reject, Simpul, current_job

from tests.harness.network.scripted_server import ScriptedServer, json_response, response
from tests.harness.support import DEADLINE_S, call, wait_until


@pytest.fixture(autouse=True)
def short_polls(monkeypatch):
    monkeypatch.setattr("simpul.worker.result_wait._UNSTARTED_S", 0.01)


def test_cleanup_reads_the_stream_of_a_job_with_the_key_of_its_jobs_parent(sp, name):
    orders, payments = name(), name()
    values = SimpleQueue()
    note = sp.task(orders, name="note", keep=600)(lambda: current_job().emit("noted"))

    @sp.task(payments)
    def refund():
        values.put([item.value for item in blocked.stream() if item.kind == "value"])

    @sp.task(payments)
    def pay():
        current_job().on_failure("refund", refund.call())
        raise Reject("declined")

    @sp.task(orders)
    def order():
        with suppress(JobFailed):
            current_job().child("pay", pay.call())

    order.options(key="customer").enqueue()
    blocked = note.options(key="customer").enqueue()
    with sp.running_workers():
        try:
            assert values.get(timeout=DEADLINE_S) == ["noted"]
        finally:
            blocked.cancel()


@pytest.mark.parametrize(("concurrency", "key"), [(1, None), (2, "customer-7")])
def test_job_that_blocks_the_job_whose_stream_it_reads_warns(sp, name, caplog, concurrency, key):
    topic = sp.topic(name(), keep=600, max_deliveries=1)
    inner = sp.task(topic, name="inner", concurrency=concurrency)(lambda: 1).options(key=key, id="inner")
    sp.task(topic, name="outer")(lambda: list(inner.enqueue().stream())).options(key=key).enqueue()
    reason = f"both have the ordering key {key!r}" if key else "all slots of the worker wait"
    with sp.running_workers():
        try:
            wait_until(lambda: reason in caplog.text, "the warning")
        finally:
            topic.cancel("inner")


def forward(node, request):
    reply = call(node.url + request.path, request.method, request.body or None)
    return response(reply.body, status=f"{reply.status} Forwarded")


def test_reader_probes_a_silent_job_once_per_poll_without_step_results(sp, nodes, name):
    silent = sp.enqueue(name(), "talk", keep=600)

    def posts():
        return [request for request in proxy.requests if request.method == "POST"]

    with (
        ScriptedServer(lambda request: forward(nodes[0], request)) as proxy,
        Simpul(proxy.url, timeout=DEADLINE_S) as reader,
    ):
        sp.task(name(), name="relay")(lambda: list(reader.job(silent.topic, silent.id).stream())).enqueue()
        with sp.running_workers():
            try:
                wait_until(lambda: len(posts()) >= 4, "two polls")
            finally:
                silent.cancel()
    sent = [(request.path, request.fields.get("step_results")) for request in posts()[:4]]
    assert sent == [("/queue/read-stream", None), ("/queue/find", False)] * 2


def test_failed_lookup_of_the_ordering_key_does_not_end_the_reading(sp, nodes, name):
    topic = sp.topic(name(), keep=600, max_deliveries=1)
    paths = []

    def respond(request):
        if request.method == "POST":
            paths.append(request.path)
        if paths[-2:] == ["/queue/find"] * 2:  # the lookup follows the probe
            return json_response({"code": "internal", "detail": "Failed.", "retry": "no"}, status=500)
        if request.path == "/queue/read-stream":
            item = {"id": "40-1.1", "kind": "value", "step": None, "value": "a"}
            return json_response({"items": [item] if "/queue/find" in paths else [], "end": None})
        return forward(nodes[0], request)

    with ScriptedServer(respond) as proxy, Simpul(proxy.url, timeout=DEADLINE_S) as reader:
        relay = sp.task(topic, name="relay")(lambda: next(reader.job(topic.name, "talk").stream(after="1-1.1")).value)
        job = relay.options(key="customer").enqueue()
        sp.task(topic, name="talk")(lambda: None).options(key="customer", id="talk").enqueue()
        with sp.running_workers():
            assert job.result(DEADLINE_S) == "a"
    assert paths.count("/queue/find") == 2
