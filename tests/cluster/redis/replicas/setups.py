"""A primary with replicas that have options of their own, and the risks that `simpul check` finds there."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from tests.cluster.redis.check_command import checked
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, redis_server, wait_until

BACKUP = ("--replica-priority", "0")


@contextmanager
def primary_with(folder: Path, *replica_options: tuple[str, ...]) -> Iterator[list[RedisServer]]:
    """A primary and one online replica for each tuple of options."""
    with ExitStack() as stack:
        primary = stack.enter_context(redis_server(folder / "0", DEFAULT_FLAVOUR, "--repl-diskless-sync-delay", "0"))
        follow = ("--replicaof", "127.0.0.1", str(primary.port))
        replicas = [
            stack.enter_context(redis_server(folder / str(number), DEFAULT_FLAVOUR, *follow, *options))
            for number, options in enumerate(replica_options, 1)
        ]
        wait_until(lambda: str(ask(primary, "INFO", "replication")).count("online") == len(replicas), "the replicas")
        wait_until(
            lambda: all(ask(replica, "INFO")["master_link_status"] == "up" for replica in replicas), "the copies"
        )
        yield [primary, *replicas]


def checked_risks(server: RedisServer) -> dict[str, str]:
    exit_code, result = checked(server.url, "--json")
    assert exit_code == 0, result
    return result["servers"][0]["risks"]
