"""Content codings (RFC 9110, section 8.4): long responses are compressed if the client accepts that; encoded requests
are refused.
"""

import asyncio
import threading
import zlib
from collections.abc import Iterable
from typing import get_args

import msgspec

from simpul_server.error_registry import EncodingUnsupported
from simpul_server.http.api_document.descriptions import structs_in
from simpul_server.http.codec.body import pause_after
from simpul_server.http.problem import HttpResponse, headers_of
from simpul_server.runtime.shielding import shielded

GZIP_BYTES_MIN = 16 * 1024
"""Minimum size for compression. It takes more time to compress a shorter response than to send it."""
_LEVEL = 1
"""The fastest level. JSON with many similar objects still shrinks to about a tenth."""
_SAMPLE_BYTES = 64 * 1024
_SAMPLE_SHARE_MAX = 2 / 3
"""A response is sent uncompressed if a sample from its beginning does not shrink below this share."""
_one_at_a_time = threading.Lock()
_WINDOW_OF_GZIP = 16 + zlib.MAX_WBITS
_NEVER = frozenset((b"q=0", b"q=0.0", b"q=0.00", b"q=0.000"))
GZIPPED = [(b"content-encoding", b"gzip"), (b"vary", b"accept-encoding")]


def takes_gzip(headers: Iterable[tuple[bytes, bytes]]) -> bool:
    """Whether the client accepts gzip, according to Accept-Encoding."""
    for name, value in headers:
        if name == b"accept-encoding":
            for entry in value.lower().split(b","):
                coding, _, weight = entry.partition(b";")
                if coding.strip() == b"gzip":
                    return weight.replace(b" ", b"") not in _NEVER
    return False


def holds_payloads(replies: Iterable[type[msgspec.Struct]]) -> bool:
    """Whether one of these types contains JSON of clients, which may be long."""
    fields = (field for kind in structs_in(list(replies)).values() for field in msgspec.structs.fields(kind))
    return any(msgspec.Raw in (field.type, *get_args(field.type)) for field in fields)


async def long_response(body: bytes, *, may_compress: bool) -> HttpResponse:
    """The successful response with a body that may be long. It is compressed if that is allowed and worthwhile."""
    if may_compress and (packed := await gzipped(body)) is not None:
        return 200, [*headers_of(packed), *GZIPPED], packed
    await pause_after(body)
    return 200, None, body


async def gzipped(body: bytes) -> bytes | None:
    """The compressed response; None if another response is being compressed or if this one hardly shrinks. Then it is
    sent uncompressed.

    Compression takes much more time than sending, so all clients share one thread for it.
    """
    if not _one_at_a_time.acquire(blocking=False):
        return None
    compressing = asyncio.get_running_loop().run_in_executor(None, _gzip, body)
    compressing.add_done_callback(lambda _: _one_at_a_time.release())
    return await shielded(compressing)  # the thread's work continues if the client disconnects


def _gzip(body: bytes) -> bytes | None:
    sample = body[:_SAMPLE_BYTES]
    if len(zlib.compress(sample, _LEVEL)) > len(sample) * _SAMPLE_SHARE_MAX:
        return None
    compressor = zlib.compressobj(_LEVEL, zlib.DEFLATED, _WINDOW_OF_GZIP)
    return compressor.compress(body) + compressor.flush()


def refuse_encoded(headers: Iterable[tuple[bytes, bytes]]) -> None:
    """Called for a body that is not JSON. Raises EncodingUnsupported if the client has encoded it."""
    for name, value in headers:
        if name == b"content-encoding" and value.strip().lower() not in (b"", b"identity"):
            raise EncodingUnsupported(encoding=value.decode("ascii", "replace"))
