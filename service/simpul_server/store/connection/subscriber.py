"""Receives what scripts publish. It uses one connection, and passes messages directly from hiredis to the handlers:
every put sends a message to every node, so a message may cost only microseconds.

Redis does not store publications for a disconnected subscriber. So components that must not miss a message start
over: `on_up` runs whenever all channels are subscribed again. A component that needs to know exactly since when
its own channel is subscribed gives `subscribe` a function for that.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping
from math import inf
from typing import Any

import hiredis

from simpul_server.errors import SimpulError
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection.connector import BACKOFF_FIRST_S, BACKOFF_MOST_S, Locate
from simpul_server.store.connection.dial import DialError, Line, dial

log = logging.getLogger("simpul.store")

PING_EVERY_S = 1.0
SILENCE_S_MAX = 3.0
"""Pings are sent every second. A connection that is silent for this many seconds counts as lost, whatever TCP
reports."""

Handler = Callable[[bytes], None]
OnChange = Callable[[bool], None]
"""Gets True when Redis has confirmed a subscription, and False when it ends or may have missed messages."""
Validate = Callable[[Server, Line], Awaitable[Callable[[], bool]]]
"""Checks that a new connection leads to the server at which messages are published, or raises DialError. Returns a
function that returns whether this is still true."""


def _is_refused_ping(error: str) -> bool:
    """Whether Redis has refused only a PING, because it cannot save its data or the user lacks the permission. The
    subscriptions still work then, and the error proves the connection as well as a PONG does."""
    return error.startswith("MISCONF") or (error.startswith("NOPERM") and "'ping'" in error)


class _PubSubProtocol(asyncio.Protocol):
    def __init__(
        self,
        handlers: Mapping[bytes, Handler],
        on_change: Mapping[bytes, OnChange],
        lost: "asyncio.Future[str]",
        on_ping_reply: Callable[[str], None],
    ) -> None:
        """`on_ping_reply` gets the error, or an empty text for a PONG."""
        self._on_ping_reply = on_ping_reply
        self._handlers = handlers
        self._on_change = on_change
        self._lost = lost
        self._reader = hiredis.Reader()
        self._missing = set(handlers)
        self.is_settled = asyncio.Event()
        """Set once all channels are subscribed, or the connection has ended."""
        self._loop = asyncio.get_running_loop()
        self.last_received_at = self._loop.time()

    def data_received(self, data: bytes) -> None:
        self.last_received_at = self._loop.time()
        try:
            self._reader.feed(data)
            while (reply := self._reader.gets()) is not False:
                if isinstance(reply, hiredis.ReplyError):
                    if _is_refused_ping(str(reply)):
                        self._on_ping_reply(str(reply))
                    else:
                        self.end(str(reply))
                elif reply[0] == b"message":
                    handler = self._handlers.get(reply[1])
                    if handler is not None:  # otherwise the message was in flight when the channel was unsubscribed
                        handler(reply[2])
                elif reply[0] == b"subscribe":
                    if reply[1] in self._on_change:
                        self._on_change[reply[1]](True)
                    self._missing.discard(reply[1])
                    if not self._missing:
                        self.is_settled.set()
                elif reply[0] == b"pong":
                    self._on_ping_reply("")
        except hiredis.ProtocolError as error:
            self.end(str(error))

    def connection_lost(self, exc: Exception | None) -> None:
        self.end(str(exc or "Redis closed the connection"))

    def end(self, reason: str) -> None:
        if not self._lost.done():
            self._lost.set_result(reason)
        self.is_settled.set()


class Subscriber(background.Daemon, work="redis subscriber"):
    """Keeps the subscriptions. Handlers run on the event loop, and must not block or raise errors."""

    def __init__(
        self,
        locate: Locate,
        *,
        client_name: str,
        timeout_s: float,
        on_up: Callable[[], None],
        validate: Validate | None = None,
        failures: FailureLog | None = None,
        part: str | None = None,
    ) -> None:
        """Subscribers that share `failures` share one warning, and each has its own `part` in it."""
        self._failures = failures or FailureLog("subscribing to Redis")
        self._part = part
        self._locate = locate
        self._client_name = client_name
        self._timeout_s = timeout_s
        self._on_up = on_up
        self._validate = validate
        self._is_current: Callable[[], bool] = lambda: True
        self._handlers: dict[bytes, Handler] = {}
        self._on_change: dict[bytes, OnChange] = {}
        self._end: Callable[[str], None] = lambda _: None
        self._address = ""
        self._ping_errors: dict[str, str] = {}
        """By address: the code of the error that was logged for a server which refuses pings."""
        self._transport: asyncio.Transport
        """The transport of the connection, while `is_up`."""
        self.is_up = False
        self.is_refused_for_memory = False
        """Whether the last attempt failed because Redis is above `maxmemory`, where Redis 8.8 refuses SUBSCRIBE."""
        self.last_contact_s = -inf
        """When the server last responded, on the steady clock. It is updated with each ping."""

    def subscribe(self, channel: bytes, handler: Handler, on_change: OnChange | None = None) -> None:
        """Subscribe a handler to a channel, now or as soon as there is a connection."""
        self._handlers[channel] = handler
        if on_change is not None:
            self._on_change[channel] = on_change
        self._send(b"SUBSCRIBE", channel)

    def unsubscribe(self, channel: bytes) -> None:
        del self._handlers[channel]
        if channel in self._on_change:
            self._on_change.pop(channel)(False)
        self._send(b"UNSUBSCRIBE", channel)

    def resubscribe(self) -> None:
        """Resubscribe as after a gap, in which anything may have changed without a message."""
        if self.is_up:
            self._interrupt()
            for channel in self._on_change:
                self._send(b"SUBSCRIBE", channel)  # Redis confirms it once more
            self._on_up()

    def _interrupt(self) -> None:
        for on_change in self._on_change.values():
            on_change(False)

    def _send(self, command: bytes, channel: bytes) -> None:
        """Sends a command if all channels are subscribed already. A new connection subscribes to all channels of that
        time anyway.
        """
        if self.is_up:
            parts: Any = (command, channel)
            self._transport.write(hiredis.pack_command(parts))

    def follow(self) -> None:
        """End the connection if messages are published elsewhere now. Its server may still reply to pings."""
        if not self._is_current():
            self._end("the node now uses another server")

    async def _run(self) -> None:
        backoff_s = BACKOFF_FIRST_S
        while True:
            try:
                reason = await self._run_connection()
                backoff_s = BACKOFF_FIRST_S
                log.warning("subscription at %s lost: %s", self._address, reason)
            except (DialError, SimpulError, TimeoutError, OSError) as error:
                reason = str(error)
                self._failures.failed(error, self._part)
                backoff_s = min(backoff_s * 2, BACKOFF_MOST_S)
            self.is_refused_for_memory = reason.startswith("OOM ")
            await asyncio.sleep(backoff_s * system_calls.rng.uniform(0.5, 1.0))

    async def _run_connection(self) -> str:
        server = await self._locate()
        line = await dial(server, client_name=self._client_name, timeout_s=self._timeout_s)
        lost: asyncio.Future[str] = asyncio.get_running_loop().create_future()
        protocol = _PubSubProtocol(self._handlers, self._on_change, lost, self._log_ping_reply)
        self._address, self._end, self._is_current = server.address, protocol.end, lambda: True
        try:
            if self._validate is not None:
                self._is_current = await self._validate(server, line)
                self.follow()
            transport = line.detach()
            transport.set_protocol(protocol)
            subscribed_to = dict.fromkeys(self._handlers)
            parts: Any = (b"SUBSCRIBE", *subscribed_to)
            transport.write(hiredis.pack_command(parts))
            async with asyncio.timeout(self._timeout_s):
                await protocol.is_settled.wait()
            if lost.done():
                raise ConnectionError(lost.result())
            self._transport, self.is_up = transport, True
            self._failures.succeeded(self._part)
            for channel in self._handlers.keys() - subscribed_to.keys():
                self._send(b"SUBSCRIBE", channel)
            for channel in subscribed_to.keys() - self._handlers.keys():
                self._send(b"UNSUBSCRIBE", channel)
            self._on_up()
            return await self._until_lost(transport, protocol, lost)
        finally:
            self.is_up = False
            self._interrupt()
            line.close()

    def _log_ping_reply(self, error: str) -> None:
        """Logs an error when it begins and when it ends."""
        code, logged_code = error.partition(" ")[0], self._ping_errors.pop(self._address, "")
        has_logged_error_ended = logged_code not in ("", code)
        if has_logged_error_ended:
            log.info("Redis at %s no longer replies with %s", self._address, logged_code)
        if code:
            self._ping_errors[self._address] = code
            if code != logged_code:
                log.warning("Redis at %s replies with an error: %s", self._address, error)

    async def _until_lost(
        self, transport: asyncio.Transport, protocol: _PubSubProtocol, lost: "asyncio.Future[str]"
    ) -> str:
        loop = asyncio.get_running_loop()
        while True:
            done, _ = await asyncio.wait([lost], timeout=background.until_beat_s(PING_EVERY_S))
            silent_s = loop.time() - protocol.last_received_at
            self.last_contact_s = steady_s() - silent_s
            if done:
                return lost.result()
            if silent_s > SILENCE_S_MAX:
                return f"silent for {SILENCE_S_MAX:g} s"
            transport.write(b"PING\r\n")
