"""Warns of a proxy whose timeout is shorter than a long poll. `proxy-timeouts.ts` has the same rule.

The wait itself is retried, so its caller sees nothing. But nginx counts each timeout as a failure of that node, and
refuses all requests once every node has failed.
"""

from __future__ import annotations

from simpul.common.warn_once import warn_once
from simpul.transport.call import Call

TIMEOUT_S_MIN = 8.0
"""The shortest wait after which a 504 counts as a read timeout. An earlier one suggests a failed connection."""


def warn_if_wait_was_cut(call: Call, status: int, address: str, elapsed_s: float) -> None:
    """Warns once if a proxy's response, which came after `elapsed_s`, shows that it has timed out a long poll."""
    if status == 504 and min(elapsed_s, call.waits_s) >= TIMEOUT_S_MIN:
        warn_once(
            None,
            "A proxy at %s ended a long wait with HTTP 504 after %.0f s. It may then treat healthy nodes as failed, so "
            "that holders lose their locks. Raise its timeout to 305 s: proxy_read_timeout in nginx, or the annotation "
            "nginx.ingress.kubernetes.io/proxy-read-timeout of an Ingress.",
            address,
            elapsed_s,
        )
