"""Converts between OpenTelemetry's baggage and the header that carries it from a publisher to a job.

Only that header is taken from the program's propagators. Their other headers could overwrite those of the program.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from importlib import import_module
from typing import Any

from simpul.transport.tracing import guarded

with suppress(ImportError):  # tracing is off then
    from opentelemetry import baggage
    from opentelemetry.context import Context, get_current

HEADER = "baggage"


@guarded
def current_header() -> str | None:
    """None if there is no baggage, or if the program's propagators do not include baggage."""
    carrier: dict[str, str] = {}
    if baggage.get_all() and (propagate := _propagate()):
        propagate.inject(carrier)
    return carrier.get(HEADER)


@guarded
def context_with(headers: Mapping[str, str]) -> Context:
    """The current context, with the baggage in a message's headers added."""
    context, text = get_current(), headers.get(HEADER, "")
    # A program may use the header for a text of its own, of which the propagator would warn for each job.
    if "=" in text and (propagate := _propagate()):
        received = propagate.extract({HEADER: text}, Context())
        for name, value in baggage.get_all(received).items():
            context = baggage.set_baggage(name, value, context)
    return context


@cache
def _propagate() -> Any:
    """This import is slow, and fails if OTEL_PROPAGATORS names a package that is not installed."""
    return guarded(import_module)("opentelemetry.propagate")
