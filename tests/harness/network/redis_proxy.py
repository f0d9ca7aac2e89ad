"""A `proxy.Proxy` that edits INFO and refuses commands, so that a real Redis looks like a managed one."""

import asyncio
import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import hiredis

from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import RedisServer

_INFO = re.compile(rb"\$(\d+)\r\n(?=# \w+\r\n)")
_REFUSAL = ("EVAL", "return redis.error_reply('ERR refused by the provider')", 0)


def is_keyless_script(command: list[bytes]) -> bool:
    return command[0] in (b"EVAL", b"EVALSHA") and command[2] == b"0"


class ManagedRedisProxy(Proxy):
    """INFO lacks the `hidden` fields, and has those of `fixed` with their values."""

    def __init__(self, thread: ProxyThread, target_port: int, hidden: tuple[str, ...], fixed: dict[str, str]) -> None:
        self._hidden, self._fixed = hidden, fixed
        self.refuses: Callable[[list[bytes]], bool] = lambda _: False
        """Selects the commands that get an error reply."""
        self._parsers: defaultdict[asyncio.StreamReader, hiredis.Reader] = defaultdict(hiredis.Reader)
        super().__init__(thread, target_port)
        self.url = f"redis://127.0.0.1:{self.port}"

    async def edit_request(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        parser, edited = self._parsers[rest], b""
        parser.feed(chunk)
        while command := parser.gets():
            edited += hiredis.pack_command(_REFUSAL if self.refuses(command) else tuple(command))
        return edited

    async def edit_reply(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        edited = b""
        while found := _INFO.search(chunk):
            end = found.end() + int(found[1])
            chunk += await rest.readexactly(max(0, end - len(chunk)))
            info = self._edit_info(chunk[found.end() : end].decode()).encode()
            edited += b"%b$%d\r\n%b" % (chunk[: found.start()], len(info), info)
            chunk = chunk[end:]
        return edited + chunk

    def _edit_info(self, info: str) -> str:
        lines = ((line.partition(":")[0], line) for line in info.split("\r\n"))
        kept = ((name, line) for name, line in lines if not name.startswith(self._hidden))
        return "\r\n".join(f"{name}:{self._fixed[name]}" if name in self._fixed else line for name, line in kept)


@contextmanager
def proxied(target: RedisServer, *hidden: str, **fixed: str) -> Iterator[ManagedRedisProxy]:
    thread = ProxyThread()
    try:
        yield ManagedRedisProxy(thread, target.port, hidden, fixed)
    finally:
        thread.stop()
