"""What a release reports about a hold that has ended, and what it frees."""

import asyncio
import gc
import weakref
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any
from unittest import mock

import pytest
from simpul import AsyncSimpul, LockHeld, LockLost, NoAnswer, Simpul, SimpulError, redis_lock
from simpul.common import clock
from simpul.transport.call import Call, Reply

from tests.client.lock.forced import end_hold
from tests.harness.support import NodeProcess, wait_until

Name = Callable[[], str]


async def test_multi_lock_release_frees_the_locks_that_were_not_lost(
    sp: Simpul, asp: AsyncSimpul, nodes: list[NodeProcess], name: Name
) -> None:
    ended, kept = name(), name()

    held = sp.locks(ended, kept, ttl=60).acquire()
    end_hold(nodes, ended)
    held._renew()
    assert held.lost.is_set()
    with pytest.raises(LockLost, match="An operator ended"):
        held.release()
    assert not sp.lock(kept).locked()

    with pytest.raises(LockLost, match="An operator ended"):
        async with asp.locks(ended, kept, ttl=60) as awaited:
            end_hold(nodes, ended)
            renewing = asyncio.create_task(awaited._renew())
            await asyncio.Event().wait()
    renewing.cancel()
    assert not await asp.lock(kept).locked()


async def test_a_caller_that_is_interrupted_as_its_grant_arrives_holds_nothing(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The node has responded, so it will not revoke the grant."""
    lock, held, call, async_call = name(), sp.lock(name(), reentrant=True).acquire(), sp._call, asp._call

    def interrupt(request: Call, **options: Any) -> Reply:
        reply = call(request, **options)
        if request.path == "/lock/acquire" and options["timeout_s"] is None:
            raise KeyboardInterrupt
        return reply

    async def cancel(request: Call, **options: Any) -> Reply:
        reply = await async_call(request, **options)
        if request.path == "/lock/acquire" and options["timeout_s"] is None:
            raise asyncio.CancelledError
        return reply

    monkeypatch.setattr(sp, "_call", interrupt)
    monkeypatch.setattr(asp, "_call", cancel)
    for names in ((lock,), (lock, name())):
        with pytest.raises(KeyboardInterrupt):
            sp.locks(*names).acquire()
        with pytest.raises(asyncio.CancelledError):
            await asp.locks(*names, wait=0).acquire()
        assert not sp.locks(*names).locked()
    with pytest.raises(KeyboardInterrupt):
        sp.lock(*held.names, reentrant=True).acquire()
    assert sp.lock(*held.names).locked(), "the hold that the caller has"
    held.release()
    assert not sp.lock(*held.names).locked(), "and no other"


async def test_late_cleanup_release_ends_no_later_hold_of_the_same_task(
    asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Redis hangs, for example, and then does what several nodes have sent in any order."""
    lock, sent, call = asp.lock(name()), list[Call](), asp._call

    async def cancel(request: Call, **_: Any) -> Reply:
        sent.append(request)
        raise asyncio.CancelledError if len(sent) == 1 else NoAnswer

    monkeypatch.setattr(asp, "_call", cancel)
    with pytest.raises(asyncio.CancelledError):
        await lock.acquire()
    monkeypatch.setattr(asp, "_call", call)
    held = await lock.acquire()
    for late in sent[1:]:
        with suppress(SimpulError):
            await call(late)
    assert await lock.locked()
    await held.release()


def test_renewal_overtaken_by_a_release_reports_no_loss(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    call, losses = sp._call, list[LockLost]()
    held = sp.lock(name(), on_lost=losses.append).acquire()

    def release_before(request: Call, **options: Any) -> Reply:
        if request.path == "/lock/renew":
            held.release()
        return call(request, **options)

    monkeypatch.setattr(sp, "_call", release_before)
    held._renew()
    assert not held.lost.is_set()
    assert not losses


def test_a_released_lock_stays_in_memory_no_longer_than_the_program_needs_it(sp: Simpul, name: Name) -> None:
    """Its renewal would have been due after a third of its lease."""
    lock = name()
    for _ in range(300):
        with sp.lock(lock, ttl=3_000) as held:
            pass
    last = weakref.ref(held)
    del held
    wait_until(lambda: gc.collect() is not None and last() is None, "the memory to be free")
    assert len(sp._timers._due) < 250


async def test_the_repeated_release_of_an_inner_block_leaves_the_lock_to_the_outer_one(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The answer to the first request was lost."""
    lock, call, async_call = name(), sp._call, asp._call

    def call_twice(request: Call, **options: Any) -> Reply:
        call(request, **options)
        return call(request, **options)

    async def async_call_twice(request: Call, **options: Any) -> Reply:
        await async_call(request, **options)
        return await async_call(request, **options)

    with sp.lock(lock, reentrant=True):
        inner = sp.lock(lock, reentrant=True).acquire()
        with monkeypatch.context() as patched:
            patched.setattr(sp, "_call", call_twice)
            inner.release()
        assert sp.lock(lock).locked()
    async with asp.lock(lock, reentrant=True):
        awaited = await asp.lock(lock, reentrant=True).acquire()
        with monkeypatch.context() as patched:
            patched.setattr(asp, "_call", async_call_twice)
            await awaited.release()
        assert await asp.lock(lock).locked()


def release_without_response(sp: Simpul, release: Callable[[], None], *, is_executed: bool) -> None:
    call = sp._call

    def lose(request: Call, **options: Any) -> Reply:
        if is_executed:
            call(request, **options)
        raise NoAnswer

    with mock.patch.object(sp, "_call", lose):
        release()


@pytest.mark.parametrize("is_executed", [False, True])
def test_second_release_after_an_unknown_outcome_ends_only_the_inner_hold(
    sp: Simpul, name: Name, is_executed: bool
) -> None:
    lock = sp.lock(name(), reentrant=True)
    with lock:
        lock.acquire()
        release_without_response(sp, lock.release, is_executed=is_executed)
        lock.release()
        assert lock.locked()
        with pytest.raises(LockLost):
            lock.release()
    assert not lock.locked()


def test_earlier_unknown_outcome_does_not_swallow_the_release_for_another_thread(sp: Simpul, name: Name) -> None:
    lock = sp.lock(name())
    first = lock.acquire()
    release_without_response(sp, lock.release, is_executed=True)
    with ThreadPoolExecutor() as threads:
        threads.submit(lock.acquire).result()
    lock.release()
    assert not lock.locked()
    with lock:
        first.release()
        assert lock.locked()


def test_release_is_repeated_although_another_thread_asked_for_the_lock_meanwhile(sp: Simpul, name: Name) -> None:
    lock, call = sp.lock(name(), wait=0), sp._call

    def lose_release(request: Call, **options: Any) -> Reply:
        if request.path != "/lock/release":
            return call(request, **options)
        with ThreadPoolExecutor() as threads:
            assert isinstance(threads.submit(lock.acquire).exception(), LockHeld)
        raise NoAnswer

    lock.acquire()
    with mock.patch.object(sp, "_call", lose_release):
        lock.release()
    lock.release()
    assert not lock.locked()


def test_nested_releases_free_the_lock_after_an_unknown_outcome_of_the_inner_one(sp: Simpul, name: Name) -> None:
    lock = sp.lock(name(), reentrant=True)
    lock.acquire()
    lock.acquire()
    release_without_response(sp, lock.release, is_executed=True)
    lock.release()
    assert not lock.locked()


def test_reentrant_release_is_not_repeated_once_nodes_may_have_forgotten_its_id(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    held = sp.lock(name(), reentrant=True, ttl=3600).acquire()
    release_without_response(sp, held.release, is_executed=True)
    monkeypatch.setattr("simpul.lock.hold.steady_s", lambda: clock.steady_s() + 600)
    with pytest.raises(LockLost, match="was released"):
        held.release()


def test_redis_py_lock_repeats_a_release_with_an_unknown_outcome(sp: Simpul, name: Name) -> None:
    lock = redis_lock.Lock(sp, name())
    lock.acquire()
    release_without_response(sp, lock.release, is_executed=False)
    lock.release()
    assert not lock.locked()


async def test_a_caller_that_is_interrupted_while_it_releases_holds_nothing(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    lock, call, async_call = name(), sp._call, asp._call
    interrupted = list[Call]()

    def interrupt(request: Call, **options: Any) -> Reply:
        if request.path == "/lock/release" and not interrupted:
            interrupted.append(request)
            raise KeyboardInterrupt
        return call(request, **options)

    async def cancel(request: Call, **options: Any) -> Reply:
        if request.path == "/lock/release" and len(interrupted) < 2:
            interrupted.append(request)
            raise asyncio.CancelledError
        return await async_call(request, **options)

    monkeypatch.setattr(sp, "_call", interrupt)
    monkeypatch.setattr(asp, "_call", cancel)
    with pytest.raises(KeyboardInterrupt), sp.lock(lock):
        pass
    assert not sp.lock(lock).locked()
    with pytest.raises(asyncio.CancelledError):
        async with asp.lock(lock):
            pass
    assert not sp.lock(lock).locked()


async def test_block_does_not_begin_if_the_lease_expired_before_the_response_was_read(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The program was suspended meanwhile, or its event loop was blocked."""
    late: list[str] = []

    def stand_still(request: Call) -> None:
        if request.path == "/lock/acquire" and late:
            late.pop()
            monkeypatch.setattr("simpul.common.clock.moved_s", clock.moved_s + 31)

    call, async_call = sp._call, asp._call

    def call_late(request: Call, **options: Any) -> Reply:
        reply = call(request, **options)
        stand_still(request)
        return reply

    async def async_call_late(request: Call, **options: Any) -> Reply:
        reply = await async_call(request, **options)
        stand_still(request)
        return reply

    monkeypatch.setattr(sp, "_call", call_late)
    monkeypatch.setattr(asp, "_call", async_call_late)
    for names in ((name(),), (name(), name())):
        late[:] = ["once"]
        with sp.locks(*names, ttl=30, wait=0) as held:
            held.check()
        late[:] = ["once"]
        async with asp.locks(*names, ttl=30, wait=0) as awaited:
            awaited.check()
