"""What the scripts in docker/ run in a container before an upgrade. Stand-ins run those commands on this machine."""

import shutil
import subprocess
from pathlib import Path

import pytest

from tests.harness.support import DEADLINE_S, ROOT

DOCKER = """
case $* in
    compose*) echo name: simpul ;;
    ps*) echo container ;;
    *State.Status*) echo running ;;
    run*back-up*) cat > /dev/null; shift $(($# - 3)); exec "$@" ;;
esac
"""
KUBECTL = """
case $* in
    get?statefulset*REDIS_HOSTS*) echo "$REDIS_HOSTS" ;;
    get?statefulset*sentinel*) echo sentinel ;;
    get?statefulset*) echo statefulset/simpul-redis ;;
    patch* | create*) cat > /dev/null ;;
    exec*) shift 5; exec "$@" ;;
esac
"""
PRINT_RISKS = "echo accepted: $SIMPUL_ACCEPT_RISKS"


def run_script(
    folder: Path, command: str, programs: dict[str, str], **variables: str
) -> subprocess.CompletedProcess[str]:
    """The script finds only these programs, and a few standard ones."""
    for name in ("sh", "cat", "sed", "dirname"):
        (folder / name).symlink_to(shutil.which(name) or name)
    for name, text in programs.items():
        (folder / name).write_text(f"#!/bin/sh\n{text}\n")
        (folder / name).chmod(0o755)
    environment = {"PATH": str(folder), **variables}
    return subprocess.run(
        command.split(), cwd=ROOT, env=environment, capture_output=True, text=True, timeout=DEADLINE_S, check=False
    )


def test_compose_backup_sends_no_password_to_a_cluster_that_has_none_yet(tmp_path: Path) -> None:
    """With an empty one, `redis-cli --rdb` of the previous image fails to log in."""
    programs = {"docker": DOCKER, "python3": 'echo "password: ${REDISCLI_AUTH-unset}"; exit 1'}
    assert run_script(tmp_path, "docker/compose/back-up", programs).stdout == "password: unset\n"


@pytest.mark.parametrize(
    ("redis_hosts", "accepted"), [("simpul-redis-0", "accepted: crash failover"), ("", "accepted:")]
)
def test_check_redis_ignores_risks_only_in_the_redis_of_the_chart(
    tmp_path: Path, redis_hosts: str, accepted: str
) -> None:
    programs = {"kubectl": KUBECTL, "simpul": PRINT_RISKS, "valkey-server": ""}
    done = run_script(tmp_path, "docker/helm/check-redis simpul image", programs, REDIS_HOSTS=redis_hosts)
    assert (done.returncode, done.stdout.strip()) == (0, accepted), done.stderr


@pytest.mark.parametrize(("redis_hosts", "exit_code"), [("simpul-redis-0", 1), ("", 0)])
def test_check_redis_refuses_an_image_without_redis_only_for_the_redis_of_the_chart(
    tmp_path: Path, redis_hosts: str, exit_code: int
) -> None:
    programs = {"kubectl": KUBECTL, "simpul": PRINT_RISKS}
    done = run_script(tmp_path, "docker/helm/check-redis simpul image", programs, REDIS_HOSTS=redis_hosts)
    assert (done.returncode, "has no Redis" in done.stderr) == (exit_code, bool(exit_code))
