"""Fake Redis servers and sentinels whose replies a test writes."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager

import hiredis

from simpul_server.settings.redis_url import parse
from simpul_server.store.topology.sentinel import Sentinels
from tests.harness.support import DEADLINE_S

TIMEOUT_S = 4 * DEADLINE_S
"""A timeout that no slow machine reaches."""
OK = b"*2\r\n$2\r\nok\r\n$1\r\n7\r\n"
HANG_UP = b""
HOLD = b"?"
"""Not sent: this reply and those after it wait for `release`."""

Answer = Callable[[list[bytes]], bytes | None]


class Node:
    """A fake server that records its commands. `answer` overrides its default replies."""

    def __init__(self) -> None:
        self.received: list[list[bytes]] = []
        self.answer: Answer = lambda _: None
        self.role = "master"
        self.earlier_replication_id = "0" * 40
        self.release = asyncio.Event()
        self.address = ""
        self._server: asyncio.Server | None = None

    async def start(self) -> None:
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", 0)
        self.address = f"127.0.0.1:{self._server.sockets[0].getsockname()[1]}"

    async def stop(self) -> None:
        assert self._server
        self.release.set()
        self._server.close()

    def calls(self) -> list[bytes]:
        return [command[0] for command in self.received if command[0] in (b"EVALSHA", b"ASKING")]

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        commands = hiredis.Reader()
        tries_rights = False
        """What a new connection tries, from EVAL to CONFIG, is no matter of these tests."""
        try:
            while data := await reader.read(65536):
                commands.feed(data)
                while (command := commands.gets()) is not False:
                    if tries_rights or command[0] == b"EVAL":
                        tries_rights = command[0] != b"CONFIG"
                        writer.write(self._usual(command))
                        continue
                    self.received.append(command)
                    reply = self.answer(command)
                    if reply == HANG_UP:
                        return
                    if reply == HOLD:
                        await self.release.wait()
                        reply = OK
                    writer.write(self._usual(command) if reply is None else reply)
        except ConnectionError:
            return
        finally:
            writer.close()

    def _usual(self, command: list[bytes]) -> bytes:
        if command[0] == b"INFO":
            fields = {"run_id": self.address, "master_replid": "r", "role": self.role, "redis_version": "7"}
            fields["master_replid2"] = self.earlier_replication_id
            return bulk("".join(f"{name}:{value}\r\n" for name, value in {**fields, "loading": 0}.items()))
        return b"+OK\r\n"


def bulk(text: str) -> bytes:
    return b"$%d\r\n%s\r\n" % (len(text), text.encode())


def array(*parts: bytes) -> bytes:
    return b"*%d\r\n%s" % (len(parts), b"".join(parts))


def error(text: str) -> bytes:
    return b"-" + text.encode() + b"\r\n"


@asynccontextmanager
async def served(count: int) -> AsyncIterator[list[Node]]:
    async with AsyncExitStack() as stack:
        nodes = [Node() for _ in range(count)]
        for node in nodes:
            await node.start()
            stack.push_async_callback(node.stop)
        yield nodes


def sentinels(*nodes: Node) -> Sentinels:
    url = f"redis+sentinel://{','.join(node.address for node in nodes)}/orders"
    return Sentinels(parse(url), client_name="t", timeout_s=TIMEOUT_S)
