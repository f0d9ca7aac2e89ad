"""Checks the path of a request as it was sent.

A proxy in front of the node may block some paths, for example `/cluster/settings`. The proxy and this node must not
interpret a path differently. So an endpoint is served only at its exact path. One that is not for operators may also
have a slash at its end. Only a name at the end of a path (`GET /lock/{resource}`) may have escapes, and only those that
a URL needs.
"""

import re
from urllib.parse import unquote_to_bytes

from simpul_server.error_registry import PathEscaped, PathNotUnicode

_ESCAPE = re.compile(r"%(?:([0-9A-Fa-f]{2})|.{0,2})")
_PLAIN = re.compile(r"[A-Za-z0-9._-]")


def decode_name(raw: str) -> str:
    """Decode the name at the end of a path. Raises PathEscaped or PathNotUnicode."""
    if "%" not in raw:
        return raw
    for found in _ESCAPE.finditer(raw):
        if found[1] is None:
            raise PathEscaped(
                escape=found[0], reason="is not a valid escape: a % must be followed by two hexadecimal digits"
            )
        letter = chr(int(found[1], 16))
        if _PLAIN.match(letter):
            raise PathEscaped(escape=found[0], reason=f"stands for {letter}, which must not be escaped")
    try:
        return unquote_to_bytes(raw).decode()
    except UnicodeDecodeError:
        raise PathNotUnicode from None
