"""Acknowledged writes are on the replica, also behind a proxy that runs pipelined commands in another order.

A proxy with several connections to Redis promises only the order of the replies. So the barrier must not rely on the
order of a script and the commands that it sends behind it.
"""

import asyncio
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from tests.harness.network.delay_line import DelayLines
from tests.harness.network.proxy import FROM_CLIENT, Proxy, ProxyThread
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, cluster, redis_server, wait_until

PREFIX = "reordered-"
OVERTAKEN_FOR_S = 0.2
"""Longer than a round of the barrier."""
REPLICA_ROUND_TRIP_MS = 100
"""A write that was acknowledged without the replica's confirmation is still in flight when the test looks for it."""
PLACEHOLDER = b"$11\r\nplaceholder\r\n"


async def read_frame(reader: asyncio.StreamReader) -> bytes:
    """One whole command or reply in RESP2. Empty at the end of the connection."""
    frame = await reader.readline()
    if frame.startswith(b"*"):
        return frame + b"".join([await read_frame(reader) for _ in range(int(frame[1:]))])
    if frame.startswith(b"$") and int(frame[1:]) >= 0:
        return frame + await reader.readexactly(int(frame[1:]) + 2)
    return frame


class ReorderingProxy(Proxy):
    """Lets later commands overtake those that contain PREFIX, which it runs on another connection.

    An ECHO keeps the position of such a command among the replies.
    """

    def __init__(self, thread: ProxyThread, target_port: int) -> None:
        super().__init__(thread, target_port)
        self.postponed_count = 0
        self._postponed: dict[object, list[bytes]] = {}

    async def pump(
        self, connection: object, direction: str, source: asyncio.StreamReader, to: asyncio.StreamWriter
    ) -> None:
        postponed = self._postponed.setdefault(connection, [])
        while frame := await read_frame(source):
            if direction == FROM_CLIENT and PREFIX.encode() in frame:
                postponed.append(frame)
                to.write(b"*2\r\n$4\r\nECHO\r\n" + PLACEHOLDER)
            elif frame == PLACEHOLDER:
                to.write(await self._run_late(postponed.pop(0)))
            else:
                to.write(frame)
        to.close()

    async def _run_late(self, command: bytes) -> bytes:
        self.postponed_count += 1
        await asyncio.sleep(OVERTAKEN_FOR_S)
        reader, writer = await asyncio.open_connection("127.0.0.1", self.target_port)
        with closing(writer):
            writer.write(command)
            return await read_frame(reader)


@pytest.mark.slow
def test_replica_has_each_acknowledged_write_behind_a_reordering_proxy(tmp_path: Path) -> None:
    with ExitStack() as stack:
        lines = stack.enter_context(DelayLines(REPLICA_ROUND_TRIP_MS))
        primary = stack.enter_context(
            redis_server(tmp_path / "primary", DEFAULT_FLAVOUR, "--repl-diskless-sync-delay", "0")
        )
        replica_of = "--replicaof", "127.0.0.1", str(lines.to(primary.port).port)
        replica = stack.enter_context(redis_server(tmp_path / "replica", DEFAULT_FLAVOUR, *replica_of))
        thread = ProxyThread()
        stack.callback(thread.stop)
        proxy = ReorderingProxy(thread, primary.port)
        (node,) = stack.enter_context(cluster(tmp_path, f"redis://127.0.0.1:{proxy.port}", 1, SIMPUL_IN_SYNC_MIN="1"))
        wait_until(lambda: complete_replicas(node) == 1, "the replica to be in sync")

        names = [f"{PREFIX}{number:02}" for number in range(12)]
        missing = []
        for number, name in enumerate(names):
            if number % 2:
                node.ok("/lock/acquire", resource=name, owner="o")
            else:
                node.ok("/queue/publish", topic=name, data=1)
            if not ask(replica, "KEYS", f"*{name}*"):
                missing.append(name)
        assert missing == []
        assert proxy.postponed_count >= len(names)
