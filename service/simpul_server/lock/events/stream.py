"""Event stream for clients that watch locks."""

import asyncio
import logging
from collections.abc import AsyncGenerator

from simpul_server.api.event_stream_limits import QUIET_S
from simpul_server.errors import SimpulError
from simpul_server.lock.events.dispatch import Watching
from simpul_server.lock.events.watcher import WatchedLocks

log = logging.getLogger("simpul.lock")

RETRY_DELAY_S = 0.2
"""Pause before the next attempt if Redis did not return the state of a lock."""


async def lock_events(watching: Watching, watched: WatchedLocks, last_event_id: str) -> AsyncGenerator[bytes, None]:
    """Events for one client, as text. Raises FieldInvalid and store errors, but only before the first
    event."""
    watcher, first_events = await watching.open(watched, last_event_id)
    try:
        yield first_events
        while not watcher.is_over:
            try:
                events = await watching.next_events(watcher)
            except SimpulError as error:
                log.debug("a watcher waits for Redis: %s", error.detail)
                await asyncio.sleep(RETRY_DELAY_S)
                continue
            if events:
                yield events
            try:
                async with asyncio.timeout(QUIET_S):
                    await watcher.wait_for_events()
            except TimeoutError:
                yield b""
    finally:
        watching.leave(watcher)
