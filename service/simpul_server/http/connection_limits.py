"""Limits for the connections of clients: how many there may be, how long each step may take, and how much memory all of
them may use.

Each connection is checked once a second and then reports its state. So these limits cost a single request nothing.
"""

import asyncio
import resource
from enum import IntEnum
from heapq import nsmallest
from itertools import islice
from typing import NamedTuple, Protocol

from simpul_server.api.limit_counts import CONNECTIONS
from simpul_server.api.traffic import Traffic
from simpul_server.runtime import background
from simpul_server.runtime.time_slices import StepScheduler
from simpul_server.settings.config import Config

CHECK_INTERVAL_S = 1.0
CHECK_BATCH_SIZE = 20
"""How many connections are checked at once. This takes less than 0.1 ms."""
LINGER_S = 2.0
"""How many seconds a refused client may continue to send. If the connection were closed earlier, the refusal might not
reach the client."""
LONG_BYTES = 64 * 1024
"""Longer requests and responses are added up at once, shorter ones only at the next check."""
OPEN_FILES_MAX = 65_536
"""How many open files a node asks the system for."""
OPEN_FILES_RESERVED = 48
"""At least this many open files are reserved for Redis, the other nodes and the disk. The reserve is an eighth of all
files if that is more."""
SEARCHED_MAX = 4_096
"""How many connections are examined to make room for new ones."""
SEARCHED_PER_CHECK_MAX = 50_000
"""How many connections are examined between two checks in total. Beyond that, new ones are refused, so that the search
does not take too much of the node's time."""
BACKLOG_MAX = 2_048
"""Connections that the system keeps until they are accepted. Half of the reserved files must be enough for them."""
DISCONNECTS_PER_ITERATION = 32
"""How many ended connections are cleaned up in one event-loop iteration, together with their waiting requests."""
PARSED_PER_ITERATION = 8
"""How many connections have long or split requests parsed in one event-loop iteration."""


class Step(IntEnum):
    """The state of a connection. At the connection limit, connections in the first three states are closed first,
    then those in HEAD, BODY and UNREAD that make no progress."""

    REFUSED = 1
    """It was refused, and may finish sending."""
    SILENT = 2
    """It is new, and nothing has arrived."""
    IDLE = 3
    """It is between two requests, or its request is throttled. So a tenant at its quota blocks no other
    clients."""
    HEAD = 4
    BODY = 5
    RESPONDING = 6
    UNREAD = 7
    """A response waits for the client to read it."""


_HOLDING = (Step.HEAD, Step.BODY, Step.RESPONDING, Step.UNREAD)


class State(NamedTuple):
    """The state with its progress. If it stays the same, the connection makes no progress."""

    step: Step
    requests: int
    unread_bytes: int


class Client(Protocol):
    """One connection, as this module sees it."""

    @property
    def address(self) -> str: ...

    def state(self) -> State: ...

    def held_bytes(self) -> int:
        """Bytes of requests that are not decoded yet, and of a response that the client has not read yet."""

    def time_out(self, step: Step) -> None:
        """End the connection, because this step takes too long."""

    def evict(self) -> None:
        """End the connection, because its memory is needed."""

    def abort(self) -> None: ...


class _Seen(NamedTuple):
    state: State
    since_s: float


class Clients:
    """All open connections of a node."""

    def __init__(self, config: Config, traffic: Traffic) -> None:
        self.most = clients_max(config)
        self.backlog = min(BACKLOG_MAX, _reserved_files() // 2)
        self._traffic = traffic
        self._held_bytes_max = config.buffer_bytes_max
        self._timeout_s = {
            Step.REFUSED: LINGER_S,
            Step.SILENT: config.head_ms_max / 1000,
            Step.IDLE: config.idle_ms_max / 1000,
            Step.HEAD: config.head_ms_max / 1000,
            Step.BODY: config.body_ms_max / 1000,
            Step.RESPONDING: float("inf"),
            Step.UNREAD: config.stall_ms_max / 1000,
        }
        self._open: dict[Client, _Seen] = {}
        self._long: dict[Client, int] = {}
        """Clients with a long request or response, with the number of that request, in the order in which these
        began."""
        self._is_memory_check_scheduled = False
        self._is_stopping = False
        self._searched = 0
        self.disconnects = StepScheduler(DISCONNECTS_PER_ITERATION)
        self.parsing = StepScheduler(PARSED_PER_ITERATION)

    async def watch(self) -> None:
        """Check all connections periodically, until cancelled."""
        while True:
            await asyncio.sleep(background.until_beat_s(CHECK_INTERVAL_S))
            self._searched = 0
            await self._check_all()
            self._traffic.limits_met.log_if_due()

    def opened(self, client: Client) -> bool:
        """Add a connection. Returns False if there is no room because all others are busy."""
        if self._is_stopping:
            client.abort()
            return True
        now_s = asyncio.get_running_loop().time()
        if len(self._open) >= self.most:
            if self._searched < SEARCHED_PER_CHECK_MAX:
                self._evict_idle(now_s)
            if len(self._open) >= self.most:
                return False
        self._open[client] = _Seen(client.state(), now_s)
        self._traffic.connections = len(self._open)
        return True

    def closed(self, client: Client) -> None:
        self._open.pop(client, None)
        self._long.pop(client, None)
        self._traffic.connections = len(self._open)

    def stop(self) -> None:
        """The node stops: new connections and those that have sent nothing yet are ended."""
        self._is_stopping = True
        for client in tuple(self._open):
            if client.state().step is Step.SILENT:
                client.abort()

    def abort(self) -> None:
        """End all remaining connections."""
        for client in tuple(self._open):
            client.abort()

    def note_long(self, client: Client) -> None:
        """Note that a client's request or response is long. The total is added up before the next event-loop
        iteration.
        """
        number = client.state().requests
        if self._long.get(client) != number:
            self._long.pop(client, None)
            self._long[client] = number
        if not self._is_memory_check_scheduled:
            self._is_memory_check_scheduled = True
            asyncio.get_running_loop().call_soon(self._enforce_memory_limit)

    async def _check_all(self) -> None:
        """Checks a few connections at a time, spread over half the time until the next check, so that no request waits
        for thousands of checks.
        """
        held: dict[Client, int] = {}
        clients = list(self._open)
        parts = range(0, len(clients), CHECK_BATCH_SIZE)
        for first in parts:
            now_s = asyncio.get_running_loop().time()
            for client in clients[first : first + CHECK_BATCH_SIZE]:
                if client in self._open:
                    self._check(client, now_s, held)
            await asyncio.sleep(CHECK_INTERVAL_S / 2 / len(parts))
        self._end_slowest(held)

    def _check(self, client: Client, now_s: float, held: dict[Client, int]) -> None:
        before, since_s = self._open[client]
        state = client.state()
        if state != before:
            self._open[client] = _Seen(state, now_s)
        elif now_s - since_s >= self._timeout_s[state.step]:
            client.time_out(state.step)
        if state.step in _HOLDING:
            held[client] = client.held_bytes()

    def _evict_idle(self, now_s: float) -> None:
        """Closes some of the connections that have been idle or without progress longest. The next search examines
        others.
        """
        free = []
        searched = tuple(islice(self._open.items(), SEARCHED_MAX))
        self._searched += len(searched)
        for client, seen in searched:
            del self._open[client]
            self._open[client] = seen
            state = client.state()
            idle_s = now_s - seen.since_s if state == seen.state else 0.0
            is_new = idle_s < CHECK_INTERVAL_S
            # A new connection will probably send something soon. A request that has begun may also need only a moment,
            # and so may a client that reads its response.
            if state.step <= Step.IDLE or (state.step is not Step.RESPONDING and not is_new):
                free.append((is_new, state.step, -idle_s, id(client), client))
        for *_, client in nsmallest(1 + len(free) // 16, free):
            self._traffic.limits_met.count(CONNECTIONS, client.address)
            self.closed(client)
            client.abort()

    def _enforce_memory_limit(self) -> None:
        """Ends the connections that have used much memory for longest, until the others are within the limit."""
        self._is_memory_check_scheduled = False
        held = {client: client.held_bytes() for client in self._long}
        for client, size in held.items():
            if size < LONG_BYTES:
                del self._long[client]
        self._end_slowest(held)

    def _end_slowest(self, held: dict[Client, int]) -> None:
        """Ends connections in this order until the others are within the limit. A connection with no more than an equal
        share stays.
        """
        excess_bytes = sum(held.values()) - self._held_bytes_max
        for client, size in held.items():
            if excess_bytes <= 0:
                break
            if size * len(held) > self._held_bytes_max and client in self._open:
                excess_bytes -= size
                self._long.pop(client, None)
                client.evict()


def clients_max(config: Config) -> int:
    """How many clients may be connected at once: the configured number, or fewer if this process may not open enough
    files.
    """
    room = max(1, _open_files() - _reserved_files())
    return min(config.connections_max or room, room)


def _reserved_files() -> int:
    return max(OPEN_FILES_RESERVED, _open_files() // 8)


def _open_files() -> int:
    """How many files this process may open, after it has asked the system for more."""
    limit, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    most = OPEN_FILES_MAX if hard == resource.RLIM_INFINITY else min(hard, OPEN_FILES_MAX)
    while limit < most:
        try:
            resource.setrlimit(resource.RLIMIT_NOFILE, (most, hard))
        except (ValueError, OSError):
            most //= 2  # macOS has a further limit below the hard one
        else:
            return most
    return limit
