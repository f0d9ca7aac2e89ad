"""Request ids. A node recognizes a retried request by its id, and executes it only once."""

from __future__ import annotations

from base64 import urlsafe_b64encode
from os import urandom


def new_request_id() -> str:
    """Each id comes from the kernel. A counter or a generator in memory would repeat in a copy of the process."""
    return urlsafe_b64encode(urandom(12)).decode()
