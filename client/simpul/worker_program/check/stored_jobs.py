"""Reads the unfinished jobs and the dead letters of a topic with /queue/export, which changes nothing."""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from simpul.api_types import Children, Cleanup, ExportRequest
from simpul.queue.message import Source
from simpul.transport.call import Flow, call


class _Step(msgspec.Struct):
    state: str
    children: Children | None = None


class _Journal(msgspec.Struct):
    steps: list[_Step] = []
    cleanups: list[Cleanup] = []


class StoredJob(msgspec.Struct):
    """The fields of an exported message that the check reads."""

    id: str
    state: str
    data: msgspec.Raw
    notes: msgspec.Raw | msgspec.UnsetType = msgspec.UNSET
    cancelling: bool = False
    journal: _Journal = msgspec.field(default_factory=_Journal)


class _Page(msgspec.Struct):
    messages: list[StoredJob]
    cursor: str | None


_decode_page = msgspec.json.Decoder(_Page).decode


def read_jobs(source: Source, on_job: Callable[[StoredJob], None]) -> Flow[None]:
    """Holds one page at a time. A job that changes its state meanwhile may be missed, or come twice."""
    cursor: str | None = ""
    while cursor is not None:
        request = ExportRequest(topic=source.name, subscription=source.subscription, cursor=cursor)
        page = _decode_page((yield call(request)).body)
        for job in page.messages:
            if job.state == "finished":  # an export ends with these
                return
            on_job(job)
        cursor = page.cursor
