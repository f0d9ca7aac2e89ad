"""A relay's connection goes silent, or the program forks, at each stage of a query."""

import asyncio
import multiprocessing
import threading
from unittest import mock

import pytest
from simpul.outbox import relay
from simpul.sqlalchemy import Outbox, connections, first_connect
from sqlalchemy import MetaData, StaticPool, create_engine, event

from tests.client.outbox.orms import AsyncSqlAlchemy, Django, SqlAlchemy, opened
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = pytest.mark.slow


class SilencingProxy(Proxy):
    """Passes nothing more on the first connection that sends `trigger`."""

    trigger: bytes | None = None

    async def edit_request(self, chunk, rest):
        if self.trigger is not None and self.trigger in chunk:
            self.trigger = None
            await rest.read()
        return chunk


@pytest.fixture
def proxy(database):
    thread = ProxyThread()
    yield SilencingProxy(thread, database.port)
    thread.stop()


STAGES = {"connect": b"", "initialize": b"version()", "select": b"ORDER BY", "delete": b"DELETE"}


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
@pytest.mark.parametrize(
    ("kind", "stage"),
    [
        (kind, stage)
        for kind in (Django, SqlAlchemy, AsyncSqlAlchemy)
        for stage in STAGES
        if (kind, stage) != (Django, "initialize")
    ],
)
@pytest.mark.each_value
def test_relay_warns_of_a_silent_connection_and_continues_with_a_new_one(
    sp, name, database, proxy, *, kind, stage, monkeypatch, caplog
):
    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 0.02)
    monkeypatch.setattr(relay, "_QUERY_TIMEOUT_S", 0.3)
    monkeypatch.setattr(first_connect, "_WAIT_S", 0.2)
    task = sp.task(name(), name="note")(lambda: None)
    with opened(kind, sp, database.set(port=proxy.port)) as orm, opened(SqlAlchemy, sp, database) as direct:
        sp._relays.pop()
        (orm if kind is Django else direct).commit_and_die(task.call())  # the relay's engine has not connected yet
        direct.table, proxy.trigger = orm.table, STAGES[stage]
        with sp.running_workers():
            wait_until(lambda: direct.sql("UPDATE {table} SET check_at = 0") or not direct.ids(), "an empty outbox")
        proxy.drop()
        wait_until(lambda: all(thread.name != "simpul-outbox" for thread in threading.enumerate()), "the last query")
    assert proxy.trigger is None
    assert "the database has not responded" in caplog.text


async def test_query_that_is_only_slow_gets_more_time(monkeypatch):
    async def run(query):
        await asyncio.sleep(0.05)
        return query()

    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 0.001)
    monkeypatch.setattr(relay, "_QUERY_TIMEOUT_S", 0.01)
    store = mock.Mock(run=run, due=mock.Mock(return_value=[]))
    running = relay._Run(store, mock.Mock(), mock.Mock(), ["topic"])
    await asyncio.to_thread(wait_until, lambda: store.due.called, "the end of a query")
    await running.stop()


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("stage", ["connect", "before_cursor_execute"])
@pytest.mark.parametrize("is_in_memory", [False, True], ids=["file", "memory"])
@pytest.mark.parametrize("disposes", [False, True], ids=["same-pool", "new-pool"])
@pytest.mark.each_value
def test_child_that_is_forked_while_the_relay_uses_the_engine_can_connect(
    sp, tmp_path, monkeypatch, *, stage, is_in_memory, disposes
):
    monkeypatch.setattr(first_connect, "_WAIT_S", 2 * DEADLINE_S)
    options = {"poolclass": StaticPool, "connect_args": {"check_same_thread": False}} if is_in_memory else {}
    engine = create_engine("sqlite://" if is_in_memory else f"sqlite:///{tmp_path}/shop.db", **options)
    Outbox(sp, engine, MetaData())
    is_at_stage, has_forked = threading.Event(), threading.Event()

    @event.listens_for(engine, stage)
    def stall(*_):
        if not is_at_stage.is_set():
            is_at_stage.set()
            assert has_forked.wait(DEADLINE_S)

    def query(connecting):
        with connecting() as connection:
            connection.exec_driver_sql("SELECT 1")

    def in_child():
        if disposes:
            engine.dispose(close=False)
        query(engine.connect)

    child = multiprocessing.get_context("fork").Process(target=in_child)
    relaying = threading.Thread(target=query, args=(sp._relays[-1]._store._transaction,))
    relaying.start()
    assert is_at_stage.wait(DEADLINE_S)
    child.start()
    has_forked.set()
    relaying.join()
    child.join(DEADLINE_S)
    child.kill()
    engine.dispose()
    assert child.exitcode == 0


def test_relay_returns_to_the_pool_some_time_after_a_cancelled_query(tmp_path, monkeypatch):
    engine = create_engine(f"sqlite:///{tmp_path}/shop.db")
    first_connect.share_first_connect_lock(engine)
    connect = connections.connect_for_relay(engine, has_own_loop=False)
    monkeypatch.setattr(connections, "time", mock.Mock(monotonic=iter([0, 15, 16, 600]).__next__))
    with pytest.raises(asyncio.CancelledError), connect(engine):
        raise asyncio.CancelledError
    for pooled in (0, 1):
        with connect(engine):
            assert engine.pool.checkedout() == pooled
    engine.dispose()
