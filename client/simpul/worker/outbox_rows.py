"""Tells a job that has ended and is not kept from one that an outbox has yet to publish."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from concurrent import futures

from simpul.errors import MessageUnknown
from simpul.worker.registration import OutboxRelay


async def require_no_row(relays: Sequence[OutboxRelay], topic: str, job_id: str, unknown: MessageUnknown) -> None:
    """Raises `unknown`, the cluster's error for the job, unless it is certain that no outbox has its row."""
    for relay in relays:
        try:
            has_row = await relay.has_row(topic, job_id)
        except Exception as error:
            detail = f"The job {job_id} of {topic} is unknown, and may be in an outbox that cannot be read: {error!r}."
            unknown._reword(detail, "Try again later, and outside a transaction.")
            raise unknown from error
        if has_row:
            detail = f"The job {job_id} of {topic} waits in an outbox, and will run."
            unknown._reword(detail, "Try again when a relay has published it.")
            raise unknown


def require_no_row_blocking(relays: Sequence[OutboxRelay], topic: str, job_id: str, unknown: MessageUnknown) -> None:
    """It uses another thread, because the caller's may run an event loop."""
    if relays:
        with futures.ThreadPoolExecutor(1, thread_name_prefix="simpul") as thread:
            thread.submit(asyncio.run, require_no_row(relays, topic, job_id, unknown)).result()
