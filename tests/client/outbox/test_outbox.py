"""The guarantees of the outbox, for each ORM. The tests that cover the queries of a store run in every set-up.

CI runs each test with each ORM and each database, and the first test in every set-up.
"""

import asyncio
import json
import logging
import queue
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from contextvars import ContextVar
from functools import partial
from pathlib import Path
from typing import Any
from unittest import mock

import pymysql
import pytest
import sqlalchemy
from simpul import MessageUnknown, Simpul, SimpulError, current_job
from simpul.aio.base_client import AsyncBaseClient
from simpul.outbox import relay
from simpul.outbox.rows import Row
from simpul.tasks import jobs

from tests.client.outbox.orms import DEFAULTS, Django, Orm, Setup, SqlAlchemy, opened, rolled_back
from tests.client.outbox.setups import SERIALIZABLE, also_through_pgbouncer, in_every_setup
from tests.harness.support import DEADLINE_S, cluster, eventually, free_port, redis_server, wait_until

pytestmark = pytest.mark.each_value

DAY_S = 86400
_SERIALIZABLE_SESSION = "SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE"
once = pytest.mark.parametrize(("kind", "database"), [(SqlAlchemy, "sqlite")], indirect=True)
"""For what depends on neither the store nor the database."""
Kind = Callable[..., Orm]


def work_until_empty(sp: Simpul, orm: Orm) -> None:
    with sp.running_workers():
        wait_until(lambda: not orm.ids(), "an empty outbox")


def state_of(sp: Simpul, topic: str, job_id: str) -> str | None:
    with suppress(MessageUnknown):
        return sp.job(topic, job_id).status().state
    return None


@in_every_setup
@pytest.mark.each_value
def test_job_is_published_at_commit_and_its_row_stays_until_it_ends(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    value = {"z": "\0é😀", "a": 1e100, "n": 2**70}
    with orm.transaction():
        job_id = orm.enqueue(note.call(value))
        orm.execute("SELECT 1")
        assert state_of(sp, note.topic, job_id) is None
    assert (state_of(sp, note.topic, job_id), orm.ids()) == ("ready", [job_id])
    work_until_empty(sp, orm)
    assert ran == [value]
    assert sp.job(note.topic, job_id).result(wait=0) == value  # kept, although the task has no `keep`


@also_through_pgbouncer
def test_another_client_awaits_a_job_right_after_its_commit_and_its_key_keeps_its_order(
    sp: Simpul, orm: Orm, note: Any, ran: list
) -> None:
    steps = ["reserve", "charge", "ship"]
    with sp.running_workers(), Simpul(sp._nodes.urls) as other:
        *_, ship = orm.commit(*(note.options(key="order-7").call(step) for step in steps))
        assert other.job(note.topic, ship).result(wait=DEADLINE_S) == "ship"
    assert ran == steps


@also_through_pgbouncer
def test_committed_job_runs_on_a_worker_whose_client_has_no_outbox(
    sp: Simpul, orm: Orm, name: Callable[[], str]
) -> None:
    with Simpul(sp._nodes.urls) as other:

        @other.task(name())
        def send_mail() -> str:
            return "sent"

        (job_id,) = orm.commit(send_mail.call())
        with other.running_workers():
            assert other.job(send_mail.topic, job_id).result(wait=DEADLINE_S) == "sent"


@once
@pytest.mark.slow
def test_burst_waits_until_the_relay_has_checked_its_rows(
    sp: Simpul, orm: Orm, note: Any, ran: list, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(relay._Run, "_sweep", lambda _: asyncio.Event().wait())  # the periodic sweeps are late
    with orm.transaction():
        job_id = orm.enqueue(note.call("lost"))
    sp.topic(note.topic).purge(ids=[job_id])
    assert state_of(sp, note.topic, job_id) is None
    sp.run_workers(burst=True)
    assert (ran, orm.ids()) == (["lost"], [])


@in_every_setup
@pytest.mark.each_value("kind", "database")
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
        orm.execute("SAVEPOINT by_hand")
        orm.enqueue(note.call("manual savepoint"))
        orm.execute("ROLLBACK TO SAVEPOINT by_hand")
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
@in_every_setup
@pytest.mark.each_value("kind", "database")
def test_rows_of_dead_and_cancelled_jobs_are_deleted(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    dead, cancelled = orm.commit(note.call("fail"), note.call("cancelled"))
    sp.job(note.topic, cancelled).cancel()
    work_until_empty(sp, orm)
    assert (ran, state_of(sp, note.topic, dead)) == ([], "dead")


@once
@pytest.mark.parametrize("is_enqueued_again", [False, True])
def test_cleanup_deletes_the_row_of_its_purged_job_but_not_a_later_one(
    sp: Simpul, orm: Orm, note: Any, ran: list, monkeypatch: pytest.MonkeyPatch, *, is_enqueued_again: bool
) -> None:
    monkeypatch.setattr(relay.Sweeper, "due", mock.AsyncMock(return_value={}))  # as between two checks of a row

    @sp.task(note.topic)
    def book() -> None:
        current_job().on_failure("undo", note.call("undone"))
        current_job().wait_for("paid")

    job = sp.job(note.topic, *orm.commit(book.call()))
    with sp.running_workers():
        wait_until(lambda: job.status().state == "delayed", "the wait")
    job.cancel()
    sp.topic(note.topic).purge("finished")
    if is_enqueued_again:
        with orm.transaction():
            orm.execute("DELETE FROM simpul_outbox")
        orm.commit(book.options(id=job.id, delay=DAY_S).call())
    with sp.running_workers():
        wait_until(lambda: ran, "the cleanup")
    assert orm.ids() == [job.id] * is_enqueued_again


@pytest.mark.slow
@pytest.mark.parametrize("database", ["sqlite"], indirect=True)
def test_dropped_job_with_a_cleanup_is_not_published_again(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    topic = sp.topic(note.topic)
    topic.configure(max_length=2, overflow="drop_oldest")

    @sp.task(topic)
    def book() -> None:
        current_job().on_failure("undo", note.call("undone"))
        current_job().step("reserve", ran.append, "reserved")
        current_job().wait_for("paid")

    job = sp.job(note.topic, *orm.commit(book.call()))
    with sp.running_workers():
        wait_until(lambda: job.status().state == "delayed", "the wait")
    job.signal("paid")
    wait_until(lambda: job.status().state == "ready", "the end of the wait")
    for number in (1, 2):
        note.enqueue(number)
    with sp.running_workers():
        wait_until(lambda: len(ran) > 4 or (len(ran) == 4 and not orm.ids()), "an empty outbox")
    assert (ran.count("reserved"), ran.count("undone"), job.status().state) == (1, 1, "expired")


@pytest.mark.slow
def test_stopping_worker_deletes_the_rows_of_its_last_jobs(
    sp: Simpul, orm: Orm, note: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise a worker that starts days later would run them again."""
    monkeypatch.setattr(relay, "_STOP_TIMEOUT_S", DEADLINE_S)
    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 3600)
    with sp.running_workers():
        for value in range(2):
            sp.job(note.topic, *orm.commit(note.call(value))).result(wait=DEADLINE_S)
    assert orm.ids() == []


@in_every_setup
@pytest.mark.each_value("kind", "database")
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
    database: sqlalchemy.URL,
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
@mock.patch.object(relay, "BATCH_SIZE", 10)
@in_every_setup
@pytest.mark.each_value("kind", "database")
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
    database: sqlalchemy.URL,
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


@pytest.mark.slow
def test_each_row_of_a_batch_gets_its_own_next_check(sp: Simpul, orm: Orm, note: Any) -> None:
    due_at = [int(time.time()) + delay for delay in (1000, 3000, 2000)]
    orm.commit(*(note.options(at=at).call(1) for at in due_at))
    orm.sql("UPDATE {table} SET check_at = 0")
    with sp.running_workers():
        wait_until(lambda: all(orm.sql("SELECT check_at FROM {table}")), "the checks")
    assert orm.sql("SELECT check_at FROM {table} ORDER BY enqueued_at") == pytest.approx(due_at, abs=DEADLINE_S)


@pytest.mark.slow
def test_job_of_one_mebibyte_fits_its_row(sp: Simpul, orm: Orm, name: Callable[[], str]) -> None:
    task, text = sp.task(name(), name="length")(lambda text: len(text)), "é" * (2**19 - 30)  # noqa: PLW0108
    (job_id,) = orm.commit_and_die(task.call(text))
    work_until_empty(sp, orm)
    assert sp.job(task.topic, job_id).result(wait=0) == len(text)


@pytest.mark.slow
@pytest.mark.parametrize("kind", [SqlAlchemy], indirect=True)  # Django's ids are random
def test_ids_that_differ_in_case_accents_or_trailing_spaces_stay_different(sp: Simpul, orm: Orm, note: Any) -> None:
    others = ["A", "a ", "á", "😀" * 128]
    orm.commit_and_die(*(note.options(id=id, delay=DAY_S).call(1) for id in others))
    orm.commit(note.options(id="a").call(1))
    with sp.running_workers():
        wait_until(lambda: "a" not in orm.ids() and note._topic.status().delayed == 4, "the relay")
    assert orm.ids() == others


@pytest.mark.slow
@pytest.mark.parametrize("kind", [Django, SqlAlchemy], indirect=True)
@pytest.mark.parametrize("database", ["mysql"], indirect=True)
@pytest.mark.parametrize(
    "setup",
    [
        pytest.param(Setup(engine={"isolation_level": level}, django={"OPTIONS": {"isolation_level": level}}), id=level)
        for level in ("READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")
    ],
)
def test_relay_neither_runs_nor_waits_for_an_uncommitted_row(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    orm.commit_and_die(*map(note.call, range(20)))
    with rolled_back(orm.transaction):
        uncommitted = orm.enqueue(note.call("uncommitted"))
        orm.execute("SELECT 1")
        work_until_empty(sp, orm)
    assert (ran, state_of(sp, note.topic, uncommitted)) == (list(range(20)), None)


@pytest.fixture(params=["ROW", "STATEMENT"])
def _binlog_format(request: pytest.FixtureRequest, mysql: sqlalchemy.Engine) -> Iterator[None]:
    with mysql.connect() as connection:
        connection.exec_driver_sql(f"SET GLOBAL binlog_format = {request.param}, GLOBAL innodb_lock_wait_timeout = 1")
        yield
        connection.exec_driver_sql("SET GLOBAL binlog_format = DEFAULT, GLOBAL innodb_lock_wait_timeout = DEFAULT")


@pytest.mark.slow
@pytest.mark.usefixtures("_binlog_format")
@pytest.mark.parametrize("kind", [Django, SqlAlchemy], indirect=True)
@pytest.mark.parametrize("database", ["mysql"], indirect=True)
@pytest.mark.parametrize(
    "setup",
    [
        pytest.param(Setup(engine={"isolation_level": level}, django={"OPTIONS": {"isolation_level": level}}), id=level)
        for level in (None, "SERIALIZABLE")
    ],
)
def test_enqueue_does_not_wait_for_a_stalled_relay_whose_rows_are_gone(sp: Simpul, orm: Orm, note: Any) -> None:
    store, send = sp._relays[-1]._store, pymysql.Connection.query
    ended = store.read(note.topic, orm.commit(note.call(1)), None)
    gone = [Row(note.topic, id, "", 0) for id in ("!", "zzzz")]  # their gaps surround all other rows
    stalls, resumes = queue.Queue[bool](), threading.Semaphore(0)

    def send_and_stall(connection: pymysql.Connection, statement: str) -> int:
        count = send(connection, statement)
        is_of_relay = threading.current_thread() is not threading.main_thread()  # a commit marks its own rows
        if is_of_relay and statement.startswith(("UPDATE", "DELETE")):
            stalls.put(True)
            resumes.acquire()
        return count

    async def change_rows() -> None:
        await store.run(partial(store.postpone, note.topic, dict.fromkeys(gone, 1.0)))
        await store.run(partial(store.delete, note.topic, [*gone, *ended]))

    enqueued = []
    with mock.patch.object(pymysql.Connection, "query", send_and_stall), ThreadPoolExecutor() as threads:
        relaying = threads.submit(asyncio.run, change_rows())
        relaying.add_done_callback(lambda _: stalls.put(False))
        try:
            while stalls.get(timeout=DEADLINE_S):
                enqueued += orm.commit(note.call(2))
                resumes.release()
        finally:
            resumes.release(5)
        relaying.result()
    assert (len(enqueued), orm.ids()) == (5, enqueued)


@pytest.mark.slow
@pytest.mark.usefixtures("_binlog_format")
@pytest.mark.parametrize("kind", [SqlAlchemy], indirect=True)
@pytest.mark.parametrize("database", ["mysql"], indirect=True)
@pytest.mark.parametrize(
    "setup",
    [
        Setup(engine={"connect_args": {"autocommit": is_on, "init_command": _SERIALIZABLE_SESSION}})
        for is_on in (False, True)
    ],
    ids=["transactions", "autocommit"],
)
def test_relay_returns_a_mysql_connection_with_its_settings(sp: Simpul, orm: Any, note: Any, setup: Setup) -> None:
    orm.commit_and_die(note.call(1))
    work_until_empty(sp, orm)
    with orm.engine.connect() as connection:
        assert connection.get_isolation_level() == "SERIALIZABLE"
        assert connection.exec_driver_sql("SELECT @@autocommit").scalar() == setup.engine["connect_args"]["autocommit"]


@pytest.mark.slow
@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
@pytest.mark.parametrize("setup", [Setup(sql=[SERIALIZABLE], engine={"pool_size": 2})], ids=["serializable"])
def test_relay_causes_no_serialization_failure_in_the_application(sp: Simpul, orm: Orm, note: Any) -> None:
    """The transaction has read what another then changes. A serializable reader of the outbox would close a cycle."""
    orm.sql("CREATE TABLE stock AS SELECT 1 AS items")
    orm.commit_and_die(note.call(1))
    with orm.transaction():
        orm.execute("SELECT * FROM stock")
        orm.sql("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; UPDATE stock SET items = 2")
        work_until_empty(sp, orm)
        job_id = orm.enqueue(note.call(2))
    assert orm.ids() == [job_id]


@pytest.mark.slow
@pytest.mark.parametrize("is_pinned", [False, True])
@pytest.mark.parametrize(
    ("database", "switch"),
    [("postgresql", "SET LOCAL search_path TO"), ("postgresql", "SET search_path TO"), ("mysql", "USE")],
    indirect=["database"],
)
def test_row_in_the_schema_of_a_tenant_is_warned_of_unless_the_table_is_pinned(
    kind: Kind, sp: Simpul, database: Any, note: Any, caplog: pytest.LogCaptureFixture, *, switch: str, is_pinned: bool
) -> None:
    pinned = {"schema": "shop" if switch == "USE" else "public"} if is_pinned else {}
    with opened(kind, sp, database, Setup(sql=["CREATE SCHEMA tenant"], outbox=pinned)) as orm:
        orm.sql(f"CREATE TABLE tenant.{kind.table} AS SELECT * FROM {kind.table}")  # noqa: S608
        orm.commit(note.call("default schema"))
        assert "its relay reads" not in caplog.text
        for _ in range(2):
            with orm.transaction():
                orm.execute(f"{switch} tenant")
                job_id = orm.enqueue(note.call("tenant"))
            assert caplog.text.count("its relay reads") == (not is_pinned)
        if is_pinned:
            work_until_empty(sp, orm)
            assert state_of(sp, note.topic, job_id) == "done"
        elif kind is not Django:
            assert state_of(sp, note.topic, job_id) == "ready"


@pytest.mark.slow
@pytest.mark.parametrize("kind", [Django], indirect=True)
@pytest.mark.parametrize("setup", [Setup(django={"AUTOCOMMIT": False})], ids=["manual"])
@pytest.mark.parametrize("database", ["postgresql", "mysql"], indirect=True)
def test_rows_are_deleted_if_django_does_not_autocommit(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    orm.enqueue(note.call(1))
    orm.execute("COMMIT")
    work_until_empty(sp, orm)
    assert ran == [1]


@pytest.mark.slow
@once
@pytest.mark.parametrize("subscription", [None, "own"])
def test_relay_displaces_nothing_from_a_topic_with_drop_oldest(
    sp: Simpul,
    orm: Orm,
    name: Callable[[], str],
    ran: list,
    caplog: pytest.LogCaptureFixture,
    *,
    subscription: str | None,
) -> None:
    queue = sp.topic(name()).subscribe(subscription) if subscription else sp.topic(name())
    queue.configure(max_length=3, overflow="drop_oldest")
    queue.pause(publish=False)
    task = sp.task(queue, name="note")(ran.append)
    for number in range(10):
        orm.commit(task.call(number))
    with sp.running_workers():
        wait_until(lambda: "would displace" in caplog.text, "the relay's warning")
        queue.resume()
        wait_until(lambda: not orm.ids(), "an empty outbox")
    assert ran == [7, 8, 9, *range(7)]


@pytest.mark.slow
@once
@mock.patch.object(relay, "BATCH_SIZE", 2)
def test_row_of_an_ended_job_is_deleted_behind_rows_that_the_topic_refuses(sp: Simpul, orm: Orm, note: Any) -> None:
    refused = orm.commit_and_die(*map(note.call, range(3)))
    sp.job(note.topic, *orm.commit(note.call("cancelled"))).cancel()
    sp.topic(note.topic).pause()
    with sp.running_workers():
        wait_until(lambda: orm.ids() == refused, "the row of the cancelled job to go")


@pytest.mark.slow
@once
@mock.patch.object(relay, "BATCH_SIZE", 10)
def test_rows_of_a_backlog_share_lookups_and_a_new_row_does_not_wait_for_them(
    sp: Simpul, orm: Orm, note: Any, ran: list, monkeypatch: pytest.MonkeyPatch
) -> None:
    delayed = note.options(delay=DAY_S)
    ids = orm.commit(*(delayed.options(id=f"old-{number}").call(1) for number in range(150)))
    sp.job(note.topic, ids.pop()).cancel()
    note._topic.purge(ids=ids[-1:])
    lookups, send = [], AsyncBaseClient._call

    async def hold_back_lookups(client: Any, call: Any, **options: Any) -> Any:
        if call.path == "/queue/find" and b"old-" in call.body:
            lookups.append(call)
            await eventually(lambda: ran, "the new job")
        return await send(client, call, **options)

    monkeypatch.setattr(AsyncBaseClient, "_call", hold_back_lookups)
    with sp.running_workers():
        wait_until(lambda: len(lookups) > 1, "concurrent lookups")
        (new,) = orm.commit_and_die(note.call("new"))
        orm.sql("UPDATE {table} SET check_at = 0 WHERE id = :id", id=new)
        wait_until(lambda: orm.ids() == ids and state_of(sp, note.topic, ids[-1]), "the end of the sweep")
    assert len(lookups) == 10 + 2  # the first batch, and the jobs that are not pending


@pytest.mark.slow
@pytest.mark.parametrize("kind", [SqlAlchemy], indirect=True)
@pytest.mark.parametrize("database", ["sqlite"], indirect=True)
@pytest.mark.parametrize(("setup", "least_s"), [(DEFAULTS, DAY_S), (Setup(outbox={"keep": 7200}), 7200)])
def test_keep_of_the_outbox_is_the_least_for_its_jobs(sp: Simpul, orm: Orm, note: Any, least_s: int) -> None:
    ids = orm.commit(*(note.options(keep=keep).call(1) for keep in (None, 60, 2 * DAY_S)))
    found = [json.loads(sp._run(jobs.finding(note._topic, id, 0))) for id in ids]
    assert [job["keep_finished_ms"] / 1000 for job in found] == [least_s, least_s, 2 * DAY_S]
