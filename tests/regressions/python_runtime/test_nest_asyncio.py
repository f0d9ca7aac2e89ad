"""`simpul worker` with a module that applies nest_asyncio, and runs its event loop itself."""

import sys

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.skipif(sys.version_info >= (3, 14), reason="nest_asyncio does not support Python 3.14")

MODULE = """
import threading
import nest_asyncio

nest_asyncio.apply()
loop = asyncio.get_event_loop()

async def thread_name():
    return threading.current_thread().name

threading.Thread(target=loop.run_forever, name="background", daemon=True).start()
asyncio.run_coroutine_threadsafe(thread_name(), loop).result()
sp = AsyncSimpul(timeout=60)

@sp.task(sp.topic(TOPIC, max_deliveries=1))
async def locate():
    assert asyncio.get_running_loop() is not loop
    return await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(thread_name(), loop))
"""


@pytest.mark.parametrize("options", ["", pytest.param("--processes 1", marks=pytest.mark.release)])
def test_worker_leaves_alone_a_loop_that_runs_in_a_background_thread(shop: Shop, options: str) -> None:
    worker = shop.start(MODULE, options)
    assert shop.enqueue("locate").result(DEADLINE_S) == "background"
    worker.terminate()
    assert "Traceback" not in log_at_exit(worker)
