"""Random operations on one lock in all modes: exclusive, shared, two semaphore limits, reentrant, up- and downgrade.

The model is a list of holds and a list of those who wait. It knows nothing of records, scores and permits that are not
cleared away yet. Every owner has at most one wait of each kind in the queue.
"""

from dataclasses import dataclass

from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, rule

from tests.lua.runner import detail, waiter_of
from tests.model.world import LEASE_MOMENT_MS, MOMENT_MS, World, is_left

OWNERS = st.sampled_from("abcd")
MOMENTS = st.integers(1, 4)
FOR_EVER_MS = 100_000 * MOMENT_MS


@dataclass(frozen=True)
class Kind:
    mode: str
    permits: int = 0
    limit: int = 0

    def detail(self, *, reentrant: bool = False) -> str:
        if not reentrant and not self.limit:
            return ""
        return detail(reentrant=reentrant, limit=self.limit, permits=self.permits)


EXCLUSIVE, SHARED = Kind("exclusive"), Kind("shared")
KINDS = st.sampled_from(
    [EXCLUSIVE, SHARED, SHARED, *(Kind("semaphore", permits, 3) for permits in (1, 1, 2, 3)), Kind("semaphore", 1, 2)]
)


@dataclass
class Hold:
    owner: str
    kind: Kind
    token: int
    ends: int
    holds: int = 0


@dataclass
class Waiter:
    owner: str
    kind: Kind
    ttl: int = 1
    is_upgrade: bool = False
    reentrant: bool = False

    @property
    def id(self) -> str:
        return waiter_of("upgrade" + self.owner if self.is_upgrade else self.owner)


class ModesMachine(World):
    moment_ms = LEASE_MOMENT_MS

    @initialize()
    def begin(self) -> None:
        self.open()
        self.holds: list[Hold] = []
        self.line: list[Waiter] = []
        self.last_token = 0

    # -- the model

    def find(self, owner: str) -> Hold | None:
        return next((hold for hold in self.holds if hold.owner == owner), None)

    def place(self, owner: str, *, is_upgrade: bool = False) -> Waiter | None:
        return next((one for one in self.line if (one.owner, one.is_upgrade) == (owner, is_upgrade)), None)

    def is_compatible(self, owner: str, kind: Kind) -> bool:
        """Whether the modes are compatible, ignoring permits."""
        if not self.holds:
            return True
        held = self.holds[0].kind
        return held.mode == kind.mode != "exclusive" and held.limit == kind.limit and not self.find(owner)

    def has_permits(self, kind: Kind) -> bool:
        return kind.mode != "semaphore" or sum(hold.kind.permits for hold in self.holds) + kind.permits <= kind.limit

    def limit_held(self) -> int:
        return self.holds[0].kind.limit if self.holds else 0

    def limit_waited_for(self) -> int:
        return next((one.kind.limit for one in self.line if one.kind.limit), 0)

    def new_token(self, token: int) -> int:
        assert token > self.last_token
        self.last_token = token
        return token

    def hand_on(self) -> None:
        """Grant the lock to the waiters at the head of the queue, which claim it in any order."""
        before = self.last_token
        while self.line:
            head = self.line[0]
            if head.is_upgrade or not (self.is_compatible(head.owner, head.kind) and self.has_permits(head.kind)):
                return
            self.line.pop(0)
            shown = self.run.holders()
            assert head.owner in shown, "the first waiter must have the lock"
            token = shown[head.owner]
            assert token > before
            self.last_token = max(self.last_token, token)
            self.holds.append(Hold(head.owner, head.kind, token, self.now + head.ttl, int(head.reentrant)))

    # -- what may happen

    @rule(owner=OWNERS, kind=KINDS, ttl=MOMENTS, reentrant=st.booleans())
    def acquire(self, owner: str, kind: Kind, ttl: int, reentrant: bool) -> None:
        reply = self.run.acquire(owner, kind.mode, ttl_ms=ttl * MOMENT_MS, detail=kind.detail(reentrant=reentrant))
        own = self.find(owner)
        enters = reentrant and own and own.kind.mode == kind.mode and own.kind.permits >= kind.permits
        if kind.limit and self.limit_held() not in (0, kind.limit):
            assert reply == ("limit_mismatch", [self.limit_held()])
        elif own and enters:
            own.holds, own.ends = max(own.holds, 1) + 1, max(own.ends, self.now + ttl)
            assert reply.code == "ok"
            assert (reply.fields[0], reply.fields[3]) == (own.token, own.holds)
        elif self.is_compatible(owner, kind) and self.has_permits(kind) and not self.line:
            assert reply.code == "ok"
            token = self.new_token(int(reply.fields[0]))
            self.holds.append(Hold(owner, kind, token, self.now + ttl, int(reentrant)))
        else:
            assert reply.code == "lock_held"

    @rule(owner=OWNERS, kind=KINDS, ttl=MOMENTS, reentrant=st.booleans())
    def wait(self, owner: str, kind: Kind, ttl: int, reentrant: bool) -> None:
        if self.place(owner):
            return
        reply = self.run.wait(
            owner,
            kind.mode,
            ttl_ms=ttl * MOMENT_MS,
            session_ms=FOR_EVER_MS,
            wait_ms=FOR_EVER_MS,
            detail=kind.detail(reentrant=reentrant),
        )
        in_force = self.limit_held() or self.limit_waited_for()
        if kind.limit and in_force not in (0, kind.limit):
            assert reply == ("limit_mismatch", [in_force])
            return
        self.line.append(Waiter(owner, kind, ttl, reentrant=reentrant))
        assert reply.code == "ok" or reply == ("lock_held", [len(self.line), reply.fields[1]])
        self.hand_on()
        assert reply.code == "lock_held" or not self.place(owner)

    @rule(kinds=st.lists(KINDS, min_size=2, max_size=3))
    def many_wait(self, kinds: list[Kind]) -> None:
        """Queue several waiters behind a writer, which single random steps seldom do."""
        self.acquire("d", EXCLUSIVE, 2, False)
        for owner, kind in zip("abc", kinds, strict=False):
            self.wait(owner, kind, 1, False)

    @rule(owner=OWNERS, whole=st.booleans())
    def release(self, owner: str, whole: bool) -> None:
        hold = self.find(owner)
        reply = self.run.release(owner, all=1 if whole else "")
        if not hold:
            assert reply.code == "lock_not_held"
        elif hold.holds > 1 and not whole:
            hold.holds -= 1
            assert reply == ("ok", [hold.holds])
        else:
            assert reply == ("ok", [0] if hold.holds else [])
            self.holds.remove(hold)
            self.hand_on()

    @rule(owner=OWNERS, is_upgrade=st.booleans())
    def withdraw(self, owner: str, is_upgrade: bool) -> None:
        place = self.place(owner, is_upgrade=is_upgrade)
        if not place:
            return
        assert self.run.withdraw(owner, waiter=place.id) == self.line.index(place) + 1
        self.line.remove(place)
        self.hand_on()

    @rule(owner=OWNERS, ttl=st.one_of(st.none(), MOMENTS))
    def renew(self, owner: str, ttl: int | None) -> None:
        hold = self.find(owner)
        if hold and ttl:
            reply = self.run.renew(owner, hold.token, ttl * MOMENT_MS)
            hold.ends = max(hold.ends, self.now + ttl)
            assert (reply.code, reply.fields[1]) == ("ok", hold.kind.mode.encode())
            assert is_left(reply.fields[0], hold.ends - self.now)

    @rule(owner=OWNERS, ttl=MOMENTS, waits=st.booleans())
    def upgrade(self, owner: str, ttl: int, waits: bool) -> None:
        hold, place = self.find(owner), self.place(owner, is_upgrade=True)
        reply = self.run.upgrade(
            owner,
            hold.token if hold else 1,
            ttl_ms=ttl * MOMENT_MS,
            session_ms=FOR_EVER_MS,
            wait_ms=FOR_EVER_MS if waits else 0,
        )
        first = self.line[0] if self.line else None
        if not hold:
            assert reply.code == "lock_not_held"
        elif hold.kind.mode != "shared":
            assert reply == ("lock_mode_mismatch", [hold.kind.mode.encode()])
        elif len(self.holds) == 1:
            hold.kind, hold.ends = EXCLUSIVE, max(hold.ends, self.now + ttl)
            assert reply.code == "ok"
            assert is_left(reply.fields[1], hold.ends - self.now)
            hold.token = self.new_token(reply.fields[0])
            if place:
                self.line.remove(place)
        elif first and first.is_upgrade and first is not place:
            assert reply == ("lock_deadlock", [first.owner.encode()])
        else:
            assert reply.code == "lock_held"
            if waits and not place:
                self.line.insert(0, Waiter(owner, SHARED, is_upgrade=True))

    @rule(ttls=st.lists(MOMENTS, min_size=2, max_size=2), owner=OWNERS)
    def readers_gather(self, ttls: list[int], owner: str) -> None:
        for one, ttl in zip("ab", ttls, strict=True):
            self.acquire(one, SHARED, ttl, False)
        self.upgrade(owner, 2, True)

    @rule(owner=OWNERS)
    def downgrade(self, owner: str) -> None:
        hold = self.find(owner)
        reply = self.run.downgrade(owner, hold.token if hold else 1)
        if not hold:
            assert reply.code == "lock_not_held"
        elif hold.kind.mode != "exclusive":
            assert reply == ("lock_mode_mismatch", [hold.kind.mode.encode()])
        else:
            assert reply.code == "ok"
            assert not hold.holds or reply.fields[3] == hold.holds
            hold.kind = SHARED
            self.hand_on()

    @rule()
    def hand_over(self) -> None:
        assert self.run.hand_over().code == "ok"
        self.hand_on()

    @rule(moments=st.integers(1, 2), linger=st.booleans())
    def pass_time(self, moments: int, linger: bool) -> None:
        self.pass_moments(moments, linger=linger)
        self.holds = [hold for hold in self.holds if hold.ends > self.now]
        # An upgrade's handover times out in less than a moment. Reset it, so that the upgrade is notified again.
        places = self.run.key("waiter_info", "res")
        for waiter, info in self.run.redis.hgetall(places).items():
            if b" upgrade " in info:
                self.run.redis.hset(places, waiter, b" ".join([*info.split(b" ")[:3], b"0", *info.split(b" ")[4:]]))

    @invariant()
    def redis_shows_the_line_and_the_holders(self) -> None:
        assert self.run.line() == [waiter.owner for waiter in self.line]
        assert self.run.holders() == {hold.owner: hold.token for hold in self.holds}
        for hold in self.holds:
            held = self.run.held(hold.owner)
            shown = held.mode, held.limit, held.permits, held.holds
            assert shown == (hold.kind.mode, hold.kind.limit, hold.kind.permits, hold.holds)
