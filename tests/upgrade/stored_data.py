"""What a release stored, as an archive in fixtures/ that opens on any day and on any Redis.

redis.json      the commands that make each key again, and the time at which they were read
answers.json    what the release answered while it stored this (see contents.py)
log/            the node's data folder, with its whole Raft log
snapshot/       the same folder later, when a snapshot has replaced the log
state.msgpack   the state to which the release itself replays log/
"""

import json
import re
import sqlite3
import tarfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import redis

from simpul_server.raft.disk import storage
from simpul_server.raft.messages import Entry
from tests.harness.support import NodeProcess, free_port

FIXTURES = Path(__file__).parent / "fixtures"
RELEASES = sorted(path.name.removesuffix(".tar.xz") for path in FIXTURES.glob("*.tar.xz"))
RAFT_FILE = "raft-simpul-n1.sqlite3"
_SELF_URL = "http://127.0.0.1:9"
"""The node's name in its log. It is the only member, so nobody connects to it."""
_TIME = re.compile(r"(?<!\d)(\d{10})(?=\d{3}(\d{2,3})?(?!\d))")
"""The seconds of a time in milliseconds, their hundredths, or microseconds. Tokens and versions are shorter."""
_DAY_S = 86_400


def unpack(release: str, folder: Path) -> None:
    with tarfile.open(FIXTURES / f"{release}.tar.xz") as files:
        files.extractall(folder, filter="data")


def node_in(folder: Path, redis_url: str) -> NodeProcess:
    """The one node of a fixture's cluster, with its data in folder/n1."""
    peers = f"127.0.0.1:{free_port()}"
    node = NodeProcess(folder, redis_url, METRICS_PORT="0", SELF_URL=_SELF_URL, SIMPUL_PEER_LISTEN=peers)
    node.url = f"http://127.0.0.1:{node.port}"
    return node


def read_redis(client: redis.Redis) -> dict[str, Any]:
    commands = [[_text(word) for word in command] for key in sorted(client.keys()) for command in _remake(client, key)]
    return {"at_s": int(time.time()), "identity": _identity(client), "commands": commands}


def _remake(client: Any, key: bytes) -> Iterator[tuple[Any, ...]]:
    match client.type(key):
        case b"string":
            yield "SET", key, client.get(key)
        case b"list":
            yield "RPUSH", key, *client.lrange(key, 0, -1)
        case b"hash":
            yield "HSET", key, *(word for pair in client.hgetall(key).items() for word in pair)
        case b"zset":
            members = client.zrange(key, 0, -1, withscores=True)
            yield "ZADD", key, *(word for member, score in members for word in (f"{score:.17g}", member))
        case b"stream":
            for entry, fields in client.xrange(key):
                yield "XADD", key, entry, *(word for pair in fields.items() for word in pair)
        case kind:
            assert kind == b"none", f"{key} is a {kind}"
    if (left_ms := client.pttl(key)) > 0:
        yield "PEXPIRE", key, left_ms


def _text(word: Any) -> str:
    return word.decode("latin-1") if isinstance(word, bytes) else str(word)


def _identity(client: Any) -> list[str]:
    info = client.info()
    return [f"{info[name]:0>40}" for name in ("run_id", "master_replid")]


class StoredData:
    """A fixture, unpacked, with all its times moved as if it had been written just now."""

    def __init__(self, release: str, folder: Path) -> None:
        self.folder = folder
        unpack(release, folder)
        self._redis = json.loads((folder / "redis.json").read_text())
        self._moved_s = int(time.time()) - self._redis["at_s"] - 1
        self.answers = json.loads(self._moved((folder / "answers.json").read_text()))

    def _moved(self, text: str) -> str:
        def move(found: re.Match[str]) -> str:
            is_time = -_DAY_S < int(found[1]) - self._redis["at_s"] < 400 * _DAY_S
            return str(int(found[1]) + self._moved_s) if is_time else found[1]

        return _TIME.sub(move, text)

    def into_redis(self, client_for: Callable[[bytes], redis.Redis]) -> None:
        """`client_for` returns a client of the server that has a key."""
        for name, key, *words in self._redis["commands"]:
            arguments = [self._moved(word).encode("latin-1") for word in words]
            client_for(key.encode("latin-1")).execute_command(name, key.encode("latin-1"), *arguments)

    def node(self, kind: str, redis_url: str) -> NodeProcess:
        """A node of the checkout on the folder `log` or `snapshot`."""
        (self.folder / kind).rename(self.folder / "n1")
        return node_in(self.folder, redis_url)

    def keep_redis_running(self, client: redis.Redis) -> None:
        """Make the node take this Redis for the one that it knows, as if only the node had been stopped.

        The generation then stays, so nothing but the migration keeps tokens from being granted twice.
        """

        def renamed(data: bytes) -> bytes:
            for old, new in zip(self._redis["identity"], _identity(client), strict=True):
                data = data.replace(old.encode(), new.encode())
            return data

        with closing(sqlite3.connect(self.folder / "n1" / RAFT_FILE)) as file, file:
            for index, term, kind, data, _ in file.execute("SELECT * FROM entries").fetchall():
                row = storage._row(Entry(term, index, renamed(data), storage._KINDS[kind]))
                file.execute("REPLACE INTO entries VALUES (?, ?, ?, ?, ?)", row)
            for _, *fields, data, _ in file.execute("SELECT * FROM snapshot").fetchall():
                crc = storage._crc("snapshot", (*fields, renamed(data)))
                file.execute("UPDATE snapshot SET data = ?, crc = ?", (renamed(data), crc))
