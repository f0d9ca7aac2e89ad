"""Queues for async code."""

from __future__ import annotations

import functools
import sys
from collections.abc import Callable, Coroutine, Iterable, Mapping, Sequence
from datetime import datetime, tzinfo
from typing import IO, Any, Generic, Unpack, cast, overload

from simpul.aio.atomic import AsyncAtomic
from simpul.aio.base_client import AsyncBaseClient
from simpul.aio.lock import Function
from simpul.api_types import CONSUME_WAIT_S_MAX, Delivery, OutgoingMessage
from simpul.common.argument_names import explains_arguments
from simpul.common.decorator_order import registered_by
from simpul.common.function_checks import require_async, require_handler
from simpul.common.owner import task_owner
from simpul.common.payload import Data, encode
from simpul.common.require_list import require_list, require_values
from simpul.common.seconds import Seconds, seconds_to_wait, to_seconds
from simpul.common.warn_once import warn_once
from simpul.errors import AlreadyAcked, TopicFull
from simpul.queue import schedules, settling, topic_admin, topic_status, transfer
from simpul.queue.failure import Failure
from simpul.queue.hints import Hints, elsewhere_in
from simpul.queue.message import Delivered, cancelled, fetching
from simpul.queue.publish_options import PublishOptions, checked, outgoing, takes_publish_options
from simpul.queue.publishing import Published, publish_all
from simpul.queue.purge import Purge
from simpul.queue.redrive import Redrive, Skipped
from simpul.queue.rerun import RerunJob, rerunning
from simpul.queue.schedules import Missed, Schedule
from simpul.queue.search import searching
from simpul.queue.settling import send, settle
from simpul.queue.topic_admin import DeadGroups, Found, FoundState, Peeked, RestingState, State
from simpul.queue.topic_settings import TopicSettings, read_topic
from simpul.queue.topic_status import TopicStatus
from simpul.queue.transfer import Exported, Imported
from simpul.tasks import jobs
from simpul.worker.duplicate_ids import warn_of_duplicates
from simpul.worker.family_job import current_family_job
from simpul.worker.registration import RegisteredWorker, options_of, register


@explains_arguments
class AsyncMessage(Delivered[Data]):
    """A message that was delivered to this program. Acknowledge it when its work is done; otherwise it is delivered
    again.
    """

    def __init__(
        self, client: AsyncBaseClient, topic: str, subscription: str | None, delivery: Delivery, kind: type[Data] | None
    ) -> None:
        super().__init__(topic, subscription, delivery, kind)
        self._client = client

    async def ack(self, result: Any = None) -> None:
        """Acknowledge the message: its work is done, and it is not delivered again. If it is kept, so is `result`.

        Raises ReceiptExpired or ReceiptSuperseded if the work took too long. Then the message is or was delivered
        again.
        """
        try:
            await self._client._run(
                settle([self], send(settling.ack(self, None if result is None else encode(result))))
            )
        except AlreadyAcked as error:
            if not error.is_repeat:
                raise
            self.is_settled = True

    async def nack(
        self,
        delay: Seconds | None = None,
        *,
        error: str | None = None,
        count_attempt: bool = True,
        traceback: str | None = None,
    ) -> None:
        """Requeue the message. It is delivered again after `delay` seconds, or after the back-off of its topic.

        `error` describes what went wrong. Up to 2 000 characters are kept with the message, also when it becomes a dead
        letter. A dead letter keeps the end of the `traceback`, too. With `count_attempt=False`, this delivery does not
        count towards the topic's `max_deliveries`.
        """
        await self._fail(
            Failure(
                error or "", traceback, delay=to_seconds(delay), count_attempt=count_attempt, exception=sys.exception()
            )
        )

    async def extend(self, visibility: Seconds, *, progress: Any = None) -> None:
        """Keep the message hidden from other consumers for at least `visibility` seconds from now. Use `nack` to
        requeue it.

        `progress` is a value that `find` and the console show. Raises JobCancelled if the message is cancelled: stop
        its work, and call `nack`.
        """
        request = settling.extend(self, to_seconds(visibility), None if progress is None else encode(progress))
        if settling.is_cancelling((await self._client._call(request)).body):
            raise cancelled(self)

    async def bury(self, reason: str = "buried", *, traceback: str | None = None) -> None:
        """Make the message a dead letter, with this reason and the end of the `traceback`."""
        await self._fail(Failure(reason, traceback, is_rejected=True, exception=sys.exception()))

    def finish(self) -> AsyncAtomic:
        """Acknowledge the message and store the results of its work in one step, or do neither.

            async with message.finish() as done:
                done.publish("{shop}:mail", {"to": "a@b.c"})
                done.put("{shop}:state", "paid")
                done.increment("{shop}:sold", 3)

        The step runs at the end of the block. The names of the topic, of other topics and of keys must have the same
        part in braces. This does not work for messages of a subscription. Raises OperationRefused if this delivery is
        no longer valid; then nothing is done.
        """
        group = AsyncAtomic(self._client)
        group.ack(self)
        return group

    async def _fail(self, failure: Failure) -> None:
        reply = await self._client._run(settle([self], send(settling.nack(self, failure))))
        settling.log_if_dead(self, failure, reply.body)


Handler = Callable[[AsyncMessage[Data]], Coroutine[Any, Any, Any]]
"""A function that handles messages."""


def _warns_of_unnamed_side(pause: Function) -> Function:
    """Decorates `pause`, which cannot distinguish an argument from its default."""

    @functools.wraps(pause)
    async def checked_pause(*args: Any, **sides: bool) -> None:
        await pause(*args, **sides)
        for named, other in (("consume", "publish"), ("publish", "consume")):
            if sides.get(named) and other not in sides:
                warn_once(
                    named,
                    "pause(%s=True) pauses both publishing and deliveries. For one side, use pause(%s=False). For "
                    "both, use pause().",
                    *(named, other),
                )

    return cast("Function", checked_pause)


@explains_arguments
class AsyncTopic(Generic[Data]):
    """A queue. Made by `AsyncSimpul.topic`."""

    def __init__(self, client: AsyncBaseClient, name: str, subscription: str | None, kind: type[Data] | None) -> None:
        self.name = name
        self.subscription = subscription
        self._client = client
        self._kind = kind

    @takes_publish_options
    async def publish(self, data: Data, *, id: str | None = None, **options: Unpack[PublishOptions]) -> Published:
        """Add a message. Returns its `id`, and whether it is a `duplicate`.

        A message is not stored if the topic already has one with the same `id`. This includes dead letters, which stay
        for 14 days. In that case the result says `dead`, and a warning is logged: `redrive` the dead letter, or `purge`
        it and publish the new message.

        Messages with the same `key` are handled in order, one at a time. A message can be delivered after `delay`
        seconds or `at` a moment, up to a year from now, and is removed after `ttl` seconds. Messages with `priority` 9
        come first. Raises TopicFull if the topic has a limit and is full.

        `keep` overrides the topic's setting of that name: for so many seconds after its end, `find` has the message and
        its result, and its `id` stays in use.
        """
        message = outgoing(self.name, data, self._client._hooks, id=id, **options)
        published = await self._publish(message)
        if published.duplicate:
            await self._client._run(warn_of_duplicates(self.name, [message], [published]))
        return published

    async def _publish(self, message: OutgoingMessage) -> Published:
        await self._client._send_settings(self)
        try:
            return await self._client._publisher(self.name).publish(message)
        except TopicFull as error:
            job = current_family_job()
            if job is None or error.is_repeat:
                raise
        # Only a request that is not shared with other callers can borrow an ancestor's place.
        (published,) = await self._client._run(publish_all(self.name, [message], job))
        return published

    @takes_publish_options
    async def publish_many(
        self, data: Iterable[Data], *, ids: Iterable[str] | None = None, **options: Unpack[PublishOptions]
    ) -> list[Published]:
        """Add several messages in order. `ids` has an id for each; all other arguments apply to all messages.

        Up to 1000 messages share a request, fewer if they are large or the topic has subscriptions. The messages of one
        request are stored together or not at all. If a request is refused, the messages of earlier requests stay
        published.
        """
        checked({"id": None, **options})
        values = require_values("data", data)
        names = [None] * len(values) if ids is None else require_list("ids", ids)
        if len(names) != len(values):
            raise ValueError(f"ids: there are {len(names)} for {len(values)} messages")
        messages = [
            outgoing(self.name, value, self._client._hooks, id=name, **options)
            for value, name in zip(values, names, strict=True)
        ]
        await self._client._send_settings(self)
        results = await self._client._run(publish_all(self.name, messages, current_family_job()))
        await self._client._run(warn_of_duplicates(self.name, messages, results))
        return results

    @overload
    def worker(self, function: Handler[Data], /) -> Handler[Data]: ...
    @overload
    def worker(
        self,
        /,
        *,
        concurrency: int | None = None,
        visibility: Seconds | None = None,
        time_limit: Seconds | None = None,
        eager_timeouts: bool = False,
    ) -> Callable[[Handler[Data]], Handler[Data]]: ...
    def worker(
        self,
        function: Handler[Data] | None = None,
        /,
        *,
        concurrency: int | None = None,
        visibility: Seconds | None = None,
        time_limit: Seconds | None = None,
        eager_timeouts: bool = False,
    ) -> Any:
        """Decorates an async function that handles the messages of this topic.

        In this program it handles up to `concurrency` messages at a time, by default one. To limit how many all
        programs handle, set the `concurrency` of the topic.

        A message is acknowledged when the function returns, or when it raises AlreadyDone. If it raises another error,
        the message is retried after 1, 2, 4... seconds, or after the topic's `backoff`, up to `max_deliveries`
        times (5). The message is hidden from other consumers for `visibility` seconds, by default that of `topic()` or
        else 60. This is extended while the function runs. Call `AsyncSimpul.run_workers` to start the workers.

        `time_limit`, `eager_timeouts`, cancellation and `current_job` work as for a task.
        """
        options = options_of(
            self, concurrency, to_seconds(visibility), to_seconds(time_limit), eager_timeouts=eager_timeouts
        )

        def decorate(function: Handler[Data]) -> Handler[Data]:
            require_handler(function)
            require_async(function)
            register(RegisteredWorker(self, function, options))
            return registered_by("worker", function)

        return decorate if function is None else decorate(function)

    def _message(self, delivery: Delivery) -> AsyncMessage[Data]:
        return AsyncMessage(self._client, self.name, self.subscription, delivery, self._kind)

    async def consume(
        self, max: int = 1, *, wait: Seconds | None = 0, visibility: Seconds | None = None
    ) -> list[AsyncMessage[Data]]:
        """Take up to `max` messages. If there is none, wait up to `wait` seconds for the first, or without a limit if
        `wait` is None.

        Each message is hidden from other consumers for `visibility` seconds (60 unless the topic has another setting).
        Acknowledge it within that time, or it is delivered again.
        """
        await self._client._send_settings(self)
        left_s = seconds_to_wait(wait)
        while True:
            wait_s = min(left_s, CONSUME_WAIT_S_MAX)
            left_s -= wait_s
            found = await self._client._run(fetching(self, task_owner(), max, wait_s, to_seconds(visibility)))
            if found or left_s <= 0:
                return [self._message(delivery) for delivery in found]

    async def ack_many(self, messages: Iterable[AsyncMessage[Data]]) -> list[AsyncMessage[Data]]:
        """Acknowledge messages that were consumed from here, up to 1000 in a request.

        Returns those whose work took too long. They are or were delivered again.
        """
        return await self._client._run(settling.ack_many(self, messages))

    async def give_back(self, messages: Iterable[AsyncMessage[Data]]) -> None:
        """Requeue messages whose handling has not started. Each returns to its old position, and this delivery does not
        count. Messages that were consumed together keep their order only if one call requeues them, in that order.
        """
        await self._client._run(settling.give_back(self, messages))

    async def status(self) -> TopicStatus:
        """How many messages the topic has in each state, and its settings."""
        return topic_status.status_of((await self._client._call(read_topic(self.name, self.subscription))).body)

    @_warns_of_unnamed_side
    async def pause(self, *, publish: bool = True, consume: bool = True) -> None:
        """Pause publishing and deliveries until `resume`. Waiting consumers keep waiting.

        False leaves a side as it is, so `pause(publish=False)` pauses only deliveries. The topic's subscriptions keep
        delivering: pause each with `topic(name, subscription=...).pause()`.
        """
        response = await self._client._call(topic_status.pause(self, publish or None, consume or None))
        Hints("pause").elsewhere(elsewhere_in(response.body))

    async def resume(self) -> None:
        """End a pause."""
        await self._client._call(topic_status.pause(self, False, False))

    async def peek(self, state: State = "ready", max: int = 20, *, offset: int = 0) -> list[Peeked]:
        """Read up to 100 messages in one state without taking them. `offset` skips the first ones.

        Dead letters have a `reason`, the last `error`, and the time at which they became dead letters.
        """
        response = await self._client._call(topic_admin.peek(self, state, max, offset))
        return topic_admin.peeked(response.body, self._kind)

    async def find(self, id: str, *, wait: Seconds | None = 0) -> Found:
        """Find one message, and how many messages come before it. A message that is kept is found after its end, too.

        Waits up to `wait` seconds for the end of the message, or without a limit if `wait` is None. Raises
        MessageUnknown if there is no such message, for example because it was acknowledged and not kept.
        """
        response = await self._client._run(jobs.finding(self, id, to_seconds(wait)))
        return topic_admin.found(response, self._kind)

    async def search(
        self,
        text: str | None = None,
        *,
        key: str | None = None,
        state: State | FoundState | None = None,
        max: int = 100,
        progress: Callable[[int, int], object] | None = None,
    ) -> list[Found]:
        """Find up to `max` messages with `text` in their id, ordering key, task, arguments, headers or error.

        This ignores case, and scans the whole topic in no order. `progress` gets the number of messages scanned so far,
        and of all. With `key`, it finds only messages with exactly that ordering key, and needs no `text`.
        """
        requests = searching(self, text, self._kind, key=key, state=state, limit=max, progress=progress)
        return await self._client._run(requests)

    async def cancel(self, id: str) -> bool:
        """Cancel a message in any state, so that it is never delivered again. Returns False if it had ended before.

        A worker that is handling it is notified within a second. Raises MessageUnknown if there is no such message.
        """
        return await self._client._run(jobs.cancelling(self, id))

    async def dead_groups(self) -> DeadGroups:
        """The dead letters, grouped by their error. This reads all of them."""
        return await self._client._run(topic_admin.dead_groups(self))

    async def redrive(
        self,
        max: int = 1000,
        *,
        to: str | None = None,
        ids: Sequence[str] | None = None,
        reason: str | None = None,
        group: str | None = None,
        restart: bool = False,
        on_skipped: Callable[[Skipped], object] | None = None,
    ) -> int:
        """Make up to `max` dead letters ready again, in their own topic or in the topic `to`. Returns how many.

        From a `dead_letter_topic`, they go back to the topics in which they died.

        This includes messages that you rejected. To leave them out, name the `ids` of the other messages, or a
        `reason`: "max_deliveries" selects the messages that failed too often. With a `group` of `dead_groups`, `max`
        may be more than 1000.

        A durable job resumes after its stored steps; with `restart` it forgets them and runs from its beginning. Jobs
        that cannot resume are skipped. `on_skipped` gets them with the reasons; by default a warning is logged.
        """
        return await self._client._run(Redrive(self, to, restart).run(max, ids, reason, group, on_skipped))

    async def rerun(
        self,
        ids: Iterable[str],
        *,
        step: str,
        keep_signals: Iterable[str] = (),
        drop_signals: Iterable[str] = (),
        stored_before: datetime | float | None = None,
        dry_run: bool = False,
    ) -> list[RerunJob]:
        """Run durable jobs again from `step`, which is removed with all later steps. Returns the outcome for each job.

        A job that cannot be rerun safely is skipped with a `reason`, and a warning is logged. Each signal that no kept
        wait has received must be in `keep_signals` or `drop_signals`.

        With `stored_before`, such as the time of the fix, only jobs that stored the step earlier are rerun, so a repeat
        is harmless. `dry_run` changes nothing.
        """
        requests = rerunning(
            self,
            ids,
            step=step,
            keep_signals=keep_signals,
            drop_signals=drop_signals,
            stored_before=stored_before,
            dry_run=dry_run,
        )
        return (await self._client._run(requests)).jobs

    async def purge(
        self, state: RestingState = "ready", *, ids: Sequence[str] | None = None, group: str | None = None
    ) -> int:
        """Remove all messages in one state, those with these `ids`, or a `group` of `dead_groups`. Returns how many.

        Messages in flight stay: `cancel` ends them. `ids` are removed in any other state, whatever `state` says.

        Purging "ready" also removes the messages that wait behind a ready one with the same key, but not those behind
        one that is in flight or awaits a retry. To remove them all, purge "waiting" first. The topic's subscriptions
        keep their messages: purge each with `topic(name, subscription=...).purge()`.
        """
        return await self._client._run(Purge(self).run(state, ids, group))

    async def export_to(self, file: IO[bytes], *, progress: Callable[[int], object] | None = None) -> Exported:
        """Write the topic to a file as JSON lines: its messages, settings, subscriptions and schedules.

        Pause it first, or messages that move meanwhile may be missing. `progress` gets the number of messages so far.
        """
        return await self._client._run(transfer.exporting(self, file, progress))

    async def import_from(self, file: IO[bytes], *, progress: Callable[[int], object] | None = None) -> Imported:
        """Read a file of `export_to` into this topic, which gets the settings of the file.

        Deliveries are paused until the whole file is stored. After an error, call it again: messages that are there
        already are skipped. Raises ValueError for a line that cannot be read.
        """
        return await self._client._run(transfer.importing(self, file, progress))

    async def configure(self, **settings: Unpack[TopicSettings]) -> None:
        """Change settings of the topic now. None resets a setting to its default.

        If your program always needs a setting, name it with the topic instead: `sp.topic("images", max_deliveries=3)`.
        """
        await self._client._run(self._client._declared.configure(self, settings))

    async def subscribe(self, subscription: str, *, idle: Seconds | None = None) -> AsyncTopic[Data]:
        """Create a subscription if it does not exist. Returns it, so that you can consume from it.

        Each subscription is a queue of its own, and gets every message that is published from then on.

        With `idle` it is temporary: it ends with its messages when nobody has used it for so many seconds, and it never
        makes a publish fail. Consume from the object that this returns. After the end, that raises an error with the
        code subscription_unknown: subscribe again.
        """
        if idle is None:
            await self._client._run(self._client._declared.subscribe(self.name, subscription))
        else:
            await self._client._run(topic_admin.subscribe(self.name, subscription, to_seconds(idle)))
        return AsyncTopic(self._client, self.name, subscription, self._kind)

    async def unsubscribe(self, subscription: str, *, force: bool = False) -> int:
        """Remove a subscription and its messages. Returns how many messages were removed.

        Raises TopicInUse if some of them are being handled, unless `force` is true.
        """
        return await self._client._run(self._client._declared.unsubscribe(self.name, subscription, force))

    async def schedule(
        self,
        name: str,
        data: Data,
        *,
        cron: str | None = None,
        every: Seconds | None = None,
        time_zone: str | tzinfo | None = None,
        starts_at: datetime | float | None = None,
        ends_at: datetime | float | None = None,
        missed: Missed | None = None,
        paused: bool = False,
        key: str | None = None,
        priority: int = 0,
        ttl: Seconds | None = None,
        headers: Mapping[str, str] | None = None,
        coalesce: bool = False,
    ) -> list[datetime]:
        """Make the cluster publish a message repeatedly: at the times of a `cron` expression, or `every` so many
        seconds.

        Returns the next times. Call this whenever the program starts: it changes an existing schedule with this `name`,
        and an unchanged schedule keeps its times. `time_zone` applies to `cron`, for example "Europe/Berlin"; the
        default is UTC. `missed` says what to publish later if the cluster was unavailable: the last message ("once"),
        none ("skip") or "all". If no time is left before `ends_at`, this removes the schedule and returns no times.
        `starts_at` and `ends_at` are datetimes with a time zone, or seconds since 1970. With `coalesce`, a new message
        replaces the previous one if that was never delivered, so that they do not pile up.
        """
        request = schedules.request(
            self.name,
            name,
            data,
            cron=cron,
            every=to_seconds(every),
            time_zone=time_zone,
            starts_at=starts_at,
            ends_at=ends_at,
            missed=missed,
            paused=paused,
            key=key,
            priority=priority,
            ttl=to_seconds(ttl),
            headers=self._client._hooks.publish_headers(self.name, headers),
            coalesce=coalesce,
        )
        return await self._client._run(self._client._declared.schedule(self.name, request))

    async def unschedule(self, name: str) -> bool:
        """Remove a schedule. Returns whether there was one."""
        return await self._client._run(self._client._declared.unschedule(self.name, name))

    async def run_schedule(self, name: str) -> str:
        """Publish the message of a schedule now, and return its id. The next time of the schedule stays as it is.

        Raises ScheduleUnknown if there is no such schedule.
        """
        return await self._client._run(topic_admin.run_schedule(self.name, name))

    async def schedules(self) -> list[Schedule]:
        """The schedules of this topic."""
        return await self._client._run(schedules.listed(self.name, self._kind))
