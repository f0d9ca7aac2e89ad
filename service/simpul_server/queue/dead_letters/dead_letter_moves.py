"""Moves of dead letters to another topic.

A move skips deduplication by message id. Instead, an id is made for each moved message, by which a retry of this move
is recognised. The headers of the message say where it came from.

A move has three steps: claim the message here, store it there, remove it here. If the node dies in between, the message
may be in both topics, and the next move finds it already stored. After the claim has ended, another request may have
the message, so nothing is stored any more.
"""

from __future__ import annotations

from contextlib import AsyncExitStack
from hashlib import blake2b
from math import inf
from typing import Any, Literal, NamedTuple

import msgspec

from simpul_server.api.names import NOT_REPEATED, RequestIdentity
from simpul_server.api.scope import Access
from simpul_server.error_registry import (
    BatchTooLarge,
    ClaimExpired,
    ScopeMissing,
    SubscriptionUnknown,
    TopicFull,
    TopicPaused,
)
from simpul_server.errors import SimpulError
from simpul_server.limits import COPIED_AT_ONCE_MAX, NAME_BYTES_MAX
from simpul_server.queue.call_identities import CallIdentities
from simpul_server.queue.dead_letters.skipped_jobs import RedriveNotes
from simpul_server.queue.publishing.fan_out import FanOut
from simpul_server.queue.publishing.message import Message
from simpul_server.queue.publishing.outgoing import DEAD_LETTER_CAUSE_HEADERS, HEADERS_OF_DEAD_LETTERS, PublishOptions
from simpul_server.queue.records import last_delivery, message_of
from simpul_server.queue.refusals import refusal
from simpul_server.queue.topics import Topic, Topics
from simpul_server.runtime.clock import steady_s
from simpul_server.store.scripts import capabilities
from simpul_server.store.scripts.multi_call_requests import Changes, promises_no_change
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Record, Reply
from simpul_server.store.scripts.scripts import Scripts

CLAIM = Script("queue.claim")
END_CLAIM = Script("queue.end_claim")
MOVE_IN = Script("queue.move_in")
MOVE_TO_ANOTHER_SERVER = MOVE_IN._replace(needs_memory=True)
"""Between two servers a move needs free memory. Within one server it frees as much as it takes."""

CLAIM_MS = 5_000
"""How long dead letters stay claimed after the node that moves them died or lost Redis."""
_REMOTE_CLAIM_MS = 4_500
"""How much of `CLAIM_MS` counts by the clock of another server, which may run faster or slower."""
_SEARCH_S = 2.0
"""How long a redrive searches for other letters behind refused ones, or behind those of the same ordering key. The
claims on refused letters must last longer."""
_DESTINATION_ERRORS = (ScopeMissing, TopicFull, TopicPaused, SubscriptionUnknown)
"""Refusals that concern one destination only. Other topics may still accept messages."""
_OTHERS_MAY_BE_READY = 2
_pack = msgspec.msgpack.Encoder().encode
_encode = msgspec.json.Encoder().encode
_headers_of = msgspec.json.Decoder(dict[str, str]).decode

Which = Literal["dead", "sent", "all"]
"""Which dead letters to claim: the topic's own, those that other topics sent to it, or both."""


class _Letter(NamedTuple):
    id: str
    message: Message
    headers: dict[str, str]
    cause_headers: dict[str, str]
    last_delivered: str
    is_ready: bool
    journal: str
    """Its steps and signals, as they are stored."""
    unresumable: str
    """Why a redrive skips it; empty if it does not."""
    child_topics: str


class _Move(NamedTuple):
    letter: _Letter
    name: str
    """Id that the message gets in the other topic if it is free. If empty or taken, the message gets the id made for
    the move."""
    headers: dict[str, str]


class _Claim(NamedTuple):
    until: int
    """End of the claim, by the clock of the server that has the letters."""
    requested_at_s: float
    """Time of the request, by the clock of this node."""
    claimed: int
    """Number of letters that this request claimed. A retried request gets the same number, even if the letters are
    gone."""
    unexamined: int
    """Number of the given ids that the script did not reach."""
    has_more: bool
    may_be_ready: bool
    """Whether there may be more dead letters among the ready messages."""
    letters: list[_Letter]
    restarts: bool

    def skip_reasons(self) -> dict[str, str]:
        """Why each of the jobs that cannot resume is skipped, by its id."""
        return {letter.id: letter.unresumable for letter in self.letters if letter.unresumable}


class _Refused(NamedTuple):
    error: SimpulError
    moves: list[_Move]


class Moved(msgspec.Struct):
    """The progress of a redrive."""

    redriven: int
    refused: int = 0
    """Number of dead letters among the ready messages that no topic accepted, or that were skipped."""
    may_be_ready: bool = False
    """Whether there may be more dead letters among the ready messages."""
    has_freed_key: bool = False
    """Whether the latest pass may have made the next letter of an ordering key ready."""
    is_out_of_time: bool = False
    """Whether another request would continue with such letters."""

    def add(self, claim: _Claim, staying: list[_Letter]) -> list[_Letter]:
        """Count the letters of a claim, and return those that have left."""
        staying_ids = {letter.id for letter in staying}
        gone = [letter for letter in claim.letters if letter.id not in staying_ids]
        self.redriven += claim.claimed - len(staying)
        self.refused += sum(letter.is_ready for letter in staying)
        self.has_freed_key |= any(letter.is_ready and letter.message.key for letter in gone)
        self.may_be_ready = claim.may_be_ready or self.has_freed_key
        return gone


class _Search:
    """Decides which letters a redrive claims next, and when it ends. It calls no script.

    A move makes the next letter of its ordering key ready, which takes another pass over the topic or the ids. Those
    passes leave the letters that have arrived meanwhile, because this request may have redriven them already.
    """

    def __init__(self, ids: list[str], limit: int, redriven: int) -> None:
        self.moved = Moved(redriven)
        self.offset = 0
        """Number of dead letters that cannot resume, which the next claim passes over."""
        self.arrived_by_ms = inf
        """Letters that have arrived after this time stay."""
        self._all_ids = ids
        self._limit = limit
        self._deadline_s = steady_s() + _SEARCH_S
        self._began_ms: int | None = None
        """Time of the first claim, by the clock of Redis."""
        self._ids_left_in_pass = ids
        self._redriven_before_pass = redriven

    @property
    def next_ids(self) -> list[str]:
        return self._ids_left_in_pass[:COPIED_AT_ONCE_MAX]

    @property
    def next_limit(self) -> int:
        return min(self._limit - self.moved.redriven, COPIED_AT_ONCE_MAX)

    def advance(self, claim: _Claim, *, has_errors: bool) -> bool:
        """Move past a claim that `moved` has counted. Returns whether another claim follows."""
        if self.moved.redriven >= self._limit:
            return False
        if self._began_ms is None:
            self._began_ms = claim.until - CLAIM_MS
        self.offset += sum(1 for letter in claim.letters if letter.unresumable and not letter.is_ready)
        examined = max(len(self.next_ids) - claim.unexamined, 0)
        self._ids_left_in_pass = self._ids_left_in_pass[examined:]

        has_more = self._has_more_in_pass(claim)
        # Only counts decide, because a retry must make the same claims without seeing the moved letters.
        needs_pass = not has_more and self.moved.redriven > self._redriven_before_pass
        has_left_letters = has_errors or self.moved.refused > 0 or self.offset > 0
        if (needs_pass or has_left_letters) and steady_s() > self._deadline_s:
            self.moved.is_out_of_time = self.moved.has_freed_key
            return False
        if needs_pass:
            self._begin_pass(arrived_by_ms=self._began_ms)
        return has_more or needs_pass

    def _has_more_in_pass(self, claim: _Claim) -> bool:
        if self._all_ids:
            return bool(self._ids_left_in_pass)
        return claim.has_more and claim.claimed > 0

    def _begin_pass(self, *, arrived_by_ms: int) -> None:
        self.arrived_by_ms = arrived_by_ms
        self.moved.has_freed_key = False
        self._ids_left_in_pass = self._all_ids
        self._redriven_before_pass = self.moved.redriven


class DeadLetterMoves:
    def __init__(self, scripts: Scripts, topics: Topics, fan_out: FanOut) -> None:
        self._scripts = scripts
        self._topics = topics
        self._fan_out = fan_out

    async def send_dead(self, source: Topic, to: str) -> None:
        """Move dead letters to the topic's dead-letter topic, oldest first and at most COPIED_AT_ONCE_MAX.

        Raises what a publish raises.
        """
        claim = await self._claim(source, NOT_REPEATED, "dead", COPIED_AT_ONCE_MAX, [])
        moves = [_Move(letter, "", _dead_letter_headers(source, letter)) for letter in claim.letters]
        refused = await self._move(source, claim, self._topics.get(to), moves)
        if refused is not None:
            if promises_no_change(refused.error):
                await self._release(source, claim, [move.letter for move in refused.moves])
            raise refused.error.with_traceback(None)

    async def redrive(
        self,
        source: Topic,
        to: str | None,
        limit: int,
        ids: list[str],
        identities: CallIdentities,
        *,
        access: Access,
        notes: RedriveNotes,
        restart: bool,
        redriven: int,
    ) -> Moved:
        """Move dead letters to another topic, or back to the topic where each came from.

        A letter stays if the destination refuses it or if `access` does not allow publishing there. `redriven` is the
        number of letters that the request has already redriven in place; they count towards `limit`. Jobs that cannot
        resume stay, too, and are added to `notes` with the reason.

        Raises the refusal when nothing was redriven, and OutcomeUnknown when it is unknown what was redriven.
        """
        which: Which = "sent" if to is None else "all"
        search = _Search(ids, limit, redriven)
        errors: dict[Topic, SimpulError] = {}
        # Refused letters stay claimed until the end, so that the next call claims the letters behind them. The last
        # claim is ended first, because returned letters go to the head.
        with Changes(are_made=redriven > 0) as changes:
            async with AsyncExitStack() as cleanup:
                while True:
                    claim = await self._claim(
                        source,
                        identities.next(),
                        which,
                        search.next_limit,
                        search.next_ids,
                        offset=search.offset,
                        restart=restart,
                    )
                    notes.skipped.update(claim.skip_reasons())
                    staying = await self._move_each(
                        source, claim, to, errors, access, arrived_by_ms=search.arrived_by_ms
                    )
                    if staying:
                        cleanup.push_async_callback(self._release, source, claim, staying)
                    for letter in search.moved.add(claim, staying):
                        changes.note()
                        notes.add_child_topics(letter.child_topics)
                    if _ends_redrive(errors, to) or not search.advance(claim, has_errors=bool(errors)):
                        break
        _raise_if_failed(list(errors.values()), search.moved)
        return search.moved

    async def _move_each(
        self,
        source: Topic,
        claim: _Claim,
        to: str | None,
        errors: dict[Topic, SimpulError],
        access: Access,
        *,
        arrived_by_ms: float,
    ) -> list[_Letter]:
        """Move each claimed letter to its destination and return those to release. Refusals are added to `errors`. A
        destination that is already in `errors` is not tried again."""
        staying = {
            letter.id
            for letter in claim.letters
            if letter.unresumable or round(letter.message.ts * 1000) > arrived_by_ms
        }
        resumable = [letter for letter in claim.letters if letter.id not in staying]
        for destination, moves in self._destinations(source, resumable, to).items():
            refused: _Refused | None
            if destination in errors:
                refused = _Refused(errors[destination], moves)
            else:
                refused = _check_access(access, destination, moves)
            if refused is None:
                refused = await self._move(source, claim, destination, moves)
            if refused is not None:
                errors[destination] = refused.error
                # If a letter may still be stored, it stays claimed until that is impossible.
                if promises_no_change(refused.error):
                    staying.update(move.letter.id for move in refused.moves)
        return [letter for letter in claim.letters if letter.id in staying]

    def _destinations(self, source: Topic, letters: list[_Letter], to: str | None) -> dict[Topic, list[_Move]]:
        found: dict[Topic, list[_Move]] = {}
        for letter in letters:
            destination, move = self._destination(source, letter, to)
            found.setdefault(destination, []).append(move)
        return found

    def _destination(self, source: Topic, letter: _Letter, to: str | None) -> tuple[Topic, _Move]:
        origin = letter.headers
        came_from = origin.get("dead-topic"), origin.get("dead-subscription")
        if to is None or came_from == (to, None):
            headers = {name: value for name, value in origin.items() if name not in HEADERS_OF_DEAD_LETTERS}
            home = self._topics.get(came_from[0] or source.name, came_from[1])
            return home, _Move(letter, origin.get("dead-id", letter.id), headers)
        headers = {
            name: value
            for name, value in _dead_letter_headers(source, letter).items()
            if name not in DEAD_LETTER_CAUSE_HEADERS
        }
        return self._topics.get(to), _Move(letter, "", headers)

    async def _claim(
        self,
        source: Topic,
        identity: RequestIdentity,
        which: Which,
        limit: int,
        ids: list[str],
        *,
        offset: int = 0,
        restart: bool = False,
    ) -> _Claim:
        requested_at_s = steady_s()
        reply = await self._topics.call(
            CLAIM,
            source,
            identity,
            items=ids,
            claim_ms=CLAIM_MS,
            which=which,
            max=limit,
            offset=offset,
            restart=1 if restart else b"",
        )
        if not reply.is_ok:
            raise refusal(reply, source.name, request_id=identity.key_suffix.decode())
        letters = [_letter(claimed) for claimed in reply.letters]
        may_be_ready = reply.more == _OTHERS_MAY_BE_READY
        return _Claim(
            reply.claimed_until,
            requested_at_s,
            reply.count,
            reply.unexamined,
            reply.more > 0,
            may_be_ready,
            letters,
            restarts=restart,
        )

    async def _move(self, source: Topic, claim: _Claim, to: Topic, moves: list[_Move]) -> _Refused | None:
        """Store the letters in the other topic and remove them here. If there is no room for all, move the first
        ones."""
        batch_size = len(moves)
        while moves:
            batch = moves[:batch_size]
            try:
                await self._store(source, claim, to, batch)
                with Changes(are_made=True):
                    await self._end_claim(source, claim, [move.letter for move in batch], has_moved=True)
            except SimpulError as error:
                if not isinstance(error, TopicFull | BatchTooLarge) or len(batch) == 1:
                    return _Refused(error, moves)
                batch_size = len(batch) // 2  # the topic accepts all of them or none
            else:
                moves = moves[batch_size:]
        return None

    async def _release(self, source: Topic, claim: _Claim, letters: list[_Letter]) -> None:
        with Changes(are_made=True):
            await self._end_claim(source, claim, letters, has_moved=False)

    async def _end_claim(self, source: Topic, claim: _Claim, letters: list[_Letter], *, has_moved: bool) -> None:
        ids = [letter.id for letter in letters]
        is_restarted = claim.restarts and self._scripts.supports(capabilities.RESTARTED_CLAIMS)
        await self._topics.call(
            END_CLAIM,
            source,
            items=ids,
            claimed_until=claim.until,
            has_moved=1 if has_moved else b"",
            restarted=1 if is_restarted else b"",
        )

    async def _store(self, source: Topic, claim: _Claim, to: Topic, moves: list[_Move]) -> None:
        """Store the letters in the other topic. Raises ClaimExpired, and what a publish raises."""
        options = _pack([_options(move) for move in moves])
        items: list[Any] = []
        for move in moves:
            letter = move.letter
            moved_id = id_after_move(source, letter.id, letter.message, letter.last_delivered)
            items += (moved_id, move.name, bytes(letter.message.data))
        journals = [move.letter.journal for move in moves]
        is_same_server = self._scripts.are_on_one_server(source.partition, to.partition)
        script = MOVE_IN if is_same_server else MOVE_TO_ANOTHER_SERVER
        # On another server, the first call only asks for the time there.
        until = claim.until if is_same_server else 0

        async def send() -> Reply:
            reply: Reply = await self._scripts.call(
                script,
                to,
                keys=self._fan_out.queue_keys(to),
                items=items,
                subscription=to.subscription or "",
                claimed_until=until,
                options=options,
                journals=_pack(journals) if any(journals) else b"",
            )
            return reply

        reply = await self._fan_out.retry_until_current(to, send)
        if reply.code == "claim_expired" and not is_same_server:
            elapsed_ms = round((steady_s() - claim.requested_at_s) * 1000)
            until = reply.now_ms + _REMOTE_CLAIM_MS - elapsed_ms
            reply = await self._fan_out.retry_until_current(to, send)
        if reply.code == "claim_expired":
            raise ClaimExpired(topic=source.name, limit_ms=CLAIM_MS)
        if reply.code == "subscription_unknown":
            raise SubscriptionUnknown(topic=to.name, subscription=to.subscription)
        if not reply.is_ok:
            raise refusal(reply, to.name)


def _check_access(access: Access, to: Topic, moves: list[_Move]) -> _Refused | None:
    try:
        access.require("queue:publish", to.name)
    except ScopeMissing as error:
        return _Refused(error, moves)
    return None


def _ends_redrive(errors: dict[Topic, SimpulError], to: str | None) -> bool:
    """Whether an error concerns all destinations."""
    return any(to or not isinstance(error, _DESTINATION_ERRORS) for error in errors.values())


def _raise_if_failed(errors: list[SimpulError], moved: Moved) -> None:
    """An unknown outcome always fails a redrive, and a refusal only if nothing was redriven."""
    for error in errors:
        if not promises_no_change(error):
            raise error
    if errors and moved.redriven == 0:
        raise errors[0]


def _headers_in(message: Message) -> dict[str, str]:
    return _headers_of(message.headers) if message.headers is not None else {}


def source_topic_of(record: bytes) -> str | None:
    """The topic that has sent this message here as a dead letter, if one has."""
    headers = _headers_in(message_of(record))
    return headers.get("dead-topic") if "dead-reason" in headers else None


def _letter(claimed: Record) -> _Letter:
    message, last = message_of(claimed.record), last_delivery(claimed.delivered)
    headers = _headers_in(message)
    cause_headers = {"dead-reason": claimed.reason, "dead-attempts": str(last.attempts), "dead-consumer": last.consumer}
    if last.error:
        cause_headers["dead-error"] = last.error
    if claimed.traceback:
        cause_headers["dead-traceback"] = claimed.traceback
    journal = claimed.journal.decode(errors="ignore") if claimed.journal else ""  # an error may end in a cut character
    return _Letter(
        claimed.id,
        message,
        headers,
        cause_headers,
        last.time,
        claimed.reason == "redrive",
        journal,
        claimed.unresumable,
        claimed.child_topics,
    )


def _dead_letter_headers(source: Topic, letter: _Letter) -> dict[str, str]:
    """Headers of the letter, with the topic in which it first died, the reason, and the consumer that had it."""
    if "dead-reason" in letter.headers:
        return letter.headers
    origin = {"dead-topic": source.name, "dead-id": letter.id}
    if source.subscription is not None:
        origin["dead-subscription"] = source.subscription
    return {**letter.headers, **origin, **letter.cause_headers}


def _options(move: _Move) -> PublishOptions:
    message = move.letter.message
    headers = _encode(move.headers).decode() if move.headers else ""
    return PublishOptions(priority=message.priority, key=message.key or "", headers=headers)


def id_after_move(source: Topic, message_id: str, message: Message, last_delivered: str) -> str:
    """Id for this move: the same when the move is repeated, and different for every other message. If a message is
    redriven and dies again, that is another move, because it was delivered since."""
    published_ms = round(message.ts * 1000)
    identity = "\0".join((source.name, source.subscription or "", message_id, str(published_ms), last_delivered))
    suffix = "~" + blake2b(identity.encode(), digest_size=6).hexdigest()
    first = _headers_in(message).get("dead-id", message_id).encode()[: NAME_BYTES_MAX - len(suffix)]
    return first.decode(errors="ignore") + suffix
