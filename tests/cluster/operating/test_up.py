"""`simpul up`: a real Redis and real nodes under one foreground command, and nothing of it left behind."""

import asyncio
import fcntl
import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import redis

from simpul_server.development import dev_cluster, local_redis
from tests.harness.nodes.edited_releases import STEP_OF_TWO, edited_scripts, release, scripts_of, simpul
from tests.harness.nodes.up_process import Up
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, ROOT, START_MOST_S, RedisServer, call, free_ports, wait_until


def all_gone(pids: dict[str, int]) -> bool:
    return not any(is_running(pid) for pid in pids.values())


@pytest.fixture
def ups() -> Iterator[list[Up]]:
    """Clusters to end when the test does. SIGKILL is enough: their children go with them."""
    started: list[Up] = []
    yield started
    for up in started:
        children = up.children() if up.process.poll() is None else {}
        up.process.kill()
        up.process.wait()
        wait_until(lambda children=children: all_gone(children), f"the end of {children}")  # type: ignore[misc]


@pytest.fixture(scope="module")
def trio(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Up]:
    folder = tmp_path_factory.mktemp("up") / "data"
    folder.mkdir(mode=0o755)
    up = Up(folder, is_forked=False).ready()
    yield up
    up.process.kill()
    up.process.wait()


def test_three_nodes_are_ready_answer_and_the_lines_it_prints_work_as_pasted(trio: Up) -> None:
    up = trio
    for number, url in enumerate(up.urls, 1):
        assert call(f"{url}/health").json == {"ok": True, "node": f"n{number}"}
    lines = re.findall(r"^ +curl (\S+) -d (.+)$", up.said, re.MULTILINE)
    assert len(lines) == 3
    for url, quoted in lines:
        (body,) = shlex.split(quoted)
        # What curl sends with -d.
        kind = {"content-type": "application/x-www-form-urlencoded"}
        assert call(url, "POST", body.encode(), kind).status == 200


def test_the_data_and_redis_are_for_their_user_alone(trio: Up) -> None:
    up = trio
    found = [up.data, *up.data.rglob("*")]
    assert len(found) > 10
    assert [path for path in found if path.stat().st_mode & 0o077] == []
    url = (up.data / "redis-url").read_text().strip()
    password = (up.data / "redis-password").read_text().strip()
    with redis.Redis.from_url(url) as client:
        assert client.ping()
    with redis.Redis.from_url(url.replace(f":{password}@", "")) as stranger, pytest.raises(redis.AuthenticationError):
        stranger.ping()
    for pid in (up.process.pid, *up.children().values()):
        assert password.encode() not in Path(f"/proc/{pid}/cmdline").read_bytes()
    assert password not in up.said


def appendfsync_of(up: Up) -> str:
    with redis.Redis.from_url((up.data / "redis-url").read_text().strip()) as client:
        return client.config_get("appendfsync")["appendfsync"]


def accepted_risks(up: Up) -> list[str]:
    """Those that it prints, which must be those of its nodes."""
    printed = re.findall(r"^  (\w+): ", up.said, re.MULTILINE)
    environment = Path(f"/proc/{up.children()['n1']}/environ").read_text().split("\0")
    assert f"SIMPUL_ACCEPT_RISKS={','.join(printed)}" in environment
    return printed


def test_own_redis_records_slow_fsyncs(trio: Up) -> None:
    with redis.Redis.from_url((trio.data / "redis-url").read_text().strip()) as client:
        assert client.config_get("latency-monitor-threshold") == {"latency-monitor-threshold": "50"}


def test_own_redis_fsyncs_each_write_and_no_risk_is_accepted(trio: Up) -> None:
    assert (appendfsync_of(trio), accepted_risks(trio)) == ("always", [])


def test_evalsha_prints_a_line_for_a_running_up_that_works_as_pasted(trio: Up) -> None:
    if shutil.which("redis-cli") is None:
        pytest.skip("no redis-cli on this machine (Debian: redis-tools)")
    up = trio
    words = ["lock.acquire", "resource=it's mine", "owner=alice", "--data", str(up.data)]
    printed = simpul(ROOT, "evalsha", *words)
    assert printed.stderr == ""
    reply = subprocess.run(["sh", "-c", printed.stdout], capture_output=True, text=True, timeout=DEADLINE_S, check=True)
    assert int(reply.stdout), "a token"
    held = call(f"{up.urls[0]}/lock/acquire", "POST", {"resource": "it's mine", "owner": "bob", "timeout": 0})
    assert held.status == 409
    assert [holder["owner"] for holder in held.json["holders"]] == ["alice"]


def test_a_second_up_on_the_same_folder_is_refused(trio: Up, tmp_path: Path, ups: list[Up]) -> None:
    folder = tmp_path / "data"
    folder.mkdir()
    with (folder / "up.lock").open("w") as lock:
        lock.write("4711")
        lock.flush()
        fcntl.flock(lock, fcntl.LOCK_EX)
        ups.append(up := Up(folder, nodes=1))
        assert up.process.wait(DEADLINE_S) == 1
        assert f"{folder} is in use by another `simpul up` (process 4711)" in up.said
    ups.append(second := Up(trio.data, nodes=1))
    assert second.process.wait(DEADLINE_S) == 1
    assert f"(process {trio.process.pid})" in second.said


def test_ctrl_c_stops_everything_in_order_and_leaves_no_process(trio: Up) -> None:
    """The last one of the three nodes."""
    up = trio
    children = up.children()
    assert set(children) == {"n1", "n2", "n3", "redis"}
    before = len(up.said)
    assert up.end(signal.SIGINT) == 0
    assert all_gone(children)
    assert "is not in use" not in up.said[before:], "a node outlived Redis"
    assert "killed" not in up.said
    assert not (up.data / "redis-url").exists()
    assert not (up.data / "node-url").exists()


def test_a_stop_while_it_starts_leaves_no_process(tmp_path: Path, ups: list[Up]) -> None:
    ups.append(up := Up(tmp_path / "data"))
    children = wait_until(up.children, "a first child")
    assert up.end() == 0
    assert all_gone(children)


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("victim", ["n1", "redis"])
def test_a_killed_child_is_reported_by_name_and_exit_code_and_ends_the_rest(
    victim: str, tmp_path: Path, ups: list[Up]
) -> None:
    ups.append(up := Up(tmp_path / "data", nodes=1).ready())
    children = up.children()
    os.kill(children[victim], signal.SIGKILL)
    assert up.process.wait(DEADLINE_S) == 1
    assert f"{victim} was killed by SIGKILL (exit code -9), so the others are stopped too. Its last lines:" in up.said
    assert all_gone(children)


def test_edited_lua_file_is_reported_if_broken_and_runs_at_the_next_start(tmp_path: Path, ups: list[Up]) -> None:
    sources = release(tmp_path / "checkout", {"lua/cache/put.lua": (("KEYS.versions", "KEYS.misspelt"),)})
    ups.append(broken := Up(tmp_path / "data", nodes=1, is_forked=False, sources=sources))
    assert broken.process.wait(START_MOST_S) == 1
    assert "cannot be built: cache.put: uses KEYS.misspelt" in broken.said
    assert "Traceback" not in broken.said

    shutil.rmtree(sources / "lua")
    edited_scripts(sources, STEP_OF_TWO)
    ups.append(up := Up(tmp_path / "data", nodes=1, is_forked=False, sources=sources).ready())
    assert call(f"{up.urls[0]}/scripts").json["version"] == scripts_of(sources).version


def test_a_port_in_use_is_named_and_nothing_is_started(tmp_path: Path, ups: list[Up]) -> None:
    first, taken, _ = free_ports(3)
    with socket.socket() as other:
        other.bind(("127.0.0.1", taken))
        other.listen()
        ups.append(up := Up(tmp_path / "data", "--port", str(first)))
        assert up.process.wait(DEADLINE_S) == 1
    assert f"port {taken} is in use by another program: choose another --port or stop it" in up.said
    assert not (up.data / "redis").exists()


@pytest.mark.parametrize(
    ("words", "overlap"),
    [
        ("--metrics-port 18003", "--metrics-port overlaps --port"),
        ("--redis-port 18003", "--redis-port overlaps --port"),
        ("--metrics-port 19001 --redis-port 19003", "--redis-port overlaps --metrics-port"),
    ],
)
def test_a_port_asked_for_twice_is_named(tmp_path: Path, ups: list[Up], words: str, overlap: str) -> None:
    ups.append(up := Up(tmp_path / "data", "--port", "18001", *words.split()))
    assert up.process.wait(DEADLINE_S) == 1
    assert f"is asked for twice: {overlap}" in up.said


def test_a_port_beyond_the_last_one_names_its_option(tmp_path: Path, ups: list[Up]) -> None:
    ups.append(up := Up(tmp_path / "data", "--port", "65534"))
    assert up.process.wait(DEADLINE_S) == 1
    assert "port 65536 does not exist: choose a lower --port" in up.said


@pytest.mark.parametrize(
    ("port", "taken", "metrics_port"),
    [
        (8001, 0, 9001),
        (8101, 0, 9101),
        (65_000, 0, 64_000),
        (64_535, 0, 63_535),
        (7001, 8002, 9001),
        (8001, 9002, 9001),
    ],
)
def test_metrics_ports_move_with_the_port_if_they_are_free(
    monkeypatch: pytest.MonkeyPatch, port: int, taken: int, metrics_port: int
) -> None:
    def probe(host: str, probed: int) -> None:
        if probed == taken:
            raise OSError("Address already in use")

    monkeypatch.setattr(dev_cluster, "_probe_port", probe)
    assert dev_cluster.default_metrics_port(port, 3, "127.0.0.1") == metrics_port


def test_up_does_not_mistake_another_server_for_its_local_redis(tmp_path: Path, server: RedisServer) -> None:
    with pytest.raises(local_redis.LocalRedisError, match=f"port {server.port} is in use by another program"):
        asyncio.run(local_redis.start(tmp_path / "redis", port=server.port))


def test_a_folder_that_cannot_be_written_is_named(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    with pytest.raises(local_redis.LocalRedisError, match="file/redis cannot hold Redis's data"):
        asyncio.run(local_redis.start(tmp_path / "file" / "redis"))


def test_a_missing_redis_binary_prints_installation_instructions(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(sys, "executable", str(tmp_path / "python"))
    with pytest.raises(local_redis.LocalRedisError, match=r"apt install redis-server.*--redis-url"):
        asyncio.run(local_redis.start(tmp_path / "redis"))


def test_the_port_of_another_server_is_refused_for_redis(tmp_path: Path, ups: list[Up], server: RedisServer) -> None:
    ups.append(up := Up(tmp_path / "data", "--redis-port", str(server.port)))
    assert up.process.wait(DEADLINE_S) == 1
    assert f"port {server.port} is in use by another program: choose another --redis-port or stop it" in up.said


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(("ending", "policy"), [(signal.SIGINT, "always"), (signal.SIGKILL, "everysec")])
def test_data_of_a_local_redis_survives_a_restart(
    ending: signal.Signals, policy: str, tmp_path: Path, ups: list[Up]
) -> None:
    ups.append(up := Up(tmp_path / "data", "--appendfsync", policy, nodes=1).ready())
    put = call(f"{up.urls[0]}/cache/put", "POST", {"key": "k", "value": {"x": 1}}).json
    assert put["ok"] is True
    assert (appendfsync_of(up), accepted_risks(up)) == (policy, ["crash"] if policy == "everysec" else [])
    up.end(ending)
    ups.append(again := Up(tmp_path / "data", "--appendfsync", policy, nodes=1).ready())
    got = call(f"{again.urls[0]}/cache/get", "POST", {"key": "k"}).json
    assert got == {"value": {"x": 1}, "found": True, "version": put["version"], "source": "redis"}


@pytest.mark.release
def test_a_new_cluster_on_the_same_folder_adopts_the_data_and_so_does_the_original(
    tmp_path: Path, ups: list[Up]
) -> None:
    ups.append(first := Up(tmp_path / "data", nodes=1).ready())
    assert call(f"{first.urls[0]}/queue/publish", "POST", {"topic": "t", "data": {"x": 1}, "id": "m"}).status == 200
    held = call(f"{first.urls[0]}/lock/acquire", "POST", {"resource": "r", "owner": "alice"}).json
    assert first.end(signal.SIGTERM) == 0
    ups.append(other := Up(tmp_path / "data", nodes=1).ready())
    assert "adopted the data of cluster" in other.said
    assert call(f"{other.urls[0]}/queue/consume", "POST", {"topic": "t"}).json["message"]["data"] == {"x": 1}
    refused = call(f"{other.urls[0]}/lock/acquire", "POST", {"resource": "r", "owner": "bob", "timeout": 0})
    assert [holder["owner"] for holder in refused.json["holders"]] == ["alice"]
    granted = call(f"{other.urls[0]}/lock/acquire", "POST", {"resource": "r2", "owner": "bob", "timeout": 10})
    assert granted.status == 200, "nothing was lost, so nothing is held back for long"
    assert granted.json["token"] > held["token"]
    version = call(f"{other.urls[0]}/cache/put", "POST", {"key": "k", "value": "of the second"}).json["version"]
    assert other.end() == 0
    ups.append(again := Up(tmp_path / "data", "--port", str(first.ports[0]), nodes=1))
    again.urls = first.urls
    again.ready()
    assert call(f"{again.urls[0]}/cache/get", "POST", {"key": "k"}).json["value"] == "of the second"
    assert call(f"{again.urls[0]}/cache/put", "POST", {"key": "k", "value": 3}).json["version"] > version


@pytest.mark.slow
def test_data_of_another_cluster_in_a_given_redis_is_not_taken_over(
    tmp_path: Path, ups: list[Up], server: RedisServer
) -> None:
    ups.append(up := Up(tmp_path / "one", "--redis-url", server.url, nodes=1).ready())
    assert set(up.children()) == {"n1"}
    assert accepted_risks(up) == ["crash", "eviction", "failover", "flush"]
    assert up.end() == 0
    ups.append(other := Up(tmp_path / "two", "--redis-url", server.url, nodes=1))
    found = wait_until(lambda: re.search(r"simpul (adopt (\w+)) --quarantine-ms N --url (\S+)", other.said), "advice")
    assert found
    with server.client() as client:
        owners = set(client.mget(client.keys("simpul:*:cluster")))
    assert owners == {found[2].encode()}, "the data still belongs to the first cluster"
    asked = call(f"{other.urls[0]}/cache/get", "POST", {"key": "k"})
    assert (asked.status, asked.json["code"]) == (503, "cluster_foreign")
    words = [*found[1].split(), "--quarantine-ms", "0", "--url", found[3]]
    assert simpul(ROOT, *words).returncode == 0
    other.ready()


@pytest.mark.slow
def test_a_redis_with_a_password_is_named_in_a_file(tmp_path: Path, ups: list[Up], server: RedisServer) -> None:
    with server.client() as client:
        client.config_set("requirepass", "secret")
    url = server.url.replace("//", "//:secret@")
    refused = simpul(ROOT, "up", "--redis-url", url)
    assert refused.returncode == 2
    assert "every user of this machine can read" in refused.stderr
    (tmp_path / "url").write_text(url)
    ups.append(Up(tmp_path / "data", "--redis-url", f"@{tmp_path / 'url'}", nodes=1).ready())
