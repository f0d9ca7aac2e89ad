"""Decides whether the copy of a result would be wrong, so that the result must not be cached."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from contextlib import suppress
from datetime import date, datetime, time, timedelta
from enum import Enum
from numbers import Number
from typing import Any

import msgspec

from simpul.common.cached_property import cached_property
from simpul.common.payload import decode, encode
from simpul.common.payload.declarations import Declaration
from simpul.common.payload.value_changes import Difference, differences, fields_of, is_equal, is_record, part_at

_ANNOTATE = "Results are stored as JSON, so annotate a return type that restores them unambiguously"


def misreading(value: Any, raw: bytes | msgspec.Raw, kind: Any) -> str | None:
    """Describes how the copy would be wrong, and what to do: it has other contents, or is another member of a union.

    Conversions that come from a missing or inexact annotation, such as a tuple to a list, do not count. Nor does a loss
    of precision in a serializer that the program's model declares.
    """
    if kind is None:
        return f"the result would arrive as str instead of bytes. {_ANNOTATE}" if isinstance(value, bytes) else None
    with suppress(Exception):  # a result that does not fit its type is computed again where it is read
        trip = _RoundTrip(raw, kind)
        return trip.first_fault(differences(value, trip.copy, "the result"))
    return None


class _RoundTrip:
    def __init__(self, raw: bytes | msgspec.Raw, kind: Any) -> None:
        self.copy = decode(raw, kind)
        self._raw = raw
        self._kind = kind

    def first_fault(self, found: Iterable[Difference], *, in_conversion: bool = False) -> str | None:
        """Inside a part that is converted to another type, only the changes of serializers count."""
        for difference in found:
            declared = self._declaration.at(difference.steps)
            lost_type = difference.lost_type
            is_conversion = lost_type is not None and declared.union_members.isdisjoint(lost_type.__mro__)
            if is_conversion and _may_hide_serializers(difference, declared):
                if fault := self.first_fault(difference.of_parts(), in_conversion=True):
                    return fault
            elif advice := difference.serializer_advice(declared):
                if not self._is_rounding(difference) and difference.text not in self._inconclusive:
                    return f"{difference.text}. {advice}"
            elif not (is_conversion or in_conversion) and difference.text not in self._inconclusive:
                return f"{difference.text}. {_ANNOTATE}"
            if difference.mappings and (fault := self._fault_under_changed_keys(difference)):
                return fault
        return None

    def _fault_under_changed_keys(self, of_keys: Difference) -> str | None:
        if not self._declaration.at(of_keys.steps[:-1]).has_serializers:
            return None
        return self.first_fault(of_keys.under_changed_keys(), in_conversion=True)

    def _is_rounding(self, difference: Difference) -> bool:
        """A rounded value stays the same in a second round trip, and one in another unit does not."""
        if not _can_round_to(difference.given, difference.arrived):
            return False
        try:
            return is_equal(difference.arrived, part_at(self._next_copy, difference.steps))
        except Exception:  # a serializer or validator of the program may raise anything
            return False

    @cached_property
    def _declaration(self) -> Declaration:
        return Declaration([self._kind])

    @cached_property
    def _next_copy(self) -> Any:
        return decode(encode(self.copy), self._kind)

    @cached_property
    def _inconclusive(self) -> set[str]:
        """Even two copies differ where `==` does not compare contents, as for an array of NumPy or a NaN."""
        other_copy = decode(self._raw, self._kind)
        return {difference.text for difference in differences(self.copy, other_copy, "the result")}


def _may_hide_serializers(conversion: Difference, declared: Declaration) -> bool:
    """Whether it converts a sequence, or makes a record from a subclass or a dict, and parts may have serializers."""
    if not declared.has_serializers:
        return False
    given, arrived = conversion.given, conversion.arrived
    if isinstance(given, (list, tuple)) and isinstance(arrived, (list, tuple)):
        return len(given) == len(arrived) > 0
    return isinstance(given, (type(arrived), dict)) and is_record(arrived)


def _can_round_to(given: Any, arrived: Any) -> bool:
    """Whether both are numbers, or times with the same offset. Sets, deques and keys may differ only in such parts."""
    if isinstance(given, deque) and isinstance(arrived, deque):
        return list(map(_outline_of, given)) == list(map(_outline_of, arrived))
    if all(isinstance(value, (set, frozenset, dict)) for value in (given, arrived)):
        return set(map(_outline_of, given)) == set(map(_outline_of, arrived))
    scale = _scale_of(given)
    return scale is not None and scale == _scale_of(arrived)


def _outline_of(item: Any) -> object:
    """What rounding preserves of an item, in a hashable form."""
    if isinstance(item, (list, tuple)):
        return tuple(map(_outline_of, item))
    if isinstance(item, dict):
        return frozenset(map(_outline_of, item.items()))
    if is_record(item):
        return tuple(_outline_of(getattr(item, name)) for name in fields_of(item))
    return _scale_of(item) or repr(item)


def _scale_of(value: Any) -> object:
    """What rounding preserves of a number or a time. None for any other value."""
    if isinstance(value, (bool, Enum)):
        return None
    if isinstance(value, (datetime, time)):
        return isinstance(value, datetime), value.utcoffset()
    return next((kind for kind in (Number, date, timedelta) if isinstance(value, kind)), None)
