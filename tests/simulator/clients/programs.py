"""Programs that use the client library as its documentation teaches. They record what the library returns."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from itertools import count
from random import Random
from typing import Any

from simpul import AsyncMessage, AsyncSimpul, SimpulError

from tests.chaos.checkers.register import GUARDED, PLAIN
from tests.chaos.clients.cache_clients import KEYS
from tests.chaos.clients.lock_clients import LIMIT, MIXED, REENTRANT, SEMAPHORE
from tests.chaos.history import Event
from tests.chaos.run_context import EXCLUSIVE, RunContext
from tests.simulator.clients.library import library

POLL_S = 0.05
DRAIN_S_MAX = 60.0
"""The longest wait for the last jobs. A worker does not notice that its node lost power until its long poll ends."""
JOBS, PRICES = "jobs", "prices"


class Program:
    def __init__(self, context: RunContext, name: str, local_cache: int = 0) -> None:
        self.context = context
        self.name = name
        self.rng = Random(f"{context.seed}-{name}")
        self.sp: AsyncSimpul = library([f"http://{host}:{port}" for host, port in context.nodes], local_cache)

    def record(
        self, operation: str, target: str, began_ms: float, outcome: Any = "ok", code: str = "", **values: Any
    ) -> Event:
        recorder = self.context.recorder
        now_ms = recorder.now_ms()
        return recorder.add(Event(self.name, operation, target, began_ms, now_ms, outcome, code, values=values))

    @asynccontextmanager
    async def lock(self, *resources: str, shared: bool = False, **times: float) -> AsyncIterator[Any]:
        """Wrap `sp.lock` or `sp.locks`, and record the lease that the library reports as grants and renewals."""
        rng, asked_ms = self.rng, self.context.recorder.now_ms()
        options: dict[str, Any] = {"ttl": rng.uniform(0.3, 1.0), "wait": rng.choice((0.0, 0.3, 2.0))} | times
        options |= {"owner": self.name} | ({"shared": True} if shared else {})
        lock = self.sp.lock(*resources, **options) if len(resources) == 1 else self.sp.locks(*resources, **options)
        held = None
        ends_ms = asked_ms
        try:
            async with lock as held:
                self._record_lease("acquire", asked_ms, held)
                watching = asyncio.ensure_future(self._watch(held))
                try:
                    yield held
                finally:
                    watching.cancel()
                    ends_ms = self.context.recorder.now_ms()
        except BaseException as error:
            if held is None:
                is_refused = isinstance(error, SimpulError) and error.retry != "same-id"
                about = {"owner": self.name, "mode": "shared" if shared else "exclusive"}
                for resource in resources:
                    outcome, code = ("refused", getattr(error, "code", "")) if is_refused else ("unknown", "")
                    self.record("acquire", resource, asked_ms, outcome, code, **about)
            else:
                self._record_release(held, ends_ms)
            raise
        self._record_release(held, ends_ms)

    @asynccontextmanager
    async def counted(self, lock: Any, entry: str, release: str, **about: Any) -> AsyncIterator[None]:
        """Wrap a semaphore or a re-entrant lock, and record it as tests/chaos/checkers/beliefs.py needs it."""
        now_ms = self.context.recorder.now_ms
        asked_ms = now_ms()
        async with lock as held:
            (resource,), own = held.names, {"owner": held.owner, "token": held.token, "overlaps": True}

            async def watch() -> None:
                while held.left:
                    self.record("prolong", resource, now_ms(), ttl_ms=1000 * held.left, source="held.left", **own)
                    await asyncio.sleep(POLL_S)

            self.record(entry, resource, asked_ms, ttl_ms=now_ms() - asked_ms + 1000 * held.left, **own, **about)
            watching = asyncio.ensure_future(watch())
            try:
                yield
            finally:
                watching.cancel()
                self.record(release, resource, now_ms(), "unknown", **own)

    async def upgrade(self, held: Any) -> None:
        """Upgrade a shared hold to an exclusive one. Raises SimpulError."""
        asked_ms, (resource,), before = self.context.recorder.now_ms(), held.names, held.token
        try:
            await held.upgrade(self.rng.choice((0.0, 0.3)))
        except BaseException as error:
            # Only for the story. The checkers know the hold from `_watch`.
            self.record("attempt to upgrade", resource, asked_ms, "unknown", type(error).__name__, token=before)
            raise
        left_ms = self.context.recorder.now_ms() - asked_ms + 1000 * held.left
        values = {"token": before, "new_token": held.token, "owner": self.name, "ttl_ms": left_ms}
        self.record("upgrade", resource, asked_ms, **values)

    async def _watch(self, held: Any) -> None:
        """Record what the library says is left of the lease. These renewals are no requests."""
        while True:
            await asyncio.sleep(POLL_S)
            self._record_lease("renew", self.context.recorder.now_ms(), held, source="held.left")

    def _record_lease(self, operation: str, since_ms: float, held: Any, **more: Any) -> None:
        if held.left:
            left_ms = self.context.recorder.now_ms() - since_ms + 1000 * held.left
            for resource, token in held.tokens.items():
                own = {"token": token, "owner": self.name, "mode": held.mode}
                self.record(operation, resource, since_ms, ttl_ms=left_ms, **own, **more)

    def _record_release(self, held: Any, ends_ms: float) -> None:
        """Record a release with an unknown outcome, because the library only logs a failed release."""
        for resource, token in held.tokens.items():
            self.record("release", resource, ends_ms, "unknown", token=token, owner=self.name, mode=held.mode)


async def _updates_under_a_lock(context: RunContext, name: str) -> None:
    """Read, modify and write a register under a lock. Check the hold before the write."""
    program = Program(context, name)
    rng = program.rng

    async def update(resource: str) -> None:
        register = context.registers[resource]
        async with program.lock(resource) as held:
            who = name, held.token, name
            held.check()
            plain, guarded = register.read(PLAIN, *who), register.read(GUARDED, *who)
            await asyncio.sleep(rng.choice((0.05, 1.0)) * rng.random())
            held.check()
            if plain is not None:
                register.write(PLAIN, *who, plain)
            if guarded is not None:
                register.write(GUARDED, *who, guarded)

    while context.running:
        await _maybe_cancel(program, update(rng.choice(EXCLUSIVE)))
        await context.pause(rng, 0.01, 0.05)
    await program.sp.close()


async def _takes_locks_of_all_kinds(context: RunContext, name: str) -> None:
    """Take multi-locks, nested locks, and shared locks that are then upgraded."""
    program = Program(context, name)
    rng = program.rng

    async def pause() -> None:
        await asyncio.sleep(rng.uniform(0, 0.2))

    async def several() -> None:
        async with program.lock(*rng.sample(EXCLUSIVE, 2)):
            await pause()

    async def nested() -> None:
        first, second = rng.sample(EXCLUSIVE, 2)
        async with program.lock(first):
            await pause()
            async with program.lock(second):
                await pause()

    async def upgraded() -> None:
        async with program.lock(MIXED, shared=True) as held:
            await pause()
            await program.upgrade(held)
            await pause()

    while context.running:
        await _maybe_cancel(program, rng.choice((several, nested, upgraded))())
        await context.pause(rng, 0.01, 0.05)
    await program.sp.close()


async def _takes_permits_and_enters_again(context: RunContext, name: str) -> None:
    """Work under a semaphore, or in nested blocks of a re-entrant lock. Some blocks last until they are renewed."""
    program = Program(context, name)
    sp, rng, numbers = program.sp, program.rng, count()

    def times() -> dict[str, Any]:
        return {"ttl": rng.uniform(0.3, 1.0), "wait": rng.choice((0.0, 0.3))}

    async def pause() -> None:
        await context.rest(rng.choice((0.05, 0.4)) * rng.random())

    async def seated() -> None:
        size: dict[str, Any] = {"limit": LIMIT, "permits": rng.choice((1, 2))}
        semaphore = sp.semaphore(SEMAPHORE, owner=f"{name}-{next(numbers)}", **size, **times())
        async with program.counted(semaphore, "take", "give", **size):
            await pause()

    async def entered(depth: int = 2) -> None:
        async with program.counted(sp.lock(REENTRANT, reentrant=True, owner=name, **times()), "enter", "leave"):
            await pause()
            if depth > 1:
                await entered(depth - 1)
                await pause()

    while context.running:
        await _maybe_cancel(program, seated() if rng.random() < 0.5 else entered())
        await context.pause(rng, 0.02, 0.08)
    await sp.close()


async def _maybe_cancel(program: Program, work: Coroutine[Any, Any, None]) -> None:
    """Await `work`, but sometimes cancel it part of the way through."""
    task = asyncio.ensure_future(work)
    with suppress(SimpulError, asyncio.CancelledError):
        if program.rng.random() < 0.1:
            await asyncio.wait([task], timeout=program.rng.uniform(0, 0.3))
            task.cancel()
        await task


async def _works_through_a_topic(context: RunContext, name: str) -> None:
    """Publish jobs and handle them with workers that are sometimes slow and sometimes fail.

    A worker acknowledges a job and publishes its result in one atomic group."""
    program = Program(context, name)
    sp, rng, recorder = program.sp, program.rng, context.recorder
    topic, results = sp.topic(f"{{{name}}}{JOBS}"), sp.topic(f"{{{name}}}results")
    sent, done = set[int](), set[int]()

    @topic.worker(concurrency=3, visibility=1.0)
    async def handle(message: AsyncMessage[int]) -> None:
        await asyncio.sleep(rng.choice((0.0, 0.02, 0.5)) * rng.random())
        if rng.random() < 0.1:
            raise RuntimeError("a job that fails now and then")
        async with message.finish() as group:
            group.publish(results.name, message.data)

    @results.worker(concurrency=3, visibility=1.0)
    async def on_result(message: AsyncMessage[int]) -> None:
        program.record("job_done", topic.name, recorder.now_ms(), data=message.data, result=message.id)
        done.add(message.data)

    working = asyncio.ensure_future(sp.run_workers())
    number = 0
    while context.running:
        number += 1
        began_ms = recorder.now_ms()
        try:
            await topic.publish(number)
        except SimpulError as error:
            outcome = "refused" if error.retry == "later" else "unknown"
            program.record("job_sent", topic.name, began_ms, outcome, data=number)
        else:
            program.record("job_sent", topic.name, began_ms, data=number)
            sent.add(number)
        await context.pause(rng, 0.01, 0.06)
    with suppress(TimeoutError):
        async with asyncio.timeout(DRAIN_S_MAX if context.lossless else 0.0):
            while not sent <= done:
                await asyncio.sleep(POLL_S)
                with suppress(SimpulError):
                    await topic.redrive()  # retries the jobs that failed too often
    working.cancel()
    await asyncio.wait([working])
    await sp.close()


async def _calls_a_cached_function(context: RunContext, name: str) -> None:
    """Call a cached function that other programs share, and sometimes invalidate its results."""
    program = Program(context, name, local_cache=Random(f"{context.seed}-{name}-copies").choice((0, 10)))
    sp, rng, recorder = program.sp, program.rng, context.recorder
    computed, numbers = set[str](), count()

    @sp.cached("price:{sku}", ttl=3.0, tags=[PRICES], compute=1.0)
    async def price(sku: int) -> str:
        await asyncio.sleep(rng.uniform(0, 0.1))
        computed.add(value := f"{name} {next(numbers)}")
        return value

    while context.running:
        began_ms = recorder.now_ms()
        if rng.random() < 0.05:
            try:
                await sp.invalidate(tag=PRICES)
            except SimpulError:
                continue
            program.record("forget", PRICES, began_ms)
        else:
            value = await price(rng.randrange(3))
            program.record("cached", PRICES, began_ms, value=value, is_new=value in computed)
            computed.discard(value)
        await context.pause(rng, 0.01, 0.05)
    await sp.close()


async def _reads_through_a_local_cache(context: RunContext, name: str) -> None:
    """Read and write the keys of the other cache clients. Each request goes to a random node."""
    program = Program(context, name, local_cache=len(KEYS))
    sp, rng, numbers = program.sp, program.rng, count()
    clients = [library([f"http://{host}:{port}"]) for host, port in context.nodes]

    async def get(key: str) -> dict[str, Any]:
        entry = await sp.entry(key, strong=False)
        return {"sees_own_writes": True} | (entry._asdict() if entry else {})

    async def put(key: str) -> dict[str, Any]:
        value = f"{name}-{next(numbers)}"
        return {"value": value, "version": await sp.put(key, value)}

    async def invalidate(key: str) -> dict[str, Any]:
        await sp.invalidate(key)
        return {}

    async def perform(operation: Callable[[str], Awaitable[dict[str, Any]]], key: str) -> None:
        sp._nodes = rng.choice(clients)._nodes
        began_ms = context.recorder.now_ms()
        try:
            program.record(operation.__name__, key, began_ms, **await operation(key))
        except SimpulError:
            program.record(operation.__name__, key, began_ms, "unknown")

    while context.running:
        key = rng.choice(KEYS)
        if key != KEYS[0] and rng.random() < 0.15:  # copies of the first key live until their end
            await perform(rng.choice((put, put, invalidate)), key)
            await asyncio.sleep(0.0001)  # the next read may overtake the invalidation
        await perform(get, key)
        await context.pause(rng, 0.001, 0.004)  # most reads are hits, which cost no request
    await sp.close()


LOCKING = (_updates_under_a_lock, _updates_under_a_lock, _takes_locks_of_all_kinds, _takes_locks_of_all_kinds)
COUNTING = (_takes_permits_and_enters_again,)
WORKING = (_works_through_a_topic,)
CACHING = (_calls_a_cached_function, _calls_a_cached_function, _reads_through_a_local_cache)
