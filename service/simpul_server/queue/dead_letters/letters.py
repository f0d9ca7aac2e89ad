"""Claimed dead letters, and the id and the headers that a letter has after a move to another topic."""

from __future__ import annotations

from hashlib import blake2b
from typing import NamedTuple

import msgspec

from simpul_server.limits import NAME_BYTES_MAX
from simpul_server.queue.publishing.message import Message
from simpul_server.queue.records import last_delivery, message_of
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_reply import Record

UNREAD_SIGNALS = "unread_signals"
"""The reason of a letter that holds the signals which its job has not received."""
_headers_of = msgspec.json.Decoder(dict[str, str]).decode


class Letter(NamedTuple):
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

    @property
    def original_id(self) -> str:
        """Its id in the queue in which it has died."""
        return self.headers.get("dead-id", self.id)

    @property
    def parent(self) -> tuple[str | None, str | None, str | None]:
        """The topic, subscription and id of its parent, as far as its headers have them."""
        return self.headers.get("parent-topic"), self.headers.get("parent-subscription"), self.headers.get("parent-id")


class Claim(NamedTuple):
    began_ms: int
    until: int
    """Start and end of the claim, by the clock of the server that has the letters."""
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
    letters: list[Letter]
    restarts: bool

    def skip_reasons(self) -> dict[str, str]:
        """Why each of the jobs that cannot resume is skipped, by its id."""
        return {letter.id: letter.unresumable for letter in self.letters if letter.unresumable}

    def letters_of_signals(self) -> dict[str, str]:
        """The same for the letters of unread signals, which need force."""
        return {
            letter.id: UNREAD_SIGNALS
            for letter in self.letters
            if UNREAD_SIGNALS in (letter.cause_headers["dead-reason"], letter.headers.get("dead-reason"))
        }


def reasons_by_id(unresumable: list[bytes] | None) -> dict[str, str]:
    """Why jobs may not run again, from the list of ids and reasons in the reply of a script."""
    texts = [text.decode() for text in unresumable or ()]
    return dict(zip(texts[::2], texts[1::2], strict=True))


def headers_in(message: Message) -> dict[str, str]:
    return _headers_of(message.headers) if message.headers is not None else {}


def source_topic_of(record: bytes) -> str | None:
    """The topic that has sent this message here as a dead letter, if one has."""
    headers = headers_in(message_of(record))
    return headers.get("dead-topic") if "dead-reason" in headers else None


def letter_of(claimed: Record) -> Letter:
    message, last = message_of(claimed.record), last_delivery(claimed.delivered)
    headers = headers_in(message)
    cause_headers = {"dead-reason": claimed.reason, "dead-attempts": str(last.attempts), "dead-consumer": last.consumer}
    if last.error:
        cause_headers["dead-error"] = last.error
    if claimed.traceback:
        cause_headers["dead-traceback"] = claimed.traceback
    journal = claimed.journal.decode(errors="ignore") if claimed.journal else ""  # an error may end in a cut character
    return Letter(
        claimed.id,
        message,
        headers,
        cause_headers,
        last.time,
        claimed.reason == "redrive",
        journal,
        claimed.unresumable,
    )


def dead_letter_headers(source: Topic, letter: Letter) -> dict[str, str]:
    """Headers of the letter, with the topic in which it first died, the reason, and the consumer that had it."""
    if "dead-reason" in letter.headers:
        return letter.headers
    origin = {"dead-topic": source.name, "dead-id": letter.id}
    if source.subscription is not None:
        origin["dead-subscription"] = source.subscription
    return {**letter.headers, **origin, **letter.cause_headers}


def id_after_move(source: Topic, message_id: str, message: Message, last_delivered: str) -> str:
    """Id for this move: the same when the move is repeated, and different for every other message. If a message is
    redriven and dies again, that is another move, because it was delivered since."""
    published_ms = round(message.ts * 1000)
    identity = "\0".join((source.name, source.subscription or "", message_id, str(published_ms), last_delivered))
    suffix = "~" + blake2b(identity.encode(), digest_size=6).hexdigest()
    first = headers_in(message).get("dead-id", message_id).encode()[: NAME_BYTES_MAX - len(suffix)]
    return first.decode(errors="ignore") + suffix
