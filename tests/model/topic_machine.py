"""Random operations on a topic that uses everything: priorities, ordering keys, TTLs, dead letters, limits."""

import math
from typing import Any, NamedTuple

from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, rule

from tests.lua.runner import Delivered, Message, Reply, deliveries_of, now_ms
from tests.model.topic_oracle import FOREVER, Settings, StoredMessage, Topic
from tests.model.world import MOMENT_MS, World

MOMENTS = st.integers(1, 3)
IDS = st.sampled_from([f"m-{number}" for number in range(1, 7)])
PICKS = st.integers(0, 1_000)
BATCHES = st.lists(
    st.tuples(
        IDS,
        st.sampled_from([0, 0, 0, 1, 2]),  # delay
        st.sampled_from([0, 0, 1, 9]),  # priority
        st.sampled_from([0, 0, 0, 2, 4]),  # TTL
        st.sampled_from(["", "", "k", "k 2"]),
    ),
    min_size=1,
    max_size=5,
)
TOTAL_MOST = 12 * 60 * 60 * 1000 // MOMENT_MS
"""How long a delivery may be extended; the time of a delivery does not travel, as it is part of its receipt."""
OTHER = "other"
SENT = b'{"dead-reason":"bad"}'
REMEMBERED = 60 * 60 * 1000 // MOMENT_MS
"""How long a move is recognised."""
NOTHING_SET: dict[str, Any] = dict.fromkeys(
    (
        "max_deliveries",
        "concurrency",
        "max_length",
        "overflow",
        "backoff_ms",
        "retention_ms",
        "dead_retention_ms",
        "dedup_ms",
        "rate_per_s",
        "dead_letter_topic",
        "paused_in",
        "paused_out",
    ),
    "",
)
VALUES: dict[str, list[Any]] = {
    "max_deliveries": [1, 2, 5],
    "concurrency": [None, 1, 3],
    "max_length": [None, None, 3, 5],
    "overflow": [None, "drop_oldest"],
    "backoff": [None, 1, 3],
    "retention": [None, None, 3],
    "dead_retention": [None, None, 2],
    "dedup": [None, None, 2],
    "key_concurrency": [None, 2, 3],
    "key_hold": [None, "until_end", "while_running"],
    "is_rated": [False, False, True],
    "sends_dead_to": [None, None, OTHER],
    "paused_in": [False, False, True],
    "paused_out": [False, True],
}
PROFILES: list[dict[str, Any]] = [
    {},
    {"max_length": 4},
    {"max_length": 3, "overflow": "drop_oldest"},
    {"dedup": 2},
    {"backoff": 1},
    {"retention": 2},
    {"dead_retention": 2, "max_deliveries": 1},
    {"sends_dead_to": OTHER, "max_deliveries": 1},
    {"key_concurrency": 2},
    {"key_hold": "while_running"},
    {"key_hold": "while_running", "key_concurrency": 2, "backoff": 1},
    {"is_rated": True},
    {"concurrency": 2},
]
"""The initial settings of a run. Each profile exercises one feature."""
CHANGES = st.sampled_from([(name, value) for name, values in VALUES.items() for value in values])
SENT_AS = {name: f"{name}_ms" for name in ("backoff", "retention", "dead_retention", "dedup")} | {
    "is_rated": "rate_per_s",
    "sends_dead_to": "dead_letter_topic",
}


def as_sent(name: str, value: Any) -> dict[str, Any]:
    if name == "is_rated":
        # Slower than the API allows, so that the real time of a run adds nothing.
        return {"rate_per_s": 1000 / MOMENT_MS if value else ""}
    if value is None or value is False:
        return {SENT_AS.get(name, name): ""}
    return {SENT_AS.get(name, name): value * MOMENT_MS if SENT_AS.get(name, "").endswith("_ms") else value}


class Letter(NamedTuple):
    """A dead letter in the topic where those of all sources meet."""

    name: str
    id: str
    """Where it died."""
    data: bytes
    source: str


class TopicMachine(World):
    @initialize(batch=BATCHES, profile=st.sampled_from(PROFILES))
    def begin(self, batch: list[tuple[str, int, int, int, str]], profile: dict[str, Any]) -> None:
        self.open()
        self.receipts: list[str] = []
        self.batches: list[list[str]] = []
        self.letters: list[Letter] = []
        self.elsewhere: dict[str, bytes] = {}
        self.moved: dict[str, int] = {}
        self.number = 0
        self.ticks = 0
        self.profile = {"max_deliveries": 5, **profile}
        self.found()
        self.publish(batch)

    def found(self) -> None:
        self.topic = Topic()
        self.mark()

    def topics_there(self) -> list[Topic]:
        return [self.topic]

    def mark(self) -> None:
        """So that the topic is more than a list from the first call on."""
        for name, value in self.profile.items():
            assert self.run.configure(**as_sent(name, value)).code == "ok"
            setattr(self.topic.settings, name, value)

    def tick(self) -> int:
        """No two calls in one millisecond: between calls, not within them, the order is that of the clock."""
        self.run.pass_time(1)
        self.ticks += 1_000
        return self.ticks

    # -- messages

    @rule(batch=BATCHES)
    def publish(self, batch: list[tuple[str, int, int, int, str]]) -> None:
        self.number += 1
        topic, tick, data = self.topic, self.tick(), b"%d" % self.number
        reply = self.run.publish(
            *(
                Message(name, data, delay * MOMENT_MS, priority, life * MOMENT_MS, key)
                for name, delay, priority, life, key in batch
            )
        )
        if any(topic.expires_before_due(delay, life) for _, delay, _, life, _ in batch):
            assert reply.code == "expires_before_due"
            return
        ids = [name for name, *_ in batch]
        if refusal := topic.refusal(ids):
            assert [reply.code, *reply.fields] == refusal
            return
        present = set(topic.messages)  # also those that are dropped for the others
        topic.drop(topic.excess(ids))
        stored = []
        for place, (name, delay, priority, life, key) in enumerate(batch):
            one = StoredMessage(name, data, priority, key, topic.now + life if life else None)
            is_stored = name not in present and topic.store(one, delay, tick + place)
            stored.append(1 if is_stored else -topic.has_died(name))
        assert reply == ("ok", stored)

    @rule(name=IDS, key=st.sampled_from(["", "k"]))
    def publish_one(self, name: str, key: str) -> None:
        """A second publish rule, so that publishes are frequent enough in every run."""
        self.publish([(name, 0, 0, 0, key)])

    @rule(most=st.integers(1, 3))
    def work(self, most: int) -> None:
        """As most consumers do."""
        for one in self.deliver(most, 1):
            assert self.run.ack(one.receipt) == ["ok"]
            self.topic.finish(one)

    @rule(most=st.integers(1, 6), visibility=MOMENTS)
    def consume(self, most: int, visibility: int) -> None:
        self.deliver(most, visibility)

    @rule(count=st.integers(2, 4), visibility=MOMENTS)
    def consume_concurrently(self, count: int, visibility: int) -> None:
        """A node serves the requests of several consumers in one call."""
        tick = self.tick()
        consumers = [f"c{number}" for number in range(count)]
        reply = self.run.consume_each(*consumers, visibility_ms=visibility * MOMENT_MS)
        self.expect_deliveries(deliveries_of(reply.fields), count, visibility, tick)

    def deliver(self, most: int, visibility: int) -> list[StoredMessage]:
        tick = self.tick()
        return self.expect_deliveries(self.run.consume(most, visibility * MOMENT_MS), most, visibility, tick)

    def expect_deliveries(
        self, delivered: list[Delivered], most: int, visibility: int, tick: int
    ) -> list[StoredMessage]:
        self.topic.tend(tick)
        expected = self.topic.take(most)
        assert [one.id for one in delivered] == [one.id for one in expected]
        for place, (got, one) in enumerate(zip(delivered, expected, strict=True)):
            self.note(got, one)
            one.ends, one.since = self.topic.now + visibility, tick + place
            one.place = tick + place if one.place is None else one.place
        self.batches.append([one.receipt for one in expected])
        return expected

    def note(self, got: Delivered, one: StoredMessage) -> None:
        one.attempt += 1
        one.receipt = got.receipt
        assert (got.attempt, got.data) == (-one.attempt if one.comes_alone else one.attempt, one.data)
        assert got.receipt not in self.receipts
        self.receipts.append(got.receipt)

    def verdict(self, receipt: str) -> tuple[str, StoredMessage | None]:
        one = self.topic.messages.get(receipt.split(".", 3)[3])
        if one is None:
            return "already_acked", None
        if one.receipt == f"undelivered {receipt}":
            return "receipt_expired", one
        if one.receipt and one.receipt != receipt:
            return "receipt_superseded", one
        return ("ok" if one.receipt == receipt and self.topic.is_flying(one) else "receipt_expired"), one

    def some_receipt(self, pick: int) -> str | None:
        """A valid receipt half of the time, else any that was ever issued, preferring recent ones."""
        if pick % 2:
            current = self.topic.of("inflight") or self.deliver(2, 2)
            if current:
                return current[pick // 2 % len(current)].receipt
        if not self.receipts:
            return None
        return self.receipts[-1 - pick % min(len(self.receipts), 6 if pick % 3 else 1_000)]

    @rule(pick=PICKS)
    def ack(self, pick: int) -> None:
        receipt = self.some_receipt(pick)
        if receipt is None:
            return
        expected, one = self.verdict(receipt)
        assert self.run.ack(receipt) == [expected]
        if expected == "ok" and one is not None:
            self.topic.finish(one)

    def some_receipts(self, picks: list[int]) -> list[str]:
        return [receipt for pick in picks if (receipt := self.some_receipt(pick))]

    def expect_acks(self, receipts: list[str]) -> list[str]:
        codes = []
        for receipt in receipts:
            code, one = self.verdict(receipt)
            codes.append(code)
            if code == "ok" and one:
                self.topic.finish(one)
        return codes

    @rule(picks=st.lists(PICKS, min_size=1, max_size=4))
    def ack_several(self, picks: list[int]) -> None:
        if receipts := self.some_receipts(picks):
            expected = self.expect_acks(receipts)
            assert self.run.ack(*receipts) == expected

    @rule(picks=st.lists(PICKS, min_size=1, max_size=4), most=st.integers(1, 6), visibility=MOMENTS)
    def ack_and_consume(self, picks: list[int], most: int, visibility: int) -> None:
        if receipts := self.some_receipts(picks):
            tick, expected = self.tick(), self.expect_acks(receipts)
            codes, *found = self.run.ack_consume(*receipts, most=most, visibility_ms=visibility * MOMENT_MS).fields
            assert [code.decode() for code in codes] == expected
            self.expect_deliveries(deliveries_of(found), most, visibility, tick)

    @rule(name=IDS)
    def ack_by_id(self, name: str) -> None:
        one = self.topic.messages.get(name)
        is_flying = one is not None and self.topic.is_flying(one)
        assert self.run.ack(name) == ["already_acked" if one is None else "ok" if is_flying else "receipt_expired"]
        if one and is_flying:
            self.topic.finish(one)

    @rule(
        pick=PICKS,
        delay=st.sampled_from([0, 0, 1, 2, None]),
        reason=st.sampled_from(["", "", "bad"]),
        counts=st.booleans(),
    )
    def nack(self, pick: int, delay: int | None, reason: str, counts: bool) -> None:
        """None leaves the delay to the back-off of the topic."""
        receipt = self.some_receipt(pick)
        if receipt is None:
            return
        tick = self.tick()
        expected, one = self.verdict(receipt)
        backs_off = "1" if delay is None else ""
        if not counts:
            delay, reason, backs_off = delay or 0, "", ""
        options = {"uncounted": "" if counts else "1", "error": "" if counts else "boom"}
        reply = self.run.hand_back(receipt, (delay or 0) * MOMENT_MS, reason=reason, backs_off=backs_off, **options)
        assert reply.code == expected
        if expected != "ok" or one is None:
            return
        one.comes_alone = False
        if not counts:
            one.attempt, one.receipt = one.attempt - 1, f"undelivered {one.receipt}"
        delay = self.topic.back_off(one) if delay is None else delay
        if reason:
            self.topic.bury(one, tick, reason)
        else:
            self.topic.requeue(one, delay, tick)
        state = one.state if one.id in self.topic.messages else "expired"
        assert reply.fields == [state.encode(), delay * MOMENT_MS if state == "delayed" else 0]

    @rule(pick=PICKS)
    def lose_response(self, pick: int) -> None:
        """The client of a recent delivery disconnected before the response."""
        if len(self.batches) > pick % 3 and (receipts := self.batches[-1 - pick % 3]):
            self.expect_undeliver(receipts)

    @rule(picks=st.lists(PICKS, min_size=1, max_size=4))
    def undeliver(self, picks: list[int]) -> None:
        """A worker returns any of its messages, of any consumes and in any order."""
        if receipts := list(dict.fromkeys(self.some_receipts(picks))):
            self.expect_undeliver(receipts)

    def expect_undeliver(self, receipts: list[str]) -> None:
        tick = self.tick()
        requeued = [message for code, message in map(self.verdict, receipts) if code == "ok" and message]
        assert self.run.undeliver(*receipts) == len(requeued)
        self.topic.undeliver(requeued, tick)

    @rule(pick=PICKS, visibility=st.sampled_from([1, 2, 3, TOTAL_MOST - 1, TOTAL_MOST]))
    def extend(self, pick: int, visibility: int) -> None:
        receipt = self.some_receipt(pick)
        if receipt is None:
            return
        tick = self.tick()
        expected, one = self.verdict(receipt)
        if expected == "ok" and visibility == TOTAL_MOST:
            expected = "extension_too_long"
        # The millisecond is one that a delivery of just now has not had yet.
        assert self.run.extend(receipt, visibility * MOMENT_MS + visibility // TOTAL_MOST) == expected
        if expected == "ok" and one is not None and one.ends <= self.topic.now + visibility:
            one.ends, one.since = self.topic.now + visibility, tick

    # -- the topic as a whole

    @rule(
        what=st.sampled_from(["redrive", "send", "send and die", "send home", "send home late", "kick"]),
        most=st.integers(1, 3),
    )
    def move(self, what: str, most: int) -> None:
        tick = self.tick()
        if what.startswith("send home"):
            self.send_home(most, tick, dies=what == "send home late")
        elif what.startswith("send"):
            self.send_dead(most, dies=what == "send and die")
        else:
            {"redrive": self.redrive, "kick": self.kick}[what](most)

    @rule(most=st.integers(1, 2), dies=st.booleans(), comes_back=st.booleans())
    def fail(self, most: int, dies: bool, comes_back: bool) -> None:
        """A second rule for moving dead letters, which would otherwise be rare."""
        for one in self.deliver(most, 1):
            tick = self.tick()  # a lapsed delivery may have become a dead letter in the call before
            assert self.run.nack(one.receipt, reason="bad") == "ok"
            self.topic.bury(one, tick, "bad")
        self.send_dead(2, dies=dies)
        if comes_back:
            self.send_home(2, self.tick())

    def redrive(self, most: int) -> None:
        """Dead letters that are claimed for a move stay."""
        self.expect_redrive(self.run.kick("dead", most=most), self.topic.dead(), most)

    def expect_redrive(self, reply: Reply, letters: list[StoredMessage], most: int) -> None:
        """Letters that are skipped for their order do not count towards `most`."""
        listed = reply.fields[4] if len(reply.fields) > 4 else []
        reasons = dict(zip(map(bytes.decode, listed[::2]), map(bytes.decode, listed[1::2]), strict=True))
        chosen = []
        for letter in letters:
            if not most:
                break
            reason = reasons.pop(letter.id, None)
            most -= reason is None
            if letter.claimed != self.topic.now:
                assert reason in self.topic.skip_reasons(letter)
                chosen += [] if reason else [letter]
        self.topic.redrive(chosen)
        assert (reply.fields[:2], reasons) == ([len(chosen), len(self.topic.dead())], {})

    def send_dead(self, most: int, *, dies: bool) -> None:
        """Move dead letters to the shared dead-letter topic, each under its own name. The mover may crash before they
        are removed here."""
        chosen = [one for one in self.topic.dead() if one.claimed != self.topic.now][:most]
        claim = self.run.claim("dead", most=most)
        assert [one[0].decode() for one in claim.letters] == [one.id for one in chosen]
        if not chosen:
            return
        # One that was redriven and died again makes another move.
        moves = {f"{one.id}~{self.source()}{one.data.decode()}-{one.since}": one for one in chosen}
        new = [name for name in moves if self.moved.get(name, -1) <= self.topic.now]
        sent = [(name, Message("", one.data, headers=SENT)) for name, one in moves.items()]
        assert self.run.move_in(*sent, topic=OTHER) == ("ok", [len(new)])
        self.moved |= dict.fromkeys(new, self.topic.now + REMEMBERED)
        self.letters += [Letter(name, moves[name].id, moves[name].data, self.source()) for name in new]
        for one in chosen:
            one.claimed = self.topic.now
        if not dies:
            assert self.run.end_claim(claim, has_moved=True) == len(chosen)
            self.topic.remove_all(chosen)

    def send_home(self, most: int, tick: int, *, dies: bool = False) -> None:
        """Move dead letters back to their source, under their old ids if those are free. Refused ones keep their
        positions, even if an earlier mover crashed."""
        for _ in range(2):
            claim = self.run.claim("sent", most=most, topic=OTHER)
            chosen = self.letters[:most]
            assert [one[0].decode() for one in claim.letters] == [one.name for one in chosen]
            if not dies:
                break
            self.move_on(1)
            self.run.process_due(topic=OTHER)
            tick, dies = self.tick(), False
        left = []
        for place, letter in enumerate(chosen):
            refusal = self.return_letter(letter, tick + place)
            left += [letter] if refusal else []
            one = claim._replace(letters=[claim.letters[place]])
            assert self.run.end_claim(one, has_moved=not refusal, topic=OTHER) == 1
        self.letters = left + self.letters[most:]

    def return_letter(self, letter: Letter, tick: int) -> list[object]:
        """Move one letter back to its source. Returns the refusal, if any."""
        topic, own = self.topic, f"{letter.name}~back"
        reply = self.move_home(own, Message(letter.id, letter.data))
        refusal = topic.refusal([own])
        if not refusal and topic.excess([own]):
            refusal = ["topic_full", topic.length()]
        if refusal:
            assert [reply.code, *reply.fields] == refusal
            return refusal
        assert reply == ("ok", [1])
        name = letter.id if self.is_free(letter.id) else own
        topic.seen.pop(name, None)
        assert topic.store(StoredMessage(name, letter.data, 0, "", None), 0, tick)
        if own in topic.seen:
            topic.seen[own] = topic.now + REMEMBERED  # the record of the move replaces that for deduplication
        return []

    def source(self) -> str:
        """What distinguishes the messages of this source in the shared dead-letter topic."""
        return ""

    def is_free(self, name: str) -> bool:
        return name not in self.topic.messages

    def move_home(self, own: str, message: Message) -> Reply:
        return self.run.move_in((own, message))

    @rule(name=IDS)
    def publish_elsewhere(self, name: str) -> None:
        """Where dead letters of the same names are."""
        is_new = name not in self.elsewhere
        self.number += 1
        assert self.run.publish(Message(name, b"%d" % self.number), topic=OTHER) == ("ok", [int(is_new)])
        self.elsewhere.setdefault(name, b"%d" % self.number)

    @rule(names=st.lists(IDS, min_size=1, max_size=4, unique=True), state=st.sampled_from(["delayed", "dead"]))
    def kick_by_id(self, names: list[str], state: str) -> None:
        topic = self.topic
        self.tick()
        found = [topic.messages[name] for name in names if name in topic.messages]
        chosen = [message for message in found if message.state == state and message.claimed != topic.now]
        reply = self.run.kick(state, *names)
        if state == "dead":
            self.expect_redrive(reply, chosen, len(chosen))
            return
        by_due_time = [message for message in topic.of("delayed") if message in chosen]
        for message in chosen:
            first_of_key = next(due for due in by_due_time if due.key == message.key) if message.key else message
            by_due_time.remove(first_of_key)
            topic.end_delay(first_of_key)
        assert reply == ("ok", [len(chosen), len(topic.of(state))])

    def kick(self, most: int) -> None:
        chosen = self.topic.of("delayed")[:most]
        reply = self.run.kick("delayed", most=most)
        for one in chosen:
            self.topic.end_delay(one)
        assert reply == ("ok", [len(chosen), len(self.topic.of("delayed"))])

    @rule(
        names=st.lists(IDS, min_size=1, max_size=4, unique=True),
        what=st.sampled_from(["ids", "ids", "ready", "delayed", "waiting", "dead", "topic", "topic, forced"]),
    )
    def purge(self, names: list[str], what: str) -> None:
        if what == "ids":
            found = [self.topic.messages[name] for name in names if name in self.topic.messages]
            removed = [one for one in found if one.state != "inflight"]
            running = [one.id.encode() for one in found if one.state == "inflight"]
            assert self.run.purge("", *names).fields == [len(removed), 0, *([running] if running else [])]
            self.topic.remove_all(removed)
        elif what.startswith("topic"):
            self.delete(is_forced=what != "topic")
        else:
            self.purge_a_state(what)

    def purge_a_state(self, state: str) -> None:
        topic = self.topic
        reply = self.run.purge(state)
        if state == "ready":
            assert reply == ("ok", [topic.purge_ready(), int(bool(topic.line()))])
        else:
            chosen = topic.in_line() if state == "waiting" else topic.of(state)
            assert reply == ("ok", [topic.remove_all(chosen), 0])

    def delete(self, *, is_forced: bool) -> None:
        topic = self.topic
        if not topic.flying():
            self.deliver(1, 2)
        reply = self.run.purge("topic", is_forced="1" if is_forced else "")
        if topic.flying() and not is_forced:
            assert reply == ("topic_in_use", [b"inflight"])
            return
        assert reply == ("ok", [len(topic.messages), 0])
        self.topic = Topic(now=topic.now)
        assert self.run.redis.keys("*:topic") == []
        self.mark()

    @rule(
        state=st.sampled_from(["ready", "ready", "delayed", "inflight", "waiting", "dead"]),
        offset=st.sampled_from([0, 0, 1, 3]),
        limit=st.sampled_from([100, 100, 1, 2]),
    )
    def peek(self, state: str, offset: int, limit: int) -> None:
        topic = self.topic
        lists = {"ready": topic.line, "waiting": topic.in_line, "dead": topic.dead}
        expected = (lists[state]() if state in lists else topic.of(state))[offset : offset + limit]
        page = self.run.peek(state, offset=offset, limit=limit)
        assert [one[0].decode() for one in page] == [one.id for one in expected]
        assert [one[4].decode() for one in page] == [one.reason for one in expected]

    @rule(change=CHANGES)
    def configure(self, change: tuple[str, Any]) -> None:
        topic, (name, value) = self.topic, change
        reply = self.run.configure(**as_sent(name, value))
        ends_order = name == "key_concurrency" and (value or 1) > 1 and (topic.settings.key_concurrency or 1) == 1
        if name == "key_hold" and value != "while_running" and topic.frees_slots() and topic.has_keyed_messages():
            assert reply == ("topic_in_use", [b"key_hold"])
        elif ends_order and topic.key_slots_used and not topic.frees_slots():
            assert reply == ("topic_in_use", [b"key_concurrency"])
        elif name == "max_length" and value and value < min(topic.length(), topic.settings.max_length or math.inf):
            assert reply == ("topic_in_use", [b"max_length"])
        else:
            assert reply.code == "ok"
            setattr(topic.settings, name, value)

    @rule(delay=MOMENTS, sets_key_hold=st.booleans(), limit=st.sampled_from(VALUES["key_concurrency"]))
    def back_off_in_a_busy_key(self, delay: int, sets_key_hold: bool, limit: int | None) -> None:
        """A rule for changes to the slots of a key with a backlog, which would otherwise be rare."""
        self.publish([(f"m-{number}", 0, 0, 0, "k") for number in range(3, 7)])
        self.nack(pick=1, delay=delay, reason="", counts=False)
        if sets_key_hold:
            self.configure(("key_hold", "while_running"))
        self.configure(("key_concurrency", limit))

    @rule()
    def tend(self) -> None:
        tick = self.tick()
        reply = self.run.process_due()
        self.topic.tend(tick)
        forward = self.topic.settings.sends_dead_to if self.topic.dead() else None
        assert (reply.code, reply.fields[2].decode()) == ("ok", forward or "")

    @rule(moments=MOMENTS)
    def pass_time(self, moments: int) -> None:
        self.move_on(moments)

    def move_on(self, moments: int) -> None:
        self.pass_moments(moments, linger=False)
        for topic in self.topics_there():
            topic.now += moments

    # -- what holds at any time

    @invariant()
    def every_message_is_counted_in_its_state(self) -> None:
        topic, counted = self.topic, self.run.counted()
        states = [one.state for one in topic.messages.values()]
        flying = topic.flying()
        delayed = sum(one.ends > topic.now for one in topic.of("delayed"))
        lapsed, due = states.count("inflight") - flying, states.count("delayed") - delayed
        assert counted["ready"] == states.count("ready") + lapsed + due
        assert (counted["delayed"], counted["inflight"]) == (delayed, flying)
        assert (counted["dead"], counted["waiting"]) == (states.count("dead"), states.count("waiting"))
        assert (counted["expired"], counted["dropped"]) == (topic.expired, topic.dropped)

    @invariant()
    def all_due_work_is_scheduled(self) -> None:
        due_at = self.topic.next_due()
        if due_at is None:
            return
        scheduled_at = self.run.redis.zscore(self.run.key("due"), self.run.key("ready", "topic"))
        assert scheduled_at is not None, "the topic is not scheduled as due"
        left_ms = (due_at - self.topic.now) * MOMENT_MS
        assert scheduled_at - now_ms(self.run) <= max(left_ms, 0) + MOMENT_MS / 10

    def teardown(self) -> None:
        """Whatever happened: what is left comes, each once, those of one key in order, and then nothing is left."""
        if hasattr(self, "topic"):
            self.empty()
            rest = self.run.consume(200, topic=OTHER)
            assert {one.id: one.data for one in rest} == self.elsewhere | {one.name: one.data for one in self.letters}
            self.run.ack(*(one.receipt for one in rest), topic=OTHER) if rest else None
            self.move_on(FOREVER)  # the positions of moved letters last as long as dead letters
            self.end()
            self.run.process_due(topic=OTHER)
            assert self.run.kinds() <= {"outcome"}
        super().teardown()

    def empty(self) -> None:
        self.come_to_rest()
        while self.take_the_rest(self.topic.now):
            pass
        assert self.topic.messages == {}

    def end(self) -> None:
        assert self.run.configure(key_concurrency="", key_hold="").code == "ok", "no key has a pending message"
        self.run.process_due()

    def come_to_rest(self) -> None:
        """Remove all limits, and let all deliveries and delays end."""
        self.run.configure(**NOTHING_SET)
        self.topic.settings = Settings(
            key_concurrency=self.topic.settings.key_concurrency, key_hold=self.topic.settings.key_hold
        )
        self.move_on(TOTAL_MOST)
        self.topic.tend(self.tick())
        self.run.process_due()
        self.run.call("queue.force_redrive", "topic", max=1_000, items=[])
        self.topic.redrive(self.topic.dead())

    def take_the_rest(self, tick: int) -> bool:
        batch = self.run.consume(50)
        self.topic.tend(tick)
        expected = self.topic.take(50)
        assert [(one.id, one.data) for one in batch] == [(one.id, one.data) for one in expected]
        if batch:
            assert self.run.ack(*(one.receipt for one in batch)) == ["ok"] * len(batch)
        self.topic.remove_all(expected)
        return bool(batch)
