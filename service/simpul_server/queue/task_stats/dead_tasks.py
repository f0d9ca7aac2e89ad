"""Counts dead letters by task. It reads the letters, because no worker reports those that a killed worker leaves."""

import asyncio
from collections import Counter
from contextlib import suppress
from typing import NamedTuple

import msgspec

from simpul_server.queue.records import message_of
from simpul_server.queue.task_stats.reports import OTHER, TASK_CHARS_MAX, TASKS_MAX
from simpul_server.queue.topics import Topic, Topics
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.shielding import shielded
from simpul_server.store.scripts.script_call import Script

PEEK = Script("queue.peek")
EXAMINED_MAX = 1_000
EXAMINED_BYTES_MAX = 4 * 1024 * 1024
TRUSTED_S = 60.0
"""How long a result is reused without asking Redis, while the number of letters stays the same."""
_KEPT_S = 600.0
_PAGE = 100
_SCANS_AT_ONCE = 2


class _Job(msgspec.Struct, forbid_unknown_fields=True):
    """In data with further fields, `task` may be any text of a user, which must not become the label of a metric."""

    task: str
    args: msgspec.Raw = msgspec.Raw()
    kwargs: msgspec.Raw = msgspec.Raw()


class _CeleryHeaders(msgspec.Struct):
    task: str


class _CeleryMessage(msgspec.Struct):
    headers: _CeleryHeaders
    body: msgspec.Raw
    properties: msgspec.Raw


class _Origin(msgspec.Struct, frozen=True, rename="kebab"):
    """The headers that say where a moved letter has died."""

    dead_topic: str | None = None
    dead_subscription: str | None = None


class _Examined(NamedTuple):
    version: object
    """The number of letters and the newest one. While both stay the same, so do the letters."""
    tasks: Counter[tuple[_Origin, str]]


class _Scan(NamedTuple):
    began_at: float
    total: int
    result: asyncio.Task[_Examined]


class DeadTasks:
    """A scan goes on if its caller leaves. The methods raise store errors."""

    def __init__(self, topics: Topics) -> None:
        self._topics = topics
        self._scans: dict[tuple[bytes, str], _Scan] = {}
        self._may_scan = asyncio.Semaphore(_SCANS_AT_ONCE)

    async def count(self, topic: Topic, total: int) -> Counter[str]:
        """The `total` dead letters of a queue by task. Those that exceed a limit count as OTHER."""
        tasks = Counter[str]()
        for (_, task), count in (await self._examined(topic, "dead", total)).items():
            tasks[task] += count
        named = Counter(dict(tasks.most_common(TASKS_MAX)))
        return named + Counter({OTHER: total - named.total()})

    async def count_moved(self, source: Topic, destination: Topic, ready: int) -> tuple[Counter[str], int]:
        """The letters of `source` among the `ready` messages of `destination`, and how many messages were examined."""
        found, own = await self._examined(destination, "ready", ready), _Origin(source.name, source.subscription)
        return Counter({task: count for (origin, task), count in found.items() if origin == own}), found.total()

    async def _examined(self, topic: Topic, state: str, total: int) -> Counter[tuple[_Origin, str]]:
        now, key = steady_s(), (topic.name_in_keys, state)
        if not total:
            self._scans.pop(key, None)
            return Counter()
        scan, last = self._scans.get(key), None
        if scan is not None and scan.result.done():
            last = None if scan.result.exception() else scan.result.result()
            if last is None or scan.total != total or scan.began_at <= now - TRUSTED_S:
                scan = None
        if scan is None:
            self._scans = {name: kept for name, kept in self._scans.items() if kept.began_at > now - _KEPT_S}
            result = asyncio.create_task(self._scan(topic, state, total, last), name="dead letters by task")
            scan = self._scans[key] = _Scan(now, total, result)
        return (await shielded(scan.result)).tasks

    async def _scan(self, topic: Topic, state: str, total: int, last: _Examined | None) -> _Examined:
        newest = await self._topics.call(PEEK, topic, state=state, offset=total - 1, limit=1)
        version = total, [(letter.id, letter.at_ms) for letter in newest.messages]
        if last is not None and newest.messages and last.version == version:
            return last
        tasks, offset, size = Counter[tuple[_Origin, str]](), max(total - EXAMINED_MAX, 0), 0
        while 0 <= offset < total and size < EXAMINED_BYTES_MAX:
            async with self._may_scan:
                page = await self._topics.call(PEEK, topic, state=state, offset=offset, limit=_PAGE)
            for letter in page.messages:
                message = message_of(letter.record)
                tasks[msgspec.json.decode(message.headers or b"{}", type=_Origin), _task_of(message.data)] += 1
                size += len(letter.record)
            offset = page.next
        return _Examined(version, tasks)


def _task_of(data: msgspec.Raw) -> str:
    with suppress(ValueError, RecursionError):
        return msgspec.json.decode(data, type=_Job).task[:TASK_CHARS_MAX]
    with suppress(ValueError, RecursionError):
        return msgspec.json.decode(data, type=_CeleryMessage).headers.task[:TASK_CHARS_MAX]
    return ""
