"""Which jobs and background requests have a trace of their own, under `opentelemetry-instrument`. Its instrumentation
of click puts a span around each command, and that of threading passes the current span to new threads.
"""

import json
import sys
from pathlib import Path
from typing import Any

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import START_MOST_S, wait_until

pytestmark = pytest.mark.slow

LAUNCHER = str(Path(sys.executable).with_name("opentelemetry-instrument"))
NO_EXPORTERS = {f"OTEL_{signal}_EXPORTER": "none" for signal in ("TRACES", "METRICS", "LOGS")}

TRACED = """
import json, sys, threading
import click
from opentelemetry import baggage, context, trace
from opentelemetry.sdk.trace import SpanProcessor
from simpul import run_worker

class Notes(SpanProcessor):
    def on_end(self, span):
        note(json.dumps({"name": span.name, "trace": span.context.trace_id, "is_root": span.parent is None}))

trace.get_tracer_provider().add_span_processor(Notes())  # the launcher has set up the SDK
"""

TASKS = """
sp, asp = Simpul(timeout=60), AsyncSimpul(timeout=60)
worked = threading.Semaphore(0)

def work(how):
    if how == "dies":
        os._exit(1)
    note(json.dumps({"name": "job", "baggage": dict(baggage.get_all())}))
    worked.release()

async def awork(how):
    work(how)

if os.environ.get("ASYNC"):
    asp.task(TOPIC, name="work")(awork)
else:
    sp.task(sp.topic(TOPIC, max_deliveries=1), name="work")(work)

def wait_for_jobs():
    worked.acquire()
    worked.acquire()

def in_block():
    with sp.running_workers():
        wait_for_jobs()

async def in_async_block():
    async with asp.running_workers():
        await asyncio.to_thread(wait_for_jobs)
"""

COMMAND = """
@click.command()
def main():
    context.attach(baggage.set_baggage("region", "eu"))
    {call}
    trace.get_tracer("shop").start_span("afterwards").end()

if __name__ == "__main__":
    sys.modules["shop"] = sys.modules["__main__"]
    main(prog_name="caller")
"""

QUEUE_WORK = """
from simpul.cli import main

with trace.get_tracer("shop").start_as_current_span("caller"):  # click's instrumentation skips this command's class
    main()
"""

MANAGE = """
import importlib
import django.conf, django.core.management

django.conf.settings.configure(
    INSTALLED_APPS=["simpul.django"],
    TASKS={"default": {"BACKEND": "simpul.django.tasks.SimpulBackend", "QUEUES": [TOPIC]}},
)
django.setup()
tasks = importlib.import_module("django.tasks" if django.VERSION >= (6,) else "django_tasks")

@tasks.task(queue_name=TOPIC)
def work():
    pass

if __name__ == "__main__":
    sys.modules["shop"] = sys.modules["__main__"]
    if "SIMPUL_WORKER_CHILD" not in os.environ:
        work.enqueue()
        work.enqueue()
    with trace.get_tracer("shop").start_as_current_span("caller"):
        if sys.argv[1] == "call_command":
            django.core.management.call_command("simpul_worker", burst=True)
        else:
            django.core.management.execute_from_command_line()
"""

SPAN_FROM_IMPORT = """
context.attach(trace.set_span_in_context(trace.get_tracer("shop").start_span("import")))
"""

LOCKS = """
renewed = threading.Event()

class Renewals(SpanProcessor):
    def on_end(self, span):
        if span.name == "POST /lock/renew":
            note(json.dumps({"name": "renewal", "is_root": span.parent is None, "baggage": dict(baggage.get_all())}))
            renewed.set()

trace.get_tracer_provider().add_span_processor(Renewals())
sp = Simpul(timeout=60)
context.attach(baggage.set_baggage("tenant", "first"))
with trace.get_tracer("shop").start_as_current_span("caller"), sp.lock(TOPIC, ttl=6):
    renewed.wait()
"""

CELERY = """
import kombu, simpul.celery

with trace.get_tracer("shop").start_as_current_span("caller"):
    with kombu.Connection(os.environ["SIMPUL_URL"].replace("http", "simpul", 1)) as connection:
        queue = connection.SimpleQueue(TOPIC)
        queue.put("hello")
        queue.get(timeout=60).ack()
        queue.close()
"""


def launch(shop: Shop, program: str, *arguments: str, **variables: str) -> Any:
    return shop.python(TRACED + program, LAUNCHER, sys.executable, *arguments, **NO_EXPORTERS, **variables)


def records(shop: Shop, name: str) -> list[dict[str, Any]]:
    return [record for record in map(json.loads, shop.ledger()) if record["name"].split()[0] == name]


def names_in_trace_of(shop: Shop, caller: str) -> set[str]:
    traces = {span["trace"] for span in records(shop, caller)}
    assert traces, f"there is no span {caller}"
    return {record["name"] for record in map(json.loads, shop.ledger()) if record.get("trace") in traces}


def roots(shop: Shop) -> list[bool]:
    return [span["is_root"] for span in records(shop, "process")]


@pytest.mark.first_cases(2)
@pytest.mark.parametrize("options", ["--burst", "--burst --processes 1", "--burst --stop-after 600"])
def test_jobs_of_simpul_worker_leave_the_span_of_the_command(shop: Shop, options: str) -> None:
    shop.enqueue("work", "returns")
    shop.enqueue("work", "dies" if "--processes" in options else "returns")
    log_at_exit(launch(shop, TASKS, "-m", "simpul", "worker", "shop", *options.split()))
    assert roots(shop) == [True, True]
    assert names_in_trace_of(shop, "worker") == {"worker"}


@pytest.mark.release
def test_jobs_of_simpul_worker_leave_a_span_that_the_module_has_attached(shop: Shop) -> None:
    shop.enqueue("work", "returns")
    log_at_exit(launch(shop, TASKS + SPAN_FROM_IMPORT, "-m", "simpul", "worker", "shop", "--burst"))
    assert roots(shop) == [True]


def test_jobs_of_queue_work_leave_the_span_of_the_command(shop: Shop) -> None:
    shop.topic.publish_many([1, 2])
    log_at_exit(launch(shop, QUEUE_WORK, "shop.py", "queue", "work", shop.topic.name, "--burst", "--", "cat"))
    assert roots(shop) == [True, True]


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("command", ["simpul_worker --burst", "simpul_worker --burst --processes 1", "call_command"])
def test_jobs_of_the_django_command_leave_the_span_around_it(shop: Shop, command: str) -> None:
    log_at_exit(launch(shop, MANAGE, "shop.py", *command.split()))
    assert roots(shop) == [True, True]
    assert names_in_trace_of(shop, "caller") == {"caller"}


@pytest.mark.first_cases(2)
@pytest.mark.parametrize(
    "call", ["in_block()", "sp.run_workers()", "asyncio.run(in_async_block())", "run_worker('shop')"]
)
def test_workers_that_run_until_stopped_leave_the_current_span_and_keep_its_baggage(shop: Shop, call: str) -> None:
    shop.enqueue("work", "returns")
    shop.enqueue("work", "returns")
    program = launch(shop, TASKS + COMMAND.format(call=call), "shop.py", ASYNC="yes" if "async" in call else "")
    if "block" not in call:
        wait_until(lambda: len(roots(shop)) == 2, "both jobs", START_MOST_S)
        program.terminate()
    log_at_exit(program)
    assert roots(shop) == [True, True]
    assert names_in_trace_of(shop, "caller") == {"caller", "afterwards"}
    assert [job["baggage"] for job in records(shop, "job")] == [{"region": "eu"}] * 2


@pytest.mark.first_cases(2)
@pytest.mark.parametrize(
    "call", ["sp.run_workers(burst=True)", "sp.run_workers(stop_after=600)", "run_worker('shop', burst=True)"]
)
def test_call_that_ends_by_itself_keeps_the_span_of_its_caller(shop: Shop, call: str) -> None:
    shop.enqueue("work", "returns")
    program = launch(shop, TASKS + COMMAND.format(call=call), "shop.py")
    if "stop_after" in call:
        wait_until(lambda: roots(shop), "the job", START_MOST_S)
        program.terminate()
    log_at_exit(program)
    assert f"process {shop.topic.name}" in names_in_trace_of(shop, "caller")


def test_job_in_a_child_process_leaves_the_span_of_a_burst_even_if_the_child_dies(shop: Shop) -> None:
    shop.enqueue("work", "returns")
    shop.enqueue("work", "dies")
    call = "run_worker('shop', processes=1, rerun=True, burst=True)"
    log_at_exit(launch(shop, TASKS + COMMAND.format(call=call), "shop.py"))
    assert roots(shop) == [True, True]


def test_renewal_has_neither_the_span_nor_the_baggage_of_the_caller_that_started_its_thread(shop: Shop) -> None:
    """The same threads renew the locks of later requests."""
    log_at_exit(launch(shop, LOCKS, "shop.py"))
    assert records(shop, "renewal")[0] == {"name": "renewal", "is_root": True, "baggage": {}}


def test_background_requests_of_the_celery_transport_leave_the_span_around_the_consumer(shop: Shop) -> None:
    log_at_exit(launch(shop, CELERY, "shop.py"))
    background = {"POST /queue/consume", "POST /queue/ack"}
    assert background <= {span["name"] for span in records(shop, "POST")}
    assert not background & names_in_trace_of(shop, "caller")
