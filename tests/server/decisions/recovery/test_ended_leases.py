"""A node forgets a long lease that was released through another one."""

import asyncio

from simpul_server.decisions.recovery.ended_leases import PATH, EndedLeases
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.raft.messages import NodeId
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.local_listener import bound, listen, network
from tests.harness.support import DEADLINE_S

LOCK, DAY_MS = b"lock:r", 86_400_000


async def release_elsewhere(*, token: int) -> int:
    """The time left of the granting node's lease (token 7) after it was notified that `token` was released."""
    at, granting = bound()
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
    finally:
        await releasing.stop()
        await listener.stop()
    return granted.left_ms()


def test_granting_node_forgets_a_lease_released_through_another_node() -> None:
    assert asyncio.run(release_elsewhere(token=7)) == 0


def test_a_later_lease_of_the_same_owner_stays() -> None:
    assert asyncio.run(release_elsewhere(token=6)) > DAY_MS / 2
