"""Remembers what a job enqueues, publishes and signals outside of steps, so that a replay does not send it again.

A message is identified by its target, its content and its occurrence among equal ones. Its reply is stored in a sent
record of the journal before the job's next call. If the run fails first, only the replies of `Job.send` are stored: the
job may have rolled back the work that a message announces, so its retry must publish again.
"""

from __future__ import annotations

import threading
from collections.abc import Collection, Iterable, Sequence
from contextlib import AbstractContextManager, suppress
from functools import cached_property

import msgspec

from simpul.api_types import SENT_RECORDS_BYTES_MAX, OutgoingMessage, RunJournal, StepRequest
from simpul.common.payload import decode
from simpul.error import SimpulError
from simpul.errors import ReceiptExpired
from simpul.queue.publishing import Published
from simpul.queue.settling import delivery_of
from simpul.steps.effects import Pending, Start, Wait, Waiters
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.delivery import journal_request
from simpul.steps.lifecycle.run import Run
from simpul.steps.lifecycle.run_states import Status
from simpul.steps.replay.earlier_replies import EarlierReplies, Entry, Reply
from simpul.steps.replay.message_identity import digest_of, identity_of, reply_of
from simpul.steps.storage.writer import StepWriter
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id

JobAddress = tuple[str, str]
"""A topic and an id."""

_KEY_OVERHEAD_BYTES = len('"":,')
_UNDIGESTED_BYTES_MAX = 1024 * 1024
"""Most jobs never store a reply, so digests are computed only when needed, or to release this much memory."""
_MESSAGE_OVERHEAD_BYTES = 256
"""About what a message and its result take in memory besides the data."""
_AFTER_FAILURE = Activity("sent messages", "record", None)
_TOO_MANY = (
    "an earlier run has sent more messages outside of steps than its journal can remember, so this run may repeat "
    "some. Send them inside a step, or give each an id. Either sends the forgotten ones of this job again"
)


class NewMessages(msgspec.Struct):
    """What one call has published."""

    topic: str
    messages: Sequence[OutgoingMessage]
    generated: Collection[str]
    """What an integration sets anew in each run."""
    results: Sequence[Published]


class _Sending:
    """A class, because a generator would cost more than all else that is done for a message."""

    __slots__ = ("_in_flight", "_waiters")

    def __init__(self, in_flight: set[object], waiters: Waiters) -> None:
        self._in_flight = in_flight
        self._waiters = waiters

    def __enter__(self) -> None:
        self._in_flight.add(self)

    def __exit__(self, *_: object) -> None:
        self._in_flight.discard(self)
        self._waiters.notify()


class SentMessages:
    """Every job that publishes needs one, so it works without the other parts of `Steps`."""

    def __init__(self, run: Run) -> None:
        self.has_journal = bool(run.attempt.message._delivery.has_journal)
        """Whether the job had one when it was delivered."""
        self.is_loaded = not self.has_journal
        """Whether the records of all earlier runs are known."""
        self.has_records = False
        """Whether an earlier run has sent messages. It is known once `is_loaded`."""
        self.has_older_calls = False
        """Whether a worker of 0.19.0 or earlier has begun the job. It is known once `is_loaded`."""
        self.replayed: dict[JobAddress, OutgoingMessage] = {}
        """The messages that this run has not published, because an earlier one has."""
        self._run = run
        self._lock = threading.Lock()
        self._earlier: EarlierReplies | None = None
        """None if the job has no journal, or until that is loaded."""
        self._occurrences: dict[str, int] = {}
        """By digest, the last occurrence in any run."""
        self._keys_of_jobs: dict[JobAddress, str] = {}
        self._undigested: list[NewMessages] = []
        self._undigested_bytes = 0
        self._unstored: dict[str, Reply] = {}
        self._unstored_bytes = 0
        self._after_failure: dict[str, Reply] = {}
        """What is stored instead of `_unstored` if the run fails before its next call."""
        self._sends_in_flight: set[object] = set()
        self._writes_in_flight: set[object] = set()

    def digest_of(self, *message: object) -> str:
        """A dead letter keeps its journal, but the worker of a dead-letter topic sends messages of its own."""
        return digest_of(self._is_dead_letter, *message)

    @cached_property
    def _is_dead_letter(self) -> bool:
        """Reads the headers as they were delivered, because the job may change those of its message."""
        headers = self._run.attempt.message._delivery.message.headers
        return "dead-topic" in (decode(headers) if headers else {})

    def digest_of_message(self, topic: str, message: OutgoingMessage, generated: Collection[str]) -> str:
        return self.digest_of("publish", topic, identity_of(message, generated))

    # -- earlier runs

    def on_loaded(self, stored: RunJournal, earlier: EarlierReplies) -> None:
        with self._lock:
            if not self.is_loaded:
                earlier.on_loaded(stored)
                self._earlier, self._occurrences = earlier, earlier.occurrences.copy()
                self.has_records = bool(stored.sent)
                self.has_older_calls = not stored.scoped and stored.postpone_ms is None
                self.is_loaded = True

    def load(self, load_journal: Flow[None] | None, earlier: EarlierReplies) -> Flow[None]:
        """A blocking call cannot await an async worker's `load_journal`, so it reads the records through its client."""
        try:
            if load_journal is not None:
                yield from load_journal
            else:
                reply = yield call(journal_request(self._run.attempt))
                self.on_loaded(msgspec.json.decode(reply.body, type=RunJournal), earlier)
        except SimpulError as error:
            # A job that has acknowledged its message itself has no replay. Another client may lead to another cluster.
            if error.retry != "no" or (load_journal is not None and isinstance(error, ReceiptExpired)):
                raise

    def earlier_reply(self, digest: str, *, has_own_id: bool) -> Entry | None:
        """Takes the next reply for such a message. Raises Misfit if nobody can know whether it was sent."""
        if self._earlier is None:
            return None
        with self._lock:
            entry = self._earlier.take(digest)
            is_unknown = entry is None and not has_own_id and self._earlier.may_lack_reply()
        if is_unknown:
            raise self._run.postpone_misfit(_TOO_MANY, ())
        return entry

    # -- this run

    def sending(self) -> AbstractContextManager[None]:
        """The job's next call waits until this block has ended."""
        return _Sending(self._sends_in_flight, self._run.waiters)

    def remember(self, digest: str, reply: Reply, *, outlasts_failure: bool) -> str | None:
        """Returns the key of the reply, or None if there is no room for it."""
        with self._lock:
            self._digest_messages()
            key = self._add_unstored(digest, reply)
        if outlasts_failure and key is not None:
            self._store_if_run_fails(key, reply)
        return key

    def remember_later(self, new: NewMessages) -> None:
        size_bytes = _MESSAGE_OVERHEAD_BYTES * len(new.messages)
        for message in new.messages:
            size_bytes += len(message.data)
        with self._lock:
            self._undigested.append(new)
            self._undigested_bytes += size_bytes
            if self._undigested_bytes > _UNDIGESTED_BYTES_MAX:
                self._digest_messages()

    def _digest_messages(self) -> None:
        """The caller holds the lock. The list is emptied last, because `is_stored` reads it without the lock."""
        for new in self._undigested:
            for message, result in zip(new.messages, new.results, strict=True):
                digest = self.digest_of_message(new.topic, message, new.generated)
                if (key := self._add_unstored(digest, reply_of(result))) is None:
                    break
                self._keys_of_jobs[new.topic, result.id] = key
        self._undigested, self._undigested_bytes = [], 0

    def _add_unstored(self, digest: str, reply: Reply) -> str | None:
        if self._unstored_bytes >= SENT_RECORDS_BYTES_MAX:
            return None
        self._occurrences[digest] = occurrence = self._occurrences.get(digest, 0) + 1
        key = digest if occurrence == 1 else f"{digest}{occurrence}"
        self._unstored[key] = reply
        self._unstored_bytes += len(key) + len(msgspec.json.encode(reply)) + _KEY_OVERHEAD_BYTES
        return key

    def on_enqueued(self, key: str, jobs: Iterable[JobAddress]) -> None:
        self._keys_of_jobs.update(dict.fromkeys(jobs, key))

    def on_job_lost(self, job: JobAddress) -> None:
        """The job will have no result. If this run fails before its next call, its retry needs a new job."""
        with self._lock:
            self._digest_messages()
        if (key := self._keys_of_jobs.get(job)) is not None:
            self._store_if_run_fails(key, None)

    @property
    def is_stored(self) -> bool:
        """Whether `store` has nothing to do."""
        return not (
            self._sends_in_flight or self._undigested or self._unstored or self._after_failure or self._writes_in_flight
        )

    def store(self) -> Flow[None]:
        """Call this before each call of the job, and before a suspension."""
        if sends := self._sends_in_flight.copy():
            yield Wait(self._run.waiters, lambda: sends.isdisjoint(self._sends_in_flight), self._run.patience_s)
        if self._undigested or self._unstored or self._after_failure:
            with self._lock:
                self._digest_messages()
                replies, is_too_large = self._unstored, self._unstored_bytes >= SENT_RECORDS_BYTES_MAX
                self._unstored, self._after_failure, self._unstored_bytes = {}, {}, 0
            if replies:
                yield from self._write(None if is_too_large else replies)
        if self._writes_in_flight:
            yield Wait(self._run.waiters, lambda: not self._writes_in_flight)

    def _store_if_run_fails(self, key: str, reply: Reply) -> None:
        self._after_failure[key] = reply
        self._run.last_requests[_AFTER_FAILURE] = self._store_after_failure

    def _store_after_failure(self) -> Flow[None]:
        run = self._run
        has_failed = run.function_error is not None and run.delivery.status is not Status.SUSPENDED
        if has_failed and self._after_failure and not run.attempt.message.is_settled:
            with suppress(SimpulError):  # the nack reports a lost delivery or an outage
                yield from self._write(self._after_failure)

    def _write(self, replies: dict[str, Reply] | None) -> Flow[None]:
        """The write continues if the caller is cancelled. None records that replies are missing."""
        result = msgspec.Raw(msgspec.json.encode(replies))
        request = StepRequest(name=new_request_id(), result=result, sent=True, **delivery_of(self._run.attempt.message))
        writer = StepWriter(self._run, positions={})
        outcome: Pending[object] = Pending()
        self._writes_in_flight.add(outcome)

        def send() -> Flow[None]:
            try:
                outcome.set((yield from writer.write(call(request), "sent messages cannot be stored")))
            except BaseException as error:
                outcome.set(error)
            self._writes_in_flight.discard(outcome)
            self._run.waiters.notify()

        yield Start(self._run.client, send())
        yield outcome
