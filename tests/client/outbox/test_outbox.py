"""The guarantees of the outbox, for each ORM on each database."""

import json
import logging
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
import sqlalchemy
from simpul import MessageUnknown, Reject, Simpul, SimpulError, current_job
from simpul.outbox import relay
from simpul.tasks import jobs

from tests.client.outbox.databases import database, postgres  # noqa: F401
from tests.client.outbox.orms import AsyncSqlAlchemy, Django, Orm, SqlAlchemy, opened
from tests.harness.support import DEADLINE_S, cluster, free_port, redis_server, wait_until

DAY_S = 86400
Kind = Callable[[Simpul, sqlalchemy.URL], Orm]


@pytest.fixture(params=[Django, SqlAlchemy, AsyncSqlAlchemy])
def kind(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Kind:
    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 0.02)
    return request.param


@pytest.fixture
def orm(kind: Kind, sp: Simpul, database: sqlalchemy.URL) -> Iterator[Orm]:  # noqa: F811
    with opened(kind, sp, database) as orm:
        yield orm


@pytest.fixture
def ran() -> list[Any]:
    return []


@pytest.fixture
def note(sp: Simpul, name: Callable[[], str], ran: list[Any]) -> Any:
    @sp.task(name())
    def note(value: Any) -> Any:
        if value == "fail":
            raise Reject("it fails")
        ran.append(value)
        return value

    return note


@contextmanager
def rolled_back(block: Callable[[], Any]) -> Iterator[None]:
    with suppress(ZeroDivisionError), block():
        yield
        raise ZeroDivisionError


def work_until_empty(sp: Simpul, orm: Orm) -> None:
    with sp.running_workers():
        wait_until(lambda: not orm.ids(), "an empty outbox")


def state_of(sp: Simpul, topic: str, job_id: str) -> str | None:
    with suppress(MessageUnknown):
        return sp.job(topic, job_id).status().state
    return None


def test_job_is_published_at_commit_and_its_row_stays_until_it_ends(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    value = {"z": "\0é", "a": 1e100, "n": 2**70}
    with orm.transaction():
        job_id = orm.enqueue(note.call(value))
        orm.execute("SELECT 1")
        assert state_of(sp, note.topic, job_id) is None
    assert (state_of(sp, note.topic, job_id), orm.ids()) == ("ready", [job_id])
    work_until_empty(sp, orm)
    assert ran == [value]
    assert sp.job(note.topic, job_id).result(wait=0) == value  # kept, although the task has no `keep`


def test_rollback_drops_the_jobs_of_its_transaction_or_savepoint(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    with rolled_back(orm.transaction):
        orm.enqueue(note.call("transaction"))
        with orm.savepoint():
            orm.enqueue(note.call("released savepoint"))
    with orm.transaction():
        orm.enqueue(note.call("before"))
        with rolled_back(orm.savepoint):
            orm.enqueue(note.call("savepoint"))
            orm.execute("SELECT 1")
        with orm.savepoint():
            orm.enqueue(note.call("inside"))
        orm.execute("SAVEPOINT manual")
        orm.enqueue(note.call("manual savepoint"))
        orm.execute("ROLLBACK TO SAVEPOINT manual")
        assert sp.topic(note.topic).status().ready == 0
    work_until_empty(sp, orm)
    assert ran == ["before", "inside"]


@pytest.mark.slow
@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_commit_that_postgresql_turns_into_a_rollback_drops_the_job(sp: Simpul, orm: Orm, note: Any) -> None:
    with orm.transaction():
        job_id = orm.enqueue(note.call("aborted"))
        with pytest.raises(Exception, match="division by zero"):
            orm.execute("SELECT 1 / 0")
    assert (orm.ids(), state_of(sp, note.topic, job_id)) == ([], None)


def test_relay_publishes_with_the_options_and_headers_of_the_caller(sp: Simpul, orm: Orm, note: Any) -> None:
    tenant = ContextVar[str]("tenant")
    sp.before_publish(lambda _topic, headers: headers.update(tenant=tenant.get()))
    tenant.set("acme")
    options = {"key": "ada", "priority": 7, "headers": {"mail": "no"}, "delay": 3 * DAY_S, "id": "order-7"}
    orm.commit_and_die(note.options(**options).call(1))
    orm.sql("UPDATE {table} SET enqueued_at = enqueued_at - :age", age=DAY_S)
    tenant.set("nobody")
    with sp.running_workers():
        wait_until(lambda: state_of(sp, note.topic, "order-7"), "the job")
    (message,) = sp.topic(note.topic).peek("delayed")
    assert (message.priority, message.headers, message.key) == (7, {"mail": "no", "tenant": "acme"}, "ada")
    found = json.loads(sp._run(jobs.finding(note._topic, "order-7", 0)))
    assert round((found["until_ms"] - found["now_ms"]) / 1000 / DAY_S) == 2  # the delay counts from `enqueue`


@pytest.mark.slow
def test_job_beyond_the_longest_delay_waits_in_its_row_and_an_expired_one_is_dropped(
    sp: Simpul, orm: Orm, note: Any, ran: list, caplog: pytest.LogCaptureFixture
) -> None:
    calls = note.options(delay=400 * DAY_S).call("far"), note.options(ttl=3600).call("expired"), note.call("last")
    far, expired, _ = orm.commit_and_die(*calls)
    orm.sql("UPDATE {table} SET enqueued_at = enqueued_at - 7200")
    with sp.running_workers():
        wait_until(lambda: orm.ids() == [far], "the other rows to go")
    assert (ran, state_of(sp, note.topic, far), state_of(sp, note.topic, expired)) == (["last"], None, None)
    assert "has expired in the outbox" in caplog.text


@pytest.mark.slow
def test_rows_of_dead_and_cancelled_jobs_are_deleted(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    dead, cancelled = orm.commit(note.call("fail"), note.call("cancelled"))
    sp.job(note.topic, cancelled).cancel()
    work_until_empty(sp, orm)
    assert (ran, state_of(sp, note.topic, dead)) == ([], "dead")


@pytest.mark.slow
def test_stopping_worker_deletes_the_rows_of_its_last_jobs(
    sp: Simpul, orm: Orm, note: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise a worker that starts days later would run them again."""
    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 3600)
    with sp.running_workers():
        for value in range(2):
            sp.job(note.topic, *orm.commit(note.call(value))).result(wait=DEADLINE_S)
    assert orm.ids() == []


def test_running_relay_publishes_a_purged_job_again_and_then_backs_off(sp: Simpul, orm: Orm, note: Any) -> None:
    topic = sp.topic(note.topic)
    topic.pause(publish=False)
    (job_id,) = orm.commit(note.call(1))
    with sp.running_workers():
        for _ in range(2):  # the first round may meet the first sweep, which checks all rows
            topic.purge()
            wait_until(
                lambda: orm.sql("UPDATE {table} SET enqueued_at = 0, check_at = 0") or state_of(sp, topic.name, job_id),
                "the job",
            )
        wait_until(lambda: orm.sql("SELECT check_at FROM {table}") != [0], "the next check to be set")


@pytest.mark.slow
def test_row_stays_until_the_copies_of_all_subscriptions_have_ended(
    sp: Simpul, orm: Orm, name: Callable[[], str]
) -> None:
    topic = sp.topic(name())
    own, audit = topic.subscribe("own"), topic.subscribe("audit")
    (job_id,) = orm.commit_and_die(sp.task(own, name="note")(lambda: None).call())

    def check_again() -> list[str]:
        orm.sql("UPDATE {table} SET check_at = 0")
        wait_until(lambda: orm.sql("SELECT check_at FROM {table}") != [0], "a check")
        return orm.ids()

    with sp.running_workers():
        (copy,) = audit.consume(wait=DEADLINE_S)
        sp.job(own, job_id).result(wait=DEADLINE_S)
        assert check_again() == [job_id]
        copy.ack()
        wait_until(lambda: not check_again(), "an empty outbox")


@pytest.mark.slow
def test_unreadable_row_does_not_block_the_others(
    sp: Simpul, orm: Orm, note: Any, ran: list, caplog: pytest.LogCaptureFixture
) -> None:
    broken, _ = orm.commit_and_die(note.call("broken"), note.call("whole"))
    orm.sql("UPDATE {table} SET job = '[' WHERE id = :id", id=broken)
    with sp.running_workers():
        wait_until(lambda: orm.ids() == [broken], "the other row to go")
    assert ran == ["whole"]
    assert f"Job {broken!r} of {note.topic!r} could not be published" in caplog.text


@pytest.mark.slow
def test_refused_job_does_not_fail_the_commit_and_is_published_later(
    sp: Simpul, orm: Orm, note: Any, ran: list, caplog: pytest.LogCaptureFixture
) -> None:
    sp.topic(note.topic).pause()
    orm.commit(note.call(1), note.call(2))
    assert "stays in the outbox for a worker to publish: TopicPaused" in caplog.text
    with sp.running_workers():
        wait_until(lambda: "The outbox relay will retry" in caplog.text, "the relay's warning")
        sp.topic(note.topic).resume()
        wait_until(lambda: not orm.ids(), "an empty outbox")
    assert (ran, caplog.text.count("The outbox relay will retry")) == ([1, 2], 1)


def test_only_the_first_commit_of_an_outage_waits(
    kind: Kind,
    database: sqlalchemy.URL,  # noqa: F811
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("simpul.outbox.publishing._OUTAGE_PAUSE_S", 3600)
    with Simpul(f"127.0.0.1:{free_port()}", timeout=0.05) as sp, opened(kind, sp, database) as orm:
        task = sp.task("mails", name="send")(lambda: None)
        ids = [*orm.commit(task.call()), *orm.commit(task.call())]
        assert orm.ids() == ids
    assert (caplog.text.count("stays in the outbox"), caplog.text.count("publish: NoAnswer")) == (2, 1)


@pytest.mark.slow
def test_relay_keeps_no_connection_between_sweeps(
    sp: Simpul, orm: Orm, note: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 3600)
    orm.commit_and_die(note.call(1))
    with sp.running_workers():
        wait_until(lambda: not orm.ids() and orm.connections_in_use() == 0, "the relay to return its connection")


def test_job_that_the_cluster_would_refuse_raises_before_the_commit(orm: Orm, note: Any, ran: list) -> None:
    refused = [
        {"coalesce": True, "key": "k"},
        {"max_delay": 5},
        {"id": ""},
        {"id": "a\nb"},
        {"key": "é" * 257},
        {"priority": 10},
        {"priority": "7"},
        {"delay": -1},
        {"ttl": 400 * DAY_S},
        {"keep": 400 * DAY_S},
        {"headers": {"tenant": 7}},
        {"headers": {"tenant": "é" * 2048}},
        {"headers": dict.fromkeys(map(str, range(33)), "")},
    ]
    calls = [note.options(**options).call(1) for options in refused]
    with orm.transaction():
        for call in (*calls, note.call("x" * 2**20), note.call(json.loads("[" * 127 + "]" * 127))):
            with pytest.raises(ValueError, match="note"):
                orm.enqueue(call)
        deepest = orm.enqueue(note.call(json.loads("[" * 126 + "]" * 126)))
    assert (orm.ids(), note._topic.status().ready) == ([deepest], 1)


@pytest.mark.slow
@mock.patch.object(relay, "_BATCH_SIZE", 10)
def test_two_relays_run_each_job_of_a_backlog_once(
    sp: Simpul, orm: Orm, note: Any, ran: list, caplog: pytest.LogCaptureFixture
) -> None:
    orm.commit_and_die(*map(note.call, range(25)))
    with sp.running_workers():
        work_until_empty(sp, orm)
    assert sorted(ran) == list(range(25))
    assert not [record for record in caplog.records if record.levelno >= logging.ERROR]


@pytest.mark.slow
@pytest.mark.parametrize("database", ["sqlite"], indirect=True)
@pytest.mark.parametrize(("kind", "steps"), [(Django, 2), (SqlAlchemy, 0)], indirect=["kind"])
def test_job_runs_again_if_redis_is_emptied_while_it_runs(
    kind: Kind,
    database: sqlalchemy.URL,  # noqa: F811
    tmp_path: Path,
    steps: int,
) -> None:
    """Neither the failure to store a step nor an ack of a job that is gone confirms an end."""
    emptied = threading.Event()
    with (
        redis_server(tmp_path / "redis") as redis,
        cluster(tmp_path, redis.url, 1) as (node,),
        Simpul(node.url) as sp,
        opened(kind, sp, database) as orm,
    ):

        def empty_once() -> None:
            if not emptied.is_set():
                emptied.set()
                with redis.client() as store:
                    store.flushall()

        @sp.task("orders")
        def fulfil() -> str:
            for step in range(steps):
                current_job().step(f"step {step}", empty_once)
            empty_once()
            return "shipped"

        def is_done() -> bool:
            with suppress(SimpulError):  # the node recovers from the loss
                return state_of(sp, "orders", job_id) == "done"
            return False

        (job_id,) = orm.commit(fulfil.call())
        with sp.running_workers():
            wait_until(lambda: is_done() and not orm.ids(), "the job to end")
        assert sp.job("orders", job_id).result() == "shipped"
