"""Calls scripts the way a node does, by the names their headers declare, and moves time without waiting.

Every call runs as a Redis user who may touch the keys in KEYS and no others, so that a script which builds a key
name by itself fails whatever test it appears in.
"""

import math
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from typing import Any, NamedTuple

import hiredis
import msgspec
import redis

from simpul_server.api.names import RequestIdentity
from simpul_server.cache.near.reading import parsed
from simpul_server.decisions.generations.hold_batches import batch_items
from simpul_server.decisions.recovery.leases import KnownHold
from simpul_server.keys import Keys, key_form
from simpul_server.limits import CLOCK_DRIFT_MAX
from simpul_server.queue.publishing.outgoing import pack_texts
from simpul_server.queue.records import message_of
from simpul_server.queue.topics import QUEUE_KEYS
from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.scripts.script_call import ClusterValues
from tests.harness.in_process.script_replies import check_reply, kept_commands_of, read_reply
from tests.harness.support import DEADLINE_S, RedisServer

CALL_US = 50
"""How far each call moves the clock of Redis."""
COUNTER_BITS = 36
GENERATION = 3
CLUSTER_ID = "ours"
QUARANTINE_MS = 60_000
KEEP_MS = 600_000
CLAIM_MS = 30_000
WAKE_CHANNEL = "wake"
CHANNEL = "invalidate"
SESSION = "5e5510"
SESSION_MS = 10_000
HANDED = f"{WAKE_CHANNEL}:{SESSION}"
"""The channel on which that session's node is notified of handovers."""

_TRAVEL = """
-- Everything that ends at a time ends ARGV[1] ms earlier. Keys whose time is up go, or stay when ARGV[2] is "linger":
-- Redis may still show a key in the millisecond it ends in. An exclusive hold is its key, and goes with it.
-- A quarantine ends at a time written in its value, and so do grants that are not confirmed; a hold has the time of its
-- grant, the records of waiters have times, too, and a cache entry may have times before its value. The scores of
-- waiters are queue positions, those of tags are versions, and names have none.
local ms = tonumber(ARGV[1])
local function earlier_log(packed)
  local log = cmsgpack.unpack(packed)
  for at = 1, #log, 2 do
    log[at] = log[at] - ms
  end
  return cmsgpack.pack(log)
end
for _, key in ipairs(redis.call("KEYS", "*")) do
  local kind = redis.call("TYPE", key).ok
  local has_places = string.find(key, "}:waiters:") or string.find(key, "}:urgent:") or string.find(key, "}:line:")
    or string.find(key, "}:tag:") or string.find(key, "}:names$")
  if kind == "zset" and not has_places then
    local is_takers = string.find(key, "}:takers:")
    local all = redis.call("ZRANGE", key, 0, -1, "WITHSCORES")
    for at = 1, #all, 2 do
      local score = tonumber(all[at + 1])
      -- A woken consumer has a negative score: the time until which a message is reserved for it.
      local moved = is_takers and (score < 0 and score + ms or score) or score - ms
      moved = string.find(key, "}:ended_holds$") and score - 4 * ms or moved
      redis.call("ZADD", key, string.format("%.17g", moved), all[at])
    end
  end
  if string.find(key, "}:flow:") and redis.call("HGET", key, "rate_used") then
    redis.call("HSET", key, "rate_used", string.format("%.3f", redis.call("HGET", key, "rate_used") - ms))
  end
  for _, field in ipairs(string.find(key, "}:flow:") and redis.call("HKEYS", key) or {}) do
    if field == "rate_log" or string.byte(field) == 1 then
      redis.call("HSET", key, field, earlier_log(redis.call("HGET", key, field)))
    elseif field == "held_until" or string.byte(field) == 2 then
      redis.call("HSET", key, field, redis.call("HGET", key, field) - ms)
    end
  end
  if string.find(key, "}:rate_window:") then
    redis.call("SET", key, earlier_log(redis.call("GET", key)), "KEEPTTL")
  end
  if string.find(key, "}:messages:") then
    -- The expiry times of a message and of a claim are written in the messages, too.
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local head, ends_at, rest = string.match(all[at + 1], "^([%d.]+\t%d )([1-9]%d*)( .*)$")
      if head then
        redis.call("HSET", key, all[at], head .. string.format("%.0f", ends_at - ms) .. rest)
      end
      local reason, claimed_until = string.match(all[at + 1], "^(%Z*%z)(%d+)$")
      if reason then
        redis.call("HSET", key, all[at], reason .. string.format("%.0f", claimed_until - ms))
      end
    end
  end
  if string.find(key, "}:cache:") then
    local version, fresh_until, made, lease_until, rest =
      string.match(redis.call("GET", key), "^(%d+)~(%d+)(%.%d+%.[%w-]*%.)(%d+)(.*)$")
    if version then
      local function sooner(at)
        return string.format("%.0f", at == "0" and 0 or at - ms)
      end
      local marks = sooner(fresh_until) .. made .. sooner(lease_until)
      redis.call("SET", key, version .. "~" .. marks .. rest, "KEEPTTL")
    end
  end
  if string.find(key, "}:tokens$") then
    local ends_at, counter = string.match(redis.call("GET", key), "^(%d+) (%d+)$")
    if ends_at then
      redis.call("SET", key, string.format("%.0f %s", ends_at - ms, counter))
    end
  end
  if string.find(key, "}:granted$") then
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local ends_at, rest = string.match(all[at + 1], "^(%d+)(.*)$")
      redis.call("HSET", key, all[at], string.format("%.0f%s", ends_at - ms, rest))
    end
  end
  if string.find(key, "}:reader_holds:") then
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local head, granted_at, rest = string.match(all[at + 1], "^(%d+ %d+ %d+ %d+ )(%d+)(.*)$")
      if head then
        redis.call("HSET", key, all[at], string.format("%s%.0f%s", head, granted_at - ms, rest))
      end
    end
  end
  if string.find(key, "}:waiter_info:") then
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local head, turn_ends_at, rest = string.match(all[at + 1], "^(%x+ %l+ %d+ )(%d%d+)( .*)$")
      if all[at] == "" then
        redis.call("HSET", key, "", string.format("%.0f", all[at + 1] - ms))
      elseif head then
        redis.call("HSET", key, all[at], string.format("%s%.0f%s", head, turn_ends_at - ms, rest))
      end
    end
  end
  local left_ms = redis.call("PTTL", key)
  if left_ms > ms then
    redis.call("PEXPIRE", key, left_ms - ms)
  elseif left_ms >= 0 then
    local is_lease = kind == "string" and string.find(redis.call("GET", key), "^x%d+ ")
    redis.call(ARGV[2] == "linger" and not is_lease and "PERSIST" or "DEL", key)
  end
end
"""


def detail(
    *, reentrant: bool = False, limit: int = 0, permits: int = 0, max_hold_ms: int = 0, metadata: str = ""
) -> str:
    """The options of an acquire beyond mode and lease, encoded as nodes do."""
    permits = permits or (1 if limit else 0)
    return f"{int(reentrant)} {permits} {limit} {max_hold_ms} {metadata}"


def in_redis(ttl_ms: int) -> int:
    """How long Redis keeps a lease that is granted for `ttl_ms` (lua/lock/lib/lease.lua)."""
    return math.ceil(ttl_ms * (1 + CLOCK_DRIFT_MAX) / (1 - CLOCK_DRIFT_MAX))


def waiter_of(owner: str) -> str:
    return owner.encode().hex()


pack = msgspec.msgpack.Encoder().encode


class Reply(NamedTuple):
    code: str
    fields: list[Any]


class Ending(NamedTuple):
    """The result of releasing one hold."""

    code: str
    holds: int = -1
    long_token: bytes = b""


def endings_of(fields: list[Any]) -> list[Ending]:
    return [Ending(code.decode(), *rest) for code, *rest in zip(*[iter(fields)] * 3, strict=True)]


def of_one(reply: Reply, mode: str = "exclusive", asked_ms: int = 0) -> Reply:
    """The reply of a script that takes several locks, asked for one: token and ttl_ms, then mode, holds, permits, limit
    and hold_left_ms, unless it is a plain hold in the mode that was asked for."""
    code, fields = reply
    if code == "ok":
        padded: list[Any] = [*fields, *(asked_ms, b"")[len(fields) - 1 :]]
        token, ttl_ms, about = padded
        held_mode, *numbers = about.split() or (b"exclusive",)
        more = [held_mode, *map(int, numbers[:4])]
        if not any(more[1:]):
            more = [] if held_mode == mode.encode() else [held_mode]
        return Reply(code, [token, ttl_ms, *more])
    if code == "lock_held":
        _, held_mode, _, count, waiting, *holders = fields
        shown = [value for at in range(0, len(holders), 4) for value in holders[at : at + 3]]
        return Reply(code, [held_mode, count, *shown, waiting])
    if code in ("lock_waiters_full", "lock_holders_full"):
        return Reply(code, fields[1:])
    return Reply(code, fields[:-1] if code in ("lock_released", "lock_lost", "lock_hold_exceeded") else fields)


def tokens_of(reply: Reply, names: Iterable[str]) -> list[int]:
    """The tokens in a grant of these locks."""
    return [int(token) for token in reply.fields[: 3 * len(list(names)) : 3]]


class Held(NamedTuple):
    mode: str
    token: int
    expires_in_ms: int
    limit: int
    holds: int = 0
    permits: int = 0
    hold_left_ms: int = 0
    metadata: str = ""


class Message(NamedTuple):
    id: str
    data: bytes = b"{}"
    delay_ms: int = 0
    priority: int = 0
    ttl_ms: int = 0
    key: str = ""
    headers: bytes = b""

    @property
    def option(self) -> tuple[int, int, str, str] | None:
        found = (self.priority, self.ttl_ms, self.key, self.headers.decode())
        return found if any(found) else None


def as_sent(messages: Iterable[Message | str]) -> dict[str, Any]:
    """The arguments that nodes make of messages."""
    all_of = [Message(message) if isinstance(message, str) else message for message in messages]
    options = [message.option for message in all_of]
    packed = pack(options) if any(options) else b""
    if len(all_of) == 1:
        only = all_of[0]
        return {"id": only.id, "data": only.data, "delay_ms": only.delay_ms, "options": packed}
    texts = [part for message in all_of for part in (message.id.encode(), b"%d" % message.delay_ms, message.data)]
    return {"batch": pack_texts(texts), "options": packed}


class Delivered(NamedTuple):
    id: str
    receipt: str
    attempt: int
    data: bytes


class Claim(NamedTuple):
    """The reply of queue.claim."""

    until: int
    claimed: int
    more: int
    letters: list[tuple[bytes, ...]]
    """Id, delivered, record and reason of each."""


class Seen(NamedTuple):
    """The reply of lock.blockers."""

    cursor: bytes
    after: bytes
    now_ms: int
    limit: int
    holders: list[tuple[Any, ...]]
    """Owner, token, expires_in_ms, mode, permits."""
    waiters: list[tuple[Any, ...]]
    """Waiter, place, owner, mode, permits."""


class Event(NamedTuple):
    """An entry of the stream of lock events; `more` is what the event has beside the common fields."""

    id: str
    event: str
    lock: str = ""
    owner: str = ""
    token: int = 0
    mode: str = ""
    more: Mapping[str, str] = {}


def event_of(entry: list[Any]) -> Event:
    entry_id, flat = entry
    fields = {name.decode(): value.decode() for name, value in zip(flat[::2], flat[1::2], strict=True)}
    event, lock = fields.pop("event"), fields.pop("lock", "").partition(":lock:")[2]
    owner, token, mode = fields.pop("owner", ""), int(fields.pop("token", "0")), fields.pop("mode", "")
    return Event(entry_id.decode(), event, lock, owner, token, mode, fields)


def deliveries_of(fields: list[Any]) -> list[Delivered]:
    groups = zip(*[iter(fields)] * 4, strict=True)
    return [
        Delivered(message_id.decode(), receipt.decode(), attempt, bytes(message_of(record).data))
        for message_id, receipt, attempt, record in groups
    ]


_KEYS = Keys("test")
_CLAIMS_MAX = 100
"""Far more claims in a row than a waiter needs: it is notified for each of its locks, and has at most 16."""
_ADDED_BY_NODES = {"fence", "fingerprint", "channel", "wake_channel", "latest_ms"}


class _Cluster(ClusterValues):
    """Cluster values with short channel names."""

    def __init__(self, channel: bytes = CHANNEL.encode()) -> None:
        super().__init__(_KEYS, KEEP_MS)
        self.channel, self.wake_channel = channel, WAKE_CHANNEL.encode()


class _KeysByName(dict[str, bytes]):
    def __init__(self, *place: Any) -> None:
        super().__init__()
        self._place = place

    def __missing__(self, kind: str) -> bytes:
        form = key_form(kind)
        assert form, f"there is no key {kind}"
        return form.make(*self._place)


_CLUSTER = _Cluster()
Snapshot = dict[bytes, tuple[bytes, bool]]


class Runner:
    """One partition of one server, its scripts, and the calls a node would make."""

    def __init__(self, server: RedisServer) -> None:
        self.scripts = bundle.shipped().scripts
        self.partition = _KEYS.partitions[7]
        self.fence = f"{GENERATION}.set1"
        self.keep_ms = KEEP_MS
        self.latest_ms = 0
        """The time bound of the calls, 0 = none."""
        # Any: the declared types of redis-py do not know that this client returns bytes.
        self.redis: Any = server.kept_client()
        self._server = server
        self.claims_at_once = True
        """Whether notified waiters claim their locks before the next call."""
        self._waits: dict[bytes, tuple[str, list[str], dict[str, Any]]] = {}
        """The last lock.wait call of each waiter."""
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
        given = {
            "keep_ms": self.keep_ms,
            "highest_token": int(self.fence.partition(".")[0] or 0) << COUNTER_BITS,
            "caller": "ca11e4",
            **args,
        }
        of_request = (f"of-{request_id}" if request_id else "") if fingerprint is None else fingerprint
        request = RequestIdentity(request_id.encode(), of_request.encode(), self.keep_ms)
        fence = args.get("fence", self.fence)
        cluster = _Cluster(args["channel"]) if "channel" in args else _CLUSTER
        cluster.latest_ms = lambda _: self.latest_ms
        known = (self.partition, name.encode(), request, cluster, fence.encode())
        item_values = [item[arg.name] for item in items for arg in script.args if arg.repeats]
        own = {arg.name for arg in script.args if not arg.repeats} - _ADDED_BY_NODES
        own -= {"keep_ms"} if "outcome" in {key.name for key in script.keys} else set()
        mine = {word: value for word, value in given.items() if word in own}
        reply = self._send(script, commands.make(*known, keys, item_values, **mine))
        if self._waits and self.claims_at_once and script_name.startswith("lock."):
            self.claim_locks()
        return Reply(reply[0].decode(), reply[1:])

    def _send(self, script: LuaScript, command: tuple[Any, ...]) -> list[Any]:
        _, _, count, *rest = command
        return self.evalsha(script, rest[:count], rest[count:])

    def claim_locks(self) -> None:
        """Let every notified waiter claim its locks, as its node would."""
        waits, self._waits = self._waits, {}
        claims = dict.fromkeys(waits, 0)
        while True:
            notices = self.redis.hgetall(self.key("granted"))
            notified = {field.split(b" ")[0] for field, notice in notices.items() if notice.endswith(b" ")}
            if not notified & waits.keys():
                break
            for waiter in [waiter for waiter in waits if waiter in notified]:
                first, more, args = waits[waiter]
                reply = self.call("lock.wait", first, more_keys=more, **args)
                claims[waiter] += 1
                assert claims[waiter] < _CLAIMS_MAX, (
                    f"Waiter {args['owner']!r} of lock {first!r} was notified {_CLAIMS_MAX} times in a row, and "
                    f"lock.wait last replied {reply.code}. Check that the scripts remove its notice from `granted`."
                )
        self._waits = waits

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

    # -- lock

    def acquire(self, owner: str, mode: str = "exclusive", *, resource: str = "res", **args: Any) -> Reply:
        reply = self.acquire_all(owner, [resource], mode, **{"request_id": "", **args})
        return of_one(reply, mode, args.get("ttl_ms", 30_000))

    def granted(self, owner: str, mode: str = "exclusive", **args: Any) -> int:
        """Acquire a lock that must be available, and return its token."""
        reply = self.acquire(owner, mode, **args)
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    def release(self, owner: str, token: int | str = "", *, resource: str = "res", **args: Any) -> Reply:
        """Release a hold. The reply has the remaining hold count if the hold is reentrant."""
        _, endings = self.release_all(owner, [resource], token, **args)
        code, holds, _ = endings[0]
        return Reply(code, [holds] if holds >= 0 else [])

    def renew(self, owner: str, token: int, ttl_ms: int | str = "", *, resource: str = "res", **args: Any) -> Reply:
        """With ttl_ms and mode, and more of a hold that is not plain."""
        code, fields = of_one(self.renew_all(owner, [resource], token, ttl_ms=ttl_ms, **args), "")
        return Reply(code, fields[1:] if code == "ok" else fields)

    def restore(
        self,
        owner: str,
        token: int,
        mode: str = "exclusive",
        ttl_ms: int = 30_000,
        *,
        resource: str = "res",
        **args: Any,
    ) -> Reply:
        """Restore a hold whose lease has just begun, unless `left_ms` says otherwise."""
        given = {"ttl_ms": ttl_ms, "left_ms": in_redis(ttl_ms), **args}
        guard, last_release = given.pop("guard", 0), given.pop("last_release", b"")
        hold = KnownHold(b"", owner.encode(), token, mode, last_release=last_release, **given)
        item = dict(zip(("owner", "grant", "left_ms", "details"), batch_items([hold]), strict=True))
        return self.call("fence.restore_hold", resource, guard=guard, items=[item])

    def wait(self, owner: str, mode: str = "exclusive", *, resource: str = "res", **args: Any) -> Reply:
        """Acquire the lock or join its queue. The waiter id derives from the owner, so each owner has one position."""
        reply = self.wait_all(owner, [resource], mode, **{"request_id": "", **args})
        return reply if reply.code == "lock_held" else of_one(reply, mode)

    def waiting(self, owner: str, mode: str = "exclusive", **args: Any) -> int:
        """Join the queue of a lock that must be unavailable, and return the position."""
        reply = self.wait(owner, mode, **args)
        assert reply.code == "lock_held", reply
        return int(reply.fields[0])

    def withdraw(self, owner: str, token: int | str = "", *, resource: str = "res", **args: Any) -> int:
        """Withdraw a request, and return the queue position that it had."""
        (position,), _ = self.withdraw_all(owner, [resource], token, **{"request_id": "", **args})
        return position

    def upgrade(self, owner: str, token: int, *, resource: str = "res", **args: Any) -> Reply:
        """Upgrade a shared hold. It does not wait unless `wait_ms` is given."""
        given = {
            "ttl_ms": "",
            "waiter": waiter_of("upgrade" + owner),
            "session": SESSION,
            "session_ms": SESSION_MS,
            "wait_ms": 0,
            **args,
        }
        reply = self.call("lock.upgrade", resource, owner=owner, token=token, **given)
        return of_one(reply) if reply.code in ("ok", "lock_held") else reply

    def downgrade(self, owner: str, token: int, *, resource: str = "res", **args: Any) -> Reply:
        return of_one(self.call("lock.downgrade", resource, owner=owner, token=token, **args), "shared")

    def hand_over(self, resource: str = "res") -> Reply:
        return self.call("lock.hand_over", resource)

    def renew_session(self, session: str = SESSION, cursor: str = "0", session_ms: int = SESSION_MS) -> Reply:
        return self.call("lock.renew_session", "", session=session, session_ms=session_ms, cursor=cursor)

    def blockers(self, resource: str = "res", cursor: str = "0", after: str = "0") -> Seen:
        reply = self.call("lock.blockers", resource, cursor=cursor, after=after)
        assert reply.code == "ok", reply
        cursor_after, place_after, seen_at, limit, holders, *waiters = reply.fields
        return Seen(cursor_after, place_after, seen_at, limit, _fives(holders), _fives(waiters))

    def place(self, owner: str, resource: str = "res") -> int:
        """This owner's position in the queue."""
        return next(int(place) for _, place, who, *_ in self.blockers(resource).waiters if who == owner.encode())

    def end_deadlocked_wait(
        self, owner: str, blocker: str, token: int | str = "", *, resource: str = "res", **args: Any
    ) -> int:
        """End a wait as the leader would that has just seen it; without a token the blocker waits, too. How long it
        waited in ms, -1 if nothing was done."""
        given = {"waiter": waiter_of(owner), "why": "because", **args}
        place = given.pop("place", None) or self.place(owner, resource)
        who = blocker if token else waiter_of(blocker)
        reply = self.call("lock.end_deadlocked_wait", resource, place=place, blocker=who, token=token, **given)
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    def force_release(self, *holds: tuple[str, int], resource: str = "res", reason: str = "stuck") -> Reply:
        items = [{"owner": owner, "token": token} for owner, token in holds]
        return self.call("lock.force_release", resource, reason=reason, items=items)

    def record(self, record_ms: int = KEEP_MS) -> Reply:
        return self.call("lock.record_events", "", record_ms=record_ms)

    def events(self, after: str = "", most: int = 256) -> list[Event]:
        """What is recorded after an entry, which must still be there."""
        is_gap, *entries = self.call("lock.events", "", after=after, most=most).fields
        assert is_gap == 0
        return [event_of(entry) for entry in entries]

    def history(self, resource: str = "res", most: int = 10, before: str = "") -> tuple[str, list[Event]]:
        """The cursor of the next page, and the events, newest first."""
        cursor, _, *entries = self.call("lock.history", resource, before=before, most=most).fields
        return cursor.decode(), [event_of(entry) for entry in entries]

    def note_end(self, owner: str, token: int, after: str, *, mode: str = "exclusive", resource: str = "res") -> int:
        """Record the expiry of a hold. Returns the delay in ms until the next check."""
        reply = self.call("lock.note_end", resource, owner=owner, token=token, mode=mode, after=after)
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    # -- several locks: `names` in their order, "ab" for the locks a and b

    def acquire_all(self, owner: str, names: Iterable[str], mode: str = "exclusive", **args: Any) -> Reply:
        # Nodes send no mode for an exclusive lock, and only such a call takes the fast paths.
        sent = "" if mode == "exclusive" else mode
        return self._several("lock.acquire", names, owner=owner, mode=sent, **self._request(owner, args))

    def granted_all(self, owner: str, names: Iterable[str], mode: str = "exclusive", **args: Any) -> list[int]:
        """Acquire locks that must be available, and return their tokens."""
        reply = self.acquire_all(owner, names, mode, **args)
        assert reply.code == "ok", reply
        return tokens_of(reply, names)

    def wait_all(self, owner: str, names: Iterable[str], mode: str = "exclusive", **args: Any) -> Reply:
        given = {
            "waiter": waiter_of(owner),
            "session": SESSION,
            "session_ms": SESSION_MS,
            "wait_ms": 60_000,
            **self._request(owner, args),
        }
        first, *more = names
        given["mode"] = "" if mode == "exclusive" else mode
        reply = self._several("lock.wait", names, owner=owner, **given)
        self._waits.pop(given["waiter"].encode(), None)
        self._waits[given["waiter"].encode()] = first, more, {"owner": owner, **given}
        if reply.code == "lock_held":
            del reply.fields[2::3]  # only the position and left_ms of each place
        return reply

    def withdraw_all(
        self, owner: str, names: Iterable[str], *tokens: int | str, **args: Any
    ) -> tuple[list[int], list[Ending]]:
        """Withdraw a request. Returns its queue positions and the result for each hold."""
        given = {"waiter": waiter_of(owner), "session": SESSION, **self._request(owner, args)}
        reply = self._several("lock.withdraw", names, owner=owner, tokens=_text_of(tokens), **given)
        assert reply.code == "ok", reply
        rows = list(zip(*[iter(reply.fields)] * 4, strict=True))
        return [row[0] for row in rows], endings_of([value for row in rows for value in row[1:]])

    def release_all(
        self, owner: str, names: Iterable[str], *tokens: int | str, **args: Any
    ) -> tuple[bool, list[Ending]]:
        """Release holds. Returns whether the call was a retry, and the result for each hold."""
        reply = self._several("lock.release", names, owner=owner, tokens=_text_of(tokens), **args)
        if reply.code != "ok":
            return False, [Ending(reply.code)]
        return any(reply.fields[1:2]), endings_of(reply.fields[3:]) or [Ending("ok")]

    def renew_all(self, owner: str, names: Iterable[str], *tokens: int, ttl_ms: int | str = "", **args: Any) -> Reply:
        return self._several("lock.renew", names, owner=owner, ttl_ms=ttl_ms, tokens=_text_of(tokens), **args)

    def _several(self, script_name: str, names: Iterable[str], **args: Any) -> Reply:
        first, *more = names
        return self.call(script_name, first, more_keys=more, **args)

    @staticmethod
    def _request(owner: str, args: dict[str, Any]) -> dict[str, Any]:
        """Add the defaults of a multi-lock request, including a request id derived from the owner."""
        return {"request_id": f"id-{owner}", "caller": "ca11e4", "ttl_ms": 30_000, "detail": "", **args}

    def line(self, resource: str = "res") -> list[str]:
        """The owners that wait, in order, as lock.inspect reports them."""
        return [waiter.owner for waiter in self._inspect(resource).waiters]

    def holders(self, resource: str = "res") -> dict[str, int]:
        """Tokens by owner, as lock.inspect reports them."""
        return {holder.owner: holder.token for holder in self._inspect(resource).holders}

    def _inspect(self, resource: str) -> Any:
        code, fields = self.call("lock.inspect", resource)
        return read_reply("lock.inspect", [code.encode(), *fields])

    def held(self, owner: str, resource: str = "res") -> Held:
        """Everything that lock.inspect reports about one holder."""
        reply = self._inspect(resource)
        holder = next(holder for holder in reply.holders if holder.owner == owner)
        *numbers, metadata = holder.about.split(b" ", 3) if holder.about else (0, 0, 0, b"")
        holds, permits, hold_left_ms = map(int, numbers)
        return Held(
            reply.mode, holder.token, holder.expires_in_ms, reply.limit, holds, permits, hold_left_ms, metadata.decode()
        )

    def lease_left_ms(self, owner: str, resource: str = "res") -> int:
        """The remaining lease from the holder's point of view."""
        return int(self.held(owner, resource).expires_in_ms * 1_000 / in_redis(1_000))

    # -- queue

    def publish(self, *messages: Message | str, topic: str = "topic", **args: Any) -> Reply:
        return self.call("queue.publish", topic, **as_sent(messages), **args)

    def each(
        self, what: str, items: list[dict[str, Any]], ids: str = "", *, topic: str = "topic", **args: Any
    ) -> Reply:
        """Serve several requests in one call. `ids` has the request id of each as one letter, or a space for none."""
        script, named = (
            self.scripts[f"queue.{what}_each"],
            [(at, request_id) for at, request_id in enumerate(ids, 1) if request_id != " "],
        )
        keys = [self.key("outcome", request_id) for _, request_id in named]
        values = [item[arg.name] for item in items for arg in script.args if arg.repeats]
        args["fingerprints"] = " ".join(f"{at}:of-{request_id}" for at, request_id in named)
        known = (self.partition, topic.encode(), RequestIdentity(), _CLUSTER, self.fence.encode())
        reply = self._send(script, kept_commands_of(script, script).make(*known, keys, values, **args))
        return Reply(reply[0].decode(), reply[1:])

    def publish_each(self, *messages: Message | str, ids: str = "", **args: Any) -> Reply:
        return self.each("publish", [as_sent([message]) for message in messages], ids, **args)

    def consume_each(self, *consumers: str, ids: str = "", **args: Any) -> Reply:
        given = {"visibility_ms": 60_000, "overrides": 1, **args}
        return self.each("consume", [{"consumer": consumer} for consumer in consumers], ids, **given)

    def ack_each(self, *receipts: str, ids: str = "", **args: Any) -> Reply:
        return self.each("ack", [delivery_named(receipt) for receipt in receipts], ids, **args)

    def consume_raw(self, most: int = 1, visibility_ms: int = 60_000, *, topic: str = "topic", **args: Any) -> Reply:
        given = {"overrides": 1, "consumer": "c1", "consumer_id": "", "session_ms": 0, **args}
        return self.call("queue.consume", topic, max=most, visibility_ms=visibility_ms, **given)

    def park(self, number: int = 1, most: int = 1, *, session: str = SESSION, **args: Any) -> list[Delivered]:
        """Consume, or join the queue of waiting consumers."""
        given = {"consumer_id": f"{session}:{number}", "session_ms": SESSION_MS, **args}
        return self.consume(most, **given)

    def consume(self, most: int = 1, visibility_ms: int = 60_000, **args: Any) -> list[Delivered]:
        reply = self.consume_raw(most, visibility_ms, **args)
        assert reply.code == "ok", reply
        return deliveries_of(reply.fields)

    def consume_ids(self, most: int = 1, visibility_ms: int = 60_000, **args: Any) -> list[str]:
        return [delivered.id for delivered in self.consume(most, visibility_ms, **args)]

    def receipt(self, visibility_ms: int = 60_000) -> str:
        """Consume the next message and return its receipt."""
        (delivered,) = self.consume(visibility_ms=visibility_ms)
        return delivered.receipt

    def ack(self, *receipts: str, topic: str = "topic", **args: Any) -> list[str]:
        """The code of each; a receipt without dots is a bare message id."""
        reply = self.call("queue.ack", topic, items=[delivery_named(receipt) for receipt in receipts], **args)
        assert reply.code == "ok", reply
        return [code.decode() for code in reply.fields]

    def ack_consume(
        self,
        *receipts: str,
        topic: str = "topic",
        most: int = 1,
        visibility_ms: int = 60_000,
        if_acked: bool = False,
        **args: Any,
    ) -> Reply:
        given = {"overrides": 1, "consumer": "c1", "if_acked": 1 if if_acked else "", **args}
        items = [delivery_named(receipt) for receipt in receipts]
        return self.call("queue.ack_consume", topic, items=items, max=most, visibility_ms=visibility_ms, **given)

    def nack(self, receipt: str, delay_ms: int = 0, *, topic: str = "topic", **args: Any) -> str:
        return self.hand_back(receipt, delay_ms, topic=topic, **args).code

    def hand_back(self, receipt: str, delay_ms: int | str = 0, *, topic: str = "topic", **args: Any) -> Reply:
        given = {"backs_off": "", "reason": "", "uncounted": "", "error": "", **delivery_named(receipt), **args}
        return self.call("queue.nack", topic, delay_ms=delay_ms, **given)

    def undeliver(self, *receipts: str, topic: str = "topic", **args: Any) -> int:
        """Requeue deliveries, and return how many were requeued."""
        reply = self.call("queue.undeliver", topic, items=[delivery_named(receipt) for receipt in receipts], **args)
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    def extend(self, receipt: str, visibility_ms: int, *, topic: str = "topic", **args: Any) -> str:
        return self.call("queue.extend", topic, visibility_ms=visibility_ms, **delivery_named(receipt), **args).code

    def counts(self, topic: str = "topic") -> tuple[int, int, int]:
        """Ready, delayed, in flight."""
        ready, delayed, inflight, *_ = self.call("queue.inspect", topic).fields
        return ready, delayed, inflight

    def counted(self, topic: str = "topic") -> dict[str, int]:
        names = ("ready", "delayed", "inflight", "age", "dead", "waiting", "waiting_consumers", "expired", "dropped")
        return dict(zip(names, self.call("queue.inspect", topic).fields, strict=False))

    def configure(self, *, topic: str = "topic", request_id: str = "", **changes: Any) -> Reply:
        return self.call("queue.configure", topic, changes=pack(changes), request_id=request_id)

    def peek(self, state: str, *, topic: str = "topic", offset: int = 0, limit: int = 100) -> list[tuple[bytes, ...]]:
        """Groups of id, time, delivered, record and reason."""
        fields = self.call("queue.peek", topic, state=state, offset=offset, limit=limit).fields
        return [row[:5] for row in zip(*[iter(fields[1])] * 7, strict=True)]

    def peek_ids(self, state: str, **args: Any) -> list[str]:
        return [row[0].decode() for row in self.peek(state, **args)]

    def kick(self, state: str, *ids: str, most: int = 1_000, topic: str = "topic", **args: Any) -> Reply:
        given = {"leaves_sent": "", **args}
        return self.call(
            "queue.kick", topic, state=state, max=most, items=[{"id": message_id} for message_id in ids], **given
        )

    def claim(self, which: str, *ids: str, most: int = 100, topic: str = "topic", **args: Any) -> Claim:
        given = {"claim_ms": CLAIM_MS, "which": which, "max": most, **args}
        reply = self.call("queue.claim", topic, items=[{"id": message_id} for message_id in ids], **given)
        assert reply.code == "ok", reply
        until, claimed, more, *_ = reply.fields
        letters = reply.fields[4:]
        return Claim(int(until), claimed, more, [row[:4] for row in zip(*[iter(letters)] * 8, strict=True)])

    def end_claim(self, claim: Claim, *, has_moved: bool, topic: str = "topic", **args: Any) -> int:
        """How many claims ended."""
        given = {"claimed_until": claim.until, "has_moved": 1 if has_moved else "", **args}
        reply = self.call("queue.end_claim", topic, items=[{"id": letter[0]} for letter in claim.letters], **given)
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    def move_in(
        self,
        *messages: tuple[str, Message],
        to: Iterable[str] = (),
        subscription: str = "",
        claimed_until: int | str = "",
        topic: str = "topic",
    ) -> Reply:
        """Messages by the ids of their moves: to the subscriptions `to`, or to the topic itself. Each asks for its own
        id as its name."""
        known = self.keys_of(topic, "")
        keys = [known[kind] for kind in ("fence", "topic_settings", "shared", "due", "sessions")]
        queues = [f"{topic}\1{name}" for name in to] or [topic]
        keys += [self.keys_of(queue, "")[kind] for queue in queues for kind in QUEUE_KEYS]
        options = pack([(message.priority, 0, message.key, message.headers.decode()) for _, message in messages])
        argv: list[Any] = [self.fence, subscription, claimed_until, options, ""]
        for id_of_move, message in messages:
            argv += (id_of_move, message.id, message.data)
        code, *fields = self.evalsha(self.scripts["queue.move_in"], keys, argv)
        return Reply(code.decode(), fields)

    def purge(self, state: str, *ids: str, is_forced: str = "", topic: str = "topic", **args: Any) -> Reply:
        return self.call("queue.purge", topic, state=state, is_forced=is_forced, items=[{"id": i} for i in ids], **args)

    def due_topics(self, assignment: int = 1, node: str = "n1") -> Reply:
        return self.call("queue.due_topics", "", assignment=assignment, node=node)

    def process_due(self, topic: str = "topic", assignment: int = 1, node: str = "n1") -> Reply:
        return self.call("queue.process_due", topic, assignment=assignment, node=node)

    def topics(self) -> set[str]:
        """The names of all listed topics."""
        _, *keys = self.call("queue.topics", "", cursor=0).fields
        return {key.removeprefix(self.partition.ready).decode() for key in keys}

    def count(self, *topics: str) -> Reply:
        kinds = (
            "messages",
            "ready",
            "delayed",
            "inflight",
            "urgent",
            "ordering_queue",
            "removed",
            "waiting_consumers",
            "dead",
            "settings",
            "expiring",
            "flow",
        )
        keys = [self.keys_of(topic, "")[kind] for topic in topics for kind in kinds]
        reply = self.evalsha(self.scripts["queue.count"], [self.partition.fence, *keys], [self.fence, 1, 1])
        return Reply(reply[0].decode(), reply[1:])

    def retention(self, topic: str) -> Reply:
        keys = [self.partition.fence, self.keys_of(topic, "")["settings"]]
        reply = self.evalsha(self.scripts["queue.retention"], keys, [self.fence])
        return Reply(reply[0].decode(), reply[1:])

    def schedule(
        self,
        next_at: int | str,
        name: str = "s",
        *,
        topic: str = "topic",
        times: str = "T",
        spec: str = "S",
        **args: Any,
    ) -> Reply:
        given = {"limit": 100, **args}
        member = f"{topic}\0{name}"
        return self.call("queue.schedule", "", member=member, times=times, spec=spec, next_at=next_at, **given)

    def unschedule(self, name: str = "s", *, topic: str = "topic", **args: Any) -> Reply:
        return self.call("queue.unschedule", "", member=f"{topic}\0{name}", **args)

    def schedules(self, after: str = "", limit: int = 100, *, topic: str = "topic") -> list[tuple[bytes, ...]]:
        """Groups of name, next_at and what it is."""
        fields = self.call("queue.schedules", topic, topic=topic, after=after, limit=limit).fields
        return list(zip(*[iter(fields[1:])] * 3, strict=True))

    def due_schedules(self, assignment: int = 1, node: str = "n1", passed_over: int = 0) -> Reply:
        return self.call("queue.due_schedules", "", assignment=assignment, node=node, passed_over=passed_over)

    def publish_scheduled(
        self,
        tick: int,
        next_at: int | str,
        *ids: str,
        name: str = "s",
        kept: str = "T\nS",
        to: Iterable[str] = (),
        assignment: int = 1,
        node: str = "n1",
    ) -> Reply:
        """Publish a message of each id for a tick: to the subscriptions `to`, or to the topic itself."""
        plan = (f"topic\0{name}", kept, str(tick), str(next_at), [(0, 0, "", "")] * len(ids))
        known = self.keys_of("topic", "")
        once = "fence duty settings shared due sessions timetable schedules schedule_names"
        keys = [known[kind] for kind in once.split()]
        queues = [f"topic\1{subscription}" for subscription in to] or ["topic"]
        keys += [self.keys_of(queue, "")[kind] for queue in queues for kind in QUEUE_KEYS]
        argv: list[Any] = [self.fence, assignment, node, pack(plan)]
        for message_id in ids:
            argv += (message_id, Message(message_id).data)
        code, *fields = self.evalsha(self.scripts["queue.publish_scheduled"], keys, argv)
        return Reply(code.decode(), fields)

    def withdraw_taker(self, number: int = 1, *, topic: str = "topic", **args: Any) -> int:
        return int(self.call("queue.withdraw", topic, consumer_id=f"{SESSION}:{number}", **args).fields[0])

    # -- cache

    def put(self, key: str, value: bytes = b"1", ttl_ms: int = 0, if_version: int | str = "", **args: Any) -> Reply:
        return self.call("cache.put", key, value=value, ttl_ms=ttl_ms, if_version=if_version, **args)

    def get(self, key: str) -> tuple[int, bytes] | None:
        """Version and value. None also where it is known that there is no value."""
        _, stored, _ = self.read(key).fields
        if not stored or stored.startswith(b"0~"):
            return None
        entry = parsed(stored, 0.0, 0)
        return entry.version, entry.value

    def read(self, *keys: str, known: Iterable[int | str] = ()) -> Reply:
        items = [{"known": version} for version in (list(known) or [""] * len(keys))]
        return self.call("cache.get", keys[0], more_keys=keys[1:], items=items)

    def compare(self, **known: int) -> Reply:
        """Versions by key; none at all asks for the counter alone."""
        script = self.scripts["cache.find_stale"]
        keys = [self.partition.fence, self.partition.versions, *(self.key("entry", key) for key in known)]
        reply = self.evalsha(script, keys, [self.fence, *known.values()])
        return Reply(reply[0].decode(), reply[1:])

    def put_with_options(
        self,
        key: str,
        value: bytes = b"1",
        ttl_ms: int = 0,
        if_version: int | str = "",
        *,
        tags: Iterable[str] = (),
        stale_ms: int = 0,
        fill_token: str = "",
        keep_ttl: int = 0,
        guarded: int = 0,
        request_id: str = "",
        fingerprint: str | None = None,
    ) -> Reply:
        script, known = self.scripts["cache.put_with_options"], self.keys_of(key, request_id)
        keys = [known[declared.name] for declared in script.keys if not declared.repeats]
        of_request = (f"of-{request_id}" if request_id else "") if fingerprint is None else fingerprint
        given = {"fence": self.fence, "channel": CHANNEL, "value": value, "ttl_ms": ttl_ms, "if_version": if_version}
        given |= {"stale_ms": stale_ms, "fill_token": fill_token, "name": key, "keep_ttl": keep_ttl, "guarded": guarded}
        given |= {"fingerprint": of_request, "keep_ms": self.keep_ms}
        argv = [given.get(declared.name, 0) for declared in script.args]
        reply = self.evalsha(script, [*keys, *(self.key("tag", tag) for tag in tags)], argv)
        return Reply(reply[0].decode(), reply[1:])

    def put_many(self, **values: tuple[bytes, int, int | str]) -> Reply:
        """Value, ttl_ms and if_version by key."""
        return self._put_many(values, "")

    def _put_many(self, values: Mapping[str, tuple[bytes, int, int | str]], request_id: str) -> Reply:
        first, *more = values
        items = [dict(zip(("value", "ttl_ms", "if_version"), item, strict=True)) for item in values.values()]
        return self.call("cache.put_many", first, more_keys=more, items=items, request_id=request_id)

    def put_combined(self, *puts: tuple[str, bytes, int], request_id: str = "") -> Reply:
        """Key, value and ttl_ms of each put."""
        first, *more = (key for key, _, _ in puts)
        items = [{"value": value, "ttl_ms": ttl_ms} for _, value, ttl_ms in puts]
        return self.call("cache.put_combined", first, more_keys=more, items=items, request_id=request_id)

    def get_or_lease(
        self, key: str, fill_ms: int = 5_000, stale_ms: int = 0, *, early: int = 0, nonce: str = "a1"
    ) -> Reply:
        return self.call("cache.get_or_lease", key, fill_ms=fill_ms, stale_ms=stale_ms, nonce=nonce, early=early)

    def granted_fill(self, key: str, **args: Any) -> str:
        """Take a fill lease that must be available, and return its token."""
        _, state, _, _, token = self.get_or_lease(key, **args).fields
        assert state == b"granted"
        return str(token.decode())

    def keys_with_tag(self, tag: str, most: int = 1_000) -> list[bytes]:
        """How many keys have the tag, and names of some."""
        return [b"%d" % found if isinstance(found, int) else found for found in self._tagged(tag, most)]

    def _tagged(self, tag: str, most: int) -> list[Any]:
        return self.call("cache.begin_tag_removal", tag, max=most).fields

    def remove_tagged(self, tag: str, *names: str, keeps_values: int = 0) -> Reply:
        keys = [self.partition.fence, self.key("tag", tag), self.partition.versions]
        keys += [self.key("entry", name) for name in names]
        reply = self.evalsha(self.scripts["cache.remove_tagged"], keys, [self.fence, CHANNEL, keeps_values, *names])
        return Reply(reply[0].decode(), reply[1:])

    def begin_key_index(self, build: str = "b1") -> Reply:
        return self.call("cache.begin_key_index", "", build=build)

    def index_keys(self, *names: str, build: str = "b1", is_last: int = 0) -> Reply:
        keys = [self.partition.fence, self.partition.names, *(self.key("entry", name) for name in names)]
        reply = self.evalsha(self.scripts["cache.index_keys"], keys, [self.fence, build, is_last])
        return Reply(reply[0].decode(), reply[1:])

    def keep_names(self, *there: str) -> None:
        """Build a complete key index that includes the given existing keys."""
        assert self.begin_key_index() == ("ok", [0])
        assert self.index_keys(*there, is_last=1) == ("ok", [1])

    def keys_with_prefix(self, prefix: str = "", after: str = "", most: int = 1_000) -> list[bytes]:
        is_whole, _, *names = self.call("cache.keys_with_prefix", "", prefix=prefix, after=after, max=most).fields
        assert is_whole, "the key index is complete"
        return names

    def counter(self) -> int:
        return int(self.call("cache.keys_with_prefix", "", prefix="", after="", max=1).fields[1])

    def remove_up_to_version(self, *names: str, up_to: int | None = None) -> Reply:
        up_to = self.counter() if up_to is None else up_to
        first, *more = names
        return self.call("cache.remove_up_to_version", first, more_keys=more, up_to=up_to)

    def invalidate(self, *keys: str, **args: Any) -> Reply:
        return self.call("cache.invalidate", keys[0], more_keys=keys[1:], **args)

    # -- what is stored

    def pass_time(self, ms: int, *, linger: bool = False) -> None:
        """As if ms had gone by. With `linger`, Redis has not removed the keys that ended yet."""
        self.redis.eval(_TRAVEL, 0, ms, "linger" if linger else "")

    def advance_clock(self, ms: int) -> None:
        """Unlike `pass_time`, this also ages the times that are part of a receipt or of a place in a queue."""
        self._server.advance_us(ms * 1000)

    def pass_lease(self, ttl_ms: int, *, linger: bool = False) -> None:
        """As if a lease of this length had just ended."""
        self.pass_time(in_redis(ttl_ms) + 1, linger=linger)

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


def _text_of(tokens: Iterable[int | str]) -> str:
    """One for each lock, as scripts take them."""
    return " ".join(str(token or 0) for token in tokens) if any(tokens) else ""


def _fives(values: list[Any]) -> list[tuple[Any, ...]]:
    return [tuple(values[at : at + 5]) for at in range(0, len(values), 5)]


def delivery_named(receipt: str) -> dict[str, Any]:
    """A receipt taken apart as receipt_format.py does; a bare id stands for its current delivery."""
    if "." not in receipt:
        return {"id": receipt, "delivery": "", "generation": ""}
    generation, attempt, delivered_ms, message_id = receipt.split(".", 3)
    return {"id": message_id, "delivery": f"{attempt}.{delivered_ms}", "generation": generation}


def now_ms(run: Runner) -> int:
    """Redis TIME."""
    seconds, micros = run.redis.time()
    return int(seconds) * 1000 + int(micros) // 1000


@contextmanager
def out_of_memory(run: Runner) -> Iterator[None]:
    run.redis.config_set("maxmemory", "1")
    try:
        yield
    finally:
        run.redis.config_set("maxmemory", "0")


@contextmanager
def published_on(run: Runner, channel: str) -> Iterator[list[bytes]]:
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
