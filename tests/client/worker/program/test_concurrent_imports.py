"""While another thread imports a module, `sys.modules` has it without its names. The client must not read them."""

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

pytestmark = pytest.mark.slow

PAUSED_IMPORT = """
import sys, threading

def begin_import(name):
    paused = threading.Event()

    def pause_at_first_line(frame, event, argument):
        if frame.f_globals.get("__name__") == name:
            paused.set()
            threading.Event().wait()

    def run():
        sys.settrace(pause_at_first_line)
        __import__(name)

    assert name not in sys.modules
    threading.Thread(target=run, daemon=True).start()
    paused.wait()

begin_import(sys.argv[1])
"""
WORKER_IN_THREAD = """
sp = Simpul(timeout=60)

@sp.task(TOPIC)
def work():
    with sp.lock(TOPIC):
        note("done")

thread = threading.Thread(target=sp.run_workers, kwargs={"burst": True})
thread.start()
thread.join()
"""
STOPPED_ASYNC_JOB = """
sp = AsyncSimpul(timeout=60)
begun = asyncio.Event()

@sp.task(TOPIC)
async def work():
    begun.set()
    await asyncio.Event().wait()

async def main():
    async with sp.running_workers(stop_timeout=0):
        await begun.wait()
    note("done")

asyncio.run(main())
"""


@pytest.mark.parametrize(
    ("module", "program"),
    [("multiprocessing", WORKER_IN_THREAD), ("gevent.monkey", WORKER_IN_THREAD), ("gevent", STOPPED_ASYNC_JOB)],
    ids=["multiprocessing", "gevent.monkey", "gevent"],
)
def test_worker_runs_while_another_thread_imports_a_module(shop: Shop, module: str, program: str) -> None:
    shop.enqueue("work")
    log = log_at_exit(shop.python(PAUSED_IMPORT + program, "shop.py", module))
    assert shop.ledger() == ["done"], log
    assert "Traceback" not in log
