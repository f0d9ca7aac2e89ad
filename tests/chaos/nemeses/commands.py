"""Commands that a fault gives to a Redis server."""

import random
import socket

from tests.chaos.world import World
from tests.harness.support import RedisServer


def command(server: RedisServer, *parts: str) -> None:
    """One command on a connection of its own, which the command itself may end."""
    with socket.create_connection(("127.0.0.1", server.port), timeout=5) as line:
        line.sendall(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(p), p.encode()) for p in parts))
        answer = line.recv(4096)
    assert answer[:1] in b"+:", f"{' '.join(parts)}: {answer!r}"


def delete(world: World, pattern: str, rng: random.Random, *, every: bool = False) -> None:
    """One key of this pattern, or all."""
    with world.primary.client() as client:
        keys = sorted(client.scan_iter(pattern, count=1000))
        assert keys, f"there is no {pattern} to delete"
        client.delete(*(keys if every else [rng.choice(keys)]))
