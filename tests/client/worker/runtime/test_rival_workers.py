"""Workers of two clients do not start together if each would run the other's messages with its own function."""

import pytest
from simpul import Simpul
from simpul.worker.checks.rival_workers import refuse_rival_workers


def send_mail(to): ...


def send_sms(to): ...


def task(function, name="send", topic="jobs"):
    return lambda sp: sp.task(topic, name=name)(function)


def worker(function, subscription=None):
    return lambda sp: sp.topic("jobs", subscription=subscription).worker()(function)


def workers_of(*declarations, urls=("localhost:1", "localhost:1")):
    workers = []
    for url, declare in zip(urls, declarations, strict=True):
        declare(sp := Simpul(url))
        workers += sp._workers
        sp._workers.clear()  # other tests run the workers of all clients
    return workers


@pytest.mark.parametrize(
    "other",
    [task(send_sms), worker(send_sms), lambda sp: sp.fallback_task("jobs")(send_sms)],
    ids=["task", "worker", "fallback"],
)
def test_other_function_for_the_same_jobs_is_refused_with_both_sources(other):
    with pytest.raises(ValueError, match=r"task send in jobs: \S+test_rival_workers.py:\d+ and \S+workers.py:\d+"):
        refuse_rival_workers(workers_of(task(send_mail), other))


def test_two_plain_workers_of_a_topic_are_refused():
    with pytest.raises(ValueError, match="different functions for the messages in jobs"):
        refuse_rival_workers(workers_of(worker(send_mail), worker(send_sms)))


@pytest.mark.parametrize(
    "other",
    [task(send_mail), task(send_sms, name="sms"), task(send_sms, topic="sms"), worker(send_sms, "audit")],
    ids=["same function", "other name", "other topic", "subscription"],
)
def test_workers_that_run_no_wrong_function_may_start(other):
    refuse_rival_workers(workers_of(task(send_mail), other))


def test_workers_of_two_clusters_may_start():
    refuse_rival_workers(workers_of(task(send_mail), task(send_sms), urls=("localhost:1", "localhost:2")))
