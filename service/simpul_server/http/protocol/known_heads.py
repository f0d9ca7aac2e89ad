"""A cache of parsed request heads (the request line and the headers), by their raw bytes.

A client's requests to one path usually have the same head, except for Content-Length. Parsing and checking a head takes
a tenth of a request's CPU time, so the result is reused for the next request with the same bytes. Reads such as
`GET /lock/{resource}` have a name in their path, so their heads are also stored without the name and the query.
"""

import re

import msgspec

from simpul_server.http.exchange import Head

HEAD_END = b"\r\n\r\n"
HEADS_MAX = 2_048
HEAD_BYTES_MAX = 1_024
"""Longer heads are not stored."""
_NAMED = re.compile(rb"GET ((/[a-z]+/)[\w%&+,./:=?@{}~-]+)( HTTP/1\.1\r\n.*)", re.DOTALL)
"""Splits the head of a GET request into its target, the target's prefix such as `/lock/`, and the rest of the head.

A name with unusual characters does not match, so its request goes through the full parser.
"""
_CONSTANT_HEADERS = frozenset(
    (
        b"accept",
        b"accept-encoding",
        b"accept-language",
        b"authorization",
        b"connection",
        b"content-length",
        b"content-type",
        b"host",
        b"simpul-combine",
        b"simpul-in-step",
        b"simpul-request-id-min-ttl-ms",
        b"simpul-request-id-ttl-ms",
        b"user-agent",
    )
)
"""Headers that a client sends with the same value each time. A head with any other header is not stored, because it may
never come again."""


class KnownHeads:
    def __init__(self, head_bytes_max: int) -> None:
        self._bytes_max = min(head_bytes_max, HEAD_BYTES_MAX)
        self.whole: dict[bytes, tuple[Head, int]] = {}
        """Maps the bytes of a head, including its final empty line, to the parsed head and the length of the body."""
        self._around_name: dict[tuple[bytes, ...], Head] = {}

    def of_read(self, sent: bytes) -> Head | None:
        """The head of a request without a body, if it differs from a known one only in its name and query."""
        if len(sent) > self._bytes_max or not (found := _NAMED.fullmatch(sent)):
            return None
        head = self._around_name.get(found.group(2, 3))
        return head and msgspec.structs.replace(head, target=found[1])

    def keep(self, sent: bytes, head: Head, body_bytes: int) -> None:
        """Store a head, if an endpoint handles it and the connection stays open."""
        if (
            head.endpoint
            and head.keep_alive
            and len(sent) <= self._bytes_max
            and _CONSTANT_HEADERS.issuperset(dict(head.headers))
        ):
            if len(self.whole) >= HEADS_MAX:
                self.whole.clear()
                self._around_name.clear()
            self.whole[sent] = head, body_bytes
            if not body_bytes and head.endpoint.operation.path.endswith("}") and (found := _NAMED.fullmatch(sent)):
                self._around_name[found.group(2, 3)] = head
