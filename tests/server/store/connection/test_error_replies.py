"""An error reply means "nothing was changed" only where that is so, on every server that is supported."""

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Any

import hiredis
import pytest

from simpul_server.error_registry import (
    OutcomeUnknown,
    StoreDiskFailed,
    StoreOutOfMemory,
    StoreReadOnly,
    StoreRefused,
    StoreTooFewReplicas,
    StoreUnavailable,
)
from simpul_server.errors import SimpulError
from simpul_server.store.connection.error_replies import typed_error
from tests.harness.redis.redis_servers import ask
from tests.harness.support import FLAVOURS, RedisServer, wait_until

State = Callable[[RedisServer], AbstractContextManager[None]]
ALLOWED = ("~*", "&*", "+@all")
TWO_WRITES = 'redis.call("SET", KEYS[1], "1") return redis.call("SET", KEYS[1], "2")'


@pytest.fixture(scope="module", params=FLAVOURS)
def server(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    folder = tmp_path_factory.mktemp("replies")
    own = RedisServer(folder, request.param, "--dbfilename", "no-file", "--lua-time-limit", "50")
    own.start()
    yield own
    own.kill()


def reply(server: RedisServer, *words: Any) -> Any:
    """As the user `app`, with an error reply word for word: redis-py takes its first word off."""
    reader = hiredis.Reader()
    with socket.create_connection(("127.0.0.1", server.port)) as connection:
        for command in (("AUTH", "app", "-"), words):
            connection.sendall(hiredis.pack_command(command))
            while (found := reader.gets()) is False:
                reader.feed(connection.recv(65536))
    return found


def allow(server: RedisServer, *rules: str) -> None:
    ask(server, "ACL", "SETUSER", "app", "reset", "on", "nopass", *rules)


def user(*rules: str) -> State:
    @contextmanager
    def state(server: RedisServer) -> Iterator[None]:
        allow(server, *ALLOWED, *rules)
        yield

    return state


def setting(name: str, value: str, after: str) -> State:
    @contextmanager
    def state(server: RedisServer) -> Iterator[None]:
        ask(server, "CONFIG", "SET", name, value)
        yield
        ask(server, "CONFIG", "SET", name, after)

    return state


@contextmanager
def disk_that_fails(server: RedisServer) -> Iterator[None]:
    (server.folder / "no-file").mkdir()
    ask(server, "CONFIG", "SET", "save", "3600 1000000")
    ask(server, "BGSAVE")
    wait_until(lambda: ask(server, "INFO", "persistence")["rdb_last_bgsave_status"] == "err", "the save to fail")
    yield
    ask(server, "CONFIG", "SET", "save", "")


@contextmanager
def replica(server: RedisServer) -> Iterator[None]:
    ask(server, "REPLICAOF", "127.0.0.1", "1")
    yield
    ask(server, "REPLICAOF", "NO", "ONE")


@contextmanager
def replica_that_serves_nothing(server: RedisServer) -> Iterator[None]:
    with setting("replica-serve-stale-data", "no", "yes")(server), replica(server):
        yield


@contextmanager
def script_that_does_not_end(server: RedisServer) -> Iterator[None]:
    busy = threading.Thread(target=reply, args=(server, "EVAL", "while true do end", 0))
    busy.start()
    wait_until(lambda: str(reply(server, "GET", "k")).startswith("BUSY"), "the server to be busy")
    yield
    ask(server, "SCRIPT", "KILL")
    busy.join()


UNCHANGED: dict[str, tuple[State, type[SimpulError]]] = {
    "the memory is full": (setting("maxmemory", "1", "0"), StoreOutOfMemory),
    "a replica is missing": (setting("min-replicas-to-write", "1", "0"), StoreTooFewReplicas),
    "the disk fails": (disk_that_fails, StoreDiskFailed),
    "it is a replica": (replica, StoreReadOnly),
    "it is a replica that serves nothing": (replica_that_serves_nothing, StoreReadOnly),
    "it is busy": (script_that_does_not_end, StoreUnavailable),
    "the user may run no script": (user("-@scripting"), StoreRefused),
    "the user may not use the key": (user("resetkeys", "~other*"), StoreRefused),
}
UNKNOWN: dict[str, tuple[State, str]] = {
    "the user has no channels": (user("resetchannels"), 'redis.call("PUBLISH", "c", "m")'),
    "the user may not use a command": (user("-publish"), 'redis.call("PUBLISH", "c", "m")'),
    "a key has another type": (user(), 'redis.call("LPUSH", KEYS[1], "x")'),
    "a number is too large": (user(), 'redis.call("SET", KEYS[1], "9223372036854775807") redis.call("INCR", KEYS[1])'),
    "Lua fails": (user(), "unpack({}, 1, 10000)"),
}


@pytest.mark.parametrize("why", UNCHANGED)
def test_what_is_refused_as_unchanged_has_changed_nothing(server: RedisServer, why: str) -> None:
    if why == "a replica is missing" and ask(server, "INFO", "server")["redis_version"] == "6.2.6":
        pytest.skip("Redis 6.2.6 does not obey min-replicas-to-write in scripts; 6.2.14 does")
    state, expected = UNCHANGED[why]
    allow(server, *ALLOWED)
    ask(server, "DEL", "k")
    with state(server):
        error = typed_error(str(reply(server, "EVAL", TWO_WRITES, 1, "k")), "here")
    assert type(error) is expected
    assert error.retry != "same-id"
    assert ask(server, "EXISTS", "k") == 0


@pytest.mark.parametrize("why", UNKNOWN)
def test_an_error_that_may_come_after_a_write_leaves_the_outcome_unknown(server: RedisServer, why: str) -> None:
    state, fails = UNKNOWN[why]
    ask(server, "DEL", "k")
    with state(server):
        error = typed_error(str(reply(server, "EVAL", f'redis.call("SET", KEYS[1], "1") {fails}', 1, "k")), "here")
    assert type(error) is OutcomeUnknown
    assert ask(server, "EXISTS", "k") == 1


@pytest.mark.parametrize("prefix", ["", "ERR "])
def test_crossslot_changed_nothing_also_in_the_spelling_of_a_proxy(prefix: str) -> None:
    assert (
        typed_error(f"{prefix}CROSSSLOT Keys in request don't hash to the same slot", "proxy").code == "store_refused"
    )
