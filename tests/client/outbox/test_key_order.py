"""The order of an ordering key in a relay, above all while one sweep is busy, and the other serves new rows."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest import mock

import pytest
from simpul import Simpul, TaskCall
from simpul.aio.base_client import AsyncBaseClient
from simpul.outbox.rows import KEY_START, key_text
from simpul.sqlalchemy.store import SqlStore

from tests.client.outbox.orms import Django, Orm, SqlAlchemy
from tests.harness.support import eventually, wait_until

pytestmark = pytest.mark.slow

once = pytest.mark.parametrize(("kind", "database"), [(SqlAlchemy, "postgresql")], indirect=True)


def stall(note: Any) -> TaskCall:
    """The job at whose lookup a sweep stalls."""
    return note.options(id="stall").call("stall")


@contextmanager
def stalled_sweep(sp: Simpul, orm: Orm, *backlog: TaskCall) -> Iterator[None]:
    """Starts workers, and commits `backlog`. One sweep stalls until the block ends, and then all jobs run."""
    has_stalled, may_continue, send = threading.Event(), threading.Event(), AsyncBaseClient._call

    async def hold_back(client: Any, call: Any, **options: Any) -> Any:
        if call.path == "/queue/find" and b'"stall"' in call.body:
            has_stalled.set()
            await eventually(may_continue.is_set, "the end of the stall")
        return await send(client, call, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(AsyncBaseClient, "_call", hold_back)
        with sp.running_workers():
            if backlog:
                commit_for_relay(orm, *backlog)
            wait_until(has_stalled.is_set, "the stall")
            try:
                yield
            finally:
                may_continue.set()
            wait_until(lambda: not orm.ids(), "an empty outbox")


def commit_for_relay(orm: Orm, *calls: TaskCall) -> None:
    """The rows are due at once, as those of a `Connection` are."""
    with (
        mock.patch("simpul.sqlalchemy.outbox.FIRST_CHECK_S", 0),
        mock.patch("simpul.django.outbox.store.FIRST_CHECK_S", 0),
    ):
        orm.commit_and_die(*calls)


@pytest.mark.each_value
@pytest.mark.parametrize("edited", [2, pytest.param(110, marks=pytest.mark.release)])
def test_later_job_of_a_key_waits_for_the_backlog_and_that_of_another_key_does_not(
    sp: Simpul, orm: Orm, note: Any, ran: list, edited: int
) -> None:
    keys = [f"\"é😀'%_/\\{number}" for number in range(edited)]
    with stalled_sweep(sp, orm, stall(note), *(note.options(key=key).call([key, "old"]) for key in keys)):
        edits = [note.options(key=key).call([key, "new"]) for key in keys]
        commit_for_relay(orm, *edits, note.options(key="other").call("other"))
        wait_until(lambda: "other" in ran, "the job of another key")
    for key in keys:
        assert [value for value in ran if value[0] == key] == [[key, "old"], [key, "new"]]


@once
@pytest.mark.parametrize("is_lost", [False, True], ids=["not-yet-due", "lost"])
def test_later_job_of_a_key_waits_for_the_rows_that_a_starting_relay_checks(
    sp: Simpul, orm: Orm, note: Any, ran: list, is_lost: bool
) -> None:
    keyed = note.options(key="ada")
    (orm.commit if is_lost else orm.commit_and_die)(stall(note), keyed.call("old"))
    note._topic.purge()
    orm.sql("UPDATE {table} SET check_at = check_at + 3600")
    with stalled_sweep(sp, orm):
        commit_for_relay(orm, keyed.call("new"), note.call("other"))
        wait_until(lambda: "other" in ran, "the job without a key")
    assert [value for value in ran if value in ("old", "new")] == ["old", "new"]


@once
def test_job_does_not_wait_for_a_row_that_is_published_unreadable_newer_or_has_the_key_as_an_argument(
    sp: Simpul, orm: Orm, note: Any, ran: list
) -> None:
    keyed = note.options(key="ada")
    orm.commit(keyed.call("published"))
    orm.commit_and_die(
        stall(note),
        note.options(key="bob").call({"key": "ada"}),
        keyed.options(id="unreadable").call("unreadable"),
        keyed.options(id="newer").call("newer"),
    )
    orm.sql("UPDATE {table} SET job = '[' || job WHERE id = 'unreadable'")
    orm.sql("UPDATE {table} SET enqueued_at = enqueued_at + 3600 WHERE id = 'newer'")
    with stalled_sweep(sp, orm):
        commit_for_relay(orm, keyed.call("new"))
        wait_until(lambda: "new" in ran, "the new job")
        orm.sql("DELETE FROM {table} WHERE id IN ('unreadable', 'newer')")
    assert ran.index("published") < ran.index("new")


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("kind", [SqlAlchemy], indirect=True)
def test_jobs_of_a_key_keep_their_order_within_one_tick_of_the_clock(
    sp: Simpul, orm: Orm, note: Any, ran: list
) -> None:
    """Before Python 3.13, a tick lasts 16 ms on Windows. A test may also freeze the time."""
    keyed = note.options(key="ada")
    with mock.patch("time.time", return_value=time.time()), sp.running_workers():
        orm.commit(note.call("started"))
        wait_until(lambda: not orm.ids(), "the relay's start")
        with orm.transaction():
            for number in range(20):
                orm.outbox.enqueue(orm.session.connection(), keyed.call(number))
        wait_until(lambda: not orm.ids(), "an empty outbox")
    assert ran == ["started", *range(20)]


@pytest.mark.parametrize("kind", [Django, SqlAlchemy], indirect=True)
def test_store_lists_the_key_of_a_job_whatever_its_arguments_and_headers(orm: Orm, note: Any) -> None:
    lookalike, long = {"owner": {}, "key": "bob", "task": "\0"}, "é😀" * 5_000
    options = {"headers": {"key": "bob", "long": "é" * 1_900}, "delay": 1 / 3, "ttl": 1e7 / 3, "keep": 1e7 / 3}
    keys = ["ada", '"' * 512, "😀" * 128, '},"key":"bob', "a\\", "{}"]
    calls = [note.options(key=key, **options).call([lookalike, long, lookalike]) for key in keys]
    ids = orm.commit_and_die(note.call(lookalike), note.call(value=lookalike), *calls)
    store = orm.outbox.store if isinstance(orm, Django) else SqlStore(orm.engine, orm.outbox.table)

    def listed(*texts: str) -> list[tuple[str, str]]:
        return [(row.id, row.key) for row in store.keys(note._topic.name, texts, None) if row.key]

    expected = list(zip(ids[2:], keys, strict=True))
    assert listed(KEY_START) == expected
    assert [listed(key_text(key)) for key in keys] == [[row] for row in expected]
