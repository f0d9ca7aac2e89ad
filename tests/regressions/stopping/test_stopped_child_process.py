"""At the stop timeout, a child of `--processes` and its commands get the time to end by themselves."""

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.process_state import is_running
from tests.harness.support import wait_until
from tests.regressions.stopping.stop_features import needs_kill, needs_stop_timeout

pytestmark = [pytest.mark.asyncio_internals, needs_stop_timeout]

PROGRAM = """
import atexit, subprocess
from concurrent.futures import ProcessPoolExecutor
from simpul.worker.stopping import stop_timeout

stop_timeout.UNWIND_S = float(os.environ["UNWIND_S"])
CHECKPOINT = "echo terminated >> ledger; until [ -e finish ]; do sleep 0.1; done; echo checkpoint >> ledger; exit"
SCRIPT = f"trap '{CHECKPOINT}' TERM; echo $$ > pid; echo begun >> ledger; while :; do sleep 0.1; done"

def start_command():
    return subprocess.Popen(["sh", "-c", SCRIPT], stderr=subprocess.DEVNULL)

def until_stopped():
    while True:
        current_job().check()
        time.sleep(0.01)
"""
BLOCKING_FINALLY = """
sp = Simpul(timeout=60)

@sp.task(TOPIC)
def convert():
    command = start_command()
    try:
        until_stopped()
    finally:
        command.terminate()
"""
ASYNC_FINALLY = """
sp = AsyncSimpul(timeout=60)

@sp.task(TOPIC)
async def convert():
    command = start_command()
    try:
        await asyncio.sleep(600)
    finally:
        command.terminate()
"""
EXIT_HANDLER = """
sp = Simpul(timeout=60)

@sp.task(TOPIC)
def convert():
    atexit.register(start_command().terminate)
    until_stopped()
"""
IDLE_POOL = """
sp = AsyncSimpul(timeout=60)
pool = ProcessPoolExecutor(1)

@sp.task(TOPIC)
async def convert():
    atexit.register(note, "exit handler")
    await asyncio.get_running_loop().run_in_executor(pool, os.getpid)
    note("begun")
    await asyncio.sleep(600)
"""
LOCK_IN_HOOK = """
@sp.around_job
def locked(job):
    return sp.lock(TOPIC)
"""
LOCKS_IN_THREADS = """
from concurrent.futures import ThreadPoolExecutor
from simpul.redis_lock import Lock

sp = Simpul(timeout=60)
lock_of_process = sp.lock(f"{TOPIC}/{os.getpid()}").acquire()

def run_command(job):
    command = start_command()
    try:
        while True:
            job.check()
            time.sleep(0.01)
    finally:
        command.terminate()

def lock_briefly():
    held = sp.lock(TOPIC).acquire()
    held.release()
    return held

def released_by_stop(job):
    with sp.lock(TOPIC):
        run_command(job)

def redis_lock_released_by_stop(job):
    with Lock(sp, TOPIC, timeout=60):
        run_command(job)

def still_held(job):
    held = sp.lock(TOPIC).acquire()
    run_command(job)

def taken_after_stop(job):
    try:
        run_command(job)
    finally:
        lock_briefly()

def released_before_stop(job):
    held = lock_briefly()
    run_command(job)

def taken_before_job(job):
    try:
        run_command(job)
    finally:
        lock_of_process.release()

@sp.task(TOPIC)
def convert():
    atexit.register(note, "exit handler")
    atexit.register(Path("finish").touch)
    with ThreadPoolExecutor(1) as pool:
        pool.submit(work, current_job()).result()
"""


@pytest.fixture(autouse=True)
def _finish_command(shop: Shop):
    yield
    (shop.folder / "finish").touch()


def stop_during_job(shop: Shop, job_source: str, unwind_s: int = 600):
    job = shop.enqueue("convert")
    worker = shop.start(PROGRAM + job_source, "--processes=1 --stop-timeout=0", UNWIND_S=str(unwind_s))
    shop.wait_for("begun")
    worker.terminate()
    return job, worker


def is_command_running(shop: Shop) -> bool:
    return is_running(int((shop.folder / "pid").read_text()))


def wait_for_checkpoint_or_kill(shop: Shop) -> None:
    wait_until(lambda: "terminated" in shop.ledger() or not is_command_running(shop), "a signal to the command")


@pytest.mark.first_cases(1)
@pytest.mark.parametrize(
    "job_source", [BLOCKING_FINALLY, ASYNC_FINALLY, EXIT_HANDLER], ids=["finally", "async finally", "atexit"]
)
def test_terminated_command_of_a_stopped_job_writes_its_checkpoint(shop: Shop, job_source: str) -> None:
    job, worker = stop_during_job(shop, job_source)
    wait_for_checkpoint_or_kill(shop)
    (shop.folder / "finish").touch()
    log_at_exit(worker)
    wait_until(lambda: not is_command_running(shop), "the end of the command")
    assert shop.ledger() == ["begun", "terminated", "checkpoint"]
    assert (job.status().state, job.status().attempts) == ("ready", 0)


def test_child_process_with_an_idle_pool_runs_its_exit_handlers(shop: Shop) -> None:
    _, worker = stop_during_job(shop, IDLE_POOL)
    log_at_exit(worker)
    assert "exit handler" in shop.ledger()


@needs_kill
def test_command_that_does_not_end_in_time_is_killed_before_the_requeue(shop: Shop) -> None:
    job, worker = stop_during_job(shop, BLOCKING_FINALLY, unwind_s=1)
    wait_until(lambda: job.status().state != "inflight", "the requeue")
    (shop.folder / "finish").touch()
    wait_until(lambda: not is_command_running(shop), "the end of the command")
    assert "checkpoint" not in shop.ledger()
    assert log_at_exit(worker).count("requeued without using an attempt") == 1


@needs_kill
def test_command_is_killed_at_once_if_a_hook_has_released_a_lock(shop: Shop) -> None:
    _, worker = stop_during_job(shop, BLOCKING_FINALLY + LOCK_IN_HOOK)
    log_at_exit(worker)
    wait_until(lambda: not is_command_running(shop), "the end of the command")
    assert "checkpoint" not in shop.ledger()


@pytest.mark.first_cases(2)
@needs_kill
@pytest.mark.parametrize("work", ["released_by_stop", "redis_lock_released_by_stop", "still_held", "taken_after_stop"])
def test_command_is_killed_at_once_if_a_thread_held_a_lock_at_or_after_the_stop(shop: Shop, work: str) -> None:
    job, worker = stop_during_job(shop, f"{LOCKS_IN_THREADS}work = {work}")
    log_at_exit(worker)
    wait_until(lambda: not is_command_running(shop), "the end of the command")
    assert "checkpoint" not in shop.ledger()
    assert (job.status().state, job.status().attempts) == ("ready", 0)


@pytest.mark.parametrize("work", ["released_before_stop", "taken_before_job"])
def test_command_writes_its_checkpoint_despite_an_unrelated_lock_of_a_thread(shop: Shop, work: str) -> None:
    _, worker = stop_during_job(shop, f"{LOCKS_IN_THREADS}work = {work}")
    log_at_exit(worker)
    assert {"checkpoint", "exit handler"} <= set(shop.ledger())
