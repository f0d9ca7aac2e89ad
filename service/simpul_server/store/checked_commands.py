"""Sends plain commands to a primary, and raises their error replies."""

from collections.abc import Iterable
from typing import Any

import hiredis

from simpul_server.store.connection.error_replies import refusal
from simpul_server.store.connection.link import Link
from simpul_server.store.topology.primaries import Primaries


async def execute_checked(primaries: Primaries, link: Link, commands: Iterable[tuple[Any, ...]]) -> list[Any]:
    """Return the replies. Raises the store's errors, also for the first error reply."""
    replies = await link.execute_all(commands)
    for reply in replies:
        if isinstance(reply, hiredis.ReplyError):
            primaries.handle_error_reply(str(reply))
            raise refusal(str(reply), link.address)
    return replies
