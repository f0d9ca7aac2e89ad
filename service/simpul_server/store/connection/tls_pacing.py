"""Decides when calls on a TLS connection should wait, so that they are sent together.

Redis reads only one TLS record of a connection in each iteration of its event loop. With `appendfsync always`, each
iteration includes an fsync. So twenty small writes to the socket would cost twenty fsyncs, and one large write only
one.
"""

from collections import deque

WRITES_MAX = 2
"""Redis works on one write, and the other one waits in its socket."""
OVERDUE_ROUND_TRIPS = 2
"""A younger write may only be travelling, so a distant Redis gets its calls without a delay."""


class TlsPacing:
    def __init__(self) -> None:
        self._writes: deque[tuple[int, float]] = deque()
        """For each write in flight: how many replies the connection has after its last one, and when it was sent."""

    def admit_write(self, *, calls: int, replies: int, now_s: float, round_trip_s: float) -> bool:
        """Records a write, or returns False if it should wait for the next reply.

        `calls` and `replies` are the totals of the connection, including the calls of this write.
        """
        writes = self._writes
        while writes and writes[0][0] <= replies:
            writes.popleft()
        if len(writes) >= WRITES_MAX and now_s - writes[0][1] > OVERDUE_ROUND_TRIPS * round_trip_s:
            return False
        writes.append((calls, now_s))
        return True
