"""The calls of the scripts in lua/lock, and their replies."""

import math
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from simpul_server.decisions.generations.hold_batches import batch_items
from simpul_server.decisions.recovery.leases import KnownHold
from simpul_server.limits import CLOCK_DRIFT_MAX
from tests.harness.in_process.script_replies import read_reply
from tests.harness.support import RedisServer
from tests.lua.runner.base import KEEP_MS, SESSION, SESSION_MS, BaseRunner, Reply

_CLAIMS_MAX = 100
"""Far more claims in a row than a waiter needs: it is notified for each of its locks, and has at most 16."""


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


class LockCalls(BaseRunner):
    """Calls lock scripts, and claims the locks of notified waiters as their nodes would."""

    def __init__(self, server: RedisServer) -> None:
        self.claims_at_once = True
        """Whether notified waiters claim their locks before the next call."""
        self._waits: dict[bytes, tuple[str, list[str], dict[str, Any]]] = {}
        """The last lock.wait call of each waiter."""
        super().__init__(server)

    def call(self, script_name: str, name: str, /, **args: Any) -> Reply:
        reply = super().call(script_name, name, **args)
        if self._waits and self.claims_at_once and script_name.startswith("lock."):
            self.claim_locks()
        return reply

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

    def pass_lease(self, ttl_ms: int, *, linger: bool = False) -> None:
        """As if a lease of this length had just ended."""
        self.pass_time(in_redis(ttl_ms) + 1, linger=linger)

    # -- one lock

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


def _text_of(tokens: Iterable[int | str]) -> str:
    """One for each lock, as scripts take them."""
    return " ".join(str(token or 0) for token in tokens) if any(tokens) else ""


def _fives(values: list[Any]) -> list[tuple[Any, ...]]:
    return [tuple(values[at : at + 5]) for at in range(0, len(values), 5)]
