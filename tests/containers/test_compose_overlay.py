"""The entry point of docker/replicas.yml, with real servers. `make compose-test` runs it in containers."""

import subprocess
from pathlib import Path

import pytest
import yaml

from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEADLINE_S, ROOT, RedisServer, redis_server

pytestmark = pytest.mark.slow

FLAVOURS = [pytest.param(name, marks=pytest.mark.needs_server(name)) for name in ("redis-6.2", "redis-8", "valkey-9")]
WITH_AOF = ("--appendonly", "yes")


def run_entry_point(volume: Path) -> subprocess.CompletedProcess[str]:
    """Prints the arguments that it adds for Redis."""
    overlay = yaml.safe_load((ROOT / "docker/replicas.yml").read_text())
    words = (word.replace("$$", "$").replace("cd /data", f"cd {volume}") for word in overlay["x-server"]["entrypoint"])
    environment = {"PATH": "/usr/bin:/bin", "REDIS_HOST": "redis"}
    return subprocess.run([*words, "echo"], env=environment, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_group_gets_the_data_of_a_single_redis_which_then_cannot_start(tmp_path: Path, flavour: str) -> None:
    with redis_server(tmp_path, flavour, *WITH_AOF) as single:
        ask(single, "SET", "kept", "1")
    for _ in range(2):  # the second start must change nothing
        assert run_entry_point(tmp_path).stdout == "--replica-announce-ip redis --replicaof 127.0.0.1 0\n"

    command = RedisServer(tmp_path, flavour, *WITH_AOF).command()
    assert subprocess.run(command, capture_output=True, timeout=DEADLINE_S, check=False).returncode == 1
    with redis_server(tmp_path / "group", flavour, *WITH_AOF) as member:
        assert ask(member, "EXISTS", "kept") == 1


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
