"""The entry point of docker/replicas.yml, with real servers. `make compose-test` runs it in containers."""

import subprocess
from pathlib import Path
from subprocess import PIPE

import pytest
import yaml

from simpul_server.store.replication_buffers import buffer_settings, bytes_of
from tests.harness.nodes.releases import COMMITS
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEADLINE_S, ROOT, RedisServer, redis_server

pytestmark = pytest.mark.slow

FLAVOURS = [pytest.param(name, marks=pytest.mark.needs_server(name)) for name in ("redis-6.2", "redis-8", "valkey-9")]
WITH_AOF = ("--appendonly", "yes")


def run_entry_point(volume: Path, *options: str) -> subprocess.CompletedProcess[str]:
    """Prints the arguments that it adds for Redis."""
    overlay = yaml.safe_load((ROOT / "docker/replicas.yml").read_text())
    words = (word.replace("$$", "$").replace("cd /data", f"cd {volume}") for word in overlay["x-server"]["entrypoint"])
    environment = {"PATH": "/usr/bin:/bin", "REDIS_HOST": "redis"}
    with subprocess.Popen([*words, "echo", *options], env=environment, stdout=PIPE, stderr=PIPE, text=True) as process:
        exit_code = process.wait(DEADLINE_S)  # the script's second process keeps the pipes open until then
        return subprocess.CompletedProcess(process.args, exit_code, *process.communicate())


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_group_gets_the_data_of_a_single_redis_which_then_cannot_start(tmp_path: Path, flavour: str) -> None:
    with redis_server(tmp_path, flavour, *WITH_AOF) as single:
        ask(single, "SET", "kept", "1")
    for _ in range(2):  # the second start must change nothing
        assert run_entry_point(tmp_path).stdout.endswith("--replica-announce-ip redis --replicaof 127.0.0.1 0\n")

    command = RedisServer(tmp_path, flavour, *WITH_AOF).command()
    assert subprocess.run(command, capture_output=True, timeout=DEADLINE_S, check=False).returncode == 1
    with redis_server(tmp_path / "group", flavour, *WITH_AOF) as member:
        assert ask(member, "EXISTS", "kept") == 1


@pytest.mark.first_cases(4)
@pytest.mark.parametrize("maxmemory", ["1gb", "100MB", "0", "8mb", "767mb", "2g", "500m", "300000kb", "0400000000"])
def test_replication_buffers_follow_the_rule_of_the_other_set_ups(tmp_path: Path, maxmemory: str) -> None:
    options = " ".join(f"--{name} {value}" for name, value in buffer_settings(bytes_of(maxmemory)).items())
    assert options in run_entry_point(tmp_path, "--maxmemory", maxmemory, "--maxmemory-policy", "noeviction").stdout


def test_replication_buffers_of_the_command_stay(tmp_path: Path) -> None:
    own = "--repl-backlog-size 1gb --client-output-buffer-limit replica 2gb 0 0"
    assert run_entry_point(tmp_path, *own.split()).stdout.startswith(f"{own} --replica-announce-ip")


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        (["group/restore-unfinished"], "A restore has not finished"),
        (["dump.rdb"], "no append-only file"),
        (["appendonlydir/manifest", "group/appendonlydir/manifest"], "Both /data/appendonlydir"),
    ],
)
def test_server_does_not_start_on_doubtful_data_and_leaves_it(tmp_path: Path, files: list[str], reason: str) -> None:
    for name in files:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    done = run_entry_point(tmp_path)
    assert (done.returncode, done.stdout) == (1, "")
    assert reason in done.stderr
    assert all((tmp_path / name).exists() for name in files)


@pytest.mark.parametrize(("file", "has_monitor"), [("docker-compose.yml", False), ("replicas.yml", True)])
def test_only_the_servers_of_a_group_have_the_latency_monitor(file: str, has_monitor: bool) -> None:
    """Nothing reads that of a single server, and a change of its command makes the upgrade restart it."""
    command = yaml.safe_load((ROOT / "docker" / file).read_text())["services"]["redis"]["command"]
    assert ("--latency-monitor-threshold 50 " in f"{command} ") is has_monitor


def test_upgrade_script_goes_node_by_node_from_the_last_release() -> None:
    assert f"\nprevious_release={list(COMMITS)[-1]}\n" in (ROOT / "docker/compose/upgrade").read_text()
