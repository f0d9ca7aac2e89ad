"""Lock objects that several callers share, and warnings for callers who may not mean what they do."""

import asyncio
import copy
from concurrent.futures import ThreadPoolExecutor

import pytest
from simpul import LockHeld, LockLost, Simpul

from tests.client.either_client import done


async def in_other_caller(client, function):
    async def call():
        return await function()

    if not isinstance(client, Simpul):
        return await asyncio.create_task(call())
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(function).result()


async def test_second_release_that_ends_the_hold_of_another_caller_sets_lost(client, name):
    lock = client.lock(name())
    for _ in range(2):
        await done(lock.acquire())
        await done(lock.release())
        held = await in_other_caller(client, lock.acquire)
        await done(lock.release())
        assert not await done(lock.locked())
        assert not isinstance(client, Simpul) or held.lost.is_set()
        with pytest.raises(LockLost):
            held.check()


async def test_hand_over_to_a_caller_that_never_acquires_is_no_loss(client, name):
    lock = client.lock(name())
    for _ in range(2):
        held = await in_other_caller(client, lock.acquire)
        await done(lock.release())
        assert not isinstance(client, Simpul) or not held.lost.is_set()


async def test_second_permit_of_one_caller_names_permits_before_owner(client, name):
    semaphore = client.semaphore(resource := name(), limit=3, wait=0)
    await done((await done(semaphore.acquire())).release())
    holds = [await done(semaphore.acquire()), await done(client.semaphore(resource, limit=3, owner="job").acquire())]
    with pytest.raises(LockHeld, match=r"permits=2.*owner="):
        await done(semaphore.acquire())
    for held in holds:
        await done(held.release())
    both = await done(client.semaphore(resource, limit=2, permits=2, wait=0).acquire())
    await done(both.release())


async def test_copy_of_an_unused_lock_releases_the_hold_of_the_original(client, name):
    lock = client.lock(name())
    copied = copy.copy(lock)
    held = await done(lock.acquire())
    copied_hold = copy.copy(held)
    await done(copied.release())
    assert not await done(lock.locked())
    assert not isinstance(client, Simpul) or copied_hold.lost is held.lost
