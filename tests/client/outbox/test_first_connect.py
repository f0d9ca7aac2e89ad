"""A program and its relay open an engine's first connections at the same time."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from unittest.mock import Mock

import pytest
from simpul.sqlalchemy import Outbox, first_connect
from simpul.sqlalchemy.waiting import pause
from sqlalchemy import Engine, MetaData, NullPool, StaticPool, create_engine
from sqlalchemy.ext.asyncio import create_async_engine
from sqlalchemy.util import greenlet_spawn

from tests.client.outbox.orms import Setup, async_engine_of
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("is_async", [False, True], ids=["blocking", "async"])
@pytest.mark.parametrize(("first", "second"), [("relay", "program"), ("program", "relay")])
@pytest.mark.parametrize("case", ["new-engine", "disposed-engine", "first-connect-fails"])
@pytest.mark.each_value
def test_second_connection_waits_until_the_dialect_is_initialized(
    sp, database, monkeypatch, *, is_async, first, second, case
):
    if is_async:
        engine = async_engine_of(database, Setup(engine={"poolclass": NullPool})).sync_engine
    else:
        engine = create_engine(database, poolclass=StaticPool)
    Outbox(sp, engine, MetaData())
    if case == "disposed-engine":
        engine.dispose()
    connect = {"program": Engine.connect, "relay": sp._relays[-1]._store.connect}
    is_initializing, second_waits_or_is_done = threading.Event(), threading.Event()
    initialize = engine.dialect.initialize
    terminate = Mock(wraps=engine.dialect.do_terminate)

    def initialize_late(connection):
        if not is_initializing.is_set():
            is_initializing.set()
            assert second_waits_or_is_done.wait(DEADLINE_S)
            if case == "first-connect-fails":
                raise ConnectionResetError(connection.connection.dbapi_connection)
        initialize(connection)

    def report_and_pause(**options):
        second_waits_or_is_done.set()
        pause(**options)

    def server_version(user):
        try:
            with connect[user](engine) as connection:
                return connection.dialect.server_version_info
        except ConnectionResetError as error:
            if not terminate.called:  # older versions of SQLAlchemy leave the driver's connection open
                error.args[0].close()
            raise

    monkeypatch.setattr(engine.dialect, "initialize", initialize_late)
    monkeypatch.setattr(engine.dialect, "do_terminate", terminate)
    monkeypatch.setattr(first_connect, "pause", report_and_pause)
    with ThreadPoolExecutor() as threads:
        earlier = threads.submit(asyncio.run, greenlet_spawn(server_version, first))
        assert is_initializing.wait(DEADLINE_S)
        later = threads.submit(asyncio.run, greenlet_spawn(server_version, second))
        later.add_done_callback(lambda _: second_waits_or_is_done.set())
    engine.dispose()
    assert later.result() is not None
    with pytest.raises(ConnectionResetError) if case == "first-connect-fails" else nullcontext():
        assert earlier.result() == later.result()


@pytest.mark.parametrize("users", [("relay", "program"), ("program", "relay")], ids="-".join)
async def test_relay_and_program_open_the_same_in_memory_database(asp, users):
    engine = create_async_engine("sqlite+aiosqlite://").sync_engine
    Outbox(asp, engine, MetaData())
    connect = {"program": Engine.connect, "relay": asp._relays[-1]._store.connect}

    def driver_connection(user):
        with connect[user](engine) as connection:
            return connection.connection.driver_connection

    for _ in range(2):  # `dispose` replaces the pool and its database
        first, second = await asyncio.gather(*(greenlet_spawn(driver_connection, user) for user in users))
        await greenlet_spawn(engine.dispose)
        assert first is second
