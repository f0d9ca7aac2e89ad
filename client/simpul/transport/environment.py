"""Environment variables that are checked for every request."""

from __future__ import annotations

import os
from collections.abc import Callable


def environment_reader(name: str) -> Callable[[], str | None]:
    """A fast `os.environ.get(name)`. That call catches two exceptions if the variable is not set."""
    key = name.upper() if os.name == "nt" else os.fsencode(name)

    def read() -> str | None:
        encoded = getattr(os.environ, "_data", None)
        return os.environ.get(name) if encoded is None or key in encoded else None

    return read
