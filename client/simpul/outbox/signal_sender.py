"""Sends the signals of an outbox to their jobs. A job keeps the first signal of each name, so repeats are harmless."""

from __future__ import annotations

import logging
from collections import OrderedDict
from collections.abc import Iterable
from contextlib import suppress
from typing import NamedTuple

import msgspec

from simpul.api_types import FindRequest, Found, Signalled, SignalRequest
from simpul.error import SimpulError
from simpul.errors import MessageUnknown, ScopeMissing, SubscriptionUnknown
from simpul.outbox.failures import affects_all_rows, described, log_bad_row
from simpul.outbox.rows import Row
from simpul.outbox.signal_rows import StoredSignal, stored_signal
from simpul.outbox.taken_ids import id_with_task
from simpul.tasks.taken_ids import comparable_call
from simpul.tasks.transformed import transformed_task
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id

JOB_UNKNOWN = MessageUnknown, SubscriptionUnknown
FINISHED = ("done", "cancelled", "expired")
"""The states in which a job accepts no signal. A dead letter accepts them, because it may be redriven."""
_REPEATED_SIGNALS_MAX = 3
"""With more rows than this, a commit first asks which signals the job has."""
_REPORTED_MAX = 10_000
_log = logging.getLogger("simpul")


class Target(NamedTuple):
    """The job that gets a signal."""

    topic: str
    subscription: str | None
    job_id: str


Signals = dict[Row, StoredSignal]
"""The signals to one job, oldest first."""


def by_target(rows: Iterable[Row]) -> dict[Target, Signals]:
    """Groups the rows in their order. One that cannot be read is logged, and left out."""
    targets: dict[Target, Signals] = {}
    for row in rows:
        try:
            signal = stored_signal(row)
        except ValueError:
            log_bad_row(row)
            continue
        targets.setdefault(Target(row.topic, signal.subscription, signal.job_id), {})[row] = signal
    return targets


def find(target: Target, extra_timeout_s: float = 0) -> Flow[Found]:
    """Raises one of JOB_UNKNOWN."""
    request = FindRequest(topic=target.topic, subscription=target.subscription, id=target.job_id, step_results=False)
    reply = yield call(request).with_longer_timeout(extra_timeout_s)
    return msgspec.json.decode(reply.body, type=Found)


def follow_renames(target: Target, signals: Signals) -> Flow[dict[Target, Signals]]:
    """Groups the signals to one id by their jobs. Those to a job whose id another task has taken go to its new id."""
    target_of: dict[str | None, Target] = {None: target}
    targets: dict[Target, Signals] = {}
    for row, signal in signals.items():
        if signal.job_task and signal.job_task not in target_of:
            target_of[signal.job_task] = yield from target_with_task(target, signal.job_task)
        targets.setdefault(target_of[signal.job_task], {})[row] = signal
    return targets


def target_with_task(target: Target, task: str, extra_timeout_s: float = 0) -> Flow[Target]:
    """The job of `task` that was enqueued with the target's id. It has a new id if another task has taken that one."""
    renamed = target._replace(job_id=id_with_task(task, target.job_id))
    with suppress(*JOB_UNKNOWN):
        owner, _ = comparable_call((yield from find(target, extra_timeout_s)).message.data)
        return target if owner == task else renamed
    with suppress(*JOB_UNKNOWN):  # the other task's job may have ended
        yield from find(renamed, extra_timeout_s)
        return renamed
    return target


class SignalSender:
    """Sends the signals to a job in the order of their rows. It warns once of each signal that its job refuses."""

    def __init__(self) -> None:
        self._reported = OrderedDict[tuple[str, str], None]()

    def send_committed(self, target: Target, signals: Signals) -> Flow[None]:
        """Sends a caller's signals after the earlier ones, which may be unsent. Raises one of JOB_UNKNOWN."""
        targets = {target: signals}
        with suppress(ScopeMissing):  # the API key may only publish
            targets = yield from follow_renames(target, signals)
        for job, signals_to_job in targets.items():
            yield from self._send_committed_to(job, signals_to_job)

    def _send_committed_to(self, target: Target, signals: Signals) -> Flow[None]:
        found = None
        if any(signal.transformed is not msgspec.UNSET for signal in signals.values()):
            found = yield from find(target)
        elif len(signals) > _REPEATED_SIGNALS_MAX:
            with suppress(ScopeMissing):  # the API key may only publish
                found = yield from find(target)
        yield from self.send_missing(target, signals, found)

    def send_missing(self, target: Target, signals: Signals, found: Found | None) -> Flow[None]:
        """Sends the signals that the job lacks, as far as `found` shows that. Raises one of JOB_UNKNOWN."""
        if found and found.state in FINISHED:
            return
        settled_names = {signal.name for signal in found.journal.signals} if found and found.journal else set()
        is_transformed = found is not None and transformed_task(found.message.data) is not None
        for row, signal in signals.items():
            if signal.name in settled_names:
                continue
            data = signal.transformed if is_transformed and signal.transformed is not msgspec.UNSET else signal.data
            if data is msgspec.UNSET:
                self._report(row, "its data needs a transformer, and the job was enqueued without one")
                continue
            try:
                outcome = yield from _send(target, signal.name, data)
            except SimpulError as error:
                if isinstance(error, JOB_UNKNOWN) or affects_all_rows(error):
                    raise
                self._report(row, described(error))
                continue
            settled_names.add(signal.name)
            if outcome == "late":
                self._report(row, "the job's wait for it has timed out")

    def _report(self, row: Row, reason: str) -> None:
        if (row.id, row.nonce) in self._reported:
            return
        self._reported[row.id, row.nonce] = None
        if len(self._reported) > _REPORTED_MAX:
            self._reported.popitem(last=False)
        _log.warning("%s was not delivered from the outbox: %s", row.label(), reason)


def _send(target: Target, name: str, data: msgspec.Raw) -> Flow[str]:
    request = SignalRequest(
        topic=target.topic,
        subscription=target.subscription,
        id=target.job_id,
        name=name,
        data=data,
        request_id=new_request_id(),
    )
    return msgspec.json.decode((yield call(request)).body, type=Signalled).outcome
