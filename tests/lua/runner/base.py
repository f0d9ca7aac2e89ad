"""What the calls of locks, queues and caches share: the connection, the fence, time, and views of the stored data."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import hiredis
import redis

from simpul_server.api.names import RequestIdentity
from simpul_server.keys import Keys, key_form
from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.scripts.script_call import ClusterValues
from tests.harness.in_process.script_replies import check_reply, kept_commands_of
from tests.harness.support import DEADLINE_S, RedisServer

CALL_US = 50
"""How far each call moves the clock of Redis."""
COUNTER_BITS = 36
GENERATION = 3
CLUSTER_ID = "ours"
QUARANTINE_MS = 60_000
KEEP_MS = 600_000
WAKE_CHANNEL = "wake"
CHANNEL = "invalidate"
SESSION = "5e5510"
SESSION_MS = 10_000
HANDED = f"{WAKE_CHANNEL}:{SESSION}"
"""The channel on which that session's node is notified of handovers."""

KEYS = Keys("test")

_PASS_TIME = Path(__file__).with_name("pass_time.lua").read_text(encoding="utf-8")
_ADDED_BY_NODES = {"fence", "fingerprint", "channel", "wake_channel", "latest_ms"}


class Reply(NamedTuple):
    code: str
    fields: list[Any]


class _Cluster(ClusterValues):
    """Cluster values with short channel names."""

    def __init__(self, channel: bytes = CHANNEL.encode()) -> None:
        super().__init__(KEYS, KEEP_MS)
        self.channel, self.wake_channel = channel, WAKE_CHANNEL.encode()


class _KeysByName(dict[str, bytes]):
    def __init__(self, *place: Any) -> None:
        super().__init__()
        self._place = place

    def __missing__(self, kind: str) -> bytes:
        form = key_form(kind)
        assert form, f"there is no key {kind}"
        return form.make(*self._place)


CLUSTER = _Cluster()
Snapshot = dict[bytes, tuple[bytes, bool]]


class BaseRunner:
    """One partition of one server, with its scripts, its fence and its time."""

    def __init__(self, server: RedisServer) -> None:
        self.scripts = bundle.shipped().scripts
        self.partition = KEYS.partitions[7]
        self.fence = f"{GENERATION}.set1"
        self.keep_ms = KEEP_MS
        self.latest_ms = 0
        """The time bound of the calls, 0 = none."""
        # Any: the declared types of redis-py do not know that this client returns bytes.
        self.redis: Any = server.kept_client()
        self._server = server
        self.channels = "allchannels"
        """What the caller may publish to, in the words of ACL SETUSER."""
        self.redis.execute_command(*self._allowing(()))  # type: ignore[no-untyped-call]
        self.install(GENERATION)

    def _allowing(self, keys: Iterable[bytes]) -> tuple[Any, ...]:
        """The command that lets the caller touch these keys and no others."""
        patterns = [b"~" + key for key in keys]
        return "ACL", "SETUSER", "caller", "on", "nopass", "allcommands", self.channels, "resetkeys", *patterns

    def _as_caller(self, keys: list[bytes], *command: Any) -> Any:
        """Run a command that may touch only these keys. The rights and the command share one round trip."""
        self._server.advance_us(CALL_US)
        connection = self._server.kept_connection("caller")
        connection.send_packed_command([hiredis.pack_command(self._allowing(keys)) + hiredis.pack_command(command)])
        try:
            connection.read_response()
        except redis.ResponseError:
            connection.disconnect()  # or the next call would get the reply to this command
            raise
        return connection.read_response()

    def keys_of(self, name: str, request_id: str) -> Mapping[str, bytes]:
        """Every key a script may declare, by its name in the header."""
        return _KeysByName(self.partition, name.encode(), request_id.encode())

    def call(
        self,
        script_name: str,
        name: str,
        /,
        *,
        request_id: str = "",
        fingerprint: str | None = None,
        items: Iterable[Mapping[str, Any]] = (),
        more_keys: Iterable[str] = (),
        **args: Any,
    ) -> Reply:
        """Run a script on a resource, topic or cache key. A script that fails, fails the test.

        `items` are the groups of a batch; `more_keys` are further names for a script that takes many.
        """
        script = self.scripts[script_name]
        commands = kept_commands_of(script, script)
        repeated = [key.name for key in script.keys if key.repeats]
        names = more_keys if any(key.startswith("other_") for key in repeated) else [name, *more_keys]
        keys = [
            self.keys_of(key_name, request_id)[key.removeprefix("other_")] for key_name in names for key in repeated
        ]
        if repeated == ["job_stream"] and script.writes:
            keys.append(self.partition.evictable)
        given = {
            "keep_ms": self.keep_ms,
            "highest_token": int(self.fence.partition(".")[0] or 0) << COUNTER_BITS,
            "caller": "ca11e4",
            **args,
        }
        of_request = (f"of-{request_id}" if request_id else "") if fingerprint is None else fingerprint
        request = RequestIdentity(request_id.encode(), of_request.encode(), self.keep_ms)
        fence = args.get("fence", self.fence)
        cluster = _Cluster(args["channel"]) if "channel" in args else CLUSTER
        cluster.latest_ms = lambda _: self.latest_ms
        known = (self.partition, name.encode(), request, cluster, fence.encode())
        item_values = [item[arg.name] for item in items for arg in script.args if arg.repeats]
        own = {arg.name for arg in script.args if not arg.repeats} - _ADDED_BY_NODES
        own -= {"keep_ms"} if "outcome" in {key.name for key in script.keys} else set()
        mine = {word: value for word, value in given.items() if word in own}
        reply = self._send(script, commands.make(*known, keys, item_values, **mine))
        return Reply(reply[0].decode(), reply[1:])

    def _send(self, script: LuaScript, command: tuple[Any, ...]) -> list[Any]:
        _, _, count, *rest = command
        return self.evalsha(script, rest[:count], rest[count:])

    def evalsha(self, script: LuaScript, keys: list[bytes], argv: list[Any]) -> list[Any]:
        call = partial(self._as_caller, keys, "EVALSHA", script.sha, len(keys), *keys, *argv)
        try:
            try:
                reply: list[Any] = call()
            except redis.exceptions.NoScriptError:
                self.redis.script_load(script.source)
                reply = call()
        except redis.ResponseError as error:
            raise AssertionError(f"{script.name} failed: {error}") from error
        reply = reply if isinstance(reply, list) else [b"ok", reply]
        check_reply(script, reply)
        return reply

    # -- fence

    @property
    def generation(self) -> int:
        return int(self.fence.partition(".")[0])

    def install(
        self,
        generation: int,
        script_set: str = "set1",
        *,
        cluster_id: str = CLUSTER_ID,
        adopted: str = "",
        quarantine_ms: int = 0,
        lost_ms: int = 0,
    ) -> Reply:
        fence = f"{generation}.{script_set}"
        reply = self.call(
            "fence.install",
            "",
            fence=fence,
            floor=generation << COUNTER_BITS,
            cluster_id=cluster_id,
            adopted=adopted,
            quarantine_ms=quarantine_ms,
            lost_ms=lost_ms,
        )
        if reply.code == "ok":
            self.fence = fence
        return reply

    def check(self, cluster_id: str = CLUSTER_ID) -> Reply:
        return self.call("fence.check", "", cluster_id=cluster_id)

    def shorten_quarantine(self, quarantine_ms: int) -> Reply:
        return self.call("fence.shorten_quarantine", "", quarantine_ms=quarantine_ms)

    def end_quarantine(self, assignment: int = 1, node: str = "n1") -> Reply:
        return self.call("lock.end_quarantine", "", assignment=assignment, node=node)

    def quarantine_left_ms(self) -> int:
        """-1 when there is no quarantine."""
        reply = self.check()
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    def lose_everything(self, quarantine_ms: int = QUARANTINE_MS) -> None:
        """Flush Redis and install the next generation with a quarantine, as the leader would."""
        self.redis.flushall()
        assert self.install(self.generation + 1, quarantine_ms=quarantine_ms).code == "ok"

    # -- what is stored

    def pass_time(self, ms: int, *, linger: bool = False) -> None:
        """As if ms had gone by. With `linger`, Redis has not removed the keys that ended yet."""
        self.redis.eval(_PASS_TIME, 0, ms, "linger" if linger else "")

    def advance_clock(self, ms: int) -> None:
        """Unlike `pass_time`, this also ages the times that are part of a receipt or of a place in a queue."""
        self._server.advance_us(ms * 1000)

    def snapshot(self) -> Snapshot:
        """All stored data, byte for byte, and which keys have a TTL."""
        keys = self.redis.keys("*")
        with self.redis.pipeline(transaction=False) as pipeline:
            for key in keys:
                pipeline.dump(key).pttl(key)
            found = pipeline.execute()
        return {key: (found[2 * at], found[2 * at + 1] >= 0) for at, key in enumerate(keys)}

    def kinds(self) -> set[str]:
        """Which kinds of keys exist, apart from what every partition has for ever. That a topic is listed stays until
        the partition owner has processed it."""
        listed = {key for key in self.redis.keys("*:settings:*") if self.redis.get(key) == b""}
        found = {key.decode().split(":")[3] for key in self.redis.keys("*") if key not in listed}
        return found - {"fence", "tokens", "versions", "cluster", "duty", "due"}

    def key(self, kind: str, name: str = "") -> bytes:
        return self.keys_of(name, name)[kind]


def now_ms(run: BaseRunner) -> int:
    """Redis TIME."""
    seconds, micros = run.redis.time()
    return int(seconds) * 1000 + int(micros) // 1000


@contextmanager
def out_of_memory(run: BaseRunner) -> Iterator[None]:
    run.redis.config_set("maxmemory", "1")
    try:
        yield
    finally:
        run.redis.config_set("maxmemory", "0")


@contextmanager
def published_on(run: BaseRunner, channel: str) -> Iterator[list[bytes]]:
    """Collect the messages published on a channel inside the block. The list is complete after the block."""
    messages: list[bytes] = []
    with run.redis.pubsub() as subscriber:
        subscriber.subscribe(channel)
        assert subscriber.get_message(timeout=DEADLINE_S)
        yield messages
        run.redis.publish(channel, "end")
        while (message := subscriber.get_message(timeout=DEADLINE_S)) and message["data"] != b"end":
            messages.append(message["data"])
        assert message, "the connection lost a publication"
