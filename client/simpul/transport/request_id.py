"""Request ids. A node recognizes a retried request by its id, and executes it only once."""

from __future__ import annotations

from binascii import b2a_base64
from os import urandom

_URL_SAFE = bytes.maketrans(b"+/", b"-_")


def new_request_id() -> str:
    """Returns a random id from the kernel. A generator in memory would repeat after a fork or a restored snapshot."""
    # The same as `urlsafe_b64encode`, without its two Python calls on the path of every write.
    return b2a_base64(urandom(12), newline=False).translate(_URL_SAFE).decode()
