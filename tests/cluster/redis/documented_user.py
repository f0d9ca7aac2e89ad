"""Redis with the restricted user that docs/reference/redis-user.md describes."""

import re
import shlex
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from tests.harness.manual_pages import page as read_page
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.support import RedisServer

PAGE = read_page("docs/reference/redis-user.md")

ALONE, CLUSTERED, SENTINELS = "One server, or behind Sentinel", "Redis Cluster", "On the sentinels"
GROUPED = "A replication group"
_WITHOUT = re.findall(r"^\* `\+(.+?)`", PAGE.section("What a node can do without"), re.MULTILINE)
DISPENSABLE = {*_WITHOUT, *(command.partition("|")[0] for command in _WITHOUT)}
"""Redis 6.2 names no subcommands."""


class Served(NamedTuple):
    """Redis in one of the topologies. `url` names the documented user, which does not exist yet."""

    url: str
    servers: list[RedisServer]
    section: str
    """The section of the docs page with the command that creates the user."""
    lose_data: Callable[[], object]

    def make_user(self) -> None:
        for server in self.servers:
            ask(server, *words_of(self.section))

    def refusals(self) -> set[str]:
        """What the user was refused, by the servers that run."""
        running = [server for server in self.servers if server.process is not None]
        entries = [
            dict(zip(one[::2], one[1::2], strict=True)) for server in running for one in ask(server, "ACL", "LOG")
        ]
        # A server that has just been restarted does not know the user yet.
        known = [one for one in entries if one[b"username"] == b"simpul" and one[b"reason"] != b"auth"]
        return {one[b"object"].decode() for one in known}


def words_of(section: str) -> list[str]:
    """One command with the rules that create the user, and those that this section of the page grants."""
    text = PAGE.section(section)
    if section != SENTINELS:
        text = PAGE.section("Create the user") + text
    rules = re.findall(r"ACL SETUSER simpul (.+)", text.replace("\\\n", ""))
    return ["ACL", "SETUSER", "simpul", *shlex.split(" ".join(rules))]


def group_options(*without: str) -> list[str]:
    """The options of a server with both documented users of a replication group, less these rules."""
    of_nodes = [rule for rule in words_of(GROUPED)[2:] if rule not in without]
    link = PAGE.section("The replication link")
    (of_link,) = re.findall(r"ACL SETUSER (.+)", link)
    login = (
        word for name, value in re.findall(r"^(master\w+) (.+)", link, re.MULTILINE) for word in (f"--{name}", value)
    )
    return ["--user", *of_nodes, "--user", *shlex.split(of_link), *login]


def with_user(url: str) -> str:
    return url.replace("://", "://simpul:a-long-password@")


@contextmanager
def clustered(folder: Path, flavour: str) -> Iterator[Served]:
    with redis_cluster(folder, flavour, replicas=1) as redis:

        def fail_over() -> None:
            ask(redis.replica_of(redis.primaries[0]), "CLUSTER", "FAILOVER")

        yield Served(with_user(redis.url), redis.servers, CLUSTERED, fail_over)
