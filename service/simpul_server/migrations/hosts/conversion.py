"""Moves a host from Sentinel to a replication group, and its node to this release: the steps of `simpul host convert`.

Redis keeps running, and keeps its role. It gets the start option of a group only after the leader has chosen the first
primary. Until then a restarted server takes its role from redis.conf, where Sentinel has saved it. With the option, all
servers would be unassigned after a power cut, and nothing would show the leader which one has the newest data.
"""

import os
import shutil
from pathlib import Path

import click

from simpul_server.cli.common import Failure
from simpul_server.cli.host import downtime, group_roles, releases, safety
from simpul_server.cli.host.machine import (
    NODE_ENV,
    Machine,
    is_running,
    redis,
    redis_info,
    run,
    settings_in,
    wait_for,
)
from simpul_server.cli.host.redis_setup import RedisSetup
from simpul_server.cli.host.redis_unit import UNIT
from simpul_server.keys import GROUP_OWNER
from simpul_server.migrations.hosts import group_url, redis_settings, start_command
from simpul_server.migrations.hosts.old_hosts import SENTINEL_UNIT
from simpul_server.settings import config
from simpul_server.settings.config import Config
from simpul_server.store.topology.group_view import START_OPTION

_SENTINEL_FOLDER = Path("/var/lib/simpul-sentinel")
_START_SCRIPT = NODE_ENV.with_name("start_redis.py")
"""From 0.10.0 on, it started Redis, and kept a crashed primary down until Sentinel had replaced it."""
_RECORDER = "simpul-redis-offset"
_RECORDER_DROP_IN = Path("/run/systemd/system/simpul-redis.service.d/pid-file.conf")
"""An upgrade from 0.9.0 or earlier added this file and the transient unit _RECORDER, for a Redis that kept running."""
_SETTLE_S = 10.0


def prepare(machine: Machine) -> None:
    releases.own_release()
    _, in_group = _group_of(machine)
    if SENTINEL_UNIT.exists() and (obstacle := wait_for(lambda: _health_obstacle(machine), _SETTLE_S)):
        raise Failure(f"{machine.name} must not be converted now: {obstacle}. Nothing was changed")
    _make_redis_safe(machine, in_group)
    click.echo(f"{machine.name} is prepared. When all hosts are, stop all nodes.")


def switch(machine: Machine, wait_s: float) -> None:
    release = releases.own_release()
    setup, in_group = _group_of(machine)
    safety.require_stopped_nodes(machine)  # the leader and the sentinels must never both manage the servers
    if SENTINEL_UNIT.exists() and (obstacle := wait_for(lambda: _roles_obstacle(machine), wait_s)):
        raise Failure(f"{machine.name} must not be converted now: {obstacle}. Nothing was changed")
    _make_redis_safe(machine, in_group)
    _remove_sentinel()
    group_url.write_url(NODE_ENV, setup)
    releases.link_stopped_node(machine, release)
    click.echo(f"{machine.name} is switched. When all hosts are, start all nodes.")


def finish(machine: Machine, wait_s: float) -> None:
    if not machine.is_in_group:
        raise Failure(f"{machine.name} is not switched. Run the step switch on all hosts first. Nothing was changed")
    if obstacle := wait_for(lambda: _choice_obstacle(machine), wait_s):
        raise Failure(f"{obstacle}. `simpul status` says what the leader waits for. Then repeat the steps")
    start_command.install()
    if is_running(_RECORDER):
        run("systemctl", "stop", _RECORDER)
    for path in (_START_SCRIPT, _RECORDER_DROP_IN):
        path.unlink(missing_ok=True)
    run("systemctl", "daemon-reload")
    _restart_if_self_appointed(machine, wait_s)
    downtime.start(machine, wait_s)


def _group_of(machine: Machine) -> tuple[RedisSetup, Config]:
    """The group, and the settings that the node will have in it."""
    if not machine.has_redis:
        raise Failure("this host has no Redis of `simpul init`, so there is nothing to convert")
    setup, _ = group_url.group_of(NODE_ENV, settings_in(NODE_ENV))
    try:
        return setup, config.load({**os.environ, "REDIS_URL": setup.url})  # Machine.load has put node.env there
    except config.ConfigError as error:
        raise Failure(
            f"with the settings in {NODE_ENV}, the node would not start after the conversion: {error}. "
            "Nothing was changed"
        ) from None


def _make_redis_safe(machine: Machine, in_group: Config) -> None:
    start_command.require_replaceable()
    redis_settings.update_servers(machine)
    safety.require_accepted_risks(in_group)


def _health_obstacle(machine: Machine) -> str:
    if is_running("simpul") and (obstacle := safety.node_obstacle(machine) or safety.voters_obstacle(machine)):
        return obstacle
    return _roles_obstacle(machine)


def _roles_obstacle(machine: Machine) -> str:
    """The leader needs no operator for its first choice if one server is the primary, and all others copy it."""
    servers = {host: redis_info("-h", host) for host in machine.redis_hosts}
    primaries = [host for host, info in servers.items() if info["role"] == "master"]
    if len(primaries) != 1:
        return f"Redis has {len(primaries)} primaries"
    for host, info in servers.items():
        if host not in primaries and (info["master_host"], info["master_link_status"]) != (primaries[0], "up"):
            return f"the Redis of {host} is not a connected replica of {primaries[0]}"
    return ""


def _remove_sentinel() -> None:
    if SENTINEL_UNIT.exists():
        run("systemctl", "disable", "--now", SENTINEL_UNIT.name)
    if _SENTINEL_FOLDER.exists():
        shutil.rmtree(_SENTINEL_FOLDER)
    SENTINEL_UNIT.unlink(missing_ok=True)
    run("systemctl", "daemon-reload")
    run("sync", "--file-system", UNIT.parent)  # a power cut must not bring the sentinel back


def _choice_obstacle(machine: Machine) -> str:
    """The leader marks the data as that of its group once its choice is committed."""
    return "" if redis("GET", GROUP_OWNER.decode()) else "the leader has chosen no primary yet"


def _restart_if_self_appointed(machine: Machine, wait_s: float) -> None:
    """A primary that restarted between the leader's choice and this step stays unused until it starts unassigned."""

    def is_self_appointed() -> bool:
        server = group_roles.servers(machine.url)[machine.redis_address]
        return server["state"] == "unused" and START_OPTION in server["detail"]

    def obstacle() -> str:
        return "" if is_self_appointed() else group_roles.sync_obstacle(machine.url, machine.redis_address)

    if not wait_for(obstacle, wait_s) and is_self_appointed():
        run("systemctl", "restart", UNIT.name)
