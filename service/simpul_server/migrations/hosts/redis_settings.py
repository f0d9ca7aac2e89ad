"""Gives the Redis servers of an earlier `simpul init` the settings of today. They keep running.

redis.conf is never saved with CONFIG REWRITE, after which Redis would ignore edits of its password. Sentinel has sent
that command in every failover, and it writes the default buffer limits. So a line in the file does not show that the
operator has chosen its value, and the sizes are compared.
"""

from collections.abc import Collection, Mapping
from pathlib import Path

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.local_redis import LocalRedis
from simpul_server.cli.host.machine import REDIS_FOLDER, Machine, redis, replace_file
from simpul_server.cli.host.redis_setup import SYNC_AT_ONCE, conf_text
from simpul_server.store.latency_monitor import LATENCY_MONITOR, LATENCY_THRESHOLD, LATENCY_THRESHOLD_MS
from simpul_server.store.replication_buffers import buffer_settings, bytes_of

_BACKLOG, _OUTPUT_LIMIT = "repl-backlog-size", "client-output-buffer-limit"
_DEFAULTS = {
    "appendonly": "no",
    "appendfsync": "everysec",
    "stop-writes-on-bgsave-error": "yes",
    "repl-diskless-sync-delay": "5",
    "maxmemory": "0",
    LATENCY_THRESHOLD: "0",
    _BACKLOG: "1mb",
    _OUTPUT_LIMIT: "replica 256mb 64mb 60",
}
"""The settings that `missing_settings` reads, with the defaults of Redis."""


def update_servers(machine: Machine) -> None:
    """Changes this host's redis.conf, and every running server, because a node checks all before it uses one.

    Raises Failure.
    """
    accepted_risks = machine.settings.accepted_risks
    update_file(REDIS_FOLDER / "redis.conf", accepted_risks)
    for host in machine.redis_hosts:
        try:
            current = {name: redis("-h", host, "CONFIG", "GET", name).partition("\n")[2] for name in _DEFAULTS}
        except Failure as failure:
            note(f"the settings of the Redis of {host} are not changed now: {failure.message}")
            continue
        for name, value in missing_settings(current, accepted_risks).items():
            redis("-h", host, "CONFIG", "SET", name, value)


def update_file(conf: Path, accepted_risks: Collection[str]) -> None:
    """Appends the missing settings, which override earlier lines. Raises Failure."""
    try:
        local = LocalRedis(conf)
        current = {name: local.setting(name, default).lower() for name, default in _DEFAULTS.items()}
        current[_OUTPUT_LIMIT] = " ".join([_DEFAULTS[_OUTPUT_LIMIT], *local.values(_OUTPUT_LIMIT)]).lower()
        if missing := missing_settings(current, accepted_risks):
            replace_file(conf, conf.read_bytes().rstrip(b"\n") + b"\n" + conf_text(missing).encode(), 0o600)
    except (OSError, ValueError) as error:
        raise Failure(f"{conf} cannot be updated: {error}") from None


def missing_settings(current: Mapping[str, str], accepted_risks: Collection[str]) -> dict[str, str]:
    """What to change on a server with these settings. Buffers that are larger than today's stay."""
    missing = {}
    if current["appendfsync"] != "always" and "crash" not in accepted_risks:
        missing["appendfsync"] = "always"
    # Otherwise Redis refuses writes after a failed snapshot, although the append-only file has all data.
    if current["appendonly"] == "yes" and current["stop-writes-on-bgsave-error"] == "yes":
        missing["stop-writes-on-bgsave-error"] = "no"
    missing |= {name: value for name, value in SYNC_AT_ONCE.items() if current[name] == _DEFAULTS[name]}
    if not 0 < int(current[LATENCY_THRESHOLD]) <= LATENCY_THRESHOLD_MS:
        missing |= LATENCY_MONITOR

    buffers = buffer_settings(bytes_of(current["maxmemory"]))
    if bytes_of(current[_BACKLOG]) < bytes_of(buffers[_BACKLOG]):
        missing[_BACKLOG] = buffers[_BACKLOG]
    wanted, _ = _replica_limits(buffers[_OUTPUT_LIMIT])
    hard, soft = _replica_limits(current[_OUTPUT_LIMIT])
    if 0 < hard < wanted:
        missing[_OUTPUT_LIMIT] = buffers[_OUTPUT_LIMIT]
    elif 0 < soft < wanted:
        missing[_OUTPUT_LIMIT] = f"replica {hard} 0 0"
    return missing


def _replica_limits(limits: str) -> tuple[int, int]:
    """The last hard and soft limit for replicas, in bytes. Each class of clients has four words, and 0 is no limit."""
    words = limits.split()
    start = max(index for index, word in enumerate(words) if word in ("replica", "slave"))
    hard, soft = words[start + 1 : start + 3]
    return bytes_of(hard), bytes_of(soft)
