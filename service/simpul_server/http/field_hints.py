"""Adds a "did you mean" suggestion to the refusal of a field."""

import re
from collections.abc import Iterator

import msgspec
from msgspec import inspect as types
from simpul.common.spelling import nearest, stem_of

from simpul_server.error_registry import FieldInvalid, FieldUnknown
from simpul_server.errors import SimpulError
from simpul_server.http.text_count import alternatives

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


class FieldHints:
    def __init__(self, *requests: type[msgspec.Struct]) -> None:
        """`requests`: the forms of one request."""
        self._fields: dict[str, dict[str, list[str]]] = {}
        """For the body ("") and each list of objects in it: the names of the fields, with the words that each takes."""
        for request in requests:
            self._add("", types.type_info(request))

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


def _suggestion(name: str, known: list[str]) -> str | None:
    stem, by_stem = stem_of(name), {stem_of(field): field for field in known}
    alike = (stem, *(word for words in _SYNONYMS if stem in words for word in words))
    return next((by_stem[word] for word in alike if word in by_stem), None) or nearest(name, known, likeness=0.65)
