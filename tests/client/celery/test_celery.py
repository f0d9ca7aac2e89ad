"""Celery with simpul:// as broker and result backend. Faults and Celery's own tests: `make celery-test`."""

import logging
import os
import pickle
import signal
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from functools import partial
from types import SimpleNamespace
from uuid import uuid4

import pytest
from celery import Celery
from celery.app.task import Context
from celery.exceptions import ImproperlyConfigured
from celery.exceptions import TimeoutError as ResultTimeout
from celery.worker import state
from kombu import Connection, Exchange, Queue
from kombu.exceptions import EncodeError, OperationalError
from simpul import NoAnswer, Simpul
from simpul.blocking.connections import Connections
from simpul.celery.address import Address, address_of
from simpul.celery.revocations import KEPT_S

from tests.celery.workers import EXTENDS_EARLY, LONG_VISIBILITY, Project, url_of, wait_for_extensions
from tests.harness.support import free_port, wait_until

WITHIN_S = 60
KEY = "simpul_secret"


@pytest.fixture(autouse=True)
def _short_polls(monkeypatch):
    """A consumer in this process waits for its long polls when it closes."""
    monkeypatch.setattr("simpul.celery.fetcher._POLL_S", 0.1)


@pytest.fixture(scope="module")
def running(nodes, tmp_path_factory):
    """A project with a prefork worker."""
    project = Project(tmp_path_factory.mktemp("celery"), url_of(nodes))
    with project.worker("-c", "2", "-E"):
        yield project


@pytest.fixture
def project(nodes, tmp_path):
    """One without a worker."""
    return Project(tmp_path, url_of(nodes))


@pytest.mark.slow
def test_all_readers_get_a_result_and_the_states_before_it(running, tmp_path):
    sent, states = running.task("gated", "read", str(tmp_path / "gate")).delay(), []
    with pytest.raises(ResultTimeout):
        sent.get(0.01)
    with ThreadPoolExecutor(4) as pool:
        readers = [
            pool.submit(lambda: running.app.AsyncResult(sent.id).get(WITHIN_S, on_message=states.append))
            for _ in range(4)
        ]
        wait_until(lambda: len(states) == 4, "all to see the state")
        (tmp_path / "gate").touch()
        assert [reader.result() for reader in readers] == ["read"] * 4
    assert [meta["status"] for meta in states] == ["WAITING"] * 4 + ["SUCCESS"] * 4


def test_a_worker_receives_commands_and_a_monitor_its_events(running):
    app, events, listens = running.app, [], threading.Event()

    def monitor():
        with app.connection() as connection:
            receiver = app.events.Receiver(connection, {"*": events.append}, routing_key="task.#")
            receiver.on_consume_ready = lambda *_, **__: listens.set()
            for _ in receiver.itercapture(timeout=WITHIN_S):
                if any(event["type"] == "task-revoked" for event in events):
                    return

    with ThreadPoolExecutor(1) as pool:
        monitoring = pool.submit(monitor)
        assert listens.wait(WITHIN_S)
        assert app.control.revoke("unwanted", reply=True, limit=1, timeout=WITHIN_S)
        running.task("noted", "unwanted").apply_async(task_id="unwanted")
        monitoring.result()
    assert app.AsyncResult("unwanted").state == "REVOKED"
    assert "unwanted" not in running.runs()
    assert "mingle: all alone" in (running.folder / "w1.log").read_text()


@pytest.mark.parametrize(("first", "order"), [(9, [9, 5, 0]), (0, [0, 5, 9])])
def test_priorities_count_from_either_end(nodes, first, order):
    with Connection(url_of(nodes), transport_options={"first_priority": first}) as connection:
        queue = connection.SimpleQueue("q")
        for priority in (5, 0, 9):
            queue.put(priority, priority=priority)
        assert [queue.get_nowait().payload for _ in order] == order


@pytest.mark.parametrize(
    "options",
    [
        {"priority_steps": [0, 9], "first_priority": 0},
        {"priority_steps": [0, 9], "first_priority": 9},
        {"priority_steps": [0]},
    ],
)
def test_priority_steps_of_redis_are_accepted_if_the_order_is_clear(nodes, options):
    with Connection(url_of(nodes), transport_options=options) as connection:
        connection.channel()


def test_a_task_that_is_not_due_stays_with_the_cluster(project, sp):
    project.task("add", 1, 2).apply_async(countdown=3600)
    assert sp.topic(project.prefix + "celery").status()[:2] == (0, 1)
    assert project.app.control.purge() == 1


@pytest.mark.slow
def test_a_thread_worker_extends_its_task_and_requeues_the_others_when_it_stops(nodes, tmp_path, sp):
    project = Project(tmp_path, url_of(nodes), **LONG_VISIBILITY)
    topic, gate = sp.topic(project.prefix + "celery"), tmp_path / "gate"
    topic.publish("not of Celery")
    first = project.task("gated", "first", str(gate)).delay()
    with project.worker("-P", "threads", "-c", "1", "--without-mingle", **EXTENDS_EARLY) as worker:
        wait_until(lambda: project.runs()["first"], "the task to begin")
        project.task("noted", "later").apply_async(countdown=9)
        wait_until(lambda: topic.status().inflight == 2, "the worker to take the next task")
        wait_for_extensions(nodes[0], topic.name)
        gate.touch()
        assert first.get(WITHIN_S) == "first"
        worker.send_signal(signal.SIGTERM)
        assert worker.wait(WITHIN_S) == 0
    status = topic.status()
    assert (status.ready + project.runs()["later"], status.inflight, status.dead) == (1, 0, 1)
    assert sp.topic(project.prefix + "exchange:celery.pidbox").status().subscriptions == ()


def test_a_message_that_may_have_ended_its_workers_comes_alone(nodes, sp):
    url = url_of(nodes)
    topic = sp.topic(address_of(url).prefix + "q", max_deliveries=2)
    with Connection(url) as connection:
        queue = connection.SimpleQueue("q")
        queue.put("suspect")
        topic.consume(visibility=0.05)
        queue.put("innocent")
        wait_until(lambda: topic.status().ready == 2, "the delivery to lapse")
        suspect = queue.get(timeout=WITHIN_S)
        with pytest.raises(queue.Empty):
            queue.get(timeout=0.2)
        suspect.ack()
        assert (suspect.payload, queue.get(timeout=WITHIN_S).payload) == ("suspect", "innocent")


def test_results_that_are_read_in_order_share_requests(project, monkeypatch):
    backend, asked = project.app.backend, []
    sent = [project.task("add", number, 0).delay() for number in range(40)]
    for number, result in enumerate(sent):
        backend.store_result(result.id, number, "SUCCESS")
    changes = backend._client.changes
    monkeypatch.setattr("simpul.celery.read_ahead._FRESH_S", WITHIN_S)
    monkeypatch.setattr(backend._client, "changes", lambda keys, **more: asked.append(keys) or changes(keys, **more))
    assert [result.get(0) for result in sent[:-1]] == list(range(39))
    assert [len(keys) for keys in asked] == [1, 2, 4, 8, 16, 9]
    sent[-1].forget()
    with pytest.raises(ResultTimeout):
        sent[-1].get(0)


def test_a_part_of_a_chord_that_returns_twice_counts_once(project, sp):
    backend, body, topic = project.app.backend, project.task("collect", "body"), sp.topic(project.prefix + "celery")
    backend.set_chord_size("g", 2)

    def returns(index):
        request = SimpleNamespace(id=f"t{index}", group="g", group_index=index, chord=body)
        backend.on_chord_part_return(request, "SUCCESS", index)

    returns(1)
    returns(1)
    assert topic.status().ready == 0
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(returns, [0, 0, 0, 1]))
    returns(0)
    (message,) = topic.consume(9)
    assert message.data["headers"]["argsrepr"] == "([0, 1], 'body')"


def test_a_success_is_final_and_other_serializers_work(nodes, tmp_path):
    settings = {"result_serializer": "pickle", "accept_content": ["pickle"], "result_expires": None}
    app, result = Project(tmp_path, url_of(nodes), **settings).app, {b"\xff": datetime.now(UTC)}
    for task_state, value in (("STARTED", None), ("SUCCESS", result), ("STARTED", None)):
        app.backend.store_result("t", value, task_state)
    assert app.AsyncResult("t").get(0) == result
    assert pickle.loads(pickle.dumps(app.backend)).url == app.backend.url  # noqa: S301
    app.AsyncResult("t").forget()
    assert app.AsyncResult("t").state == "PENDING"


def test_ids_of_any_length_and_characters_keep_their_results_apart(project, sp):
    backend, ids = project.app.backend, ["x" * 600, "x" * 601, "a\nb"]
    backend.set_chord_size(ids[0], len(ids))
    for index, task_id in enumerate(ids):
        backend.store_result(task_id, index, "SUCCESS")
        request = SimpleNamespace(id=task_id, group=ids[0], group_index=index, chord=project.task("collect", "body"))
        backend.on_chord_part_return(request, "SUCCESS", index)
    assert [project.app.AsyncResult(task_id).get(0) for task_id in ids] == [0, 1, 2]
    assert sp.topic(project.prefix + "celery").status().ready == 1


def test_exchanges_route_for_other_connections_also_in_a_batch(nodes):
    url, news = url_of(nodes), Exchange("news", "topic")
    queues = {key: Queue(f"q{at}", news, key) for at, key in enumerate(("a.*", "a.#", "#.c", "*.b.c"))}
    with Connection(url) as reader, Connection(url) as writer:
        for queue in queues.values():
            queue(reader).declare()
        producer = writer.Producer(exchange=news)
        with producer.batch():
            for key in ("a", "a.b", "ab", "a.b.c", "c"):
                producer.publish(key, routing_key=key)
        got = {key: [message.payload for message in iter(queue(reader).get, None)] for key, queue in queues.items()}
    assert got == {"a.*": ["a.b"], "a.#": ["a", "a.b", "a.b.c"], "#.c": ["a.b.c", "c"], "*.b.c": ["a.b.c"]}


@pytest.mark.parametrize(
    ("url", "address"),
    [
        ("simpul://", Address((), None, None, "celery:")),
        ("simpul://n1:8002,n2/shop/", Address(("http://n1:8002", "http://n2:8001"), None, None, "shop:")),
        ("simpul://n1;simpul://[::1]", Address(("http://n1:8001", "http://[::1]:8001"), None, None, "celery:")),
        (f"simpuls://n1:1;:{KEY}@n2:1/shop", Address(("https://n1:1", "https://n2:1"), KEY, None, "shop:")),
        ("simpul://n1:1?tls=/home/a@b/ca.pem", Address(("https://n1:1",), None, "/home/a@b/ca.pem", "celery:")),
        (f"simpuls://:{KEY}@n1:1", Address(("https://n1:1",), KEY, None, "celery:")),
        (f"simpul://{KEY}@n1:1?tls=/etc/ca.pem", Address(("https://n1:1",), KEY, "/etc/ca.pem", "celery:")),
    ],
)
def test_a_url_names_nodes_key_and_authority_and_its_key_is_not_shown(url, address):
    assert address_of(url) == address
    connection = Connection(url)
    assert connection.clone().transport.address == address
    assert KEY not in f"{connection.as_uri()} {connection.info() | {'password': None}}"
    report = Celery(broker=url, backend=url, set_as_current=False).bugreport()
    assert f"results:{url.partition('://')[0]}://" in report
    assert KEY not in report


@pytest.mark.parametrize(
    ("url", "message"),
    [
        ("simpul://n1?ssl=true", "Leave out ssl"),
        ("simpul://n1/shop;simpul://n2/blog", "differ in their prefix"),
        *((f"simpul://:hunter{mark}hunter@n1/0", "password .* is not an API key") for mark in ("", *"/?#@")),
        ("redis://:hunter?hunter@n1/0", "not the URL of a cluster"),
    ],
)
def test_a_url_that_would_be_misread_is_refused_without_its_password(url, message):
    with pytest.raises(ImproperlyConfigured, match=message) as refused:
        address_of(url)
    assert "hunter" not in str(refused.value)


def test_the_backend_keeps_the_tls_that_it_had_for_redis(tmp_path):
    tls = {"ssl_ca_certs": str(tmp_path / "absent.pem")}
    app = Celery(backend="simpul://127.0.0.1:1", set_as_current=False, changes={"redis_backend_use_ssl": tls})
    with pytest.raises(ValueError, match=r"absent\.pem cannot be read"):
        app.backend.as_uri()


@pytest.mark.parametrize(
    ("url", "prefix", "corrected"),
    [
        ("simpul://a/shop,b/shop", "shop,b/shop:", "simpul://a,b/shop"),
        (f"simpuls://:{KEY}@a:1/shop,b:2,c:3", "shop,b:2,c:3:", "simpuls://a:1,b:2,c:3/shop"),
        ("simpul://a/,b/", ",b:", "simpul://a,b"),
    ],
)
def test_nodes_after_the_prefix_are_refused_with_the_right_spelling(url, prefix, corrected):
    with pytest.raises(ImproperlyConfigured) as refused:
        address_of(url)
    text = str(refused.value)
    assert f": {corrected}. " in text
    assert KEY not in text
    keeping_the_prefix = address_of(text.rpartition(" ")[2])
    assert (keeping_the_prefix.prefix, keeping_the_prefix.nodes) == (prefix, address_of(corrected).nodes)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"queue_order_strategy": "fifo"}, "'fifo' is not round_robin, priority or sorted"),
        ({"priority_steps": list(range(10))}, '"first_priority": 0'),
    ],
)
def test_option_that_would_give_another_order_is_refused(nodes, options, message):
    with (
        Connection(url_of(nodes), transport_options=options) as connection,
        pytest.raises(ImproperlyConfigured, match=message),
    ):
        connection.channel()


@pytest.mark.parametrize("protocol", [1, 2])
def test_an_unroutable_task_is_logged_and_an_event_without_a_monitor_is_not(nodes, tmp_path, caplog, protocol):
    project = Project(tmp_path, url_of(nodes), task_protocol=protocol, task_send_sent_event=True)
    sent = project.task("add", 1, 2).apply_async(exchange="news", routing_key="a.b")
    project.app.control.broadcast("ping")
    (record,) = caplog.records
    assert record.levelno == logging.ERROR
    assert all(word in record.getMessage() for word in (sent.id, "dropped", "'news'", "'a.b'"))


@pytest.fixture
def revoked_here(monkeypatch):
    """The ids that a worker in this process would discard."""
    monkeypatch.setattr(state, "revoked", set())
    return state.revoked


def test_a_revoked_task_is_not_postponed_again_and_its_id_can_be_reused(project, sp, monkeypatch, revoked_here):
    monkeypatch.setattr("simpul.celery.envelope.DELAY_S_MAX", 0)  # as if the longest delay had passed
    tasks = {name: project.task("noted", name).set(task_id=name, countdown=2 * KEPT_S) for name in ("a", "b", "c")}
    tasks["b"].stamp(order=["6", "7"])
    for task in tasks.values():
        task.delay()
    monkeypatch.setattr("simpul.celery.envelope.DELAY_S_MAX", 3600)
    project.app.control.revoke("a")
    project.app.control.revoke_by_stamped_headers(["order=7"])
    with project.app.connection() as connection:
        queue = Queue("celery")(connection)
        assert [message.headers["id"] for message in iter(partial(queue.get, no_ack=True), None)] == ["a", "b"]
        wait_until(lambda: sp.topic(project.prefix + "celery").status().delayed == 1, "the last task to be postponed")
        monkeypatch.setattr(state, "REVOKE_EXPIRES", -3600)  # as if Celery had forgotten the revocation by now
        tasks["a"].apply_async(countdown=1)
        assert connection.SimpleQueue("celery").get(timeout=WITHIN_S).headers["id"] == "a"
    assert "a" not in revoked_here


def test_revocations_are_not_stored_with_revoke_expires_0(nodes, tmp_path, sp):
    project = Project(tmp_path, url_of(nodes), broker_transport_options={"revoke_expires": 0})
    project.app.control.revoke("a")
    assert sp.invalidate(prefix=project.prefix + "revoked:") == 0


@pytest.mark.slow
@pytest.mark.parametrize("serializer", ["json", "pickle"])
def test_bookkeeping_over_1_mib_is_stored_in_chunks_that_end_with_their_result(nodes, tmp_path, sp, serializer):
    settings = {"result_serializer": serializer, "accept_content": [serializer], "result_extended": True}
    project = Project(tmp_path, url_of(nodes), **settings)
    app, children = project.app, [project.app.AsyncResult(os.urandom(5000).hex()) for _ in range(120)]
    request = Context(args=[1], kwargs={}, _children=children)
    for task_state, value in (("STARTED", None), ("SUCCESS", "sent"), ("STARTED", None)):
        app.backend.store_result("t", value, task_state, request=request)
    with pytest.raises(EncodeError, match="too large"):
        app.backend.store_result("large", "x" * 2**20, "SUCCESS", request=request)
    app.GroupResult("g", children).save()
    result = app.AsyncResult("t")
    assert (result.get(0), result.args, result.children) == ("sent", [1], children)
    assert app.GroupResult.restore("g", app=app).results == children
    result.forget()
    app.GroupResult("g", []).delete()
    assert sp.invalidate(prefix=project.prefix) == 0


def test_a_chord_whose_nested_header_is_over_1_mib_calls_its_body(project, sp):
    app, task_id = project.app, "x" * 600_000
    request = SimpleNamespace(id=task_id, group="g", group_index=0, chord=project.task("collect", "body"))
    inner = [app.GroupResult(name, [app.AsyncResult(task_id)]) for name in ("first", "second")]
    app.backend.apply_chord(("g", inner), request.chord)
    app.backend.set_chord_size("g", 1)
    app.backend.store_result(task_id, 7, "SUCCESS")
    app.backend.on_chord_part_return(request, "SUCCESS", 7)
    (message,) = sp.topic(project.prefix + "celery").consume(9)
    assert message.data["headers"]["argsrepr"] == "([[7], [7]], 'body')"
    assert sp.invalidate(prefix=project.prefix + "chunk:") == 0


def test_retry_false_tries_only_once_after_an_outage_has_outlasted_the_timeout(tmp_path, monkeypatch, client_clock):
    attempts, send = [], Connections.send
    monkeypatch.setattr("simpul.celery.address.Simpul", partial(Simpul, timeout=3600))

    def send_slowly(connections, node, call, *rest):
        if node == f"http://127.0.0.1:{port}" and not call.is_background:
            attempts.append(call)
            client_clock.advance(1800)
        return send(connections, node, call, *rest)

    monkeypatch.setattr(Connections, "send", send_slowly)
    port = free_port()
    url = f"simpul://127.0.0.1:{port}/{uuid4().hex}"
    project = Project(tmp_path, url)

    def attempts_of(call):
        attempts.clear()
        with pytest.raises((OperationalError, NoAnswer)):
            call()
        return len(attempts)

    without_retry = partial(project.task("add", 1, 2).apply_async, retry=False)
    assert attempts_of(without_retry) > 1
    assert attempts_of(without_retry) == 1
    assert attempts_of(lambda: project.app.AsyncResult("t").state) > 1
    assert attempts_of(partial(without_retry, retry=True, retry_policy={"max_retries": 0})) > 1
    assert attempts_of(Project(tmp_path, url, task_publish_retry=False).task("add", 1, 2).delay) == 1
