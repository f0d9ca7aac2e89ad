"""What clients hear when Redis is slower than they are.

Redis gets its calls through a proxy, which makes it as slow as one that takes 10 ms for each: a hundred a second at the
most. Requests are sent at a multiple of that, however late the answers are.
"""

import asyncio
from time import perf_counter
from typing import NamedTuple

import hiredis

from tests.harness.proxy import ProxyThread
from tests.harness.support import RedisServer

_PING = b"PING\r\n"
"""What the node sends where it listens to publications."""
CALL_S = 0.01
"""What each call of a script takes."""


class Heard(NamedTuple):
    status: int
    retry_after: str
    took_s: float


class Outcome(NamedTuple):
    capacity_per_s: float
    accepted: list[Heard]
    refused: list[Heard]


class SlowRedis:
    """Stands before a server, and gives it one call after the other."""

    def __init__(self, server: RedisServer) -> None:
        self._target_port = server.port
        self._thread = ProxyThread()
        self._listener = self._thread.call(asyncio.start_server(self._serve, "127.0.0.1", 0))
        self.url = f"redis://127.0.0.1:{self._listener.sockets[0].getsockname()[1]}/0"
        self.call_s = 0.0

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        answers, calls = await asyncio.open_connection("127.0.0.1", self._target_port)
        passing_on = asyncio.ensure_future(_pass_on(answers, writer))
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


class Clients:
    """Puts values, each time through a connection that nobody uses just then."""

    def __init__(self, port: int) -> None:
        self._port = port
        self._free: list[tuple[asyncio.StreamReader, asyncio.StreamWriter]] = []

    async def put(self, key: int) -> Heard:
        body = b'{"key":"overload-%d","value":1}' % key
        head = b"POST /cache/put HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n" % len(body)
        began_s = perf_counter()
        reader, writer = connection = (
            self._free.pop() if self._free else await asyncio.open_connection("127.0.0.1", self._port)
        )
        writer.write(head + body)
        first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().lower().split("\r\n")
        headers = dict(line.split(": ", 1) for line in lines if line)
        await reader.readexactly(int(headers["content-length"]))
        took_s = perf_counter() - began_s
        self._free.append(connection)
        return Heard(int(first.split()[1]), headers.get("retry-after", ""), took_s)

    def close(self) -> None:
        for _, writer in self._free:
            writer.close()


async def measure(port: int, times: float, seconds: float) -> Outcome:
    """Send so many times what Redis can take. A node that has just started has calls of its own to make, too."""
    clients, loop = Clients(port), asyncio.get_running_loop()
    per_s = 1 / CALL_S
    began, sent = loop.time(), []
    for number in range(int(per_s * times * seconds)):
        await asyncio.sleep(began + number / (per_s * times) - loop.time())
        sent.append(asyncio.ensure_future(clients.put(number)))
    heard = await asyncio.gather(*sent)
    clients.close()
    return Outcome(per_s, [one for one in heard if one.status == 200], [one for one in heard if one.status != 200])
