"""The calls of the scripts in lua/queue, and their replies."""

from collections.abc import Iterable
from typing import Any, NamedTuple

import msgspec

from simpul_server.api.names import RequestIdentity
from simpul_server.queue.notes import join_notes
from simpul_server.queue.publishing.outgoing import pack_texts
from simpul_server.queue.records import message_of
from simpul_server.queue.topics import QUEUE_KEYS
from tests.harness.in_process.script_replies import kept_commands_of
from tests.lua.runner.base import CLUSTER, SESSION, SESSION_MS, BaseRunner, Reply

CLAIM_MS = 30_000

pack = msgspec.msgpack.Encoder().encode


class Message(NamedTuple):
    id: str
    data: bytes = b"{}"
    delay_ms: int = 0
    priority: int = 0
    ttl_ms: int = 0
    key: str = ""
    headers: bytes = b""

    @property
    def option(self) -> tuple[int, int, str, str] | None:
        found = (self.priority, self.ttl_ms, self.key, self.headers.decode())
        return found if any(found) else None


def as_sent(messages: Iterable[Message | str]) -> dict[str, Any]:
    """The arguments that nodes make of messages."""
    all_of = [Message(message) if isinstance(message, str) else message for message in messages]
    options = [message.option for message in all_of]
    packed = pack(options) if any(options) else b""
    if len(all_of) == 1:
        only = all_of[0]
        return {"id": only.id, "data": only.data, "delay_ms": only.delay_ms, "options": packed}
    texts = [part for message in all_of for part in (message.id.encode(), b"%d" % message.delay_ms, message.data)]
    return {"batch": pack_texts(texts), "options": packed}


class Delivered(NamedTuple):
    id: str
    receipt: str
    attempt: int
    data: bytes


class Claim(NamedTuple):
    """The reply of queue.claim."""

    until: int
    claimed: int
    more: int
    letters: list[tuple[bytes, ...]]
    """Id, delivered, record and reason of each."""


def _payload_of(record: bytes) -> bytes:
    """The payload as scripts see it, which includes the notes."""
    message = message_of(record)
    return join_notes(message.data, message.notes)


def deliveries_of(fields: list[Any]) -> list[Delivered]:
    groups = zip(*[iter(fields)] * 4, strict=True)
    return [
        Delivered(message_id.decode(), receipt.decode(), attempt, _payload_of(record))
        for message_id, receipt, attempt, record in groups
    ]


def delivery_named(receipt: str) -> dict[str, Any]:
    """A receipt taken apart as receipt_format.py does; a bare id stands for its current delivery."""
    if "." not in receipt:
        return {"id": receipt, "delivery": "", "generation": ""}
    generation, attempt, delivered_ms, message_id = receipt.split(".", 3)
    return {"id": message_id, "delivery": f"{attempt}.{delivered_ms}", "generation": generation}


class QueueCalls(BaseRunner):
    """Calls queue scripts, by default on the topic named `topic`."""

    def publish(self, *messages: Message | str, topic: str = "topic", **args: Any) -> Reply:
        return self.call("queue.publish", topic, **as_sent(messages), **args)

    def each(
        self, what: str, items: list[dict[str, Any]], ids: str = "", *, topic: str = "topic", **args: Any
    ) -> Reply:
        """Serve several requests in one call. `ids` has the request id of each as one letter, or a space for none."""
        script, named = (
            self.scripts[f"queue.{what}_each"],
            [(at, request_id) for at, request_id in enumerate(ids, 1) if request_id != " "],
        )
        keys = [self.key("outcome", request_id) for _, request_id in named]
        values = [item[arg.name] for item in items for arg in script.args if arg.repeats]
        args["fingerprints"] = " ".join(f"{at}:of-{request_id}" for at, request_id in named)
        known = (self.partition, topic.encode(), RequestIdentity(), CLUSTER, self.fence.encode())
        reply = self._send(script, kept_commands_of(script, script).make(*known, keys, values, **args))
        return Reply(reply[0].decode(), reply[1:])

    def publish_each(self, *messages: Message | str, ids: str = "", **args: Any) -> Reply:
        return self.each("publish", [as_sent([message]) for message in messages], ids, **args)

    def consume_each(self, *consumers: str, ids: str = "", **args: Any) -> Reply:
        given = {"visibility_ms": 60_000, "overrides": 1, **args}
        return self.each("consume", [{"consumer": consumer} for consumer in consumers], ids, **given)

    def ack_each(self, *receipts: str, ids: str = "", **args: Any) -> Reply:
        return self.each("ack", [delivery_named(receipt) for receipt in receipts], ids, **args)

    def consume_raw(self, most: int = 1, visibility_ms: int = 60_000, *, topic: str = "topic", **args: Any) -> Reply:
        given = {"overrides": 1, "consumer": "c1", "consumer_id": "", "session_ms": 0, **args}
        return self.call("queue.consume", topic, max=most, visibility_ms=visibility_ms, **given)

    def park(self, number: int = 1, most: int = 1, *, session: str = SESSION, **args: Any) -> list[Delivered]:
        """Consume, or join the queue of waiting consumers."""
        given = {"consumer_id": f"{session}:{number}", "session_ms": SESSION_MS, **args}
        return self.consume(most, **given)

    def consume(self, most: int = 1, visibility_ms: int = 60_000, **args: Any) -> list[Delivered]:
        reply = self.consume_raw(most, visibility_ms, **args)
        assert reply.code == "ok", reply
        return deliveries_of(reply.fields)

    def consume_ids(self, most: int = 1, visibility_ms: int = 60_000, **args: Any) -> list[str]:
        return [delivered.id for delivered in self.consume(most, visibility_ms, **args)]

    def receipt(self, visibility_ms: int = 60_000) -> str:
        """Consume the next message and return its receipt."""
        (delivered,) = self.consume(visibility_ms=visibility_ms)
        return delivered.receipt

    def ack(self, *receipts: str, topic: str = "topic", **args: Any) -> list[str]:
        """The code of each; a receipt without dots is a bare message id."""
        reply = self.call("queue.ack", topic, items=[delivery_named(receipt) for receipt in receipts], **args)
        assert reply.code == "ok", reply
        return [code.decode() for code in reply.fields]

    def ack_consume(
        self,
        *receipts: str,
        topic: str = "topic",
        most: int = 1,
        visibility_ms: int = 60_000,
        if_acked: bool = False,
        **args: Any,
    ) -> Reply:
        given = {"overrides": 1, "consumer": "c1", "if_acked": 1 if if_acked else "", **args}
        items = [delivery_named(receipt) for receipt in receipts]
        return self.call("queue.ack_consume", topic, items=items, max=most, visibility_ms=visibility_ms, **given)

    def nack(self, receipt: str, delay_ms: int = 0, *, topic: str = "topic", **args: Any) -> str:
        return self.hand_back(receipt, delay_ms, topic=topic, **args).code

    def hand_back(self, receipt: str, delay_ms: int | str = 0, *, topic: str = "topic", **args: Any) -> Reply:
        given = {"backs_off": "", "reason": "", "uncounted": "", "error": "", **delivery_named(receipt), **args}
        return self.call("queue.nack", topic, delay_ms=delay_ms, **given)

    def undeliver(self, *receipts: str, topic: str = "topic", **args: Any) -> int:
        """Requeue deliveries, and return how many were requeued."""
        reply = self.call("queue.undeliver", topic, items=[delivery_named(receipt) for receipt in receipts], **args)
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    def extend(self, receipt: str, visibility_ms: int, *, topic: str = "topic", **args: Any) -> str:
        return self.call("queue.extend", topic, visibility_ms=visibility_ms, **delivery_named(receipt), **args).code

    def counts(self, topic: str = "topic") -> tuple[int, int, int]:
        """Ready, delayed, in flight."""
        ready, delayed, inflight, *_ = self.call("queue.inspect", topic).fields
        return ready, delayed, inflight

    def counted(self, topic: str = "topic") -> dict[str, int]:
        names = ("ready", "delayed", "inflight", "age", "dead", "waiting", "waiting_consumers", "expired", "dropped")
        return dict(zip(names, self.call("queue.inspect", topic).fields, strict=False))

    def configure(self, *, topic: str = "topic", request_id: str = "", **changes: Any) -> Reply:
        return self.call("queue.configure", topic, changes=pack(changes), request_id=request_id)

    def configure_keys(self, *changes: dict[str, Any], topic: str = "topic", request_id: str = "") -> Reply:
        return self.call("queue.configure_keys", topic, changes=pack(changes), request_id=request_id)

    def peek(self, state: str, *, topic: str = "topic", offset: int = 0, limit: int = 100) -> list[tuple[bytes, ...]]:
        """Groups of id, time, delivered, record and reason."""
        fields = self.call("queue.peek", topic, state=state, offset=offset, limit=limit).fields
        return [row[:5] for row in zip(*[iter(fields[1])] * 7, strict=True)]

    def peek_ids(self, state: str, **args: Any) -> list[str]:
        return [row[0].decode() for row in self.peek(state, **args)]

    def kick(self, state: str, *ids: str, most: int = 1_000, topic: str = "topic", **args: Any) -> Reply:
        given = {"leaves_sent": "", **args}
        return self.call(
            "queue.kick", topic, state=state, max=most, items=[{"id": message_id} for message_id in ids], **given
        )

    def claim(self, which: str, *ids: str, most: int = 100, topic: str = "topic", **args: Any) -> Claim:
        given = {"claim_ms": CLAIM_MS, "which": which, "max": most, **args}
        reply = self.call("queue.claim", topic, items=[{"id": message_id} for message_id in ids], **given)
        assert reply.code == "ok", reply
        until, claimed, more, *_ = reply.fields
        letters = reply.fields[4:]
        return Claim(int(until), claimed, more, [row[:4] for row in zip(*[iter(letters)] * 7, strict=True)])

    def end_claim(self, claim: Claim, *, has_moved: bool, topic: str = "topic", **args: Any) -> int:
        """How many claims ended."""
        given = {"claimed_until": claim.until, "has_moved": 1 if has_moved else "", **args}
        reply = self.call("queue.end_claim", topic, items=[{"id": letter[0]} for letter in claim.letters], **given)
        assert reply.code == "ok", reply
        return int(reply.fields[0])

    def move_in(
        self,
        *messages: tuple[str, Message],
        to: Iterable[str] = (),
        subscription: str = "",
        claimed_until: int | str = "",
        topic: str = "topic",
    ) -> Reply:
        """Messages by the ids of their moves: to the subscriptions `to`, or to the topic itself. Each asks for its own
        id as its name."""
        known = self.keys_of(topic, "")
        keys = [known[kind] for kind in ("fence", "topic_settings", "shared", "due", "sessions")]
        queues = [f"{topic}\1{name}" for name in to] or [topic]
        keys += [self.keys_of(queue, "")[kind] for queue in queues for kind in QUEUE_KEYS]
        options = pack([(message.priority, 0, message.key, message.headers.decode()) for _, message in messages])
        argv: list[Any] = [self.fence, subscription, claimed_until, options, "", ""]
        for id_of_move, message in messages:
            argv += (id_of_move, message.id, message.data)
        code, *fields = self.evalsha(self.scripts["queue.move_in"], keys, argv)
        return Reply(code.decode(), fields)

    def purge(self, state: str, *ids: str, is_forced: str = "", topic: str = "topic", **args: Any) -> Reply:
        return self.call("queue.purge", topic, state=state, is_forced=is_forced, items=[{"id": i} for i in ids], **args)

    def due_topics(self, assignment: int = 1, node: str = "n1") -> Reply:
        return self.call("queue.due_topics", "", assignment=assignment, node=node)

    def process_due(self, topic: str = "topic", assignment: int = 1, node: str = "n1") -> Reply:
        return self.call("queue.process_due", topic, assignment=assignment, node=node)

    def topics(self) -> set[str]:
        """The names of all listed topics."""
        _, *keys = self.call("queue.topics", "", cursor=0).fields
        return {key.removeprefix(self.partition.ready).decode() for key in keys}

    def count(self, *topics: str) -> Reply:
        kinds = (
            "messages",
            "ready",
            "delayed",
            "inflight",
            "urgent",
            "ordering_queue",
            "removed",
            "waiting_consumers",
            "dead",
            "settings",
            "expiring",
            "flow",
        )
        keys = [self.keys_of(topic, "")[kind] for topic in topics for kind in kinds]
        reply = self.evalsha(self.scripts["queue.count"], [self.partition.fence, *keys], [self.fence, 1, 1])
        return Reply(reply[0].decode(), reply[1:])

    def schedule(
        self,
        next_at: int | str,
        name: str = "s",
        *,
        topic: str = "topic",
        times: str = "T",
        spec: str = "S",
        **args: Any,
    ) -> Reply:
        given = {"limit": 100, **args}
        member = f"{topic}\0{name}"
        return self.call("queue.schedule", "", member=member, times=times, spec=spec, next_at=next_at, **given)

    def unschedule(self, name: str = "s", *, topic: str = "topic", **args: Any) -> Reply:
        return self.call("queue.unschedule", "", member=f"{topic}\0{name}", **args)

    def schedules(self, after: str = "", limit: int = 100, *, topic: str = "topic") -> list[tuple[bytes, ...]]:
        """Groups of name, next_at and what it is."""
        fields = self.call("queue.schedules", topic, topic=topic, after=after, limit=limit).fields
        return list(zip(*[iter(fields[1:])] * 3, strict=True))

    def due_schedules(self, assignment: int = 1, node: str = "n1", passed_over: int = 0) -> Reply:
        return self.call("queue.due_schedules", "", assignment=assignment, node=node, passed_over=passed_over)

    def publish_scheduled(
        self,
        tick: int,
        next_at: int | str,
        *ids: str,
        name: str = "s",
        kept: str = "T\nS",
        to: Iterable[str] = (),
        assignment: int = 1,
        node: str = "n1",
    ) -> Reply:
        """Publish a message of each id for a tick: to the subscriptions `to`, or to the topic itself."""
        plan = (f"topic\0{name}", kept, str(tick), str(next_at), [(0, 0, "", "")] * len(ids))
        known = self.keys_of("topic", "")
        once = "fence duty settings shared due sessions timetable schedules schedule_names"
        keys = [known[kind] for kind in once.split()]
        queues = [f"topic\1{subscription}" for subscription in to] or ["topic"]
        keys += [self.keys_of(queue, "")[kind] for queue in queues for kind in QUEUE_KEYS]
        argv: list[Any] = [self.fence, assignment, node, pack(plan)]
        for message_id in ids:
            argv += (message_id, Message(message_id).data)
        code, *fields = self.evalsha(self.scripts["queue.publish_scheduled"], keys, argv)
        return Reply(code.decode(), fields)

    def withdraw_taker(self, number: int = 1, *, topic: str = "topic", **args: Any) -> int:
        return int(self.call("queue.withdraw", topic, consumer_id=f"{SESSION}:{number}", **args).fields[0])
