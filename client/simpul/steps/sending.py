"""Publishes, batches and signals as a client makes them: outside of a job's steps, a replay gets the earlier reply."""

from __future__ import annotations

import os
from collections.abc import Collection, Sequence
from contextlib import AbstractContextManager, nullcontext

from msgspec.structs import replace

from simpul.api_types import OutgoingMessage
from simpul.queue.message import Source
from simpul.queue.publishing import Published
from simpul.steps.job_calls import JobCalls
from simpul.steps.lifecycle.activities import enclosing_steps
from simpul.steps.lifecycle.run_states import Phase, Status
from simpul.steps.replay.message_identity import digest_of, identity_of, published_in, reply_of
from simpul.steps.replay.sent_messages import NewMessages, SentMessages
from simpul.steps.waiting.step_order import current
from simpul.tasks import jobs
from simpul.tasks.runtime_client import RuntimeClient, is_async_client
from simpul.tasks.taken_ids import Caller
from simpul.transport.call import Flow


class Publishing:
    """The messages of one call. The caller publishes those that are `missing` in the block `in_flight`, and passes
    their results to `complete`.
    """

    def __init__(
        self, sent: SentMessages | None, topic: str, messages: Sequence[OutgoingMessage], generated: Collection[str]
    ) -> None:
        self._sent = sent
        self._topic = topic
        self._generated = generated
        self._count = len(messages)
        self._replayed: dict[int, Published] = {}
        """The results of earlier runs, by the positions of their messages."""
        self.missing = list(messages)
        if sent and sent.has_records:
            self._replay(sent, messages)

    def _replay(self, sent: SentMessages, messages: Sequence[OutgoingMessage]) -> None:
        topic, generated = self._topic, self._generated
        for position, message in enumerate(messages):
            has_own_id = message.id is not None and "id" not in generated
            if earlier := sent.earlier_reply(sent.digest_of_message(topic, message, generated), has_own_id=has_own_id):
                self._replayed[position] = result = published_in(earlier.reply)
                sent.on_enqueued(earlier.key, [(topic, result.id)])
                sent.replayed[topic, result.id] = message
        self.missing = [message for position, message in enumerate(messages) if position not in self._replayed]

    def in_flight(self) -> AbstractContextManager[None]:
        return self._sent.sending() if self._sent and self.missing else nullcontext()

    def complete(self, results: Sequence[Published]) -> list[Published]:
        """Returns the results of all messages."""
        if self._sent and results:
            self._sent.remember_later(NewMessages(self._topic, self.missing, self._generated, results))
        if not self._replayed:
            return list(results)
        new_results = iter(results)
        return [self._replayed.get(position) or next(new_results) for position in range(self._count)]


def begin_publishing(
    client: RuntimeClient, topic: str, messages: Sequence[OutgoingMessage], *, generated: Collection[str] = ()
) -> Flow[Publishing]:
    """`generated` names what an integration sets anew in each run: "id", and its own headers."""
    return Publishing((yield from _loaded_sent_messages(client)), topic, messages, generated)


def batch_once(
    client: RuntimeClient,
    topic: str,
    id: str | None,
    messages: Sequence[OutgoingMessage],
    create: Flow[jobs.CreatedBatch],
) -> Flow[jobs.CreatedBatch]:
    """Remembers a batch as a whole. The first message is its final job, and the others may have any order."""
    then, *members = messages
    sent = yield from _loaded_sent_messages(client)
    if sent is None:
        return (yield from create)
    digests = [digest_of(identity_of(message)) for message in members]
    order = sorted(range(len(members)), key=digests.__getitem__)
    digest = sent.digest_of("batch", topic, id, identity_of(then), sorted(digests))
    key: str | None
    if earlier := sent.earlier_reply(digest, has_own_id=id is not None):
        key, (batch_id, then_id, replies) = earlier.key, earlier.reply
        results = [published_in(reply) for _, reply in sorted(zip(order, replies, strict=True))]
        batch = jobs.CreatedBatch(batch_id, results, then_id, [])
    else:
        with sent.sending():
            batch = yield from create
            replies = [reply_of(batch.members[position]) for position in order]
            key = sent.remember(digest, [batch.id, batch.then_id, replies], outlasts_failure=False)
    if key is not None:
        sent.on_enqueued(key, [(topic, batch.then_id), *((topic, member.id) for member in batch.members)])
    return batch


def signal_once(
    client: RuntimeClient, source: Source, job_id: str, name: str, data: object, *, numbered: bool
) -> Flow[bool]:
    """A retry may repeat a signal that is not `numbered`, because its job keeps only the first."""
    request = jobs.signal_request(source, job_id, name, data, numbered=numbered)
    signal = jobs.send_signal(source, request)
    sent = yield from _loaded_sent_messages(client)
    if sent is None:
        return (yield from signal)
    digest = sent.digest_of(
        "send" if numbered else "signal", source.name, source.subscription, job_id, request.name, request.data
    )
    if earlier := sent.earlier_reply(digest, has_own_id=not numbered):
        return bool(earlier.reply)
    with sent.sending():
        is_stored = yield from signal
        sent.remember(digest, is_stored, outlasts_failure=numbered)
    return is_stored


def calling_job() -> Caller | None:
    if (job := current.get(None)) is None:
        return None
    steps = enclosing_steps.get()
    step = steps[-1].name if steps else None
    return Caller(job._run.attempt.message, step, job._run.id_uses, job._calls.sent.has_older_calls)


def forgotten_message(topic: str, job_id: str) -> OutgoingMessage | None:
    """For a job that is no longer kept. If an earlier run has enqueued it, the replay must do so again for a result."""
    sent = _sent_messages_of_job()
    message = sent.replayed.pop((topic, job_id), None) if sent else None
    return None if message is None else replace(message, id=job_id, coalesce=None, max_delay_ms=None)


def on_job_failed(topic: str, job_id: str) -> None:
    """Call this when a job turns out to have no result."""
    if sent := _sent_messages_of_job():
        sent.on_job_lost((topic, job_id))


def on_job_cancelled(topic: str, job_id: str) -> None:
    """A cancel inside a step is not repeated, so it must not lead to a new job."""
    if not enclosing_steps.get():
        on_job_failed(topic, job_id)


def _sent_messages_of_job() -> SentMessages | None:
    """None unless the caller belongs to the function of a job that can still be replayed from its journal."""
    job = current.get(None)
    if job is None or not job._run.has_function_begun or job._attempt.members or job.message.is_settled:
        return None
    run = job._run
    is_running = run.phase is Phase.RUNNING and run.delivery.status is not Status.SUSPENDED and run.pid == os.getpid()
    return job._calls.sent if is_running else None


def _loaded_sent_messages(client: RuntimeClient) -> Flow[SentMessages | None]:
    """For a message that `client` is about to send. None also inside a step, which a replay skips anyway."""
    sent = None if enclosing_steps.get() else _sent_messages_of_job()
    if sent is not None and sent.has_journal:
        calls: JobCalls = current.get()._calls
        can_await_worker = is_async_client(client) or not is_async_client(calls.run.client)
        yield from calls.steps.before_send(can_await_worker=can_await_worker)
    return sent
