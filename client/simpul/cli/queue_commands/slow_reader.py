"""Holds a printed message until the reader of a pipe has read it."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING, Any

from simpul.cli.pipes import wait_until_read
from simpul.common.clock import steady_s
from simpul.transport.wire import RENEWAL_INTERVAL_S_MAX

if TYPE_CHECKING:
    from simpul.blocking import Message

_FIRST_EXTENSION_S = 0.25
"""It comes early, because the topic's visibility timeout is unknown."""
_VISIBILITY_S = 3 * RENEWAL_INTERVAL_S_MAX


def hold_until_read(message: Message[Any]) -> None:
    """Raises BrokenPipeError if the reader of the standard output ends first."""
    extend_at = steady_s() + _FIRST_EXTENSION_S

    def extend_if_due() -> None:
        nonlocal extend_at
        if steady_s() >= extend_at:
            extend_at = steady_s() + RENEWAL_INTERVAL_S_MAX
            message.extend(_VISIBILITY_S)

    wait_until_read(sys.stdout.fileno(), extend_if_due)
