"""A node forgets a long lease that was released through another one."""

import asyncio

import pytest

from simpul_server.decisions.recovery import ended_leases
from simpul_server.decisions.recovery.ended_leases import PATH, EndedLeases
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.raft.messages import NodeId
from simpul_server.runtime.clock import steady_s
from simpul_server.settings.config import peer_port_of
from tests.harness.in_process.local_listener import bound, listen, network
from tests.harness.network.delay_line import DelayLines
from tests.harness.support import DEADLINE_S, eventually, free_port

LOCK, DAY_MS = b"lock:r", 86_400_000


async def release_elsewhere(*, token: int, lines: DelayLines | None = None) -> int:
    """The time left of the granting node's lease (token 7) after it was notified that `token` was released."""
    at, granting = bound()
    if lines is not None:
        port = free_port()
        lines.to(at.getsockname()[1], port=peer_port_of(port))
        granting = f"http://127.0.0.1:{port}"
    there, granted, notified = network(granting, "me"), Leases(), asyncio.Event()
    granted.granted(LOCK, b"alice", 7, "exclusive", DAY_MS, sent_at=steady_s())

    async def answer(sender: NodeId, body: bytes) -> bytes:
        notified.set()
        return await EndedLeases(granted, there).handle(sender, body)

    listener = await listen(at, there, {PATH: answer})
    releasing = EndedLeases(Leases(), network("me", granting))
    releasing.note(LOCK, b"alice", token, 1)
    releasing.start()
    try:
        async with asyncio.timeout(DEADLINE_S):
            await notified.wait()
        await eventually(lambda: not releasing._pending[granting], "the confirmation")
    finally:
        await releasing.stop()
        await listener.stop()
    return granted.left_ms()


def test_granting_node_forgets_a_lease_released_through_another_node() -> None:
    assert asyncio.run(release_elsewhere(token=7)) == 0


def test_a_later_lease_of_the_same_owner_stays() -> None:
    assert asyncio.run(release_elsewhere(token=6)) > DAY_MS / 2


@pytest.mark.slow
def test_distant_node_is_notified_if_connecting_takes_most_of_the_timeout() -> None:
    """Without TLS, connecting takes three round trips, and the request a fourth."""
    with DelayLines(round_trip_ms=1000 * ended_leases.DEADLINE_S / 3.9) as lines:
        assert asyncio.run(release_elsewhere(token=7, lines=lines)) == 0
