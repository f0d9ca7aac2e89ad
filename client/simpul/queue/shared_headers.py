"""The headers of a bulk call: those that all its messages share."""

from __future__ import annotations

import re
from collections.abc import Sequence

from simpul.common.warn_once import warn_once

_BUILT_IN = re.compile(
    r"trace(parent|state)|baggage|schedule(d-ms)?|batch|(batch|cleanup|dead|parent|sentry|simpul)-.*"
)
"""The headers that Simpul and tracing libraries set."""


def shared_headers(headers_of_members: Sequence[dict[str, str]]) -> dict[str, str]:
    shared = headers_of_members[0]
    for headers in headers_of_members:
        shared = {name: value for name, value in shared.items() if headers.get(name) == value}
    return shared


def warn_if_none_is_shared(topic: str, shared: dict[str, str], headers_of_members: Sequence[dict[str, str]]) -> None:
    """Call this when the program reads the headers of a bulk call.

    They must stay a plain dict for serializers, so it is unknown which name the program looks up. If the messages share
    any of the program's headers, it may be that one.
    """
    names = sorted(name for name in set[str]().union(*headers_of_members) if not _BUILT_IN.fullmatch(name))
    if names and shared.keys().isdisjoint(names):
        warn_once(
            topic,
            "%s: the messages of a bulk call do not share the header %s, so hooks and current_job() do not get it. "
            "Read `message.headers` of each message in the function.",
            topic,
            " or ".join(map(repr, names)),
        )
