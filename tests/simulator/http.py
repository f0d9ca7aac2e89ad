"""A minimal HTTP client for tests and operators in the simulator. Unlike the chaos client, it returns headers."""

import asyncio
import json
from typing import Any
from urllib.parse import urlsplit

from tests.harness.support import Answer


class Http:
    """One keep-alive connection to the node at `url`. It sends one request at a time.

    Each request carries `headers`. The header names of an answer are in lower case.
    """

    def __init__(self, url: str, headers: dict[str, str] | None = None) -> None:
        self._headers = "".join(f"{name}: {value}\r\n" for name, value in (headers or {}).items())
        self._address = urlsplit(url)
        self._streams: tuple[asyncio.StreamReader, asyncio.StreamWriter] | None = None

    async def post(self, path: str, body: Any, timeout_s: float = 30.0) -> Answer:
        return await self.ask("POST", path, json.dumps(body).encode(), timeout_s)

    async def get(self, path: str, timeout_s: float = 30.0) -> Answer:
        return await self.ask("GET", path, b"", timeout_s)

    async def ask(self, method: str, path: str, body: bytes, timeout_s: float) -> Answer:
        """Send a request. Raises OSError, EOFError or TimeoutError, after which the outcome is unknown."""
        try:
            async with asyncio.timeout(timeout_s):
                if self._streams is None:
                    self._streams = await asyncio.open_connection(self._address.hostname, self._address.port)
                return await self._exchange(method, path, body)
        except BaseException:
            self.close()
            raise

    async def _exchange(self, method: str, path: str, body: bytes) -> Answer:
        assert self._streams is not None
        reader, writer = self._streams
        head = f"{method} {path} HTTP/1.1\r\nhost: {self._address.netloc}\r\ncontent-length: {len(body)}\r\n"
        writer.write(f"{head}{self._headers}\r\n".encode() + body)
        lines = (await reader.readuntil(b"\r\n\r\n")).decode().lower().split("\r\n")
        headers = dict(line.split(": ", 1) for line in lines[1:] if line)
        answer = Answer(int(lines[0].split()[1]), headers, await reader.readexactly(int(headers["content-length"])))
        if headers.get("connection") == "close":
            self.close()
        return answer

    def close(self) -> None:
        if self._streams is not None:
            self._streams[1].transport.abort()
            self._streams = None
