"""Data deleted from Redis by hand never stops a script half-way: it completes, or fails before its first write."""

from collections.abc import Iterator
from typing import Any

import pytest

from simpul_server.store.lua_build.bundle import LuaScript
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.lua.every_script import LINES, MUTATIONS, READS, STATES, call, prepare
from tests.lua.runner import Runner

Command = tuple[Any, ...]


def deletions(client: Any, keys: list[bytes]) -> Iterator[Command]:
    """Every command that deletes one of the keys, or one field or member of it."""
    for key in dict.fromkeys(keys):
        kind = client.type(key)
        if kind != b"none":
            yield "DEL", key
        if kind == b"hash":
            yield from (("HDEL", key, field) for field in client.hkeys(key))
        elif kind == b"zset":
            yield from (("ZREM", key, member) for member in client.zrange(key, 0, -1))
        elif kind == b"list":
            yield from (("LREM", key, 1, member) for member in client.lrange(key, 0, -1))


class Deleting(Runner):
    """Runs `deletion` right before the next call of the script `of`; without one it lists what there is to delete."""

    of = ""
    deletion: Command | None = None
    ordering_key = ""

    def evalsha(self, script: LuaScript, keys: list[bytes], argv: list[Any]) -> list[Any]:
        if script.name == self.of:
            self.of = ""
            if self.deletion is None:
                self.possible = list(deletions(self.redis, keys))
            else:
                self.redis.execute_command(*self.deletion)
                self.before = self.snapshot()
        return super().evalsha(script, keys, argv)


def call_after(run: Deleting, name: str, deletion: Command | None) -> None:
    run.redis.flushall()
    run.install(run.generation)
    prepare(run, name, run.ordering_key)
    run.of, run.deletion = name, deletion
    call(run, name)


def half_done(run: Deleting, name: str, deletion: Command) -> str:
    """The error that a script ended with after it had changed something; else nothing."""
    try:
        call_after(run, name, deletion)
    except AssertionError as error:
        if run.snapshot() != run.before:
            return f"after {deletion}: {error}"
    return ""


CASES = [
    *((name, "") for name in [*MUTATIONS, *READS, *STATES, *LINES]),
    *((name, "k") for name in [*MUTATIONS, *READS, *STATES] if name.startswith("queue.")),
]


@pytest.mark.slow
@pytest.mark.parametrize(("name", "ordering_key"), CASES)
def test_missing_data_never_fails_a_script_after_its_first_write(
    servers: dict[str, RedisServer], name: str, ordering_key: str
) -> None:
    server = servers[DEFAULT_FLAVOUR]
    server.kept_client().flushall()
    run = Deleting(server)
    run.ordering_key = ordering_key
    call_after(run, name, None)
    assert run.possible
    assert not [found for deletion in run.possible if (found := half_done(run, name, deletion))]
