"""No holder relies on a lost lock. `python -m tests.client.lock.lost_locks` checks this under many faults."""

import asyncio
import time
from collections.abc import Callable

import pytest
from simpul import AsyncSimpul, LockLost, Simpul
from simpul.common import clock

from tests.client.lock.held_and_wanted import LOSS_SIGNALS, Trial, hold_while
from tests.harness.proxy import Proxy, ProxyThread
from tests.harness.support import NodeProcess, RedisServer

TTL_S = 4.0


@pytest.mark.slow
def test_holders_that_are_cut_off_know_it_before_others_get_their_locks(
    nodes: list[NodeProcess], redis: RedisServer, name: Callable[[], str]
) -> None:
    ways = ProxyThread()
    to_nodes = [Proxy(ways, node.port) for node in nodes]

    def cut_off() -> None:
        for proxy in to_nodes:
            proxy.hold()
        time.sleep(TTL_S)

    trials = [Trial(name(), loss_signal, TTL_S) for loss_signal in LOSS_SIGNALS * 4]
    try:
        through = [f"http://127.0.0.1:{proxy.port}" for proxy in to_nodes]
        directly = [node.url for node in nodes]
        asyncio.run(hold_while(trials, cut_off, through=through, directly=directly, port=redis.port))
    finally:
        ways.stop()
    assert all("was not renewed in time" in str(trial.loss) for trial in trials)
    assert min(trial.margin_s for trial in trials) > 0


async def test_end_of_the_block_raises_if_the_program_was_paused_beyond_the_lease(
    sp: Simpul, asp: AsyncSimpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Nothing else in the program runs before the block ends, so nothing else notices."""
    with pytest.raises(LockLost, match="was not renewed in time"):
        async with asp.lock(name(), ttl=30):
            monkeypatch.setattr(clock, "moved_s", clock.moved_s + 31)
    with pytest.raises(LockLost, match="was not renewed in time"), sp.lock(name(), ttl=30):
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + 31)
