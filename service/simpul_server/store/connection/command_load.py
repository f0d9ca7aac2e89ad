"""Distinguishes an overloaded Redis from one that waits for its disk, by the time that it spends in commands.

Both reply late. But an fsync takes as long for a hundred calls as for one, so sending fewer calls only makes it worse.
"""

import asyncio
import math
import re
from collections.abc import Callable
from typing import Any

PROBE_EVERY_S = 0.1
BUSY_SHARE = 0.5
"""Redis is busy if commands take this share of its time."""
STILL_BUSY_SHARE = 0.2
"""Replaces BUSY_SHARE while Redis is busy, because the node then sends fewer calls for each fsync."""
VALID_S = 3.0
"""How long a measurement counts. Probes are sent only while calls are held back or late."""

_INFO = b"*2\r\n$4\r\nINFO\r\n$12\r\ncommandstats\r\n"
_COMMAND_TIME = re.compile(rb"cmdstat_([^:]+):calls=\d+,usec=(\d+)")


class CommandLoad:
    def __init__(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._is_probing = False
        self._measured_at_s = -math.inf
        self._command_s = 0.0
        self._was_busy = False

    def is_busy(self, now_s: float) -> bool:
        """False without a recent measurement."""
        return self._was_busy and now_s - self._measured_at_s < VALID_S

    def probe(self, send: Callable[[bytes], "asyncio.Future[Any]"], now_s: float) -> None:
        """Measure again if that is due. Raises the errors of `send`."""
        if not self._is_probing and now_s - self._measured_at_s >= PROBE_EVERY_S:
            send(_INFO).add_done_callback(self._on_reply)
            self._is_probing = True

    def _on_reply(self, reply: "asyncio.Future[Any]") -> None:
        self._is_probing = False
        if reply.exception() is not None:
            return  # the connection has ended
        now_s, command_s = self._loop.time(), _command_s(reply.result())
        share = (command_s - self._command_s) / (now_s - self._measured_at_s)
        self._was_busy = share > (STILL_BUSY_SHARE if self._was_busy else BUSY_SHARE)
        self._measured_at_s, self._command_s = now_s, command_s


def _command_s(info: Any) -> float:
    """The total time of all commands. Those inside scripts are also listed on their own, and must count only once."""
    times = _COMMAND_TIME.findall(info) if isinstance(info, bytes) else []
    in_scripts_us = sum(int(us) for name, us in times if name.startswith((b"eval", b"fcall")))
    in_others_us = sum(int(us) for _, us in times) - in_scripts_us
    return max(in_scripts_us, in_others_us) / 1e6
