"""Redis is slower than its callers: a node accepts what Redis can take, refuses the rest, and recovers."""

import asyncio
from pathlib import Path

import hiredis

from tests.harness.metrics import metric
from tests.harness.network.proxy import ProxyThread
from tests.harness.support import RedisServer, cluster, wait_until

_PING = b"PING\r\n"
"""What the node sends on its connection for publications."""
BURST = 200


class SlowRedis:
    """A proxy that passes on one script call after the other, each after `call_s`."""

    def __init__(self, server: RedisServer) -> None:
        self._target_port = server.port
        self._thread = ProxyThread()
        self._listener = self._thread.call(asyncio.start_server(self._serve, "127.0.0.1", 0))
        self.url = f"redis://127.0.0.1:{self._listener.sockets[0].getsockname()[1]}/0"
        self.call_s = 0.0

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        replies, calls = await asyncio.open_connection("127.0.0.1", self._target_port)
        passing_on = asyncio.ensure_future(_pass_on(replies, writer))
        commands = hiredis.Reader()
        try:
            while data := await reader.read(65536):
                if data == _PING:
                    calls.write(data)
                    continue
                commands.feed(data)
                while command := commands.gets():
                    if command[0] == b"EVALSHA" and self.call_s:
                        await asyncio.sleep(self.call_s)
                    calls.write(hiredis.pack_command(tuple(command)))
        except ConnectionError:
            return
        finally:
            calls.close()
            writer.close()
            await passing_on

    def stop(self) -> None:
        self._thread.loop.call_soon_threadsafe(self._listener.close)
        self._thread.stop()


async def _pass_on(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    while data := await reader.read(65536):
        writer.write(data)
    writer.close()


async def put(port: int, key: int) -> tuple[int, str]:
    """The status and the header Retry-After of a put through a connection of its own."""
    body = b'{"key":"overload-%d","value":1}' % key
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    try:
        writer.write(b"POST /cache/put HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%b" % (len(body), body))
        first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().lower().split("\r\n")
    finally:
        writer.close()
    return int(first.split()[1]), dict(line.split(": ", 1) for line in lines if line).get("retry-after", "")


async def burst(port: int) -> list[tuple[int, str]]:
    return await asyncio.gather(*(put(port, key) for key in range(BURST)))


def test_load_beyond_the_capacity_of_redis_is_refused_and_the_rest_is_served(
    tmp_path: Path, server: RedisServer
) -> None:
    slow, responses = SlowRedis(server), list[tuple[int, str]]()

    def has_shed_load() -> bool:
        """A burst behind the node's own calls may be refused completely."""
        responses.extend(asyncio.run(burst(node.port)))
        return (200, "") in responses and len({pause for status, pause in responses if status == 503}) > 1

    try:
        with cluster(tmp_path, slow.url, nodes=1, SIMPUL_STORE_WAIT_MS="500") as (node,):
            generation = node.get("/raft/state").json["generation"]
            slow.call_s = 0.02
            wait_until(has_shed_load, "some to be served, and others to be refused with different pauses")
            statuses = [status for status, _ in responses]
            assert set(statuses) == {200, 503}
            assert metric(node, 'simpul_limits_met_total{limit="store"}') == statuses.count(503)
            slow.call_s = 0.0
            wait_until(lambda: {status for status, _ in asyncio.run(burst(node.port))} == {200}, "all to be accepted")
            assert node.get("/raft/state").json["generation"] == generation, "the node's own calls were served"
    finally:
        slow.stop()
