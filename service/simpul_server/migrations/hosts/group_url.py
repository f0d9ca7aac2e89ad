"""Replaces the URL of the sentinels in a node.env by that of the replication group."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path

from simpul_server.cli.common import Failure
from simpul_server.cli.host.machine import read_node_env, replace_file
from simpul_server.cli.host.redis_setup import RedisSetup
from simpul_server.settings import redis_url

_URL_LINE = re.compile(r"(?m)^[ \t]*REDIS_URL[ \t]*=.*$")


def group_of(node_env: Path, settings: Mapping[str, str]) -> tuple[RedisSetup, str]:
    """The group with the hosts and the password of these settings, and the IP address of the host that they are for.

    Raises Failure if the group's URL would drop a part of REDIS_URL.
    """
    setup = _setup_in(node_env, settings.get("REDIS_URL", ""))
    for server in setup.servers:
        if settings.get("SELF_URL", "").startswith(f"https://{server.host}:"):
            return setup, server.host
    raise Failure(f"REDIS_URL in {node_env} does not list the address of its SELF_URL. Nothing was changed")


def write_url(node_env: Path, setup: RedisSetup) -> None:
    converted = _URL_LINE.sub(lambda _: f"REDIS_URL='{setup.url}'", read_node_env(node_env))
    replace_file(node_env, converted.encode(), 0o600)


def _setup_in(node_env: Path, url: str) -> RedisSetup:
    if url and "_file=" not in url and not url.startswith("@"):
        try:
            parsed = redis_url.parse(url)
        except ValueError as error:
            raise Failure(f"REDIS_URL in {node_env} cannot be used: {error}. Nothing was changed") from None
        hosts, password = [redis_url.split(seed)[0] for seed in parsed.seeds], parsed.login.now().password
        setup = RedisSetup.on_hosts(hosts, password)
        if len(hosts) >= 3 and url in (setup.url, _sentinel_url(hosts, password)):
            return setup
    example = _sentinel_url(["HOST1", "HOST2", "HOST3"], "PASSWORD")
    raise Failure(
        f"REDIS_URL in {node_env} differs from what `simpul init` wrote, such as {example}, so your changes would be "
        "lost. Give it that form, and repeat them after the conversion. Nothing was changed"
    )


def _sentinel_url(hosts: Sequence[str], password: str) -> str:
    """As `simpul init` wrote it from 0.5.0 to 0.18.0."""
    options = f"sentinel_password={password}&ssl_ca_certs=/etc/simpul/ca.pem"
    return f"rediss+sentinel://:{password}@{','.join(hosts)}/simpul?{options}"
