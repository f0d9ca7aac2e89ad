"""A downgrade must not let readers into another exclusive block of the same re-entrant hold."""

import pytest
from simpul import LockHeld
from simpul.errors import LockModeMismatch

from tests.client.either_client import done


@pytest.mark.parametrize("caller", ["inner", "outer"])
@pytest.mark.parametrize("outer_mode", ["exclusive", "upgraded"])
async def test_downgrade_is_refused_while_another_block_needs_the_exclusive_hold(client, name, caller, outer_mode):
    lock, options = name(), {"owner": "alice", "wait": 0}
    outer = await done(client.lock(lock, shared=outer_mode == "upgraded", **options).acquire())
    if outer_mode == "upgraded":
        await done(outer.upgrade())
    inner = await done(client.lock(lock, reentrant=True, **options).acquire())
    downgrading, other = (inner, outer) if caller == "inner" else (outer, inner)
    reader = client.lock(lock, shared=True, owner="bob", wait=0)

    with pytest.raises(LockModeMismatch, match="another block"):
        await done(downgrading.downgrade())
    with pytest.raises(LockHeld):
        await done(reader.acquire())

    await done(other.release())
    await done(downgrading.downgrade())
    await done(reader.acquire())


def test_downgrade_is_refused_inside_a_block_of_several_locks(sp, name):
    with sp.locks(lock := name(), name()), sp.lock(lock, reentrant=True) as inner:
        with pytest.raises(LockModeMismatch):
            inner.downgrade()
        assert inner.mode == "exclusive"


def test_inner_block_may_undo_its_own_upgrade(sp, name):
    lock = name()
    with sp.lock(lock, shared=True), sp.lock(lock, shared=True, reentrant=True) as inner:
        inner.upgrade()
        inner.downgrade()
        assert sp.lock(lock, shared=True, owner="bob", wait=0).acquire()
