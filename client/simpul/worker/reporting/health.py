"""Whether the workers of a program can fetch messages, and the HTTP endpoint that reports this to probes."""

from __future__ import annotations

import asyncio
import logging
import math
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from http import HTTPStatus

from simpul.common.clock import steady_s
from simpul.error import SimpulError

UNAUTHENTICATED_EXIT_S = 30.0
"""How long `simpul worker` retries a key that was never accepted. A new key may need a moment to reach all nodes."""
_PROBE_TIMEOUT_S = 5.0
_ADDRESS = re.compile(r"(?:(?P<host>[\w.-]+):|\[(?P<ipv6>[\w:.%]+)\]:)?(?P<port>\d{1,5})", re.ASCII)
_PORT_MAX = 65535
_log = logging.getLogger("simpul")


class HealthEndpointError(OSError, ValueError):
    """The address of the health endpoint is invalid or unavailable."""


def parse_address(text: str) -> tuple[str, int]:
    """Splits "[HOST:]PORT". Raises HealthEndpointError."""
    match = _ADDRESS.fullmatch(str(text))
    if match is None or not 0 < int(match["port"]) <= _PORT_MAX:
        raise HealthEndpointError(f"health: {text!r} is not a port or HOST:PORT, such as 8080 or 0.0.0.0:8080")
    return match["host"] or match["ipv6"] or "127.0.0.1", int(match["port"])


class Health:
    """The latest outcome for each reporter: the fetch loop of a topic, or a heartbeat."""

    def __init__(self, exit_after_s: float = math.inf) -> None:
        self._exit_after_s = exit_after_s
        self._problems: dict[object, str] = {}
        self._unauthenticated: set[object] = set()
        self._has_authenticated = False
        self._first_401_at = math.inf

    @property
    def is_live(self) -> bool:
        """False if the nodes refuse the key of a worker."""
        return not self._unauthenticated

    def is_ok(self, reporter: object) -> bool:
        return reporter not in self._problems

    def on_start(self, reporter: object) -> None:
        self._problems[reporter] = "starting"

    def on_success(self, reporter: object) -> None:
        self._has_authenticated = True
        self._problems.pop(reporter, None)
        self._unauthenticated.discard(reporter)

    def on_error(self, reporter: object, error: SimpulError) -> None:
        """Raises `error` if no key was ever accepted, and nodes have responded with 401 for `exit_after_s`."""
        self._problems[reporter] = error.code or "no_response"
        if error.status == HTTPStatus.FORBIDDEN:
            self._has_authenticated = True
            self._unauthenticated.discard(reporter)
        elif error.status == HTTPStatus.UNAUTHORIZED:
            if not self._unauthenticated:
                _log.error("This worker cannot authenticate, so it gets no messages: %s", error)
            self._unauthenticated.add(reporter)
            self._first_401_at = min(self._first_401_at, steady_s())
            if not self._has_authenticated and steady_s() - self._first_401_at >= self._exit_after_s:
                raise error

    @asynccontextmanager
    async def serving(self, host: str, port: int) -> AsyncIterator[None]:
        """Serves /livez and /readyz during this block, in the workers' event loop: if that hangs, probes time out."""
        try:
            server = await asyncio.start_server(self._respond, host, port)
        except (OSError, UnicodeError) as error:
            raise HealthEndpointError(f"The health endpoint cannot listen on {host}:{port}: {error}") from error
        with closing(server):
            yield

    def _probe(self, path: bytes) -> tuple[HTTPStatus, str]:
        # A restart does not end an outage of the cluster, but it does load a new key.
        failing = {b"/livez": self._unauthenticated, b"/readyz": set(self._problems)}.get(path)
        if failing is None:
            return HTTPStatus.NOT_FOUND, "Use /livez or /readyz."
        if failing:
            return HTTPStatus.SERVICE_UNAVAILABLE, " ".join(sorted({self._problems[reporter] for reporter in failing}))
        return HTTPStatus.OK, "ok"

    async def _respond(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        # A TCP probe or a port scan sends no request, and needs no response.
        with closing(writer), suppress(OSError, EOFError, asyncio.LimitOverrunError):
            async with asyncio.timeout(_PROBE_TIMEOUT_S):
                method, _, rest = (await reader.readuntil(b"\r\n\r\n")).partition(b" ")
            status, text = self._probe(rest.partition(b" ")[0].partition(b"?")[0])
            body = f"{text}\n".encode()
            head = (
                f"HTTP/1.1 {status.value} {status.phrase}\r\n"
                f"Content-Type: text/plain\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n"
            )
            writer.write(head.encode() + (b"" if method == b"HEAD" else body))
