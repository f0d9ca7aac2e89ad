"""The guarantees of a topic, as a simple model.

The model keeps each message in one state, and for each priority the order of those that are ready. It knows nothing of
how Redis stores them, nor that a message which was removed leaves its id behind in a list. Its time is in moments.
"""

import math
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field

from tests.model.world import MOMENT_MS, batch_length

FOREVER = 14 * 24 * 60 * 60 * 1000 // MOMENT_MS
"""How long a dead letter is kept for which nothing else is set."""
BACKOFF_MOST = 60 * 60 * 1000 // MOMENT_MS


@dataclass
class StoredMessage:
    """A message from its publication until it is gone."""

    id: str
    data: bytes
    priority: int
    key: str
    expires: int | None
    state: str = "new"
    published: int = 0
    attempt: int = 0
    receipt: str = ""
    ends: int = 0
    """The end of its delay or delivery, or the time at which it was dead-lettered."""
    since: int = 0
    """When that began: of two that end in one moment, the one that began first ends first."""
    place: int | None = None
    """When it was first delivered. Undelivered messages are requeued in this order."""
    reason: str = ""
    comes_alone: bool = False
    """The worker vanished before its last delivery."""
    claimed: int = -1
    """When somebody began to move it to another topic: until the next moment nobody else does."""
    keeps_slot: bool = False
    """Whether it holds a slot of its key during its delay."""
    position: int | None = None
    """Orders the letters of a key. It is set when the message first dies while it holds a key that promises order."""
    is_overtaken: bool = False
    rank: float = math.inf
    """Orders the waiting messages of a key. Those that have not begun come last."""


@dataclass
class Settings:
    """None: nothing is set."""

    max_deliveries: int | None = None
    concurrency: int | None = None
    max_length: int | None = None
    overflow: str | None = None
    backoff: int | None = None
    retention: int | None = None
    dead_retention: int | None = None
    dedup: int | None = None
    key_concurrency: int | None = None
    key_hold: str | None = None
    is_rated: bool = False
    """One delivery a moment."""
    sends_dead_to: str | None = None
    paused_in: bool = False
    paused_out: bool = False


@dataclass
class Topic:
    now: int = 0
    settings: Settings = field(default_factory=Settings)
    messages: dict[str, StoredMessage] = field(default_factory=dict)
    ready: dict[int, list[StoredMessage]] = field(
        default_factory=lambda: {priority: [] for priority in range(9, -1, -1)}
    )
    waiting: dict[str, list[StoredMessage]] = field(default_factory=dict)
    key_slots_used: Counter[str] = field(default_factory=Counter)
    seen: dict[str, int] = field(default_factory=dict)
    """Until when an id is not stored again."""
    rated_at: int = -1
    """When the rate allowed its last delivery."""
    expired: int = 0
    dropped: int = 0
    sequence: int = 0

    # -- what there is

    def of(self, state: str) -> list[StoredMessage]:
        """Those in a state whose time counts, in the order in which it ends."""
        found = [one for one in self.messages.values() if one.state == state]
        return sorted(found, key=lambda one: (one.ends, one.since))

    def has_died(self, name: str) -> bool:
        return name in self.messages and self.messages[name].state == "dead"

    def dead(self) -> list[StoredMessage]:
        found = [one for one in self.messages.values() if one.state == "dead"]
        return sorted(found, key=lambda one: (one.since, one.id))

    def line(self) -> list[StoredMessage]:
        """All that are ready, in the order in which they are delivered."""
        return [one for priority in self.ready.values() for one in priority]

    def in_line(self) -> list[StoredMessage]:
        """All that wait for their key, by key."""
        return [one for key in sorted(self.waiting) for one in self.waiting[key]]

    def is_over(self, one: StoredMessage) -> bool:
        return one.expires is not None and one.expires <= self.now

    def is_flying(self, one: StoredMessage) -> bool:
        return one.state == "inflight" and one.ends > self.now

    def flying(self) -> int:
        return sum(map(self.is_flying, self.messages.values()))

    def length(self) -> int:
        return sum(one.state != "dead" for one in self.messages.values())

    def next_due(self) -> int | None:
        """When the next background work is due."""
        times = [one.ends for one in self.messages.values() if one.state in ("inflight", "delayed")]
        times += [one.expires for one in self.messages.values() if one.expires is not None and one.state != "inflight"]
        times += self.seen.values()
        for one in self.of("dead"):
            times.append(self.now if self.settings.sends_dead_to else one.ends + self.dead_kept())
        return min(times, default=None)

    def dead_kept(self) -> int:
        return FOREVER if self.settings.dead_retention is None else self.settings.dead_retention

    def is_last(self, one: StoredMessage) -> bool:
        return one.attempt >= (self.settings.max_deliveries or 5)

    def frees_slots(self) -> bool:
        return self.settings.key_hold == "while_running"

    def unused_slots(self, key: str) -> int:
        """Negative after the limit was lowered."""
        return (self.settings.key_concurrency or 1) - self.key_slots_used[key]

    def has_keyed_messages(self) -> bool:
        return any(message.key and message.state != "dead" for message in self.messages.values())

    # -- what happens to one

    def refusal(self, ids: Iterable[str]) -> list[object]:
        """The refusal for a publish of these ids, or an empty list."""
        if self.settings.paused_in:
            return ["topic_paused"]
        names, most = self.new(ids), self.settings.max_length
        if excess := self.excess(names):
            is_dropping = self.settings.overflow == "drop_oldest"
            if not is_dropping or len(self.line()) < excess:
                return ["batch_too_large", most] if len(names) > (most or 0) else ["topic_full", self.length()]
        return []

    def new(self, ids: Iterable[str]) -> set[str]:
        """Those of which a message would be stored."""
        return {name for name in ids if name not in self.messages and not self.was_seen(name)}

    def excess(self, ids: Iterable[str]) -> int:
        """How many of the new messages exceed the maximum length."""
        most, new = self.settings.max_length, self.new(ids)
        return max(self.length() + len(new) - most, 0) if most is not None and new else 0

    def expires_before_due(self, delay: int, life: int) -> bool:
        """Whether its own lifetime or the retention refuses a message."""
        retention = self.settings.retention
        return 0 < life <= delay or (retention is not None and retention <= delay)

    def was_seen(self, name: str) -> bool:
        return bool(self.settings.dedup) and self.seen.get(name, -1) > self.now

    def drop(self, count: int) -> None:
        """The oldest of the lowest priority, and what becomes ready by that may go, too."""
        for _ in range(count):
            self.remove(next(of[0] for of in reversed(self.ready.values()) if of))
            self.dropped += 1

    def store(self, one: StoredMessage, delay: int, tick: int) -> bool:
        """Whether it was not there yet."""
        settings = self.settings
        if one.id in self.messages or self.was_seen(one.id):
            return False
        if settings.dedup:
            self.seen[one.id] = self.now + settings.dedup
        if settings.retention:
            latest = self.now + settings.retention
            one.expires = latest if one.expires is None else min(one.expires, latest)
        one.published = self.now
        self.messages[one.id] = one
        if delay:
            one.state, one.ends, one.since = "delayed", self.now + delay, tick
        else:
            self.enter(one)
        return True

    def enter(self, one: StoredMessage, position: int | None = None) -> None:
        """Make the message ready, or queue it behind others of its key. Those that have begun come first."""
        if one.key and (self.unused_slots(one.key) <= 0 or self.waiting.get(one.key)):
            one.state = "waiting"
            self.waiting.setdefault(one.key, []).append(one)
            self.sequence += 1
            one.rank = position or (math.inf if one.place is None else self.sequence)
            self.waiting[one.key].sort(key=lambda message: message.rank)
            return
        if one.key:
            self.key_slots_used[one.key] += 1
        self.queue(one)

    def queue(self, one: StoredMessage, *, first: bool = False) -> None:
        one.state = "ready"
        self.ready[one.priority].insert(0 if first else len(self.ready[one.priority]), one)

    def release_key_slot(self, key: str) -> None:
        if not key:
            return
        if self.waiting.get(key) and self.unused_slots(key) >= 0:
            self.queue(self.waiting[key].pop(0))
        else:
            self.key_slots_used[key] -= 1
            self.key_slots_used += Counter()  # drops the keys whose count is zero

    def holds_key(self, message: StoredMessage) -> bool:
        return message.state in ("ready", "inflight") or (message.state == "delayed" and message.keeps_slot)

    def leave_state(self, message: StoredMessage) -> None:
        has_key_slot = self.holds_key(message)
        if message.state == "ready":
            self.ready[message.priority].remove(message)
        elif message.state == "waiting":
            self.waiting[message.key].remove(message)
        if has_key_slot:
            self.release_key_slot(message.key)

    def remove(self, one: StoredMessage) -> None:
        del self.messages[one.id]
        self.leave_state(one)

    def finish(self, done: StoredMessage) -> None:
        for other in self.messages.values():
            if other.key == done.key and other.position and other.position < (done.position or math.inf):
                other.is_overtaken = True
        self.remove(done)

    def remove_all(self, chosen: Iterable[StoredMessage]) -> int:
        chosen = list(chosen)
        for one in chosen:
            self.remove(one)
        return len(chosen)

    def bury(self, one: StoredMessage, tick: int, reason: str = "max_deliveries") -> None:
        if self.holds_key(one) and self.promises_order(one) and not one.position:
            self.sequence += 1
            one.position = self.sequence
        self.leave_state(one)
        one.state, one.since, one.ends, one.reason, one.expires = "dead", tick, self.now, reason, None

    def come_back(self, one: StoredMessage, tick: int) -> None:
        """Requeue a delivered message without a delay."""
        if self.is_over(one):
            self.expire(one, tick)
        elif self.is_last(one):
            self.bury(one, tick)
        else:
            self.queue(one, first=True)

    def requeue(self, one: StoredMessage, delay: int, tick: int) -> None:
        if delay and not self.is_over(one) and not self.is_last(one):
            one.state, one.ends, one.since = "delayed", self.now + delay, tick
            one.keeps_slot = True
            self.free_slot_of_delayed(one)
        else:
            self.come_back(one, tick)

    def free_slot_of_delayed(self, message: StoredMessage) -> None:
        if message.keeps_slot and self.frees_slots():
            message.keeps_slot = False
            self.release_key_slot(message.key)

    def undeliver(self, batch: Iterable[StoredMessage], tick: int) -> None:
        """As if they had not been delivered."""
        for one in reversed(list(batch)):
            one.attempt, one.receipt = one.attempt - 1, f"undelivered {one.receipt}"
            if self.is_over(one):
                self.expire(one, tick)
                continue
            line, at = self.ready[one.priority], 0
            while at < len(line) and line[at].place is not None and (line[at].place or 0) < (one.place or 0):
                at += 1
            one.state = "ready"
            line.insert(at, one)

    def back_off(self, one: StoredMessage) -> int:
        """Twice as long for each delivery."""
        return min((self.settings.backoff or 0) << (one.attempt - 1), BACKOFF_MOST)

    def expire(self, one: StoredMessage, tick: int) -> None:
        retention = self.settings.retention
        if one.attempt and retention and one.published + retention <= (one.expires or 0):
            self.bury(one, tick, "retention")
        else:
            self.remove(one)
            self.expired += 1

    def is_cut_short(self, message: StoredMessage) -> bool:
        """Whether the retention has ended during its back-off."""
        retention, expires = self.settings.retention, message.expires
        if not retention or expires is None or message.state != "delayed" or message.place is None:
            return False
        return message.published + retention <= expires <= min(message.ends, self.now)

    def promises_order(self, message: StoredMessage) -> bool:
        return bool(message.key) and (self.settings.key_concurrency or 1) == 1 and not self.frees_slots()

    def skip_reasons(self, letter: StoredMessage) -> set[str | None]:
        """Why a redrive may skip a letter. None: it may return.

        After a change of the settings, a queue may not know that an earlier letter holds the key.
        """
        if not self.promises_order(letter):
            return {None}
        if not letter.position:
            return {"order_unknown"}
        holders = [other for other in self.messages.values() if other.key == letter.key and self.holds_key(other)]
        if letter.is_overtaken or (holders and min(other.position or math.inf for other in holders) > letter.position):
            return {"overtaken"}
        return {None, "overtaken"} if holders else {None}

    def redrive(self, letters: list[StoredMessage]) -> None:
        """In the given order, except that the letters of one key go by their positions."""
        by_position = sorted((letter for letter in letters if letter.position), key=lambda letter: letter.position or 0)
        for letter in letters:
            one = letter
            if letter.position:
                one = next(first for first in by_position if first.key == letter.key)
                by_position.remove(one)
            one.attempt, one.receipt, one.reason, one.place, one.comes_alone = 0, "", "", None, False
            self.enter(one, one.position if self.promises_order(one) else None)

    def end_delay(self, one: StoredMessage) -> None:
        if one.keeps_slot:
            self.queue(one)
        else:
            self.enter(one)

    # -- what is done to all of them

    def tend(self, tick: int) -> None:
        for one in reversed([one for one in self.of("inflight") if one.ends <= self.now]):
            one.comes_alone = one.comes_alone or one.attempt == (self.settings.max_deliveries or 5) - 1
            self.come_back(one, tick)
        for one in [one for one in self.of("delayed") if one.ends <= self.now]:
            if self.is_cut_short(one):
                self.bury(one, tick, "retention")
            else:
                self.end_delay(one)
        ended = [one for one in self.messages.values() if self.is_over(one) and one.state != "inflight"]
        for one in sorted(ended, key=lambda one: one.expires or 0):
            if self.is_cut_short(one):
                self.bury(one, tick, "retention")
            else:
                self.expire(one, tick)
        self.remove_all([one for one in self.dead() if one.ends + self.dead_kept() <= self.now])
        self.seen = {name: until for name, until in self.seen.items() if until > self.now}
        self.apply_key_settings()

    def apply_key_settings(self) -> None:
        for message in self.of("delayed"):
            self.free_slot_of_delayed(message)
        for key, waiting in sorted(self.waiting.items()):
            while waiting and self.unused_slots(key) > 0:
                self.key_slots_used[key] += 1
                self.queue(waiting.pop(0))

    def take(self, most: int) -> list[StoredMessage]:
        if self.settings.paused_out:
            return []
        if self.settings.concurrency is not None:
            most = min(most, max(self.settings.concurrency - self.flying(), 0))
        if self.settings.is_rated:
            most = min(most, int(self.rated_at < self.now))
        taken = self.line()[:most]
        taken = taken[: batch_length([one.comes_alone for one in taken])]
        for one in taken:
            self.ready[one.priority].remove(one)
            one.state = "inflight"
        if taken and self.settings.is_rated:
            self.rated_at = self.now
        return taken

    def purge_ready(self) -> int:
        """Messages that become ready meanwhile stay, except those that an urgent message's removal unblocks."""
        urgent = [one for priority, of in self.ready.items() if priority for one in of]
        return self.remove_all(urgent) + self.remove_all(list(self.ready[0]))
