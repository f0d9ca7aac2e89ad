"""Tracks which writes of each partition this node has been notified of, and until when it may therefore serve its
copies.

Every write in a partition takes the next version from one counter and publishes it. Versions are therefore a sequence
without gaps. A lost message shows in the next message, or in the counter itself, which is part of every reply from
Redis.

    seen up to 7  ── message 8 ──> seen up to 8           copies of the key written are dropped
                  ── message 10 ─> 9 was lost             the copies are suspect: compared before one is served again
                  ── reply, counter 7 ──> all were seen   copies may be served for `bound_s` from the request
                  ── reply, counter 9 ──> 8, 9 expected   if they do not come in time, they were lost
                  ── message 7 ─> a duplicate             the copies are compared

For every copy that is not suspect, no write of its key has a version above the copy's and up to `seen`. So a reply
with a counter up to `seen` proves that no copy was overwritten before the request for that reply. Copies are served
for `bound_s` from that moment and no longer, whatever is lost, delayed or duplicated. The whole argument is in
docs/internals.md#the-near-cache.
"""

from enum import Enum

import msgspec

from simpul_server.keys import PARTITIONS

GRACE = 0.25
"""Part of the bound within which messages must arrive after a reply has shown that they exist."""
RENEW = 0.6
"""A partition in use is renewed when less than this part of the bound is left."""


class RequestStamp(msgspec.Struct, frozen=True):
    """A request to Redis, recorded before it is sent."""

    at: float
    seen: int


class Verdict(Enum):
    """What to do with the values in a reply from Redis."""

    KEEP = "the values in the reply may be cached"
    DISCARD = "the values are returned to the reader, but not cached"
    EMPTY = "the counter has gone back: all copies of the partition must be dropped"


class Freshness:
    """Freshness of all partitions. Times are seconds of one steady clock, given by the caller. `number` is the number
    of a partition."""

    def __init__(self, bound_s: float) -> None:
        self.bound_s = bound_s
        self.good_until = [0.0] * PARTITIONS
        """For each partition, the time until which its copies may be served."""
        self.used = bytearray(PARTITIONS)
        """For each partition, whether a copy was wanted since the last call of `to_renew`."""
        self._seen = [0] * PARTITIONS
        """For each partition, the version up to which every message was received or compensated for; 0 if unknown."""
        self._lost_to = [0] * PARTITIONS
        """For each partition, a limit for the counter. A value that was read when the counter was lower may miss a
        write whose message was lost."""
        self._suspect = bytearray(PARTITIONS)
        self._expected: dict[int, tuple[int, float]] = {}
        """By partition: a counter in a reply whose messages have yet to arrive, and when that reply was requested."""
        self._listening_since: float | None = None
        self.gaps = 0
        self.rollbacks = 0
        self.repeats = 0

    def begin(self, now: float) -> None:
        """Start listening: every message from now on should be received. Copies from before are suspect."""
        self.end()
        self._listening_since = now

    def end(self) -> None:
        """Stop listening: messages are no longer received, and all copies are suspect."""
        self._listening_since = None
        for number in range(PARTITIONS):
            self._reset(number)
            self._suspect[number] = 1

    @property
    def is_on(self) -> bool:
        """Whether messages are received."""
        return self._listening_since is not None

    def begin_generation(self, now: float) -> None:
        """Begin a new generation: no copies are held any more, and replies to requests from before `now` do not
        count."""
        for number in range(PARTITIONS):
            self._reset(number)
            self._suspect[number] = 0
        if self._listening_since is not None:
            self._listening_since = now

    def emptied(self, number: int) -> None:
        """Record that no copies of the partition are held any more."""
        self._suspect[number] = 0

    def is_suspect(self, number: int) -> bool:
        return bool(self._suspect[number])

    def covers(self, number: int, version: int) -> bool:
        """Whether every copy of the partition is at least as new as the write with this version."""
        return self._seen[number] >= version and not self._suspect[number]

    def stamp_request(self, number: int, now: float) -> RequestStamp:
        return RequestStamp(now, self._seen[number])

    # -- messages

    def on_invalidation(self, number: int, version: int) -> None:
        """Process a message. The caller has already dropped its copy of the written key, if that copy is older."""
        seen = self._seen[number]
        if version == seen + 1:
            self._seen[number] = version
            expected = self._expected.get(number)
            if expected is not None and expected[0] <= version:
                del self._expected[number]
                self._confirm(number, expected[1])
        elif version > seen:
            self._seen[number] = version
            self._mark_lost(number, version - 1, is_gap=seen > 0)
        elif version > self._lost_to[number]:
            # This version was received before. A server whose counter went back would also send it again, so copies are
            # compared.
            self.repeats += 1
            self._mark_lost(number, seen)

    def _mark_lost(self, number: int, version: int, *, is_gap: bool = True) -> None:
        self._lost_to[number] = max(self._lost_to[number], version)
        self._expected.pop(number, None)
        if is_gap:
            self.gaps += 1
            self._suspect[number] = 1
            self.good_until[number] = 0.0

    # -- replies

    def on_reply(self, number: int, counter: int, stamp: RequestStamp) -> Verdict:
        """Process a reply from Redis that contains the partition's counter."""
        if self._listening_since is None:
            # What is read now may be overwritten without a notification. It is compared before it is served, like all
            # older copies.
            self._suspect[number] = 1
            return Verdict.KEEP
        verdict = self._verdict_for(number, counter, stamp)
        if verdict is not Verdict.KEEP:
            return verdict
        if self._seen[number] == 0:
            if self._suspect[number]:
                return Verdict.DISCARD
            self._begin_at(number, counter)
        if counter <= self._seen[number]:
            self._confirm(number, stamp.at)
        elif number not in self._expected:
            self._expected[number] = (counter, stamp.at)
        return Verdict.KEEP

    def _verdict_for(self, number: int, counter: int, stamp: RequestStamp) -> Verdict:
        if self._listening_since is None or stamp.at < self._listening_since:
            return Verdict.DISCARD
        if counter < stamp.seen:
            # The counter is lower than a version already seen. Redis lost data, or another server replied.
            self.rollbacks += 1
            self._reset(number)
            self._suspect[number] = 0
            return Verdict.EMPTY
        return Verdict.KEEP if counter >= self._lost_to[number] else Verdict.DISCARD

    def _confirm(self, number: int, requested_at: float) -> None:
        if not self._suspect[number]:
            self.good_until[number] = max(self.good_until[number], requested_at + self.bound_s)

    def compared(self, number: int, counter: int, stamp: RequestStamp) -> Verdict:
        """Process a reply that also says which copies are out of date.

        If the verdict is KEEP, the caller keeps only the copies that are current. It also drops copies that were not
        compared, because a missed write up to `counter` may have changed them.
        """
        verdict = self._verdict_for(number, counter, stamp)
        if verdict is Verdict.KEEP:
            self._expected.pop(number, None)
            self._suspect[number] = 0
            if counter > self._seen[number]:
                self._begin_at(number, counter)
            self._confirm(number, stamp.at)
        return verdict

    def _begin_at(self, number: int, counter: int) -> None:
        """Continue from this counter without having received the earlier messages."""
        self._seen[number] = counter
        self._lost_to[number] = max(self._lost_to[number], counter)

    def _reset(self, number: int) -> None:
        self.good_until[number] = 0.0
        self._seen[number] = self._lost_to[number] = 0
        self._expected.pop(number, None)

    # -- pending work

    def overdue(self, now: float) -> list[int]:
        """Partitions whose expected messages did not arrive in time. From now on they are suspect."""
        late = [n for n, (_, requested_at) in self._expected.items() if now - requested_at > GRACE * self.bound_s]
        for number in late:
            self._mark_lost(number, self._expected[number][0])
        return late

    def to_renew(self, now: float) -> list[int]:
        """Partitions that were used since the last call and whose time is running out."""
        least = now + RENEW * self.bound_s
        found = [n for n in range(PARTITIONS) if self.used[n] and self.good_until[n] < least]
        self.used[:] = bytes(PARTITIONS)
        return found
