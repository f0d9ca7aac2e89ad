"""The lock clients of a run. They use locks as the documentation teaches.

They retry with the same request id after a lost reply, wait longer than their lease, and renew for longer or shorter.
They also upgrade, downgrade, take several locks at once, overstay their lease and disconnect. An operator
force-releases locks, including those whose holders keep renewing.
"""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from simpul_server.limits import LEASE_MS_MIN
from tests.chaos.checkers.lease import lease_end_ms, token_of
from tests.chaos.checkers.register import GUARDED, PLAIN
from tests.chaos.history import LEFT, Event, Outcome
from tests.chaos.run_context import EXCLUSIVE, RunContext, random_node

MIXED = "rw"
"""The lock that both readers and writers take."""
FORCED = "forced"
"""The lock whose holders renew forever and that an operator force-releases."""
JOBS = ("job0", "job1")
"""The locks that a worker holds for a long job while others wait to take over."""
REENTRANT = "entered"
ENTRIES_MAX = 6
"""The most releases with which an owner tries to end a re-entrant hold. After that the hold ends with its lease."""
SEMAPHORE, LIMIT = "seats", 3
TTL_MS = (300, 1000)
SENDS_MAX = 3
"""The most times that a request is sent with one request id while its outcome is unknown."""
REFUSALS_IGNORED = 40
"""The number of refused renewals after which a watchdog gives up."""
GRANT_FIELDS = {name: name for name in ("token", "ttl_ms", "waited_ms")}
ENTRY_FIELDS = {**GRANT_FIELDS, "holds": "holds"}
CHANGE_FIELDS = {"token": "new_token", "ttl_ms": "ttl_ms", "waited_ms": "waited_ms"}

LockClient = Callable[[RunContext, str], Coroutine[Any, Any, None]]


class LockSession:
    """One lock client. Its name is the owner of its holds."""

    def __init__(self, context: RunContext, name: str) -> None:
        self.context = context
        self.name = name
        self.client, self.rng = context.client(name)
        self.pinned_node: int | None = None
        """The node that gets all requests, or None for a random node each time."""
        self.answers_lost = context.answers_lost
        self._requests = 0

    async def send(
        self, path: str, target: str, body: dict[str, Any], keep: Mapping[str, str] = GRANT_FIELDS, **note: Any
    ) -> Event:
        """Send a request with a request id, retry while its outcome is unknown, and record every attempt.

        Sometimes the first reply is discarded. The client may wait for most of a lease before it retries.
        """
        events = await self.exchange(path, target, body, keep, **note)
        return [self.client.recorder.add(event) for event in events][-1]

    async def exchange(
        self, path: str, target: str, body: dict[str, Any], keep: Mapping[str, str], **note: Any
    ) -> list[Event]:
        """Like `send`, but return one event for each attempt and leave the recording to the caller."""
        sent: list[Event] = []
        self._requests += 1
        body = {"owner": self.name, "request_id": f"{self.name}-{self._requests}", **body}
        for left in reversed(range(SENDS_MAX)):
            note["loses_answer"] = left == SENDS_MAX - 1 and self.rng.random() < self.answers_lost
            node = random_node(self.rng) if self.pinned_node is None else self.pinned_node
            sent.append(await self.client.exchange(node, path, target, body, keep, **note))
            if sent[-1].outcome != "unknown" or sent[-1].code == LEFT:
                break
            note["asked_ms"] = sent[0].invoked_ms
            await self.context.rest(self.rng.choice((0, 0.8)) * self.rng.random() * _lease_s(body))
        return sent

    def ttl_ms(self) -> int:
        return self.rng.randint(*TTL_MS)

    async def sleep(self, least_s: float, most_s: float) -> None:
        await asyncio.sleep(self.rng.uniform(least_s, most_s))


def _lease_s(body: dict[str, Any]) -> float:
    """Return the request's lease in seconds, capped at one second because runs are short."""
    return min(int(body.get("ttl_ms", 0)) / 1000, 1.0)


class Holder:
    """A client with a grant. It relies on the hold exactly as far as docs/reference/answers.md allows."""

    def __init__(self, session: LockSession, grant: Event) -> None:
        self._session, self._rng, self._grant = session, session.rng, grant
        self._register = session.context.registers.get(grant.target)
        self._token = int(grant.values["token"])
        self._ends_ms = lease_end_ms(grant)
        self._is_shared = grant.values["mode"] == "shared"

    @property
    def _holds(self) -> bool:
        return self._session.context.recorder.now_ms() < self._ends_ms

    @property
    def _who(self) -> tuple[str, int, str]:
        """The client, token and owner arguments of a register."""
        return self._session.name, self._token, self._session.name

    async def hold(self) -> None:
        rng = self._rng
        register = self._register
        guarded = register.read(GUARDED, *self._who) if register else None
        plain = register.read(PLAIN, *self._who) if register and self._holds else None
        # Short holds produce many grants. Long holds ensure that some lock is held at any moment.
        await asyncio.sleep(rng.choice((0.05, 0.7, 0.7)) * rng.random() * min(self._left_s(), 1))
        if rng.random() < 0.35 and not await self._renew():
            plain = None
        if self._grant.target == MIXED and rng.random() < 0.3:
            await self._change_mode()
        if rng.random() < 0.12:
            await self._overstay()
        # Nothing else runs between this check of the lease and the write.
        if register and plain is not None and self._holds:
            register.write(PLAIN, *self._who, plain)
        if register and guarded is not None:
            register.write(GUARDED, *self._who, guarded)
        if rng.random() < 0.85:
            await self.release()

    def _left_s(self) -> float:
        return max(self._ends_ms - self._session.context.recorder.now_ms(), 0) / 1000

    async def _renew(self, ttl_ms: int = 0) -> bool:
        """Renew for a longer or shorter lease. Return whether the hold certainly continues."""
        return await self._ask("renew", {"ttl_ms": ttl_ms or self._session.ttl_ms()})

    async def renew(self, **options: int) -> None:
        """Renew for `ttl_ms`, or by default for the longest lease that the hold has had."""
        await self._ask("renew", options)

    async def _change_mode(self) -> None:
        """Upgrade a shared hold, or downgrade an exclusive one."""
        if self._is_shared:
            body = {"ttl_ms": self._session.ttl_ms(), "timeout": self._rng.choice((0, 0.3))}
            self._is_shared = not await self._ask("upgrade", body)
        else:
            self._is_shared = await self._ask("downgrade", {})

    async def _ask(self, operation: str, body: dict[str, Any]) -> bool:
        body = {"resource": self._grant.target, "token": self._token, **body}
        event = await self._session.send(f"/lock/{operation}", self._grant.target, body, CHANGE_FIELDS)
        if event.outcome == "ok":
            self._ends_ms = max(self._ends_ms, lease_end_ms(event))
            self._token = token_of(event)
        elif event.code == "lock_lost" or event.outcome == "unknown":
            self._ends_ms = min(self._ends_ms, event.invoked_ms)
        return event.outcome == "ok"

    async def _overstay(self) -> None:
        """Sleep past the end of the lease, as a paused process would."""
        await asyncio.sleep(min(self._left_s(), 1) + self._rng.uniform(0, 0.3))

    async def release(self) -> None:
        body = {"resource": self._grant.target, "token": self._token}
        event = await self._session.send("/lock/release", self._grant.target, body)
        self._ends_ms = min(self._ends_ms, event.invoked_ms)

    async def work(self, lease_ms: int) -> None:
        """Hold the lock for a long job. Renew early for a much shorter lease, or late for almost the same lease."""
        while self._session.context.running and self._holds:
            is_early = self._rng.random() < 0.5
            await self._session.context.rest(self._left_s() * (0.2 if is_early else 0.8))
            what = self._rng.random()
            if what < 0.05:
                await self.release()
            elif what < 0.25:
                await self._session.context.rest(self._left_s())
            else:
                await self._renew(lease_ms // 5 if is_early else lease_ms - 10)

    async def keep(self, lease_ms: int) -> None:
        """Hold the lock until the lease expires, without releasing it. Sometimes renew it first."""
        shorter_ms = max(lease_ms // 5, LEASE_MS_MIN)
        while self._holds and self._session.context.running and self._rng.random() < 0.3:
            await self._session.context.rest(self._left_s() * self._rng.choice((0.2, 0.8)))
            await self._ask("renew", self._rng.choice(({}, {"ttl_ms": shorter_ms}, {"ttl_ms": lease_ms})))
        await self._session.context.rest(self._left_s())

    async def renew_for_ever(self) -> None:
        """Keep renewing like a watchdog that ignores its replies, even for a while after the hold has ended."""
        refusals = 0
        while self._session.context.running and refusals < REFUSALS_IGNORED:
            await self._session.sleep(0.05, 0.15)
            refusals += not await self._ask("renew", {})


async def _contender(context: RunContext, name: str) -> None:
    session = LockSession(context, name)
    while context.running:
        resource = session.rng.choice((*EXCLUSIVE, MIXED))
        shared = resource == MIXED and session.rng.random() < 0.7
        timeout_s = session.rng.choice((0, 0, 0.2, 0.5, 2))
        body = {
            "resource": resource,
            "mode": "shared" if shared else "exclusive",
            "ttl_ms": session.ttl_ms(),
            "timeout": timeout_s,
        }
        leaves = partial(asyncio.sleep, session.rng.uniform(0, timeout_s)) if session.rng.random() < 0.05 else None
        grant = await session.send("/lock/acquire", resource, body, leaves=leaves)
        if grant.outcome == "ok":
            await Holder(session, grant).hold()
        else:
            await context.pause(session.rng, 0.01, 0.05)
    session.client.close()


async def _neighbour(context: RunContext, name: str) -> None:
    """Wait for one lock at the node where others wait for it, and hold it briefly. So hand-offs stay on that node."""
    session = LockSession(context, name)
    while context.running:
        session.pinned_node = context.seed % 3 if session.rng.random() < 0.8 else None
        body = {"resource": EXCLUSIVE[0], "mode": "exclusive", "ttl_ms": TTL_MS[0], "timeout": 1}
        leaves = partial(asyncio.sleep, session.rng.uniform(0, 0.05)) if session.rng.random() < 0.05 else None
        grant = await session.send("/lock/acquire", EXCLUSIVE[0], body, leaves=leaves)
        await context.pause(session.rng, 0.002, 0.01)
        if grant.outcome == "ok":
            await Holder(session, grant).release()
    session.client.close()


async def _multi_lock_client(context: RunContext, name: str) -> None:
    """Acquire two locks in one request."""
    session = LockSession(context, name)
    while context.running:
        chosen = session.rng.sample(EXCLUSIVE, 2)
        body = {"resources": chosen, "mode": "exclusive", "ttl_ms": session.ttl_ms(), "timeout": 1}
        kept = {"tokens": "tokens", "ttl_ms": "ttl_ms", "waited_ms": "waited_ms"}
        events = await session.exchange("/lock/acquire", "", body, kept)
        tokens = events[-1].values.pop("tokens", {})
        _record_multi_lock(context, events, chosen, tokens)
        if events[-1].outcome != "ok":
            await context.pause(session.rng, 0.01, 0.1)
            continue
        await session.sleep(0, 0.3)
        for operation in ("renew", "release") if session.rng.random() < 0.5 else ("release",):
            body = {"resources": chosen, "tokens": tokens}
            body |= {"ttl_ms": session.ttl_ms()} if operation == "renew" else {}
            _record_multi_lock(context, await session.exchange(f"/lock/{operation}", "", body, kept), chosen, tokens)
    session.client.close()


def _record_multi_lock(context: RunContext, events: list[Event], resources: list[str], tokens: dict[str, int]) -> None:
    """Record a multi-lock request as one event for each lock.

    A refused renewal or release concerns only one of the locks, so its outcome is recorded as unknown.
    """
    for event in events:
        is_open = event.outcome == "refused" and event.operation != "acquire"
        for resource in resources:
            own = {"token": tokens[resource]} if tokens else {}
            outcome: Outcome = "unknown" if is_open else event.outcome
            context.recorder.add(replace(event, target=resource, outcome=outcome, values=event.values | own))


async def _worker(context: RunContext, name: str, *, resource: str) -> None:
    """Wait for a job's lock and hold it for a long time. All workers use the same node."""
    session = LockSession(context, name)
    session.pinned_node = context.seed % 3
    while context.running:
        body = {"resource": resource, "mode": "exclusive", "ttl_ms": context.job_ms, "timeout": 1}
        grant = await session.send("/lock/acquire", resource, body)
        if grant.outcome == "ok":
            await Holder(session, grant).work(context.job_ms)
        else:
            await session.sleep(0.05, 0.1)
    session.client.close()


async def _visitor(context: RunContext, name: str) -> None:
    """Wait for one of the workers' locks and hold it briefly."""
    session = LockSession(context, name)
    while context.running:
        resource = session.rng.choice(JOBS)
        body = {"resource": resource, "mode": "exclusive", "ttl_ms": session.ttl_ms(), "timeout": 1}
        grant = await session.send("/lock/acquire", resource, body)
        if grant.outcome == "ok":
            await session.sleep(0, 0.1)
            await Holder(session, grant).release()
        await session.sleep(0.05, 0.3)
    session.client.close()


async def _watchdog(context: RunContext, name: str) -> None:
    """Hold one lock and keep renewing it, whatever the replies say."""
    session = LockSession(context, name)
    while context.running:
        body = {"resource": FORCED, "mode": "exclusive", "ttl_ms": context.watchdog_ms, "timeout": 0.5}
        grant = await session.send("/lock/acquire", FORCED, body)
        if grant.outcome == "ok":
            await Holder(session, grant).renew_for_ever()
        else:
            await context.pause(session.rng, 0.01, 0.05)
    session.client.close()


async def _operator(context: RunContext, name: str) -> None:
    """Force-release the watchdogs' lock at intervals."""
    session = LockSession(context, name)
    while context.running:
        await session.sleep(0.2, 0.6)
        await force_release(session, FORCED)
    session.client.close()


async def force_release(session: LockSession, resource: str) -> None:
    """Force-release the resource's current holder, if there is one."""
    holders = (await session.client.look(random_node(session.rng), f"/lock/{resource}")).get("holders")
    if holders:
        named = {"owner": holders[0]["owner"], "token": holders[0]["token"]}
        body = {"resource": resource, "reason": "it is wanted", **named}
        await session.send("/lock/force-release", resource, body, {}, operation="force_release")


async def _reentrant_client(context: RunContext, name: str) -> None:
    """Use a re-entrant lock through random nodes: mostly as one busy owner, and sometimes as a new, orderly one."""
    session, beside = LockSession(context, name), LockSession(context, f"{name}+")
    # The pause before a repeat can take most of a lease, and little overlaps meanwhile.
    session.answers_lost = beside.answers_lost = context.answers_lost / 3
    number = 0
    while context.running:
        number += 1
        if session.rng.random() < 0.3:
            await _enter_in_order(session, f"{name}-{number}")
        else:
            await _BusyOwner(session, beside).work()
        await context.rest(session.rng.uniform(0.01, 0.2))
    session.client.close()
    beside.client.close()


async def _enter_in_order(session: LockSession, owner: str) -> None:
    """Enter up to three times and leave as often. Stop at the first failure, so that the count is exactly known."""
    client, rng = session.client, session.rng
    token, depth = 0, 0
    for _ in range(rng.randint(1, 3)):
        body = {"resource": REENTRANT, "owner": owner, "reentrant": True, "ttl_ms": 1000, "timeout": 0.3}
        entered = await client.ask(random_node(rng), "/lock/acquire", REENTRANT, body, ENTRY_FIELDS, operation="enter")
        if entered.outcome != "ok":
            break
        token, depth = int(entered.values["token"]), depth + 1
        await session.sleep(0, 0.05)
    for _ in range(depth if rng.random() < 0.9 else 0):
        body = {"resource": REENTRANT, "owner": owner, "token": token}
        left = await client.ask(random_node(rng), "/lock/release", REENTRANT, body, ENTRY_FIELDS, operation="leave")
        if left.outcome != "ok":
            break


class _BusyOwner:
    """An owner that enters and leaves, while it renews, enters or abandons an entry over a second connection."""

    def __init__(self, session: LockSession, beside: LockSession) -> None:
        self._session, self._beside, self._rng = session, beside, session.rng
        self._token = 0
        self._depth = 0
        """The confirmed entries that were not released, or 1 if a release has reported that some are left."""

    async def work(self) -> None:
        rng = self._rng
        if rng.random() < 0.5:
            # Give up on a slow node and ask again. That node may take its entry back only after the next two requests.
            await self._enter(self._beside, leaves=partial(asyncio.sleep, 0.02))
            if (await self._enter(self._session)).values.get("holds", 0) > 1:
                await self._leave(self._session)
            await self._session.sleep(0, 0.1)
        for _ in range(rng.randint(1, 6)):
            leaves = rng.random() < self._depth / 3
            # No renewal may follow the last release: see docs/guarantees.md#what-is-assumed.
            others = (self._renew, self._renew, self._enter) if self._depth > leaves else (self._idle,)
            other = rng.choice((self._abandon, *others))
            await asyncio.gather(self._soon(self._leave if leaves else self._enter, self._session), other(self._beside))
            if not self._depth or not self._session.context.running:
                break
            await self._session.sleep(0, rng.choice((0.005, 0.3)))
        for _ in range(ENTRIES_MAX):
            if self._depth:
                await self._leave(self._session)
                await self._session.context.rest(self._rng.uniform(0, 0.1) if self._depth else 0)

    async def _soon(self, step: Callable[[LockSession], Awaitable[object]], session: LockSession) -> None:
        await session.sleep(0, self._rng.choice((0.002, 0.03)))
        await step(session)

    async def _send(self, session: LockSession, path: str, operation: str, body: dict[str, Any], **note: Any) -> Event:
        body = {"resource": REENTRANT, "owner": self._session.name, **body}
        return await session.send(path, REENTRANT, body, ENTRY_FIELDS, operation=operation, overlaps=True, **note)

    async def _enter(self, session: LockSession, **note: Any) -> Event:
        body = {"reentrant": True, "ttl_ms": session.ttl_ms(), "timeout": self._rng.choice((0, 0.3))}
        entered = await self._send(session, "/lock/acquire", "enter", body, **note)
        if entered.outcome == "ok":
            token = int(entered.values["token"])
            self._token, self._depth = token, self._depth + 1 if token == self._token else 1
        return entered

    async def _abandon(self, session: LockSession) -> None:
        """Ask for an entry and disconnect at once, so that the node takes it back."""
        await self._enter(session, leaves=partial(asyncio.sleep, 0))

    async def _idle(self, _: LockSession) -> None:
        """Send nothing."""

    async def _renew(self, session: LockSession) -> None:
        await self._send(session, "/lock/renew", "prolong", {"token": self._token, "ttl_ms": session.ttl_ms()})

    async def _leave(self, session: LockSession) -> None:
        self._depth -= 1
        left = await self._send(session, "/lock/release", "leave", {"token": self._token})
        if left.values.get("holds") and left.values["token"] == self._token:
            self._depth = max(self._depth, 1)


async def _semaphore_client(context: RunContext, name: str) -> None:
    """Take one or two permits of a semaphore. Sometimes keep them for longer, and renew early or at the last moment."""
    session = LockSession(context, name)
    number = 0
    while context.running:
        number += 1
        body = {
            "resource": SEMAPHORE,
            "owner": f"{name}-{number}",
            "limit": LIMIT,
            "permits": session.rng.choice((1, 1, 2)),
            "ttl_ms": 600,
            "timeout": session.rng.choice((0, 0.3)),
        }
        taken = await session.send("/lock/acquire", SEMAPHORE, body, operation="take")
        if taken.outcome == "ok":
            own = {"resource": SEMAPHORE, "owner": body["owner"], "token": taken.values["token"]}
            lease = taken
            while context.running and lease.outcome == "ok" and session.rng.random() < 0.4:
                left_s = (lease_end_ms(lease) - context.recorder.now_ms()) / 1000
                await context.rest(left_s * session.rng.choice((0.2, 0.5, 0.98)))
                renewal = {**own, "ttl_ms": session.ttl_ms()}
                lease = await session.send("/lock/renew", SEMAPHORE, renewal, operation="prolong")
            await session.sleep(0, 0.2)
            if session.rng.random() < 0.9:
                await session.send("/lock/release", SEMAPHORE, own, {}, operation="give")
        await session.sleep(0.01, 0.05 if taken.outcome == "ok" else 0.2)
    session.client.close()


LIGHT_CONTENTION: tuple[LockClient, ...] = (*[_contender] * 4, _multi_lock_client)
CONTENTION: tuple[LockClient, ...] = (*[_contender] * 2, *LIGHT_CONTENTION)
NEIGHBOURS: tuple[LockClient, ...] = (*[_neighbour] * 4, _contender)
WORKING: tuple[LockClient, ...] = (*(partial(_worker, resource=one) for one in JOBS), *[_visitor] * 2)
FORCED_RELEASE: tuple[LockClient, ...] = (*[_watchdog] * 2, _operator)
REENTRANT_AND_SEMAPHORE: tuple[LockClient, ...] = (*[_reentrant_client] * 2, *[_semaphore_client] * 2)
LOCK_CLIENTS = (*CONTENTION, *WORKING, *FORCED_RELEASE, *REENTRANT_AND_SEMAPHORE)
