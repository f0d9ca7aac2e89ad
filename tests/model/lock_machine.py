"""Random operations on two locks against their guarantees, across data losses.

The model knows holds as (owner, mode, token, end) and nothing of how Redis stores them. It says who may hold together,
what ends a hold, that tokens only rise, and what a retry must return.

It keeps two lists. `holds` is what Redis must show. `leases` is what clients were granted and rely on. A data loss,
total or back to an older copy, changes only the first. The guarantees are about the second: no two active leases
conflict, and no expired lease is renewed, whatever Redis has lost or brought back.
"""

from copy import deepcopy
from dataclasses import dataclass, replace
from enum import Enum
from typing import Any

from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, precondition, rule

from tests.lua.runner import COUNTER_BITS, in_redis
from tests.model.world import LEASE_MOMENT_MS, MOMENT_MS, Copy, World, is_left, mark

OWNERS = st.sampled_from(["a", "a", "b", "c"])
RESOURCES = st.sampled_from(["r1", "r1", "r1", "r2"])
MODES = st.sampled_from(["exclusive", "shared", "shared"])
MOMENTS = st.integers(1, 4)
TTLS = st.one_of(st.none(), MOMENTS)
REQUESTS = st.sampled_from(["", "", "q1", "q2", "q3"])


@dataclass
class Hold:
    resource: str
    owner: str
    mode: str
    token: int
    ends: int
    ttl: int
    granted_mode: str = ""
    """Before it was downgraded, which only the node that did it knows."""


@dataclass
class Asked:
    """A request id, what it was used for first, and the hold it was granted."""

    contents: tuple[Any, ...]
    hold: Hold | None


class Loss(Enum):
    NOTHING = 0
    EVERYTHING = 1
    SINCE_THE_COPY = 2


@dataclass
class Kept:
    """What an older copy of the data has, and what the model knew of it then."""

    copy: Copy
    holds: list[Hold]
    asked: dict[str, Asked]
    quarantine_ends: int


class LockMachine(World):
    moment_ms = LEASE_MOMENT_MS

    @initialize()
    def begin(self) -> None:
        self.open()
        self.last_token = 0
        self.holds: list[Hold] = []
        self.asked: dict[str, Asked] = {}
        self.tokens: dict[tuple[str, str], int] = {}
        self.leases: dict[int, Hold] = {}
        self.released: dict[int, Hold] = {}
        self.quarantine_ends = 0
        self.kept: Kept | None = None

    # -- the model

    def running(self, resource: str) -> list[Hold]:
        return [hold for hold in self.holds if hold.resource == resource and hold.ends > self.now]

    def is_running(self, hold: Hold | None) -> bool:
        return hold is not None and self.by_token(hold.resource, hold.owner, hold.token) is not None

    def by_token(self, resource: str, owner: str, token: int) -> Hold | None:
        hold = self.find(resource, owner)
        return hold if hold and hold.token == token else None

    def running_leases(self) -> list[Hold]:
        return [lease for lease in self.leases.values() if lease.ends > self.now]

    def last_end(self) -> int:
        """When the last lease ends."""
        return max((lease.ends for lease in self.leases.values()), default=self.now)

    def in_quarantine(self) -> bool:
        return self.quarantine_ends > self.now

    def is_unproven(self, token: int) -> bool:
        """What Redis shows of it may be a copy from before its end."""
        return self.in_quarantine() and token < self.run.generation << COUNTER_BITS

    def may_hold(self, resource: str, owner: str, mode: str) -> bool:
        others = self.running(resource)
        if mode == "exclusive":
            return not others
        return all(hold.mode == "shared" and hold.owner != owner for hold in others)

    def find(self, resource: str, owner: str) -> Hold | None:
        return next((hold for hold in self.running(resource) if hold.owner == owner), None)

    def is_reuse(self, request_id: str, contents: tuple[Any, ...]) -> bool:
        return request_id in self.asked and self.asked[request_id].contents != contents

    def remember(self, request_id: str, contents: tuple[Any, ...], hold: Hold | None) -> None:
        if request_id:
            self.asked[request_id] = Asked(contents, hold)

    # -- what may happen

    @rule(resource=RESOURCES, owner=OWNERS, mode=MODES, ttl=MOMENTS, request_id=REQUESTS)
    def acquire(self, resource: str, owner: str, mode: str, ttl: int, request_id: str) -> None:
        contents = ("acquire", resource, owner, mode, ttl)
        reply = self.run.acquire(
            owner,
            mode,
            resource=resource,
            ttl_ms=ttl * MOMENT_MS,
            request_id=request_id,
            fingerprint=mark(request_id, contents),
        )
        if self.is_reuse(request_id, contents):
            assert reply.code == "request_id_reused"
        elif request_id in self.asked:
            first = self.asked[request_id].hold
            assert first
            if self.is_unproven(first.token):
                assert reply.code == "lock_quarantine"
                return
            hold = self.by_token(resource, owner, first.token)
            is_granted = hold is not None and hold.mode == mode
            assert reply.code == ("ok" if is_granted else "lock_released")
            assert int(reply.fields[0]) == first.token
            assert not (is_granted and hold) or is_left(reply.fields[1], hold.ends - self.now)
        elif self.may_hold(resource, owner, mode) and self.in_quarantine():
            assert reply.code == "lock_quarantine"
            left_ms = (self.quarantine_ends - self.now) * MOMENT_MS
            assert left_ms - MOMENT_MS < reply.fields[0] <= left_ms
        elif self.may_hold(resource, owner, mode):
            assert reply.code == "ok"
            hold = Hold(resource, owner, mode, int(reply.fields[0]), self.now + ttl, ttl)
            assert hold.token > self.last_token
            self.last_token = self.tokens[resource, owner] = hold.token
            self.holds.append(hold)
            self.leases[hold.token] = replace(hold)
            self.remember(request_id, contents, hold)
        else:
            assert reply.code == "lock_held"
            assert {name.decode() for name in reply.fields[2:-1:3]} == {hold.owner for hold in self.running(resource)}

    @rule(ttls=st.lists(MOMENTS, min_size=2, max_size=3))
    def readers_gather(self, ttls: list[int]) -> None:
        """Acquire several shared holds, which single random steps seldom do."""
        for owner, ttl in zip("abc", ttls, strict=False):
            self.acquire("r1", owner, "shared", ttl, "")

    @rule(resource=RESOURCES, owner=OWNERS, age=st.sampled_from([None, 0, 1]), request_id=REQUESTS)
    def release(self, resource: str, owner: str, age: int | None, request_id: str) -> None:
        """`age`: by no token, by the latest this owner was granted, or by another."""
        token = "" if age is None else self.tokens.get((resource, owner), 2) - age
        self.release_by(resource, owner, token, request_id)

    def release_by(self, resource: str, owner: str, token: int | str, request_id: str) -> None:
        hold = self.find(resource, owner)
        contents = ("release", resource, owner, token)
        reply = self.run.release(
            owner, token, resource=resource, request_id=request_id, fingerprint=mark(request_id, contents)
        )
        if self.is_reuse(request_id, contents):
            assert reply.code == "request_id_reused"
        elif request_id in self.asked:
            assert reply.code == "ok"
        elif hold is None:
            assert reply.code == "lock_not_held"
        elif token not in ("", hold.token):
            assert reply.code == "token_stale"
        else:
            assert reply.code == "ok"
            self.holds.remove(hold)
            for lease in self.running_leases():
                # A release without a token ends whichever hold the owner had.
                if (lease.resource, lease.owner) == (resource, owner) and token in ("", lease.token):
                    self.released[lease.token] = self.leases.pop(lease.token)
            self.remember(request_id, contents, None)

    @rule(resource=RESOURCES, owner=OWNERS, age=st.sampled_from([0, 0, 1]), ttl=TTLS, request_id=REQUESTS)
    def renew(self, resource: str, owner: str, age: int, ttl: int | None, request_id: str) -> None:
        self.renew_by(resource, owner, self.tokens.get((resource, owner), 2) - age, ttl, request_id)

    def renew_by(self, resource: str, owner: str, token: int, ttl: int | None, request_id: str) -> None:
        hold = self.by_token(resource, owner, token)
        contents = ("renew", resource, owner, token, ttl)
        once: dict[str, Any] = {"request_id": request_id, "fingerprint": mark(request_id, contents)}
        reply = self.run.renew(owner, token, "" if ttl is None else ttl * MOMENT_MS, resource=resource, **once)
        if self.is_reuse(request_id, contents):
            assert reply.code == "request_id_reused"
        elif self.is_unproven(token):
            assert reply.code == "lock_quarantine"
        elif hold is None:
            assert reply.code == "lock_lost"
        else:
            if request_id not in self.asked:
                self.extend(hold, ttl or hold.ttl)
                self.remember(request_id, contents, hold)
            assert (reply.code, reply.fields[1:]) == ("ok", [hold.mode.encode()])
            assert is_left(reply.fields[0], hold.ends - self.now)

    def extend(self, hold: Hold, ttl: int) -> None:
        """The client relies on the renewal, unless it has released the lock."""
        hold.ttl, hold.ends = max(hold.ttl, ttl), max(hold.ends, self.now + ttl)
        assert hold.token in self.leases or hold.token in self.released
        lease = self.leases.get(hold.token)
        if lease:
            assert lease.ends > self.now, "an expired lease was renewed"
            lease.ttl, lease.ends = hold.ttl, hold.ends

    def restore(self, lease: Hold) -> None:
        """As some node remembers it: in a mode that it may not have any more."""
        kept = self.by_token(lease.resource, lease.owner, lease.token)
        others = [other for other in self.running(lease.resource) if other is not kept]
        known = lease.granted_mode if (lease.token + self.now) % 2 and lease.granted_mode else lease.mode
        left_ms = in_redis((lease.ends - self.now) * MOMENT_MS)
        self.run.restore(
            lease.owner, lease.token, known, lease.ttl * MOMENT_MS, resource=lease.resource, left_ms=left_ms
        )
        later = [other for other in others if other.token > lease.token]
        mode = "shared" if later or (kept and kept.mode == "shared") else known
        if any(other.mode == "exclusive" or other.owner == lease.owner for other in later):
            assert lease.token not in self.leases, "an active lease was not restored"
            return
        assert self.run.held(lease.owner, lease.resource).mode == mode
        running = {one.token: one for one in self.running_leases()}
        assert lease.token not in running or running[lease.token].mode == "shared" or mode == "exclusive"
        for other in others if mode == "shared" else ():
            # Only a downgrade let this later reader in.
            assert other.mode == "shared" or other.token not in running or running[other.token].mode == "shared"
            other.mode = "shared"
        gone = [other for other in others if mode == "exclusive" or other.owner == lease.owner]
        assert running.keys().isdisjoint(other.token for other in gone), "an active lease was displaced"
        self.holds = [hold for hold in self.holds if hold is not kept and hold not in gone]
        there = kept or lease
        self.holds.append(replace(lease, mode=mode, ends=max(lease.ends, there.ends), ttl=max(lease.ttl, there.ttl)))

    @rule(resource=RESOURCES, owner=OWNERS)
    def downgrade(self, resource: str, owner: str) -> None:
        hold = self.find(resource, owner)
        if hold is None or hold.mode != "exclusive":
            return
        reply = self.run.downgrade(owner, hold.token, resource=resource)
        if self.is_unproven(hold.token):
            assert reply.code == "lock_quarantine"
            return
        assert reply.code == "ok"
        hold.mode, hold.granted_mode = "shared", "exclusive"
        lease = self.leases.get(hold.token)
        if lease:
            lease.mode, lease.granted_mode = "shared", "exclusive"

    @precondition(lambda self: self.asked)
    @rule(pick=st.integers(0, 9))
    def repeat(self, pick: int) -> None:
        """A client that never received the response retries the request."""
        request_id = sorted(self.asked)[pick % len(self.asked)]
        kind, *contents = self.asked[request_id].contents
        again: Any = {"acquire": self.acquire, "release": self.release_by, "renew": self.renew_by}[kind]
        again(*contents, request_id)

    @rule(moments=st.integers(1, 2), linger=st.booleans())
    def pass_time(self, moments: int, linger: bool) -> None:
        self.pass_moments(moments, linger=linger)

    @rule()
    def a_replica_falls_behind(self) -> None:
        holds, asked = deepcopy((self.holds, self.asked))
        self.kept = Kept(self.copy(), holds, asked, self.quarantine_ends)

    @precondition(lambda self: self.running_leases())
    @rule(pick=st.integers(0, 9), owner=OWNERS, mode=MODES, loss=st.sampled_from(Loss), is_newest_first=st.booleans())
    def a_replica_misses_a_change_of_holders(
        self, *, pick: int, owner: str, mode: str, loss: Loss, is_newest_first: bool
    ) -> None:
        """A sequence that single random steps seldom produce."""
        self.a_replica_falls_behind()
        leases = self.running_leases()
        lease = leases[pick % len(leases)]
        self.release_by(lease.resource, lease.owner, lease.token, "")
        self.acquire(lease.resource, owner, mode, 2, "")
        self.redis_forgets(loss, 0)
        if loss is not Loss.NOTHING:
            self.all_come_back(is_newest_first, is_late=True)

    @precondition(lambda self: self.running_leases())
    @rule(
        pick=st.integers(0, 9),
        owner=OWNERS,
        moments=st.tuples(st.integers(0, 1), st.integers(0, 2)),
        loss=st.sampled_from([*Loss, Loss.SINCE_THE_COPY]),
    )
    def a_replica_misses_a_downgrade(self, pick: int, owner: str, moments: tuple[int, int], loss: Loss) -> None:
        """And a reader that came in by it, or after it; and the quarantine may be over."""
        self.a_replica_falls_behind()
        leases = self.running_leases()
        lease = leases[pick % len(leases)]
        self.downgrade(lease.resource, lease.owner)
        self.pass_moments(moments[0], linger=False)
        self.acquire(lease.resource, owner, "shared", 1, "")
        self.redis_forgets(loss, 0)
        if loss is not Loss.NOTHING:
            self.all_come_back(is_newest_first=bool(pick % 2), is_late=False)
        self.pass_moments(moments[1], linger=False)
        self.renew_by(lease.resource, lease.owner, lease.token, None, "")

    @rule(loss=st.sampled_from([Loss.NOTHING, Loss.NOTHING, *Loss]), longer=st.sampled_from([0, 0, 1]))
    def redis_forgets(self, loss: Loss, longer: int) -> None:
        """The leader knows how long leases run that nodes granted, or overestimates it by `longer`."""
        longest = max(self.last_end(), self.now) + longer
        if loss is Loss.SINCE_THE_COPY and self.kept:
            self.bring_back(self.kept.copy)
            self.holds, self.asked = deepcopy((self.kept.holds, self.kept.asked))
            self.quarantine_ends = max(self.kept.quarantine_ends, longest)
        elif loss is Loss.EVERYTHING:
            self.run.redis.flushall()
            self.holds, self.asked, self.kept = [], {}, None
            self.quarantine_ends = longest
        else:
            return
        quarantine_ms = (longest - self.now) * MOMENT_MS
        assert self.run.install(self.run.generation + 1, quarantine_ms=quarantine_ms).code == "ok"

    @precondition(lambda self: self.in_quarantine())
    @rule(is_newest_first=st.booleans(), is_late=st.booleans())
    def all_come_back(self, is_newest_first: bool, is_late: bool) -> None:
        """The leader restores the holds and ends the quarantine. `is_late`: also those whose release no node knows."""
        leases = [*self.running_leases(), *(self.released.values() if is_late else ())]
        for lease in sorted(leases, key=lambda lease: lease.token, reverse=is_newest_first):
            if lease.ends > self.now:
                self.restore(lease)
        self.quarantine_ends = min(self.quarantine_ends, self.now)
        assert self.run.shorten_quarantine(0).code == "ok"

    @precondition(lambda self: self.in_quarantine())
    @rule()
    def the_leader_learns_how_long_leases_run(self) -> None:
        longest = max(self.last_end(), self.now)
        self.quarantine_ends = min(self.quarantine_ends, longest)
        assert self.run.shorten_quarantine((longest - self.now) * MOMENT_MS).code == "ok"

    @precondition(lambda self: self.quarantine_ends)
    @rule()
    def the_partition_owner_ends_the_quarantine(self) -> None:
        code, (left_ms,) = self.run.end_quarantine()
        assert code == "ok"
        assert (left_ms > 0) == self.in_quarantine()

    @invariant()
    def everybody_sees_the_running_holds(self) -> None:
        for resource in ("r1", "r2"):
            assert self.run.holders(resource) == {hold.owner: hold.token for hold in self.running(resource)}

    @invariant()
    def no_two_clients_have_leases_that_exclude_each_other(self) -> None:
        for resource in ("r1", "r2"):
            leases = [lease for lease in self.running_leases() if lease.resource == resource]
            if any(lease.mode == "exclusive" for lease in leases):
                assert len(leases) == 1
            assert len({lease.owner for lease in leases}) == len(leases)

    @invariant()
    def a_lease_that_runs_is_known_to_redis_or_waited_for(self) -> None:
        for lease in self.running_leases():
            assert self.in_quarantine() or self.is_running(lease)
