"""Random lives of one near cache: a Redis of three keys, and a network that loses, delays, doubles and reorders.

The near cache, its readers and its keeper are the real ones. Simulated are what they speak to (a partition's values and
its counter, messages in flight, questions and answers in flight) and the clock. After every answer to a reader it is
checked that no value was served that had ended, or that had been overwritten for longer than the bound. When the life
ends, every reader has its answer, and nothing is kept of any. A seed makes the same life again.
"""

from __future__ import annotations

import asyncio
import math
import random
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from unittest.mock import patch

from msgspec import UNSET

from simpul_server.cache import filling
from simpul_server.cache.context import CacheContext
from simpul_server.cache.filling import WaitingReaders
from simpul_server.cache.get import GetRequest, get
from simpul_server.cache.key_names import KeyNames
from simpul_server.cache.near import anti_entropy, near_cache
from simpul_server.cache.value import FoundValue, MissingValue
from simpul_server.error_registry import OutcomeUnknown
from simpul_server.keys import Keys
from simpul_server.runtime import system_calls
from simpul_server.store.scripts.script_reply import Reply
from tests.harness.in_process.lasting_delegation import LastingDelegation
from tests.harness.in_process.script_replies import read_reply

BOUND_S = 1.0
NAMES = ("{k}a", "{k}b", "{k}c")
STEPS = 800
FIRST = 1 << 36
LEASE_S = 0.5
CONFIRMED = (0, b"")
"""The message that Redis sends when it has got a subscription."""


class StaleRead(AssertionError):
    """A value was served that had ended, or that had been overwritten for longer than the bound."""


class Clock:
    def __init__(self) -> None:
        self.now = 100.0

    def __call__(self) -> float:
        return self.now


class Write(NamedTuple):
    at: float
    version: int
    ends_at: float = math.inf
    making_ms: int = 0
    """How long it took to make the value."""

    def is_fresh(self, now: float) -> bool:
        return now < self.ends_at

    def stored(self) -> bytes:
        """As in lua/cache/lib/entry.lua."""
        return b"%d~0.%d..0.0 v" % (self.version, self.making_ms) if self.making_ms else b"%d v" % self.version


class Lease(NamedTuple):
    """To make a value."""

    token: str
    ends_at: float


class Values(NamedTuple):
    """What Redis has at one moment."""

    counter: int
    stored: dict[bytes, Write]


@dataclass(eq=False)
class Question:
    """A script call in flight; `answer` is set once Redis has run it."""

    name: str
    keys: tuple[bytes, ...]
    known: tuple[Any, ...]
    options: dict[str, Any]
    answered: asyncio.Future[Reply]
    answer: Reply | None = None


@dataclass
class Redis:
    """Stands for Scripts: what is asked waits until the life runs it and lets the answer arrive."""

    clock: Clock
    counter: int = FIRST
    stored: dict[bytes, Write] = field(default_factory=dict)
    leases: dict[bytes, Lease] = field(default_factory=dict)
    writes: dict[bytes, list[Write]] = field(default_factory=dict)
    messages: deque[tuple[int, bytes]] = field(default_factory=deque)
    questions: list[Question] = field(default_factory=list)
    older: Values | None = None
    is_listened_to: bool = False

    def is_nearly_full(self, _: Any) -> bool:
        return False

    async def call(
        self, script: Any, place: Any, *, keys: Sequence[bytes] = (), items: Sequence[Any] = (), **options: Any
    ) -> Reply:
        keys = keys or ((place.partition.cache + place.name_in_keys,) if options else ())
        answered: asyncio.Future[Reply] = asyncio.get_running_loop().create_future()
        self.questions.append(Question(script.name, tuple(keys), tuple(items), options, answered))
        return await answered

    def write(self, key: bytes, *, removes: bool = False, lasts_s: float = math.inf, making_ms: int = 0) -> int:
        self.counter += 1
        write = Write(self.clock.now, self.counter, self.clock.now + lasts_s, making_ms)
        self.leases.pop(key, None)
        if removes:
            self.stored.pop(key, None)
        else:
            self.stored[key] = write
        self.writes.setdefault(key, []).append(write)
        if self.is_listened_to:
            self.messages.append((self.counter, key))
        return self.counter

    @property
    def now(self) -> Values:
        return Values(self.counter, dict(self.stored))

    def run(self, question: Question, values: Values) -> None:
        fields = (
            self._lease(question.keys[0], values, **question.options)
            if question.options
            else [field for key, known in self._asked(question) for field in self._read(question, values, key, known)]
        )
        question.answer = read_reply(question.name, [b"ok", b"%d" % values.counter, *fields])

    def _asked(self, question: Question) -> Iterable[tuple[bytes, Any]]:
        return zip(question.keys, question.known, strict=True)

    def _read(self, question: Question, values: Values, key: bytes, known: Any) -> list[Any]:
        found = values.stored.get(key)
        if found and not found.is_fresh(self.clock.now):
            found = None
        if question.name == "cache.find_stale":
            return [int(found is not None and found.version == known)]
        if found is None:
            return [b"", -1]
        return [b"=" if found.version == known else found.stored(), self._left_ms(found.ends_at)]

    def _lease(
        self, key: bytes, values: Values, *, fill_ms: int, stale_ms: int, nonce: str, early: int, refresh: int
    ) -> list[Any]:
        """What lua/cache/get_or_lease.lua does."""
        now, found, lease = self.clock.now, values.stored.get(key), self.leases.get(key)
        is_fresh = found is not None and found.is_fresh(now)
        shown = found.stored() if found and now < found.ends_at + stale_ms / 1000 else b""
        left_ms = self._left_ms(found.ends_at) if found and is_fresh else 0
        is_leased = lease is not None and now < lease.ends_at and not refresh
        if is_fresh and (is_leased or not early):
            return [b"fresh", left_ms, shown, b""]
        if lease and is_leased:
            return [b"filling", self._left_ms(lease.ends_at), shown, b""]
        if not fill_ms:
            return [b"none", 0, shown, b""]
        self.leases[key] = Lease(nonce, now + fill_ms / 1000)
        return [b"granted", left_ms, shown, nonce.encode()]

    def _left_ms(self, ends_at: float) -> int:
        return -1 if ends_at == math.inf else math.ceil((ends_at - self.clock.now) * 1000)


@dataclass
class Subscription:
    """Stands for Subscriber: Redis gets what is said here in order, and confirms a subscription by a message."""

    redis: Redis
    said: deque[bool] = field(default_factory=deque)
    handler: Callable[[bytes], None] | None = None
    on_change: Callable[[bool], None] = lambda _: None

    def subscribe(self, _: bytes, handler: Callable[[bytes], None], on_change: Callable[[bool], None]) -> None:
        self.handler, self.on_change = handler, on_change
        self.said.append(True)

    def unsubscribe(self, _: bytes) -> None:
        self.handler = None
        self.said.append(False)
        self.on_change(False)

    def arrive(self) -> None:
        """Redis gets the first of what was said."""
        if self.said:
            self.redis.is_listened_to = self.said.popleft()
            if self.redis.is_listened_to:
                self.redis.messages.append(CONFIRMED)

    def connect_anew(self) -> None:
        self.said.clear()
        self.redis.messages.clear()
        self.redis.is_listened_to = False
        self.on_change(False)
        if self.handler:
            self.said.append(True)


class Life:
    """One seed. `events` are what can happen, by weight."""

    def __init__(self, seed: int, redis: Redis, *, is_calm: bool) -> None:
        self.chance = random.Random(seed)
        self.redis = redis
        self.entries_max = self.chance.choice((2, 100))
        near = near_cache.NearCache(
            LastingDelegation(), entries_max=self.entries_max, bytes_max=10_000, bound_ms=int(BOUND_S * 1000)
        )
        self.clock = redis.clock
        self.near = near
        keys = Keys("life")
        self.partition = keys.partition_of(NAMES[0].encode())
        names = KeyNames(redis, keys, None)  # type: ignore[arg-type]
        self.subscription = Subscription(redis)
        readers = WaitingReaders(100, lambda: None)
        self.caches = CacheContext(redis, keys, near, names, self.subscription, waiting=readers)  # type: ignore[arg-type]
        self.tasks: set[asyncio.Task[Any]] = set()
        self.hits = 0
        self.tokens: set[str] = set()
        self.lookups = self.asked_for = self.received = 0
        """How often a reader wanted a copy, how many values Redis was asked for, and how many messages arrived."""
        original_get = near.get

        def get_copy(*args: Any) -> near_cache.Entry | None:
            self.lookups += 1
            return original_get(*args)

        near.get = get_copy  # type: ignore[assignment, method-assign]
        self.events = {
            self.pass_time: 20,
            self.keep: 20,
            self.read: 40,
            self.fill: 20,
            self.read_own_write: 5,
            self.write: 20,
            self.deliver: 40,
            self.run_question: 60,
            self.answer: 60,
            self.subscription.arrive: 40,
            self.subscribe: 20,
        }
        if not is_calm:
            self.events |= self._faults()

    def _faults(self) -> dict[Callable[[], None], int]:
        return {
            self.lose_message: 4,
            self.double_message: 2,
            self.lose_answer: 1,
            self.unsubscribe: 1,
            self.reconnect: 2,
            self.go_deaf: 1,
            self.answer_from_before: 3,
            self.fail_over: 1,
        }

    async def live(self) -> None:
        self.caches.subscribe()
        events, weights = list(self.events), list(self.events.values())
        try:
            for _ in range(STEPS):
                self.chance.choices(events, weights)[0]()
                for _ in range(4):
                    await asyncio.sleep(0)
                self._end_tasks()
                self._check_size()
            await self._answer_all()
        finally:
            for task in self.tasks:
                task.cancel()
            await asyncio.gather(*self.tasks, return_exceptions=True)

    def _end_tasks(self) -> None:
        for task in [task for task in self.tasks if task.done()]:
            self.tasks.discard(task)
            task.result()

    async def _answer_all(self) -> None:
        """Nothing is lost any more, and every lease ends."""
        for _ in range(100):
            self.clock.now += LEASE_S / 10
            self.run_question()
            self.answer()
            for _ in range(4):
                await asyncio.sleep(0)
            self._end_tasks()
        assert not self.tasks, f"{len(self.tasks)} readers have no answer"
        assert not self.caches.filler.parked
        assert not self.caches.filler._parked.awaited_keys(), "what was kept for readers that waited"
        assert not self.caches.filler._lease_timers, "timers of readers that waited"
        assert not self.caches.filler._reads._pending, "what was kept for readers that shared an answer"
        assert not self.near._pending_reads, "what was kept for reads in progress"
        near = self.near
        assert near.hits + near.misses + near.lapsed == self.lookups
        assert near.unchanged + near.sent + near.not_found == self.asked_for
        assert near.invalidations == self.received

    def _check_size(self) -> None:
        """What the near cache says of itself."""
        near, keys = self.near, self.near.keys_of(self.partition.number)
        copies = [near.held(key) for key in keys]
        assert len(near) == len(keys) == near.sizes()[self.partition.number] <= self.entries_max
        assert near.bytes == sum(len(key) + len(copy.value) for key, copy in zip(keys, copies, strict=True) if copy)

    # -- what happens

    def pass_time(self) -> None:
        self.clock.now += self.chance.choice((0.001, 0.02, 0.1, 0.3, 0.7))

    def keep(self) -> None:
        """A round of the keeper, whose own pauses are of real time."""
        self.tasks.add(asyncio.create_task(self._keep()))

    async def _keep(self) -> None:
        await self.caches.anti_entropy.round()

    def read(self) -> None:
        self.tasks.add(asyncio.create_task(self._read(self.chance.choice(NAMES))))

    def fill(self) -> None:
        """Read a value, or make it."""
        self.tasks.add(asyncio.create_task(self._fill(self.chance.choice(NAMES))))

    def read_own_write(self) -> None:
        name = self.chance.choice(NAMES)
        version = self.redis.write(self._key(name))
        self.tasks.add(asyncio.create_task(self._read(name, min_version=version)))

    async def _fill(self, name: str) -> None:
        found = await self._read(name, fill_ms=int(LEASE_S * 1000), stale_ms=self.chance.choice((None, 1000)))
        if found is None or found.fill_token is UNSET:
            return
        assert found.fill_token not in self.tokens, "two readers make one value"
        self.tokens.add(found.fill_token)
        lease = self.redis.leases.get(self._key(name))
        if lease and lease.token == found.fill_token and self.chance.random() < 0.8:
            self.redis.write(self._key(name), lasts_s=self.chance.choice((0.5, 5)), making_ms=300)

    async def _read(self, name: str, **options: Any) -> FoundValue | MissingValue | None:
        """The answer, if there is one."""
        asked_at = self.clock.now
        try:
            found = await get(self.caches, GetRequest(key=name, **options))
        except OutcomeUnknown:
            return None
        if isinstance(found, FoundValue) and found.source == "local":
            self.hits += 1
            if "fill_ms" not in options:  # who waits gets a copy that is newer than the question
                self._check(self._key(name), found.version, asked_at)
            assert found.version >= options.get("min_version", 0), "a reader does not see its own write"
        return found

    def _key(self, name: str) -> bytes:
        return self.partition.cache + name.encode()

    def _check(self, key: bytes, version: int, asked_at: float) -> None:
        for write in self.redis.writes.get(key, ()):
            if write.version > version and asked_at - write.at > BOUND_S:
                raise StaleRead(f"{version} was served, {write} overwrote it {asked_at - write.at:.3f} s before")
            if write.version == version and not write.is_fresh(asked_at):
                raise StaleRead(f"{write} was served, which had ended {asked_at - write.ends_at:.3f} s before")

    def write(self) -> None:
        key = self._key(self.chance.choice(NAMES))
        self.redis.older = self.redis.now
        self.redis.write(key, removes=self.chance.random() < 0.2, lasts_s=self.chance.choice((math.inf, math.inf, 0.5)))

    def deliver(self) -> None:
        for _ in range(self.chance.randint(1, 4)):
            if self.redis.messages:
                message = self.redis.messages.popleft()
                if message is CONFIRMED:
                    self.subscription.on_change(True)
                elif self.subscription.handler:
                    self.received += 1
                    self.subscription.handler(b"%d %b" % message)

    def run_question(self) -> None:
        waiting = [question for question in self.redis.questions if not question.answer]
        if waiting:
            # One connection: they are run in the order sent.
            self.redis.run(waiting[0], self.redis.now)

    def answer(self) -> None:
        """Mostly in order, as on one connection; a partition that moves has two of them for a moment."""
        run = [question for question in self.redis.questions if question.answer]
        if run:
            question = run[0] if self.chance.random() < 0.6 else self.chance.choice(run)
            self.redis.questions.remove(question)
            if question.answer and not question.answered.done():
                question.answered.set_result(question.answer)
                self.asked_for += len(question.keys) * (question.name != "cache.find_stale")

    # -- what goes wrong

    def lose_message(self) -> None:
        places = [place for place, message in enumerate(self.redis.messages) if message is not CONFIRMED]
        if places:
            del self.redis.messages[self.chance.choice(places)]

    def double_message(self) -> None:
        if self.redis.messages and self.redis.messages[0] is not CONFIRMED:
            self.redis.messages.appendleft(self.redis.messages[0])

    def lose_answer(self) -> None:
        """The connection for calls ends: what was asked is answered by nobody."""
        for question in self.redis.questions:
            if not question.answered.done():
                question.answered.set_exception(OutcomeUnknown(reason="the life lost it"))
        self.redis.questions.clear()

    def reconnect(self) -> None:
        """The connection for messages ends, and is noticed."""
        self.subscription.connect_anew()
        if self.chance.random() < 0.5:
            self.redis.write(self._key(NAMES[0]))

    def subscribe(self) -> None:
        """Somebody reads."""
        if not self.subscription.handler:
            self.caches.subscribe()

    def unsubscribe(self) -> None:
        """Nobody has read for long. By then the subscription was confirmed."""
        if self.subscription.handler and not self.subscription.said and CONFIRMED not in self.redis.messages:
            self.caches.unsubscribe()

    def go_deaf(self) -> None:
        """The connection for messages carries nothing any more, and nobody notices until it is replaced."""
        self.redis.messages.clear()
        self.redis.is_listened_to = False

    def answer_from_before(self) -> None:
        """A server that was replaced answers once more. Only received messages can show that its data is stale."""
        waiting = [question for question in self.redis.questions if not question.answer]
        older, seen = self.redis.older, self.near.freshness.stamp_request(self.partition.number, 0.0).seen
        if waiting and older is not None and older.counter < seen:
            self.redis.run(waiting[0], older)
            if self.chance.random() < 0.5:
                self._lose_tail(older)

    def _lose_tail(self, older: Values) -> None:
        """It was no stray answer: Redis lost its last write, and goes on under the next generation."""
        self.lose_answer()
        self.redis.messages = deque(one for one in self.redis.messages if one is CONFIRMED)
        for writes in self.redis.writes.values():
            writes[:] = [write for write in writes if write.version <= older.counter]
        self.redis.counter = ((self.redis.counter >> 36) + 1) << 36
        self.redis.stored = dict(older.stored)
        self.redis.leases.clear()
        self.caches.begin_anew()

    def fail_over(self) -> None:
        if self.redis.older is not None:
            self._lose_tail(self.redis.older)


def live(seed: int, *, is_calm: bool = False) -> int:
    """One life; how many reads its near cache answered. In a calm one nothing goes wrong. Raises StaleRead."""
    clock = Clock()

    async def begin() -> int:
        asyncio.get_running_loop().time = clock  # type: ignore[method-assign] # for timers
        life = Life(seed, Redis(clock), is_calm=is_calm)
        await life.live()
        return life.hits

    with ExitStack() as stack:
        for module in (near_cache, anti_entropy, filling):
            stack.enter_context(patch.object(module, "steady_s", clock))
        stack.enter_context(patch.object(system_calls, "rng", random.Random(seed)))
        return asyncio.run(begin())
