"""Opens the connections of a link: finds the primary, dials it, and pauses between attempts."""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from typing import Any

from simpul_server.errors import SimpulError
from simpul_server.runtime import background, system_calls
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection import incarnation as identity
from simpul_server.store.connection.dial import DialError, Line, dial
from simpul_server.store.connection.examination import read_info

BACKOFF_FIRST_S = 0.05
BACKOFF_MOST_S = 0.5
LOCATE_AGAIN_S = 0.2
"""How often a pending attempt to connect checks whether another server has become the primary."""
_DIALS_FOR_A_PROCESS = 12
"""The most connections that are opened in search of one Redis process, if its address leads to several."""

Locate = Callable[[], Awaitable[Server]]
"""Returns the server to connect to. It is called for every new connection. Raises DialError or SimpulError."""


class Connector:
    def __init__(self, locate: Locate, *, client_name: str, timeout_s: float) -> None:
        self._locate = locate
        self._client_name = client_name
        self._timeout_s = timeout_s
        self._backoff_s = BACKOFF_FIRST_S
        self._reconnect_now = asyncio.Event()
        self.announced = ""
        """The primary's address, if Sentinel or the log has named one since this connection attempt began."""
        self.wanted_run_id = ""
        """The process that the next connection should reach, if its address leads to several."""

    async def locate(self) -> Server:
        """Begins an attempt, and returns the server to connect to."""
        self.announced = ""
        return await self._locate()

    async def open_line(self, server: Server) -> Line:
        """Connects to the server. If its address leads to several processes, the wanted one is preferred."""
        return await self._dial_wanted(server) or await self._dial(server)

    def require_still_primary(self, server: Server) -> None:
        """Raises DialError if another server was announced during this attempt."""
        if self.announced not in ("", server.address):
            raise DialError("another server has become the primary")

    async def pause(self, *, has_failed: bool) -> None:
        """Waits between two attempts, longer after each failed one."""
        self._backoff_s = min(self._backoff_s * 2, BACKOFF_MOST_S) if has_failed else BACKOFF_FIRST_S
        max_s = self._backoff_s * system_calls.rng.uniform(0.5, 1.0)
        if self._reconnect_now.is_set():
            await asyncio.sleep(min(max_s, BACKOFF_FIRST_S))
        else:
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(self._reconnect_now.wait(), max_s)
        self._reconnect_now.clear()

    def hurry(self) -> None:
        """Ends the current pause. During an attempt, this makes the next pause minimal."""
        self._reconnect_now.set()

    async def _dial_wanted(self, server: Server) -> Line | None:
        """A connection to the process with `wanted_run_id`; None if there is none."""
        run_id, self.wanted_run_id = self.wanted_run_id, ""
        if not run_id:
            return None
        for _ in range(_DIALS_FOR_A_PROCESS):
            with contextlib.ExitStack() as cleanup:
                line = cleanup.enter_context(contextlib.closing(await self._dial(server)))
                if identity.parse(await read_info(line, self._timeout_s)).run_id == run_id:
                    cleanup.pop_all()
                    return line
        return None

    async def _dial(self, server: Server) -> Line:
        """Connect to the server, but give up as soon as another server becomes the primary.

        A host that is down does not refuse the connection, so the attempt would otherwise last until its timeout.
        """
        dialing = asyncio.ensure_future(dial(server, client_name=self._client_name, timeout_s=self._timeout_s))
        replaced = background.finite(self._until_replaced(server), "locating the primary")
        try:
            either: list[asyncio.Future[Any]] = [dialing, replaced]
            await asyncio.wait(either, return_when=asyncio.FIRST_COMPLETED)
            if replaced.done():
                self._reconnect_now.set()
                raise DialError("another server has become the primary")
        except BaseException:
            dialing.add_done_callback(_close_line)
            dialing.cancel()
            raise
        finally:
            replaced.cancel()
        return dialing.result()

    async def _until_replaced(self, server: Server) -> None:
        while True:
            await asyncio.sleep(LOCATE_AGAIN_S)
            with contextlib.suppress(DialError, SimpulError):
                if (await self._locate()).address != server.address:
                    return


def _close_line(dialing: "asyncio.Future[Line]") -> None:
    if not dialing.cancelled() and dialing.exception() is None:
        dialing.result().close()
