"""Decide whether a message contains the text of a search, as it is stored or as lists and `peek` print it.

Printing a payload is slow. It changes little but punctuation, so only a payload that matches without that is printed.
"""

import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress

import msgspec

from simpul_server.queue.calls import Call, call_of, spaced, unescaped
from simpul_server.queue.publishing.message import Message
from simpul_server.queue.publishing.outgoing import HEADERS_OF_DEAD_LETTERS
from simpul_server.queue.records import message_of
from simpul_server.queue.steps.journal import decode_journal
from simpul_server.store.scripts.script_reply import Record

_SEPARATOR = "A"
"""No text has this letter after case folding, so none matches across two fields."""
_PUNCTUATION = b" \t\r\n\"'()[]{},:=" + _SEPARATOR.encode()
_ONLY_PRINTED = re.compile(r'none|^(?:one|ne|e)\b|\b(?:non|no|n)(?=…?$)|^on?$|…|(?:task|kwargs|args)":')
"""What printing adds to the parts of a call: `None`, also if the text begins or ends within it, and a job's fields."""
_COMPACT_JSON = re.compile(r'[,:]\S|":')
_OWN_HEADERS = (HEADERS_OF_DEAD_LETTERS - {"dead-id", "dead-error", "dead-reason"}) | {
    "batch",
    "batch-failed",
    "batch-total",
    "cleanup-cause",
    "cleanup-name",
    "cleanup-of",
    "django-enqueued-at",
    "django-priority",
    "django-run-after",
    "parent-id",
    "parent-subscription",
    "parent-topic",
    "schedule",
    "scheduled-ms",
}
_TRACING_HEADER = re.compile(
    r"traceparent|tracestate|baggage|b3|newrelic|uber-trace-id|x-amzn-trace-id|x-cloud-trace-context"
    r"|(?:elastic-apm|ot-tracer|sentry|x-b3|x-datadog)-.*",
    re.IGNORECASE,
)


class SearchText:
    """The text of a search, prepared for the comparison with many messages."""

    def __init__(self, text: str) -> None:
        texts = {text}
        with suppress(ValueError):  # not every backslash begins an escape
            texts.add(unescaped(text))
        # Normalizing the payloads instead could take quadratic time.
        texts |= {unicodedata.normalize(form, spelling) for form in ("NFC", "NFD") for spelling in texts}
        self._spellings = {spelling.casefold() for spelling in texts}
        self._fragments = [fragments for spelling in self._spellings for fragments in _fragment_lists(spelling)]
        """If the printed form of a payload matches, its stored form contains all fragments of one of these lists."""
        self._last_words = {_last_word(spelling) for spelling in self._spellings}
        """Most messages lack them, because the last word is the value in `user_id=4712`."""
        self._needs_printing = self._fragments != [[spelling.encode(errors="replace")] for spelling in self._spellings]
        self._may_be_compact = _COMPACT_JSON.search(text) is not None
        self._has_json_key = '":' in text

    def is_in(self, stored: Record) -> bool:
        message = message_of(stored.record)
        call = call_of(message.data)
        content = _SEPARATOR.join(map(str.casefold, _stored_texts(stored, message, call)))
        if not any(map(content.__contains__, self._last_words)):
            return False
        if self._occurs_in(content):
            return True
        if not self._needs_printing or not self._has_fragments(content):
            return False
        return any(self._occurs_in(printed.casefold()) for printed in self._printed_texts(message, call))

    def _occurs_in(self, content: str) -> bool:
        return any(map(content.__contains__, self._spellings))

    def _has_fragments(self, content: str) -> bool:
        contains = _bare(content).__contains__
        return any(all(map(contains, fragments)) for fragments in self._fragments)

    def _printed_texts(self, message: Message, call: Call | None) -> Iterator[str]:
        if call and self._may_be_compact:
            yield from map(_compact, filter(None, (call.args, call.kwargs)))
        # Without a key in the text, a job's own field names would match.
        if not call or self._has_json_key:
            yield _compact(bytes(message.data).decode(errors="replace"))
        if call:
            shown = call.text
            yield shown
            if call.reprs or shown.endswith("…"):
                yield from call.uncut_texts()
        else:
            yield unescaped(spaced(message.data))


def _stored_texts(stored: Record, message: Message, call: Call | None) -> list[str]:
    texts = [stored.id, message.key or "", stored.error, stored.reason]
    if call:
        texts += call.parts()
        texts += [value for name, value in call.custom_headers() if not _TRACING_HEADER.fullmatch(name)]
    else:
        data = bytes(message.data).decode(errors="replace")
        texts += (data, unescaped(data)) if "\\" in data else (data,)
    if stored.retries:
        failures = (step.failure for step in decode_journal(stored.retries).steps)
        texts += (f"{failure.type}: {failure.error}" for failure in failures if failure)
    if message.headers is not None:
        headers = msgspec.json.decode(message.headers).items()
        texts += [value for name, value in headers if name not in _OWN_HEADERS and not _TRACING_HEADER.fullmatch(name)]
    return texts


def _fragment_lists(spelling: str) -> list[list[bytes]]:
    """`user=None` has two lists, because its value may be stored as `None` or as `null`."""
    fragments = list(map(_bare, _ONLY_PRINTED.split(spelling)))
    before, none, _ = spelling.partition("none")
    if not none:
        return [fragments]
    name = _bare(_ONLY_PRINTED.split(before)[-1])
    return [[name + value, *fragments] for value in (b"none", b"null")]


def _last_word(spelling: str) -> str:
    words = re.findall(r"[\w@.-]+", _ONLY_PRINTED.sub(" ", spelling))
    return words[-1] if words else ""


def _bare(text: str) -> bytes:
    """The text without punctuation. Removing it from bytes is many times faster."""
    return text.encode(errors="replace").translate(None, _PUNCTUATION)


def _compact(json: str) -> str:
    return unescaped(msgspec.json.format(json, indent=-1))
