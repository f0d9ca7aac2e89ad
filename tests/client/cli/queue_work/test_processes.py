"""`simpul queue work`: which processes end at a failure, a cancel, a time limit or a signal, and which continue."""

import os
import shutil
import signal
import subprocess
from pathlib import Path

import pytest

from tests.client.cli.processes import PROGRAM, pids
from tests.client.cli.queue_work.shell_worker import UNTIL_FINISH, Work, program_with, read_until, wait_until_ended
from tests.harness.clients.client_clock import ClientClock
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = pytest.mark.slow

WITH_CHILDREN = f"sh -c 'echo $$; {UNTIL_FINISH}' & timeout 600 sh -c 'echo $$; {UNTIL_FINISH}' & echo $$; wait"
"""Prints three process ids. `timeout` puts one of them into another process group."""
FROZEN = "sys.frozen, sys.executable = True, '/bin/false'"


@pytest.mark.parametrize("cause", ["failure", "cancel", "time limit"])
def test_processes_get_sigterm_and_sigkill_before_the_nack(work: Work, client_clock: ClientClock, cause: str) -> None:
    work.topic.configure(visibility=3 if cause == "cancel" else 3000)  # an extension shows a cancel
    work.topic.publish(1, id="job")
    Path("stubborn").write_text(f"trap 'touch got-sigterm' TERM; echo $$; {UNTIL_FINISH}")
    script = "timeout 600 sh stubborn & echo $$; until [ -e fail ]; do sleep 0.02; done; exit 3"
    worker = work.start(script, "--time-limit=10m", program=client_clock.program)
    processes = pids(worker, 2)
    if cause == "failure":
        Path("fail").touch()
    elif cause == "cancel":
        assert work.topic.cancel("job")
    else:
        client_clock.advance(600)
    wait_until(Path("got-sigterm").exists, "SIGTERM")
    client_clock.advance(5)
    wait_until(lambda: not work.topic.status().inflight, "the nack")
    assert not any(map(is_running, processes))
    errors = [letter.error for letter in work.topic.peek("dead")]
    expected = {
        "failure": ["sh ended with exit code 3"],
        "cancel": [],
        "time limit": ["sh has run for more than 600 s"],
    }
    assert [error.partition(":")[0] for error in errors] == expected[cause]


@pytest.mark.release
def test_command_that_exits_with_0_at_its_time_limit_has_failed(work: Work, client_clock: ClientClock) -> None:
    work.topic.configure(visibility=3000)
    work.topic.publish(1)
    script = f"trap 'echo giving up >&2; exit 0' TERM; echo $$; {UNTIL_FINISH}"
    pids(work.start(script, "--time-limit=10m", program=client_clock.program), 1)
    client_clock.advance(600)
    (letter,) = wait_until(lambda: work.topic.peek("dead"), "the dead letter")
    assert letter.error == "sh has run for more than 600 s: giving up"


def test_background_process_of_a_success_outlives_the_worker_and_keeps_its_standard_error(work: Work) -> None:
    work.topic.publish(1)
    worker = work.start(f"({UNTIL_FINISH}; echo late >&2; echo alive) &", "--burst")
    assert worker.wait(DEADLINE_S) == 0
    assert work.topic.status().finished == 1
    Path("finish").touch()
    assert worker.communicate(timeout=DEADLINE_S) == ("alive\n", "late\n")


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
@pytest.mark.first_cases(1)
def test_first_signal_to_the_group_lets_the_command_finish(work: Work, number: int) -> None:
    work.topic.publish_many([1, 2])
    worker = work.start(f"echo working >&2; {UNTIL_FINISH}", program=("setsid", PROGRAM))
    read_until(worker.stderr, "working")  # the standard error arrives while the command runs
    os.killpg(worker.pid, number)
    read_until(worker.stderr, "finishing the running jobs")
    Path("finish").touch()
    assert worker.wait(DEADLINE_S) == 0
    assert (work.topic.status().finished, work.take_ready()) == (1, [(2, 1)])


def test_stop_after_lets_the_command_finish_and_starts_no_other(work: Work, client_clock: ClientClock) -> None:
    work.topic.configure(visibility=3000)
    work.topic.publish_many([1, 2])
    prelude = "import logging; logging.getLogger('simpul').setLevel('INFO')"
    Path("sitecustomize.py").write_text(prelude)
    worker = work.start(
        f"echo $$; {UNTIL_FINISH}", "--stop-after=10m", program=("env", "PYTHONPATH=.", *client_clock.program)
    )
    pids(worker, 1)
    client_clock.advance(600)
    read_until(worker.stderr, "stop_after has passed")
    Path("finish").touch()
    assert worker.wait(DEADLINE_S) == 0
    assert (work.topic.status().finished, work.take_ready()) == (1, [(2, 1)])


@pytest.mark.release
def test_ctrl_c_between_fork_and_exec_does_not_reach_the_command(work: Work) -> None:
    work.topic.publish(1)
    prelude = "os.register_at_fork(after_in_child=lambda: os.kill(os.getpid(), signal.SIGINT))"
    worker = work.start("grep -E 'Sig(Blk|Ign)' /proc/self/status", "--burst", program=program_with(prelude))
    output, errors = worker.communicate(timeout=DEADLINE_S)
    assert (worker.returncode, errors) == (0, "")
    stop_signals = sum(1 << (number - 1) for number in (signal.SIGINT, signal.SIGTERM, signal.SIGPIPE))
    assert [int(line.split()[1], 16) & stop_signals for line in output.splitlines()] == [0, 0]


@pytest.mark.parametrize(
    ("numbers", "prelude"),
    [
        ((signal.SIGTERM, signal.SIGTERM), ""),
        ((signal.SIGINT, signal.SIGINT), ""),
        ((signal.SIGKILL,), ""),
        ((signal.SIGKILL,), FROZEN),
        ((signal.SIGHUP,), ""),
    ],
    ids=["second SIGTERM", "second Ctrl-C", "SIGKILL", "SIGKILL of a frozen program", "SIGHUP"],
)
@pytest.mark.first_cases(1)
def test_commands_do_not_outlive_a_killed_worker(work: Work, numbers: tuple[int, ...], prelude: str) -> None:
    work.topic.publish_many([1, 2])
    worker = work.start(WITH_CHILDREN, "--concurrency=2", program=("setsid", *program_with(prelude)))
    processes = pids(worker, 6)
    for number in numbers[:-1]:
        os.killpg(worker.pid, number)
        read_until(worker.stderr, "Stopping, but still handling")
    os.killpg(worker.pid, numbers[-1])
    assert worker.wait(DEADLINE_S) != 0
    wait_until_ended(processes)
    assert work.topic.status().inflight == 2


CTRL_C_IN_A_TASK = """
from simpul.worker import crew
wait = crew._until_set_or_done
async def wait_and_interrupt(*arguments):
    await wait(*arguments)
    signal.raise_signal(signal.SIGINT)
crew._until_set_or_done = wait_and_interrupt
"""
CTRL_C_BEFORE_A_TASK_RESUMES = """
import asyncio
from simpul.worker import crew
wait, run = crew._until_set_or_done, asyncio.Handle._run
def interrupt_and_run(handle):
    if isinstance(getattr(handle._callback, "__self__", None), asyncio.Task):
        asyncio.Handle._run = run
        signal.raise_signal(signal.SIGINT)
    run(handle)
async def wait_and_interrupt(*arguments):
    await wait(*arguments)
    asyncio.Handle._run = interrupt_and_run
    await asyncio.sleep(0)
crew._until_set_or_done = wait_and_interrupt
"""
TWO_CTRL_C_IN_A_BLOCKED_LOOP = """
import asyncio, threading
from simpul.worker import crew
wait = crew._until_set_or_done
async def wait_and_block(*arguments):
    await wait(*arguments)
    asyncio.get_running_loop().call_soon(interrupt_and_block)
def interrupt_and_block():
    signal.raise_signal(signal.SIGINT)
    signal.raise_signal(signal.SIGINT)
    threading.Event().wait()
crew._until_set_or_done = wait_and_block
"""


@pytest.mark.parametrize(
    "prelude",
    [CTRL_C_BEFORE_A_TASK_RESUMES, CTRL_C_IN_A_TASK, TWO_CTRL_C_IN_A_BLOCKED_LOOP],
    ids=["inside asyncio", "inside a task", "blocked loop"],
)
def test_further_ctrl_c_stops_the_worker_wherever_it_arrives(work: Work, prelude: str) -> None:
    work.topic.publish(1)
    worker = work.start(WITH_CHILDREN, program=program_with(prelude))
    processes = pids(worker, 3)
    worker.send_signal(signal.SIGINT)
    assert worker.wait(DEADLINE_S) != 0
    wait_until_ended(processes)


def test_command_that_has_only_just_started_does_not_outlive_a_killed_worker(work: Work) -> None:
    work.topic.publish(1)
    die_after_start = (
        "class Popen(subprocess.Popen):\n"
        "    def __init__(self, *arguments, **options):\n"
        "        super().__init__(*arguments, **options)\n"
        "        print(self.pid, flush=True)\n"
        "        os.kill(os.getpid(), signal.SIGKILL)\n"
        "subprocess.Popen = Popen"
    )
    wait_until_ended(pids(work.start(UNTIL_FINISH, program=program_with(die_after_start)), 1))


@pytest.mark.release
def test_worker_without_its_guardian_warns_and_continues(work: Work) -> None:
    worker = work.start("cat")
    read_until(worker.stderr, "waiting for messages")
    guardian = int(Path(f"/proc/{worker.pid}/task/{worker.pid}/children").read_text())
    os.kill(guardian, signal.SIGKILL)
    wait_until_ended([guardian])
    work.topic.publish("handled")
    assert worker.stdout.readline() == "handled\n"
    read_until(worker.stderr, "guardian process has ended")


@pytest.mark.release
def test_failure_counts_if_the_caller_ignores_sigchld(work: Work) -> None:
    work.topic.publish(1)
    worker = work.start("exit 3", "--burst", program=program_with("signal.signal(signal.SIGCHLD, signal.SIG_IGN)"))
    assert worker.wait(DEADLINE_S) == 0
    assert work.topic.status().dead == 1


@pytest.mark.release
def test_pid_1_reaps_orphans_and_stops_on_sigterm(work: Work) -> None:
    unshare = ["unshare", "--map-root-user", "--pid", "--kill-child"]
    if not shutil.which("unshare") or subprocess.run([*unshare, "true"], check=False).returncode:
        pytest.skip("unshare cannot create a PID namespace")
    work.topic.publish(1)
    script = f"id=$(sleep 0.1 & echo $!); while kill -0 $id; do sleep 0.01; done; echo $$; {UNTIL_FINISH}"
    worker = work.start(script, program=(*unshare, PROGRAM))
    pids(worker, 1)
    os.kill(int(Path(f"/proc/{worker.pid}/task/{worker.pid}/children").read_text()), signal.SIGTERM)
    read_until(worker.stderr, "finishing the running jobs")
    Path("finish").touch()
    assert worker.wait(DEADLINE_S) == 0
    assert work.topic.status().finished == 1
