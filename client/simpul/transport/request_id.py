"""Request ids. A node recognizes a retried request by its id, and executes it only once."""

from __future__ import annotations

import itertools
import os
import secrets

_prefix = secrets.token_urlsafe(9)
_numbers = itertools.count(1)


def _after_fork() -> None:
    global _prefix, _numbers
    _prefix, _numbers = secrets.token_urlsafe(9), itertools.count(1)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)


def new_request_id() -> str:
    return f"{_prefix}{next(_numbers)}"
