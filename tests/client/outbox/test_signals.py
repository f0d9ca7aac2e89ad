"""A committed signal reaches its job, and an uncommitted one never does."""

import asyncio
import json
import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any
from unittest import mock
from zoneinfo import ZoneInfo

import pytest
import sqlalchemy
from simpul import AsyncSimpul, Job, Reject, Simpul, SimpulError, current_job
from simpul.outbox import relay, signal_sender
from simpul.outbox.signal_rows import signal_row_id
from simpul.sqlalchemy import Outbox
from simpul.tasks import jobs
from simpul.testing.isolation import isolated
from sqlalchemy.ext.asyncio import AsyncSession

from tests.client.outbox.orms import Django, Orm, SqlAlchemy, async_engine_of, opened, rolled_back
from tests.client.outbox.setups import in_every_setup
from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S, cluster, free_port, redis_server, wait_until

pytestmark = pytest.mark.each_value

DAY_S = 86400
once = pytest.mark.parametrize(("kind", "database"), [(SqlAlchemy, "sqlite")], indirect=True)
"""For what depends on neither the store nor the database."""
Log = pytest.LogCaptureFixture


def wait_for_payment() -> Any:
    return current_job().wait_for("paid")


@pytest.fixture
def pay(sp: Simpul, name: Callable[[], str]) -> Any:
    """Its jobs are not kept, unless they go through the outbox. Django's outbox serves only topics with this prefix."""
    return sp.task(f"django:{name()}", name="pay")(wait_for_payment)


def signals_of(job: Job[Any]) -> dict[str, Any]:
    """What the cluster has stored."""
    found = json.loads(job._topic._client._run(jobs.finding(job._topic, job.id, 0)))
    return {signal["name"]: signal["data"] for signal in found.get("journal", {}).get("signals", ())}


def commit_signal(orm: Orm, job: Job[Any], name: str = "paid", data: Any = None, *, dies: bool = False) -> None:
    with orm.fatal_transaction() if dies else orm.transaction():
        orm.signal(job, name, data)


def sweep(sp: Simpul, topic: str) -> None:
    """Checks all rows once, as a relay does at its start, and runs no job."""
    store, publisher = sp._relays[-1]._store, sp._relays[-1]._publisher
    sweeper = relay.Sweeper(store, publisher, partial(asyncio.to_thread, sp._run), store.run)

    async def check_all() -> None:
        await sweeper.check(topic, (await sweeper.due([topic], None)).get(topic, []))

    asyncio.run(check_all())


def count_signal_rows(orm: Orm) -> int:
    return sum(id.startswith("simpul-signal:") for id in orm.ids())


@contextmanager
def counting_signal_requests() -> Iterator[mock.Mock]:
    with mock.patch.object(signal_sender, "_send", side_effect=signal_sender._send) as send:
        yield send


@in_every_setup
@pytest.mark.each_value("kind", "database")
def test_signal_is_sent_at_commit_and_its_row_stays_until_the_job_ends(sp: Simpul, orm: Orm, pay: Any) -> None:
    data = {"z": "\0é😀", "n": 2**70, "like an ordering key": [{"a": {}, "key": "ada"}]}
    job = pay.options(keep=DAY_S).enqueue()
    with orm.transaction():
        orm.signal(job, "paid", data)
        orm.execute("SELECT 1")
        assert signals_of(job) == {}
    sweep(sp, pay.topic)
    assert (signals_of(job), count_signal_rows(orm)) == ({"paid": data}, 1)
    with sp.running_workers():
        wait_until(lambda: not orm.ids(), "an empty outbox")
    assert job.result(wait=0) == data


def test_rollback_drops_the_signals_of_its_transaction_or_savepoint(sp: Simpul, orm: Orm, pay: Any) -> None:
    job = pay.enqueue()
    with rolled_back(orm.transaction):
        orm.signal(job, "transaction")
    with orm.transaction():
        orm.signal(job, "before")
        orm.execute("SELECT 1")
        with rolled_back(orm.savepoint):
            orm.signal(job, "savepoint")
            orm.execute("SELECT 1")
        with orm.savepoint():
            orm.signal(job, "inside")
        orm.execute("SAVEPOINT by_hand")
        orm.signal(job, "manual savepoint")
        orm.execute("ROLLBACK TO SAVEPOINT by_hand")
    assert list(signals_of(job)) == ["before", "inside"]
    sweep(sp, pay.topic)
    assert list(signals_of(job)) == ["before", "inside"]


@pytest.mark.parametrize("dies", [False, True])
def test_signal_in_the_transaction_of_its_job_arrives_after_that_job(
    sp: Simpul, orm: Orm, pay: Any, caplog: Log, *, dies: bool
) -> None:
    with orm.fatal_transaction() if dies else orm.transaction():
        job = sp.job(pay.topic, orm.enqueue(pay.call()))
        orm.signal(job, "paid", 7)
    if dies:
        sweep(sp, pay.topic)
    assert (signals_of(job), caplog.text) == ({"paid": 7}, "")


def test_first_signal_of_a_name_wins_and_no_commit_overtakes_an_unsent_signal(sp: Simpul, orm: Orm, pay: Any) -> None:
    job = pay.enqueue()
    commit_signal(orm, job, "paid", "first", dies=True)
    commit_signal(orm, job, "approved", dies=True)
    commit_signal(orm, job, "paid", "second")
    assert list(signals_of(job).items()) == [("paid", "first"), ("approved", None)]


@once
def test_commit_and_relay_do_not_repeat_the_signals_of_a_job_that_has_many(sp: Simpul, orm: Orm, pay: Any) -> None:
    job = pay.enqueue()
    for number in range(5):
        commit_signal(orm, job, f"item {number}")
    with counting_signal_requests() as send:
        commit_signal(orm, job)
        sweep(sp, pay.topic)
    assert (send.call_count, len(signals_of(job))) == (1, 6)


def test_worker_deletes_the_signals_of_its_ended_jobs_without_a_sweep(
    sp: Simpul, orm: Orm, pay: Any, caplog: Log, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The jobs are not kept, so a sweep could not tell their end from their loss."""
    monkeypatch.setattr(relay.Sweeper, "due", mock.AsyncMock(return_value={}))
    *paid, unpaid = (pay.enqueue() for _ in range(9))
    with orm.transaction():
        orm.signal(unpaid, "reminded")
        for job in paid:
            orm.signal(job, "paid")
    with sp.running_workers():
        wait_until(lambda: count_signal_rows(orm) == 1, "the rows of the paid jobs to go")
    assert (orm.ids()[0].startswith(signal_row_id(unpaid.id)), caplog.text) == (True, "")


@once
@pytest.mark.parametrize("ends_in_worker", [False, True])
def test_dead_letter_gets_its_unsent_signal_before_the_row_is_deleted(
    sp: Simpul, orm: Orm, pay: Any, monkeypatch: pytest.MonkeyPatch, *, ends_in_worker: bool
) -> None:
    @sp.task(pay.topic)
    def fail() -> None:
        raise Reject("a bug")

    monkeypatch.setattr(relay._Run, "_sweep", mock.AsyncMock())
    job = fail.enqueue()
    commit_signal(orm, job, "paid", 7, dies=True)
    if ends_in_worker:
        with sp.running_workers():
            wait_until(lambda: not orm.ids(), "an empty outbox")
    else:
        with mock.patch.object(sp, "_relays", []), sp.running_workers():
            wait_until(lambda: job.status().state == "dead", "the dead letter")
        sweep(sp, pay.topic)
    assert (job.status().state, signals_of(job), orm.ids()) == ("dead", {"paid": 7}, [])


def test_signal_to_an_unknown_job_is_retried_for_keep_and_then_deleted_with_a_warning(
    sp: Simpul, orm: Orm, pay: Any, caplog: Log
) -> None:
    late, never = sp.job(pay.topic, "late"), sp.job(pay.topic, "never")
    commit_signal(orm, late, "paid", 7)
    commit_signal(orm, never)
    assert f"The signal 'paid' to job 'never' of {pay.topic!r} stays in the outbox" in caplog.text
    orm.sql("UPDATE {table} SET enqueued_at = enqueued_at - :age", age=DAY_S - 3600)
    sweep(sp, pay.topic)
    assert (count_signal_rows(orm), "is deleted" in caplog.text) == (2, False)
    pay.options(id="late").enqueue()
    orm.sql("UPDATE {table} SET enqueued_at = enqueued_at - 7200")
    sweep(sp, pay.topic)
    assert (signals_of(late), count_signal_rows(orm), caplog.text.count("is deleted")) == ({"paid": 7}, 1, 1)
    assert f"to job 'never' of {pay.topic!r} is deleted from the outbox after 24 hours" in caplog.text


def test_signal_outlasts_keep_while_its_job_has_a_row(sp: Simpul, orm: Orm, pay: Any) -> None:
    sp.topic(pay.topic).pause()
    job = sp.job(pay.topic, *orm.commit(pay.call()))
    commit_signal(orm, job, "paid", 7)
    orm.sql("UPDATE {table} SET enqueued_at = enqueued_at - :age", age=2 * DAY_S)
    with pytest.raises(SimpulError, match="paused"):
        sweep(sp, pay.topic)
    assert count_signal_rows(orm) == 1
    sp.topic(pay.topic).resume()
    sweep(sp, pay.topic)
    assert signals_of(job) == {"paid": 7}


def test_signal_to_a_cancelled_job_is_deleted_with_the_row_of_that_job(sp: Simpul, orm: Orm, pay: Any) -> None:
    job = sp.job(pay.topic, *orm.commit(pay.call()))
    job.cancel()
    commit_signal(orm, job)
    sweep(sp, pay.topic)
    assert orm.ids() == []


@once
def test_full_topic_with_a_backlog_of_rows_delays_no_signal(sp: Simpul, orm: Orm, pay: Any) -> None:
    sp.topic(pay.topic).configure(max_length=1)
    job = pay.enqueue()
    orm.commit_and_die(*(pay.call() for _ in range(3)))
    with mock.patch.object(relay, "BATCH_SIZE", 1), sp.running_workers():
        commit_signal(orm, job, dies=True)
        orm.sql("UPDATE {table} SET check_at = 0")
        wait_until(lambda: sp.topic(pay.topic).status().delayed == 1 and count_signal_rows(orm) == 0, "the next job")
    assert len(orm.ids()) == 3


@once
def test_full_journal_is_reported_once_and_blocks_no_other_signal(sp: Simpul, orm: Orm, pay: Any, caplog: Log) -> None:
    full, other = pay.enqueue(), pay.enqueue()
    for _ in range(100):
        full.send("item")
    with orm.transaction():
        orm.signal(full, "paid")
        orm.signal(other, "paid", 7)
    sweep(sp, pay.topic)
    assert (signals_of(other), count_signal_rows(orm)) == ({"paid": 7}, 2)
    (warning,) = caplog.messages
    assert f"to job {full.id!r} of {pay.topic!r} was not delivered from the outbox: JournalFull" in warning


@once
def test_signal_after_the_timeout_of_its_wait_is_reported_once(sp: Simpul, orm: Orm, pay: Any, caplog: Log) -> None:
    @sp.task(pay.topic)
    def give_up() -> None:
        with suppress(TimeoutError):
            current_job().wait_for("paid", timeout=0.001)
        current_job().sleep("rest", DAY_S)

    job = give_up.enqueue()
    with sp.running_workers():
        wait_until(lambda: "rest" in job.status().steps, "the timeout")
    commit_signal(orm, job)
    sweep(sp, pay.topic)
    assert (signals_of(job), caplog.text.count("the job's wait for it has timed out")) == ({}, 1)


def test_signal_reaches_only_the_copy_in_its_subscription(sp: Simpul, orm: Orm, name: Callable[[], str]) -> None:
    topic = sp.topic(f"django:{name()}")
    billing, audit = topic.subscribe("billing"), topic.subscribe("audit")
    (job_id,) = orm.commit(sp.task(billing, name="pay")(wait_for_payment).call())
    commit_signal(orm, sp.job(billing, job_id), "paid", 7, dies=True)
    sweep(sp, topic.name)
    assert [signals_of(sp.job(copy, job_id)) for copy in (billing, audit)] == [{"paid": 7}, {}]
    billing.consume()[0].ack()
    sweep(sp, topic.name)
    assert count_signal_rows(orm) == 1  # the job can still be published again
    audit.consume()[0].ack()
    sweep(sp, topic.name)
    assert orm.ids() == []


def test_jobs_with_one_id_in_two_topics_get_only_their_own_signals(sp: Simpul, orm: Orm, pay: Any) -> None:
    twin = sp.task(f"{pay.topic}-twin", name="pay")(wait_for_payment)
    first, second = (task.options(id="order-7").enqueue() for task in (pay, twin))
    commit_signal(orm, first, "first", dies=True)
    commit_signal(orm, second, "second")
    sweep(sp, pay.topic)
    assert [list(signals_of(job)) for job in (first, second)] == [["first"], ["second"]]


@dataclass
class Payment:
    amount: Decimal
    at: datetime


@once
def test_data_arrives_as_with_job_signal_also_if_an_argument_would_need_notes(sp: Simpul, orm: Orm, pay: Any) -> None:
    payment = Payment(Decimal("12.50"), datetime(2031, 3, 29, 9, tzinfo=ZoneInfo("Europe/Rome")))
    values = [payment, {7: (1.0, None)}, pay.call(), "text", 0, None, json.loads("[" * 128 + "]" * 128)]
    direct, relayed = pay.enqueue(), pay.enqueue()
    with orm.fatal_transaction():
        for number, value in enumerate(values):
            direct.signal(str(number), value)
            orm.signal(relayed, str(number), value)
        payment.amount = Decimal(0)
    sweep(sp, pay.topic)
    assert repr(signals_of(relayed)) == repr(signals_of(direct))


@pytest.mark.parametrize("database", ["sqlite"], indirect=True)
def test_signal_that_the_cluster_would_refuse_raises_before_the_commit(sp: Simpul, orm: Orm, pay: Any) -> None:
    job = pay.enqueue()
    with orm.transaction():
        for target, name, data in (
            (job, "", None),
            (job, "a\nb", None),
            (job, 7, None),
            (job, "é" * 257, None),
            (job, "paid", "x" * 256 * 1024),
            (job, "paid", float("nan")),
            (job, "paid", json.loads("[" * 129 + "]" * 129)),
            (sp.job(pay.topic, ""), "paid", None),
        ):
            with pytest.raises(ValueError, match=r"signal|NaN"):
                orm.signal(target, name, data)
        with pytest.raises(TypeError, match="no form in JSON"):
            orm.signal(job, "paid", object())
        with pytest.raises(ValueError if isinstance(orm, Django) else TypeError, match="job"):
            orm.signal(job.id, "paid")
        with pytest.raises(ValueError, match="reserved"):
            orm.enqueue(pay.options(id=signal_row_id(job.id)).call())
        orm.signal(job, "largest", "x" * (256 * 1024 - 2))
    assert (list(signals_of(job)), count_signal_rows(orm)) == (["largest"], 1)


@once
def test_unreadable_signal_blocks_no_other(sp: Simpul, orm: Orm, pay: Any, caplog: Log) -> None:
    job = pay.enqueue()
    commit_signal(orm, job, "broken", dies=True)
    orm.sql("UPDATE {table} SET job = '['")
    commit_signal(orm, job, dies=True)
    sweep(sp, pay.topic)
    assert (list(signals_of(job)), count_signal_rows(orm)) == (["paid"], 2)
    assert [record.levelno for record in caplog.records] == [logging.ERROR]


@once
@pytest.mark.slow
def test_burst_sends_the_signals_before_it_ends(
    sp: Simpul, orm: Orm, pay: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(relay._Run, "_sweep", mock.AsyncMock())
    job = pay.options(keep=DAY_S).enqueue()
    commit_signal(orm, job, "paid", 7, dies=True)
    commit_signal(orm, sp.job(pay.topic, "unknown"), dies=True)
    sp.run_workers(burst=True)
    assert (job.result(wait=0), count_signal_rows(orm)) == (7, 1)


@once
def test_deleting_its_row_as_the_manual_says_lets_a_rerun_drop_a_signal(sp: Simpul, orm: Orm, pay: Any) -> None:
    @sp.task(pay.topic)
    def offer() -> None:
        current_job().step("price", int)
        current_job().wait_for("approved")
        current_job().sleep("cool-off", DAY_S)

    job = offer.options(id="order-7").enqueue()
    commit_signal(orm, job, "approved")
    commit_signal(orm, job, "paid")
    with sp.running_workers():
        wait_until(lambda: "cool-off" in job.status().steps, "the sleep")
    (delete,) = (block.text for block in page("docs/reference/outbox.md").blocks if block.text.startswith("DELETE"))
    orm.sql(delete.replace("{", "{{").replace("'orders'", ":topic"), topic=pay.topic)
    sp.topic(pay.topic).rerun([job.id], step="price", drop_signals=["approved"], keep_signals=["paid"])
    sweep(sp, pay.topic)
    assert (list(signals_of(job)), count_signal_rows(orm)) == (["paid"], 1)


def test_commit_during_an_outage_succeeds_and_keeps_its_signal(
    kind: Callable[..., Orm], database: sqlalchemy.URL, caplog: Log
) -> None:
    with Simpul(f"127.0.0.1:{free_port()}", timeout=0.05) as sp, opened(kind, sp, database) as orm:
        commit_signal(orm, sp.job("django:orders", "order-7"))
        assert count_signal_rows(orm) == 1
    assert "stays in the outbox for a worker to publish: NoAnswer" in caplog.text


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "database"), [(SqlAlchemy, "postgresql")], indirect=True)
def test_job_gets_its_delivered_signal_again_after_redis_has_lost_its_data(
    kind: Callable[..., Orm], database: sqlalchemy.URL, tmp_path: Path
) -> None:
    with (
        redis_server(tmp_path / "redis") as redis,
        cluster(tmp_path, redis.url, 1) as (node,),
        Simpul(node.url, timeout=DEADLINE_S) as sp,
        opened(kind, sp, database) as orm,
    ):
        pay = sp.task("orders", name="pay")(wait_for_payment)
        job = sp.job("orders", *orm.commit(pay.call()))
        commit_signal(orm, job, "paid", 7)
        assert signals_of(job) == {"paid": 7}
        with redis.client() as store:
            store.flushall()
        with sp.running_workers():
            wait_until(lambda: not orm.ids(), "an empty outbox")
        assert job.result(wait=0) == 7


async def test_async_client_and_async_connection_send_signals(asp: AsyncSimpul, pay: Any, tmp_path: Path) -> None:
    engine = async_engine_of(sqlalchemy.make_url(f"sqlite:///{tmp_path}/shop.db"))
    outbox, job = Outbox(asp, engine, sqlalchemy.MetaData()), pay.enqueue()
    async with engine.begin() as connection:
        await connection.run_sync(outbox.table.create)
        outbox.signal(connection, asp.job(job.topic, job.id), "by connection")
    assert signals_of(job) == {}  # a connection has no event after its commit
    async with AsyncSession(engine) as session, session.begin():
        outbox.signal(session, asp.job(job.topic, job.id), "by session")
    await engine.dispose()
    assert list(signals_of(job)) == ["by connection", "by session"]


def test_drain_sends_the_signals_of_a_test_that_rolls_back(urls: list[str], name: Any, tmp_path: Path) -> None:
    engine = sqlalchemy.create_engine(f"sqlite:///{tmp_path}/test.db")
    with isolated(urls[0]) as simpul, Simpul(urls[0]) as sp, engine.connect() as connection:
        outbox = Outbox(sp, engine, sqlalchemy.MetaData())
        outbox.table.create(connection)
        job = outbox.enqueue(connection, sp.task(name(), name="pay")(wait_for_payment).call())
        simpul.drain()
        outbox.signal(connection, job, "paid", 7)
        assert (simpul.drain(), job.result(wait=0)) == (1, 7)
        assert connection.execute(outbox.table.select()).all() == []
        sp._workers.clear()
    engine.dispose()
