"""Forks from C, snapshots, and the threads that a client leaves in its process."""

import os
import subprocess
import sys
import threading
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.support import DEADLINE_S, wait_until
from tests.typescript import package

pytestmark = pytest.mark.slow

EXPECTED = {
    "snapshots_after_import": ("1 locked 2", ""),
    "snapshots_after_use_and_close": ("1 locked 2", ""),
    "snapshots_of_async_client": ("1 locked 2", ""),
    "release_in_child": ("not-held-here", ""),
    "release_after_os_fork": ("not-held-here", ""),
    "ack_in_child": ("0", ""),
    "connects_in_child": ("connect connect 1 1 1", ""),
    "daemon_keeps_its_files": ("True", ""),
    "lock_at_exit": ("locked locked", "not renewed while the program exits"),
}
"""The output and the warning of each program in copies.py."""


@pytest.mark.parametrize("program", EXPECTED)
def test_copy_of_a_process_is_a_separate_client(program, urls, name):
    command = [sys.executable, "-uP", "-Wignore", Path(__file__).with_name("copies.py"), program, name()]
    env = {**os.environ, "SIMPUL_URL": urls[0]}
    done = subprocess.run(command, env=env, capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    output, warning = EXPECTED[program]
    assert (done.returncode, done.stdout.split()) == (0, output.split()), done.stderr
    assert warning in done.stderr if warning else not done.stderr


def test_node_processes_with_one_pid_and_one_generator_state_make_different_ids():
    program = """
        const crypto = require("node:crypto");
        crypto.randomFillSync = (bytes) => bytes.fill(7);
        crypto.randomBytes = (length) => Buffer.alloc(length, 7);
        Object.defineProperty(process, "pid", { value: 1 });
        const names = require("./dist/common/names.js");
        console.log(names.newRequestId(), names.newName("lock"));
    """
    first, second = (package.run("node", "-e", program, cwd=package.built()).split() for _ in range(2))
    assert len({*first, *second}) == 4


def test_threads_of_closed_clients_end(urls, name):
    before = set(threading.enumerate())
    for _ in range(30):
        with Simpul(urls) as client, client.lock(name(), ttl=600):
            client.topic(name(), max_deliveries=3).status()
    wait_until(lambda: set(threading.enumerate()) <= before, "the clients' threads to end")


def test_lock_is_renewed_after_the_timer_thread_has_ended_and_after_close(sp, name, client_clock):
    before = set(threading.enumerate())
    sp.lock(name()).acquire().release()
    wait_until(lambda: set(threading.enumerate()) <= before, "the timer thread to end")
    with sp.lock(name(), ttl=600) as held:
        sp.close()
        client_clock.advance(300)
        wait_until(lambda: held.left > 400, "the renewal")
