"""The program `simpul` in a Windows virtual environment that has the server package. `make windows-test` runs this."""

import json

import pytest
from simpul import Simpul

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.support import DEADLINE_S, ROOT, free_port
from tests.systems.wine.environment import TEST_TIMEOUT_S, Windows, on_windows

pytestmark = pytest.mark.timeout(TEST_TIMEOUT_S)

TEXT = "café → 😀"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("--help", "Operate a cluster"),
        ("--version", shipped().version),
        ("status", "n3"),
        ("members", "n3"),
        ("keys create laptop --allow cache:read:", "shown once"),
        ("waits", "known to the leader"),
        ("cluster export -", "cluster_id"),
        ("scripts diff", shipped().version),
        ("cache audit", ""),
        ("config", "REDIS_URL"),
    ],
)
def test_commands_that_only_talk_to_nodes_work(windows: Windows, line: str, expected: str) -> None:
    done = windows.run("simpul", *line.split())
    assert done.returncode == 0, done.stderr
    assert expected.encode() in done.stdout + done.stderr


@pytest.mark.parametrize("line", ["up", "node", "host backup", "check redis://localhost", "init", "evalsha cache.get"])
def test_commands_that_need_unix_say_in_one_line_where_to_run_them(windows: Windows, line: str) -> None:
    done = windows.run("simpul", *line.split())
    (message,) = done.stderr.splitlines()
    assert done.returncode == 1
    assert b"WSL" in message


def test_repository_tests_say_in_one_line_where_to_run_them(windows: Windows) -> None:
    done = windows.run("python", "-B", "-m", "pytest", on_windows(ROOT / "tests"))
    (message,) = (done.stdout + done.stderr).splitlines()
    assert done.returncode != 0
    assert b"WSL" in message


def test_fixture_and_advance_say_how_to_get_a_server(windows: Windows) -> None:
    (windows.folder / "test_time.py").write_text("def test_time(simpul):\n    simpul.advance(1)\n")
    without_server = windows.run("python", "-m", "pytest").stdout
    windows.variables["SIMPUL_TEST_URL"] = windows.variables["SIMPUL_URL"]
    with_fixed_time = windows.run("python", "-m", "pytest").stdout
    assert b"cannot start a server on Windows" in without_server
    assert b"RuntimeError: The time of this server cannot be moved. Start" in with_fixed_time


def test_worker_processes_start_and_keep_the_virtual_environment(windows: Windows, sp: Simpul) -> None:
    (windows.folder / "prefixes.py").write_text("""
import subprocess, sys
from simpul import Simpul

sp = Simpul()

@sp.task(sp.topic("prefixes"), name="prefixes", keep=600)
def prefixes():
    of_child = lambda python: subprocess.check_output([python, "-c", "import sys; print(sys.prefix)"], text=True)
    return [sys.prefix, of_child(sys.executable).strip(), of_child(sys._base_executable).strip()]
""")
    job_id = windows.output("python", "-c", "from prefixes import prefixes; print(prefixes.enqueue().id)")
    windows.output("simpul", "worker", "prefixes", "--processes", "2", "--burst")
    prefixes = sp.job("prefixes", job_id.decode().strip()).result(wait=DEADLINE_S)
    assert [prefix.rpartition("\\")[2] for prefix in prefixes] == ["venv", "venv", "python"]


def test_export_is_ascii_and_passes_through_a_pipe(windows: Windows, sp: Simpul) -> None:
    sp.topic("exported").publish(TEXT)
    exported = windows.output("simpul", "queue", "export", "exported")
    windows.output("simpul", "queue", "import", "imported", given=exported)
    assert exported.isascii()
    assert [message.data for message in sp.topic("imported").peek()] == [TEXT]


def test_line_ends_in_data_are_printed_unchanged(windows: Windows, sp: Simpul) -> None:
    text = f"{TEXT}\r\nb\nc"
    sp.put("lines", text)
    sp.topic("lines").publish(text)
    assert windows.output("simpul", "cache", "get", "lines") == f"{text}\r\n".encode()
    assert windows.output("simpul", "queue", "consume", "lines") == f"{text}\r\n".encode()
    assert json.loads(windows.output("simpul", "cache", "get", "lines", "--json"))["value"] == text


@pytest.mark.parametrize("command", ["consume", "export"])
def test_closed_pipe_ends_a_command_quietly_and_the_message_stays(windows: Windows, sp: Simpul, command: str) -> None:
    topic = sp.topic(f"unread-{command}")
    topic.publish("x" * 100_000)
    program = f"""
import os, subprocess, sys
reader, writer = os.pipe()
os.close(reader)
sys.exit(subprocess.call(["simpul", "queue", "{command}", "{topic.name}"], stdout=writer))
"""
    done = windows.run("python", "-c", program)
    assert (done.returncode, done.stderr) == (1, b"")
    assert len(topic.peek()) == 1


@pytest.mark.parametrize(
    "words",
    [
        ("simpul", "status"),
        ("python", "-c", "import simpul; simpul.Simpul(timeout=1).get('k')"),
        ("python", "-c", "import asyncio, simpul; asyncio.run(simpul.AsyncSimpul(timeout=1).get('k'))"),
    ],
    ids=["operator", "blocking", "async"],
)
def test_refused_connection_is_named(windows: Windows, words: tuple[str, ...]) -> None:
    windows.variables["SIMPUL_URL"] = f"http://127.0.0.1:{free_port()}"
    assert b"Connection refused" in windows.run(*words).stderr


def test_advice_for_a_shell_line_under_a_lock_runs(windows: Windows) -> None:
    done = windows.run("simpul", "lock", "line", "--", "echo it runs")
    advice = done.stderr.decode().rpartition("in a shell: ")[2].strip()
    assert done.returncode == 127
    assert windows.shell(advice).stdout.strip() == b"it runs"
