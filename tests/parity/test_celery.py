"""The same Celery scenarios on Redis and on Simpul, each as broker and result backend, with real workers.

A test that expects different outcomes names its row in the reference's table of differences.
"""

import gc
import itertools
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta

import pytest
from celery import chord, group
from celery.exceptions import ChordError, TaskRevokedError
from celery.exceptions import TimeoutError as ResultTimeout
from kombu import Exchange, Queue
from kombu.exceptions import EncodeError
from simpul import Simpul

from tests.celery.workers import EXTENDS_EARLY, LONG_VISIBILITY, Project, url_of, wait_for_extensions
from tests.harness.support import DEFAULT_FLAVOUR, ROOT, redis_server, shared_cluster, wait_until

WITHIN_S = 60
LEAN = ("--without-mingle", "--without-gossip")
ONE_AT_A_TIME = ("-P", "threads", "-c", "1", "--prefetch-multiplier", "1", *LEAN)


class Broker:
    def __init__(self, name, new_url, folders):
        self.name, self._new_url, self._folders = name, new_url, folders
        self.projects = []

    def project(self, **settings):
        """One that shares no queues or results with others."""
        self.projects.append(Project(self._folders.mktemp("celery"), self._new_url(), **settings))
        return self.projects[-1]

    def another_app(self, project):
        """One that shares the queues and results of `project`, as in another process."""
        self.projects.append(Project(project.folder, project.app.conf.broker_url))
        return self.projects[-1].app

    def differs(self, row, *, redis, simpul):
        """The outcome to expect here. The reference must have a row that begins with `row`."""
        differences = (ROOT / "docs/reference/celery.md").read_text().partition("## What differs from Redis")[2]
        assert f"\n| {row}" in differences
        return redis if self.name == "redis" else simpul


@pytest.fixture(scope="module", params=["redis", "simpul"])
def broker(request, tmp_path_factory):
    folder, databases = tmp_path_factory.mktemp(request.param), itertools.count()
    with ExitStack() as stack:
        redis = stack.enter_context(redis_server(folder / "redis", DEFAULT_FLAVOUR, "--databases", "64"))
        if request.param == "redis":
            broker = Broker("redis", lambda: f"redis://127.0.0.1:{redis.port}/{next(databases)}", tmp_path_factory)
        else:
            nodes = stack.enter_context(shared_cluster(folder, redis.url, nodes=1))
            broker = Broker("simpul", lambda: url_of(nodes), tmp_path_factory)
            broker.node, broker.client = nodes[0], stack.enter_context(Simpul(nodes[0].url, timeout=WITHIN_S))
        yield broker
        for project in broker.projects:
            if broker.name == "redis":  # or results that are collected later try to unsubscribe from a dead server
                project.app.backend.result_consumer.stop()
                project.app.backend.result_consumer._pubsub = None
            project.app.close()
        gc.collect()


@pytest.fixture(autouse=True)
def _short_polls(monkeypatch):
    """A consumer in this process waits for its long polls when it closes."""
    monkeypatch.setattr("simpul.celery.fetcher._POLL_S", 0.1)


@pytest.fixture(scope="module")
def running(broker):
    """A project with a prefork worker."""
    project = broker.project()
    with project.worker("-c", "2", "-Q", "celery,other", *LEAN):
        yield project


# -- with a shared worker


def test_tasks_run_alone_and_in_chains_groups_and_chords(running):
    task, app = running.task, running.app
    adds = [task("add", number, number) for number in range(3)]
    assert task("add", 1, 2).apply_async(queue="other").get(WITHIN_S) == 3
    assert (task("add", 1, 2) | task("add", 4)).delay().get(WITHIN_S) == 7
    assert group([task("add", number, 0) for number in range(120)], app=app)().get(WITHIN_S) == list(range(120))
    assert chord(adds, app=app)(task("collect", "body")).get(WITHIN_S) == [0, 2, 4]
    assert task("third_time", "retried").delay().get(WITHIN_S) == 3
    assert running.runs()["body"] == 1


def test_a_failure_reaches_the_caller_of_a_chain_or_a_chord(running):
    task = running.task
    with pytest.raises(ZeroDivisionError):
        (task("divide", 1, 0) | task("add", 1)).delay().get(WITHIN_S)
    failing = chord([task("divide", 1, 0), task("add", 1, 1)], app=running.app)(task("collect", "no"))
    with pytest.raises(ChordError, match="ZeroDivisionError"):
        failing.get(WITHIN_S, follow_parents=False)
    assert "no" not in running.runs()


def test_an_expired_task_is_revoked_and_a_forgotten_result_is_pending(broker, running):
    expired = running.task("noted", "expired").apply_async(expires=datetime.now(UTC) - timedelta(seconds=1))
    with pytest.raises(TaskRevokedError):
        expired.get(WITHIN_S)
    expired.forget()
    assert running.app.AsyncResult(expired.id).state == "PENDING"
    # Celery's Redis backend can keep a copy of a revocation in the app that waited for it.
    app = broker.another_app(running) if broker.name == "redis" else running.app
    with pytest.raises(ResultTimeout):
        app.AsyncResult(expired.id).get(0.01)
    assert "expired" not in running.runs()


def test_a_task_whose_children_exceed_1_mib_succeeds(running):
    """Long ids make 12 children as large as 20,000 usual ones."""
    result = running.task("fan_out", 12, 100_000).delay()
    assert result.get(WITHIN_S) == "sent"
    assert [int(child.id.lstrip("0") or 0) for child in result.children] == list(range(12))


def test_a_chain_whose_first_message_exceeds_1_mib_succeeds(running):
    """Long options make a group of 12 as large as a usual one of 5,000."""
    header = [running.task("add", number).set(note="x" * 100_000) for number in range(12)]
    flow = running.task("add", 1, 2) | group(header, app=running.app) | running.task("collect", "chain")
    assert flow.delay().get(WITHIN_S) == list(range(3, 15))


def test_a_result_over_1_mib(broker, running):
    outcome = running.task("text", 2**20).delay().get(WITHIN_S, propagate=False)
    assert type(outcome) is broker.differs("size of a result", redis=str, simpul=EncodeError)


def test_an_unknown_task_fails(broker, running):
    assert type(running.task("unknown").delay().get(WITHIN_S, propagate=False)).__name__ == "NotRegistered"
    if broker.differs("a task that is rejected or unknown", redis=False, simpul=True):
        wait_until(lambda: broker.client.topic(running.prefix + "celery").status().dead == 1, "a dead letter")


@pytest.mark.slow
def test_a_task_with_a_far_eta_is_scheduled(broker, running):
    far, near = (running.task("noted", "eta").apply_async(countdown=seconds) for seconds in (3600, 0.2))
    near.get(WITHIN_S)
    (scheduled,) = running.app.control.inspect(timeout=WITHIN_S, limit=1).scheduled().values()
    shown = [entry["request"]["id"] for entry in scheduled]
    assert shown == broker.differs("a task with an ETA", redis=[far.id], simpul=[])


@pytest.mark.slow
def test_a_running_task_can_be_terminated(running, tmp_path):
    result = running.task("gated", "terminated", str(tmp_path / "gate")).delay()
    wait_until(lambda: running.runs()["terminated"], "the task to begin")
    result.revoke(terminate=True)
    with pytest.raises(TaskRevokedError):
        result.get(WITHIN_S)


@pytest.mark.slow
def test_a_worker_adds_a_queue_on_command(running):
    assert running.app.control.add_consumer("added", reply=True, limit=1, timeout=WITHIN_S)
    assert running.task("add", 1, 2).apply_async(queue="added").get(WITHIN_S) == 3


# -- with a consumer in this process


def consumed(project, queues, count):
    """The first arguments of the tasks, in the order in which a consumer with a prefetch count of 1 gets them."""
    order = []

    def on_message(body, message):
        order.append(body[0][0])
        message.ack()

    with project.app.connection() as connection:
        consumer = connection.Consumer([project.app.amqp.queues[name] for name in queues], callbacks=[on_message])
        consumer.qos(prefetch_count=1)
        with consumer:
            while len(order) < count:
                connection.drain_events(timeout=WITHIN_S)
    return order


@pytest.mark.parametrize(
    ("strategy", "order"), [("round_robin", "bacbacbac"), ("priority", "bbbaaaccc"), ("sorted", "aaabbbccc")]
)
def test_queue_order_strategy_is_honoured(broker, strategy, order):
    project = broker.project(broker_transport_options={"queue_order_strategy": strategy})
    for queue in "abc" * 3:
        project.task("noted", queue).apply_async(queue=queue)
    assert "".join(consumed(project, "bac", 9)) == order


def test_the_order_of_priorities(broker):
    project = broker.project()
    for priority in (4, 0, 3, 9):
        project.task("noted", priority).apply_async(priority=priority)
    assert consumed(project, ["celery"], 4) == broker.differs("priorities", redis=[0, 4, 3, 9], simpul=[9, 4, 3, 0])


def test_priorities_across_queues(broker):
    project = broker.project(broker_transport_options={"first_priority": 0})
    for queue, priority in (("a", 9), ("b", 0)):
        project.task("noted", queue).apply_async(queue=queue, priority=priority)
    assert consumed(project, "ab", 2) == broker.differs("priorities in several", redis=["b", "a"], simpul=["a", "b"])


def test_a_route_reaches_a_topic_exchange_that_the_sender_has_not_declared(broker):
    project = broker.project()
    with project.app.connection() as connection:
        for key in ("feed.import", "feed.#"):
            Queue(key, Exchange("news", "topic"), key)(connection).declare()
    project.app.conf.task_routes = {"add": {"exchange": "news", "exchange_type": "topic", "routing_key": "feed.import"}}
    project.task("add", 1, 2).delay()
    with project.app.connection() as connection:
        exact, wildcard = (connection.default_channel.queue_purge(key) for key in ("feed.import", "feed.#"))
    assert (exact, wildcard) == (1, broker.differs("a topic exchange that the sender", redis=0, simpul=1))


def test_purge_removes_waiting_and_delayed_tasks(broker):
    project = broker.project()
    for countdown in (None, 3600):
        project.task("add", 1, 2).apply_async(countdown=countdown)
    assert [project.app.control.purge() for _ in range(2)] == [2, 0]


# -- with workers of their own


@pytest.mark.slow
def test_a_mail_does_not_wait_behind_the_backlog_of_another_queue(broker, tmp_path):
    project, gate = broker.project(), tmp_path / "gate"
    bulk = [project.task("noted", f"bulk{number}") for number in range(20)]
    bulk[3] = project.task("gated", "bulk3", str(gate))
    results = [task.apply_async(queue="bulk") for task in bulk]
    with project.worker("-Q", "bulk,mail", "-c", "1", "--prefetch-multiplier", "1", *LEAN):
        wait_until(lambda: project.runs()["bulk3"], "the backlog to be in progress")
        results.append(project.task("noted", "mail").apply_async(queue="mail"))
        assert project.app.control.ping(timeout=WITHIN_S, limit=1)
        gate.touch()
        for result in results:
            result.get(WITHIN_S)
    assert list(project.runs())[3:6] == ["bulk3", "mail", "bulk4"]


@pytest.mark.slow
def test_a_task_with_an_eta_that_was_revoked_before_the_worker_started(broker):
    project = broker.project()
    project.task("noted", "revoked").apply_async(countdown=1).revoke()
    last = project.task("noted", "other").apply_async(countdown=1.1)
    with project.worker(*ONE_AT_A_TIME):
        last.get(WITHIN_S)
    assert project.runs()["revoked"] == broker.differs("a revoked task with an ETA", redis=1, simpul=0)


@pytest.mark.slow
def test_a_task_that_runs_longer_than_the_visibility_timeout(broker, tmp_path):
    project, gate = broker.project(**LONG_VISIBILITY), tmp_path / "gate"
    runs = broker.differs("a task or a countdown longer than", redis=2, simpul=1)
    with project.worker(*ONE_AT_A_TIME, **EXTENDS_EARLY):
        result = project.task("gated", "long", str(gate)).delay()
        wait_until(lambda: project.runs()["long"], "the task to begin")
        if broker.name == "redis":  # what each worker does every 100 s, if no other has done so in the last 5 minutes
            with project.app.connection() as connection:
                connection.default_channel.qos.visibility_timeout = 0  # as if it had passed
                connection.default_channel.qos.restore_visible(interval=1)
        else:
            wait_for_extensions(broker.node, project.prefix + "celery")
        gate.touch()
        result.get(WITHIN_S)
        project.task("noted", "after").delay().get(WITHIN_S)
    assert project.runs()["long"] == runs


@pytest.mark.slow
@pytest.mark.parametrize("pool", ["threads", pytest.param("gevent", marks=pytest.mark.release)])
def test_a_warm_shutdown_loses_and_repeats_no_task(broker, pool):
    project = broker.project()
    results = [project.task("noted", f"t{number}", 0.02).delay() for number in range(30)]
    with project.worker("-P", pool, "-c", "2", *LEAN) as worker:
        wait_until(project.runs, "the first task")
        worker.terminate()
        assert worker.wait(WITHIN_S) == 0
    with project.worker("-P", pool, "-c", "2", *LEAN, name="w2"):
        assert [result.get(WITHIN_S) for result in results] == [f"t{number}" for number in range(30)]
    assert set(project.runs().values()) == {1}
