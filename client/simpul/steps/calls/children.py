"""The step that enqueues child jobs, and returns their outcomes. Nodes publish, watch and collect the children."""

from __future__ import annotations

import asyncio
import logging
import math
from collections.abc import Iterable
from contextlib import suppress
from functools import cached_property
from typing import Any, ClassVar

import msgspec

from simpul import api_types
from simpul.api_types import ChildrenRequest, OutgoingMessage, Step
from simpul.common.arguments.misread_flags import refuse_text_for_false
from simpul.common.arguments.require_list import require_values
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import unpack_result
from simpul.error import JobFailed, SimpulError
from simpul.queue.failure import Reject
from simpul.queue.publish_span import child_of
from simpul.queue.publishing import in_requests
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.replay.child_places import digest_of, has_other_calls, places_of
from simpul.steps.steps import Steps
from simpul.steps.storage.entries import is_open
from simpul.steps.waiting.cancelled_children import decode_progress
from simpul.tasks.functions import TaskCall
from simpul.tasks.origin import message_of, origin_of
from simpul.transport.call import Flow

_ENDS = {
    "dead": "has failed",
    "cancelled": "is cancelled",
    "result_dropped": "is done, but Redis had no room for its result",
}
_log = logging.getLogger("simpul")


class ChildCalls:
    """One call of `child` or `children`."""

    count: ClassVar[int] = 0
    """How many this process has made. With any, `drain` must wait for the nodes' background work."""

    def __init__(self, steps: Steps, calls: Iterable[TaskCall], *, return_failures: bool) -> None:
        if isinstance(calls, TaskCall):
            raise TypeError("calls: pass a list of calls, or use job.child() for a single one")
        self._steps, self._attempt = steps, steps.run.attempt
        self._calls = require_values("calls", calls)
        self._origins = [origin_of(call) for call in self._calls]
        refuse_text_for_false("return_failures", return_failures, "a failed child raises no error")
        self._return_failures = bool(return_failures)
        parent = self._attempt.message
        topics = sorted({origin.topic.name if origin else parent.topic for origin in self._origins})
        if len(topics) > 1:
            raise ValueError(
                f"The children of one call have one topic, not {' and '.join(topics)}. Make a call for each."
            )
        self._topic = topics[0] if topics else parent.topic
        self._digest = digest_of(self._calls)
        ChildCalls.count += 1

    def run(self, step: Activity) -> Flow[list[Any]]:
        cancelled = self._steps.cancelled_children
        cancelled.on_start(step)
        try:
            return (yield from self._run(step))
        except asyncio.CancelledError:
            self._steps.names.release(step)
            cancelled.on_cancelled(step)
            raise
        finally:
            cancelled.on_end(step)

    def _run(self, step: Activity) -> Flow[list[Any]]:
        stored = yield from self._steps.begin(step, self._check_keys)
        if stored is not None:
            yield from self._steps.cancelled_children.await_repeated_cancellation(step)
            return self._replay(step, stored)
        with self._steps.running(step):
            yield from self._steps.cancelled_children.await_repeated_cancellation(step)
            if step.name in self._steps.journal.still_waiting:
                yield from self._steps.open_calls.await_children(step, None)
            else:
                yield from self._await_earlier_events(step)
            progress = yield from self._advance(step)
            while is_open(progress.step):
                yield from self._steps.open_calls.await_children(step, progress.check_in_ms)
                progress = yield from self._advance(step)
        self._steps.on_children_ended(progress.step)
        return (yield from self._steps.conclude(step, lambda: self._outcomes(progress.step)))

    def _check_keys(self, step: Activity) -> None:
        """A node's refusal would end the job at once. This error may be caught, and leaves retries for a fix."""
        parent, journal = self._attempt.message, self._steps.journal
        earlier = journal.earlier_steps.get(step.name)
        if journal.children_may_share_key or (earlier and earlier.children):
            return
        keys = (origin.options.get("key") for origin in self._origins if origin)
        if self._topic == parent.topic and parent.key is not None and parent.key in keys:
            raise ValueError(
                f"A child with its parent's topic and ordering key {parent.key!r} would wait for the parent forever. "
                f"Give it another key, such as {parent.key + '/children'!r}, or none. Or set "
                'key_hold="while_running", which allows it.'
            )

    def _await_earlier_events(self, step: Activity) -> Flow[None]:
        try:
            yield from self._steps.open_calls.await_earlier_events(step)
        except asyncio.CancelledError:
            # Children that have ended and lost a race are still collected, or their checks would keep waking the job.
            if self._steps.backlog.due_ms(step.name) < math.inf and not self._steps.run.is_stopping:
                with suppress(SimpulError, Reject):  # the run's next call gets the error of a lost delivery
                    yield from self._advance(step)
            raise

    def _replay(self, step: Activity, stored: Step) -> list[Any]:
        try:
            return self._outcomes(stored)
        except Exception as error:
            if not isinstance(error, JobFailed):
                self._steps.misfits.on_replay_error(step, error)
            raise

    @cached_property
    def _messages(self) -> list[OutgoingMessage]:
        """A replay needs none, and so calls no publish hooks."""
        role = child_of(self._attempt.message)
        return [message_of(call, self._topic, self._steps.run.client, role) for call in self._calls]

    def _advance(self, step: Activity) -> Flow[api_types.ChildrenProgress]:
        """Enqueues the children that are missing, and has their outcomes stored if all have ended."""
        stored = self._steps.journal.open_steps.get(step.name)
        known = stored.children if stored else None
        if known is None and (origin := next(filter(None, self._origins), None)):
            yield from self._steps.journal.writer.submit(step, origin.send_settings())
        offset = 0
        missing = self._messages if known is None else []
        while True:
            request = ChildrenRequest(
                name=step.name,
                children_topic=known.topic if known else self._topic,
                count=known.count if known else len(self._calls),
                digest="" if known else self._digest,
                offset=offset,
                messages=next(in_requests(missing), []),
                return_failures=self._return_failures,
                **self._steps.journal.receipt_fields,
            )
            problem = f"children {step.name} cannot be stored"
            progress = yield from self._steps.journal.update(
                step, request, problem, decode_progress, lambda got: got.step
            )
            if progress.refused:
                self._attempt.warn_once(
                    "enqueues the rest of its children %r later, because %s takes no more now: %s.",
                    step.name,
                    request.children_topic,
                    progress.refused,
                )
            if blocked := progress.blocked:
                _log.warning(
                    "%s may be in a deadlock: its child %s of %s waits for the ordering key %r. That key is held by "
                    "the job %s, which also waits for children. If they wait for each other, cancel one of them, and "
                    "give such children another key.",
                    self._attempt,
                    blocked.id,
                    request.children_topic,
                    blocked.key,
                    blocked.holder,
                )
            known = progress.step.children
            if progress.next_offset is None or known is None:
                return progress
            offset = progress.next_offset
            missing = self._messages_from(offset, step, known)

    def _messages_from(self, offset: int, step: Activity, known: api_types.Children) -> list[OutgoingMessage]:
        """Those of the stored children from `offset` on, which an earlier run may have put in another order."""
        places = places_of(known.digest, self._digest, known.count)[offset:]
        if max(places, default=0) >= len(self._calls) or known.topic != self._topic:
            problem = (
                f"children {step.name} cannot be enqueued: an earlier run began {known.count} calls on "
                f"{known.topic}, and this one has {len(self._calls)} on {self._topic}. Compute the "
                "calls from the results of steps"
            )
            self._steps.misfits.on_entry_error(step, Reject(problem))
            raise Reject(problem)
        return [self._messages[place] for place in places]

    def _outcomes(self, stored: Step) -> list[Any]:
        children = stored.children
        if children is None or stored.result is msgspec.UNSET:
            raise Reject(f"stored step {stored.name} has no outcomes of children")
        if has_other_calls(children.digest, self._digest):
            self._attempt.warn_once(
                "has other calls for its children %r than an earlier run, and gets the outcomes of the earlier calls. "
                "Compute the calls from the job's arguments and the results of steps.",
                stored.name,
            )
        failures = {failure.index: _error_of(stored.name, children, failure) for failure in children.failures or ()}
        if failures and not self._return_failures:
            raise failures.pop(min(failures))
        results = msgspec.json.decode(stored.result, type=list[msgspec.Raw])
        notes = msgspec.json.decode(stored.notes, type=list[msgspec.Raw]) if stored.notes else [None] * len(results)
        places = places_of(children.digest, self._digest, len(results))
        return [
            failures.get(index) or self._result(stored.name, places[index], results[index], notes[index])
            for index in sorted(range(len(results)), key=places.__getitem__)
        ]

    def _result(self, name: str, index: int, raw: msgspec.Raw, notes: msgspec.Raw | None) -> Any:
        if bytes(raw) == b"null":
            return None
        origin = self._origins[min(index, len(self._origins) - 1)] if self._origins else None
        kind = origin.result_type if origin else None
        try:
            return unpack_result(raw, kind, notes, f"result {index} of children {name}")
        except ValueChanged:
            raise
        except (TypeError, ValueError) as error:
            raise Reject(f"result {index} of children {name} does not fit its task's return type: {error}") from None


def _error_of(name: str, children: api_types.Children, failure: api_types.ChildFailure) -> JobFailed:
    job_id, end = f"{children.stem}-{failure.index}", _ENDS.get(failure.state, f"has {failure.state}")
    why = failure.error if failure.reason in (None, "max_deliveries") and failure.error else failure.reason
    detail = f"The child {job_id} of {children.topic} (step {name!r}) {end}{f': {why}' if why else '.'}"
    fields = {"id": job_id, "topic": children.topic, "reason": failure.reason or failure.state, "error": failure.error}
    return JobFailed(detail, "", fields | {"traceback": None, "is_stored": True})
