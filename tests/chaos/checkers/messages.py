"""Groups a queue's history by message: how each message was published, delivered and settled.

`publish` has the value `id`, and `data`, `key`, `priority` and `delay_ms` if they were given. Each retry is a separate
event. A batch is one event for each message, with the values `batch` and `place`.

`consume` is one delivery, with `id`, `receipt`, `attempt`, `visibility_ms`, `data` and `key`. Without `id` it returned
nothing. With an unknown outcome it may have taken up to `max` messages. A retried consume has `asked_ms`, the time of
its first send.

`ack`, `nack`, `bury` and `extend` have `id` and `receipt`. `redrive` has `redriven`. `settings` has the values that
were set. `schedule` has `name`, and publishes messages with the id `name@tick`.

The history must end with a drain that consumes until the topic is empty.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property

from tests.chaos.checkers.excuses import capacity
from tests.chaos.checkers.payloads import LINKED_TOPICS
from tests.chaos.history import LEFT, NEMESIS, Event, History, by_target, losses, select

GRAIN_MS = 1.0
"""Redis rounds times down to whole milliseconds."""
DRIFT = 0.02
"""The share by which Redis's clock may drift from the clients' clock. Redis times deliveries and delays."""
GIVING_BACK_MS = 1000.0
"""How long a healthy node may take to requeue a message whose consumer disconnected. A fault may set less."""
MAX_DELIVERIES = 5
"""The delivery limit of a topic without settings, or whose settings were lost."""
TASKS, LIMITED, BATCHED = JOB_TOPICS = ("tasks", "limited", "batched")
"""The topics whose messages may be cancelled or held back. They have checkers of their own."""


@dataclass
class Delivery:
    """One delivery of a message that a client received."""

    event: Event
    ends_ms: float = 0.0
    """No other consumer may get the message before this time."""
    over_ms: float = 0.0
    """The receipt is certainly expired after this time."""

    @property
    def asked_ms(self) -> float:
        """The earliest time at which the delivery can have happened."""
        return self.event.asked_ms

    @property
    def received_ms(self) -> float:
        """The latest time at which the delivery can have happened."""
        return self.event.completed_ms

    @property
    def attempt(self) -> int:
        return int(self.event.values["attempt"])


@dataclass
class Message:
    id: str
    publishes: list[Event] = field(default_factory=list)
    """The publishes that may have stored the message."""
    deliveries: list[Delivery] = field(default_factory=list)
    settled: list[Event] = field(default_factory=list)
    """Every attempted ack, nack, bury and extend, including refused ones."""

    def tried(self, *operations: str) -> list[Event]:
        """Return the events of these operations that may have taken effect."""
        return [event for event in self.settled if event.operation in operations and event.outcome != "refused"]

    @cached_property
    def asked_ms(self) -> float:
        """The earliest time at which the message can have been stored."""
        return min(event.invoked_ms for event in self.publishes)

    @cached_property
    def stored_ms(self) -> float:
        """The latest time at which the message can have been stored. It is infinite if no publish was acknowledged."""
        return min((e.completed_ms for e in self.publishes if e.outcome == "ok"), default=float("inf"))

    def value(self, name: str) -> object:
        """Return a field of the message as it was published."""
        return self.publishes[0].values.get(name)

    def came_before(self, other: Message) -> bool:
        """Return whether this message was certainly stored before `other`."""
        one, two = self.publishes[0].values, other.publishes[0].values
        if "batch" in one and one["batch"] == two.get("batch"):
            return bool(one["place"] < two["place"])
        return self.stored_ms < other.asked_ms

    @property
    def is_plain(self) -> bool:
        """Whether the message is ready as soon as it is stored."""
        return not self.value("key") and not self.value("delay_ms")

    @property
    def priority(self) -> int:
        return int(self.publishes[0].values.get("priority", 0))


@dataclass
class Topic:
    name: str
    events: list[Event]
    lost: list[Event]
    faults: list[Event] = field(default_factory=list)
    latency_samples: list[Event] = field(default_factory=list)
    """All single writes that got a response, which show how fast each node was."""
    messages: dict[str, Message] = field(default_factory=dict)
    _of: dict[tuple[str, ...], list[Event]] = field(default_factory=dict)

    def of(self, *operations: str) -> list[Event]:
        """Return the topic's events of these operations in order. The result is cached."""
        if operations not in self._of:
            self._of[operations] = [event for event in self.events if event.operation in operations]
        return self._of[operations]

    def may_have_lost_data(self, since_ms: float, until_ms: float) -> bool:
        """Return whether data may have been lost in this interval."""
        return any(loss.completed_ms >= since_ms and loss.invoked_ms <= until_ms for loss in self.lost)

    def redrive(self, since_ms: float, until_ms: float) -> bool:
        """Return whether dead letters may have been redriven in this interval."""
        return any(
            event.outcome != "refused"
            and (event.outcome == "unknown" or event.values.get("redriven", 0) > 0)
            and event.completed_ms >= since_ms
            and event.invoked_ms <= until_ms
            for event in self.of("redrive")
        )

    def unobserved_consumes(self, until_ms: float) -> list[Event]:
        """Return the consumes whose deliveries may have counted as attempts without a client receiving them.

        A consumer that disconnected counts only if a fault may have kept its node from requeueing the message, or if
        that node was too slow to requeue it before the delivery timed out.
        """
        unknown = (event for event in self.of("consume") if event.outcome == "unknown" and event.invoked_ms <= until_ms)
        return [
            event
            for event in unknown
            if event.code != LEFT or self._overlaps_fault(event) or self._may_have_timed_out(event, until_ms)
        ]

    def requeuing_consumes(self, since_ms: float, until_ms: float) -> list[Event]:
        """Return the consumes that may have taken a message unobserved, which was then requeued in this interval."""
        return [
            event for event in self.unobserved_consumes(until_ms) if event.completed_ms + GIVING_BACK_MS >= since_ms
        ]

    def leaving_consumes(self, consume: Event) -> list[Event]:
        """Return the consumes whose client disconnected during this one. They may have hidden a message from it."""
        return [
            other
            for other in self.of("consume")
            if other.code == LEFT
            and other.invoked_ms <= consume.completed_ms
            and consume.invoked_ms <= other.completed_ms
        ]

    def _may_have_timed_out(self, consume: Event, until_ms: float) -> bool:
        """Return whether a disconnected consumer's delivery may have timed out before its node requeued it.

        A requeue takes one call to Redis. So a single write that was in flight on that node at the disconnect must
        have lasted longer than the visibility timeout.
        """
        visibility_ms = consume.values.get("visibility_ms", float("inf"))
        if until_ms < consume.invoked_ms + visibility_ms:
            return False
        return any(
            request.completed_ms - request.invoked_ms > visibility_ms
            and request.node == consume.node
            and request.invoked_ms <= consume.completed_ms <= request.completed_ms
            for request in self.latency_samples
        )

    def _overlaps_fault(self, one: Event) -> bool:
        return any(
            # Data that a fault held arrives after the fault has ended.
            fault.completed_ms + fault.values.get("held_ms", 0) >= one.invoked_ms
            and fault.invoked_ms <= one.completed_ms + fault.values.get("giving_back_ms", GIVING_BACK_MS)
            for fault in self.faults
        )

    @property
    def max_deliveries(self) -> int:
        found = [int(event.values.get("max_deliveries", 0)) for event in self.of("settings") if event.outcome == "ok"]
        return max([MAX_DELIVERIES, *found])

    def attempts_left(self, one: Message, until_ms: float) -> int:
        """Return how many unobserved deliveries it takes at least to make the message a dead letter."""
        known = sum(delivery.asked_ms <= until_ms for delivery in one.deliveries)
        return (MAX_DELIVERIES if self.lost else self.max_deliveries) - known

    def may_have_died(self, one: Message, until_ms: float) -> bool:
        """Return whether observed and unobserved deliveries together may have reached the delivery limit."""
        return sum(map(capacity, self.unobserved_consumes(until_ms))) >= self.attempts_left(one, until_ms)


_SINGLE_WRITES = ("publish", "ack", "nack", "put", "release")
_latest: tuple[History, int, list[Topic]] = (), 0, []
"""The cache of `_all_topics`: the last history, its length, and its topics."""


def topics(history: History) -> list[Topic]:
    return [topic for topic in _all_topics(history) if topic.name not in JOB_TOPICS]


def job_topics(history: History) -> list[Topic]:
    return [topic for topic in _all_topics(history) if topic.name in JOB_TOPICS]


def _all_topics(history: History) -> list[Topic]:
    """Return the topics of a history. The result is cached, because every queue checker needs it."""
    global _latest  # noqa: PLW0603
    if _latest[0] is not history or _latest[1] != len(history):
        _latest = history, len(history), list(_read(history))
    return _latest[2]


def _read(history: History) -> Iterator[Topic]:
    operations = ("publish", "consume", "ack", "nack", "bury", "extend", "redrive", "settings", "schedule")
    of_jobs = ("find", "cancel", "heartbeat")
    lost, faults = losses(history), select(history, NEMESIS)
    latency_samples = [event for event in select(history, *_SINGLE_WRITES) if event.outcome != "unknown"]
    for name, events in by_target(select(history, *operations, *of_jobs)).items():
        if name.partition("/")[0] in LINKED_TOPICS:
            continue
        topic = Topic(name, events, lost, faults, latency_samples)
        for event in events:
            if "id" in event.values and event.operation not in of_jobs:
                _note(topic.messages.setdefault(str(event.values["id"]), Message(str(event.values["id"]))), event)
        for one in topic.messages.values():
            one.publishes += [] if one.publishes else _schedule_of(topic, one)
            for delivery in one.deliveries:
                _set_ends(delivery, one)
        yield topic


def _schedule_of(topic: Topic, one: Message) -> list[Event]:
    """Return the schedule that may have published the message, as a publish with an unknown outcome."""
    name = one.id.rpartition("@")[0]
    said = [event for event in topic.of("schedule") if event.outcome != "refused" and event.values["name"] == name]
    return [replace(event, outcome="unknown") for event in said[:1]]


def _note(one: Message, event: Event) -> None:
    if event.operation == "consume":
        one.deliveries.append(Delivery(event))
    elif event.operation != "publish":
        one.settled.append(event)
    elif event.outcome != "refused":
        one.publishes.append(event)


def _set_ends(delivery: Delivery, one: Message) -> None:
    """Compute when a delivery's visibility ends. An ack does not end it, because an acked message must not return."""
    visibility_ms = float(delivery.event.values["visibility_ms"])
    delivery.ends_ms = delivery.asked_ms + at_least_ms(visibility_ms)
    delivery.over_ms = delivery.received_ms + at_most_ms(visibility_ms)
    of_this = [event for event in one.settled if event.values["receipt"] == delivery.event.values["receipt"]]
    for event in of_this:
        if event.operation != "extend" or event.outcome == "refused":
            continue
        visibility_ms = float(event.values["visibility_ms"])
        # An extension never shortens a delivery. With an unknown outcome it may take effect at any later time.
        end_ms = float("inf")
        if event.outcome == "ok":
            # A retry gets the outcome of the first attempt, so the time counts from that one.
            delivery.ends_ms = max(delivery.ends_ms, event.asked_ms + at_least_ms(visibility_ms))
            end_ms = event.completed_ms
        delivery.over_ms = max(delivery.over_ms, end_ms + at_most_ms(visibility_ms))
    for event in of_this:
        if event.operation in ("nack", "bury") and event.outcome != "refused":
            delivery.ends_ms = min(delivery.ends_ms, event.invoked_ms)


def at_least_ms(redis_ms: float) -> float:
    """Return the shortest time on the clients' clock that a duration on Redis's clock can take."""
    return redis_ms * (1 - DRIFT) - GRAIN_MS


def at_most_ms(redis_ms: float) -> float:
    return redis_ms * (1 + DRIFT) + GRAIN_MS
