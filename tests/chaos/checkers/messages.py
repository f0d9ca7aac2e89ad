"""The history of a queue, read as the lives of its messages: what each was asked to be, and who got it when.

`publish` has the message as its value `id`, and `data`, `key`, `priority` and `delay_ms` where they were given. A retry
is another event; a batch is one for each message, with its name, `batch`, and their `place` in it. `consume` is one
delivery with `id`, `receipt`, `attempt`, `visibility_ms`, `data` and `key`; one without `id` brought nothing, and one
of unknown outcome may have brought up to `max`. A delivery that was asked for more than once, with one request id, has
`asked_ms`, when it was first. `ack`, `nack`, `bury` and `extend` have `id` and `receipt`; `redrive` has `redriven`;
`settings` has what was set; `schedule` has `name`, and publishes messages called `name@tick`. The history must end with
a drain: consumers that go on until the topic is empty.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property

from tests.chaos.checkers.payloads import LINKED_TOPICS
from tests.chaos.history import LEFT, NEMESIS, Event, History, by_target, losses, select

GRAIN_MS = 1.0
"""Redis counts in whole milliseconds, cut off."""
DRIFT = 0.02
"""By how much the clock of Redis, which times deliveries and delays, may run faster or slower than that of clients."""
GIVING_BACK_MS = 1000.0
"""How long a node that is well may take to give back what it took for a client that is gone. Faults may say less."""
MAX_DELIVERIES = 5
"""Of a topic for which nothing else was set, or whose settings were lost."""


@dataclass
class Delivery:
    """Of one message to one client, who knows of it."""

    event: Event
    ends_ms: float = 0.0
    """Before this nobody else may get the message."""
    over_ms: float = 0.0
    """After this its receipt counts no more."""

    @property
    def asked_ms(self) -> float:
        """It was not made before this."""
        return self.event.asked_ms

    @property
    def received_ms(self) -> float:
        """Nor after this."""
        return self.event.completed_ms

    @property
    def attempt(self) -> int:
        return int(self.event.values["attempt"])


@dataclass
class Message:
    id: str
    publishes: list[Event] = field(default_factory=list)
    """Those that may have stored it."""
    deliveries: list[Delivery] = field(default_factory=list)
    settled: list[Event] = field(default_factory=list)
    """Every ack, nack, bury and extend that was tried, also those that were refused."""

    def tried(self, *operations: str) -> list[Event]:
        """What may have taken effect of these."""
        return [event for event in self.settled if event.operation in operations and event.outcome != "refused"]

    @cached_property
    def asked_ms(self) -> float:
        """It was not stored before this."""
        return min(event.invoked_ms for event in self.publishes)

    @cached_property
    def stored_ms(self) -> float:
        """Nor after this; infinite if nobody said that it was."""
        return min((e.completed_ms for e in self.publishes if e.outcome == "ok"), default=float("inf"))

    def value(self, name: str) -> object:
        """As it was published."""
        return self.publishes[0].values.get(name)

    def came_before(self, other: Message) -> bool:
        """Whether it certainly was stored first."""
        one, two = self.publishes[0].values, other.publishes[0].values
        if "batch" in one and one["batch"] == two.get("batch"):
            return bool(one["place"] < two["place"])
        return self.stored_ms < other.asked_ms

    @property
    def is_plain(self) -> bool:
        """Ready as soon as it is stored."""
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
    messages: dict[str, Message] = field(default_factory=dict)
    _of: dict[tuple[str, ...], list[Event]] = field(default_factory=dict)

    def of(self, *operations: str) -> list[Event]:
        """These, in their order. They are looked for once."""
        if operations not in self._of:
            self._of[operations] = [event for event in self.events if event.operation in operations]
        return self._of[operations]

    def may_have_lost_data(self, since_ms: float, until_ms: float) -> bool:
        """Whether data may have been lost between these."""
        return any(loss.completed_ms >= since_ms and loss.invoked_ms <= until_ms for loss in self.lost)

    def redrive(self, since_ms: float, until_ms: float) -> bool:
        """Whether dead letters may have been sent back between these."""
        return any(
            event.outcome != "refused"
            and (event.outcome == "unknown" or event.values.get("redriven", 0) > 0)
            and event.completed_ms >= since_ms
            and event.invoked_ms <= until_ms
            for event in self.of("redrive")
        )

    def unobserved_deliveries(self, until_ms: float) -> int:
        """How many deliveries there may have been of which nobody heard.

        None to a client that went away, unless a fault kept its node from giving the message back.
        """
        return sum(int(one.values.get("max", 1)) for one in self._unobserved_consumes(until_ms))

    def may_have_requeued(self, since_ms: float, until_ms: float) -> bool:
        """Whether messages may have been delivered between these to somebody who heard nothing, and given back."""
        return any(one.completed_ms + GIVING_BACK_MS >= since_ms for one in self._unobserved_consumes(until_ms))

    def _unobserved_consumes(self, until_ms: float) -> Iterator[Event]:
        unknown = (event for event in self.of("consume") if event.outcome == "unknown" and event.invoked_ms <= until_ms)
        return (event for event in unknown if event.code != LEFT or self._overlaps_fault(event))

    def _overlaps_fault(self, one: Event) -> bool:
        return any(
            # Data that a fault held back arrives after its end.
            fault.completed_ms + fault.values.get("held_ms", 0) >= one.invoked_ms
            and fault.invoked_ms <= one.completed_ms + fault.values.get("giving_back_ms", GIVING_BACK_MS)
            for fault in self.faults
        )

    @property
    def max_deliveries(self) -> int:
        found = [int(event.values["max_deliveries"]) for event in self.of("settings") if event.outcome == "ok"]
        return max([MAX_DELIVERIES, *found])

    def may_have_died(self, one: Message, until_ms: float) -> bool:
        """Of too many deliveries, known or not."""
        known = sum(delivery.asked_ms <= until_ms for delivery in one.deliveries)
        least = MAX_DELIVERIES if self.lost else self.max_deliveries
        return known + self.unobserved_deliveries(until_ms) >= least


_latest: tuple[History, int, list[Topic]] = (), 0, []
"""The history that was read last, how long it was, and what it says."""


def topics(history: History) -> list[Topic]:
    """Each rule asks for them, so they are made once."""
    global _latest  # noqa: PLW0603
    if _latest[0] is not history or _latest[1] != len(history):
        _latest = history, len(history), list(_read(history))
    return _latest[2]


def _read(history: History) -> Iterator[Topic]:
    operations = ("publish", "consume", "ack", "nack", "bury", "extend", "redrive", "settings", "schedule")
    lost, faults = losses(history), select(history, NEMESIS)
    for name, events in by_target(select(history, *operations)).items():
        if name.partition("/")[0] in LINKED_TOPICS:
            continue
        topic = Topic(name, events, lost, faults)
        for event in events:
            if "id" in event.values:
                _note(topic.messages.setdefault(str(event.values["id"]), Message(str(event.values["id"]))), event)
        for one in topic.messages.values():
            one.publishes += [] if one.publishes else _schedule_of(topic, one)
            for delivery in one.deliveries:
                _set_ends(delivery, one)
        yield topic


def _schedule_of(topic: Topic, one: Message) -> list[Event]:
    """What may have published it, as a publish: nobody was told of any tick that it was stored."""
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
    """An acknowledgement ends nothing: after it the message is not to come at all."""
    visibility_ms = float(delivery.event.values["visibility_ms"])
    delivery.ends_ms = delivery.asked_ms + at_least_ms(visibility_ms)
    delivery.over_ms = delivery.received_ms + at_most_ms(visibility_ms)
    of_this = [event for event in one.settled if event.values["receipt"] == delivery.event.values["receipt"]]
    for event in of_this:
        if event.operation != "extend" or event.outcome == "refused":
            continue
        visibility_ms = float(event.values["visibility_ms"])
        # An extension shortens nothing. Of unknown outcome: then or later.
        end_ms = float("inf")
        if event.outcome == "ok":
            delivery.ends_ms = max(delivery.ends_ms, event.invoked_ms + at_least_ms(visibility_ms))
            end_ms = event.completed_ms
        delivery.over_ms = max(delivery.over_ms, end_ms + at_most_ms(visibility_ms))
    for event in of_this:
        if event.operation in ("nack", "bury") and event.outcome != "refused":
            delivery.ends_ms = min(delivery.ends_ms, event.invoked_ms)


def at_least_ms(redis_ms: float) -> float:
    """How long a time that Redis counts takes by the clients' clock."""
    return redis_ms * (1 - DRIFT) - GRAIN_MS


def at_most_ms(redis_ms: float) -> float:
    return redis_ms * (1 + DRIFT) + GRAIN_MS
