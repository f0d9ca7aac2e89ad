"""What the outbox for SQLAlchemy does beyond the guarantees that all outboxes share."""

import asyncio
import subprocess
import sys
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from alembic.autogenerate import compare_metadata, produce_migrations, render_python_code
from alembic.migration import MigrationContext
from simpul import AsyncJob, AsyncSimpul, IdTaken, MessageUnknown, Simpul, TaskCall
from simpul.outbox import relay
from simpul.outbox.relay import Sweeper
from simpul.sqlalchemy import Outbox
from simpul.sqlalchemy.store import SqlStore
from simpul.testing.isolation import isolated
from sqlalchemy import URL, Engine, MetaData, NullPool, StaticPool, create_engine, event, func, select
from sqlalchemy.exc import OperationalError
from sqlalchemy.ext.asyncio import (
    AsyncEngine,
    AsyncSession,
    async_scoped_session,
    async_sessionmaker,
    create_async_engine,
)
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column, scoped_session, sessionmaker
from sqlalchemy.util import greenlet_spawn

from tests.client.outbox.orms import async_engine_of
from tests.client.outbox.setups import SERIALIZABLE
from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.support import DEADLINE_S, eventually, wait_until

on_sqlite = pytest.mark.parametrize("database", ["sqlite"], indirect=True)


@pytest.fixture
def engine(database: URL) -> Iterator[Engine]:
    engine = create_engine(database)
    yield engine
    engine.dispose()


@pytest.fixture
async def async_engine(engine: Engine) -> AsyncIterator[AsyncEngine]:
    async_engine = async_engine_of(engine.url)
    yield async_engine
    await async_engine.dispose()


def create_outbox(client: Any, relay_engine: Any, engine: Engine) -> Outbox[Any]:
    outbox = Outbox(client, relay_engine, MetaData())
    outbox.table.create(engine)
    return outbox


def count_rows(outbox: Outbox[Any], engine: Engine) -> int:
    with engine.connect() as connection:
        return connection.scalar(select(func.count()).select_from(outbox.table))


@pytest.mark.slow
async def test_async_client_serves_both_kinds_of_session(
    asp: AsyncSimpul, name: Callable[[], str], engine: Engine, async_engine: AsyncEngine
) -> None:
    outbox = create_outbox(asp, async_engine, engine)

    @asp.task(name())
    async def day_of(order: int) -> date:
        async with async_engine.connect():  # the relay leaves it the only connection
            return date(2030, 1, order)

    def enqueue_in_thread() -> AsyncJob[date]:
        with Session(engine) as session, session.begin():
            return outbox.enqueue(session, day_of.call(2))

    scoped = async_scoped_session(async_sessionmaker(async_engine), asyncio.current_task)
    jobs = [outbox.enqueue(scoped, day_of.call(1))]
    await scoped.commit()
    await scoped.remove()
    jobs.append(await asyncio.to_thread(enqueue_in_thread))
    async with asp.running_workers():
        assert [await job.result(wait=DEADLINE_S) for job in jobs] == [date(2030, 1, 1), date(2030, 1, 2)]
        await eventually(lambda: asyncio.to_thread(lambda: count_rows(outbox, engine) == 0), "an empty outbox")
    outbox._blocking_client.close()


def test_rows_with_one_id_add_one_job_to_each_topic(sp: Simpul, name: Callable[[], str], engine: Engine) -> None:
    outbox, ran = create_outbox(sp, engine, engine), []
    first, second = (sp.task(name(), name="note")(ran.append).options(id="7") for _ in range(2))
    session = scoped_session(sessionmaker(engine))
    for calls in ([first.call("first"), first.call("same transaction")], [first.call("later"), second.call("other")]):
        assert {outbox.enqueue(session, call).id for call in calls} == {"7"}
        session.commit()
    with sp.running_workers():
        wait_until(lambda: count_rows(outbox, engine) == 0, "an empty outbox")
    assert sorted(ran) == ["first", "other"]


def test_expired_row_does_not_take_a_later_row_of_its_id_with_it(
    sp: Simpul, name: Callable[[], str], engine: Engine
) -> None:
    outbox, ran = create_outbox(sp, engine, engine), []
    task = sp.task(name(), name="note")(ran.append).options(id="7", ttl=3600)
    with engine.begin() as connection, Session(connection) as session:  # so only relays publish
        outbox.enqueue(session, task.call("expired"))
        session.flush()
        session.execute(outbox.table.update().values(enqueued_at=0, check_at=0))
        outbox.enqueue(session, task.call("later"))
        session.commit()

    async def send(steps: Any) -> Any:
        return sp._run(steps)

    store = SqlStore(engine, outbox.table)
    asyncio.run(Sweeper(store, outbox._publisher, send, store.run).check(task.topic, ["7"], before=1))
    assert count_rows(outbox, engine) == 1
    with sp.running_workers():
        wait_until(lambda: count_rows(outbox, engine) == 0, "an empty outbox")
    assert ran == ["later"]


def test_end_of_a_job_does_not_delete_a_row_that_is_enqueued_with_its_id_afterwards(
    sp: Simpul, name: Callable[[], str], engine: Engine, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A job from outside the outbox is not kept, so its id is free again while the deletion is pending."""
    outbox, may_delete, is_deleting = create_outbox(sp, engine, engine), threading.Event(), threading.Event()
    task, read = sp.task(name(), name="note")(lambda: None).options(id="7"), SqlStore.read

    def read_late(*arguments: Any) -> Any:
        is_deleting.set()
        may_delete.wait(DEADLINE_S)
        return read(*arguments)

    monkeypatch.setattr(SqlStore, "read", read_late)
    with sp.running_workers():
        task.enqueue()
        assert is_deleting.wait(DEADLINE_S)
        with engine.begin() as connection, Session(connection) as session, session.begin():  # it does not publish
            outbox.enqueue(session, task.options(delay=3600).call())
        may_delete.set()
    assert count_rows(outbox, engine) == 1


def test_relay_serves_topics_whose_workers_have_no_relay(sp: Simpul, name: Callable[[], str], engine: Engine) -> None:
    outbox, foreign = create_outbox(sp, engine, engine), sp.topic(name())
    sp.task(name(), name="own")(lambda: None)
    with engine.begin() as connection, Session(connection) as session:
        job = outbox.enqueue(session, TaskCall("resize", ["a.png"]), topic=foreign.name)
        session.commit()
        assert foreign.status().ready == 0  # the outer transaction may still roll back
    with sp.running_workers():
        (message,) = foreign.consume(wait=DEADLINE_S)
    assert (message.id, message.data) == (job.id, {"task": "resize", "args": ["a.png"], "kwargs": {}})


def test_session_without_a_default_bind_uses_the_engine_of_the_outbox(
    sp: Simpul, name: Callable[[], str], engine: Engine
) -> None:
    outbox = create_outbox(sp, engine, engine)
    with Session() as session, session.begin():
        job = outbox.enqueue(session, TaskCall("resize"), topic=name())
    assert job.status().state == "ready"


class Base(DeclarativeBase):
    pass


class Order(Base):
    __tablename__ = "orders"
    id: Mapped[int] = mapped_column(primary_key=True)


@pytest.mark.parametrize("has_default", [False, True])
def test_session_with_several_binds_adds_the_row_in_its_transaction_on_the_database_of_the_outbox(
    sp: Simpul, name: Callable[[], str], engine: Engine, tmp_path: Path, has_default: bool
) -> None:
    other = create_engine(f"sqlite:///{tmp_path}/other.db", poolclass=NullPool)
    outbox = create_outbox(sp, create_engine(engine.url, poolclass=NullPool), engine)
    Base.metadata.create_all(engine)
    with engine.connect() as connection, Session(other if has_default else None, binds={Base: connection}) as session:
        connection.begin()
        outbox.enqueue(session, TaskCall("resize"), topic=name())
        session.flush()
        assert connection.scalar(select(func.count()).select_from(outbox.table)) == 1
        session.add(Order())
        session.commit()
        connection.rollback()
    assert count_rows(outbox, engine) == 0


@pytest.mark.parametrize("is_bound", [False, True])
def test_outboxes_of_two_databases_share_a_metadata_and_a_session(
    sp: Simpul, name: Callable[[], str], tmp_path: Path, is_bound: bool
) -> None:
    metadata = MetaData()
    engines = [create_engine(f"sqlite:///{tmp_path}/{number}.db", poolclass=NullPool) for number in range(2)]
    outboxes = [Outbox(sp, engine, metadata) for engine in engines]
    for engine in engines:
        metadata.create_all(engine)
    with Session(engines[0], binds={Base: engines[1]}) if is_bound else Session() as session, session.begin():
        for outbox in outboxes:
            outbox.enqueue(session, TaskCall("resize"), topic=name())
    assert list(map(count_rows, outboxes, engines)) == [1, 1]


@on_sqlite
@pytest.mark.parametrize("difference", [None, "database", "schema"])
def test_rows_that_no_relay_reads_are_warned_of_once(
    sp: Simpul, name: Callable[[], str], engine: Engine, caplog: pytest.LogCaptureFixture, difference: str | None
) -> None:
    outbox, other = create_outbox(sp, engine, engine), create_engine("sqlite://")
    outbox.table.create(other)
    binds = {"database": other, "schema": engine.execution_options(schema_translate_map={None: "main"})}
    for _ in range(2):
        with Session(binds={Base: binds.get(difference, engine)}) as session, session.begin():
            outbox.enqueue(session, TaskCall("resize"), topic=name())
    other.dispose()
    assert caplog.text.count("but its relay reads") == (difference is not None)
    assert ("give Outbox() the engine of the transaction" in caplog.text) == (difference is not None)


async def test_adrain_runs_the_jobs_of_a_test_that_rolls_back_and_never_uses_the_real_engine(
    urls: list[str], name: Callable[[], str], tmp_path: Path, engine: Engine, async_engine: AsyncEngine
) -> None:
    with isolated(urls[0]) as simpul:
        sp = AsyncSimpul()
        outbox = create_outbox(sp, create_engine(f"sqlite:///{tmp_path}/production.db"), engine)

        @sp.task(name())
        async def fulfil(order: int) -> int:
            return await connection.scalar(select(order))

        async with sp, async_engine.connect() as connection, connection.begin() as outer:
            async with AsyncSession(connection, join_transaction_mode="create_savepoint") as session:
                outbox.enqueue(session, fulfil.call(1))
                await session.rollback()
                job = outbox.enqueue(session, fulfil.call(2))
                assert await simpul.adrain() == 0
                await session.commit()
            assert (await simpul.adrain(), await job.result(wait=0)) == (1, 2)
            assert await connection.scalar(select(func.count()).select_from(outbox.table)) == 0
            await outer.rollback()
        sp._workers.clear()
    assert not (tmp_path / "production.db").exists()


def test_wrong_arguments_are_named(sp: Simpul, caplog: pytest.LogCaptureFixture) -> None:
    engine, metadata = create_engine("sqlite://"), MetaData()
    for arguments, named in {
        ("localhost", engine, metadata): "client",
        (sp, sessionmaker(engine), metadata): "engine",
        (sp, engine, object): "Base.metadata",
    }.items():
        with pytest.raises(TypeError, match=named):
            Outbox(*arguments)
    for keep in (7199, float("nan"), float("inf")):
        with pytest.raises(ValueError, match="two hours"):
            Outbox(sp, engine, metadata, keep=keep)
    outbox, session = Outbox(sp, engine, metadata), Session(engine)
    assert Outbox(sp, engine, metadata).table is outbox.table is metadata.tables["simpul_outbox"]
    other = Simpul()
    task = other.task("mails", name="send")(lambda: None)
    other._workers.clear()
    with pytest.raises(TypeError, match="neither a Session"):
        outbox.enqueue(engine, task.call())
    with pytest.raises(TypeError, match="is not a task call"):
        outbox.enqueue(session, task)
    with pytest.raises(TypeError, match="name the `topic`"):
        outbox.enqueue(session, TaskCall("send"))
    with pytest.raises(ValueError, match="is a task of mails, not of news"):
        outbox.enqueue(session, task.call(), topic="news")
    for _ in range(2):
        outbox.enqueue(session, task.call())
    assert caplog.text.count("run no outbox relay") == 1


@pytest.mark.slow
@on_sqlite
@pytest.mark.parametrize(
    "when", ["before_flush", "after_flush", "after_flush_postexec", "before_commit", "after_commit"]
)
def test_job_of_a_listener_is_published_by_the_commit(
    sp: Simpul, name: Callable[[], str], engine: Engine, when: str
) -> None:
    outbox, topic = create_outbox(sp, engine, engine), sp.topic(name())
    Base.metadata.create_all(engine)
    with Session(engine) as session, session.begin():
        event.listen(session, when, lambda *_: outbox.enqueue(session, TaskCall("mail"), topic=topic.name), once=True)
        session.add(Order())
    assert (topic.status().ready, count_rows(outbox, engine)) == (1, 1)


@on_sqlite
async def test_job_of_an_async_after_commit_listener_needs_no_second_connection(
    asp: AsyncSimpul, name: Callable[[], str], engine: Engine
) -> None:
    single = create_async_engine(engine.url.set(drivername="sqlite+aiosqlite"), pool_size=1, max_overflow=0)
    outbox, topic = create_outbox(asp, single, engine), asp.topic(name())
    async with AsyncSession(single) as session:
        event.listen(
            session.sync_session, "after_commit", lambda own: outbox.enqueue(own, TaskCall("mail"), topic=topic.name)
        )
        for _ in range(2):
            await session.execute(select(1))
            await session.commit()
    await single.dispose()
    assert (await topic.status()).ready == 2


@on_sqlite
def test_job_after_the_release_of_a_savepoint_belongs_to_the_outer_transaction(
    sp: Simpul, name: Callable[[], str], engine: Engine
) -> None:
    outbox, topic = create_outbox(sp, engine, engine), sp.topic(name())
    with Session(engine) as session:
        event.listen(session, "after_commit", lambda _: outbox.enqueue(session, TaskCall("mail"), topic=topic.name))
        session.begin_nested().commit()
        session.rollback()
    assert (topic.status().ready, count_rows(outbox, engine)) == (0, 0)


@on_sqlite
def test_enqueue_in_a_failed_transaction_is_refused(sp: Simpul, name: Callable[[], str], engine: Engine) -> None:
    outbox = create_outbox(sp, engine, engine)
    with Session(engine) as session:
        session.add(Order())
        with pytest.raises(OperationalError, match="no such table"):
            session.flush()
        with pytest.raises(RuntimeError, match="cannot commit"):
            outbox.enqueue(session, TaskCall("alert"), topic=name())


@on_sqlite
def test_enqueue_under_the_id_of_the_calling_job_is_refused(
    sp: Simpul, name: Callable[[], str], engine: Engine
) -> None:
    outbox = create_outbox(sp, engine, engine)

    @sp.task(name(), keep=3600)
    def poll() -> int:
        with Session(engine) as session:
            outbox.enqueue(session, poll.options(id="next").call())
            with pytest.raises(IdTaken, match="the job that makes this call"):
                outbox.enqueue(session, poll.options(id="poll").call())
            return len(session.new)

    with sp.running_workers():
        assert poll.options(id="poll").enqueue().result(wait=DEADLINE_S) == 1


@pytest.mark.slow
@on_sqlite
def test_job_counts_as_a_change_of_its_session(sp: Simpul, name: Callable[[], str], engine: Engine) -> None:
    """Programs commit only if `session.new` has objects or, like zope.sqlalchemy, if there was an `after_flush`."""
    outbox, topic, flushed = create_outbox(sp, engine, engine), sp.topic(name()), []
    with Session(engine) as session:
        event.listen(session, "after_flush", lambda *_: flushed.append(list(session)))
        outbox.enqueue(session, TaskCall("dropped"), topic=topic.name)
        session.expunge_all()
        job = outbox.enqueue(session, TaskCall("mail"), topic=topic.name)
        assert len(session.new) == 1
        session.commit()
    assert (flushed, [message.id for message in topic.peek("ready")]) == ([[]], [job.id])


@pytest.mark.slow
@on_sqlite
def test_session_does_not_commit_without_its_job_and_drops_it_when_closed(sp: Simpul, engine: Engine) -> None:
    outbox = Outbox(sp, engine, MetaData())
    Base.metadata.create_all(engine)
    with Session(engine) as session:
        session.add(Order())
        outbox.enqueue(session, TaskCall("mail"), topic="mails")
        for attempt in (session.flush, session.commit):
            with pytest.raises(Exception, match="no such table"):
                attempt()
        session.close()
        session.commit()
        assert session.scalar(select(Order)) is None


@pytest.mark.slow
def test_enqueue_works_after_clear_mappers(urls: list[str], name: Callable[[], str]) -> None:
    """In a process of its own, because it unmaps the classes of all tests."""
    program = f"""if True:
        import simpul.sqlalchemy, sqlalchemy as sa, sqlalchemy.orm as orm
        engine = sa.create_engine("sqlite://")
        outbox = simpul.sqlalchemy.Outbox(simpul.Simpul({urls}, timeout={DEADLINE_S}), engine, sa.MetaData())
        outbox.table.create(engine)
        for _ in range(2):
            orm.clear_mappers()
            with orm.Session(engine) as session, session.begin():
                job = outbox.enqueue(session, simpul.TaskCall("mail"), topic={name()!r})
            print(job.status().state)
    """
    assert subprocess.check_output([sys.executable, "-c", program], text=True).split() == ["ready", "ready"]


@pytest.mark.slow
async def test_jobs_follow_the_transaction_of_a_connection(
    sp: Simpul, name: Callable[[], str], engine: Engine, async_engine: AsyncEngine
) -> None:
    outbox, ran = create_outbox(sp, engine, engine), []
    note = sp.task(name(), name="note")(ran.append)
    with engine.connect() as blocking:
        for end in (blocking.rollback, blocking.commit):
            outbox.enqueue(blocking, note.call(end.__name__))
            end()
    async with async_engine.connect() as connection:
        for end in (connection.rollback, connection.commit):
            outbox.enqueue(connection, note.call(f"async {end.__name__}"))
            await end()
        outbox.enqueue(connection, note.call("before the savepoint"))
        savepoint = await connection.begin_nested()
        outbox.enqueue(connection, note.call("savepoint"))
        await savepoint.rollback()
        await connection.commit()
    with sp.running_workers():
        wait_until(lambda: count_rows(outbox, engine) == 0, "an empty outbox")
    assert ran == ["commit", "async commit", "before the savepoint"]


@pytest.mark.slow
async def test_async_connection_does_not_commit_without_its_job(
    sp: Simpul, engine: Engine, async_engine: AsyncEngine
) -> None:
    Base.metadata.create_all(engine)
    async with async_engine.connect() as connection:
        await connection.execute(Order.__table__.insert())
        Outbox(sp, engine, MetaData()).enqueue(connection, TaskCall("mail"), topic="mails")
        with pytest.raises(Exception, match="simpul_outbox"):
            await connection.commit()
    async with async_engine.connect() as connection:
        assert await connection.scalar(select(Order)) is None


@pytest.mark.slow
@on_sqlite
async def test_cancel_of_a_job_that_has_only_its_row_raises(
    sp: Simpul, asp: AsyncSimpul, name: Callable[[], str], engine: Engine
) -> None:
    outbox, topic = create_outbox(sp, engine, engine), sp.topic(name(), max_length=1)
    with Session(engine) as session:
        published = outbox.enqueue(session, TaskCall("mail"), topic=topic.name)
        session.commit()
        refused = outbox.enqueue(session, TaskCall("mail"), topic=topic.name)
        session.commit()
        with pytest.raises(MessageUnknown):
            await Outbox(asp, engine, MetaData()).enqueue(session, TaskCall("mail"), topic=topic.name).cancel()
    with pytest.raises(MessageUnknown):
        refused.cancel()
    assert published.cancel()


@pytest.mark.slow
@pytest.mark.parametrize("is_async", [False, True])
async def test_relay_leaves_an_open_transaction_on_the_only_connection_alone(
    asp: AsyncSimpul,
    name: Callable[[], str],
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
    is_async: bool,
) -> None:
    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 0.001)
    engine = create_engine("sqlite://", poolclass=StaticPool, connect_args={"check_same_thread": False})
    if is_async:
        engine = create_async_engine("sqlite+aiosqlite://").sync_engine
    outbox, ran, session = await greenlet_spawn(create_outbox, asp, engine, engine), [], Session(engine)

    @asp.task(name())
    async def note(number: int) -> None:
        ran.append(number)

    async with asp.running_workers():
        for number in range(40):
            outbox.enqueue(session, note.call(number))
            await greenlet_spawn(session.flush)
            await eventually(lambda: "only connection" in caplog.text, "the relay to find the connection in use")
            await greenlet_spawn(session.commit if number % 2 else session.rollback)
        await eventually(lambda: greenlet_spawn(lambda: count_rows(outbox, engine) == 0), "an empty outbox")
    assert ran == list(range(1, 40, 2))
    await greenlet_spawn(engine.dispose)
    outbox._blocking_client.close()


@pytest.mark.slow
@pytest.mark.parametrize("pool", [None, StaticPool])
def test_drain_leaves_an_open_transaction_on_the_only_connection_alone(
    urls: list[str], name: Callable[[], str], pool: Any
) -> None:
    engine = create_engine("sqlite://", poolclass=pool)
    Base.metadata.create_all(engine)
    with isolated(urls[0]) as simpul, Simpul() as sp, Session(engine) as session:
        create_outbox(sp, engine, engine).enqueue(session, sp.task(name(), name="mail")(lambda: None).call())
        session.commit()
        session.add(Order())
        session.flush()
        assert (simpul.drain(), session.scalar(select(Order.id))) == (1, 1)
        session.rollback()
        assert session.scalar(select(Order.id)) is None
        sp._workers.clear()
    engine.dispose()


@pytest.mark.slow
def test_alembic_needs_no_type_of_ours_and_finds_no_change_after_pinning(sp: Simpul, engine: Engine) -> None:
    table = Outbox(sp, engine, MetaData()).table
    with engine.begin() as connection:
        context = MigrationContext.configure(connection)
        assert "simpul." not in render_python_code(produce_migrations(context, table.metadata).upgrade_ops)
        table.create(connection)
        pinned = Outbox(sp, engine, MetaData(), schema=connection.dialect.default_schema_name).table
        assert compare_metadata(context, table.metadata) == compare_metadata(context, pinned.metadata) == []


@pytest.mark.slow
@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
@pytest.mark.parametrize("autocommit", [False, True])
def test_store_returns_a_pooled_connection_with_its_isolation_level(
    sp: Simpul, engine: Engine, autocommit: bool
) -> None:
    with engine.begin() as connection:
        connection.exec_driver_sql(SERIALIZABLE)
    strict = create_engine(engine.url.set(drivername="postgresql+psycopg"), connect_args={"autocommit": autocommit})
    assert SqlStore(strict, create_outbox(sp, strict, engine).table).due([], None) == []
    with strict.connect() as connection:
        assert (connection.get_isolation_level(), connection.connection.autocommit) == ("SERIALIZABLE", autocommit)
    strict.dispose()


@pytest.mark.slow
@pytest.mark.parametrize("database", ["mysql"], indirect=True)
def test_text_survives_a_latin1_connection(sp: Simpul, name: Callable[[], str], database: URL) -> None:
    engine = create_engine(database, poolclass=NullPool, connect_args={"charset": "latin1"})
    task = sp.task(name(), name="echo")(lambda text: text)
    with Session(engine) as session, session.begin():
        job = create_outbox(sp, engine, engine).enqueue(session, task.options(id="é").call("5 €"))
    assert job.status().args == ["5 €"]


@on_sqlite
@pytest.mark.parametrize(("login", "key", "sent"), [("", "simpul_a", "Bearer simpul_a"), ("a:b@", None, "Basic YTpi")])
def test_blocking_commit_sends_the_credentials_of_an_async_client(
    engine: Engine, login: str, key: str | None, sent: str
) -> None:
    published = response(b'{"ok":true,"id":"1","duplicate":false}')
    with ScriptedServer(lambda _: published) as server, Session(engine) as session:
        client = AsyncSimpul(server.url.replace("//", f"//{login}"), key=key, timeout=DEADLINE_S)
        outbox = create_outbox(client, engine, engine)
        outbox.enqueue(session, TaskCall("mail"), topic="mails")
        session.commit()
    assert {request.headers["Authorization"] for request in server.requests} == {sent}
