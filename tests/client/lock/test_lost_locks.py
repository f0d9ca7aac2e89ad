"""No holder relies on a lost lock. `python -m tests.client.lock.lost_locks` checks this under many faults."""

from collections.abc import Callable

import pytest
from simpul import AsyncSimpul, LockLost, Simpul
from simpul.common import clock


async def test_end_of_the_block_raises_if_the_program_was_paused_beyond_the_lease(
    sp: Simpul, asp: AsyncSimpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Nothing else in the program runs before the block ends, so nothing else notices."""
    with pytest.raises(LockLost, match="was not renewed in time"):
        async with asp.lock(name(), ttl=30):
            monkeypatch.setattr(clock, "moved_s", clock.moved_s + 31)
    with pytest.raises(LockLost, match="was not renewed in time"), sp.lock(name(), ttl=30):
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + 31)
