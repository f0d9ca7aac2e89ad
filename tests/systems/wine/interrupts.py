"""Ctrl-C in a Windows console. `make windows-test` runs this."""

import time
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.support import call
from tests.systems.wine.environment import TEST_TIMEOUT_S, Windows

pytestmark = pytest.mark.timeout(TEST_TIMEOUT_S)

WAITING_PROGRAM = """
import asyncio, threading
from simpul import AsyncSimpul, Simpul
from simpul.blocking import connections

connections.FIRST_CHECK_S = 100  # a check of the wait would end the read, too
sp = Simpul()
sp.get("connect")
threading.Timer(2, print, ["WAITING"]).start()
try:
    {wait}
except KeyboardInterrupt:
    print("INTERRUPTED")
"""

WRAPPER = """
import os, signal, subprocess, sys, time

signal.signal(signal.SIGBREAK, signal.default_int_handler)
subprocess.Popen([sys.executable, "writer.py"], creationflags={flags})
while not os.path.exists("started"):
    time.sleep(0.05)
try:
    print("STARTED", flush=True)
    {then}
except KeyboardInterrupt:
    sys.exit(3)
"""
WRITER = """
import pathlib, signal, time

for number in (signal.SIGINT, signal.SIGBREAK):
    signal.signal(number, signal.SIG_IGN)
pathlib.Path("started").touch()
while not pathlib.Path("finish").exists():
    time.sleep(0.05)
pathlib.Path("finished").touch()
"""


@pytest.mark.parametrize(
    "wait",
    [
        "sp.topic('idle').consume(wait=200)",
        "sp.lock('taken', wait=200).acquire()",
        "sp.job('unworked', 'j').result(wait=200)",
        "list(sp.job('unworked', 'j').stream())",
        "asyncio.run(AsyncSimpul().topic('idle').consume(wait=200))",
    ],
    ids=["consume", "lock", "result", "stream", "async"],
)
def test_ctrl_c_ends_a_wait(windows: Windows, sp: Simpul, wait: str) -> None:
    sp.topic("unworked").publish(1, id="j", keep=600)
    program = WAITING_PROGRAM.format(wait=wait)
    with sp.lock("taken"), windows.console("python", "-c", program) as console:
        console.wait_for("WAITING")
        pressed_at = time.monotonic()
        console.press_ctrl_c()
        console.wait_for("INTERRUPTED")
        # An uninterrupted read takes more than 20 s. The limit leaves room for a busy machine.
        assert time.monotonic() - pressed_at < 8


def save_programs(folder: Path, *, flags: str = "0", then: str = "time.sleep(600)") -> None:
    (folder / "wrapper.py").write_text(WRAPPER.format(flags=flags, then=then))
    (folder / "writer.py").write_text(WRITER)


def is_held(windows: Windows, name: str) -> bool:
    return call(f"{windows.variables['SIMPUL_URL']}/lock/{name}").json["holder_count"] > 0


def test_lock_is_held_after_ctrl_c_until_the_commands_child_has_ended(windows: Windows) -> None:
    save_programs(windows.folder)
    with windows.console("simpul", "lock", "writing", "--", "python", "wrapper.py") as console:
        console.wait_for("STARTED")
        console.press_ctrl_c()
        console.wait_for("python.exe")
        assert is_held(windows, "writing")
        (windows.folder / "finish").touch()
        assert console.exit_code() == 3
    assert (windows.folder / "finished").exists()
    assert not is_held(windows, "writing")


def test_lost_lock_ends_the_processes_that_remain_after_ctrl_c(windows: Windows) -> None:
    save_programs(windows.folder)
    with windows.console("simpul", "lock", "taken-away", "--ttl=15", "--", "python", "wrapper.py") as console:
        console.wait_for("STARTED")
        console.press_ctrl_c()
        console.wait_for("python.exe")
        windows.output("simpul", "unlock", "taken-away", "--reason", "a test")
        console.wait_for("terminated")
        assert console.exit_code() == 1


def test_detached_daemon_does_not_hold_the_lock_after_ctrl_c(windows: Windows) -> None:
    save_programs(windows.folder, flags="subprocess.DETACHED_PROCESS")
    with windows.console("simpul", "lock", "daemon", "--", "python", "wrapper.py") as console:
        console.wait_for("STARTED")
        console.press_ctrl_c()
        assert console.exit_code() == 3
        assert not is_held(windows, "daemon")


def test_background_process_does_not_hold_the_lock_without_ctrl_c(windows: Windows) -> None:
    save_programs(windows.folder, then="pass")
    with windows.console("simpul", "lock", "background", "--", "python", "wrapper.py") as console:
        console.wait_for("STARTED")
        assert console.exit_code() == 0
        assert not is_held(windows, "background")
