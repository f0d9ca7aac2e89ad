"""Random operations on three locks, with requests that wait for one of them or for several.

The model is a list for each lock. A request has an entry in each of its lists, or in none; it is granted when it asks,
may hold all its locks, and no earlier waiter blocks it; never in part. Notifications are part of the model, so that
a missing one is detected. At the end of each run, the waiters proceed until all queues are empty, which shows that no
two requests can wait for each other.
"""

from dataclasses import dataclass, field

from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, rule

from tests.lua.runner import Reply, tokens_of, waiter_of
from tests.model.world import LEASE_MOMENT_MS, MOMENT_MS, World, is_left

RESOURCES = ("a", "b", "c")
WANTS = {
    "w1": "a",
    "w2": "a",
    "w3": "b",
    "r1": "a",
    "r2": "a",
    "r3": "b",
    "m1": "ab",
    "m2": "bc",
    "m3": "abc",
    "m4": "ac",
    "q1": "ab",
    "q2": "abc",
}
"""What each owner asks for; those named r and q share."""
OWNERS = st.sampled_from(sorted(WANTS))
ONE = st.sampled_from(RESOURCES)
SESSIONS = st.sampled_from(["a1", "a1", "b2"])
MOMENTS = st.integers(1, 4)
SESSION_MOMENTS = 3
TURNS_MAX = 200


def is_shared(owner: str) -> bool:
    return owner[0] in "rq"


@dataclass
class Waiter:
    owner: str
    session: str


@dataclass
class Request:
    """The state of a request. It has the same waiter id in all queues."""

    number: int = 1
    """The number of this owner's request, which increases after each one that ended."""
    tokens: list[int] = field(default_factory=list)
    turns: dict[str, int | None] = field(default_factory=dict)
    """By lock: when the waiter was notified. None: it has responded, and waits for other locks."""


class SeveralMachine(World):
    moment_ms = LEASE_MOMENT_MS

    @initialize()
    def begin(self) -> None:
        self.open()
        self.run.claims_at_once = False
        self.holds: dict[str, dict[str, tuple[int, int]]] = {resource: {} for resource in RESOURCES}
        """Token and end by owner."""
        self.lines: dict[str, list[Waiter]] = {resource: [] for resource in RESOURCES}
        self.requests = {owner: Request() for owner in WANTS}
        self.ended: set[str] = set()
        """The owners whose wait was ended, until they acknowledge it."""
        self.sessions: dict[str, int] = {}
        self.last_token = 0

    # -- the model

    def is_alive(self, waiter: Waiter) -> bool:
        return self.sessions.get(waiter.session, 0) > self.now

    def may_hold(self, resource: str, owner: str, *before: str) -> bool:
        """`before`: the earlier waiters that are admitted too."""
        others = [*self.holds[resource], *before]
        return not others or (is_shared(owner) and owner not in others and all(map(is_shared, others)))

    def note_token(self, token: int) -> None:
        assert token > self.last_token
        self.last_token = token

    def has_turn(self, resource: str, owner: str) -> bool:
        return self.requests[owner].turns.get(resource, -1) in (None, self.now)

    def hand_on(self, resource: str, asking: str = "") -> bool:
        """Notify the waiters at the head of the queue. Returns whether `asking` is one of them."""
        line, next_ = self.lines[resource], 0
        while next_ < len(line) and all(map(is_shared, (*self.holds[resource], *(one.owner for one in line[:next_])))):
            head, turns = line[next_], self.requests[line[next_].owner].turns
            if not self.is_alive(head) or (resource in turns and not self.has_turn(resource, head.owner)):
                line.pop(next_)
                turns.pop(resource, None)
            elif not self.may_hold(resource, head.owner, *(one.owner for one in line[:next_])):
                return False
            elif head.owner == asking:
                return True
            else:
                turns.setdefault(resource, self.now)
                next_ += 1
        return False

    def place(self, resource: str, owner: str) -> Waiter | None:
        return next((one for one in self.lines[resource] if one.owner == owner), None)

    def held_by(self, owner: str) -> bool:
        """Whether this request holds all that it was granted."""
        found = [self.holds[resource].get(owner, (0, 0))[0] for resource in WANTS[owner]]
        return bool(self.requests[owner].tokens) and found == self.requests[owner].tokens

    def grant(self, owner: str, reply: Reply, ttl: int) -> None:
        tokens = tokens_of(reply, WANTS[owner])
        assert (reply.code, len(tokens)) == ("ok", len(WANTS[owner]))
        for resource, token in zip(WANTS[owner], tokens, strict=True):
            self.note_token(token)
            self.holds[resource][owner] = (token, self.now + ttl)
        self.requests[owner].tokens = tokens

    def is_settled_before(self, owner: str, reply: Reply) -> bool:
        """Check a retry: it gets its tokens, or lock_released, after which its owner makes a new request."""
        request = self.requests[owner]
        if not request.tokens:
            return False
        if self.held_by(owner):
            assert (reply.code, tokens_of(reply, WANTS[owner])) == ("ok", request.tokens)
            for number, resource in enumerate(WANTS[owner]):
                assert is_left(reply.fields[3 * number + 1], self.holds[resource][owner][1] - self.now)
        else:
            assert reply.code == "lock_released"
            self.requests[owner] = Request(request.number + 1)
        return True

    def named(self, owner: str) -> dict[str, str]:
        return {"request_id": f"{owner}-{self.requests[owner].number}", "fingerprint": owner}

    # -- requests

    @rule(owner=OWNERS, ttl=MOMENTS)
    def acquire(self, owner: str, ttl: int) -> None:
        mode = "shared" if is_shared(owner) else "exclusive"
        if not self.requests[owner].tokens and any(self.place(resource, owner) for resource in WANTS[owner]):
            return  # a node tries first and waits then
        reply = self.run.acquire_all(owner, WANTS[owner], mode, ttl_ms=ttl * MOMENT_MS, **self.named(owner))
        if self.is_settled_before(owner, reply):
            return
        kept_out = [not self.may_hold(resource, owner) for resource in WANTS[owner]]
        behind = [bool(self.lines[resource]) for resource in WANTS[owner]]
        if any(kept_out) or any(behind):
            number = (kept_out if any(kept_out) else behind).index(True) + 1
            assert (reply.code, reply.fields[0]) == ("lock_held", number), "nobody overtakes the queue"
        else:
            self.grant(owner, reply, ttl)

    @rule(owner=OWNERS, session=SESSIONS, ttl=MOMENTS)
    def wait(self, owner: str, session: str, ttl: int) -> None:
        mode, wants, request = "shared" if is_shared(owner) else "exclusive", WANTS[owner], self.requests[owner]
        reply = self.run.wait_all(
            owner,
            wants,
            mode,
            ttl_ms=ttl * MOMENT_MS,
            session=session,
            session_ms=SESSION_MOMENTS * MOMENT_MS,
            wait_ms=1_000 * MOMENT_MS,
            **self.named(owner),
        )
        if self.is_settled_before(owner, reply):
            return
        self.ended.discard(owner)
        places = [self.place(resource, owner) for resource in wants]
        was_notified = all(places) and all(request.turns.get(resource) == self.now for resource in wants)
        if not (was_notified and all(self.may_hold(resource, owner) for resource in wants)):
            self.sessions[session] = self.now + SESSION_MOMENTS
            request.turns = {}
            for resource, place in zip(wants, places, strict=True):
                if place and all(places):
                    place.session = session
                else:
                    self.lines[resource] = [one for one in self.lines[resource] if one.owner != owner]
                    self.lines[resource].append(Waiter(owner, session))
            turns = {resource for resource in wants if self.hand_on(resource, owner)}
            if turns != set(wants):
                request.turns = dict.fromkeys(turns)
                assert reply.code == "lock_held", "all or none"
                owners = [[one.owner for one in self.lines[resource]] for resource in wants]
                assert reply.fields[::2] == [line.index(owner) + 1 for line in owners]
                assert [left_ms == 0 for left_ms in reply.fields[1::2]] == [resource in turns for resource in wants]
                return
        request.turns = {}
        for resource in wants:
            self.lines[resource] = [one for one in self.lines[resource] if one.owner != owner]
        self.grant(owner, reply, ttl)

    @rule(ttl=MOMENTS)
    def many_wait(self, ttl: int) -> None:
        """Queue readers and writers, which single random steps seldom do."""
        self.acquire("w3", ttl)
        for owner, session in (("r3", "a1"), ("q1", "b2"), ("m2", "a1"), ("r1", "b2"), ("w1", "a1"), ("r2", "a1")):
            self.wait(owner, session, ttl)

    @rule(owner=OWNERS, session=SESSIONS)
    def withdraw(self, owner: str, session: str) -> None:
        request, wants = self.requests[owner], WANTS[owner]
        reported, endings = self.run.withdraw_all(owner, wants, session=session, **self.named(owner))
        positions = []
        for resource in wants:
            place = self.place(resource, owner)
            positions.append(self.lines[resource].index(place) + 1 if place and place.session == session else 0)
            if place and place.session == session:
                self.lines[resource].remove(place)
                request.turns.pop(resource, None)
                self.hand_on(resource)
        assert reported == positions
        self.ended.discard(owner)
        held = [
            bool(request.tokens) and self.holds[resource].get(owner, (0, 0))[0] == request.tokens[number]
            for number, resource in enumerate(wants)
        ]
        assert [ending.code == "ok" for ending in endings] == held
        for resource, is_held in zip(wants, held, strict=True):
            if is_held:
                del self.holds[resource][owner]
                self.hand_on(resource)
        if request.tokens:
            self.requests[owner] = Request(request.number + 1)

    @rule(owner=OWNERS)
    def release(self, owner: str) -> None:
        _, endings = self.run.release_all(owner, WANTS[owner])
        held = [owner in self.holds[resource] for resource in WANTS[owner]]
        assert [ending.code for ending in endings] == ["ok" if one else "lock_not_held" for one in held]
        for resource in WANTS[owner]:
            if self.holds[resource].pop(owner, None):
                self.hand_on(resource)

    @rule(owner=OWNERS, ttl=MOMENTS)
    def renew(self, owner: str, ttl: int) -> None:
        wants, tokens = WANTS[owner], self.requests[owner].tokens or [1] * len(WANTS[owner])
        reply = self.run.renew_all(owner, wants, *tokens, ttl_ms=ttl * MOMENT_MS)
        held = [
            self.holds[resource].get(owner, (0, 0))[0] == token for resource, token in zip(wants, tokens, strict=True)
        ]
        if not all(held):
            assert reply == ("lock_lost", [b"ok" if one else b"lock_lost" for one in held])
            return
        assert (reply.code, tokens_of(reply, wants)) == ("ok", tokens)
        for resource, token in zip(wants, tokens, strict=True):
            self.holds[resource][owner] = (token, max(self.holds[resource][owner][1], self.now + ttl))

    @rule(resource=ONE)
    def holders_release(self, resource: str) -> None:
        for owner in list(self.holds[resource]):
            if self.holds[resource].pop(owner, None):
                assert self.run.release(owner, resource=resource).code == "ok"
                self.hand_on(resource)

    @rule(resource=ONE, owner=OWNERS, blocker=OWNERS, is_stale=st.booleans())
    def end_deadlocked_wait(self, resource: str, owner: str, blocker: str, is_stale: bool) -> None:
        """By a blocker that holds the lock, or stands ahead of it in the line, or does neither. The others of its
        places stay until its node withdraws them."""
        place = self.place(resource, owner)
        if not place:
            return
        line, hold = self.lines[resource], self.holds[resource].get(blocker)
        at = self.run.redis.zscore(self.run.key("waiters", resource), waiter_of(owner))
        token = hold[0] if hold else ""
        waited_ms = self.run.end_deadlocked_wait(owner, blocker, token, resource=resource, place=int(at) - is_stale)
        ahead = [one.owner for one in line[: line.index(place)] if self.is_alive(one)]
        is_true = bool(hold or blocker in ahead) and self.is_alive(place) and not is_stale
        assert (waited_ms >= 0) == is_true
        if is_true:
            line.remove(place)
            self.requests[owner].turns.pop(resource, None)
            self.ended.add(owner)
            self.hand_on(resource)

    # -- time and nodes

    @rule(resource=ONE)
    def hand_over(self, resource: str) -> None:
        reply = self.run.hand_over(resource)
        self.hand_on(resource)
        assert (reply.code, reply.fields[1]) == ("ok", len(self.lines[resource]))
        if self.lines[resource]:
            assert reply.fields[0] > 0, "the next check is scheduled"

    @rule(session=SESSIONS)
    def renew_session(self, session: str) -> None:
        _, (_, cursor, *named) = self.run.renew_session(session, session_ms=SESSION_MOMENTS * MOMENT_MS)
        assert cursor == b"0"
        self.sessions[session] = self.now + SESSION_MOMENTS
        own = {(waiter, why) for waiter, why in zip(named[::2], named[1::2], strict=True) if waiter}
        notified = {
            waiter_of(one.owner).encode()
            for resource, line in self.lines.items()
            for one in line
            if one.session == session and self.requests[one.owner].turns.get(resource) == self.now
        }
        assert {waiter for waiter, why in own if not why} >= notified, "a lost notification is repeated"
        assert {waiter for waiter, why in own if why} <= {waiter_of(owner).encode() for owner in self.ended}

    def session_of(self, owner: str) -> str | None:
        places = [self.place(resource, owner) for resource in WANTS[owner]]
        return next((place.session for place in places if place), None)

    @rule(moments=st.integers(1, 2), linger=st.booleans())
    def pass_time(self, moments: int, linger: bool) -> None:
        self.pass_moments(moments, linger=linger)
        for resource, holds in self.holds.items():
            self.holds[resource] = {owner: hold for owner, hold in holds.items() if hold[1] > self.now}

    # -- what must hold

    @invariant()
    def redis_shows_the_lines_and_the_holders(self) -> None:
        for resource in RESOURCES:
            assert self.run.line(resource) == [waiter.owner for waiter in self.lines[resource]]
            assert self.run.holders(resource) == {owner: hold[0] for owner, hold in self.holds[resource].items()}

    def teardown(self) -> None:
        if hasattr(self, "lines"):
            self.drain_queues()
        super().teardown()

    def drain_queues(self) -> None:
        """Notified waiters claim, and holders release. A waiter that is first in one queue retries by itself after a
        while, because it may have lost its position in another. Nobody else does anything."""
        for session in {waiter.session for line in self.lines.values() for waiter in line}:
            self.renew_session(session)
        for _ in range(TURNS_MAX):
            if not any(self.lines.values()):
                break
            for resource in RESOURCES:
                self.hand_over(resource)
            for owner, request in self.requests.items():
                there = self.session_of(owner)
                if there and request.turns:
                    self.wait(owner, there, 1)
            for resource in RESOURCES:
                self.holders_release(resource)
        assert not any(self.lines.values()), "somebody waits for ever"
        for resource in RESOURCES:
            self.holders_release(resource)
        assert not self.run.kinds() & {"waiters", "waiter_info"}
