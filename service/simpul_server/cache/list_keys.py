"""GET /cache-keys: list the keys of cache values, page by page, with SCAN on each primary."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.names import encode_name
from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.limits import NAME_BYTES_MAX
from simpul_server.store.scan_cursor import Cursor


class ListCacheKeysRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which page of the keys to show."""

    prefix: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Show only keys that begin with this."""
    cursor: Annotated[str, Meta(max_length=1024, pattern="^[A-Za-z0-9_-]*$")] = ""
    """Value of `cursor` in the previous page."""


class CacheKeyList(msgspec.Struct):
    """One page of the keys."""

    keys: list[str]
    """Keys of this page. A page may be empty without being the last."""
    cursor: str | None
    """Value of the parameter `cursor` for the next page; null on the last page."""


@read(
    "/cache-keys",
    name="listCacheKeys",
    needs=(Need("cache:read", "prefix"),),
    example=CacheKeyList(["user:7:name", "user:7:cart"], None),
)
async def list_keys(caches: CacheContext, request: ListCacheKeysRequest) -> CacheKeyList:
    """List the keys of the cache that begin with a prefix, page by page."""
    prefix = encode_name("prefix", request.prefix) if request.prefix else b""
    names, cursor = await caches.key_names.page(prefix, Cursor.decode(request.cursor) if request.cursor else None)
    return CacheKeyList([name.decode() for name in names], None if cursor.scan is None else cursor.encode())
