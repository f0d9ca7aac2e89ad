"""Recognizes the hosts and the releases for which an upgrade or a rollback cannot go node by node."""

import re
from pathlib import Path

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.machine import Machine
from simpul_server.cli.host.redis_unit import UNIT
from simpul_server.migrations.hosts import start_command
from simpul_server.settings import redis_url

SENTINEL_UNIT = UNIT.with_name("simpul-sentinel.service")
PREVIOUS_RELEASE = (0, 19)
"""The oldest release whose nodes can run beside those of this one."""
_CRON_JOB = Path("/etc/cron.daily/simpul")
"""The manual of 0.5.0 had operators write this."""


def require_no_sentinel(machine: Machine) -> None:
    """Refuses a host of `simpul init` with Sentinel. A Sentinel that the operator has brought is no obstacle."""
    if not machine.has_redis:
        return
    if machine.is_in_group:
        if start_command.starts_unassigned():
            return
        state = "has not finished its move to a replication group, or its Redis lacks the start option of one"
    else:
        is_watched = redis_url.parse(machine.settings.redis_url).topology is redis_url.Topology.SENTINEL
        if not (is_watched and (SENTINEL_UNIT.exists() or machine.address in machine.redis_hosts)):
            return
        state = "has Sentinel, which can lose acknowledged writes"
    raise Failure(
        f"{machine.name} {state}. Run the steps of `simpul host convert`, which also upgrade the nodes: see "
        "docs/operate/earlier-releases.md#move-three-hosts-from-sentinel-to-a-group. Nothing was changed"
    )


def require_rolling_upgrade(machine: Machine, current: Path) -> None:
    if version := _too_old_version(current):
        raise Failure(
            f"{machine.name} has Simpul {version}, whose nodes cannot run beside those of this release. Stop all nodes "
            "for the upgrade: see docs/operate/earlier-releases.md#stop-and-upgrade-three-hosts. Nothing was changed"
        )


def require_rolling_rollback(previous: Path) -> None:
    if version := _too_old_version(previous):
        raise Failure(
            f"there is no way back to Simpul {version}, whose nodes cannot run beside those of this release. "
            "Nothing was changed"
        )


def report_old_backup_job() -> None:
    if _CRON_JOB.exists():
        note(f"the timer simpul-backup replaces {_CRON_JOB}: delete that file")


def _too_old_version(release: Path) -> str:
    """The version in this virtual environment, if it is older than PREVIOUS_RELEASE."""
    for metadata in release.glob("lib/*/site-packages/simpul-*.dist-info"):
        version = metadata.stem.removeprefix("simpul-")
        if tuple(map(int, re.findall(r"\d+", version))) < PREVIOUS_RELEASE:
            return version
    return ""
