"""TLS contexts for the connections to Redis and its sentinels.

Creating one takes 60 to 90 ms, because all certificates that the machine trusts are read. So each is created once, in
a thread, and again only if one of its own files has changed.
"""

import asyncio
import os
import threading
from ssl import SSLContext
from typing import Any

_OWN_FILES = ("ca_certs", "certfile", "keyfile")
_FileVersion = tuple[int, int, int]
"""Inode, size and time of the last change. They differ if the file was replaced."""

_contexts: dict[tuple[str, ...], tuple[list[_FileVersion], SSLContext]] = {}
"""By the options of REDIS_URL: the files that were read, and the context made from them."""
_lock = threading.Lock()


async def prepare(connection: Any) -> None:
    """Give a connection of redis-py its TLS context, which it would otherwise create on the event loop.

    Raises OSError if a certificate cannot be read. A connection without TLS needs nothing.
    """
    settings = getattr(connection, "ssl_context", None)
    if settings is not None:
        settings.context = await asyncio.to_thread(_context_of, settings)


def _context_of(settings: Any) -> SSLContext:
    options = tuple(str(getattr(settings, name)) for name in settings.__slots__ if name != "context")
    with _lock:
        files = [_file_version(path) for name in _OWN_FILES if (path := getattr(settings, name))]
        known = _contexts.get(options)
        if known is None or known[0] != files:
            context: SSLContext = settings.get()
            _contexts[options] = known = files, context
        return known[1]


def _file_version(path: str) -> _FileVersion:
    found = os.stat(path)
    return found.st_ino, found.st_size, found.st_mtime_ns
