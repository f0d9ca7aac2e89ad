"""The stop timeout does not take a log filter or an idle fork server for the command of a job."""

import sys

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.nodes.releases import Release

pytestmark = pytest.mark.asyncio_internals

BLOCKING_JOB = """
from simpul.worker import stop_timeout

stop_timeout.UNWIND_S, stop_timeout.REQUEUE_S = 0, 600
sp = Simpul(timeout=60)

@sp.task(TOPIC)
def convert():
    note("begun")
    time.sleep(600)
"""
# Like a filter with a buffer, sort writes nothing before its input ends.
ENTRYPOINT = """
import os, sys
os.execlp("bash", "bash", "-c", 'exec > >(cat | sort >&2) 2>&1; exec "$0" -m simpul worker shop', sys.executable)
"""
JOB_AFTER_POOL = """
import atexit, multiprocessing
from concurrent.futures import ProcessPoolExecutor
from simpul.worker import stop_timeout

stop_timeout.UNWIND_S = 600
sp = AsyncSimpul(timeout=60)

@sp.task(TOPIC)
async def convert():
    atexit.register(note, "exit handler")
    with ProcessPoolExecutor(1, multiprocessing.get_context("forkserver")) as pool:
        pool.submit(os.getpid).result()
    note("begun")
    await asyncio.sleep(600)
"""


@pytest.fixture(autouse=True)
def _require_stop_timeout(release: Release | None) -> None:
    if release and not (release.tree / "client/simpul/worker/stop_timeout.py").exists():
        pytest.skip("this release has no stop timeout")


def log_of_stopped_worker(shop: Shop, program: str, *command: str) -> str:
    shop.enqueue("convert")
    worker = shop.python(program, *command, SIMPUL_WORKER_STOP_TIMEOUT="0")
    shop.wait_for("begun")
    worker.terminate()
    return log_at_exit(worker)


@pytest.mark.skipif(sys.platform != "linux", reason="only /proc shows the input of another process")
def test_forced_exit_spares_the_log_filter_of_an_entrypoint_script(shop: Shop) -> None:
    assert "requeued without using an attempt" in log_of_stopped_worker(shop, BLOCKING_JOB, "-c", ENTRYPOINT)


@pytest.mark.release
def test_child_process_runs_its_exit_handlers_after_a_closed_forkserver_pool(shop: Shop) -> None:
    """That is the default start method since Python 3.14, and its server outlives the pool."""
    log_of_stopped_worker(shop, JOB_AFTER_POOL, "-m", "simpul", "worker", "shop", "--processes=1")
    assert "exit handler" in shop.ledger()
