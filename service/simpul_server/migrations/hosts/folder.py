"""Updates the folder that an earlier `simpul init` has written, from which the operator installs a replaced host."""

from collections.abc import Mapping
from pathlib import Path

import click

from simpul_server.cli.common import Failure
from simpul_server.cli.host.machine import replace_file, settings_in
from simpul_server.cli.host.redis_setup import DEFAULT_MAXMEMORY, KEEP_SCRIPT, RedisSetup
from simpul_server.cli.host.redis_unit import UNIT
from simpul_server.cli.host_files import Cluster, Host
from simpul_server.cli.install_script import install_script
from simpul_server.migrations.hosts import group_url, redis_settings, start_command
from simpul_server.migrations.hosts.old_hosts import SENTINEL_UNIT
from simpul_server.settings.risks import names_in

_SENTINEL_FILES = ("sentinel.conf", "start_redis.py", SENTINEL_UNIT.name)


def convert(folder: Path) -> None:
    """Checks the settings of all hosts before it changes a file. Raises Failure or OSError."""
    settings = {node_env: settings_in(node_env) for node_env in sorted(folder.glob("*/node.env"))}
    if not settings:
        raise Failure(f"{folder} is not a folder of `simpul init`. Name it with --out")
    with_redis = [node_env for node_env in settings if node_env.with_name("redis.conf").exists()]
    groups = {node_env: group_url.group_of(node_env, settings[node_env]) for node_env in with_redis}
    for node_env, (setup, address) in groups.items():
        _convert_host(node_env.parent, settings[node_env], setup, address)
    click.echo(f"{folder} now installs hosts of this release.")


def _convert_host(folder: Path, settings: Mapping[str, str], setup: RedisSetup, address: str) -> None:
    hosts = tuple(Host(folder.name if server.host == address else "", server.host) for server in setup.servers)
    files = {
        KEEP_SCRIPT.name: KEEP_SCRIPT.read_text(encoding="utf-8"),
        UNIT.name: start_command.with_start_lines((folder / UNIT.name).read_text(encoding="utf-8")),
        "install.sh": install_script(Cluster(hosts, (), None, DEFAULT_MAXMEMORY), Host(folder.name, address)),
    }
    for name, text in files.items():
        replace_file(folder / name, text.encode(), 0o600)
    for name in _SENTINEL_FILES:
        (folder / name).unlink(missing_ok=True)
    redis_settings.update_file(folder / "redis.conf", names_in(settings.get("SIMPUL_ACCEPT_RISKS", "")))
    group_url.write_url(folder / "node.env", setup)
