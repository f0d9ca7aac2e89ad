"""The headers of a bulk call: those that all its messages share."""

from __future__ import annotations

from collections.abc import Sequence


def shared_headers(headers_of_members: Sequence[dict[str, str]]) -> dict[str, str]:
    shared = headers_of_members[0]
    for headers in headers_of_members:
        shared = {name: value for name, value in shared.items() if headers.get(name) == value}
    return shared
