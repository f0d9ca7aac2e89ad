# Made from aio/client.py by `make generate`; do not edit.
"""The client for blocking code."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property
from types import UnionType
from typing import Any, Unpack, overload

from simpul.blocking.atomic import Atomic
from simpul.blocking.base_client import BaseClient
from simpul.blocking.cached import Arguments, Cached, Result, cached
from simpul.blocking.lock import Lock, Function, locked
from simpul.blocking.task import Batch, Job, Task, batch, enqueue, fallback_task, task
from simpul.blocking.topic import Topic
from simpul.cache import cache_calls, filling, listing
from simpul.cache.cache_calls import Entry
from simpul.cache.caching import Caching
from simpul.cache.changes import changes
from simpul.cache.writer import require_ttl
from simpul.common.argument_names import explains_arguments

from simpul.common.payload import Data, decode
from simpul.errors import KeyAbsent
from simpul.lock.hold import LockOptions, OnLost
from simpul.queue import topic_admin
from simpul.queue.jobs import require_topic_name
from simpul.queue.publish_options import JobOptions, checked, outgoing
from simpul.queue.tasks import TaskCall, call_by_name
from simpul.queue.topic_admin import ListedTopic, ListedWorker, TopicOrder
from simpul.queue.topic_settings import TopicSettings
from simpul.queue.worker_options import OutboxRelay
from simpul.transport import tracing


@explains_arguments
class Simpul(BaseClient):
    """A client of a Simpul cluster, for blocking code. All threads of a process can share one client.

    `urls` are the addresses of the cluster's nodes: a list, or a text with commas. The default is the environment
    variable SIMPUL_URL, then the cluster that `simpul up` runs in this folder or in one above it, then
    http://localhost:8001. `timeout` is the longest time in seconds that a call may take, not counting the time for
    which it is asked to wait. `tls` is the file of the certificate authority that signed the certificates of the
    nodes, or an ssl.SSLContext; without it, the authorities that this machine trusts count.

    `local_cache` is how many values of the cache the client keeps in this process, up to 64 MiB together. Reads that
    are not `strong` then need no request. They are still at most a second old, and see this client's writes at once.
    """

    def lock(
        self,
        name: str,
        *,
        ttl: float = 30.0,
        wait: float | None = 5.0,
        shared: bool = False,
        reentrant: bool = False,
        owner: str | None = None,
        max_hold: float | None = None,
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
            ttl=ttl,
            wait=wait,
            shared=shared,
            reentrant=reentrant,
            max_hold=max_hold,
            metadata=metadata,
            once=once,
            on_lost=on_lost,
        )
        return Lock(self, options)

    def locks(
        self,
        *names: str,
        ttl: float = 30.0,
        wait: float | None = 5.0,
        shared: bool = False,
        owner: str | None = None,
        on_lost: OnLost | None = None,
    ) -> Lock:
        """Several locks that are taken together, all or none. Names with the same part in braces, such as {bank}:a and
        {bank}:b, need only one request.
        """
        options = LockOptions(
            names,
            owner=owner,
            ttl=ttl,
            wait=wait,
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
        ttl: float = 30.0,
        wait: float | None = 5.0,
        owner: str | None = None,
        max_hold: float | None = None,
        on_lost: OnLost | None = None,
    ) -> Lock:
        """A semaphore with `limit` permits, of which this holder takes `permits`.

        If `max_hold` is as long as `ttl`, the hold is not renewed. So `limit=5, ttl=1, max_hold=1` without a release
        lets five holders begin in each second.
        """
        options = LockOptions(
            (name,),
            owner=owner,
            ttl=ttl,
            wait=wait,
            limit=limit,
            permits=permits,
            max_hold=max_hold,
            on_lost=on_lost,
        )
        return Lock(self, options)

    def locked(
        self,
        name: str,
        *,
        ttl: float = 30.0,
        wait: float | None = 5.0,
        shared: bool = False,
        reentrant: bool = False,
    ) -> Callable[[Function], Function]:
        """Decorates a function that runs only while it holds a lock. `name` may contain arguments of the function:
        "report:{customer}". This is the same lock as `lock(f"report:{customer}")`.

        With `reentrant`, the function may call itself.
        """
        return locked(self, name, LockOptions((name,), ttl=ttl, wait=wait, shared=shared, reentrant=reentrant))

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
        self._declared.declare(name, subscription, settings)
        return Topic(self, name, subscription, type)

    @overload
    def task(self, topic: Callable[Arguments, Result], /) -> Task[Arguments, Result]: ...
    @overload
    def task(
        self,
        topic: str | Topic[Any] = "tasks",
        *,
        name: str | None = None,
        time_limit: float | None = None,
        keep: float | None = None,
        concurrency: int | None = None,
    ) -> Callable[[Callable[Arguments, Result]], Task[Arguments, Result]]: ...
    def task(
        self,
        topic: Any = "tasks",
        *,
        name: str | None = None,
        time_limit: float | None = None,
        keep: float | None = None,
        concurrency: int | None = None,
    ) -> Any:
        """Decorates a function that workers run as jobs of `topic`. Several tasks may share a topic.

        Jobs name the task by `name`, by default that of the function. Arguments and results travel as JSON, and are
        converted to their annotated types. A job is retried after an error, as the message of `Topic.worker` is.

        An attempt fails after `time_limit` seconds: a coroutine is cancelled, a child process is killed, and a thread
        is abandoned. A job is kept for `keep` seconds after its end, by default as its topic says; only then does it
        have a result. Without child processes, this program runs as many jobs of the topic at a time as the largest
        `concurrency` among its tasks says, by default one.
        """
        if callable(topic):
            return self.task(name=name, time_limit=time_limit, keep=keep, concurrency=concurrency)(topic)
        return task(self._topic_of(topic), name, time_limit, keep, concurrency)

    def fallback_task(
        self, topic: str | Topic[Any], *, time_limit: float | None = None, concurrency: int | None = None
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
            return enqueue(target, call, checked(options), None)
        message = outgoing(target.name, call, **options)
        self._send_settings(target)
        published = self._publisher(target.name).publish(message)
        return Job(target, published.id, None, is_duplicate=published.duplicate)

    def headers_for(self, topic: str, headers: Mapping[str, str] | None = None) -> dict[str, str]:
        """`headers` with what the `before_publish` hooks and the current trace add. Store them with a job that is
        enqueued later, outside the caller's context. This sends nothing.
        """
        return tracing.message_headers(topic, self._hooks.publish_headers(topic, headers)) or {}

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
        self, calls: Iterable[TaskCall], *, then: TaskCall, topic: str | Topic[Any] | None = None
    ) -> Batch:
        """Add a job for each call, and the job `then`, which runs once when all of them have ended.

        `Task.call` makes the calls. They belong to one `topic`, which you name only for calls that you make yourself.
        In `then`, `current_job().batch` reports how many have failed.

        Up to 1000 jobs share a request. If a later request fails, the earlier jobs run without `then`.
        """
        return batch(calls, then, None if topic is None else self._topic_of(topic))

    def _topic_of(self, topic: str | Topic[Any]) -> Topic[Any]:
        return topic if isinstance(topic, Topic) else self.topic(require_topic_name(topic))

    @cached_property
    def _relays(self) -> list[OutboxRelay]:
        return []

    def run_workers(self) -> None:
        """Run the tasks and the functions of `topic.worker` until SIGTERM or Ctrl-C.

        The workers then finish the messages that they are handling, and requeue those that they have only prefetched.
        """
        from simpul.blocking.crew import run_workers  # noqa: PLC0415 - most programs have no workers

        run_workers(self, self._workers)

    def topics(self, prefix: str = "", *, sort: TopicOrder = "name", max: int = 100) -> list[ListedTopic]:
        """Up to `max` topics whose names begin with `prefix`, with the number of their messages in each state.

        `sort="depth"` puts the topics with most messages first, `sort="oldest"` those whose next message is the oldest,
        `sort="dead"` those with most dead letters, and `sort="running"` those with the longest running delivery. If a
        part of Redis does not respond, this raises a SimpulError rather than return an incomplete list.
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

    def get(self, key: str, default: Any = None, *, type: Any = None, strong: bool = False) -> Any:
        """The value of `key` in the cache, or `default`. The value may be up to a second old; `strong` reads the
        latest.
        """
        read = self._run(self._cache_reader.read(key, strong=strong))
        return decode(read.value, type) if read.found else default

    def get_many(self, keys: Iterable[str], *, type: Any = None, strong: bool = False) -> dict[str, Any]:
        """The values of several keys, by key. Keys without a value are left out."""
        return self._run(self._cache_reader.read_many(keys, type, strong=strong))

    def entry(self, key: str, *, type: Any = None, strong: bool = True) -> Entry | None:
        """The value of `key` and its version, for the `if_version` of a later `put`; None if there is no value."""
        return self._run(self._cache_reader.read(key, strong=strong)).entry(type)

    def changes(
        self, versions: Mapping[str, int], *, wait: float | None = 0, type: Any = None
    ) -> dict[str, Entry | None]:
        """The values whose versions are no longer these, by key; None for one that is gone. Version 0 means no value.

        If there is no change, wait up to `wait` seconds for the first, or without a limit if `wait` is None. So
        `changes({"report": 0}, wait=30)` waits until somebody puts the report. One call waits for up to 100 keys, and
        any number of programs can wait for the same.
        """
        return self._run(changes(versions, wait, type))

    def put(
        self,
        key: str,
        value: Any,
        *,
        ttl: float | None = None,
        tags: Sequence[str] = (),
        if_version: int | None = None,
        evictable: bool = False,
    ) -> int:
        """Store a value for `ttl` seconds, or without an expiry; returns its version.

        With `if_version`, the value is stored only if the key still has that version (0: no value). `invalidate` can
        remove all values with one of the `tags`. Raises VersionMismatch if the key has another version.

        An `evictable` value can be computed again, and needs a `ttl`. When Redis runs short of memory, such values are
        evicted, least recently used first. If there is no room at all, the old value is removed, and this returns 0.
        """
        require_ttl(ttl, evictable=evictable)
        request = cache_calls.put_request(key, value, ttl=ttl, tags=tags, if_version=if_version)
        reply = self._run(self._cache_writer.write(request, evictable=evictable))
        return cache_calls.version_of(reply.body)

    def put_many(self, values: Mapping[str, Any], *, ttl: float | None = None, evictable: bool = False) -> None:
        """Store several values by key, for `ttl` seconds or without an expiry. After an error, some may be stored.

        `evictable` is as for `put`.
        """
        require_ttl(ttl, evictable=evictable)
        for request in cache_calls.put_many(values, ttl):
            self._run(self._cache_writer.write(request, evictable=evictable))

    def get_or_put(
        self,
        key: str,
        make: Callable[[], Any],
        *,
        ttl: float | None = None,
        compute: float = 10.0,
        type: Any = None,
        strong: bool = False,
        evictable: bool = False,
    ) -> Any:
        """The value of `key`. If there is none, one caller in the cluster stores the result of `make()` for `ttl`
        seconds. The others wait for up to `compute` seconds (at most 60), and then call `make` themselves.

        Unlike `cached`, it never replaces a value, and raises the errors of the cache. `evictable` is as for `put`.
        """
        require_ttl(ttl, evictable=evictable)
        read = self._run(filling.value_or_lease(self._cache_reader, key, compute, strong=strong))
        if read.found:
            return decode(read.value, type)
        try:
            value = make()
            return self._run(
                filling.put_unless_there(self._cache_writer, key, value, ttl, type, evictable=evictable)
            )
        except BaseException:
            self._run(filling.release_lease(key, read))
            raise

    def increment(
        self, key: str, by: int = 1, *, ttl: float | None = None, tags: Sequence[str] = (), must_exist: bool = False
    ) -> int:
        """Add to an integer, and return the sum. A missing value counts as 0; the new value then expires after `ttl`
        seconds, or never. With `must_exist`, a missing value raises KeyAbsent instead.
        """
        request = cache_calls.increment(key, by, ttl, tags, must_exist=must_exist)
        reply = self._run(self._cache_writer.change(key, request))
        return cache_calls.sum_of(reply.body)

    def touch(self, key: str, ttl: float, *, tags: Sequence[str] = ()) -> bool:
        """Extend a value's lifetime to at least `ttl` seconds from now. Returns False if there is no value.

        Give the same `tags` again. Otherwise `invalidate(tag=...)` may miss the value later.
        """
        try:
            self._call(cache_calls.touch(key, ttl, tags))
        except KeyAbsent:
            return False
        return True

    def expire(self, key: str, ttl: float | None, *, tags: Sequence[str] = ()) -> bool:
        """Let a value expire `ttl` seconds from now, or never if `ttl` is None. Returns False if there is no value.

        As with a put, the value gets a new version, and has only these `tags`.
        """
        try:
            self._run(self._cache_writer.change(key, cache_calls.expire(key, ttl, tags)))
        except KeyAbsent:
            return False
        return True

    def ttl(self, key: str) -> float | None:
        """The seconds until a value expires: `math.inf` if it never does, and None if there is no value. An API key
        needs `cache:write` for this.
        """
        return self._run(listing.remaining_ttl(key))

    def list_keys(self, prefix: str = "") -> list[str]:
        """The keys in the cache that begin with `prefix`, sorted. They include keys whose value is stale or being
        computed. This scans all keys of Redis, and needs nodes of release 0.5.0.
        """
        return self._run(listing.list_keys(prefix))

    def invalidate(self, *keys: str, tag: str | None = None, prefix: str | None = None) -> int:
        """Remove values, and return how many there were. Name their `keys`, a tag, or a prefix of their keys."""
        return self._run(self._cache_writer.invalidate(keys, tag, prefix))

    def cached(
        self,
        key: str,
        *,
        ttl: float,
        stale: float = 0,
        tags: Sequence[str] = (),
        ignore: Sequence[str] = (),
        compute: float = 10.0,
    ) -> Callable[[Callable[Arguments, Result]], Cached[Arguments, Result]]:
        """Decorates a function whose results are kept in the cache for `ttl` seconds.

        `key` has a field for each argument: "price:{sku}". Name arguments that do not change the result, such as a
        connection, in `ignore`. The `self` of a method is an argument, too: "price:{self.shop}:{sku}".

        Different arguments never share a result, except a value and the text that spells it, as 1 and "1". A row of a
        Django model is keyed by label and primary key, and collections and dataclasses by their contents. With an
        object of any other class, the function runs without the cache, and one warning names the field to change.

        If a value is missing, one caller in the whole cluster computes it, and the others wait for up to `compute`
        seconds (at most 60). A result that takes longer is returned but not cached; this is logged, and the next
        computation gets more time. For `stale` seconds after a value has expired, one caller computes the new one, and
        all others get the old one at once. A value that is read often is computed again before it expires.

        `price.invalidate("b-7")` removes the result for these arguments, and `sp.invalidate(tag=...)` all
        values with one of the `tags`. These may have fields, too: with `tags=["sku:{sku}"]`, name the tag "sku:b-7".

        Values are stored as JSON. A value from the cache is converted to the function's annotated return type. Without
        an annotation, a date comes back as a string, and a tuple as a list. Results are evicted when Redis runs short
        of memory.

        If the function raises an error, the old value is returned if there is one; otherwise the error is raised, and
        the next caller computes the value. If no node responds, the function runs without the cache. A result that the
        cache refuses, because it has more than 1 MiB, is returned and logged, and for `ttl` seconds each caller
        computes it.
        """
        caching = Caching(ttl=ttl, stale=stale, tags=tags, ignore=ignore, compute=compute)
        return cached(self, key, caching)

    def atomic(self) -> Atomic:
        """A group of operations that are applied atomically. They are sent at the end of the `with`
        block.
        """
        return Atomic(self)
