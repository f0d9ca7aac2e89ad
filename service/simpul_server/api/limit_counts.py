"""Counts requests and connections that exceed a limit, and logs them by limit once a minute."""

import logging
from collections import Counter
from typing import NamedTuple

from simpul_server.error_registry import BY_CODE
from simpul_server.errors import SimpulError
from simpul_server.runtime.clock import steady_s

log = logging.getLogger("simpul.http")

LOG_EVERY_S = 60.0


class Limit(NamedTuple):
    """A row of docs/reference/limits.md."""

    name: str
    """The label of the metric."""
    setting: str
    """The environment variable that sets the limit."""
    about: str
    code: str = ""
    """The error code of the refusal that the client gets."""
    otherwise: str = ""
    """What happens instead of the refusal or before it."""

    @property
    def outcome(self) -> str:
        """What happens to the client."""
        refusal = self.code and f"{BY_CODE[self.code].status} [{self.code}](errors.md#{self.code})"
        return "; ".join(filter(None, (refusal, self.otherwise)))


HEAD_BYTES = Limit("head_bytes", "SIMPUL_HEAD_BYTES", "request line and headers of one request", "head_too_large")
HEADERS = Limit("headers", "SIMPUL_HEADERS", "headers of one request", "head_too_large")
BODY_BYTES = Limit("body_bytes", "SIMPUL_BODY_BYTES", "body of one request", "body_too_large")
HEAD_TIME = Limit(
    "head_time",
    "SIMPUL_HEAD_MS",
    "time until the head of a request has arrived, or until a new connection sends its first byte, also with TLS",
    "request_timeout",
    "if nothing was sent, the connection is closed",
)
BODY_TIME = Limit("body_time", "SIMPUL_BODY_MS", "time until the body of a request has arrived", "request_timeout")
STALL = Limit(
    "stall",
    "SIMPUL_STALL_MS",
    "time in which a client reads nothing of its response",
    otherwise="the connection is closed",
)
BUFFERS = Limit(
    "buffers",
    "SIMPUL_BUFFER_BYTES",
    "memory for incomplete requests and unread responses of all clients together. The slowest clients "
    "are disconnected first, if they hold more than an equal share",
    "buffers_full",
    "if the response has begun, the connection is closed",
)
CONNECTIONS = Limit(
    "connections",
    "SIMPUL_CONNECTIONS",
    "connected clients. 0 means as many as the limit for open files allows",
    "connections_full",
    "before that, the connections that have been idle longest are closed, then those whose client has sent nothing "
    "more of its request for 1 s, or read nothing of its response",
)
PIPELINE = Limit(
    "pipeline",
    "SIMPUL_PIPELINE_BYTES",
    "bytes that a client sends behind a request that waits. The node must read them to notice a disconnect",
    otherwise="the connection is closed",
)
FILL_WAITERS = Limit(
    "fill_waiters",
    "SIMPUL_PARKED",
    "requests that wait until another caller has computed a cache value, or until one changes",
    otherwise="a get returns immediately, as if its `wait_ms` were over; "
    "`/cache/wait` gets 429 [readers_full](errors.md#readers_full)",
)
HOST = Limit("host", "SIMPUL_HOSTS", "host names of this node", "host_unknown")
ORIGIN = Limit("origin", "SIMPUL_HOSTS", "web pages that may send requests", "origin_foreign")
MALFORMED = Limit("malformed", "", "bytes that are not a valid HTTP/1.1 request", "request_malformed")

ALL = (
    *(HEAD_BYTES, HEADERS, BODY_BYTES, HEAD_TIME, BODY_TIME, STALL, BUFFERS, CONNECTIONS, PIPELINE),
    Limit("lock_waiters", "SIMPUL_PARKED", "requests that wait for a lock", "lock_waiters_full"),
    Limit(
        "consumers",
        "SIMPUL_PARKED",
        "requests that wait for a message; as many again for a job or a cancel",
        "consumers_full",
    ),
    FILL_WAITERS,
    Limit("watchers", "SIMPUL_WATCHERS", "streams of events that are open", "watchers_full"),
    Limit(
        "store",
        "SIMPUL_STORE_WAIT_MS",
        "time for which a request waits when Redis is slower than its callers",
        "store_busy",
    ),
    Limit(
        "store_memory",
        "SIMPUL_STORE_MEMORY_PERCENT",
        "memory of Redis that messages, cache values and schedules may fill, as a share of `maxmemory`",
        "store_nearly_full",
    ),
    Limit(
        "lease_memory",
        "SIMPUL_LEASE_MEMORY_PERCENT",
        "memory of Redis up to which locks with leases of more than 60 s are granted, as a share of `maxmemory`",
        "long_lease_refused",
    ),
    *(HOST, ORIGIN, MALFORMED),
)
OF_ERROR = {limit.code: limit for limit in ALL}
"""By error code."""


class LimitCounts:
    def __init__(self) -> None:
        self.counts = Counter({limit.name: 0 for limit in ALL})
        self._unlogged: Counter[str] = Counter()
        self._logged_at_s = -LOG_EVERY_S
        self._last = ""

    def count(self, limit: Limit, who: str = "") -> None:
        self.counts[limit.name] += 1
        self._unlogged[limit.name] += 1
        self._last = who
        self.log_if_due()

    def count_error(self, error: SimpulError) -> None:
        """Count an error, if it is about a limit."""
        limit = OF_ERROR.get(error.code)
        if limit is not None:
            self.count(limit)

    def log_if_due(self) -> None:
        """Log the new counts if the last line is at least a minute old. Call this periodically."""
        now_s = steady_s()
        if not self._unlogged or now_s - self._logged_at_s < LOG_EVERY_S:
            return
        numbers = ", ".join(f"{name} {number}" for name, number in self._unlogged.items())
        last = f"; the last was {self._last}" if self._last else ""
        log.warning("clients exceeded limits and were refused or disconnected: %s%s", numbers, last)
        self._unlogged.clear()
        self._logged_at_s = now_s
