"""Waiting in code that SQLAlchemy runs either in a thread or in a greenlet of an event loop."""

from __future__ import annotations

import asyncio
import time

from sqlalchemy import util

await_ = getattr(util, "await_", None) or util.await_only  # its name in SQLAlchemy 2.0
_POLL_S = 0.002


def pause(*, is_async: bool) -> None:
    """Waits between two polls. Polling works across threads and event loops alike."""
    if is_async:
        await_(asyncio.sleep(_POLL_S))
    else:
        time.sleep(_POLL_S)
