"""A row is marked once the cluster has its job. So a relay can tell a job that has ended long ago from a lost one."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest import mock

import pytest
from simpul import AsyncSimpul, MessageUnknown, Simpul
from simpul.outbox import rows
from simpul.sqlalchemy import Outbox
from sqlalchemy import MetaData

from tests.client.outbox.orms import Orm, SqlAlchemy, opened
from tests.client.outbox.setups import with_rounded_floats
from tests.harness.support import cluster, redis_server, wait_until

pytestmark = pytest.mark.each_value

DAY_S = 86400
once = pytest.mark.parametrize(("kind", "database"), [(SqlAlchemy, "sqlite")], indirect=True)


@contextmanager
def later(seconds: float) -> Iterator[None]:
    with mock.patch.object(rows, "time", mock.Mock(time=lambda: time.time() + seconds)):
        yield


def work_until_empty(sp: Simpul, orm: Orm) -> None:
    with sp.running_workers():
        wait_until(lambda: not orm.ids(), "an empty outbox")


def end_and_forget(note: Any) -> None:
    """As a worker without the outbox does, and then the end of `keep`."""
    while messages := note._topic.consume():
        messages[0].ack()
        note._topic.purge(ids=[messages[0].id])


@with_rounded_floats
def test_relay_that_starts_after_days_runs_only_the_unpublished_rows(
    sp: Simpul, orm: Orm, note: Any, ran: list, caplog
) -> None:
    orm.commit(note.call("old"), note.options(key="ada").call("old, with a key"))
    end_and_forget(note)
    orm.commit_and_die(note.call("unpublished"))
    with later(3 * DAY_S):
        work_until_empty(sp, orm)
    assert ran == ["unpublished"]
    assert "are deleted from the outbox" in caplog.text


@once
def test_job_that_a_full_topic_has_dropped_runs_after_days(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    note._topic.configure(max_length=1, overflow="drop_oldest")
    orm.commit(note.call("dropped"))
    note.enqueue("newer")
    with later(3 * DAY_S):
        work_until_empty(sp, orm)
    assert ran == ["newer", "dropped"]


@once
def test_row_that_a_relay_has_published_is_marked_too(sp: Simpul, orm: Orm, note: Any, ran: list) -> None:
    note._topic.pause(publish=False)
    orm.commit_and_die(note.call("old"))
    with sp.running_workers():
        wait_until(lambda: note._topic.status().ready, "the job")
        wait_until(lambda: orm.sql("SELECT check_at FROM {table}")[0] % 1 == rows.PUBLISHED_FRACTION, "the mark")
    note._topic.resume()
    end_and_forget(note)
    with later(3 * DAY_S):
        work_until_empty(sp, orm)
    assert ran == []


@once
def test_job_that_waited_in_its_row_for_its_delay_is_not_taken_for_an_old_one(sp: Simpul, orm: Orm, note: Any) -> None:
    orm.commit(note.options(delay=366 * DAY_S).call("far"))
    with later(3 * DAY_S), sp.running_workers():
        wait_until(lambda: note._topic.status().delayed, "the job")


@once
def test_dropped_job_that_its_topic_refuses_for_days_still_runs(sp: Simpul, orm: Orm, note: Any, ran, caplog) -> None:
    orm.commit(note.call("dropped"))
    note._topic.purge()
    note._topic.pause(consume=False)
    with sp.running_workers():
        wait_until(lambda: "cannot be relayed" in caplog.text, "the refusal")
    note._topic.resume()
    with later(3 * DAY_S):
        work_until_empty(sp, orm)
    assert ran == ["dropped"]


@pytest.mark.slow
@once
def test_old_job_runs_if_redis_has_lost_its_data_since(kind, database, tmp_path) -> None:
    with (
        redis_server(tmp_path / "redis") as redis,
        cluster(tmp_path, redis.url, 1) as (node,),
        Simpul(node.url) as sp,
        opened(kind, sp, database) as orm,
    ):
        ran: list[str] = []
        note = sp.task("shop", name="note")(ran.append)
        orm.commit(note.call("lost"))
        with redis.client() as store:
            store.flushall()
        wait_until(lambda: node.get("/cluster/emptied").json["generation"], "the node to notice")
        with later(3 * DAY_S):
            work_until_empty(sp, orm)
        assert ran == ["lost"]


def test_cancel_by_id_raises_until_the_row_is_published(sp: Simpul, orm: Orm, note: Any) -> None:
    (unpublished,) = orm.commit_and_die(note.call(1))
    with pytest.raises(MessageUnknown, match="outbox"):
        sp.job(note.topic, unpublished).cancel()
    assert sp.job(note.topic, "never enqueued").cancel() is False
    assert sp.job(note.topic, *orm.commit(note.call(2))).cancel() is True


@once
async def test_async_cancel_by_id_raises_for_an_unpublished_row_and_an_unreadable_table(
    asp: AsyncSimpul, orm: Any, note: Any
) -> None:
    Outbox(asp, orm.engine, MetaData())
    (unpublished,) = orm.commit_and_die(note.call(1))
    with pytest.raises(MessageUnknown, match="waits in an outbox"):
        await asp.job(note.topic, unpublished).cancel()
    assert await asp.job(note.topic, "never enqueued").cancel() is False
    orm.sql("DROP TABLE {table}")
    with pytest.raises(MessageUnknown, match="no such table"):
        await asp.job(note.topic, unpublished).cancel()
