"""`simpul worker --processes`: the parent holds the deliveries, and children run the functions."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul import Job, JobCancelled, JobFailed, Simpul
from simpul.cli.main import cli

from tests.harness.support import DEADLINE_S, wait_until

PROGRAM = """
import asyncio, os, signal, subprocess, threading, time
from pathlib import Path
from simpul import AsyncSimpul, Simpul, current_job
from simpul.worker_program import processes

processes.CANCELLED_WITHIN_S = 0.5
processes._CRASH_EXIT_TIMEOUT_S = 60
sp, asp, name = Simpul(timeout=60), AsyncSimpul(timeout=60), os.environ["TOPIC"]
topic = sp.topic(name, keep=600, max_deliveries=1)

@sp.task(topic)
def pid():
    return os.getpid()

@sp.task(topic)
def die():
    os.kill(os.getpid(), signal.SIGKILL)

@sp.task(sp.topic(name + "-durable", keep=600, max_deliveries=2, backoff=0.01))
def durable():
    job = current_job()
    first = job.step("pid", os.getpid)
    if job.attempt == 1:
        os.kill(os.getpid(), signal.SIGKILL)
    job.sleep("nap", 0.05)
    return [first != os.getpid(), job.attempt, job.wait_for("go")]

@sp.task(name + "-durable")
def await_pid():
    from simpul.worker import result_wait
    result_wait._UNSTARTED_S = 0.01
    while True:
        pid.enqueue().result()

def pay(path):
    with open(path, "a") as file:
        file.write("paid ")
    for _ in range(5):
        sp.get("nothing")

@sp.task(name + "-durable")
def leave_thread(path):
    job = current_job()
    thread = threading.Thread(target=job.step, args=("pay", pay, path))
    thread.start()
    while not Path(path).exists():
        time.sleep(0.001)
    assert job.attempt == 2
    thread.join()

@asp.task(asp.topic(name + "-gather", keep=600, backoff=0.01))
async def gather(path):
    async def mail():
        assert job.attempt == 2
    job = current_job()
    await asyncio.gather(job.astep("mail", mail), job.astep("pay", asyncio.to_thread, pay, path))

@asp.task(name + "-gather")
async def leave_task(lock, path):
    async def locked():
        async with asp.lock(lock, ttl=600):
            held.set()
            while not Path(path).exists():
                await asyncio.sleep(0.01)
    held = asyncio.Event()
    asyncio.create_task(locked())
    await held.wait()

@sp.task(topic)
def hold_the_gil():
    current_job().progress([os.getpid(), subprocess.Popen(["sleep", "600"]).pid])
    sum(range(10**15))

sp.task(topic, name="hang", time_limit=0.3)(lambda: sum(range(10**15)))

@sp.task(topic)
def wait_for(path):
    while not Path(path).exists():
        current_job().progress(os.getpid())
        time.sleep(0.01)

@asp.topic(name + "-async", keep=600).worker
async def handle(message):
    await message.ack(os.getpid())
"""


class Worker:
    def __init__(self, sp: Simpul, topic: str, folder: Path) -> None:
        self.sp, self.topic, self.folder = sp, topic, folder
        self.process: subprocess.Popen[bytes]

    def start(self, *options: str) -> None:
        (self.folder / "shop.py").write_text(PROGRAM)
        url = ",".join(self.sp._nodes.urls)
        command = [sys.executable, "-P", "-m", "simpul", "worker", "shop", "--url", url, *options]
        env = {**os.environ, "TOPIC": self.topic}
        self.process = subprocess.Popen(command, cwd=self.folder, env=env, start_new_session=True)

    def enqueue(self, task: str, *args: object) -> Job:
        return self.sp.enqueue(self.topic, task, args, keep=600)


@pytest.fixture
def worker(sp: Simpul, name: Callable[[], str], tmp_path: Path) -> Iterator[Worker]:
    yield (own := Worker(sp, name(), tmp_path))
    own.process.kill()
    own.process.wait()


def progress_of(job: Job):
    wait_until(lambda: job.status().progress, "its progress")
    return job.status().progress


def has_ended(process: int) -> bool:
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(process)], capture_output=True, text=True, check=False)
    return state.stdout.strip()[:1] in ("", "Z")


@pytest.mark.slow
def test_a_child_that_hangs_or_dies_costs_one_attempt_of_one_job(worker: Worker) -> None:
    """Each job has only one attempt, and quick jobs make the parent fetch those behind the bad ones in advance."""
    names = [*["pid"] * 50, "hang", *["pid"] * 10, "die", *["pid"] * 10]
    jobs = [worker.enqueue(one) for one in names]
    failing = worker.enqueue("wait_for", None)
    other = worker.sp.topic(worker.topic + "-async")
    other.publish(1, id="x", keep=600)
    worker.start("--processes", "1")
    with pytest.raises(JobFailed, match=r"TimeLimitExceeded: .* 0\.3 s\. Its process was killed"):
        jobs[50].result(DEADLINE_S)
    with pytest.raises(JobFailed, match="ProcessDied: the process of this job was killed by SIGKILL"):
        jobs[61].result(DEADLINE_S)
    children = {job.result(DEADLINE_S) for job, name in zip(jobs, names, strict=True) if name == "pid"}
    assert len(children) == 3
    with pytest.raises(JobFailed, match="TypeError") as failed:
        failing.result(DEADLINE_S)
    assert failed.value.traceback.splitlines()[1].endswith("in wait_for"), "the child's own frames are left out"
    assert worker.sp.job(other, "x").result(DEADLINE_S) in children, "all topics share the processes"


@pytest.mark.slow
def test_a_cancel_stops_a_child_and_no_child_outlives_a_killed_parent(worker: Worker) -> None:
    worker.start("--processes", "1")
    for job in (worker.enqueue("wait_for", "never"), worker.enqueue("hold_the_gil")):
        pids = progress_of(job)
        assert job.cancel()
        with pytest.raises(JobCancelled):
            job.result(DEADLINE_S)
    wait_until(lambda: all(map(has_ended, pids)), "the end of the child and of its program")
    processes = progress_of(worker.enqueue("hold_the_gil"))
    try:
        worker.process.kill()
        wait_until(lambda: all(map(has_ended, processes)), "the end of the child and of its program")
    except BaseException:
        with suppress(ProcessLookupError):
            os.killpg(processes[0], signal.SIGKILL)
        raise


@pytest.mark.slow
def test_children_are_replaced_and_finish_their_jobs_after_a_signal(worker: Worker) -> None:
    jobs = [worker.enqueue("pid") for _ in range(2)]
    last = worker.enqueue("wait_for", "signalled")
    worker.start("--processes", "1", "--max-jobs", "2", "--topic", worker.topic)
    child = progress_of(last)
    assert jobs[0].result() == jobs[1].result() != child
    os.killpg(worker.process.pid, signal.SIGINT)  # as a terminal does
    os.kill(child, signal.SIGTERM)  # as systemd does
    (worker.folder / "signalled").touch()
    assert worker.process.wait(DEADLINE_S) == 0
    assert last.status().state == "done"
    assert has_ended(child)


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("no.such.module", "There is no module 'no.such.module'"),
        ("json:nothing", "json has no nothing"),
        ("json:decoder", "neither a client of Simpul nor a function"),
        ("simpul:Simpul", "neither a client of Simpul nor a function"),
        ("json --max-jobs 5", "add --processes"),
        ("json --processes 2 --concurrency 2", "give --processes or --concurrency"),
    ],
)
def test_a_wrong_command_is_explained(arguments: str, expected: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "path", list(sys.path))
    done = CliRunner().invoke(cli, ["worker", *arguments.split()])
    assert (done.exit_code, expected in done.output) == (2, True), done.output


@pytest.mark.slow
def test_durable_job_resumes_after_its_process_is_killed(worker: Worker) -> None:
    worker.start("--processes", "1")
    job = worker.sp.enqueue(worker.topic + "-durable", "durable", keep=600)
    wait_until(lambda: job.status().steps.get("go") == "waiting", "the job to wait for its signal")
    assert job.signal("go", "now")
    assert job.result(DEADLINE_S) == [True, 2, "now"]


@pytest.mark.slow
def test_child_stores_a_leftover_step_before_its_job_is_retried(worker: Worker) -> None:
    worker.start("--processes", "1")
    for topic, task in (("-durable", "leave_thread"), ("-gather", "gather")):
        payments = worker.folder / task
        job = worker.sp.enqueue(worker.topic + topic, task, [str(payments)], keep=600)
        job.result(DEADLINE_S)
        assert (payments.read_text(), job.status().attempts) == ("paid ", 2)


@pytest.mark.slow
def test_task_that_a_job_leaves_behind_releases_its_lock_in_an_idle_child(worker: Worker) -> None:
    worker.start("--processes", "1")
    proceed = worker.folder / "proceed"
    worker.sp.enqueue(worker.topic + "-gather", "leave_task", [worker.topic, str(proceed)], keep=600).result(DEADLINE_S)
    proceed.touch()
    with worker.sp.lock(worker.topic, wait=DEADLINE_S):
        assert worker.enqueue("pid").result(DEADLINE_S)


@pytest.mark.slow
def test_parent_warns_when_every_child_waits_for_a_result(worker: Worker, capfd: pytest.CaptureFixture[str]) -> None:
    for _ in range(2):
        worker.sp.enqueue(f"{worker.topic}-durable", "await_pid")
    worker.start("--processes", "2")
    wait_until(lambda: "all slots of the worker wait" in capfd.readouterr().err, "the warning")
