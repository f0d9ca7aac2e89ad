"""What a link knows about its Redis server: its features, memory, clock and replicas, and the node's permissions."""

import asyncio
import contextlib
import logging
from collections.abc import Callable, Collection, Mapping
from typing import Any

import hiredis

from simpul_server.error_registry import StoreBusy
from simpul_server.errors import SimpulError
from simpul_server.runtime.clock import steady_s
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection.clock_watch import ClockWatch
from simpul_server.store.connection.examination import CheckRisks, examine, write_refusal
from simpul_server.store.connection.memory_limit import MemoryLimit, refuse_long_lease
from simpul_server.store.connection.offers import Offers, Risk
from simpul_server.store.connection.redis_permissions import Rights, Send
from simpul_server.store.durability.replication import ReplicaContacts

log = logging.getLogger("simpul.store")

_INFO_MEMORY = b"*2\r\n$4\r\nINFO\r\n$6\r\nmemory\r\n"


class ServerMonitor:
    """Examines the server of each new connection, and refreshes the findings while the connection lasts."""

    def __init__(
        self,
        rights: Rights,
        send: Callable[[bytes], "asyncio.Future[Any]"],
        *,
        memory_percent_max: int,
        lease_memory_percent_max: int,
        waits_for_fsync: bool,
        accepted_risks: Collection[str],
        check_risks: CheckRisks | None,
    ) -> None:
        """`send` sends a packed command on the admitted connection."""
        self._waits_for_fsync = waits_for_fsync
        self._accepted_risks = accepted_risks
        self._check_risks = check_risks
        self._rights = rights
        self._send = send
        self.memory = MemoryLimit(memory_percent_max, self._refresh_memory)
        self.lease_memory = MemoryLimit(lease_memory_percent_max, self._refresh_memory, refuse_long_lease)
        self.must_check_rights = False
        self.offers: Offers | None = None
        """The features and settings of the most recently connected server, or None before the first connection."""
        self.may_evict = False
        self.clock = ClockWatch()
        self.replica_contacts = ReplicaContacts()

    async def examine(self, send: Send, server: Server, info: bytes) -> SimpulError | None:
        """Examines the server of a new connection. Raises the errors of `examination.examine`.

        If the server refuses writes, this returns that error.
        """
        cause = await write_refusal(send, self._rights)
        self._update_offers(server.address, await examine(send, server, info, self._rights, self._check_risks))
        self.update_memory(info)
        return cause

    async def refresh(self, send: Send, address: str) -> bytes | None:
        """Returns the reply to INFO, unless that is an error. Raises the errors of `send`."""
        sent_at = steady_s()
        # Scripts do not notice if Redis refuses their PUBLISH, so a test message checks that permission.
        info, published = await asyncio.gather(send("INFO"), send(*self._rights.publication))
        if isinstance(published, hiredis.ReplyError):
            self.must_check_rights = True
        if not isinstance(info, bytes) or self.offers is None:
            return None
        self.update_memory(info)
        self._update_offers(address, self.offers.with_info(info))
        self.check_clock(address, self.offers.info, sent_at)
        self.replica_contacts.observe(info, sent_at)
        return info

    async def verify_rights(self, send: Send, server: Server) -> None:
        """Tests the permissions again if something was refused. Raises the errors of `Rights.check`."""
        if self.must_check_rights:
            self.must_check_rights = False
            try:
                await self._rights.check(send, server, carries_traffic=True)
            except StoreBusy:
                self.must_check_rights = True

    @property
    def guards_off(self) -> list[Risk]:
        """The risks against which this node has no guard on the server of the latest connection."""
        if self.offers is None:
            return []
        return self.offers.guards_off + (self.offers.fsync_off if self._waits_for_fsync else [])

    def _update_offers(self, address: str, offers: Offers) -> None:
        """Record the server's features, and log each safeguard that has become unavailable, unless that is accepted."""
        known = self.guards_off
        self.offers, self.may_evict = offers, offers.maxmemory_policy != "noeviction"
        for risk in self.guards_off:
            if risk not in known and risk.accepted_as not in self._accepted_risks:
                log.warning("Redis at %s: %s", address, risk)

    def check_clock(self, address: str, info: Mapping[str, str], sent_at: float) -> None:
        run_id, time_us = info.get("run_id"), info.get("server_time_usec", "")
        if not run_id or not time_us.isdecimal():
            return
        if self.clock.observe(address, run_id, int(time_us) / 1e6, sent_at, steady_s()):
            log.warning("%s", self.clock.last_jump)

    def _refresh_memory(self) -> None:
        with contextlib.suppress(SimpulError):
            self._send(_INFO_MEMORY).add_done_callback(self._on_memory_info)

    def update_memory(self, info: bytes) -> None:
        self.memory.update(info)
        self.lease_memory.update(info)

    def _on_memory_info(self, reply: "asyncio.Future[Any]") -> None:
        # Without a reply, the earlier values stay valid until the next check.
        if not reply.cancelled() and reply.exception() is None and isinstance(reply.result(), bytes):
            self.update_memory(reply.result())
