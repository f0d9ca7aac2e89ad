"""`drain` and `adrain` in tests that patch threads, or keep state in them."""

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

pytestmark = pytest.mark.asyncio_internals

TEST = """
import faulthandler, threading
from unittest import mock
from simpul.testing.isolation import isolated

faulthandler.dump_traceback_later(60, exit=True)

class InlineThread:
    def __init__(self, target, args=(), **_):
        self.start = lambda: target(*args)
"""
PATCHED = """
sp = Simpul(timeout=60)

@sp.task(TOPIC)
def notify():
    threading.Thread(target=note, args=["sent"]).start()

with isolated(os.environ["SIMPUL_URL"]) as simpul:
    notify.enqueue()
    with mock.patch("threading.Thread") as thread:
        simpul.drain()
    thread.assert_called_once()
    for name, inline in {"threading.Thread": InlineThread, "threading.Thread.start": threading.Thread.run}.items():
        notify.enqueue()
        with mock.patch(name, inline):
            simpul.drain()
"""
PATCHED_ASYNC = """
sp = AsyncSimpul(timeout=60)

@sp.task(TOPIC)
async def notify():
    threading.Thread(target=note, args=["sent"]).start()

with isolated(os.environ["SIMPUL_URL"]) as simpul:
    simpul.enqueue(TOPIC, "notify")
    with mock.patch("threading.Thread", InlineThread):
        simpul.drain()
"""
GEVENT = """
from gevent import monkey

monkey.patch_all()
sp, asp = Simpul(timeout=60), AsyncSimpul(timeout=60)
sp.task("blocking")(note)

@asp.task("async", name="note")
async def note_async(effect):
    note(effect)

with isolated(os.environ["SIMPUL_URL"]) as simpul:
    for topic in "blocking", "async":
        simpul.enqueue(topic, "note", [topic])
    simpul.drain()
"""
SQLITE = """
import sys
from concurrent.futures import ThreadPoolExecutor
from sqlalchemy import create_engine, text
from sqlalchemy.pool import SingletonThreadPool

sp, engine = Simpul(timeout=60), create_engine("sqlite://")
assert isinstance(engine.pool, SingletonThreadPool)
if threads := sys.modules.get("simpul.testing.threads"):
    threads._POOL_FULL_AFTER_S = 600  # a stalled machine must not look like a full pool

@sp.task(TOPIC)
def execute(statement):
    with engine.begin() as connection:
        note(connection.execute(text(statement)).rowcount)

async def test(simpul):
    # On a busy machine, a larger pool may start a second thread before the first counts as idle.
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(1))
    await asyncio.to_thread(execute, "CREATE TABLE orders (id)")
    for statement in "INSERT INTO orders VALUES (1), (2)", "DELETE FROM orders":
        execute.enqueue(statement)
        await simpul.adrain()

with isolated(os.environ["SIMPUL_URL"]) as simpul:
    asyncio.run(test(simpul))
"""


def test_drain_runs_blocking_jobs_while_threads_are_patched(shop: Shop) -> None:
    log_at_exit(shop.python(TEST + PATCHED, "shop.py"))
    assert shop.ledger() == ["sent", "sent"]


@pytest.mark.release
def test_drain_runs_async_jobs_while_threads_are_patched(shop: Shop) -> None:
    """This hangs on all releases before 0.13.0."""
    log_at_exit(shop.python(TEST + PATCHED_ASYNC, "shop.py"))
    assert shop.ledger() == ["sent"]


def test_blocking_jobs_of_adrain_share_an_in_memory_database_with_to_thread(shop: Shop) -> None:
    log_at_exit(shop.python(TEST + SQLITE, "shop.py"))
    assert shop.ledger()[1:] == ["2", "2"]


@pytest.mark.release
def test_drain_works_if_gevent_patches_threads_after_the_import(shop: Shop) -> None:
    log_at_exit(shop.python(TEST + GEVENT, "shop.py"))
    assert shop.ledger() == ["blocking", "async"]
