"""Detects whether the other side has closed a connection, even if the event loop has not reported this yet."""

import select
import socket
from collections.abc import Callable
from functools import partial

from simpul_server.runtime import system_calls


def watch_hang_up(descriptor: int) -> Callable[[], object]:
    """A function whose result is true once the other side has closed this socket."""
    poll = system_calls.poll()
    if (hang_up := getattr(select, "POLLRDHUP", None)) is not None:
        poll.register(descriptor, hang_up)
        return partial(poll.poll, 0)
    # Only Linux has that event. Elsewhere the end of a connection looks like data, of which there is none.
    poll.register(descriptor, select.POLLIN)
    return lambda: any(events != select.POLLIN or _is_at_end(descriptor) for _, events in poll.poll(0))


def _is_at_end(descriptor: int) -> bool:
    borrowed = socket.socket(fileno=descriptor)
    try:
        return not borrowed.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT)
    except OSError as error:
        return not isinstance(error, BlockingIOError)
    finally:
        borrowed.detach()
