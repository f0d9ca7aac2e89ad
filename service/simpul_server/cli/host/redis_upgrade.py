"""Gives a host of an earlier `simpul init` the start script and the settings of this release. Redis keeps running."""

import shlex
from pathlib import Path

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.machine import (
    REDIS_FOLDER,
    Machine,
    redis,
    replace_file,
    run,
    tolerate_failed_snapshots,
    unit_property,
)
from simpul_server.cli.host.redis_setup import LOG_AS_REDIS, START_SCRIPT, SYNC_AT_ONCE, RedisSetup, conf_text
from simpul_server.cli.host.redis_unit import UNIT
from simpul_server.cli.host.start_redis import PID_FILE, LocalRedis
from simpul_server.settings import redis_url
from simpul_server.store.topology.group_view import START_OPTION

_CONF = REDIS_FOLDER / "redis.conf"
_DIRECT_START = "\nExecStart=/usr/bin/redis-server /var/lib/simpul-redis/redis.conf\n"
"""The unit's line up to 0.9.0."""
RECORDER = "simpul-redis-offset"
UNTIL_REBOOT = Path("/run/systemd/system/simpul-redis.service.d/pid-file.conf")
_DELETE_PID_FILE = f"""\
[Service]
ExecStopPost=/bin/sh -c '[ "$$EXIT_STATUS" != 0 ] || rm -f {REDIS_FOLDER / PID_FILE}'
"""


def upgrade_redis(machine: Machine) -> None:
    """Can be repeated. A failure is only a warning, because the host still works as it did before."""
    tolerate_failed_snapshots()
    try:
        if START_OPTION in _property("ExecStart"):
            return  # a server of a replication group, or one that is about to join one, needs no script
        if machine.is_in_group:
            raise Failure(f"the start command in {UNIT.name} lacks `{START_OPTION}`")
        setup = _setup_of(machine)
        replace_file(Path(setup.shared_folder, START_SCRIPT.name), START_SCRIPT.read_bytes())
        _update_unit(setup, machine.redis_address)
        pid = _property("MainPID")
        is_running = pid != "0"
        if is_running and not (REDIS_FOLDER / PID_FILE).exists():
            protect_running_redis(setup, pid)
        # Last, because without the script a quicker copy would make a loss more likely.
        _add_settings(is_running=is_running)
    except (Failure, OSError) as error:
        note(
            f"the files of this host's Redis are not up to date, so a crash of it may lose acknowledged writes: "
            f"{error}. Correct that, and run upgrade.sh again"
        )


def _setup_of(machine: Machine) -> RedisSetup:
    url = redis_url.parse(machine.settings.redis_url)
    hosts = [redis_url.split(seed)[0] for seed in url.seeds]
    if len(hosts) < 3 or machine.settings.peer_address.host not in hosts:
        raise Failure("REDIS_URL in node.env does not list the sentinels of all hosts by their addresses")
    return RedisSetup.on_hosts(hosts, password="")  # the script reads it from redis.conf


def _update_unit(setup: RedisSetup, address: str) -> None:
    """Changes only the start command, and only if the operator has not."""
    server = next(server for server in setup.servers if server.address == address)
    start = f"ExecStart={shlex.join(setup.redis_command(server))}"
    unit = UNIT.read_bytes()
    if _DIRECT_START.encode() in unit:
        replace_file(UNIT, unit.replace(_DIRECT_START.encode(), f"\n{start}\n{LOG_AS_REDIS}\n".encode()))
    run("systemctl", "daemon-reload")
    if START_SCRIPT.name not in _property("ExecStart"):
        raise Failure(f"{UNIT.name} has a start command of your own. Base it on `{start}`")


def protect_running_redis(setup: RedisSetup, pid: str) -> None:
    """This Redis was started without the script. A transient unit records its offset and writes its pid file, and
    systemd deletes that file after a clean stop."""
    UNTIL_REBOOT.parent.mkdir(exist_ok=True)
    replace_file(UNTIL_REBOOT, _DELETE_PID_FILE.encode())
    run("systemctl", "daemon-reload")
    command = setup.script_command("record", "--write-pid-file", str(_CONF), pid)
    run("systemd-run", f"--unit={RECORDER}", "--collect", "--uid=redis", "--service-type=exec", *command)


def _add_settings(*, is_running: bool) -> None:
    """A value that the operator has set stays."""
    local = LocalRedis(_CONF)
    for name, value in SYNC_AT_ONCE.items():
        if local.setting(name):
            continue
        if is_running:
            redis("CONFIG", "SET", name, value)
            redis("CONFIG", "REWRITE")
        else:
            with _CONF.open("a", encoding="utf-8") as conf:
                conf.write("\n" + conf_text({name: value}))


def _property(name: str) -> str:
    return unit_property(UNIT.name, name)
