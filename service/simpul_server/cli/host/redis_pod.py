"""Runs a Redis server or a sentinel in a pod of the Helm chart, with the settings and start script of `simpul init`.

A pod differs from a host in three ways. Its settings come from the chart, so its configuration is written again at each
start. It can return within seconds on an empty volume, so it asks the sentinels for its role. And no operator prepares
its stop, so a primary hands over by itself. In a replication group, only the first applies: the nodes give the roles.

The chart can pin an earlier image for these pods. So the command line may only grow.
"""

import argparse
import hashlib
import json
import logging
import os
import re
import shutil
import sys
import time
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from simpul_server.cli.host import start_redis, volume_lock, volume_marks
from simpul_server.cli.host.redis_setup import (
    DEFAULT_MAXMEMORY,
    KEEP_SCRIPT,
    SERVICE,
    START_SCRIPT,
    Instance,
    RedisSetup,
    conf_text,
)
from simpul_server.cli.host.start_redis import Info, LocalRedis, Peers, Position, WaitRule, is_primary

log = logging.getLogger("redis_pod")

POLL_EVERY_S = 0.25
PRIMARY_WAIT_S = 60.0
"""How long the sentinels leave the primary to return after all servers have stopped."""
SETTLE_S = 3.0
"""Replicas that are stopped together with the primary are gone by then, and so cannot be promoted while they stop."""
HANDOVER_MAX_S = 30.0
"""The chart's termination grace period is longer."""
_ALL_IPV4_ADDRESSES = "0.0.0.0"  # noqa: S104
_FILES_WITH_ROLES = ("redis.conf", "sentinel.conf", start_redis.PID_FILE, start_redis.POSITION_FILE)
_SENTINEL_EPOCHS = re.compile(r"(?m)^sentinel (?:current-epoch|config-epoch|leader-epoch) .*\n")


class Pod:
    """The Redis server and the sentinel of one pod, which share a volume."""

    def __init__(self, setup: RedisSetup, host: str, overrides: Mapping[str, str], bind: str) -> None:
        self.setup = setup
        self.server = next(server for server in setup.servers if server.host == host)
        self.folder = Path(self.server.folder)
        self._overrides = overrides
        self._bind = bind

    @property
    def sentinel(self) -> Instance:
        return next(sentinel for sentinel in self.setup.sentinels if sentinel.host == self.server.host)

    def redis_conf(self, primary: str | None) -> str:
        """`primary` is the address to replicate from."""
        settings = self.setup.redis_settings(self.server) | {"bind": self._bind}
        settings.pop("replicaof", None)
        if len(self.setup.servers) == 1:
            settings["min-replicas-to-write"] = "0"
        role = {"replicaof": primary.replace(":", " ")} if primary else {}
        return conf_text({**settings, **self._overrides, **role})

    def sentinel_conf(self, primary: str, previous_conf: str) -> str:
        """Lists all servers and sentinels. A sentinel learns them only from a primary, which may be down."""
        by_role = sorted(self.setup.servers, key=lambda server: server.address != primary)
        setup = replace(self.setup, servers=by_role)
        settings = {
            "sentinel myid": sentinel_id(self.sentinel),
            "sentinel resolve-hostnames": "yes",
            "sentinel announce-hostnames": "yes",
            **setup.sentinel_settings(self.sentinel),
            "bind": self._bind,
        }
        for replica in by_role[1:]:
            settings[f"sentinel known-replica {SERVICE} {replica.host}"] = str(replica.port)
        for other in setup.sentinels:
            if other != self.sentinel:
                settings[f"sentinel known-sentinel {SERVICE} {other.host}"] = f"{other.port} {sentinel_id(other)}"
        return conf_text(settings) + "".join(_SENTINEL_EPOCHS.findall(previous_conf))

    def credentials(self, purpose: str) -> LocalRedis:
        """Today's settings without a role. The saved configuration may be missing, or have an earlier password."""
        scratch = self.folder / f"{purpose}.scratch"
        scratch.write_text(self.redis_conf(None), encoding="utf-8")
        try:
            return LocalRedis(scratch)
        finally:
            scratch.unlink()

    def peers(self, local: LocalRedis, *, with_own_server: bool = False) -> Peers:
        servers = [server.address for server in self.setup.servers if with_own_server or server != self.server]
        return Peers(local, servers, [sentinel.address for sentinel in self.setup.sentinels])


def sentinel_id(sentinel: Instance) -> str:
    """Never from the volume: a lost one would add a fourth sentinel, and a copied one would give two the same id."""
    return hashlib.sha256(sentinel.address.encode()).hexdigest()[:40]


def read_conf(path: Path) -> str:
    return path.read_text(encoding="utf-8") if path.exists() else ""


def write_conf(path: Path, text: str) -> None:
    scratch = path.with_suffix(".new")
    scratch.write_text(text, encoding="utf-8")
    start_redis.flush(scratch)
    scratch.replace(path)
    start_redis.flush(path.parent)


def saved_address(conf: str, setting: str) -> str | None:
    found = re.search(rf'(?m)^{setting} "?([^\s"]+)"? (\d+)', conf)
    return f"{found[1]}:{found[2]}" if found else None


# The Redis server


def choose_primary(own: str, peers: Peers, saved_conf: str, *, has_data: bool) -> str | None:
    """The address to replicate from. With None, the start script decides whether this server may be the primary."""
    saved = saved_address(saved_conf, "replicaof")
    if saved == own:
        saved = None  # the volume is a snapshot of a replica's volume
    if not saved and not (saved_conf and has_data):
        return wait_for_role(own, peers, has_data=has_data)
    # Sentinel would correct an outdated role too, but only after up to a `failover-timeout`.
    primaries = [address for address, server in peers.poll_servers().items() if is_primary(server)]
    if primaries and (elected := peers.elected_primary()) in primaries:
        return elected
    return saved


def wait_for_role(own: str, peers: Peers, *, has_data: bool) -> str | None:
    """Has no time limit, because the replicas would copy an empty primary."""
    rule, logged_reason = WaitRule(Position(), has_data=False), ""
    while True:
        elected = peers.elected_primary()
        if elected is None:
            reason = "a majority of the sentinels to name the primary"
        elif elected != own:
            return elected
        else:
            reason = "" if has_data else rule.reason(list(peers.poll_servers().values()))
        if not reason:
            return None
        if reason != logged_reason:
            log.info("This server has no configuration or no data. Waiting for %s", reason)
            logged_reason = reason
        time.sleep(POLL_EVERY_S)


def claim_volume(pod: Pod) -> None:
    """Waits for a running restore. Exits if the data must not be used."""
    volume_lock.lock_for_server(pod.folder)
    if reason := volume_marks.why_blocked(pod.folder, is_group=pod.setup.is_group):
        sys.exit(reason)


def run_group_server(pod: Pod) -> None:
    claim_volume(pod)
    conf = pod.folder / volume_marks.GROUP_CONF
    write_conf(conf, pod.redis_conf(None))
    # The saved roles would be outdated after a move back to Sentinel.
    for name in (*_FILES_WITH_ROLES, volume_marks.PRIMARY_MARK):
        (pod.folder / name).unlink(missing_ok=True)
    command = pod.setup.group_command(pod.folder, str(conf))
    os.execv(command[0], command)  # noqa: S606


def run_server(pod: Pod) -> None:
    claim_volume(pod)
    conf = pod.folder / "redis.conf"
    if pod.setup.sentinels:
        local = pod.credentials("server")
        primary = choose_primary(pod.server.address, pod.peers(local), read_conf(conf), has_data=local.has_data())
        command = pod.setup.redis_command(pod.server)
    else:
        primary, command = None, [pod.setup.redis_program, str(conf)]
    write_conf(conf, pod.redis_conf(primary))
    os.execv(command[0], command)  # noqa: S606


# The sentinel


def knows_its_position(server: Info) -> bool:
    """A replica that has restarted has no offset until it reaches a primary, so Sentinel cannot tell if it is stale."""
    return is_primary(server) or server.get("master_link_down_since_seconds") != "-1"


def wait_for_known_position(peers: Peers) -> None:
    """After all servers have stopped, only the primary is sure to have every write. So no election may precede it."""
    deadline_s = time.monotonic() + PRIMARY_WAIT_S
    while not any(map(knows_its_position, peers.poll_servers().values())):
        if time.monotonic() >= deadline_s:
            log.warning("The primary has not returned within %.0f s. A stale replica may be elected", PRIMARY_WAIT_S)
            return
        time.sleep(POLL_EVERY_S)


def run_sentinel(pod: Pod) -> None:
    conf = pod.folder / "sentinel.conf"
    previous_conf = read_conf(conf)
    peers = pod.peers(pod.credentials("sentinel"), with_own_server=True)
    primary = saved_address(previous_conf, f"sentinel monitor {SERVICE}")
    if primary:
        log.info("Waiting for the primary, or for a replica that has been in sync since it started")
        wait_for_known_position(peers)
    else:
        # If this guess is wrong, its epoch of 0 loses against that of any other sentinel.
        primary = peers.elected_primary() or pod.setup.servers[0].address
    write_conf(conf, pod.sentinel_conf(primary, previous_conf))
    command = pod.setup.sentinel_command(pod.sentinel)
    os.execv(command[0], command)  # noqa: S606


# Before the pod stops


def ask(local: LocalRedis, instance: Instance, *command: str) -> str:
    """Sends a command to a process of this pod, without its Service. Raises OSError."""
    with start_redis.connect(local, f"127.0.0.1:{instance.port}") as stream:
        return start_redis.request(stream, *command)


def hand_over(pod: Pod) -> None:
    """Returns when another server is the primary, or none can take over. Exits with an error after the time limit."""
    local = pod.credentials("handover")
    peers = pod.peers(local)
    try:
        if not is_primary(start_redis.parse_info(ask(local, pod.server, "INFO", "replication"))):
            return
    except ConnectionRefusedError:
        return  # Redis has not started yet
    time.sleep(SETTLE_S)
    deadline_s = time.monotonic() + HANDOVER_MAX_S
    obstacle = "the failover has not ended"
    while time.monotonic() < deadline_s:
        if not peers.poll_servers():
            return
        try:
            if "failover_in_progress" not in ask(local, pod.sentinel, "SENTINEL", "MASTER", SERVICE):
                if ask(local, pod.sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", SERVICE) == pod.server.address:
                    ask(local, pod.sentinel, "SENTINEL", "FAILOVER", SERVICE)
                elif peers.elected_primary() not in (None, pod.server.address):
                    return
        except OSError as error:
            obstacle = str(error)  # Sentinel refuses while it has no fresh information about a replica
        time.sleep(POLL_EVERY_S)
    sys.exit(f"The primary stops without a handover, so writes pause until Sentinel has replaced it: {obstacle}")


COMMANDS = {"server": run_server, "group-server": run_group_server, "sentinel": run_sentinel, "hand-over": hand_over}


def pod_of(environment: Mapping[str, str], *, is_group: bool = False) -> Pod:
    """Reads what the chart sets for both containers. Exits if the image or the Secret is unfit."""
    program = shutil.which("redis-server") or shutil.which("valkey-server")
    if not program:
        sys.exit("This image has neither redis-server nor valkey-server. Build it from docker/Dockerfile, with apt")
    password = environment["REDIS_PASSWORD"]
    if not re.fullmatch(r"[A-Za-z0-9._~-]+", password):
        sys.exit("REDIS_PASSWORD is part of a URL, so it may have only letters, digits and ._~-. Change the Secret")
    hosts, folder = environment["REDIS_HOSTS"].split(","), Path("/data")
    overrides = {name: str(value) or '""' for name, value in json.loads(environment["REDIS_SETTINGS"]).items()}
    setup = RedisSetup(
        [Instance(host, 6379, folder) for host in hosts],
        [Instance(host, 26379, folder) for host in hosts if len(hosts) > 1 and not is_group],
        password,
        overrides.get("maxmemory", DEFAULT_MAXMEMORY),
        shared_folder=Path("/tls"),
        redis_program=program,
        python_program=sys.executable,
        script=KEEP_SCRIPT if is_group else START_SCRIPT,
        is_group=is_group,
    )
    return Pod(setup, environment["POD_NAME"], overrides, environment.get("REDIS_BIND", _ALL_IPV4_ADDRESSES))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=COMMANDS)
    command = COMMANDS[parser.parse_args().command]
    logging.basicConfig(level=logging.INFO, format="%(name)s: %(message)s")
    os.umask(0o077)
    command(pod_of(os.environ, is_group=command is run_group_server))


if __name__ == "__main__":
    main()
