"""The stop timeout does not take a sidecar, a log filter or an idle fork server for the command of a job."""

import gzip
import sys

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.process_state import is_running
from tests.harness.support import wait_until
from tests.regressions.stopping.stop_features import needs_kill, needs_stop_timeout

pytestmark = [pytest.mark.asyncio_internals, needs_stop_timeout]

BLOCKING_JOB = """
from simpul.worker.stopping import stop_timeout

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
SIDECAR = "sh -c 'echo $$ > pid; until [ -e finish ]; do sleep 0.1; done; touch finished' 2> /dev/null"
ENTRYPOINT_WITH_SIDECAR = """
import os, sys
script = os.environ["SIDECAR"] + ' & until [ -s pid ]; do sleep 0.01; done; exec "$0" -m simpul worker shop'
os.execlp("bash", "bash", "-c", script, sys.executable)
"""
# The compressor begins only when the test lets it, so it has written nothing if it is killed.
AUDIT_LOG = """
import logging, logging.handlers, subprocess

COMPRESS = "until [ -e finish ]; do sleep 0.1; done; gzip > audit.gz && touch finished"

def compressor(stdin):
    process = subprocess.Popen(["sh", "-c", COMPRESS], stdin=stdin, stderr=subprocess.DEVNULL, text=True)
    Path("pid").write_text(str(process.pid))
    return process

def on_pipe():
    return logging.StreamHandler(compressor(subprocess.PIPE).stdin)

def on_named_pipe():
    os.mkfifo("audit")
    reader = os.open("audit", os.O_RDONLY | os.O_NONBLOCK)
    handler = logging.FileHandler("audit")
    os.set_blocking(reader, True)
    compressor(reader)
    os.close(reader)
    return handler

def behind_buffer():
    return logging.handlers.MemoryHandler(100, target=on_pipe())

audit = logging.getLogger("audit")
audit.addHandler({}())
audit.warning("order 7 is paid")
"""
JOB_AFTER_POOL = """
import atexit, multiprocessing
from concurrent.futures import ProcessPoolExecutor
from simpul.worker.stopping import stop_timeout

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
def _end_surrounding_process(shop: Shop):
    yield
    (shop.folder / "finish").touch()
    if (shop.folder / "pid").exists():
        wait_until(lambda: not is_running(surrounding_pid(shop)), "the end of the surrounding process")


def surrounding_pid(shop: Shop) -> int:
    return int((shop.folder / "pid").read_text())


def is_spared(shop: Shop) -> bool:
    """Whether that process can still work. A signal may be pending, so its state alone proves nothing."""
    (shop.folder / "finish").touch()
    wait_until(lambda: not is_running(surrounding_pid(shop)), "the end of the surrounding process")
    return (shop.folder / "finished").exists()


def log_of_stopped_worker(shop: Shop, program: str, *command: str) -> str:
    shop.enqueue("convert")
    worker = shop.python(program, *command, SIMPUL_WORKER_STOP_TIMEOUT="0", SIDECAR=SIDECAR)
    shop.wait_for("begun")
    worker.terminate()
    return log_at_exit(worker)


@pytest.mark.skipif(sys.platform != "linux", reason="only /proc shows the input of another process")
def test_forced_exit_spares_the_log_filter_of_an_entrypoint_script(shop: Shop) -> None:
    assert "requeued without using an attempt" in log_of_stopped_worker(shop, BLOCKING_JOB, "-c", ENTRYPOINT)


def test_forced_exit_spares_a_sidecar_that_an_entrypoint_script_has_started(shop: Shop) -> None:
    log_of_stopped_worker(shop, BLOCKING_JOB, "-c", ENTRYPOINT_WITH_SIDECAR)
    assert is_spared(shop)


@pytest.mark.skipif(sys.platform != "linux", reason="only /proc shows the input of another process")
@pytest.mark.parametrize("handler", ["on_pipe", "on_named_pipe", "behind_buffer"])
def test_forced_exit_spares_the_compressor_behind_a_log_handler(shop: Shop, handler: str) -> None:
    program = AUDIT_LOG.format(handler) + BLOCKING_JOB + "if __name__ == '__main__': sp.run_workers(stop_timeout=0)"
    log_of_stopped_worker(shop, program, "shop.py")
    assert is_spared(shop)
    assert gzip.decompress((shop.folder / "audit.gz").read_bytes()) == b"order 7 is paid\n"


@needs_kill
def test_forced_exit_kills_a_server_that_the_program_has_started_at_import(shop: Shop) -> None:
    """Jobs may have passed their work to it. Its input is the file of a log handler, but no pipe."""
    server = """
import logging, subprocess
logging.getLogger("muted").addHandler(logging.FileHandler(os.devnull))
subprocess.Popen(os.environ["SIDECAR"], shell=True, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
while not (Path("pid").exists() and Path("pid").read_text()):
    time.sleep(0.01)
"""
    log_of_stopped_worker(shop, server + BLOCKING_JOB, "-m", "simpul", "worker", "shop")
    assert not is_spared(shop)


@pytest.mark.release
def test_child_process_runs_its_exit_handlers_after_a_closed_forkserver_pool(shop: Shop) -> None:
    """That is the default start method since Python 3.14, and its server outlives the pool."""
    log_of_stopped_worker(shop, JOB_AFTER_POOL, "-m", "simpul", "worker", "shop", "--processes=1")
    assert "exit handler" in shop.ledger()
