"""Checks whether Simpul can work on a server: for every new connection of a node, and for `simpul check`."""

import asyncio
from collections.abc import Awaitable, Callable

import hiredis

from simpul_server.error_registry import StoreLoading, StoreReadOnly
from simpul_server.errors import SimpulError
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection import incarnation
from simpul_server.store.connection.dial import DialError, Line
from simpul_server.store.connection.error_replies import refused_write
from simpul_server.store.connection.offers import Offers, ask_offers
from simpul_server.store.connection.redis_permissions import Rights, Send

_TRY_WRITE = "return redis.call('SET', ARGV[1], '', 'XX')"
"""The key does not exist. It is not declared, because a Redis Cluster would redirect the call."""


async def read_info(line: Line, timeout_s: float) -> bytes:
    """The reply to INFO. Raises DialError, StoreRightsMissing or TimeoutError."""
    async with asyncio.timeout(timeout_s):
        info = await line.execute("INFO")
    if not isinstance(info, bytes):
        raise DialError("its reply to INFO is not that of a Redis server")
    return info


CheckRisks = Callable[[str], Awaitable[None]]
"""Raises DialError or SimpulError if the primary at an address must not be used."""


async def examine(
    send: Send, server: Server, info: bytes, rights: Rights, check_risks: CheckRisks | None = None
) -> Offers:
    """What a server offers, if it is a primary of the kind that REDIS_URL names and has all that is required.

    Raises DialError, StoreLoading, StoreReadOnly, and the errors of `send`, `check_risks` and `Rights.check`.
    """
    found, fields = incarnation.parse(info), incarnation.fields_of(info)
    mode = fields.get("server_mode") or fields.get("redis_mode")
    if mode == "sentinel":
        raise DialError(f"it is a sentinel: write REDIS_URL as {_url(server, 'sentinel')}/SERVICE")
    if found.loading:
        raise StoreLoading
    is_in_cluster = mode == "cluster" or fields.get("cluster_enabled") == "1"
    if is_in_cluster and not rights.of_redis_cluster and await _redirects(send, rights):
        raise DialError(f"it is one server of a Redis Cluster: write REDIS_URL as {_url(server, 'cluster')}")
    if not found.is_writable_primary:
        raise StoreReadOnly(reason=f"its role is {found.role}")
    if check_risks is not None:
        await check_risks(server.address)  # before the test of the permissions, which writes a key
    untested = await rights.check(send, server)
    return await ask_offers(send, info, untested)


async def write_refusal(send: Send, rights: Rights) -> SimpulError | None:
    """The error with which a primary refuses all writes, if it lacks replicas, memory or disk. Changes nothing."""
    reply = await send("EVAL", _TRY_WRITE, 0, rights.keys.trial_key)
    return refused_write(str(reply)) if isinstance(reply, hiredis.ReplyError) else None


async def _redirects(send: Send, rights: Rights) -> bool:
    """Whether another server has a partition. A cluster with one shard, or behind a proxy, works like one server."""
    replies = await asyncio.gather(*(send("EXISTS", partition.fence) for partition in rights.keys.partitions))
    return any(isinstance(reply, hiredis.ReplyError) and str(reply).startswith("MOVED") for reply in replies)


def _url(server: Server, topology: str) -> str:
    return f"{'rediss' if server.url.startswith('rediss:') else 'redis'}+{topology}://{server.address}"
