"""Moves of dead letters to another topic.

A move skips deduplication by message id. Instead, an id is made for each moved message, by which a retry of this move
is recognised. The headers of the message say where it came from.

A move has three steps: claim the message here, store it there, remove it here. If the node dies in between, the message
may be in both topics, and the next move finds it already stored. After the claim has ended, another request may have
the message, so nothing is stored any more.
"""

from __future__ import annotations

from contextlib import AsyncExitStack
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
from simpul_server.limits import COPIED_AT_ONCE_MAX
from simpul_server.queue.call_identities import CallIdentities
from simpul_server.queue.dead_letters.letters import Claim, Letter, dead_letter_headers, id_after_move, letter_of
from simpul_server.queue.dead_letters.redrive_search import Moved, RedriveSearch
from simpul_server.queue.dead_letters.skipped_jobs import RedriveNotes
from simpul_server.queue.publishing.fan_out import FanOut
from simpul_server.queue.publishing.outgoing import DEAD_LETTER_CAUSE_HEADERS, HEADERS_OF_DEAD_LETTERS, PublishOptions
from simpul_server.queue.refusals import refusal
from simpul_server.queue.topics import Topic, Topics
from simpul_server.runtime.clock import steady_s
from simpul_server.store.scripts.multi_call_requests import Changes, promises_no_change
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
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
_DESTINATION_ERRORS = (ScopeMissing, TopicFull, TopicPaused, SubscriptionUnknown)
"""Refusals that concern one destination only. Other topics may still accept messages."""
_OTHERS_MAY_BE_READY = 2
_pack = msgspec.msgpack.Encoder().encode
_encode = msgspec.json.Encoder().encode

Which = Literal["dead", "sent", "all"]
"""Which dead letters to claim: the topic's own, those that other topics sent to it, or both."""


class _Move(NamedTuple):
    letter: Letter
    name: str
    """Id that the message gets in the other topic if it is free. If empty or taken, the message gets the id made for
    the move."""
    headers: dict[str, str]


class _Refused(NamedTuple):
    error: SimpulError
    moves: list[_Move]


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
        moves = [_Move(letter, "", dead_letter_headers(source, letter)) for letter in claim.letters]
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
        search = RedriveSearch(ids, limit, redriven, claim_size=COPIED_AT_ONCE_MAX)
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
                        source, claim, to, errors, access, notes=notes, arrived_by_ms=search.arrived_by_ms
                    )
                    if staying:
                        cleanup.push_async_callback(self._release, source, claim, staying)
                    for letter in search.moved.add(claim, staying):
                        changes.note()
                        notes.add_child_topics(letter.child_topics)
                    if _ends_redrive(errors, to) or not search.advance(claim, has_errors=bool(errors)):
                        break
        if errors:
            destination, first_error = next(iter(errors.items()))
            notes.refused.explain(first_error, destination, access, to)
        _raise_if_failed(list(errors.values()), search.moved)
        return search.moved

    async def _move_each(
        self,
        source: Topic,
        claim: Claim,
        to: str | None,
        errors: dict[Topic, SimpulError],
        access: Access,
        *,
        notes: RedriveNotes,
        arrived_by_ms: float,
    ) -> list[Letter]:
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
                    refused_ids = [move.letter.id for move in refused.moves]
                    staying.update(refused_ids)
                    notes.refused.add(refused_ids, destination, refused.error)
        return [letter for letter in claim.letters if letter.id in staying]

    def _destinations(self, source: Topic, letters: list[Letter], to: str | None) -> dict[Topic, list[_Move]]:
        found: dict[Topic, list[_Move]] = {}
        for letter in letters:
            destination, move = self._destination(source, letter, to)
            found.setdefault(destination, []).append(move)
        return found

    def _destination(self, source: Topic, letter: Letter, to: str | None) -> tuple[Topic, _Move]:
        origin = letter.headers
        came_from = origin.get("dead-topic"), origin.get("dead-subscription")
        if to is None or came_from == (to, None):
            headers = {name: value for name, value in origin.items() if name not in HEADERS_OF_DEAD_LETTERS}
            home = self._topics.get(came_from[0] or source.name, came_from[1])
            return home, _Move(letter, origin.get("dead-id", letter.id), headers)
        headers = {
            name: value
            for name, value in dead_letter_headers(source, letter).items()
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
    ) -> Claim:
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
        letters = [letter_of(claimed) for claimed in reply.letters]
        may_be_ready = reply.more == _OTHERS_MAY_BE_READY
        return Claim(
            reply.claimed_until - CLAIM_MS,
            reply.claimed_until,
            requested_at_s,
            reply.count,
            reply.unexamined,
            reply.more > 0,
            may_be_ready,
            letters,
            restarts=restart,
        )

    async def _move(self, source: Topic, claim: Claim, to: Topic, moves: list[_Move]) -> _Refused | None:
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

    async def _release(self, source: Topic, claim: Claim, letters: list[Letter]) -> None:
        with Changes(are_made=True):
            await self._end_claim(source, claim, letters, has_moved=False)

    async def _end_claim(self, source: Topic, claim: Claim, letters: list[Letter], *, has_moved: bool) -> None:
        ids = [letter.id for letter in letters]
        await self._topics.call(
            END_CLAIM,
            source,
            items=ids,
            claimed_until=claim.until,
            has_moved=1 if has_moved else b"",
            restarted=1 if claim.restarts else b"",
        )

    async def _store(self, source: Topic, claim: Claim, to: Topic, moves: list[_Move]) -> None:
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


def _options(move: _Move) -> PublishOptions:
    message = move.letter.message
    headers = _encode(move.headers).decode() if move.headers else ""
    return PublishOptions(priority=message.priority, key=message.key or "", headers=headers)
