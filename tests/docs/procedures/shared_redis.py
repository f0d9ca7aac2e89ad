"""A Redis with a replica and another application's keys, and the commands of "Share a Redis" for it."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.docs.procedures.terminal import Terminal, block
from tests.harness.redis.redis_servers import ask
from tests.harness.support import RedisServer, redis_server, wait_until

PAGE = "shared-redis.md"
PREFIX = b"simpul:simpul:"
ODD_NAMES = (b"a session", b"a\nsession", b"it's", b'"quoted"', b"back\\slash", b"\0\1\xff", b"* $HOME %s ")
"""Names that a shell would split or alter. A part of the first two is a key of the application."""
_OTHER_KEYS = (b"session", b"simpul:simpul2:{p00}:fence", b"app:simpul:simpul:key", b"simpul:simpul")


def stored(server: RedisServer, database: int = 0) -> dict[bytes, tuple[bytes, bool]]:
    """Each key's serialized value, and whether it expires."""
    with server.client(db=database) as client:
        return {key: (client.dump(key), client.pttl(key) > 0) for key in client.scan_iter(count=1000)}


def for_server(text: str, host: str, server: RedisServer) -> str:
    """The page's commands, with this server in place of the example's host."""
    text = text.replace(f"-h {host} -p 6379", f"-p {server.port} --user admin")
    return text.replace(f"{host} 6379", f"127.0.0.1 {server.port}").replace("AUTH2 default", "AUTH2 admin")


def add_admin(server: RedisServer, password: str) -> None:
    ask(server, "ACL", "SETUSER", "admin", "on", f">{password}", "~*", "allchannels", "+@all")


def prepared_shell(server: RedisServer) -> str:
    add_admin(server, "shared-password")
    return for_server(block(PAGE, "shared() {"), "10.0.0.1", server) + block(PAGE, "list_keys() (")


@dataclass
class SharedRedis:
    primary: RedisServer
    replica: RedisServer
    terminal: Terminal
    definitions: str
    """The variables and functions that the operator's shell has so far."""

    def succeed(self, commands: str) -> str:
        return self.terminal.succeed(self.definitions + commands).output

    def fail(self, commands: str) -> str:
        return self.terminal.fail(self.definitions + commands).output

    def add_odd_keys(self) -> None:
        for name in ODD_NAMES:
            ask(self.primary, "SET", PREFIX + name, name, "EX", 3600)

    def other_keys(self) -> dict[bytes, tuple[bytes, bool]]:
        return {key: value for key, value in stored(self.primary).items() if not key.startswith(PREFIX)}

    def assert_has_only(self, expected: dict[bytes, tuple[bytes, bool]]) -> None:
        assert stored(self.primary) == expected
        wait_until(lambda: stored(self.replica) == expected, "the replica to have the same keys")


@contextmanager
def shared_redis(folder: Path, flavour: str, terminal: Terminal) -> Iterator[SharedRedis]:
    terminal.use_server(flavour)
    with (
        redis_server(folder / "primary", flavour, "--repl-diskless-sync-delay", "0") as primary,
        redis_server(folder / "replica", flavour, "--replicaof", "127.0.0.1", str(primary.port)) as replica,
    ):
        client = primary.kept_client()
        client.mset(dict.fromkeys(_OTHER_KEYS, "theirs"))
        for number in range(50):
            client.set(f":1:page:{number}", "cached", ex=3600)
        wait_until(lambda: ask(replica, "DBSIZE") == client.dbsize(), "the replica's copy")
        yield SharedRedis(primary, replica, terminal, prepared_shell(primary))
