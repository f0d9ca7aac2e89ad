"""Counts dead letters by task. It reads the letters, because no worker reports those that a killed worker leaves."""

import asyncio
from collections import Counter
from collections.abc import Mapping
from typing import Any, NamedTuple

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
KEPT_S = 60.0
"""How long a result is reused while the number of dead letters stays the same."""
_PAGE = 100
_SCANS_AT_ONCE = 2


class _Data(msgspec.Struct):
    task: Any = None
    headers: Any = None
    """Celery names the task here."""


class _Scan(NamedTuple):
    began_at: float
    total: int
    result: asyncio.Task[Counter[str]]


class DeadTasks:
    def __init__(self, topics: Topics) -> None:
        self._topics = topics
        self._scans: dict[bytes, _Scan] = {}
        self._may_scan = asyncio.Semaphore(_SCANS_AT_ONCE)

    async def count(self, topic: Topic, total: int) -> Mapping[str, int]:
        """The `total` dead letters of a queue by task. The scan goes on if the caller leaves. Raises store errors."""
        now = steady_s()
        self._scans = {name: scan for name, scan in self._scans.items() if scan.began_at > now - KEPT_S}
        scan = self._scans.get(topic.name_in_keys)
        if scan is None or (scan.result.done() and (scan.total != total or scan.result.exception())):
            result = asyncio.create_task(self._scan(topic, total), name="dead letters by task")
            scan = self._scans[topic.name_in_keys] = _Scan(now, total, result)
        return await shielded(scan.result)

    async def _scan(self, topic: Topic, total: int) -> Counter[str]:
        tasks, offset, size = Counter[str](), max(total - EXAMINED_MAX, 0), 0
        while 0 <= offset < total and size < EXAMINED_BYTES_MAX:
            async with self._may_scan:
                page = await self._topics.call(PEEK, topic, state="dead", offset=offset, limit=_PAGE)
            tasks.update(_task_of(letter.record) for letter in page.messages)
            size += sum(len(letter.record) for letter in page.messages)
            offset = page.next
        named = Counter(dict(tasks.most_common(TASKS_MAX)))
        return named + Counter({OTHER: total - named.total()})


def _task_of(record: bytes) -> str:
    try:
        data = msgspec.json.decode(message_of(record).data, type=_Data)
    except (ValueError, RecursionError):
        return ""
    task = data.headers.get("task") if data.task is None and isinstance(data.headers, dict) else data.task
    return task[:TASK_CHARS_MAX] if isinstance(task, str) else ""
