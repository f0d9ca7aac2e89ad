"""`Retry(pause_key=True)` in running workers, and the waits of `drain(pauses=True)` for rates and paused keys."""

import asyncio
import math

import pytest
from simpul import Retry, current_job
from simpul.common import clock

from tests.client.worker import drained
from tests.client.worker.running import until, workers_of

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@pytest.mark.parametrize("is_async", [False, True])
async def test_worker_starts_no_prefetched_job_of_a_key_that_it_has_paused(sp, asp, is_async, monkeypatch):
    monkeypatch.setattr("simpul.worker.pipeline.dispatcher.Dispatcher._fetch_count", lambda self: 40 - self.dispatched)
    monkeypatch.setattr("simpul.worker.pipeline.dispatcher.Dispatcher._room", lambda self: 40)
    topic, calls = sp.topic("hooks", key_concurrency=30), []

    def send(message):
        calls.append(message.data)
        if calls == [0]:
            raise Retry(600, pause_key=True)

    async def send_async(message):
        send(message)

    client = asp if is_async else sp
    client.topic("hooks").worker(concurrency=1)(send_async if is_async else send)
    topic.publish_many(list(range(30)), key="acme")
    topic.publish("other", key="globex")
    async with workers_of(client):
        await until(lambda: "other" in calls and topic.status().delayed == 30, "the key's jobs to be held back")
        assert calls == [0, "other"]
        topic.configure_key("acme", paused_for=None)
        await until(lambda: len(calls) == 32, "the key's jobs")
    assert calls[2:] == list(range(30))


def raise_in_step(error):
    def fail():
        raise error

    current_job().retrying(attempts=3).step("send", fail)


def raise_in_group(error):
    raise ExceptionGroup("sending", [Retry(1), error])


@pytest.mark.parametrize("raise_error", [raise_in_step, raise_in_group])
def test_retry_pauses_the_key_from_a_retried_step_and_from_a_task_group(sp, raise_error):
    @sp.task("hooks")
    def send():
        raise_error(Retry(600, pause_key=True))

    send.options(key="acme").enqueue()
    sp.drain()
    assert 500 < sp.topic("hooks").key_limits()["acme"]["paused_for"] <= 600


def test_retry_refuses_a_text_for_pause_key():
    with pytest.raises(TypeError, match="pause_key"):
        Retry(1, pause_key="false")


@pytest.mark.parametrize("per", [60, 86_400])
@pytest.mark.parametrize("limit", ["rate", "key_rate", "own_key_rate"])
def test_drain_with_pauses_advances_to_the_end_of_each_wait_for_a_rate(sp, limit, per):
    topic, windows = sp.topic("hooks", per=per, retention=None, **({} if limit == "own_key_rate" else {limit: 5})), []
    if limit == "own_key_rate":
        topic.configure_key("acme", key_rate=5)
    topic.worker()(lambda _: windows.append(round(clock.moved_s / per)))
    topic.publish_many(list(range(20)), key="acme")
    assert sp.drain() == 5
    sp.advance(per * 0.75)
    assert sp.drain(pauses=True) == 15
    assert windows == [0] * 5 + [1] * 5 + [2] * 5 + [3] * 5


def test_adrain_with_pauses_waits_for_a_rate(sp, asp):
    @asp.topic("hooks", rate=2, per=60).worker()
    async def send(_):
        pass

    sp.topic("hooks").publish_many(list(range(5)))
    assert asyncio.run(sp.adrain(pauses=True)) == 5


@pytest.mark.parametrize("count_attempt", [True, False])
def test_drain_with_pauses_advances_to_the_end_of_a_pause_that_holds_jobs(sp, count_attempt):
    topic, calls = sp.topic("hooks"), []

    @topic.worker()
    def send(message):
        calls.append((message.data, round(clock.moved_s / 3600)))
        if len(calls) == 1:
            raise Retry(3600, pause_key=True, count_attempt=count_attempt)

    topic.publish_many([1, 2], key="acme")
    for key, paused_for in {"globex": 7200, "open": math.inf}.items():
        topic.configure_key(key, paused_for=paused_for)
        topic.publish(key, key=key)
    topic.configure_key("idle", paused_for=86_400)
    sp.drain(pauses=True)
    assert calls == [(1, 0), (1, 1), (2, 1), ("globex", 2)]
    assert round(clock.moved_s / 3600) == 2


def test_drain_with_pauses_gives_up_on_a_key_that_is_paused_again_and_again(sp, caplog, monkeypatch):
    monkeypatch.setattr("simpul.testing.flow_waits.WAITS_WITHOUT_PROGRESS_MAX", 3)
    topic = sp.topic("hooks")

    @topic.worker()
    def send(_):
        raise Retry(20, pause_key=True, count_attempt=False)

    topic.publish(1, key="acme")
    assert sp.drain(pauses=True) == 4
    assert "drain() returns although jobs of hooks still wait" in caplog.text


def test_drain_with_pauses_does_not_wait_for_the_rate_of_a_paused_topic(sp):
    topic = sp.topic("hooks", rate=1, per=60)
    topic.worker()(lambda _: None)
    topic.publish_many([1, 2])
    topic.pause()
    assert (sp.drain(pauses=True), clock.moved_s) == (0, 0)
