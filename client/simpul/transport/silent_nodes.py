"""Detects that a node has become unresponsive during a long poll: its process hangs, or its host was switched off.

Such a node closes no connection, and a request can wait for minutes. So the client probes the node's liveness
periodically. If the probe fails, the waiting requests are sent to another node.
"""

from __future__ import annotations

from simpul.transport.call import Call, read

CHECKED_EVERY_S = 5.0
PROBE_TIMEOUT_S = 3.0
LIVENESS_PROBE = read("/livez")


def is_watched(call: Call) -> bool:
    """Whether a request may wait for so long that its node must be checked meanwhile."""
    return call.waits_s > CHECKED_EVERY_S
