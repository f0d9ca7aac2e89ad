"""Finds all keys of a kind with SCAN at each primary, and counts keys."""

import re
from collections.abc import AsyncIterator

import hiredis

from simpul_server.error_registry import StoreUnsettled
from simpul_server.store.connection.error_replies import typed_error
from simpul_server.store.connection.link import Link
from simpul_server.store.topology.primaries import Primaries

SCAN_COUNT = 500
"""How many keys one call of SCAN examines."""


async def scanned(primaries: Primaries, pattern: bytes) -> AsyncIterator[list[bytes]]:
    """Keys that match the pattern, in groups. A key that exists from the beginning to the end is found.

    Raises the store's errors, and StoreUnsettled at the end if primaries changed in the meantime.
    """
    before = _run_ids(primaries)
    for link in primaries.links:
        async for keys in scanned_at(link, pattern):
            yield keys
    if _run_ids(primaries) != before:
        raise StoreUnsettled(reason="Redis was restarted or resharded during the key scan")


async def scanned_at(link: Link, pattern: bytes) -> AsyncIterator[list[bytes]]:
    """The matching keys of one primary, in groups. A restart may hide some. Raises the store's errors."""
    cursor = 0
    while True:
        reply = await link.execute("SCAN", cursor, "MATCH", pattern, "COUNT", SCAN_COUNT)
        if isinstance(reply, hiredis.ReplyError):
            raise typed_error(str(reply), link.address)
        yield reply[1]
        cursor = int(reply[0])
        if not cursor:
            return


async def how_many(primaries: Primaries) -> int:
    """The number of all keys at all primaries. Raises the store's errors."""
    total = 0
    for link in primaries.links:
        reply = await link.execute("INFO", "keyspace")
        if isinstance(reply, hiredis.ReplyError):
            raise typed_error(str(reply), link.address)
        # One entry for each database: db0:keys=12,expires=3,avg_ttl=0
        total += sum(map(int, re.findall(rb"^db\d+:keys=(\d+)", reply, re.MULTILINE)))
    return total


def _run_ids(primaries: Primaries) -> list[tuple[str, str]]:
    """The run id of the primary for each partition: SCAN is complete only within one run."""
    found = []
    for link in primaries.table:
        if link.incarnation is None or not link.is_up:
            raise link.refusal.with_traceback(None)
        found.append((link.address, link.incarnation.run_id))
    return found
