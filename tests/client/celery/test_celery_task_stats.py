"""The statistics of Celery's tasks."""

import threading
from unittest.mock import Mock

import pytest
from celery import chord
from kombu import Connection
from kombu.common import Broadcast
from simpul.celery import task_stats
from simpul.celery.address import address_of

from tests.celery.workers import Project, url_of
from tests.harness.clients.task_stats import table
from tests.harness.support import DEADLINE_S, wait_until


@pytest.mark.slow
@pytest.mark.parametrize("pool", ["prefork", "gevent"])
def test_celery_worker_reports_results_retries_and_time_limits(nodes, tmp_path, pool):
    project = Project(tmp_path, url_of(nodes))
    calls = ("divide", 1, 1), ("divide", 1, 0), ("third_time", "flaky")
    with project.worker("-P", pool, "-c", "1", "--without-mingle"):
        results = [project.task("noted", "slow", 3600).apply_async(time_limit=0.2)]
        for result in results + [project.task(*call).delay() for call in calls]:
            result.get(DEADLINE_S, propagate=False)
        expected = {"divide": (1, 1, 0), "third_time": (1, 2, 0), "noted": (0, 1, 0)}
        wait_until(lambda: table(nodes[0], project.prefix + "celery") == expected, "the report")


@pytest.mark.slow
def test_retries_of_chord_unlock_are_no_failures(nodes, tmp_path):
    project = Project(tmp_path, url_of(nodes), result_backend=f"file://{tmp_path}")
    header = [project.task("divide", 1, 1).set(queue="no worker")]
    with project.worker("-c", "1", "--without-mingle"):
        chord(header, project.task("divide", 1), app=project.app).apply_async(countdown=0, interval=0.1)
        wait_until(lambda: table(nodes[0], project.prefix + "celery"), "the report")
        assert table(nodes[0], project.prefix + "celery") == {"celery.chord_unlock": (0, 0, 0)}


def test_broadcast_tasks_count_in_the_topic_of_their_exchange(nodes):
    queue, received = Broadcast("all"), []
    with Connection(url_of(nodes)) as connection, connection.Consumer([queue], on_message=received.append):
        connection.Producer().publish("call", exchange=queue.exchange)
        connection.drain_events(timeout=DEADLINE_S)
    address, topic = received[0].simpul_source
    assert topic == address.prefix + "exchange:all"


def test_last_report_has_the_usual_timeout_and_does_not_hold_up_the_shutdown(monkeypatch):
    may_respond, client = threading.Event(), Mock()
    client._call.side_effect = lambda *_, **__: may_respond.wait(DEADLINE_S)
    monkeypatch.setattr(task_stats, "client_at", lambda _: client)
    monkeypatch.setattr(task_stats, "REPORT_EVERY_S", 3600)
    monkeypatch.setattr(task_stats, "_LAST_REPORT_S", 0)
    reporter = task_stats._Reporter(address_of("simpul://"))
    reporter.add("topic", "ship", "done", 1.0)
    reporter.close()
    assert reporter._thread.is_alive()
    may_respond.set()
    reporter._thread.join(DEADLINE_S)
    (request,), options = client._call.call_args
    assert (b'"ship"' in request.body, options) == (True, {})
