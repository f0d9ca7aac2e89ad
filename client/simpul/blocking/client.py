# Made from aio/client.py by `make generate`; do not edit.
"""The client for blocking code."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import tzinfo

from contextlib import AbstractContextManager
from types import UnionType
from typing import Any, Unpack, overload

from simpul.blocking.atomic import Atomic
from simpul.blocking.cache_client import CacheClient
from simpul.blocking.cached import Arguments, Result
from simpul.blocking.lock import Lock, Function, locked
from simpul.blocking.task import Batch, Job, Task, batch, enqueue, fallback_task, remote_task, task
from simpul.blocking.topic import Topic
from simpul.common.arguments.argument_names import explains_arguments
from simpul.common.arguments.misread_flags import refuse_text_for_false
from simpul.common.arguments.require_list import NameOrNames, flattened

from simpul.common.payload import Data
from simpul.common.seconds import Seconds, to_seconds
from simpul.lock.options import LockOptions, OnLost
from simpul.queue import schedules, topic_admin
from simpul.queue.publish_options import JobOptions, checked
from simpul.queue.publish_span import traced_headers
from simpul.queue.schedules import Missed
from simpul.queue.task_retries import task_retries
from simpul.queue.topic_admin import ListedTopic, ListedWorker, TopicOrder
from simpul.queue.topic_settings import TopicSettings
from simpul.tasks.functions import TaskCall, call_by_name, require_bool
from simpul.tasks.jobs import require_topic_name
from simpul.transport.non_finite import require_finite


@explains_arguments
class Simpul(CacheClient):
    """A client of a Simpul cluster, for blocking code. All threads of a process can share one client.

    `urls` are the addresses of the cluster's nodes: a list, or a text with commas. The default is the environment
    variable SIMPUL_URL, then the cluster that `simpul up` runs in this folder or in one above it, then
    `http://localhost:8001`. `timeout` is the longest time in seconds that a call may take, not counting the time for
    which it is asked to wait. `tls` is the file of the certificate authority that signed the certificates of the
    nodes, or an ssl.SSLContext; without it, the authorities that this machine trusts count.

    `local_cache` is how many values of the cache the client keeps in this process, up to 64 MiB together. Reads that
    are not `strong` then need no request. They are still at most a second old, and see this client's writes at once.
    """

    def lock(
        self,
        name: str,
        *,
        ttl: Seconds = 30.0,
        wait: Seconds | None = 5.0,
        shared: bool = False,
        reentrant: bool = False,
        owner: str | None = None,
        max_hold: Seconds | None = None,
        metadata: Any = None,
        once: object = None,
        on_lost: OnLost | None = None,
    ) -> Lock:
        """A lock on `name`, for `with` or `acquire()`.

        The lock is a lease of `ttl` seconds. It is renewed in the background until you release it, or for at most
        `max_hold` seconds. If others hold the lock, the client waits for `wait` seconds, or without a limit if `wait`
        is None; then it raises LockHeld. After each 300 s of waiting, the request is sent anew and goes to the end of
        the queue.

        If the lock is lost, `on_lost` is called in a separate thread.

        `shared` admits other readers. `reentrant` lets code that runs under the lock take it again. Each thread is
        its own owner unless you name an `owner`. `metadata` is shown to anyone who inspects the holders.

        `once` names a period, such as "2031-05", in which the block runs only once. After it has ended without an
        error, every later attempt in that period raises AlreadyDone.
        """
        options = LockOptions(
            (name,),
            owner=owner,
            ttl=to_seconds(ttl),
            wait=to_seconds(wait),
            shared=shared,
            reentrant=reentrant,
            max_hold=to_seconds(max_hold),
            metadata=metadata,
            once=once,
            on_lost=on_lost,
        )
        return Lock(self, options)

    def locks(
        self,
        *names: NameOrNames,
        ttl: Seconds = 30.0,
        wait: Seconds | None = 5.0,
        shared: bool = False,
        owner: str | None = None,
        on_lost: OnLost | None = None,
    ) -> Lock:
        """Several locks that are taken together, all or none. Names with the same part in braces, such as {bank}:a and
        {bank}:b, need only one request. Give at least one name, one by one or as a list.
        """
        options = LockOptions(
            flattened(names),
            owner=owner,
            ttl=to_seconds(ttl),
            wait=to_seconds(wait),
            shared=shared,
            on_lost=on_lost,
        )
        return Lock(self, options)

    def semaphore(
        self,
        name: str,
        *,
        limit: int,
        permits: int = 1,
        ttl: Seconds = 30.0,
        wait: Seconds | None = 5.0,
        owner: str | None = None,
        max_hold: Seconds | None = None,
        on_lost: OnLost | None = None,
    ) -> Lock:
        """A semaphore with `limit` permits, of which this holder takes `permits`.

        If `max_hold` is as long as `ttl`, a hold of `acquire()` is not renewed. So `limit=5, ttl=1, max_hold=1` without
        a release lets five holders begin in each second.
        """
        require_finite("permits", permits)
        options = LockOptions(
            (name,),
            owner=owner,
            ttl=to_seconds(ttl),
            wait=to_seconds(wait),
            limit=limit,
            permits=permits,
            max_hold=to_seconds(max_hold),
            on_lost=on_lost,
        )
        return Lock(self, options)

    def locked(
        self,
        name: str,
        *,
        ttl: Seconds = 30.0,
        wait: Seconds | None = 5.0,
        shared: bool = False,
        reentrant: bool = False,
    ) -> Callable[[Function], Function]:
        """Decorates a function that runs only while it holds a lock. `name` may contain arguments of the function:
        "report:{customer}". This is the same lock as `lock(f"report:{customer}")`.

        With `reentrant`, the function may call itself. Put this decorator below that of a task or a worker.
        """
        options = LockOptions((name,), ttl=to_seconds(ttl), wait=to_seconds(wait), shared=shared, reentrant=reentrant)
        return locked(self, name, options)

    @overload
    def topic(
        self, name: str, type: type[Data], *, subscription: str | None = None, **settings: Unpack[TopicSettings]
    ) -> Topic[Data]: ...
    @overload
    def topic(
        self,
        name: str,
        type: UnionType | None = None,
        *,
        subscription: str | None = None,
        **settings: Unpack[TopicSettings],
    ) -> Topic[Any]: ...
    def topic(
        self, name: str, type: Any = None, *, subscription: str | None = None, **settings: Unpack[TopicSettings]
    ) -> Topic[Any]:
        """A queue. `type` is the type of its messages' data: a dataclass, a msgspec or a Pydantic type.

        Type checkers then know the type of `message.data`. `subscription` names the subscription of the topic from
        which to consume.

        `settings` apply to the topic in the whole cluster, for example `max_deliveries=3`: see TopicSettings. The
        client compares them with the cluster's settings before it first publishes or consumes, and sends those that
        differ. If that changes an existing topic, a warning is logged, because all programs that share a topic should
        name the same settings. A module that only names a topic can be imported without a cluster.
        """
        topic: Topic[Any] = Topic(self, name, subscription, type)
        self._declared.declare(topic, settings)
        return topic

    @overload
    def task(self, topic: Callable[Arguments, Result], /) -> Task[Arguments, Result]: ...
    @overload
    def task(
        self,
        topic: str | Topic[Any] = "tasks",
        *,
        name: str | None = None,
        time_limit: Seconds | None = None,
        keep: Seconds | None = None,
        concurrency: int | None = None,
        cron: str | None = None,
        every: Seconds | None = None,
        time_zone: str | tzinfo | None = None,
        missed: Missed | None = None,
        coalesce: bool = False,
        max_deliveries: int | None = None,
        backoff: Seconds | None = None,
        backoff_max: Seconds | None = None,
    ) -> Callable[[Callable[Arguments, Result]], Task[Arguments, Result]]: ...
    def task(
        self,
        topic: Any = "tasks",
        *,
        name: str | None = None,
        time_limit: Seconds | None = None,
        keep: Seconds | None = None,
        concurrency: int | None = None,
        cron: str | None = None,
        every: Seconds | None = None,
        time_zone: str | tzinfo | None = None,
        missed: Missed | None = None,
        coalesce: bool = False,
        max_deliveries: int | None = None,
        backoff: Seconds | None = None,
        backoff_max: Seconds | None = None,
    ) -> Any:
        """Decorates a function that workers run as jobs of `topic`. Several tasks may share a topic.

        Jobs name the task by `name`, by default that of the function. Arguments and results travel as JSON, and are
        converted to their annotated types. A job is retried after an error, as the message of `Topic.worker` is.
        `max_deliveries`, `backoff` and `backoff_max` replace the topic's settings of these names for this task's jobs.

        An attempt fails after `time_limit` seconds: a coroutine is cancelled, a child process is killed, and a thread
        is abandoned. A job is kept for `keep` seconds after its end, by default as its topic says; only then does it
        have a result. Without child processes, this program runs as many jobs of the topic at a time as the largest
        `concurrency` among its tasks says, by default one.

        With `cron` and its `time_zone`, or with `every` so many seconds, the cluster enqueues a job without arguments
        at those times. The workers that run the task declare this schedule when they start, under the task's name.
        `missed` and `coalesce` are those of `Topic.schedule`.
        """
        require_bool("coalesce", coalesce or False)
        schedule = schedules.of_task(cron, to_seconds(every), time_zone, missed, coalesce=coalesce)
        target = self._topic_of("tasks" if callable(topic) else topic)
        decorate = task(
            target,
            name,
            time_limit=time_limit,
            keep=keep,
            concurrency=concurrency,
            schedule=schedule,
            retries=task_retries(max_deliveries, backoff, backoff_max),
        )
        return decorate(topic) if callable(topic) else decorate

    @overload
    def remote_task(
        self, topic: str | Topic[Any], name: str, type: type[Result], *, keep: Seconds | None = None
    ) -> Task[..., Result]: ...
    @overload
    def remote_task(
        self, topic: str | Topic[Any], name: str, type: UnionType | None = None, *, keep: Seconds | None = None
    ) -> Task[..., Any]: ...
    def remote_task(
        self, topic: str | Topic[Any], name: str, type: Any = None, *, keep: Seconds | None = None
    ) -> Task[..., Any]:
        """The task `name` of `topic` that another program runs, in any language. This registers no worker.

        Its `enqueue`, `call` and `options` work as those of any task. Arguments must be plain JSON. A TypeScript task
        gets the keyword arguments as one object, after the others. `type` is that of the result, which is otherwise
        plain JSON. `keep` is as for `task`.

        In a test, an ordinary task with the same topic and name fakes it.
        """
        return remote_task(self._topic_of(topic), name, type, keep)

    def fallback_task(
        self,
        topic: str | Topic[Any],
        *,
        time_limit: Seconds | None = None,
        concurrency: int | None = None,
    ) -> Callable[[Function], Function]:
        """Decorates a function that runs all jobs of `topic` for which there is no task.

        It gets the TaskCall, and returns the result. With it, a framework finds functions in its own way, and runs its
        own code before and after each job.
        """
        return fallback_task(self._topic_of(topic), time_limit, concurrency)

    def enqueue(
        self,
        topic: str | Topic[Any],
        task: str,
        args: Sequence[Any] = (),
        kwargs: Mapping[str, Any] | None = None,
        *,
        run_hooks: bool = True,
        **options: Unpack[JobOptions],
    ) -> Job[Any]:
        """Add a job for a task by its name, without importing its function. `options` are those of JobOptions.

        `run_hooks=False` skips the `before_publish` hooks, for `headers` that come from `headers_for`.
        """
        target, call = self._topic_of(topic), call_by_name(task, args, kwargs)
        if run_hooks:
            refuse_text_for_false("run_hooks", run_hooks, "the before_publish hooks run")
        return enqueue(target, call, checked(options), None, run_hooks=run_hooks)

    def headers_for(self, topic: str, headers: Mapping[str, str] | None = None) -> dict[str, str]:
        """`headers` with what the `before_publish` hooks and the current trace add. Store them with a job that is
        enqueued later, outside the caller's context. This sends nothing.
        """
        return traced_headers(topic, self._hooks.publish_headers(topic, headers)) or {}

    @overload
    def job(self, topic: str | Topic[Any], id: str, type: type[Result]) -> Job[Result]: ...
    @overload
    def job(self, topic: str | Topic[Any], id: str, type: UnionType | None = None) -> Job[Any]: ...
    def job(self, topic: str | Topic[Any], id: str, type: Any = None) -> Job[Any]:
        """The job with this `id`, whichever program has enqueued it. `type` is that of its result. This sends
        nothing.
        """
        return Job(self._topic_of(topic), id, type)

    def batch(
        self,
        calls: Iterable[TaskCall],
        *,
        then: TaskCall,
        topic: str | Topic[Any] | None = None,
        id: str | None = None,
    ) -> Batch:
        """Add a job for each call, and the job `then`, which runs once when all of them have ended.

        `Task.call` makes the calls. They belong to one `topic`, which you name only for calls that you make yourself.
        In `then`, `current_job().batch` reports how many have failed.

        Up to 1000 jobs share a request. If a later request fails, the earlier jobs run without `then`.

        With an `id`, you can repeat the call, with the same calls in the same order: it returns the same batch, or
        completes it if it was left open, and adds no job twice. That holds until an hour after the batch's last job
        has ended, or after the last request of an open batch. Give an `id` inside a step, which may run again.
        """
        return batch(calls, then, None if topic is None else self._topic_of(topic), id)

    def _topic_of(self, topic: str | Topic[Any]) -> Topic[Any]:
        return topic if isinstance(topic, Topic) else self.topic(require_topic_name(topic))

    def run_workers(
        self, *, stop_timeout: Seconds | None = None, burst: bool = False, stop_after: Seconds | None = None
    ) -> None:
        """Run the tasks and the functions of `topic.worker` until SIGTERM or Ctrl-C.

        The workers then finish the messages that they are handling, and requeue those that they have only prefetched.
        Jobs that still run `stop_timeout` seconds later are requeued without using an attempt. If one of them cannot be
        stopped, such as a busy thread, this ends the process instead of returning.

        With `burst`, this also returns when no job is due or running. It raises the error of an outage after a minute.

        After `stop_after` seconds, no job begins, and a durable job is requeued before its next step, without using an
        attempt. Nothing is interrupted: this returns when the running jobs and steps have ended. With that option, a
        program that has its own handler for SIGTERM keeps it, and no signal stops the workers.
        """
        from simpul.blocking.workers import run_workers  # noqa: PLC0415 - most programs have no workers

        run_workers(self, self._workers, stop_timeout, burst, stop_after)

    def running_workers(self, *, stop_timeout: Seconds | None = None) -> AbstractContextManager[None]:
        """Run the workers in the background until the end of the `with` block, for example in a web server.

        This installs no signal handlers. The end of the block stops the workers as SIGTERM stops `run_workers`.
        `stop_timeout` seconds later, running jobs are interrupted, and requeued without using an attempt. Nothing is
        killed: a job that cannot be stopped is awaited, with a warning.
        """
        from simpul.blocking.workers import running_workers  # noqa: PLC0415 - most programs have no workers

        return running_workers(self, self._workers, stop_timeout=stop_timeout)

    def topics(self, prefix: str = "", *, sort: TopicOrder = "name", max: int = 100) -> list[ListedTopic]:
        """Up to `max` topics whose names begin with `prefix`, with the number of their messages in each state.

        `sort="depth"` puts the topics with most messages first, `sort="oldest"` those whose next message is the oldest,
        `sort="ready_age"` those whose next message has been ready longest, `sort="dead"` those with most dead letters,
        `sort="finished"` those with most kept jobs, `sort="running"` those with the longest running delivery, and
        `sort="paused"` the paused ones. If a part of Redis does not respond, this raises a SimpulError rather than
        return an incomplete list.
        """
        found, cursor = list[ListedTopic](), None
        while len(found) < max:
            page = topic_admin.topics(
                self._call(topic_admin.list_topics(prefix, sort, max - len(found), cursor)).body
            )
            found += page.topics
            if (cursor := page.cursor) is None:
                break
        return found

    def workers(self, topic: str | None = None) -> list[ListedWorker]:
        """The workers of all programs, or those of one `topic`, and the messages that each is handling."""
        return self._run(topic_admin.workers(topic))

    def atomic(self) -> Atomic:
        """A group of operations that are applied atomically. They are sent at the end of the `with`
        block.
        """
        return Atomic(self)
