"""A caller keeps its owner while nodes may have a hold or a wait of it, and draws a new one afterwards."""

import os
import socket
from contextlib import contextmanager

import pytest
from simpul import LockHeld, NoAnswer
from simpul.lock.owner import Owner, _of_thread

from tests.client.either_client import done, for_client


async def acquire(client, resource, **options):
    return await done(client.lock(resource, ttl=600, wait=0, **options).acquire())


async def test_overlapping_holds_share_an_owner_and_the_next_hold_has_a_new_one(client, name):
    _of_thread.set(None)  # other tests leave holds of this thread
    first, second = await acquire(client, name()), await acquire(client, name())
    await done(first.release())
    third = await acquire(client, name())
    with pytest.raises(LockHeld):
        await acquire(client, *third.names)
    await done(second.release())
    await done(third.release())
    later = await acquire(client, name())
    await done(later.release())
    assert first.owner == second.owner == third.owner != later.owner
    assert later.owner.startswith(f"{socket.gethostname()}:{os.getpid()}:")


@contextmanager
def without_responses(client, sender=None):
    """The client's requests get no response. With a `sender`, a node executes them."""
    send = sender and sender._call

    def call(request, **_):
        if send:
            send(request)
        raise NoAnswer

    client._call = for_client(client, call)
    yield
    del client._call


async def test_reentrant_acquire_joins_a_hold_whose_grant_was_lost(client, sp, name):
    resource = name()
    with without_responses(client, sp), pytest.raises(NoAnswer):
        await acquire(client, resource, reentrant=True)
    await done((await acquire(client, resource, reentrant=True)).release())
    assert sp.lock(resource).locked()


async def test_reentrant_acquire_joins_a_hold_whose_release_was_lost(client, name):
    first = await acquire(client, name(), reentrant=True)
    with without_responses(client):
        await done(first.release())
    second = await acquire(client, *first.names, reentrant=True)
    await done(second.release())
    assert second.token == first.token


def test_long_hold_does_not_keep_the_claims_of_ended_holds():
    owner = Owner("caller")
    owner.claim()
    for _ in range(100):
        owner.claim().end()
    assert len(owner._claims) <= 3
