"""Starts Redis, but keeps a crashed primary down while Sentinel can elect a replica that has its writes.

A crash can cost a primary the end of its append-only file. If it came back before Sentinel acts, its replicas would
copy it, and drop writes that they had confirmed. Waiting is not always right either: if the replicas are stale, the
primary has the best copy. So a second process records how far the replicas have got, for as long as Redis runs.

Each host has a copy of this file, and runs it with the system's Python. It must import only the standard library, so
that Redis starts whichever release of Simpul is installed.
"""

import argparse
import itertools
import logging
import os
import re
import shlex
import socket
import ssl
import sys
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from functools import cached_property
from io import BufferedIOBase
from pathlib import Path
from typing import NamedTuple

log = logging.getLogger("start_redis")

SERVICE = "simpul"
PID_FILE = "redis.pid"
"""Redis deletes it when it stops cleanly."""
POSITION_FILE = "confirmed-offset"
WAIT_MAX_S = 90.0
"""Enough for a second election, which begins twice the `failover-timeout` after a tied one."""
TIMEOUT_S = 1.0
"""Short, because a primary that has the best copy must be back before Sentinel replaces it."""
POLL_EVERY_S = 0.25
POLLS_TO_GIVE_UP = 3
"""A server can miss a poll, because Sentinel closes its connections when it changes its role."""
RECORD_EVERY_S = 1.0
EMPTY_SNAPSHOT_BYTES_MAX = 100

Info = dict[str, str]
"""The fields of a reply to INFO."""


class Position(NamedTuple):
    """A point in the stream of writes that a primary sends to its replicas."""

    replication_id: str = "unknown"
    offset: int = 0


class LocalRedis:
    """The configuration and the files of this host's Redis."""

    def __init__(self, conf: Path) -> None:
        self._conf = conf
        lines = re.findall(r"(?m)^[ \t]*([\w-]+)[ \t]+(.*)", conf.read_text(encoding="utf-8", errors="replace"))
        self._settings = {name.lower(): value for name, value in lines}

    def setting(self, name: str, default: str = "") -> str:
        """The first word of the setting's value."""
        words = shlex.split(self._settings.get(name, ""))
        return words[0] if words else default

    @property
    def address(self) -> str:
        return f"{self.setting('bind')}:{self.setting('tls-port' if self.tls else 'port', '6379')}"

    @cached_property
    def tls(self) -> ssl.SSLContext | None:
        """Trusts the servers that Redis itself would replicate from."""
        if self.setting("tls-replication") != "yes":
            return None
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.load_verify_locations(self.setting("tls-ca-cert-file"))
        context.load_cert_chain(self.setting("tls-cert-file"), self.setting("tls-key-file"))
        return context

    def is_replica(self) -> bool:
        return self.setting("replicaof", self.setting("slaveof", "no")).lower() != "no"  # as in `replicaof no one`

    def has_crashed(self) -> bool:
        return self._conf.with_name(PID_FILE).exists()

    def has_data(self) -> bool:
        folder = Path(self.setting("dir"))
        if self.setting("appendonly") == "yes":
            name = self.setting("appendfilename", "appendonly.aof")
            parts = folder / self.setting("appenddirname", "appendonlydir")
            files = [*folder.glob(name), *parts.glob("*.aof"), *parts.glob("*.rdb")]
        else:
            files = list(folder.glob(self.setting("dbfilename", "dump.rdb")))
        return any(file.stat().st_size > (EMPTY_SNAPSHOT_BYTES_MAX if file.suffix == ".rdb" else 0) for file in files)

    def make_replica_of(self, address: str) -> None:
        host, _, port = address.rpartition(":")
        scratch = self._conf.with_suffix(".new")
        scratch.touch(mode=0o600)
        scratch.write_bytes(self._conf.read_bytes() + f"\nreplicaof {host} {port}\n".encode())
        flush(scratch)
        scratch.replace(self._conf)

    def read_position(self) -> Position:
        try:
            replication_id, offset = self._conf.with_name(POSITION_FILE).read_text(encoding="ascii").split()
            return Position(replication_id, int(offset))
        except (FileNotFoundError, ValueError):
            return Position()

    def write_position(self, position: Position) -> None:
        """Overwrites a line of constant length, which also works on a full disk."""
        path = self._conf.with_name(POSITION_FILE)
        path.touch()
        with path.open("r+", encoding="ascii") as file:
            file.write(f"{position.replication_id} {position.offset:020}\n")
            file.truncate()
        flush(path)
        flush(path.parent)  # the pid file must survive a power loss too


def flush(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


# Requests to Redis servers and sentinels


@contextmanager
def connect(local: LocalRedis, address: str) -> Iterator[BufferedIOBase]:
    host, _, port = address.rpartition(":")
    with ExitStack() as stack:
        connection = stack.enter_context(socket.create_connection((host, int(port)), TIMEOUT_S))
        if local.tls:
            connection = stack.enter_context(local.tls.wrap_socket(connection))
        stream = stack.enter_context(connection.makefile("rwb"))
        if password := local.setting("requirepass"):
            request(stream, "AUTH", password)
        yield stream


def request(stream: BufferedIOBase, *command: str) -> str:
    """Returns the reply as text, with colons between the items of an array. Raises OSError."""
    stream.write(b"*%d\r\n" % len(command))
    for word in map(str.encode, command):
        stream.write(b"$%d\r\n%b\r\n" % (len(word), word))
    stream.flush()
    return read_reply(stream)


def read_reply(stream: BufferedIOBase) -> str:
    line = stream.readline().decode(errors="replace")
    kind, value = line[:1], line[1:].strip()
    if kind == "+":
        return value
    if kind == "*":
        return ":".join(read_reply(stream) for _ in range(int(value)))
    if kind == "$":
        size = int(value)
        body = stream.read(size + 2)
        if len(body) > size:
            return body[:size].decode(errors="replace")
    raise ConnectionError(value if kind == "-" else "the connection was closed")


def parse_info(reply: str) -> Info:
    return dict(line.split(":", 1) for line in reply.splitlines() if ":" in line)


class Peers:
    """The other Redis servers, and all sentinels."""

    def __init__(self, local: LocalRedis, servers: Sequence[str], sentinels: Sequence[str]) -> None:
        self._local, self._servers, self._sentinels = local, servers, sentinels
        self._logged_failures: set[str] = set()

    def poll_servers(self) -> dict[str, Info]:
        """The servers that respond, by address."""
        return {address: parse_info(reply) for address, reply in self._ask_all(self._servers, "INFO").items()}

    def elected_primary(self) -> str | None:
        """The address that a majority of all sentinels name. A single one may have missed a failover."""
        votes = Counter(self._ask_all(self._sentinels, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", SERVICE).values())
        return next((address for address, count in votes.items() if count > len(self._sentinels) // 2), None)

    def _ask_all(self, addresses: Sequence[str], *command: str) -> dict[str, str]:
        with ThreadPoolExecutor() as threads:
            replies = threads.map(self._ask, addresses, itertools.repeat(command))
        return {address: reply for address, reply in zip(addresses, replies, strict=True) if reply}

    def _ask(self, address: str, command: Sequence[str]) -> str:
        try:
            with connect(self._local, address) as stream:
                return request(stream, *command)
        except OSError as error:
            if address not in self._logged_failures:
                self._logged_failures.add(address)
                log.info("%s does not respond: %s", address, error)
            return ""


# Before Redis starts


def is_primary(server: Info) -> bool:
    return server["role"] == "master"


def offset_of(server: Info) -> int:
    return int(server["master_repl_offset" if is_primary(server) else "slave_repl_offset"])


def has_keys(server: Info) -> bool:
    return server["loading"] == "1" or any(re.fullmatch(r"db\d+", name) for name in server)


def has_reached(server: Info, position: Position) -> bool:
    has_same_history = position.replication_id in (server["master_replid"], server["master_replid2"])
    return has_same_history and offset_of(server) >= position.offset


def likely_successors(servers: Sequence[Info]) -> list[Info]:
    """The servers that are promoted already, and the replica that Sentinel would choose."""
    electable = [server for server in servers if not is_primary(server) and server["slave_priority"] != "0"]
    electable.sort(key=lambda replica: (int(replica["slave_priority"]), -offset_of(replica)))
    return [*filter(is_primary, servers), *electable[:1]]


class WaitRule:
    """Decides after each poll whether a primary that has crashed, or has no data, stays down."""

    def __init__(self, confirmed: Position, *, has_data: bool) -> None:
        self._confirmed, self._has_data = confirmed, has_data
        self._has_seen_keys = False
        self._polls_left = 0

    def reason(self, servers: Sequence[Info]) -> str:
        """What to wait for; empty if Redis should start."""
        return self._reason_with_data(servers) if self._has_data else self._reason_without_data(servers)

    def _reason_with_data(self, servers: Sequence[Info]) -> str:
        is_election_ending = self._polls_left > 0 and any(map(is_primary, servers))
        if is_election_ending or any(has_reached(server, self._confirmed) for server in likely_successors(servers)):
            self._polls_left = POLLS_TO_GIVE_UP
        else:
            self._polls_left -= 1
        return "Sentinel to elect a replica that has all confirmed writes" if self._polls_left > 0 else ""

    def _reason_without_data(self, servers: Sequence[Info]) -> str:
        self._has_seen_keys |= any(map(has_keys, servers))
        if self._has_seen_keys:
            return "Sentinel to elect a replica that has data"
        return "" if servers else "another Redis server to respond, because it may have data"


def wait_for_successor(peers: Peers, rule: WaitRule) -> str | None:
    """Returns the address of the new primary, or None if this server should remain the primary."""
    deadline_s = time.monotonic() + WAIT_MAX_S
    logged_reason = ""
    while time.monotonic() < deadline_s:
        servers = peers.poll_servers()
        primaries = [address for address, server in servers.items() if is_primary(server)]
        if primaries and (elected := peers.elected_primary()) in primaries:
            log.info("Starting as a replica of %s, which the sentinels have elected", elected)
            return elected
        reason = rule.reason(list(servers.values()))
        if not reason:
            for address, server in servers.items():
                log.info("%s is at offset %d of %s", address, offset_of(server), server["master_replid"])
            log.info("Starting as the primary: no replica that Sentinel would elect is known to have a better copy")
            return None
        if reason != logged_reason:
            log.info("Waiting up to %.0f s for %s", deadline_s - time.monotonic(), reason)
            logged_reason = reason
        time.sleep(POLL_EVERY_S)
    log.warning("Starting as the primary: no other was elected within %.0f s", WAIT_MAX_S)
    return None


def choose_role(local: LocalRedis, peers: Peers) -> None:
    has_data, confirmed = local.has_data(), local.read_position()
    if local.is_replica() or (has_data and not local.has_crashed()):
        return
    if has_data:
        log.info("This primary has crashed. A replica had offset %d of %s", confirmed.offset, confirmed.replication_id)
    else:
        log.info("This primary has no data")
    if successor := wait_for_successor(peers, WaitRule(confirmed, has_data=has_data)):
        local.make_replica_of(successor)


# While Redis runs


def advanced(recorded: Position, own: Info) -> Position:
    """The highest position that a replica has confirmed. A replica records its own, because it may be promoted."""
    if is_primary(own):
        offsets = [int(offset) for offset in re.findall(r"state=online,offset=(\d+)", " ".join(own.values()))]
    else:
        offsets = [offset_of(own)] if own["master_link_status"] == "up" else []
    if own["master_replid"] == recorded.replication_id:
        offsets.append(recorded.offset)  # the best replica may have disconnected
    return Position(own["master_replid"], max(offsets)) if offsets else recorded


def is_running(pid: int) -> bool:
    with suppress(ProcessLookupError, PermissionError):
        os.kill(pid, 0)
        return True
    return False


def record_positions(conf: Path, redis_pid: int) -> None:
    """Runs until Redis has ended."""
    failures = 0
    while is_running(redis_pid):
        try:
            local = LocalRedis(conf)  # the password or the certificates may have changed
            recorded = local.read_position()
            with connect(local, local.address) as stream:
                while True:
                    position = advanced(recorded, parse_info(request(stream, "INFO", "replication")))
                    if position != recorded:
                        local.write_position(position)
                    recorded, failures = position, 0
                    time.sleep(RECORD_EVERY_S)
        except OSError as error:
            failures += 1
            if failures == 20:  # a few are normal at the start and in a failover
                log.warning("The confirmed offset is not being recorded, so a crash may lose writes: %s", error)
            time.sleep(POLL_EVERY_S)


def start(options: argparse.Namespace) -> None:
    try:
        local = LocalRedis(options.conf)
        choose_role(local, Peers(local, options.peer, options.sentinel))
    except Exception:
        log.exception("Starting Redis as it is configured, because the check of the other servers failed")
    # Not a fork, which could inherit a lock from a polling thread that is still exiting.
    recorder = [sys.executable, "-IS", __file__, "record", options.conf, str(os.getpid())]
    os.posix_spawn(sys.executable, recorder, os.environ)
    redis = [options.program, options.conf, "--pidfile", options.conf.with_name(PID_FILE), *options.arguments]
    os.execv(options.program, redis)  # noqa: S606


def record(options: argparse.Namespace) -> None:
    if options.write_pid_file:
        options.conf.with_name(PID_FILE).write_text(f"{options.pid}\n", encoding="ascii")
    record_positions(options.conf, options.pid)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    starting = commands.add_parser("start", help="wait if necessary, and then become Redis")
    starting.add_argument("--peer", action="append", default=[], metavar="HOST:PORT", help="each other Redis server")
    starting.add_argument("--sentinel", action="append", default=[], metavar="HOST:PORT", help="each sentinel")
    starting.add_argument("program", help="the path of redis-server")
    starting.add_argument("conf", type=Path, help="the absolute path of redis.conf")
    starting.add_argument("arguments", nargs=argparse.REMAINDER, help="further arguments for Redis")
    recording = commands.add_parser("record", help="record the confirmed offset until Redis has ended")
    recording.add_argument("--write-pid-file", action="store_true", help="for a Redis that this script did not start")
    recording.add_argument("conf", type=Path)
    recording.add_argument("pid", type=int)
    options = parser.parse_args()
    logging.basicConfig(level=logging.INFO, format="%(name)s: %(message)s")
    if options.command == "start":
        start(options)
    else:
        record(options)


if __name__ == "__main__":
    main()
