"""Publishes the messages of schedules whose tick is due.

Redis stores the next due time of each partition. The partition's owner reads it once and sleeps until then. It is
notified if something becomes due earlier. The next tick is computed here. The script publishes each tick only once.
"""

import asyncio
import logging
from dataclasses import dataclass, field

import msgspec

from simpul_server.duties.scheduler import DutyAssignment, check_duty
from simpul_server.keys import Partition
from simpul_server.queue.listing.measured_rates import Rates
from simpul_server.queue.publishing.publisher import Publisher
from simpul_server.queue.schedules.schedule_spec import Spec, options_of, parse
from simpul_server.queue.schedules.schedule_times import Times, due_ticks
from simpul_server.queue.topics import Topic, Topics
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Record, Reply
from simpul_server.store.scripts.scripts import Scripts

log = logging.getLogger("simpul.duties")

DUE_SCHEDULES = Script("queue.due_schedules")
PUBLISH_SCHEDULED = Script("queue.publish_scheduled", needs_memory=True)

REFUSED_S = 0.25
"""Pause if a topic accepts no messages now. Its tick stays due."""
STAYS_FULL_S = 10.0
"""A full topic that has refused every tick for this long gets one attempt in each pass. Until then every schedule is
tried, because they compete with other publishers for the room that consumers make."""
DUE_MAX = 16
"""Number of schedules that one call of queue.due_schedules returns."""
PARTITIONS_AT_ONCE = 4
"""Number of partitions that publish at a time. Schedules of whole seconds or minutes are due at the same moment in all
partitions, and calls for locks would wait behind them."""
LOGGED_EVERY_S = 60.0
_pack = msgspec.msgpack.Encoder().encode


@dataclass(slots=True)
class _Pass:
    """One pass over the due schedules of a partition. It takes one call of the duty for each page."""

    blocked: int = 0
    """Number of schedules that have stayed due. The next page skips them, so that they do not starve the others."""
    refusals: dict[str, str] = field(default_factory=dict)
    """For each topic that is paused or stays full, the error code."""
    full_since_s: dict[str, float] = field(default_factory=dict)
    """For each topic that this pass has found full, since when it has refused every tick."""
    earlier_full_since_s: dict[str, float] = field(default_factory=dict)
    """The same from the pass before. A topic that no longer refuses ticks is thus forgotten."""

    def on_refused(self, topic: str, code: str) -> None:
        if code == "topic_full":
            now_s = steady_s()
            since_s = self.full_since_s.setdefault(topic, self.earlier_full_since_s.get(topic, now_s))
            if now_s - since_s < STAYS_FULL_S:
                return
        self.refusals[topic] = code

    def on_accepted(self, topic: str) -> None:
        self.refusals.pop(topic, None)
        self.full_since_s.pop(topic, None)
        self.earlier_full_since_s.pop(topic, None)


def _needs_room(times: Times, spec: Spec, tick: int, now_ms: int) -> bool:
    """Whether a due schedule is sure to add a message. It may instead replace one, or skip a missed tick."""
    if spec.coalesce:
        return False
    return spec.missed != "skip" or bool(due_ticks(times, spec.missed, tick, now_ms).fired)


class FireSchedules:
    def __init__(self, scripts: Scripts, topics: Topics, publisher: Publisher, rates: Rates) -> None:
        self._scripts = scripts
        self._publisher = publisher
        self._rates = rates
        self._topics = topics
        self._passes: dict[int, _Pass] = {}
        """The unfinished or next pass of each partition, by its number."""
        self._logged_at_s = -LOGGED_EVERY_S
        self._semaphore = asyncio.Semaphore(PARTITIONS_AT_ONCE)
        self._failures = FailureLog("publishing scheduled messages")

    async def work(self, partition: Partition, assigned: DutyAssignment) -> float | None:
        """Publish the messages that are due, and return the seconds until the next tick. Raises DutyStale, or what the
        store raises."""
        async with self._semaphore:
            return await self._publish_due(partition, assigned)

    async def _publish_due(self, partition: Partition, assigned: DutyAssignment) -> float | None:
        this_pass = self._passes.pop(partition.number, _Pass())
        reply = await self._scripts.call(DUE_SCHEDULES, partition, **assigned._asdict(), passed_over=this_pass.blocked)
        check_duty(reply, partition)
        for due in reply.schedules:
            if not await self._fire(due, reply.now_ms, assigned, this_pass):
                this_pass.blocked += 1
        if len(reply.schedules) == DUE_MAX:
            self._passes[partition.number] = this_pass
            return 0.0
        self._passes[partition.number] = _Pass(earlier_full_since_s=this_pass.full_since_s)
        return max(reply.left_ms / 1000, REFUSED_S if this_pass.blocked else 0.0) if reply.left_ms >= 0 else None

    async def _fire(self, due: Record, now_ms: int, assigned: DutyAssignment, this_pass: _Pass) -> bool:
        """Publish the due ticks of one schedule. Returns False if this must be tried again later."""
        member, tick, kept = due.member, due.tick, due.spec
        topic_name, _, name = member.decode(errors="replace").partition("\0")
        try:
            times, spec = parse(kept)
            refusal = this_pass.refusals.get(topic_name)
            if refusal == "topic_paused" or (refusal == "topic_full" and _needs_room(times, spec, tick, now_ms)):
                return False
            fired, next_at = due_ticks(times, spec.missed, tick, now_ms)
            options = [options_of(spec, name, at) for at in fired]
        except Exception as error:  # a schedule that cannot be used must not end the task
            self._log_unusable(name, topic_name, error)
            return False
        topic = self._topics.get(topic_name)
        while True:
            # Numbers are sent as texts, because the Lua packer would round integers of this size.
            plan = _pack((member.decode(), kept.decode(), str(tick), str(next_at or ""), options[: len(fired)]))
            messages = [part for at in fired for part in (f"{name}@{at}", spec.data)]
            reply = await self._publish(topic, assigned, plan, messages)
            if reply.code not in ("topic_full", "batch_too_large") or len(fired) <= 1:
                break
            # The topic accepts all of the messages or none, and may have room for the first half.
            half = len(fired) // 2
            fired, next_at = fired[:half], fired[half]
        part = f"schedule {name} of topic {topic_name}"
        if not reply.is_ok:
            this_pass.on_refused(topic_name, reply.code)
            if reply.code != "topic_paused":
                self._failures.failed(reply.code, part)
            return False
        if fired:
            this_pass.on_accepted(topic_name)
        self._failures.succeeded(part)
        self._rates.published(topic, len(fired) * reply.fired)
        return True

    def _log_unusable(self, name: str, topic_name: str, error: Exception) -> None:
        """Log a schedule that cannot be used, at most once a minute, because it is tried several times a second."""
        now_s = steady_s()
        if now_s - self._logged_at_s >= LOGGED_EVERY_S:
            self._logged_at_s = now_s
            log.warning(
                "schedule %s of topic %s is on hold because this node cannot compute its ticks: %r. "
                "Schedule it again, or update this node",
                name,
                topic_name,
                error,
            )

    async def _publish(self, topic: Topic, assigned: DutyAssignment, tick: bytes, messages: list[str]) -> Reply:
        async def send() -> Reply:
            keys = self._publisher.queue_keys(topic)
            reply: Reply = await self._scripts.call(
                PUBLISH_SCHEDULED, topic, keys=keys, items=messages, **assigned._asdict(), tick=tick
            )
            return reply

        reply = await self._publisher.retry_until_current(topic, send)
        check_duty(reply, topic.partition)
        return reply
