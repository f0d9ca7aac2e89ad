"""Describes where the log records of this process go, so that a child can find out whether it lacks a destination."""

from __future__ import annotations

import logging


def log_destinations() -> set[str]:
    """The handlers of the client's logger, and the code that calls them, which Sentry replaces with its own."""
    dispatch = getattr(logging.Logger.callHandlers, "__code__", None)
    destinations = {getattr(dispatch, "co_filename", "")}
    logger: logging.Logger | None = logging.getLogger("simpul")
    while logger is not None:
        destinations.update(f"{handler!r} {type(handler.formatter).__name__}" for handler in logger.handlers)
        logger = logger.parent if logger.propagate else None
    return set(map(ascii, destinations))  # a path may have characters that JSON cannot encode
