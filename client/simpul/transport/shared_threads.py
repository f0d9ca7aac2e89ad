"""Background threads that work for all callers of a client, such as those that renew locks."""

from __future__ import annotations

import sys
import threading
from collections.abc import Callable
from contextvars import Context

from simpul.common.process import start_thread
from simpul.transport import tracing


def start_shared_thread(name: str, function: Callable[..., object], *arguments: object) -> threading.Thread:
    """Starts a thread without the span, baggage or job of its first caller, which would apply to all later work.

    Free-threaded Python passes all context variables to a new thread, and OpenTelemetry's instrumentation of threading
    passes its own. Elsewhere, Sentry still passes its scope, so that errors in the thread keep the program's tags.
    """
    if getattr(sys.flags, "thread_inherit_context", False):
        return Context().run(start_thread, name, function, *arguments)
    with tracing.empty_context():
        return start_thread(name, function, *arguments)
