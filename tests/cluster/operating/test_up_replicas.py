"""`simpul up --replicas 2`: failovers, and a data folder that opens with and without the option."""

import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from simpul_server.access.credential import Credential
from simpul_server.settings import cluster_secret
from tests.docs.shell import matches
from tests.harness.manual_pages import page, steps
from tests.harness.nodes.releases import COMMITS, Release, require_commit
from tests.harness.nodes.up_process import Up
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, START_MOST_S, call, free_ports, wait_until

pytestmark = pytest.mark.slow

REPLICAS = ("--replicas", "2")
Start = Callable[..., Up]


@pytest.fixture
def start(tmp_path: Path) -> Iterator[Start]:
    """Starts `simpul up` on the test's folder. With the port of an earlier run, it is the same cluster."""
    started: list[Up] = []

    def start_up(*words: str, same_as: Up | None = None, nodes: int = 1) -> Up:
        port = ("--port", str(same_as.ports[0])) if same_as else ()
        started.append(up := Up(tmp_path / "data", *words, *port, nodes=nodes))
        up.urls = (same_as or up).urls
        return up.ready()

    yield start_up
    for up in started:
        up.process.kill()
        up.process.wait()


def request(up: Up, path: str, **fields: Any) -> Any:
    root_key = Credential.root(cluster_secret.read(cluster_secret.file_of_user()).split()[0])
    headers = {"Authorization": f"Bearer {root_key}"}
    response = call(up.urls[0] + path, "POST" if fields else "GET", fields or None, headers)
    assert response.status == 200, response.json
    return response.json


def publish(up: Up) -> None:
    request(up, "/queue/publish", topic="t", data=1)


def message_count(up: Up) -> int:
    return int(request(up, "/queues?prefix=t")["topics"][0]["ready"])


def primary_pid(up: Up, hint_number: int) -> int:
    """Waits until it has said so many times how to kill the primary."""
    pids = wait_until(
        lambda: re.findall(r"in sync.*kill -9 (\d+)", up.said)[hint_number - 1 :], f"a hint in {up.output}"
    )
    return int(pids[0])


def move_primary_to_a_replica_folder(up: Up) -> None:
    pid = primary_pid(up, 1)
    if Path(f"/proc/{pid}/cwd").resolve().name == "redis":
        os.kill(pid, signal.SIGKILL)
        primary_pid(up, 2)


def crash(up: Up) -> None:
    children = Path(f"/proc/{up.process.pid}/task/{up.process.pid}/children").read_text().split()
    up.end(signal.SIGKILL)
    wait_until(lambda: not any(is_running(int(pid)) for pid in children), "the end of its children")


def test_tutorial_message_survives_the_killed_primary(start: Start) -> None:
    up = start(*REPLICAS, nodes=3)
    (block,) = (block for block in page("docs/tutorial.md").blocks if '"orders"' in block.text)
    for step in steps(block):
        command = step.command.replace("51234", str(primary_pid(up, 1))).replace("curl", "curl --silent")
        command = re.sub(r"localhost:800(\d)", lambda found: up.urls[int(found[1]) - 1], command)
        printed = subprocess.run(["sh", "-c", command], capture_output=True, text=True, check=True).stdout
        assert matches(step.shown, printed, {}), printed
    assert primary_pid(up, 2) != primary_pid(up, 1)
    assert sorted(server["state"] for server in request(up, "/cluster")["redis_group"]) == ["in_sync"] * 2 + ["primary"]
    assert up.end() == 0


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("has_fixed_ports", [False, True])
def test_clean_restarts_with_and_without_replicas_keep_locks_and_report_no_loss(
    start: Start, has_fixed_ports: bool
) -> None:
    ports = ("--redis-port", str(free_ports(3)[0])) if has_fixed_ports else ()
    first = start(*ports)
    token = request(first, "/lock/acquire", resource="r", owner="alice", ttl_ms=600_000)["token"]
    assert first.end() == 0
    for published, words in enumerate((REPLICAS, REPLICAS, ()), 1):
        up = start(*words, *ports, same_as=first)
        request(up, "/lock/acquire", resource=f"other-{published}", owner="bob", timeout=10)
        if words:
            move_primary_to_a_replica_folder(up)
        publish(up)
        assert message_count(up) == published
        assert [holder["token"] for holder in request(up, "/lock/r")["holders"]] == [token]
        assert request(up, "/cluster")["data_losses"] == []
        assert request(up, "/cluster")["generation"] < 100
        assert "fail-over" not in str(request(up, "/audit"))
        assert up.end() == 0
        assert "--accept-loss" not in up.said
        assert "operator" not in up.said
        assert not list(up.data.glob("redis-replicas*"))


@pytest.mark.parametrize("has_fixed_ports", [False, True])
def test_clean_restart_warns_of_no_outage_but_a_killed_primary_does(start: Start, has_fixed_ports: bool) -> None:
    words = (*REPLICAS, "--redis-port", str(free_ports(3)[0] if has_fixed_ports else 0))
    outage_warnings = r"(?m) warn .*(?:not in use|cannot be used|becomes the primary|does not match|does not respond).*"
    first = start(*words)
    assert first.end() == 0
    second = start(*words, same_as=first)
    assert re.findall(outage_warnings, first.said + second.said) == []
    os.kill(primary_pid(second, 1), signal.SIGKILL)
    wait_until(lambda: re.search(" warn .*becomes the primary", second.said), "the warning of a failover")


@pytest.mark.release
def test_other_clusters_adopt_the_folder_with_api_keys_enforced(start: Start) -> None:
    """The first cluster returns to another's data, and then to data that it has adopted before, but a third owns."""
    first = start(*REPLICAS)
    request(first, "/access/enforce-keys", enforce=True)
    assert call(f"{first.urls[0]}/cluster").status == 401
    publish(first)
    assert first.end() == 0
    clusters = {"first": first}
    runs = [("second", REPLICAS), ("first", REPLICAS), ("trio", REPLICAS), ("second", ()), ("first", REPLICAS)]
    for published, (name, words) in enumerate([*runs, ("first", ())], 2):
        up = start(*words, same_as=clusters.get(name), nodes=3 if name == "trio" else 1)
        clusters.setdefault(name, up)
        request(up, "/lock/acquire", resource=f"r{published}", owner="bob", timeout=10)
        publish(up)
        assert message_count(up) == published
        assert up.end() == 0


@pytest.mark.release
def test_deleted_redis_folder_is_reported_as_a_loss_by_a_cluster_that_had_replicas(start: Start) -> None:
    first = start(*REPLICAS)
    assert first.end() == 0
    shutil.rmtree(first.data / "redis")
    assert request(start(*REPLICAS, same_as=first), "/cluster")["data_losses"]


@pytest.mark.release
def test_stop_just_after_a_kill_keeps_the_newest_copy(start: Start) -> None:
    first = start(*REPLICAS)
    publish(first)
    os.kill(primary_pid(first, 1), signal.SIGKILL)
    assert first.end() == 0
    assert not list(first.data.glob("redis-replicas*"))
    assert message_count(start(same_as=first)) == 1


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("words", [(), REPLICAS], ids=["without replicas", "with replicas"])
def test_start_after_a_crash_uses_the_newer_copy_of_a_replica(
    start: Start, tmp_path: Path, words: tuple[str, ...]
) -> None:
    first = start()
    publish(first)
    assert first.end() == 0
    shutil.copytree(first.data / "redis", tmp_path / "stale")
    second = start(*REPLICAS, "--appendfsync", "always", same_as=first)
    move_primary_to_a_replica_folder(second)
    publish(second)
    crash(second)
    shutil.rmtree(first.data / "redis")
    shutil.copytree(tmp_path / "stale", first.data / "redis")
    assert message_count(start(*words, same_as=first)) == 2


@pytest.mark.release
def test_earlier_release_refuses_the_new_layout_and_a_folder_used_with_replicas(start: Start, tmp_path: Path) -> None:
    require_commit(COMMITS["0.17.0"])
    release = Release(COMMITS["0.17.0"], tmp_path)
    first = start()
    publish(first)
    assert first.end() == 0
    command = [sys.executable, "-P", "-c", "from simpul_server.cli.startup import up; up()", "--data", str(first.data)]
    command += ["--nodes", "1", "--port", str(first.ports[0]), "--metrics-port", "0"]
    env = {**os.environ, "PYTHONPATH": release.python_path}

    def assert_refused() -> None:
        done = subprocess.run(command, env=env, capture_output=True, text=True, timeout=START_MOST_S, check=False)
        assert done.returncode == 1
        assert "has format 3, and this release reads up to 2: install the release that wrote it" in done.stderr

    with subprocess.Popen(command, env=env, stderr=subprocess.PIPE, text=True) as previous:
        try:
            assert any("and this release reads up to 10" in line for line in previous.stderr or ())
        finally:
            previous.terminate()
            previous.communicate(timeout=DEADLINE_S)
    replicated = start(*REPLICAS, same_as=first)
    assert message_count(replicated) == 1
    assert_refused()
    crash(replicated)
    assert_refused()
    assert start(same_as=first).end() == 0
    assert_refused()


@pytest.mark.parametrize(
    ("words", "refusal"),
    [
        (("--redis-url", "unix:///nonexistent/redis.sock"), "--replicas cannot be used with --redis-url"),
        (("--redis-port", "65534"), "port 65536 does not exist: choose a lower --redis-port"),
        ((), "which is a link or a mount point"),
    ],
)
def test_refused_replicas_leave_the_folder_to_earlier_releases(
    tmp_path: Path, words: tuple[str, ...], refusal: str
) -> None:
    data = tmp_path / "data"
    data.mkdir()
    (data / "simpul-format").write_text("2\n")
    (data / "redis").symlink_to(tmp_path)
    up = Up(data, *REPLICAS, *words, nodes=1)
    assert up.process.wait(DEADLINE_S) != 0
    assert refusal in up.said
    assert (data / "simpul-format").read_text() == "2\n"
