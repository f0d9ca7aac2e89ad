"""Runs jobs again, from one of their steps or from the beginning."""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable
from datetime import datetime
from typing import NamedTuple

import msgspec

from simpul.api_types import Rerun, RerunRequest
from simpul.common.arguments.require_list import require_list
from simpul.common.moment import moment
from simpul.queue.hints import Hints
from simpul.queue.message import Source
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id

_log = logging.getLogger("simpul")
_IDS_MAX = 100


class RerunJob(NamedTuple):
    """What `Topic.rerun` has done with one job."""

    id: str
    reason: str | None
    """None if it runs again. Otherwise why it is skipped: `unknown`, `step_missing`, `step_newer`, `has_signals`,
    `running`, `cancelled`, `expired`, `moved`, `finished_child`, `journal_dropped`, `continued_after_failure`,
    `has_cleanups` or `in_saga`; without a step also `unfinished` or `dead`."""
    detail: str | None
    """The reason and what to do, for people."""
    step_count: int
    """How many steps, sleeps and waits a rerun removes. 0 with any other reason than `has_signals`."""
    steps: list[str]
    """The first 100 of them."""
    signals: list[str]
    """The signals that no kept wait has received, as `keep_signals` and `drop_signals` name them."""


class RerunOutcome(NamedTuple):
    jobs: list[RerunJob]
    dead: int
    """How many of the skipped jobs stay dead letters."""


def rerunning(
    source: Source,
    ids: Iterable[str],
    *,
    step: str | None,
    keep_signals: Iterable[str],
    drop_signals: Iterable[str],
    stored_before: datetime | float | None,
    dry_run: bool,
    on_job: Callable[[RerunJob], object] | None = None,
    hints: Hints | None = None,
) -> Flow[RerunOutcome]:
    """`on_job` gets each outcome as it arrives. Without it, skipped jobs are logged."""
    distinct_ids = list(dict.fromkeys(require_list("ids", ids)))
    before_ms = None if stored_before is None else round(moment("stored_before", stored_before).timestamp() * 1000)
    request = RerunRequest(
        ids=[],
        step=step,
        topic=source.name,
        subscription=source.subscription,
        stored_before_ms=before_ms,
        keep_signals=require_list("keep_signals", keep_signals),
        drop_signals=require_list("drop_signals", drop_signals),
        dry_run=dry_run,
    )
    hints = hints or Hints("rerun", source)
    jobs: list[RerunJob] = []
    dead = 0
    for start in range(0, len(distinct_ids), _IDS_MAX):
        page = msgspec.structs.replace(request, ids=distinct_ids[start : start + _IDS_MAX], request_id=new_request_id())
        response = yield from _send(page)
        for job in response.jobs:
            jobs.append(RerunJob(**msgspec.structs.asdict(job)))
            if on_job:
                on_job(jobs[-1])
        dead += response.dead or 0
        hints.warning(response.warning)
        hints.elsewhere(response.elsewhere)
    if not on_job and not dry_run:
        _warn_of_skipped(source, needing_attention(jobs), dead)
    return RerunOutcome(jobs, dead)


def _warn_of_skipped(source: Source, skipped: list[RerunJob], dead: int) -> None:
    if skipped:
        text = "Rerun in %r skipped %d job(s). The first is %r: %s%s"
        ending = f" {dead} job(s) stay dead." if dead else ""
        _log.warning(text, source.name, len(skipped), skipped[0].id, skipped[0].detail, ending)
    elif dead:
        _log.warning("Rerun in %r skipped %d job(s) that stay dead. A redrive continues them.", source.name, dead)


def needing_attention(jobs: list[RerunJob]) -> list[RerunJob]:
    """The skipped jobs that may still have the old result. If no job has the step, its name may be wrong."""
    if all(job.reason == "step_missing" for job in jobs):
        return jobs
    return [job for job in jobs if job.reason not in (None, "step_missing", "step_newer", "unfinished")]


def _send(request: RerunRequest) -> Flow[Rerun]:
    reply = yield call(request)
    return msgspec.json.decode(reply.body, type=Rerun)
