"""What Redis lost within the last hour.

The cluster works again soon after a loss of data. Programs may miss messages and values for longer, so operators can
see for an hour that there was a loss.
"""

from collections.abc import Iterator

import msgspec
from prometheus_client.core import Metric

from simpul_server.decisions.replicated.state import Generation, State
from simpul_server.runtime.clock import wall_s
from simpul_server.runtime.prometheus_helpers import gauges

SHOWN_S = 3_600


class DataLoss(msgspec.Struct):
    """A moment at which Redis lost data, or may have lost some. The cluster began a new generation then."""

    at_ms: int
    """When it was noticed, in milliseconds since 1970 by the clock of the leader at that time."""
    generation: int
    """Number of the generation that began."""
    is_certain: bool
    """Whether data was definitely lost. False if Redis was restarted or replaced, and may have lost only its latest
    writes."""
    detail: str
    """What happened."""
    action: str
    """What to check."""
    page: str
    """Path of a page with more information. Each node serves it."""


def recent_losses(state: State) -> list[DataLoss]:
    """The latest first. Data may be lost at each generation but the first, unless an in-sync replica took over, a
    primary was added, or `simpul up` restarted Redis cleanly."""
    since_ms = (wall_s() - SHOWN_S) * 1000
    newest_first = reversed(state.generations[1:])
    return [
        _loss(generation) for generation in newest_first if generation.at_ms > since_ms and not generation.is_intact
    ]


def _loss(begun: Generation) -> DataLoss:
    if begun.is_loss_certain:
        detail = f"{begun.why}. Messages, schedules, settings of topics and cached values that it lost are gone."
        action = "Check that your topics and schedules are there, and republish missing messages."
        chapter = "simpuldatalost"
    else:
        detail = f"{begun.why}."
        action = "The possible loss depends on the persistence settings of Redis: check the last writes before that."
        chapter = "simpulredisrestarted"
    page = f"docs/operate/runbook.md#{chapter}"
    return DataLoss(begun.at_ms, begun.number, begun.is_loss_certain, detail, action, page)


def loss_metrics(state: State) -> Iterator[Metric]:
    found = recent_losses(state)
    certain = sum(loss.is_certain for loss in found)
    about = "Generations that began within the last hour because Redis lost data, or may have lost some."
    return gauges(
        ("simpul_recent_data_losses", "Times within the last hour that Redis definitely lost data.", certain),
        ("simpul_recent_generations", about, len(found)),
    )
