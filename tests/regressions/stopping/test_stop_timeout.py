"""The stop timeout frees neither a lock nor a job whose work goes on in a pool or a command.

Workers before 0.12.0 ignore the timeout, and keep both.
"""

import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Job

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, NodeProcess, wait_until
from tests.regressions.stopping.stop_features import HAS_STOP_TIMEOUT, needs_stop_timeout

pytestmark = pytest.mark.asyncio_internals

SET_STOP_TIMES = """
from simpul.worker.stopping import stop_timeout

stop_timeout.UNWIND_S, stop_timeout.REQUEUE_S = float(os.environ["UNWIND_S"]), 600
"""
WORKER = SET_STOP_TIMES if HAS_STOP_TIMEOUT else ""
WORKER += """
import atexit, multiprocessing, subprocess
from concurrent.futures import ProcessPoolExecutor

COMMAND = ["sh", "-c", "echo $$ > pid; echo begun >> ledger; until [ -e finish ]; do sleep 0.1; done"]

def work():
    Path("pid").write_text(str(os.getpid()))
    note("begun")
    while not Path("finish").exists():
        time.sleep(0.05)

async def in_pool(pool, function=work):
    await asyncio.get_running_loop().run_in_executor(pool, function)

async def in_multiprocessing_pool():
    result = multiprocessing.Pool(1).apply_async(work)
    while not result.ready():
        await asyncio.sleep(0.05)

async def hang():
    note("begun")
    while not Path("finish").exists():
        await asyncio.sleep(0.05)
"""
ASYNC_JOB = """
sp = AsyncSimpul(timeout=60)

@sp.task(sp.topic(TOPIC, visibility=600))
async def convert():
    async with sp.lock(TOPIC, ttl=600):
        {}
"""
BLOCKING_JOB = """
sp = Simpul(timeout=60)

@sp.task(sp.topic(TOPIC, visibility=600))
def convert():
    {}
    note("continued")
"""
PLAIN = ("-m", "simpul", "worker", "shop")
PROCESSES = (*PLAIN, "--processes=1")
GEVENT = ("-c", "from gevent import monkey; monkey.patch_all(); from simpul.cli import main; main()", "worker", "shop")
RELEASE = pytest.mark.release


@pytest.fixture(autouse=True)
def _finish_work(shop: Shop) -> Iterator[None]:
    """Lets the workers end by themselves, because a killed one would leave its pool behind."""
    yield
    (shop.folder / "finish").touch()
    for worker in shop.processes:
        worker.wait(DEADLINE_S)
    if (shop.folder / "pid").exists():
        wait_until_work_ends(shop.folder)


def wait_until_work_ends(folder: Path) -> None:
    wait_until(lambda: not is_running(int((folder / "pid").read_text())), "the end of the work")


def stop_during_job(
    shop: Shop, program: str, command: tuple[str, ...], *, unwinds: bool = False
) -> tuple[Job, subprocess.Popen[str]]:
    """Returns when the worker has requeued its job, or has logged that it keeps the job."""
    job = shop.enqueue("convert")
    worker = shop.python(WORKER + program, *command, SIMPUL_WORKER_STOP_TIMEOUT="0", UNWIND_S="600" if unwinds else "1")
    shop.wait_for("begun")
    worker.terminate()
    if HAS_STOP_TIMEOUT:
        wait_until(lambda: job.status().state != "inflight", "the requeue")
    else:
        assert any("still handling" in line for line in worker.stderr)
    return job, worker


def is_locked(shop: Shop, node: NodeProcess) -> bool:
    response = node.post("/lock/acquire", {"resource": shop.topic.name, "owner": "next", "timeout": 0})
    return not response.json.get("granted")


def assert_no_run_can_overlap(shop: Shop, job: Job, worker: subprocess.Popen[str]) -> None:
    if HAS_STOP_TIMEOUT:
        wait_until_work_ends(shop.folder)
        assert log_at_exit(worker).count("requeued without using an attempt") == 1
        state = "ready" if "--processes=1" in worker.args else "delayed"
        assert (job.status().state, job.status().attempts) == (state, 0)
    else:
        assert job.status().state == "inflight"
    assert "continued" not in shop.ledger()


@pytest.mark.parametrize(
    ("call", "command"),
    [
        pytest.param("in_pool(ProcessPoolExecutor(1))", PLAIN, id="process pool"),
        pytest.param("asyncio.to_thread(work)", GEVENT, id="gevent"),
        pytest.param("in_pool(ProcessPoolExecutor(1))", PROCESSES, id="pool of a child", marks=RELEASE),
        pytest.param(
            "in_pool(ProcessPoolExecutor(1, multiprocessing.get_context('forkserver')))",
            PLAIN,
            id="forkserver",
            marks=RELEASE,
        ),
        pytest.param("in_multiprocessing_pool()", PLAIN, id="multiprocessing", marks=RELEASE),
    ],
)
def test_job_that_awaits_a_busy_pool_keeps_its_lock(
    shop: Shop, node: NodeProcess, call: str, command: tuple[str, ...]
) -> None:
    job, worker = stop_during_job(shop, ASYNC_JOB.format(f"await {call}"), command)
    assert is_locked(shop, node)
    assert_no_run_can_overlap(shop, job, worker)


@needs_stop_timeout
@pytest.mark.parametrize(
    ("pool", "command"), [("ProcessPoolExecutor(1)", PLAIN), pytest.param("None", GEVENT, marks=RELEASE)]
)
def test_idle_pool_does_not_delay_the_cancellation(
    shop: Shop, node: NodeProcess, pool: str, command: tuple[str, ...]
) -> None:
    program = ASYNC_JOB.format(f"pool = {pool}; await in_pool(pool, os.getpid); await hang()")
    job, worker = stop_during_job(shop, program, command, unwinds=True)
    log_at_exit(worker)
    assert (job.status().state, is_locked(shop, node)) == ("ready", False)


@pytest.mark.parametrize(
    "statement",
    [
        pytest.param("subprocess.run(['timeout', '600', *COMMAND])", id="grandchild in another group"),
        pytest.param("while subprocess.run(COMMAND).returncode: note('continued')", id="retried", marks=RELEASE),
    ],
)
def test_forced_exit_kills_the_command_of_a_job(shop: Shop, statement: str) -> None:
    job, worker = stop_during_job(shop, BLOCKING_JOB.format(statement), PLAIN)
    assert_no_run_can_overlap(shop, job, worker)


def test_command_of_an_async_job_is_killed_with_the_child_process(shop: Shop) -> None:
    program = ASYNC_JOB.format("await (await asyncio.create_subprocess_exec(*COMMAND)).wait()")
    job, worker = stop_during_job(shop, program, PROCESSES, unwinds=True)
    assert_no_run_can_overlap(shop, job, worker)


@needs_stop_timeout
def test_child_process_without_commands_runs_its_exit_handlers(shop: Shop) -> None:
    program = ASYNC_JOB.format("atexit.register(note, 'exit handler'); await hang()")
    _, worker = stop_during_job(shop, program, PROCESSES, unwinds=True)
    log_at_exit(worker)
    assert "exit handler" in shop.ledger()


@needs_stop_timeout
def test_forced_exit_spares_another_session_and_leaks_no_shared_memory(shop: Shop) -> None:
    statements = """
    from multiprocessing.shared_memory import SharedMemory
    SharedMemory(TOPIC, create=True, size=1)
    subprocess.run(COMMAND, start_new_session=True, stderr=subprocess.DEVNULL)
    """
    _, worker = stop_during_job(shop, BLOCKING_JOB.format(statements), PLAIN)
    log_at_exit(worker)
    assert is_running(int((shop.folder / "pid").read_text()))
    assert not Path("/dev/shm", shop.topic.name).exists()


@RELEASE
@pytest.mark.parametrize("timeout", ["3590", ""])
def test_raised_or_empty_stop_timeout_lets_a_long_job_finish(shop: Shop, timeout: str) -> None:
    job, program = shop.enqueue("convert"), WORKER + BLOCKING_JOB.format("work()")
    worker = shop.python(program, *PROCESSES, SIMPUL_WORKER_STOP_TIMEOUT=timeout, UNWIND_S="0")
    shop.wait_for("begun")
    worker.terminate()
    assert any("still handling" in line for line in worker.stderr)
    (shop.folder / "finish").touch()
    job.result(DEADLINE_S)
