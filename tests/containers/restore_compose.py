"""`make compose-test`: the manual's restore and its undoing, with one Redis and then in a replication group.

The tests run in order on one cluster. tests/cluster/operating/test_restore.py has the driver's own rules.
"""

import re
import shutil
from pathlib import Path

import pytest

from tests.containers.checkout import HANG_S, Checkout, example, failing_program
from tests.containers.compose import (
    BACK_UP,
    BACKUP_PAGE,
    COMPOSE,
    RESTORE,
    add_job,
    call,
    checkout,
    inspect,
    ready_count,
)
from tests.containers.compose_group import ENTER, SERVERS, group, log_of, make_primary, wait_until_in_sync
from tests.harness.support import wait_until

__all__ = ["checkout", "group"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

SCRIPT = RESTORE.split()[0]
UNDO = example(BACKUP_PAGE, "restore-redis --undo")


def test_restore_refuses_a_wrong_file_before_redis_stops(checkout: Checkout) -> None:
    checkout.run(f"{BACK_UP}; head -c -12 backup/redis.rdb > 'cut off.rdb'")
    started = inspect(checkout, "redis")["State"]["StartedAt"]
    for file in ("'cut off.rdb'", "backup/cluster.json"):
        assert "Nothing was changed" in checkout.run(f"! {SCRIPT} {file} 2>&1")
    assert inspect(checkout, "redis")["State"]["StartedAt"] == started


def test_restore_of_one_server_survives_a_restart_and_is_undone(checkout: Checkout) -> None:
    add_job("single", "saved")
    checkout.run(BACK_UP)
    add_job("single", "later")
    (before,) = re.findall(r"--undo (\S+)", checkout.run(RESTORE))
    checkout.run(f"{COMPOSE} restart redis")
    assert ready_count("single") == 1
    checkout.run(f"BEFORE={before}\n{UNDO}")
    assert ready_count("single") == 2


def test_restore_of_one_server_that_a_signal_ends_says_so_and_is_undone(checkout: Checkout, tmp_path: Path) -> None:
    checkout.run(BACK_UP)
    add_job("signal", "later")
    wrapper = tmp_path / "docker"
    wrapper.write_text(
        f'#!/bin/sh\n{shutil.which("docker")} "$@" || exit\ncase "$*" in *swap*) kill -HUP $PPID; esac\n'
    )
    wrapper.chmod(0o755)
    output = checkout.run(f"! PATH={tmp_path}:$PATH {RESTORE} 2>&1")
    assert re.search(r"interrupted\s+The data may already be replaced", output)
    before = checkout.run(f"{SCRIPT} --list").splitlines()[-1].split()[0]
    checkout.run(f"BEFORE={before}\n{UNDO}")
    assert ready_count("signal") == 1


def test_interrupted_group_restore_starts_no_server_and_is_finished_and_undone(group: Checkout, tmp_path: Path) -> None:
    group.run(ENTER)
    add_job("restored", "saved")
    group.run(BACK_UP)
    add_job("restored", "later")
    make_primary(group, "redis3")
    token = call("n1", "/lock/acquire", resource="restored", owner="alice", ttl_ms=3_600_000, request_id="r")["token"]

    assert "repeat this command" in group.run(f"! {failing_program(tmp_path, 'docker', '*swap*')} {RESTORE} 2>&1")
    group.run(f"docker start {' '.join(f'simpul-test-{server}-1' for server in SERVERS)}")
    wait_until(lambda: all("A restore has not" in log_of(group, name) for name in SERVERS), "the refusals", HANG_S)
    group.run(RESTORE)
    assert ready_count("restored") == 1
    assert [holder["token"] for holder in call("n2", "/lock/restored")["holders"]] == [token]

    (before,) = re.findall(r"(\S+) .*of the primary", group.run(f"{SCRIPT} --list"))
    assert before.startswith("redis3/")
    group.run(f"BEFORE={before}\n{UNDO}")
    assert ready_count("restored") == 2


def test_group_restore_is_cancelled_after_a_server_has_stopped(group: Checkout, tmp_path: Path) -> None:
    add_job("cancelled", "cancelled")
    assert "--cancel" in group.run(f"! {failing_program(tmp_path, 'docker', 'stop*')} {RESTORE} 2>&1")
    group.run(f"{SCRIPT} --cancel")
    wait_until_in_sync(group)
    assert ready_count("cancelled") == 1
