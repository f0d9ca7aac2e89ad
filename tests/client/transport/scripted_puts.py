"""Concurrent puts, and the responses of a scripted server to them."""

import asyncio
from typing import Any

import msgspec
from simpul import AsyncSimpul

from tests.harness.network.scripted_server import Request, response
from tests.harness.support import DEADLINE_S

TIMEOUT_S = 3 * DEADLINE_S


def store(request: Request) -> bytes:
    """The version of each put is its value."""
    fields = request.fields
    stored = {"versions": [put["value"] for put in fields["puts"]]} if "puts" in fields else {}
    offer = {"combines": True} if request.headers["Simpul-Combine"] else {}
    return response(msgspec.json.encode({"ok": True, **(stored or {"version": fields.get("value", 0)}), **offer}))


async def put_all(sp: AsyncSimpul, keys: Any = "abc") -> list[Any]:
    puts = (sp.put(key, number) for number, key in enumerate(keys, 1))
    return await asyncio.gather(*puts, return_exceptions=True)
