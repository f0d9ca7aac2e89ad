"""The jobs that a redrive skips, because they cannot resume (lua/queue/lib/jobs/redrive.lua)."""

import msgspec

SKIPPED_MAX = 10_000
"""A request stops searching for other dead letters when it has skipped this many."""
_SHOWN_MAX = 100
_DETAILS = {
    "cleanup_released": "Its cleanups were released, so its steps may have been undone.",
    "continued_after_failure": "It ran further steps after a step or a child job had failed.",
}


class SkippedJob(msgspec.Struct):
    """A dead letter that can be redriven only with `restart`."""

    id: str
    """Id of the dead letter."""
    reason: str
    """`cleanup_released` or `continued_after_failure`."""
    detail: str
    """The reason, for people."""


def first_skipped(reasons_by_id: dict[str, str]) -> list[SkippedJob]:
    return [
        SkippedJob(job_id, reason, f"{_DETAILS[reason]} Redrive it with restart to run it from the beginning.")
        for job_id, reason in list(reasons_by_id.items())[:_SHOWN_MAX]
    ]
