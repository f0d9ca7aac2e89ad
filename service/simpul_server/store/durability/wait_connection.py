"""The connection on which a barrier calls WAIT. It cannot be the main connection, because WAIT blocks it."""

import contextlib
from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Any, NamedTuple

import hiredis

from simpul_server.error_registry import StoreBusy
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection import incarnation as identity
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.multiplexer import Multiplexer

WAIT_MS = 100
FSYNC_WAIT_MS = 2_500
"""The timeout of WAITAOF. With `appendfsync everysec`, an fsync may take up to two seconds to happen."""

pack: Callable[[tuple[Any, ...]], bytes] = lru_cache(hiredis.pack_command)
INFO = pack(("INFO", "replication"))
_PING = pack(("PING",))
_WAIT_FOR_FSYNC = pack(("WAITAOF", 1, 0, FSYNC_WAIT_MS))


class Replies(NamedTuple):
    """The replies to the commands of one round."""

    first: list[Any]
    """Those to the commands before WAIT."""
    has_wait_failed: bool
    is_synced: bool | None
    """Whether WAITAOF confirmed the fsync; None if it was not sent."""
    info: Any
    """The reply to INFO, after the wait."""


class WaitConnection:
    """Connects on demand, and only to one Redis process."""

    def __init__(
        self, server: Callable[[], Server], incarnation: Incarnation, *, client_name: str, timeout_s: float
    ) -> None:
        """`server` returns the primary with the present credentials, and `incarnation` identifies its process."""
        self.server = server
        self.incarnation = incarnation
        self._client_name = client_name
        self._timeout_s = timeout_s
        self._multiplexer: Multiplexer | None = None
        self.is_demoted = False
        """Whether the primary has become a replica."""

    @property
    def is_open(self) -> bool:
        return self._multiplexer is not None

    async def wait(self, first: Sequence[bytes], replica_count: int, *, waits_for_fsync: bool) -> Replies:
        """Send the `first` commands, WAIT, WAITAOF if it is needed, and INFO. Raises DialError or SimpulError.

        They are sent together. So the primary sends each replica one message, with both the barrier's write and the
        request to confirm it.
        """
        multiplexer = self._multiplexer or await self._connect(waits_for_fsync=waits_for_fsync)
        fsync = [_WAIT_FOR_FSYNC] if waits_for_fsync else []
        sent = multiplexer.send_together([*first, pack(("WAIT", replica_count, WAIT_MS)), *fsync, INFO])
        try:
            wait_reply = await sent[len(first)]
            has_wait_failed = isinstance(wait_reply, hiredis.ReplyError)
            # A primary that becomes a replica ends WAIT with this error, and closes the connection.
            if has_wait_failed and str(wait_reply).startswith("UNBLOCKED"):
                self.is_demoted = True
            if fsync and not sent[-1].done():
                # Redis 7.2 notices its fsync only at the next event, which takes up to 100 ms on an idle server.
                multiplexer.send(_PING).cancel()
            info = await sent[-1]
        except BaseException:
            # Cancelling a future that has already failed keeps the event loop from logging its error.
            for reply in sent:
                reply.cancel()
            raise
        is_synced = _confirms_fsync(sent[-2].result()) if fsync else None
        return Replies([reply.result() for reply in sent[: len(first)]], has_wait_failed, is_synced, info)

    def ping(self) -> None:
        if self._multiplexer is not None:
            with contextlib.suppress(StoreBusy):  # earlier pings are still in flight
                self._multiplexer.send(_PING).cancel()

    def close(self, reason: str) -> None:
        if self._multiplexer is not None:
            self._multiplexer.close(reason)

    async def _connect(self, *, waits_for_fsync: bool) -> Multiplexer:
        server = self.server()
        line = await dial(server, client_name=self._client_name, timeout_s=self._timeout_s)

        def forget(_: str) -> None:
            self._multiplexer = None
            line.close()

        try:
            info = await line.execute("INFO")
            if not isinstance(info, bytes) or not self._is_ours(info):
                raise DialError("another server is at that address")
            timeout_s = self._timeout_s + (WAIT_MS + FSYNC_WAIT_MS * waits_for_fsync) / 1000
            multiplexer = Multiplexer(address=server.address, in_flight_max=100, timeout_s=timeout_s, on_lost=forget)
            multiplexer.attach(line.detach())
        except BaseException:
            line.close()
            raise
        self._multiplexer = multiplexer
        return multiplexer

    def _is_ours(self, info: bytes) -> bool:
        """Whether this INFO comes from the primary. It may have become a replica since, in a planned failover."""
        known, now = self.incarnation, identity.parse(info)
        is_demoted = now.role == "slave" and known.has_both_ids and now.run_id == known.run_id
        return is_demoted or identity.is_still(known, info)


def _confirms_fsync(reply: Any) -> bool:
    return isinstance(reply, list) and reply[0] == 1
