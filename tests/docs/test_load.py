"""The README's `make load` runs locust against three nodes, and counts exactly the requests that fail."""

import json
import os
import re
import shlex
import signal
import socket
import subprocess
import sys
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path

import pytest

from tests.harness.manual_pages import page
from tests.harness.network.scripted_server import Request, ScriptedServer, response
from tests.harness.support import DEADLINE_S, ROOT, free_port, redis_server, shared_cluster, wait_until

LAST_CALLS = ("/lock/release", "/queue/ack", "/cache/get")
CALL_EACH_HOST = """
import json, sys
from locust.env import Environment
from loadtest.locustfile import OriginalClient

environment = Environment()
environment.events.request.add_listener(lambda url, exception, **_: print(json.dumps([url, exception is not None])))
OriginalClient.host = ",".join(sys.argv[1:])
user = OriginalClient(environment)
for _ in range(len(sys.argv)):
    user.publish_one()
"""
CLEAN_UP = """
import sys
from loadtest import locustfile

locustfile.CLEANUP_S_MAX = 0.1
locustfile.backlog.hosts = sys.argv[1:]
print(locustfile.own_topic())
locustfile.backlog.remove()
"""
DESCRIBE_TARGETS = """
import json, sys
from loadtest.locustfile import describe_target

for host, simpul_url in json.loads(sys.argv[1]):
    print(describe_target(host, simpul_url))
"""

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(find_spec("locust") is None, reason="locust is not installed; make test-slow installs it"),
]


def cut_response(request: Request) -> bytes:
    """The first segment of the path is the number of bytes after which the connection is closed."""
    whole = response(b'{"ok":true,"id":"1"}', "Connection: close")
    return request.close_after(whole[: int(request.path.split("/")[1])])


def test_locust_user_counts_each_missing_response_and_moves_to_the_next_host() -> None:
    with ScriptedServer(cut_response) as server:
        *cut_off, healthy = (f"{server.url}/{size}" for size in (0, 25, 70, 100))
        dead = [f"http://127.0.0.1:{free_port()}", *cut_off]
        printed = subprocess.check_output([sys.executable, "-c", CALL_EACH_HOST, *dead, healthy], cwd=ROOT)
    expected = [[f"{host}/queue/publish", host in dead] for host in (*dead, healthy, healthy)]
    assert list(map(json.loads, printed.splitlines())) == expected


def test_locust_cleanup_times_out_at_a_silent_node_and_names_remaining_topics() -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        command = [sys.executable, "-c", CLEAN_UP, f"http://127.0.0.1:{silent.getsockname()[1]}"]
        run = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8", check=True, timeout=DEADLINE_S)
    assert "timed out" in run.stderr
    assert f"POST /queue/delete: {run.stdout}" in run.stderr


def test_target_line_names_the_host_option_only_if_simpul_url_has_other_nodes() -> None:
    local = "http://127.0.0.1:8001"
    plain = f"Target: {local}"
    with_hint = f'{plain}. SIMPUL_URL names other nodes, and is ignored. To test those: make load ARGS="--host URL,URL"'
    expected = {
        (local, ""): plain,
        (local, "localhost"): plain,
        (local, "http://localhost:8002, HTTP://localhost:8001/"): plain,
        (local, "http://localhost:9000"): with_hint,
        (local, "https://ada:secret@n1"): with_hint,
        ("https://ada:secret@n1", "https://n1"): "Target: https://n1",
    }
    command = [sys.executable, "-c", DESCRIBE_TARGETS, json.dumps(list(expected))]
    assert subprocess.check_output(command, cwd=ROOT, encoding="utf-8").splitlines() == list(expected.values())


def test_make_load_installs_locust_without_the_peers_of_the_benchmark(tmp_path: Path) -> None:
    commands = subprocess.check_output(["make", "--dry-run", "load", f"VENV={tmp_path}"], cwd=ROOT, encoding="utf-8")
    assert re.findall(r'pip-install \S+ "load" (.+?) &&', commands) == ["-e . locust"]


def test_make_load_has_no_failure_and_removes_only_its_own_messages_after_ctrl_c(tmp_path: Path) -> None:
    (example,) = (block.text for block in page("README.md").blocks if block.text.startswith("make load"))
    *make, arguments = shlex.split(example, comments=True)
    # With this environment as it is: make must not install into it while other tests run.
    make += [f"VENV={sys.prefix}", f"--assume-old={sys.prefix}/.locust"]
    log = tmp_path / "locust.log"
    with (
        redis_server(tmp_path / "redis") as redis,
        shared_cluster(tmp_path, redis.url) as nodes,
        log.open("w") as output,
    ):
        nodes[0].ok("/queue/publish", topic="t", id="mine", data={"x": 1})
        command = [*make, f"{arguments} --host {','.join(node.url for node in nodes)}"]
        with subprocess.Popen(
            command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True
        ) as load:
            try:
                wait_until(lambda: all(path in log.read_text() for path in LAST_CALLS), f"statistics in {log}")
                os.killpg(load.pid, signal.SIGINT)
                load.wait(DEADLINE_S)
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(load.pid, signal.SIGKILL)
        kept = nodes[0].ok("/queue/consume", topic="t", max=100)["messages"]
        assert [(message["id"], message["attempt"]) for message in kept] == [("mine", 1)]
        wait_until(lambda: not nodes[0].get("/queues?prefix=load-").json["topics"], "a list without the run's topics")
    printed = log.read_text()
    assert re.findall(r"Aggregated +\d+ +(\d+)\(", printed)[-1] == "0", printed
    assert f"Target: {nodes[0].url}" in printed, printed
    assert "Shutting down (exit code 0)" in printed, printed
    assert "Traceback" not in printed, printed
