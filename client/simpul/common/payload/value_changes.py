"""Finds how a value changes in its round trip through JSON, so that the program can be warned."""

from __future__ import annotations

import dataclasses
import logging
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from datetime import datetime, time
from typing import Any

import msgspec

from simpul.common.payload import decode, to_json
from simpul.common.payload.declarations import KEYS, Declaration, Step
from simpul.common.payload.orm_rows import is_table_model, unloaded_columns, written_fields

_SCALARS = (str, int, float, type(None))
_CLOCK_TIME = re.compile(rb"\d:\d\d:\d")
_ANNOTATE = "It is stored as JSON and converted to the function's return type, so annotate the type that it returns"
_log = logging.getLogger("simpul")


class Difference(msgspec.Struct):
    text: str
    lost_type: type | None
    """The type of the given part, if its copy has another."""
    steps: tuple[Step, ...]
    """Where the part is in the whole value."""
    given: Any
    arrived: Any
    path: str
    mappings: tuple[Mapping[Any, Any], Mapping[Any, Any]] | None = None
    """If `given` and `arrived` are keys: the mappings that have them."""

    def serializer_advice(self, declared: Declaration) -> str | None:
        """Names the serializer that causes this difference, if one does, and says what to do."""
        if declared.serializer is None or _have_same_plain_json(self.given, self.arrived):
            return None
        function = getattr(declared.serializer, "func", declared.serializer)  # it may be a partial
        name = getattr(function, "__qualname__", type(function).__qualname__)
        return (
            f"It is stored as JSON by the serializer {name}, and validation does not restore it. To keep the value, "
            "use a model without that serializer here. If the change is intended, make it beforehand, as in a validator"
        )

    def of_parts(self) -> Iterator[Difference]:
        """The differences within two sequences of one length, two records, or a dict and the record made from it."""
        if isinstance(self.given, dict):
            # The steps lead through a dict, because the serializers of the record have not run.
            fields = {name: getattr(self.arrived, name) for name in fields_of(self.arrived) if name in self.given}
            yield from differences({name: self.given[name] for name in fields}, fields, self.path, self.steps)
            return
        for part, its_copy, path, selector in _changed_parts(self.given, self.arrived, self.path):
            yield from differences(part, its_copy, path, (*self.steps, (type(self.arrived), selector)))

    def under_changed_keys(self) -> Iterator[Difference]:
        """The differences between the values of two mappings whose keys have changed. JSON keeps their order."""
        given, arrived = self.mappings or ({}, {})
        if len(given) == len(arrived):
            yield from differences(dict(zip(arrived, given.values(), strict=True)), arrived, self.path, self.steps[:-1])


def _have_same_plain_json(given: Any, arrived: Any) -> bool:
    """If so, they would also differ without a serializer, as a SecretStr and its mask do."""
    from pydantic_core import to_jsonable_python  # noqa: PLC0415 - only Pydantic has serializers

    try:
        return bool(to_jsonable_python(given) == to_jsonable_python(arrived))
    except (TypeError, ValueError):  # only the serializer gives it a form in JSON
        return False


def warn_of_change(function: str, value: Any, raw: bytes | msgspec.Raw, kind: Any) -> bool:
    """Logs and returns whether the stored result of a function differs from `value` as a value of its return type."""
    if change := change_of_result(value, raw, kind, _ANNOTATE):
        _log.warning("%s(): %s. This is logged once.", function, change)
    return bool(change)


def warn_of_lost_record(function: str, value: Any, plain: Any) -> bool:
    """Logs and returns whether a function without a return type has returned a record, which `plain` has as a dict."""
    if isinstance(value, _SCALARS) or is_equal(value, plain):
        return False
    change = next(_lost_records(value, plain, "the result"), None)
    if change:
        advice = f"{_ANNOTATE}. In place of a lambda, pass an annotated function and its arguments"
        _log.warning("%s(): %s. %s. This is logged once.", function, change, advice)
    return bool(change)


def _lost_records(value: Any, plain: Any, path: str) -> Iterator[str]:
    if isinstance(value, _SCALARS):
        return
    if isinstance(value, dict) and isinstance(plain, dict):
        for (key, part), plain_part in zip(value.items(), plain.values(), strict=False):
            yield from _lost_records(part, plain_part, f"{path}[{key!r}]")
    elif isinstance(value, (list, tuple, set, frozenset)) and isinstance(plain, list):
        for index, (part, plain_part) in enumerate(zip(value, plain, strict=False)):
            yield from _lost_records(part, plain_part, f"{path}[{index}]")
    elif is_record(value):
        yield f"{path} would arrive as {type(plain).__name__} instead of {type(value).__name__}"


def change_of_result(value: Any, raw: bytes | msgspec.Raw, kind: Any, advice: str) -> str | None:
    """Without a type, all readers get plain JSON. Then only changed keys count, because lookups miss them silently.
    With the type `object`, every change counts.
    """
    with suppress(Exception):  # a result that does not fit its type raises an error where it is read
        if kind not in (None, Any):
            return first_change(value, decode(raw, kind), "the result", kind, advice)
        if not isinstance(value, _SCALARS) and not is_equal(value, decode(raw)):
            change = next(_changed_keys(value, "the result"), None)
            return change and f"{change}. {advice}"
    return None


def _changed_keys(value: Any, path: str) -> Iterator[str]:
    if isinstance(value, Mapping):
        for key, part in value.items():
            if not isinstance(key, str):
                yield _key_change(key, path)
            yield from _changed_keys(part, f"{path}[{key!r}]")
    elif isinstance(value, (list, tuple)):
        for index, part in enumerate(value):
            yield from _changed_keys(part, f"{path}[{index}]")


def _key_change(key: object, path: str) -> str:
    return f"{path} has a key of type {type(key).__name__} that would arrive changed"


def first_change(given: Any, arrived: Any, path: str, kind: Any, advice: str) -> str | None:
    """Describes the first difference between a value and its copy. It names types, because values may be secret.

    `advice` says what to do about a change that no serializer of `kind` causes.
    """
    difference = next(differences(given, arrived, path), None)
    if difference is None:
        return _first_lost_zone(given, arrived, path)
    with suppress(Exception):  # an annotation that cannot be inspected must not fail the call
        advice = difference.serializer_advice(Declaration([kind]).at(difference.steps)) or advice
    return f"{difference.text}. {advice}"


def differences(given: Any, arrived: Any, path: str, steps: tuple[Step, ...] = ()) -> Iterator[Difference]:
    pending = [] if is_equal(given, arrived) else [(given, arrived, path, steps)]
    while pending:
        given, arrived, path, steps = pending.pop()
        container = type(arrived)
        parts = []
        if isinstance(given, Mapping) and isinstance(arrived, Mapping):
            lost_keys = {}
            for key, part in given.items():
                if key not in arrived:
                    lost_keys[type(key)] = key
                elif not is_equal(part, arrived[key]):
                    parts.append((part, arrived[key], f"{path}[{key!r}]", key))
            for lost_type, key in lost_keys.items():
                to_keys = (*steps, (container, KEYS))
                text, keys, new_keys = _key_change(key, path), dict.fromkeys(given), dict.fromkeys(arrived)
                yield Difference(text, lost_type, to_keys, keys, new_keys, path, (given, arrived))
        elif type(given) is not container:
            text = f"{path} would arrive as {container.__name__} instead of {type(given).__name__}"
            yield Difference(text, type(given), steps, given, arrived, path)
        elif (isinstance(given, (list, tuple)) and len(given) == len(arrived)) or is_record(given):
            parts = _changed_parts(given, arrived, path)
        else:
            if isinstance(given, (set, frozenset)):
                steps = (*steps, (container, 0))
            yield Difference(f"{path} would arrive with another value", None, steps, given, arrived, path)
        for part, its_copy, its_path, selector in reversed(parts):
            pending.append((part, its_copy, its_path, (*steps, (container, selector))))


def _changed_parts(given: Any, arrived: Any, path: str) -> list[tuple[Any, Any, str, Any]]:
    """Each item or field that differs from its copy, with that copy, its path and its selector."""
    if isinstance(given, (list, tuple)):
        items = enumerate(zip(given, arrived, strict=True))
        return [(item, copy, f"{path}[{index}]", index) for index, (item, copy) in items if not is_equal(item, copy)]
    names = fields_of(given)
    if is_table_model(type(arrived)):  # the encoder has warned of the columns that it left out
        names = [name for name in names if name in arrived.model_fields_set]
    elif type(given) is not type(arrived):
        names = [name for name in names if hasattr(arrived, name)]
    fields = ((name, getattr(given, name), getattr(arrived, name, None)) for name in names)
    return [(field, copy, f"{path}.{name}", name) for name, field, copy in fields if not is_equal(field, copy)]


def part_at(value: Any, steps: Iterable[Step]) -> Any:
    """The part of a copy that a Difference with these steps has as `arrived`."""
    for _, selector in steps:
        if selector is KEYS:
            value = dict.fromkeys(value)
        elif isinstance(value, (Mapping, list, tuple)):
            value = value[selector]
        elif not isinstance(value, (set, frozenset)):
            value = getattr(value, selector)
    return value


def _first_lost_zone(given: Any, arrived: Any, path: str) -> str | None:
    """A moment is equal to its copy with a fixed offset, but adding a day to each may give different moments."""
    if isinstance(given, _SCALARS):
        return None
    with suppress(TypeError, ValueError):
        if not _CLOCK_TIME.search(to_json(given)):
            return None
    kept = {place for place, _ in _zoned_times(arrived, path)}
    for place, moment in _zoned_times(given, path):
        if place not in kept:
            return (
                f"{place} would arrive without its time zone {moment.tzinfo}, so arithmetic on it would ignore "
                "daylight saving time. Convert it to UTC, and pass the zone's name too if you need it"
            )
    return None


def _zoned_times(value: Any, path: str) -> Iterator[tuple[str, datetime | time]]:
    if isinstance(value, (datetime, time)):
        if value.tzinfo is not None and value.tzinfo.utcoffset(None) is None:
            yield path, value
    elif isinstance(value, Mapping):
        for key, part in value.items():
            yield from _zoned_times(key, f"a key of {path}")
            yield from _zoned_times(part, f"{path}[{key!r}]")
    elif isinstance(value, (list, tuple, set, frozenset)):
        for index, part in enumerate(value):
            yield from _zoned_times(part, f"{path}[{index}]")
    elif is_record(value):
        for name in fields_of(value):
            yield from _zoned_times(getattr(value, name, None), f"{path}.{name}")


def is_equal(given: Any, arrived: Any) -> bool:
    if type(given) is type(arrived) is datetime and given.isoformat() == arrived.isoformat():
        return True  # `==` denies it in the hour in which the clocks change
    try:
        return bool(given == arrived)
    except Exception:
        return False  # a class may expect only its own instances in `__eq__`


def is_record(value: Any) -> bool:
    """Records are also compared by their fields, because they need not define equality."""
    return hasattr(value, "model_fields_set") or dataclasses.is_dataclass(value) or isinstance(value, msgspec.Struct)


def fields_of(record: Any) -> list[str]:
    """Without those that a model leaves out on purpose, and the unloaded columns of a row."""
    if hasattr(record, "model_fields_set"):
        unloaded = unloaded_columns(record)
        declared = [name for name in written_fields(record.__class__) if name not in unloaded]
        return [*declared, *(record.model_extra or ())]
    if dataclasses.is_dataclass(record):
        return [field.name for field in dataclasses.fields(record) if hasattr(record, field.name)]
    return list(record.__struct_fields__) if isinstance(record, msgspec.Struct) else []
