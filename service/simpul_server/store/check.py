"""Tests whether Simpul would work on a Redis, without a node.

It examines each primary as a node does, and then writes and publishes from a script. Every key is removed by the script
that made it. No data of a cluster or of another program is changed.
"""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from time import perf_counter
from typing import Any, NamedTuple

import hiredis

from simpul_server.error_registry import OutcomeUnknown, StoreDiskFailed
from simpul_server.errors import SimpulError
from simpul_server.keys import Keys, Partition
from simpul_server.runtime import system_calls
from simpul_server.settings.redis_url import RedisUrl, Server, Topology
from simpul_server.store.connection import incarnation
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.error_replies import refusal
from simpul_server.store.connection.examination import examine, read_info
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.memory_limit import MemoryLimit
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.connection.offers import Offers, Risk
from simpul_server.store.connection.redis_permissions import Rights, Send
from simpul_server.store.durability.barrier import Barrier, Copies
from simpul_server.store.durability.replica_probe import CONNECT_S, Probe, ReplicaProber
from simpul_server.store.durability.replication import Replication, replication_of
from simpul_server.store.durability.wait_connection import WaitConnection
from simpul_server.store.topology.by_hand import find_primaries
from simpul_server.store.topology.sentinel import Sentinels
from simpul_server.store.topology.sentinel_health import OMISSION_ACTION

_CLIENT_NAME = "simpul-check"
_WRITE_AND_PUBLISH = """
local packed = cmsgpack.pack(cmsgpack.unpack(cmsgpack.pack(redis.sha1hex(redis.call("TIME")[1]))))
for _, key in ipairs(KEYS) do
  redis.call("SET", key, packed, "PX", 1000)
  redis.call("DEL", key)
end
return redis.call("PUBLISH", ARGV[1], "-")
"""
"""Uses what the real scripts need besides commands: several keys, the clock before a write, and the Lua libraries."""
_CONNECTION_ERRORS = (
    "timeout",
    "no response",
    "did not respond",
    "reset by peer",
    "broken pipe",
    "connection lost",
    "closed",
    "wrong version",
    "connect call",
)
"""Parts of the errors that a wrong address or a wrong choice about TLS causes."""
_LOADING_ERRORS = ("Redis is loading", "still loading")
"""Parts of the errors of a server that is loading. The search for primaries passes on only their text."""
_Failure = DialError | SimpulError | TimeoutError | OSError


class Finding(NamedTuple):
    """The result for one primary, or for one server of a replication group."""

    address: str
    fault: str
    """Why Simpul does not work there, and what to do; empty if it works."""
    version: str = ""
    """Empty if the server could not be examined."""
    round_trip_ms: float = 0.0
    risks: tuple[Risk, ...] = ()
    replicas: int | None = None
    """How many are connected; None if that is unknown."""
    notes: tuple[str, ...] = ()
    is_loading: bool = False
    """Whether the only known fault is that it is still loading its data."""


class Report(NamedTuple):
    """The result for all of REDIS_URL."""

    findings: Sequence[Finding]
    warnings: Sequence[str]
    notes: Sequence[str] = ()
    roles: Mapping[str, str] = {}
    """In a replication group: `primary`, `replica` or `unassigned`, by the address of each server that was read."""


class Check:
    def __init__(
        self,
        url: RedisUrl,
        keys: Keys,
        *,
        timeout_s: float,
        memory_percent_max: int,
        replicas_min: int | None,
        waits_for_fsync: bool,
        risks_of: Callable[[Offers, Replication | None, Mapping[str, Probe], int], list[Risk]],
    ) -> None:
        """`replicas_min` is SIMPUL_IN_SYNC_MIN, if it is set. `risks_of` also gets the minimum that applies."""
        self._waits_for_fsync = waits_for_fsync
        self._replicas_min = replicas_min
        self._risks_of = risks_of
        self._url = url
        self._keys = keys
        self._timeout_s = timeout_s
        self._memory_percent_max = memory_percent_max
        self._rights = Rights(keys, of_redis_cluster=url.topology is Topology.CLUSTER)

    async def run(self) -> list[Finding]:
        """A finding for each primary, or one that says why they were not found."""
        try:
            holders = await find_primaries(self._keys.partitions, self._url, self._timeout_s)
        except DialError as error:
            return [self.failed(", ".join(self._url.seeds), error)]
        one_partition_at = {server: partition for partition, server in holders.items()}
        return await asyncio.gather(*(self.primary(*entry) for entry in sorted(one_partition_at.items())))

    async def sentinel_warnings(self) -> list[str]:
        """A warning if the URL omits sentinels that a node could not learn."""
        if self._url.topology is not Topology.SENTINEL:
            return []
        sentinels = Sentinels(self._url, client_name=_CLIENT_NAME, timeout_s=self._timeout_s)
        health = await sentinels.health(CONNECT_S)
        return [f"{health.omission} {OMISSION_ACTION}"] if health.omission else []

    async def primary(self, server: Server, partition: Partition) -> Finding:
        """Tests one primary, which has this partition."""
        timeout_s = self._timeout_s
        shared = Multiplexer(address=server.address, in_flight_max=1000, timeout_s=timeout_s, on_lost=lambda _: None)

        def send(*words: Any) -> "asyncio.Future[Any]":
            return shared.send(hiredis.pack_command(words))

        version = ""
        try:
            with closing(await dial(server, client_name=_CLIENT_NAME, timeout_s=timeout_s)) as line:
                info = await read_info(line, timeout_s)
                shared.attach(line.detach())
                offers = await examine(send, server, info, self._rights)
                version = incarnation.parse(info).version
                await self._write_and_publish(send, server, partition)
                with_key = Rights(self._keys, of_redis_cluster=self._rights.of_redis_cluster, partition=partition)
                offers = replace(offers, untested=await with_key.check(send, server))
                memory = MemoryLimit(self._memory_percent_max, lambda: None)
                memory.update(info)
                memory.take(0)
                began_s = perf_counter()
                await send("PING")
                round_trip_ms = (perf_counter() - began_s) * 1000
                found, replication, probes = incarnation.parse(info), replication_of(info), {}
                if self._waits_for_fsync and offers.can_fsync:
                    await self._wait_for_fsync(server, found, partition, offers)
                minimum = self._replicas_min
                if minimum is None:
                    minimum = offers.min_replicas_to_write(await send("CONFIG", "GET", "min-replicas-to-write"))
                if replication:
                    prober = ReplicaProber(self._url.server, send, client_name=_CLIENT_NAME)
                    probes = await prober.probe(replication.copied, replication, found.replication_id, wait_s=None)
        except (DialError, SimpulError, TimeoutError, OSError) as error:
            return self.failed(server.address, error)._replace(version=version)
        finally:
            shared.close("the check is over")
        can_wait = found.has_both_ids and offers.allows("WAIT")
        if can_wait and replication and (online := len(replication.copied)) < (self._replicas_min or 0):
            fault = f"SIMPUL_IN_SYNC_MIN={self._replicas_min} is more than its {online} replicas, so writes are refused"
            return Finding(server.address, f"{fault}. Start more replicas, or lower the setting.", version)
        risks = self._risks_of(offers, replication, probes, minimum)
        replicas = offers.replicas if offers.shows_replicas else None
        return Finding(server.address, "", found.version, round_trip_ms, tuple(risks), replicas, tuple(offers.notes))

    async def _wait_for_fsync(self, server: Server, found: Incarnation, partition: Partition, offers: Offers) -> None:
        """Passes one write through the barrier of a node. Without CONFIG, nothing else reveals `appendfsync no`."""
        if offers.appendfsync == "no":
            raise StoreDiskFailed
        keys = [partition.barrier]
        connection = WaitConnection(lambda: server, found, client_name=_CLIENT_NAME, timeout_s=self._timeout_s)
        barrier = Barrier(connection, lambda: keys)
        barrier.copies = Copies(is_on_disk=True)
        try:
            await barrier.passed()
        except OutcomeUnknown:
            raise StoreDiskFailed from None
        finally:
            barrier.close("the check is over")

    async def _write_and_publish(self, send: Send, server: Server, partition: Partition) -> None:
        own = f":check:{system_calls.token()}".encode()
        channel, key = self._keys.trial_channel + own, partition.fence + own
        with closing(await dial(server, client_name=_CLIENT_NAME, timeout_s=self._timeout_s)) as subscriber:
            await subscriber.execute("SUBSCRIBE", channel)
            reply = await send("EVAL", _WRITE_AND_PUBLISH, 2, key + b":1", key + b":2", channel)
            if isinstance(reply, hiredis.ReplyError):
                raise refusal(str(reply), server.address)
            try:
                await subscriber.read()
            except DialError:
                raise DialError("messages that scripts publish do not reach subscribers") from None

    def failed(self, address: str, error: _Failure) -> Finding:
        """The finding for a server whose test has raised this error."""
        if any(words in str(error) for words in _LOADING_ERRORS):
            fault = "Redis is loading its data. Check again when `INFO persistence` shows `loading:0`."
            return Finding(address, fault, is_loading=True)
        return Finding(address, self._describe(error))

    def _describe(self, error: _Failure) -> str:
        if isinstance(error, SimpulError):
            detail = error.detail.removesuffix(" Nothing was changed.").removesuffix(" The request was not sent.")
            return f"{detail} {error.advice}"
        reason = str(error).rstrip(".") or f"no response within {self._timeout_s:g} s"
        if not any(words in reason.lower() for words in _CONNECTION_ERRORS):
            return f"{reason}."
        other = "requires TLS, write rediss for redis"
        if self._url.is_tls:
            # With TLS 1.3, a server that refuses the client's certificate may seem to just close the connection.
            other = "has no TLS, write redis for rediss. If it requires a client certificate, set ssl_certfile"
        return f"{reason}. Check the address and the firewall. If the server {other}."
