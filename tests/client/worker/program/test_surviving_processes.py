"""Which processes of a job outlive a kill."""

import os
import signal
import subprocess
import sys
from contextlib import suppress

import pytest
from simpul import JobFailed

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, START_MOST_S, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="the test reads /proc")]

PROGRAM = """
import subprocess

sp = Simpul(timeout=60)

@sp.task(sp.topic(TOPIC, max_deliveries=1), time_limit=600)
def convert(prefix, options, ending):
    subprocess.Popen([*prefix, "sh", "-c", "echo $$ > pid; exec sleep 600"], stderr=subprocess.DEVNULL, **options)
    while not (Path("pid").exists() and Path("pid").read_text()):
        time.sleep(0.01)
    if ending == "crash":
        os._exit(1)
    if ending == "time limit":
        current_job()._run.attempt.extend_time_limit(-600)
    time.sleep(600)
"""
# Between each scan of the process table and the signal, the command starts another process, unless it is suspended.
FORCED_EXIT = """
import subprocess, time
from pathlib import Path
from simpul.worker.stopping import job_processes

script = "while read _; do sleep 600 > /dev/null & echo $! >> pids; done"
command = subprocess.Popen(["sh", "-c", script], stdin=subprocess.PIPE, bufsize=0)
pids, descendants_of = Path("pids"), job_processes.descendants_of
pids.touch()

def is_suspended():
    return Path(f"/proc/{command.pid}/stat").read_text().split()[2] == "T"

def scan_and_start_another(*arguments):
    found, before = list(descendants_of(*arguments)), pids.read_text()
    command.stdin.write(b"\\n")
    while pids.read_text() == before and not is_suspended():
        time.sleep(0.001)
    return found

job_processes.descendants_of = scan_and_start_another
job_processes.exit_with_descendants(0, log_pipes=[])
"""


def command_of_failed_job(shop: Shop, *arguments: object) -> int:
    """Returns the process id of the job's command."""
    job = shop.enqueue("convert", *arguments)
    worker = shop.start(PROGRAM, "--processes=1")
    with pytest.raises(JobFailed, match=r"TimeLimitExceeded|ProcessDied"):
        job.result(DEADLINE_S)
    worker.terminate()
    log_at_exit(worker)
    return int((shop.folder / "pid").read_text())


def require_end_of(command: int) -> None:
    try:
        wait_until(lambda: not is_running(command), "the end of the command")
    finally:
        if is_running(command):
            os.kill(command, signal.SIGKILL)


@pytest.mark.parametrize(
    ("prefix", "options", "ending"),
    [(["timeout", "600"], {}, "time limit"), ([], {"process_group": 0}, "crash")],
    ids=["timeout after a time limit", "own group after a crash"],
)
def test_command_in_another_process_group_is_killed_with_its_job(shop: Shop, prefix, options, ending) -> None:
    require_end_of(command_of_failed_job(shop, prefix, options, ending))


@pytest.mark.parametrize("number", [signal.SIGKILL, signal.SIGTERM], ids=["killed worker", "stop timeout"])
def test_command_in_another_process_group_is_killed_with_its_worker(shop: Shop, number: int) -> None:
    shop.enqueue("convert", ["timeout", "600"], {}, "none")
    worker, pid_file = shop.start(PROGRAM, "--processes=1 --stop-timeout=0"), shop.folder / "pid"
    wait_until(lambda: pid_file.exists() and pid_file.read_text(), "the command", START_MOST_S)
    worker.send_signal(number)
    require_end_of(int(pid_file.read_text()))


def test_command_in_its_own_session_survives_its_job(shop: Shop) -> None:
    command = command_of_failed_job(shop, [], {"start_new_session": True}, "time limit")
    assert is_running(command)
    os.kill(command, signal.SIGKILL)


def test_forced_exit_misses_no_process_that_starts_during_the_scan(tmp_path) -> None:
    subprocess.run([sys.executable, "-c", FORCED_EXIT], cwd=tmp_path, check=True, timeout=DEADLINE_S)
    pids = [int(pid) for pid in (tmp_path / "pids").read_text().split()]
    try:
        assert pids
        wait_until(lambda: not any(map(is_running, pids)), "the end of all that the command has started")
    finally:
        for pid in filter(is_running, pids):
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
