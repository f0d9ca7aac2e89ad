"""The times at which it is normal that this node cannot use Redis or reach its peers, so that the log does not warn.

One is the node's own stop. The other is the start of `simpul up`, which reports by itself what it is waiting for.
"""

import logging

_level = logging.WARNING


def begin() -> None:
    global _level  # noqa: PLW0603 - a node is one process
    _level = logging.INFO


def end() -> None:
    global _level  # noqa: PLW0603 - a node is one process
    _level = logging.WARNING


def log_level() -> int:
    """The level for a message about a Redis or a peer that cannot be used."""
    return _level
