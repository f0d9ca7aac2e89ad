"""Adds a "did you mean" suggestion to the refusal of a field."""

import re
from collections.abc import Iterator

import msgspec
from msgspec import inspect as types
from simpul.common.arguments.spelling import nearest, stem_of

from simpul_server.error_registry import FieldInvalid, FieldUnknown
from simpul_server.errors import SimpulError
from simpul_server.http.codec.text_count import alternatives

_SYNONYMS = (
    ("wait", "timeout", "block"),
    ("data", "value", "body", "payload", "message"),
    ("ttl", "lease", "expire", "expires", "expiresin", "expiry", "lifetime"),
    ("topic", "queue", "channel"),
    ("resource", "lock", "name", "key"),
    ("max", "limit", "count"),
    ("every", "interval"),
    ("timezone", "tz", "zone"),
    ("visibility", "visibilitytimeout"),
    ("requestid", "idempotencykey"),
)
"""Synonyms from other locks, queues and caches, as `stem_of` writes them."""
_NO_CHOICE = "Invalid enum value "


class FieldMisspelt(FieldUnknown):
    """Like `field_unknown`, but for a name that is similar to that of a field."""

    detail_template = "{field} is not a field of this request. Did you mean {nearest}?"

    @property
    def detail(self) -> str:
        field = self.fields["nearest"]
        if field == "timeout":
            return f"{super().detail} It is in seconds."
        return f"{super().detail} It is in milliseconds." if field.endswith("_ms") else super().detail


class FieldHints:
    def __init__(self, *requests: type[msgspec.Struct]) -> None:
        """`requests`: the forms of one request."""
        self._fields: dict[str, dict[str, list[str]]] = {}
        """For the body ("") and each list of objects in it: the names of the fields, with the words that each takes."""
        for request in requests:
            self._add("", types.type_info(request))
        self.names = sorted({name for fields in self._fields.values() for name in fields})
        """The fields of the body and of the objects in it."""
        self._by_meaning = _by_meaning(self.names)

    def field_meant_by(self, name: str) -> str | None:
        """The field with this name, or of which it is a synonym, the singular or the plural."""
        if name in self.names:
            return name
        stem = stem_of(name)
        forms = (stem, f"{stem}s", stem.removesuffix("s"))
        return next((self._by_meaning[form] for form in forms if form in self._by_meaning), None)

    def _add(self, place: str, kind: types.Type) -> None:
        for member in alternatives(kind):
            if isinstance(member, types.ListType):
                self._add(place, member.item_type)
            for field in member.fields if isinstance(member, types.StructType) else ():
                self._fields.setdefault(place, {}).setdefault(field.encode_name, []).extend(_choices(field.type))
                self._add(f"{place}.{field.encode_name}".lstrip("."), field.type)

    def explained(self, error: SimpulError) -> SimpulError:
        """The same refusal, with the nearest field or the words that the field takes, if there are any."""
        field = str(error.fields["field"])
        place, _, name = re.sub(r"\[\d+\]", "", field).rpartition(".")
        known = self._fields.get(place, {})
        if isinstance(error, FieldUnknown) and name not in known and (suggestion := _suggestion(name, list(known))):
            return FieldMisspelt(field=field, nearest=suggestion)
        reason = str(error.fields.get("reason", ""))
        if reason.startswith(_NO_CHOICE) and (choices := known.get(name)):
            given = reason.removeprefix(_NO_CHOICE)
            return FieldInvalid(field=field, reason=f"takes one of {', '.join(dict.fromkeys(choices))}, not {given}")
        return error


def _choices(kind: types.Type) -> Iterator[str]:
    for member in alternatives(kind):
        if isinstance(member, types.LiteralType):
            yield from map(str, member.values)


def _by_meaning(known: list[str]) -> dict[str, str]:
    """The fields by their stems and by the synonyms of those."""
    by_stem = {stem_of(field): field for field in known}
    by_synonym: dict[str, str] = {}
    for words in _SYNONYMS:
        if field := next((by_stem[word] for word in words if word in by_stem), None):
            by_synonym |= dict.fromkeys(words, field)
    return by_synonym | by_stem


def _suggestion(name: str, known: list[str]) -> str | None:
    return _by_meaning(known).get(stem_of(name)) or nearest(name, known, likeness=0.65)
