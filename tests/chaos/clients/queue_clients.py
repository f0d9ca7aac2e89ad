"""The queue clients of a run. They publish, consume, nack, bury and overstay, and finally drain the topics.

There is one topic for each feature: default settings, ordering keys with waiting consumers, priorities with delays,
atomic groups, schedules, and subscriptions. The checkers treat each subscription as a separate queue.

A data loss can delete schedules and subscriptions, and no client recreates them. Their clients therefore run only in
lossless runs.
"""

import asyncio
import random
from collections.abc import Callable, Coroutine
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from tests.chaos.checkers.effects import EFFECTS, WORK
from tests.chaos.checkers.payloads import LETTERS
from tests.chaos.history import LEFT, Event, Outcome
from tests.chaos.http_client import Leaves
from tests.chaos.recorder import Client
from tests.chaos.run_context import RunContext, random_node

PLAIN, KEYED, RANKED = "t", "keyed", "ranked"
TOPICS = (PLAIN, KEYED, RANKED)
CLOCK, SCHEDULES, EVERY_MS = "clock", ("s0", "s1", "s2", "s3"), 1_000
FANNED, SUBSCRIPTIONS = "news", ("mail", "audit")
TEMPORARY = "temporary"
"""A subscription that comes and goes."""
READERS = ("reader-1", "reader-2")
SUBSCRIBED = {FANNED: SUBSCRIPTIONS, LETTERS: READERS}
VISIBILITY_MS = 300
LONG_WORK_MS = 2_000
DELAYS_MS = (0, 0, 0, 60, 150)
KEYS = ("k0", "k1", "k2")
MANY_DELIVERIES = 1_000
"""A high delivery limit, so that a message which times out in many faults stays alive and keeps blocking its key."""
SENDS_MAX = 3
"""The most times that a publish or a consume is sent with one request id while its outcome is unknown."""
RETRIES_MAX, RETRY_S = 20, 0.05
"""How often, and after what pause, a temporarily refused request is retried."""
DRAIN_IDLE_S = 8.0
ACK_AND_TAKE_SHARE = 0.3
CROWD = 6
DELIVERY_FIELDS = {name: name for name in ("id", "receipt", "attempt", "message", "messages")}
STATES = ("ready", "delayed", "inflight", "waiting", "dead")

QueueClient = Callable[[RunContext, str], Coroutine[Any, Any, None]]


@dataclass
class QueueSession:
    """One client of one topic. Its acks and nacks record the payload as `data`, which identifies the message."""

    client: Client
    rng: random.Random
    topic: str
    subscription: str = ""
    number: int = 0
    first_node: int | None = None
    """The node that gets the next request, or None for a random one."""

    def _node(self) -> int:
        node, self.first_node = self.first_node, None
        return random_node(self.rng) if node is None else node

    @property
    def target(self) -> str:
        """The target of this session's events: the topic or the subscription."""
        return f"{self.topic}/{self.subscription}" if self.subscription else self.topic

    @property
    def names(self) -> dict[str, str]:
        return {"topic": self.topic, "subscription": self.subscription} if self.subscription else {"topic": self.topic}

    def name(self) -> str:
        self.number += 1
        return f"{self.client.name}{self.subscription}-{self.number}"

    async def ask(self, path: str, body: dict[str, Any], **note: Any) -> Event:
        return await self.client.ask(self._node(), path, self.target, {**self.names, **body}, **note)

    async def send(self, path: str, body: dict[str, Any], keep: dict[str, str], **how: Any) -> Event:
        """Send a request with a request id and retry while its outcome is unknown.

        Every attempt but the last is recorded. `how` is passed to `Client.exchange`.
        """
        body = {**self.names, "request_id": f"{self.name()}-{path[-7:]}", **body}
        note: dict[str, Any] = {}
        for left in reversed(range(SENDS_MAX)):
            event = await self.client.exchange(self._node(), path, self.target, body, keep, **how, **note)
            if event.outcome != "unknown" or event.code == LEFT or not left:
                break
            self._record(event, body)
            note = {"asked_ms": note.get("asked_ms", event.invoked_ms)}
        return event

    async def publish(self, messages: list[dict[str, Any]]) -> None:
        """Publish one message, or several as a batch."""
        messages = [{"id": self.name(), "data": self.number, **message} for message in messages]
        body = {"messages": messages} if len(messages) > 1 else messages[0]
        self._record(await self.send("/queue/publish", body, {"duplicate": "duplicate"}), body)

    async def take(self, *, leaves: Leaves | None = None, **body: Any) -> list[Event]:
        """Consume and return one event for each delivery. Pause briefly after a temporary refusal."""
        body = self._as_consumer(body)
        answer = await self.send("/queue/consume", body, DELIVERY_FIELDS, leaves=leaves)
        events = self._record(answer, body)
        if answer.values.get("retry") == "later":
            await asyncio.sleep(RETRY_S)
        return [event for event in events if "id" in event.values]

    def _record(self, event: Event, body: dict[str, Any]) -> list[Event]:
        """Record a request as one event for each message that it published or delivered."""
        each: list[dict[str, Any]] = event.values.pop("messages", None) or [{}]
        if "messages" in body:
            batch = body["messages"][0]["id"]
            each = [{**message, "batch": batch, "place": place} for place, message in enumerate(body["messages"])]
        # A publish to a topic with subscriptions is recorded once for each subscription.
        is_fanned = self.topic in SUBSCRIBED and event.operation == "publish"
        targets = [f"{self.topic}/{name}" for name in SUBSCRIBED[self.topic]] if is_fanned else [event.target]
        return [
            self.client.recorder.add(replace(event, target=target, values=_flat({**event.values, **one})))
            for target in targets
            for one in each
        ]

    async def settle(self, taken: Event) -> None:
        """Usually ack in time. Sometimes abandon, ack late, nack, bury or extend the delivery."""
        rng, what = self.rng, self.rng.random()
        note = {"id": taken.values["id"], "data": taken.values["data"]}
        body = {"receipt": taken.values["receipt"]}
        if what < 0.03:
            return
        if what < 0.06:
            await asyncio.sleep(1.5 * VISIBILITY_MS / 1000)
        elif what < 0.16:
            await self.ask("/queue/nack", {**body, "delay_ms": rng.choice(DELAYS_MS)}, **note)
            return
        elif what < 0.19:
            await self.ask("/queue/bury", body, **note)
            return
        elif what < 0.23:
            longer = {**body, "visibility_ms": 2 * VISIBILITY_MS}
            await self.ask("/queue/extend", longer, keep={"cancelling": "cancelling"}, **note)
            await asyncio.sleep(1.2 * VISIBILITY_MS / 1000)
        await self.acknowledge(taken)

    async def settle_all(self, taken: list[Event], **how: Any) -> None:
        """Settle each delivery. Sometimes the request that acks the last one also takes the next messages."""
        while taken:
            *first, last = taken
            for one in first:
                await self.settle(one)
            if self.rng.random() >= ACK_AND_TAKE_SHARE:
                await self.settle(last)
                return
            taken = await self._ack_and_take(last, how)

    async def _ack_and_take(self, taken: Event, how: dict[str, Any]) -> list[Event]:
        """Send an ack with `then`. Record a consume, and one ack from the first send to the last reply."""
        own = {name: taken.values[name] for name in ("id", "data", "receipt")}
        body = {"receipt": own["receipt"], "then": "consume", "max": 2, **self._as_consumer(how)}
        answer = await self.send("/queue/ack", body, {"next": "next"}, operation="consume")
        answer.values.update(answer.values.pop("next", {}))
        # An unanswered attempt may have taken effect, unless a later attempt is known to have succeeded.
        is_open = answer.outcome != "ok" and "asked_ms" in answer.values
        outcome: Outcome = "unknown" if is_open else answer.outcome
        ack = replace(answer, operation="ack", invoked_ms=answer.asked_ms, outcome=outcome, values=own)
        self.client.recorder.add(ack)
        return [event for event in self._record(answer, body) if "id" in event.values]

    def _as_consumer(self, body: dict[str, Any]) -> dict[str, Any]:
        return {"consumer": self.client.name, "visibility_ms": VISIBILITY_MS, **body}

    async def acknowledge(self, taken: Event) -> None:
        """Ack a delivery, and retry while the refusal is temporary."""
        note = {"id": taken.values["id"], "data": taken.values["data"]}
        for _ in range(RETRIES_MAX):
            event = await self.ask("/queue/ack", {"receipt": taken.values["receipt"]}, **note)
            if event.values.get("retry") != "later":
                return
            await asyncio.sleep(RETRY_S)

    async def finish(self, taken: Event) -> None:
        """Ack a delivery and publish its effect in one atomic group.

        The group is retried with its request id while its outcome is unknown or the refusal is temporary. It is
        recorded as one ack and one publish that last from the first send to the last reply.
        """
        receipt, effect = taken.values["receipt"], {"id": self.name(), "data": taken.values["id"]}
        acked, published = (
            {"op": "queue.ack", "topic": WORK, "receipt": receipt},
            {"op": "queue.publish", "topic": EFFECTS},
        )
        body = {"operations": [acked, {**published, **effect}], "request_id": effect["id"]}
        sent: list[Event] = []
        while len(sent) < RETRIES_MAX:
            sent.append(await self.client.exchange(random_node(self.rng), "/atomic", self.target, body))
            if sent[-1].outcome != "unknown" and sent[-1].values.get("retry") != "later":
                break
            await asyncio.sleep(RETRY_S)
        last = sent[-1]
        # An unanswered attempt may still take effect, unless a later attempt is known to have succeeded.
        is_open = last.outcome != "ok" and any(event.outcome == "unknown" for event in sent)
        outcome: Outcome = "unknown" if is_open else last.outcome
        whole = replace(last, invoked_ms=sent[0].invoked_ms, outcome=outcome)
        add = self.client.recorder.add
        add(replace(whole, operation="ack", values={"id": taken.values["id"], "receipt": receipt}))
        add(replace(whole, operation="publish", target=EFFECTS, values=effect))


def _flat(values: dict[str, Any]) -> dict[str, Any]:
    """Lift a delivery's data, key and headers into its values. Its timestamp is dropped, because it is Redis's time."""
    content = values.pop("message", {})
    return values | {name: content[name] for name in ("data", "key", "headers") if name in content}


async def _plain(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), PLAIN)
    while context.running:
        await session.publish([{}])
        await session.settle_all(await session.take())
        await context.pause(session.rng, 0.01, 0.04)
    session.client.close()


async def _publisher_of_keys(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), KEYED)
    await session.ask("/queue/settings", {"max_deliveries": MANY_DELIVERIES})
    while context.running:
        rng = session.rng
        count = rng.choice((1, 1, 3))
        context.published.set()
        await session.publish([{"key": rng.choice(KEYS)} for _ in range(count)])
        await context.pause(rng, 0.02, 0.08)
    session.client.close()


async def _waiting_consumer(context: RunContext, name: str) -> None:
    """Long-poll for messages, and often disconnect just as one is published."""
    session = QueueSession(*context.client(name), KEYED)
    while context.running:
        wait_ms = session.rng.choice((0, 200, 600))
        leaves = partial(_next_publish, context, session.rng) if session.rng.random() < 0.5 else None
        taken = await session.take(max=session.rng.choice((1, 1, 3)), wait_ms=wait_ms, leaves=leaves)
        await session.settle_all(taken, wait_ms=wait_ms)
        if not wait_ms:
            await context.pause(session.rng, 0.01, 0.04)
    session.client.close()


async def _next_publish(context: RunContext, rng: random.Random) -> None:
    """Return at about the time when the next published message is in flight to the waiting consumers."""
    context.published.clear()
    await context.published.wait()
    await asyncio.sleep(rng.uniform(0, rng.choice((0.001, 0.001, 0.01))))


async def _ranked(context: RunContext, name: str) -> None:
    """Publish two messages and consume two, so that the queue usually has a choice between priorities."""
    session = QueueSession(*context.client(name), RANKED)
    while context.running:
        rng = session.rng
        await session.publish(
            [{"priority": rng.choice((0, 5, 9)), "delay_ms": rng.choice(DELAYS_MS)} for _ in range(2)]
        )
        for _ in range(2):
            for taken in await session.take():
                await session.settle(taken)
            await context.pause(rng, 0.01, 0.04)
    session.client.close()


async def _crowd(context: RunContext, name: str, topic: str) -> None:
    """Send requests from several connections to one node at the same moment, so that they share calls."""
    sessions = [QueueSession(*context.client(f"{name}.{number}"), topic) for number in range(CROWD)]
    rng = sessions[0].rng

    def together() -> list[QueueSession]:
        node = random_node(rng)
        for session in sessions:
            session.first_node = node
        return sessions

    def message() -> dict[str, Any]:
        if topic == KEYED and rng.random() < 0.2:
            return {"key": rng.choice(KEYS)}
        return {"priority": rng.choice((0, 5)), "delay_ms": rng.choice(DELAYS_MS)} if topic == RANKED else {}

    def leaves() -> Leaves | None:
        """A consumer that leaves hides a message for a moment. So only this topic has such consumers."""
        return partial(asyncio.sleep, rng.uniform(0, 0.0005)) if topic == KEYED and rng.random() < 0.2 else None

    while context.running:
        await asyncio.gather(*(session.publish([message()]) for session in together()))
        taken = await asyncio.gather(*(session.take(leaves=leaves()) for session in together()))
        pairs = zip(together(), taken, strict=True)
        await asyncio.gather(*(session.acknowledge(one) for session, some in pairs for one in some))
        await context.pause(rng, 0.02, 0.06)
    for session in sessions:
        session.client.close()


async def _publisher_to_all(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), FANNED)
    while context.running and context.lossless:
        rng = session.rng
        await session.publish([{"delay_ms": rng.choice(DELAYS_MS)} for _ in range(rng.choice((1, 1, 2)))])
        await context.pause(rng, 0.03, 0.08)
    session.client.close()


async def _subscriber(context: RunContext, name: str, subscription: str, wait_ms: int) -> None:
    session = QueueSession(*context.client(name), FANNED, subscription)
    while context.running and context.lossless:
        waiting: dict[str, Any] = {"wait_ms": wait_ms} if wait_ms else {}
        await session.settle_all(await session.take(max=session.rng.choice((1, 1, 3)), **waiting), **waiting)
        if not wait_ms:
            await context.pause(session.rng, 0.01, 0.04)
    session.client.close()


async def _mail(context: RunContext, name: str) -> None:
    await _subscriber(context, name, SUBSCRIPTIONS[0], wait_ms=300)


async def _audit(context: RunContext, name: str) -> None:
    await _subscriber(context, name, SUBSCRIPTIONS[1], wait_ms=0)


async def _temporary_subscriber(context: RunContext, name: str) -> None:
    """Subscribe, consume or purge, and unsubscribe, again and again. The other subscriptions must not notice.

    Nothing is recorded, because this subscription gives its messages up.
    """
    client, rng = context.client(name)

    async def ask(operation: str, **more: Any) -> Event:
        body = {"topic": FANNED, "subscription": TEMPORARY, **more}
        return await client.exchange(random_node(rng), f"/queue/{operation}", FANNED, body)

    while context.running and context.lossless:
        await ask("subscribe")
        await context.pause(rng, 0.03, 0.15)
        await (ask("consume", max=2) if rng.random() < 0.5 else ask("purge", state="ready"))
        await ask("unsubscribe", force=True)
    client.close()


async def _publisher_of_work(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), WORK)
    while context.running:
        await session.publish([{} for _ in range(session.rng.choice((1, 1, 2)))])
        await context.pause(session.rng, 0.03, 0.1)
    session.client.close()


async def _worker(context: RunContext, name: str) -> None:
    """Finish jobs with atomic groups. Sometimes finish late, and sometimes abandon the job."""
    session = QueueSession(*context.client(name), WORK)
    while context.running:
        for taken in await session.take(max=session.rng.choice((1, 2))):
            what = session.rng.random()
            if what < 0.08:
                await asyncio.sleep(1.1 * VISIBILITY_MS / 1000)
            if what > 0.06:
                await session.finish(taken)
        await context.pause(session.rng, 0.01, 0.05)
    session.client.close()


async def _slow_worker(context: RunContext, name: str) -> None:
    """Finish jobs so slowly that a job may outlast a restart of Redis."""
    session = QueueSession(*context.client(name), WORK)
    while context.running:
        for taken in await session.take(visibility_ms=LONG_WORK_MS):
            await asyncio.sleep(session.rng.uniform(0.2, 0.5) * LONG_WORK_MS / 1000)
            await session.finish(taken)
        await asyncio.sleep(session.rng.uniform(0.02, 0.1))
    session.client.close()


async def _effects_consumer(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), EFFECTS)
    while context.running:
        for taken in await session.take(max=2):
            await session.settle(taken)
        await context.pause(session.rng, 0.02, 0.06)
    session.client.close()


async def _tick_consumer(context: RunContext, name: str) -> None:
    session = QueueSession(*context.client(name), CLOCK)
    while context.running and context.lossless:
        for taken in await session.take(max=2, wait_ms=300):
            await session.settle(taken)
    session.client.close()


async def prepare(context: RunContext) -> None:
    """Create the subscriptions and schedules before the first fault and the first publish."""
    if not context.lossless:
        return
    fanned, clock = QueueSession(*context.client("prepare"), FANNED), QueueSession(*context.client("prepare"), CLOCK)
    made = [await fanned.ask("/queue/subscribe", {"subscription": name}) for name in SUBSCRIPTIONS]
    for number, name in enumerate(SCHEDULES):
        # The schedules tick in turn, a quarter of a second apart.
        times = {"every_ms": EVERY_MS, "starts_at_ms": number * EVERY_MS // len(SCHEDULES), "missed": "all"}
        body = {"name": name, "data": number, **times}
        made.append(await clock.ask("/queue/schedule", body, keep={"next_ms": "next_ms"}, name=name, every_ms=EVERY_MS))
    if any(event.outcome != "ok" for event in made):
        raise RuntimeError(f"a sound cluster did not do what was asked: {made}")
    fanned.client.close()
    clock.client.close()


PLAIN_AND_PRIORITY: tuple[QueueClient, ...] = (_plain, _plain, _ranked, _ranked)
ORDERING_KEYS: tuple[QueueClient, ...] = (_publisher_of_keys, _waiting_consumer, _waiting_consumer)
SUBSCRIPTIONS_AND_SCHEDULES: tuple[QueueClient, ...] = (
    _publisher_to_all,
    _mail,
    _audit,
    _temporary_subscriber,
    _tick_consumer,
)
ATOMIC_GROUPS: tuple[QueueClient, ...] = (_publisher_of_work, _worker, _slow_worker, _effects_consumer)
CROWDS: tuple[QueueClient, ...] = (partial(_crowd, topic=PLAIN), partial(_crowd, topic=RANKED))
CROWD_BESIDE_WAITERS: tuple[QueueClient, ...] = (*ORDERING_KEYS, partial(_crowd, topic=KEYED))
QUEUE_CLIENTS = (*PLAIN_AND_PRIORITY, *ORDERING_KEYS, *SUBSCRIPTIONS_AND_SCHEDULES, *ATOMIC_GROUPS)


async def drain(context: RunContext) -> None:
    """Consume everything that is left in the topics, including dead letters."""
    queues = [(topic, "") for topic in (*TOPICS, WORK)]
    if context.lossless:
        await _remove_schedules(QueueSession(*context.client("stop-the-clock"), CLOCK))
        if published(context, [(FANNED, SUBSCRIPTIONS[0])]):
            await _remove_subscription(_draining(context, FANNED, TEMPORARY))
        queues += [(CLOCK, ""), *((FANNED, subscription) for subscription in SUBSCRIPTIONS)]
    await drain_all(context, published(context, queues))
    await drain_all(context, published(context, [(EFFECTS, "")]))


def published(context: RunContext, queues: list[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return those of `queues` that anybody has published to. The others are empty."""
    published_to = {event.target for event in context.recorder.history if event.operation in ("publish", "schedule")}
    return [(topic, name) for topic, name in queues if (f"{topic}/{name}" if name else topic) in published_to]


async def drain_all(context: RunContext, queues: list[tuple[str, str]], name: str = "drain") -> None:
    """Drain these topics and subscriptions concurrently. Request ids are made of `name`."""
    await asyncio.gather(*(_drain(_draining(context, topic, subscription, name)) for topic, subscription in queues))


async def _remove_schedules(session: QueueSession) -> None:
    for name in SCHEDULES:
        await session.send("/queue/unschedule", {"name": name}, {})
    session.client.close()


async def _remove_subscription(session: QueueSession) -> None:
    for _ in range(RETRIES_MAX):
        event = await session.send("/queue/unsubscribe", {"force": True}, {})
        if event.outcome == "ok" or event.code == "subscription_unknown":
            break
        await asyncio.sleep(RETRY_S)
    session.client.close()


def _draining(context: RunContext, topic: str, subscription: str, name: str = "drain") -> QueueSession:
    return QueueSession(*context.client(f"{name}-{topic}-{subscription}"), topic, subscription)


async def _drain(session: QueueSession) -> None:
    """Consume until the queue is empty, or until nothing has been delivered for DRAIN_IDLE_S."""
    loop = asyncio.get_running_loop()
    ends_at = loop.time() + DRAIN_IDLE_S
    while loop.time() < ends_at:
        taken = await session.take(max=10, visibility_ms=LONG_WORK_MS)
        ends_at = loop.time() + DRAIN_IDLE_S if taken else ends_at
        for one in taken:
            if session.topic == WORK:
                await session.finish(one)
            else:
                await session.acknowledge(one)
        if taken:
            continue
        await session.ask("/queue/redrive", {"force": True}, keep={"redriven": "redriven"})
        of = f"?subscription={session.subscription}" if session.subscription else ""
        state = await session.client.look(random_node(session.rng), f"/queue/{session.topic}{of}")
        if state and not any(state[name] for name in STATES):
            break
        await asyncio.sleep(0.02)
    session.client.close()
