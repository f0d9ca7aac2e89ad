"""Moves a host from Sentinel to a replication group, or back: the steps of `simpul host convert`.

Redis keeps running, and keeps its role. Only the files change that say who manages it.
"""

import os
import re
import shutil
from dataclasses import replace
from pathlib import Path

import click
from simpul.common.saved_text import unquoted

from simpul_server.cli.common import Failure
from simpul_server.cli.host import group_roles, redis_upgrade, restore, safety
from simpul_server.cli.host.machine import (
    NODE_ENV,
    Machine,
    redis,
    redis_info,
    replace_file,
    run,
    unit_property,
    wait_for,
)
from simpul_server.cli.host.redis_setup import DEFAULT_MAXMEMORY, KEEP_SCRIPT, SERVICE, START_SCRIPT, RedisSetup
from simpul_server.cli.host.redis_unit import UNIT, start_lines, with_start_lines
from simpul_server.cli.host_files import SENTINEL_FILES, Cluster, Host, group_files, sentinel_files
from simpul_server.cli.install_script import install_script
from simpul_server.settings import config, redis_url
from simpul_server.store.topology.group_view import START_OPTION

_SENTINEL_UNIT = UNIT.with_name("simpul-sentinel.service")
_SENTINEL_CONF = Path("/var/lib/simpul-sentinel/sentinel.conf")
_SCRIPT = NODE_ENV.with_name(START_SCRIPT.name)
_URL_LINE = re.compile(r"(?m)^REDIS_URL=(.*?)\r?$")
_SETTLE_S = 10.0


def prepare(machine: Machine, *, to_group: bool) -> None:
    setup = _setup_of(machine, to_group=to_group)
    # With stopped nodes, the operator is reverting a conversion that has failed.
    if _is_running("simpul") and (obstacle := wait_for(lambda: _health_obstacle(machine), _SETTLE_S)):
        raise Failure(f"{machine.name} must not be converted now: {obstacle}. Nothing was changed")
    if to_group or not machine.is_in_group:
        _install_start_command(setup, machine.address)
    click.echo(f"{machine.name} is prepared. When all hosts are, stop all nodes.")


def switch(machine: Machine, *, to_group: bool) -> None:
    setup = _setup_of(machine, to_group=to_group)
    _require_stopped_nodes(machine)
    if to_group:
        if START_OPTION not in unit_property(UNIT.name, "ExecStart"):
            raise Failure(f"{machine.name} is not prepared. Run `simpul host convert prepare` on all hosts first")
        _remove_sentinel()
    else:
        _install_sentinel(setup, machine.address)
    _write_url(NODE_ENV, setup)
    click.echo(f"{machine.name} is converted. When all hosts are, start all nodes.")


def convert_folder(folder: Path, *, to_group: bool) -> None:
    """Converts each host's files in a folder of `simpul init`."""
    setups = {path: _setup_in(_url_in(path), to_group=to_group) for path in sorted(folder.glob("*/node.env"))}
    if not setups:
        raise Failure(f"{folder} is not a folder of `simpul init`. Name it with --out")
    addresses = {path: _address_in(path, setup) for path, setup in setups.items()}
    for node_env, setup in setups.items():
        _convert_host_folder(node_env.parent, setup, addresses[node_env])
    click.echo(f"{folder} now installs hosts {'of a replication group' if to_group else 'with Sentinel'}.")


# The settings


def _setup_of(machine: Machine, *, to_group: bool) -> RedisSetup:
    if not machine.has_redis:
        raise Failure("this host has no Redis of `simpul init`, so there is nothing to convert")
    restore.require_no_mark()
    setup = _setup_in(_url_in(NODE_ENV), to_group=to_group)
    _address_in(NODE_ENV, setup)
    try:
        config.load({**os.environ, "REDIS_URL": setup.url})  # Machine.load has put node.env into the environment
    except config.ConfigError as error:
        raise Failure(
            f"with the settings in {NODE_ENV}, the node would not start after the conversion: {error}. "
            "Nothing was changed"
        ) from None
    return setup


def _url_in(node_env: Path) -> str:
    lines = _URL_LINE.findall(node_env.read_text(encoding="utf-8", errors="surrogateescape"))
    if len(lines) != 1:
        raise Failure(f"{node_env} must have exactly one line REDIS_URL=. Nothing was changed")
    return unquoted(lines[0].strip())


def _address_in(node_env: Path, setup: RedisSetup) -> str:
    """The IP address of the host that these settings are for."""
    text = node_env.read_text(encoding="utf-8", errors="replace")
    for server in setup.servers:
        if re.search(rf"(?m)^SELF_URL=\W?https://{re.escape(server.host)}:", text):
            return server.host
    raise Failure(f"REDIS_URL in {node_env} does not list the address of its SELF_URL. Nothing was changed")


def _setup_in(url: str, *, to_group: bool) -> RedisSetup:
    """The wanted set-up, with the hosts and the password of `url`. Refuses a URL of which it would drop a part."""
    try:
        parsed = redis_url.parse(url) if "_file=" not in url and not url.startswith("@") else None
    except ValueError as error:
        raise Failure(f"REDIS_URL cannot be used: {error}. Nothing was changed") from None
    if parsed is not None:
        hosts, password = [redis_url.split(seed)[0] for seed in parsed.seeds], parsed.login.now().password
        setups = {is_group: RedisSetup.on_hosts(hosts, password, is_group=is_group) for is_group in (False, True)}
        if len(hosts) >= 3 and url in (setup.url for setup in setups.values()):
            return setups[to_group]
    example = RedisSetup.on_hosts(["HOST1", "HOST2", "HOST3"], "PASSWORD").url
    raise Failure(
        f"REDIS_URL differs from what `simpul init` writes, such as {example}, so your changes would be lost. "
        "Give it that form, and repeat them after the conversion. Nothing was changed"
    )


def _write_url(node_env: Path, setup: RedisSetup) -> None:
    text = node_env.read_text(encoding="utf-8", errors="surrogateescape")
    converted = _URL_LINE.sub(lambda _: f"REDIS_URL='{setup.url}'", text)
    replace_file(node_env, converted.encode(errors="surrogateescape"), 0o600)


# Checks


def _is_running(unit: str) -> bool:
    return unit_property(unit, "ActiveState") not in ("inactive", "failed")


def _health_obstacle(machine: Machine) -> str:
    if obstacle := safety.node_obstacle(machine) or safety.voters_obstacle(machine):
        return obstacle
    if machine.is_in_group:
        return group_roles.sync_obstacle(machine.url, machine.redis_address)
    for address, view in safety.query(machine.url, "/cluster")["redis"].items():
        if view and machine.redis_address in (address, *view["in_sync"]):
            return ""
    return "its Redis is not in sync with the primary"


def _require_stopped_nodes(machine: Machine) -> None:
    """The leader and the sentinels must never both manage the servers."""
    if _is_running("simpul"):
        raise Failure(f"the node of {machine.name} still runs. Stop all nodes first. Nothing was changed")
    for url in dict.fromkeys(machine.settings.known_urls):
        try:
            safety.query(url, "/livez")
        except Failure:
            continue
        raise Failure(f"the node at {url} still runs. Stop all nodes first. Nothing was changed")


# The files of a host


def _install_start_command(setup: RedisSetup, address: str) -> None:
    script = KEEP_SCRIPT if setup.is_group else START_SCRIPT
    replace_file(NODE_ENV.with_name(script.name), script.read_bytes())
    replace_file(UNIT, with_start_lines(UNIT.read_text(encoding="utf-8"), setup, address).encode())
    run("systemctl", "daemon-reload")
    command = unit_property(UNIT.name, "ExecStart")
    if (START_OPTION in command, START_SCRIPT.name in command) != (setup.is_group, not setup.is_group):
        lines = "\n".join(start_lines(setup, address))
        raise Failure(f"{UNIT.name} has a start command of your own. Base it on these lines, and try again:\n{lines}")


def _remove_sentinel() -> None:
    """Its configuration goes too, because it would name an outdated primary after a return."""
    if _SENTINEL_UNIT.exists():
        run("systemctl", "disable", "--now", _SENTINEL_UNIT.name)
    _stop_recorder()
    if _SENTINEL_CONF.parent.exists():
        shutil.rmtree(_SENTINEL_CONF.parent)
    for path in (_SENTINEL_UNIT, _SCRIPT, redis_upgrade.UNTIL_REBOOT):
        path.unlink(missing_ok=True)
    run("systemctl", "daemon-reload")
    run("sync", "--file-system", UNIT.parent)  # a power cut must not bring the sentinel back


def _install_sentinel(setup: RedisSetup, address: str) -> None:
    primary = _running_primary(address)
    by_role = sorted(setup.servers, key=lambda server: server.host != primary)
    files = sentinel_files(replace(setup, servers=by_role), address)
    redis("CONFIG", "REWRITE")  # from now on, Redis takes its role from redis.conf
    _install_start_command(setup, address)
    _stop_recorder()
    redis_upgrade.protect_running_redis(setup, unit_property(UNIT.name, "MainPID"))
    if not _is_running(_SENTINEL_UNIT.name):
        _SENTINEL_CONF.parent.mkdir(mode=0o700, exist_ok=True)
        replace_file(_SENTINEL_CONF, files[_SENTINEL_CONF.name].encode(), 0o600)
        for path in (_SENTINEL_CONF.parent, _SENTINEL_CONF):
            shutil.chown(path, "redis", "redis")
    replace_file(_SENTINEL_UNIT, files[_SENTINEL_UNIT.name].encode())
    run("systemctl", "daemon-reload")
    run("systemctl", "enable", "--now", _SENTINEL_UNIT.name)
    if obstacle := wait_for(_sentinel_obstacle, _SETTLE_S):
        raise Failure(f"the sentinel does not work: {obstacle}. See journalctl -u simpul-sentinel")


def _sentinel_obstacle() -> str:
    return "" if redis("-p", "26379", "SENTINEL", "GET-MASTER-ADDR-BY-NAME", SERVICE) else "it names no primary"


def _running_primary(own_address: str) -> str:
    """The IP address of the primary, according to this host's Redis."""
    info = redis_info()
    if info["role"] == "master" and info["connected_slaves"] != "0":
        return own_address
    if info.get("master_link_status") == "up":
        return info["master_host"]
    raise Failure(
        "the Redis of this host is neither a primary with a replica nor a connected replica. Convert all hosts with "
        "--failover simpul, start the nodes, and begin again when `simpul redis wait` has returned"
    )


def _stop_recorder() -> None:
    if _is_running(redis_upgrade.RECORDER):
        run("systemctl", "stop", redis_upgrade.RECORDER)


# The folder of `simpul init`


def _convert_host_folder(folder: Path, setup: RedisSetup, address: str) -> None:
    hosts = tuple(Host(folder.name if server.host == address else "", server.host) for server in setup.servers)
    cluster = Cluster(hosts, (), None, DEFAULT_MAXMEMORY, is_group=setup.is_group)
    files = {
        UNIT.name: with_start_lines((folder / UNIT.name).read_text(encoding="utf-8"), setup, address),
        "install.sh": install_script(cluster, Host(folder.name, address)),
    }
    if setup.is_group:
        for name in SENTINEL_FILES:
            (folder / name).unlink(missing_ok=True)
        files |= group_files()
    else:
        (folder / KEEP_SCRIPT.name).unlink(missing_ok=True)
        files |= sentinel_files(setup, address)
    for name, text in files.items():
        replace_file(folder / name, text.encode(), 0o600)
    _write_url(folder / "node.env", setup)
