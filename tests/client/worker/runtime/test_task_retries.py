"""A task's own `max_deliveries`, `backoff` and `backoff_max`."""

import io
from contextlib import contextmanager
from datetime import timedelta
from itertools import pairwise

import pytest
from simpul import Retry, current_job
from simpul.queue.message import consuming, deliveries

from tests.client.either_client import for_client
from tests.client.worker.drained import asp, movable_url, sp  # noqa: F401
from tests.harness.support import wait_until

# ruff: noqa: F811


def failing(attempts):
    def webhook():
        attempts.append(current_job().attempt)
        raise ConnectionError("down")

    return webhook


def fetch_and_crash(sp):
    """Fetches as the last worker does, and lets the delivery time out. Returns it."""
    worker = sp._workers[-1]
    request = consuming(worker.topic, "worker", 1, 0, 600, task_limits=worker.task_limits())
    (delivery,) = deliveries(sp._call(request).body)
    sp.advance(601)
    return delivery


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("limit", [1, 7])
def test_task_gets_its_own_number_of_attempts_and_others_get_the_topics(sp, asp, limit, is_async):
    own, others = [], []
    topic = sp.topic("shop", max_deliveries=3)
    topic.configure(max_deliveries=3)
    client = asp if is_async else sp
    client.task("shop", name="own", max_deliveries=limit)(for_client(client, failing(own)))
    client.task("shop", name="other")(for_client(client, failing(others)))
    for name in ("own", "other"):
        sp.enqueue("shop", name, id=name)
    sp.drain(retry=True)
    assert (own, others) == (list(range(1, limit + 1)), [1, 2, 3])
    letters = {letter.id: (letter.reason, letter.attempts, letter.max_deliveries) for letter in topic.peek("dead")}
    assert letters == {"own": ("max_deliveries", limit, limit), "other": ("max_deliveries", 3, None)}


@pytest.mark.parametrize(("of_topic", "of_task"), [(5, 1), (1, 3), (2, 4)])
def test_attempts_of_crashed_workers_count_against_the_limit_of_the_task(sp, of_topic, of_task):
    topic = sp.topic("shop", max_deliveries=of_topic)
    job = sp.task(topic, name="charge", max_deliveries=of_task)(lambda: None).enqueue()
    alone = [bool(fetch_and_crash(sp).handle_alone) for _ in range(of_task)]
    found = topic.find(job.id)
    assert (found.state, found.message.reason, found.message.attempts) == ("dead", "max_deliveries", of_task)
    assert alone == [attempt == of_task > 1 for attempt in range(1, of_task + 1)]


@pytest.mark.parametrize(
    ("of_topic", "of_task", "delays"),
    [
        ({}, {"backoff": 100}, [100, 200, 400]),
        ({"backoff": 1000}, {"backoff": 100, "backoff_max": timedelta(seconds=300)}, [100, 200, 300]),
        ({"backoff": 100}, {"backoff_max": 200}, [100, 200, 200]),
        ({"backoff": 1000, "backoff_max": 200}, {"backoff": 100}, [100, 200, 200]),
        ({}, {"backoff": 7200}, [7200, 7200, 7200]),
        ({"backoff": 1000}, {"backoff": 0}, [0, 0, 0]),
    ],
)
def test_backoff_of_a_task_replaces_only_the_settings_that_it_names(sp, of_topic, of_task, delays):
    times = []

    @sp.task(sp.topic("shop", **of_topic), max_deliveries=4, **of_task)
    def webhook():
        times.append(sp.now())
        raise ConnectionError("down")

    webhook.enqueue()
    sp.drain(pauses=True)
    assert [round((end - start).total_seconds(), -2) for start, end in pairwise(times)] == delays


def test_backoff_max_limits_the_default_delay(sp):
    attempts = []
    job = sp.task("shop", max_deliveries=12, backoff_max=1)(failing(attempts)).enqueue()
    began = sp.now()
    sp.drain(pauses=True)
    assert (len(attempts), job.status().state) == (12, "dead")
    assert sp.now() - began < timedelta(seconds=600)  # without the maximum, more than 1600 s


def test_sleeps_and_uncounted_retries_use_no_attempt_beyond_the_limit_of_the_topic(sp):
    attempts = []

    @sp.task(sp.topic("shop", max_deliveries=1), max_deliveries=3, keep=600)
    def webhook():
        job = current_job()
        attempts.append(job.attempt)
        if job.attempt < 3:
            raise ConnectionError("down")
        if len(attempts) == 3:
            raise Retry(0, count_attempt=False)
        job.sleep("pause", 10)

    job = webhook.enqueue()
    sp.drain(retry=True)
    sp.advance(11)
    sp.drain(retry=True)
    assert (attempts, job.status().state) == ([1, 2, 3, 3, 3], "done")


def test_failing_hook_uses_the_attempts_of_the_task(sp):
    @sp.around_job
    @contextmanager
    def hook(_):
        raise ConnectionError("no database")
        yield

    job = sp.task("shop", name="charge", max_deliveries=2)(lambda: None).enqueue()
    sp.drain(retry=True)
    assert sp.topic("shop").find(job.id).message.attempts == 2


def test_export_keeps_the_limit_and_redrive_clears_it(sp):
    source, target = sp.topic("shop"), sp.topic("copy")
    job = sp.task(source, max_deliveries=2)(failing([])).options(key="ada").enqueue()
    sp.drain(retry=True)
    source.export_to(file := io.BytesIO())
    target.import_from(io.BytesIO(file.getvalue()))
    letter = target.find(job.id).message
    assert (letter.max_deliveries, letter.error) == (2, "ConnectionError: down")
    target.redrive()
    assert target.find(job.id).message.max_deliveries is None


def test_limit_does_not_follow_a_job_to_its_dead_letter_topic(sp):
    sp.task(sp.topic("shop", dead_letter_topic="letters"), max_deliveries=2)(failing([])).enqueue()
    sp.drain(retry=True)
    (letter,) = wait_until(sp.topic("letters").peek, "the dead letter")
    assert (letter.attempts, letter.reason, letter.max_deliveries) == (2, "max_deliveries", None)


def test_retry_option_of_an_enqueue_is_referred_to_the_task(sp):
    with pytest.raises(TypeError, match=r"use task\(topic, max_deliveries=\.\.\.\)"):
        sp.task("shop")(failing([])).options(max_retries=3)


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("max_deliveries", 0),
        ("max_deliveries", 1001),
        ("max_deliveries", 2.5),
        ("backoff", -1),
        ("backoff", True),
        ("backoff_max", 10**9),
    ],
)
def test_invalid_retry_option_raises_at_the_definition(sp, name, value):
    with pytest.raises((TypeError, ValueError), match=name):
        sp.task("shop", **{name: value})
