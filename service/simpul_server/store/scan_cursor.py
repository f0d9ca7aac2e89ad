"""A position in a SCAN of all primaries. Clients carry it from page to page, so any node can continue the scan."""

from __future__ import annotations

import re
from base64 import urlsafe_b64decode, urlsafe_b64encode

import hiredis
import msgspec

from simpul_server.api.names import encode_name
from simpul_server.error_registry import FieldInvalid
from simpul_server.store.connection.error_replies import typed_error
from simpul_server.store.connection.link import Link
from simpul_server.store.topology.primaries import Primaries


class Cursor(msgspec.Struct, array_like=True, frozen=True):
    """End of a page: the address of the primary, its run id, and the position in its SCAN, which is None after the last
    key.

    `found` has names that SCAN returned but that did not fit in the page.
    """

    address: str
    run_id: str
    scan: int | None
    found: tuple[bytes, ...] = ()

    def encode(self) -> str:
        return urlsafe_b64encode(msgspec.msgpack.encode(self)).decode().rstrip("=")

    @classmethod
    def decode(cls, text: str) -> Cursor:
        """Decode a cursor. Raises FieldInvalid."""
        try:
            cursor = msgspec.msgpack.decode(urlsafe_b64decode(text + "=" * (-len(text) % 4)), type=cls)
            if (cursor.scan or 0) < 0:
                raise ValueError(text)
            for name in cursor.found:
                encode_name("cursor", name.decode())
        except (ValueError, RecursionError):
            raise FieldInvalid(field="cursor", reason="is not a cursor that a node returned") from None
        return cursor

    @classmethod
    def first(cls, primaries: Primaries) -> Cursor:
        """The start of a scan. Raises the store's errors."""
        link = min(primaries.links, key=lambda link: link.address)
        return cls(link.address, _run_id(link), 0)

    async def scan_next(self, primaries: Primaries, pattern: bytes, count: int) -> tuple[list[bytes], Cursor]:
        """Examine about `count` keys. Returns those that match, and the next position.

        Raises FieldInvalid and the store's errors.
        """
        links = {link.address: link for link in primaries.links}
        link = links.get(self.address)
        if link is None or _run_id(link) != self.run_id:
            # A position of SCAN is valid only for one run of one server.
            raise FieldInvalid(field="cursor", reason="is stale (Redis was restarted or replaced): start over")
        reply = await link.execute("SCAN", self.scan or 0, "MATCH", pattern, "COUNT", count)
        if isinstance(reply, hiredis.ReplyError):
            raise typed_error(str(reply), link.address)
        if position := int(reply[0]):
            return reply[1], Cursor(self.address, self.run_id, position)
        following = min((address for address in links if address > self.address), default=None)
        if following is None:
            return reply[1], Cursor(self.address, self.run_id, None)
        return reply[1], Cursor(following, _run_id(links[following]), 0)


def literal_pattern(text: bytes) -> bytes:
    """A Redis pattern that matches exactly this text."""
    return re.sub(rb"([*?\[\]\\^-])", rb"\\\1", text)


def _run_id(link: Link) -> str:
    """Run id of a primary. If it is unreachable, raises the reason."""
    if link.incarnation is None or not link.is_up:
        raise link.refusal.with_traceback(None)
    return link.incarnation.run_id
