"""Passes on what a node says about the messages that a request has not reached. Results keep their types."""

from __future__ import annotations

import logging

import msgspec

from simpul.api_types import Elsewhere
from simpul.common.warn_once import warn_once
from simpul.error import SimpulError

_log = logging.getLogger("simpul")


class Hints:
    """Logs the hints of one call. The command line prints them instead."""

    def __init__(self, operation: str) -> None:
        self.operation = operation

    def elsewhere(self, found: Elsewhere | None) -> None:
        """A program may know of the other queues and call in a loop, so each hint is logged once."""
        if found:
            subject = found.dead_letter_topic if found.moved_ids else found.detail  # that detail names each job
            warn_once((self.operation, subject), "%s(): %s", self.operation, found.detail)

    def warning(self, text: str | None) -> None:
        if text:
            _log.warning("%s(): %s", self.operation, text)


def log_publish_warning(topic: str, warning: str | None) -> None:
    """Logs an early expiry once for each topic. Other warnings are about a query, which only a gateway adds."""
    if warning and "expires before it is due" in warning:
        warn_once(topic, "%s", warning)


class _Response(msgspec.Struct):
    elsewhere: Elsewhere | None = None


def elsewhere_in(body: bytes) -> Elsewhere | None:
    return msgspec.json.decode(body, type=_Response).elsewhere


def elsewhere_of(error: SimpulError) -> Elsewhere | None:
    return msgspec.convert(error.fields, _Response).elsewhere


def warn_of_subscriptions(operation: str, error: SimpulError) -> None:
    """For a call that swallows MessageUnknown. A dead-letter topic alone gets no warning, because such a job has
    usually finished."""
    found = elsewhere_of(error)
    if found and found.subscriptions:
        Hints(operation).elsewhere(found)
