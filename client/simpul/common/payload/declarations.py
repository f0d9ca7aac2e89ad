"""Finds what a type declares for one part of a value: its annotation, and its Pydantic serializer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from types import NoneType, UnionType
from typing import Annotated, Any, Final, NotRequired, Required, Union, get_args, get_origin, get_type_hints

from simpul.common.cached_property import cached_property
from simpul.common.payload.unions import alias_target, bound_variables, is_record_type, substituted

KEYS = object()
"""Selects the keys of a mapping."""

Step = tuple[type, Any]
"""Leads from a container to one of its parts: the container's class, and a key, an index, a field's name or KEYS."""


class Declaration:
    """What is declared for a value or one part. It caches the declarations of its parts; list items share one."""

    def __init__(self, hints: Iterable[Any], serializer: Any = None, encoders: Mapping[Any, Any] | None = None) -> None:
        """`encoders`: the `json_encoders` of the enclosing model, which are serializers in the form of Pydantic 1."""
        serializers = [serializer]
        choices = [choice for hint in hints for choice in _choices(hint, serializers)]
        for kind, encoder in (encoders or {}).items():
            if any(_derives_from(choice, kind) for choice in choices):
                serializers.append(encoder)
        is_union = any(choice != choices[0] for choice in choices)
        classes = (get_origin(choice) or choice for choice in choices if is_union)
        self.union_members = {member for member in classes if isinstance(member, type) and member is not object}
        """The classes between which a decoder must choose. `X | None` is no such choice."""
        self.serializer = serializers[-1]
        """The innermost function that the program declares for this part, or for a part that contains it."""
        self._choices = choices
        self._encoders = encoders
        self._has_fields = any(map(_has_fields, choices))
        self._parts: dict[Step, Declaration] = {}

    def at(self, steps: Iterable[Step]) -> Declaration:
        declared = self
        for container, selector in steps:
            is_item = container in (list, dict, tuple) and not declared._has_fields and selector is not KEYS
            step = (container, 0 if is_item else selector)
            part = declared._parts.get(step)
            if part is None:
                part = declared._parts[step] = declared._of_part(*step)
            declared = part
        return declared

    @cached_property
    def has_serializers(self) -> bool:
        """Whether a serializer may apply to this part, or to a part inside it."""
        return bool(self.serializer or self._encoders) or _declare_serializers(self._choices)

    def _of_part(self, container: type, selector: Any) -> Declaration:
        choices = self._choices or [container]  # a record annotates its own fields
        hints = [hint for choice in choices for hint in _hints_of_part(choice, container, selector)]
        decorators = getattr(container, "__pydantic_decorators__", None)
        if decorators is None:
            return Declaration(hints, self.serializer, self._encoders)
        encoders = getattr(container, "model_config", {}).get("json_encoders")
        return Declaration(hints, _serializer_of_field(decorators, selector) or self.serializer, encoders)


def _declare_serializers(hints: Iterable[Any]) -> bool:
    """Searches the annotations at all depths. They may be recursive and unhashable."""
    pending = list(hints)
    seen: list[Any] = []
    serializers: list[Any] = []
    while pending and not serializers:
        for choice in _choices(pending.pop(), serializers):
            origin = get_origin(choice) or choice
            if choice in seen or not isinstance(origin, type):
                continue
            seen.append(choice)
            pending += get_args(choice)
            decorators = getattr(origin, "__pydantic_decorators__", None)
            if decorators is not None:
                encoders = getattr(origin, "model_config", {}).get("json_encoders")
                if decorators.field_serializers or decorators.model_serializers or encoders:
                    return True
            if decorators is not None or is_record_type(origin):
                pending += _field_hints(origin).values()
    return bool(serializers)


def _has_fields(hint: Any) -> bool:
    """Whether each part of such a container has its own annotation."""
    origin = get_origin(hint) or hint
    return ... not in get_args(hint) if origin is tuple else is_record_type(origin)


def _choices(hint: Any, serializers: list[Any]) -> Iterator[Any]:
    """The types that an annotation allows, except None. Adds the functions of its serializers to `serializers`."""
    origin, arguments = get_origin(hint) or hint, get_args(hint)
    if origin in (Union, UnionType):
        for member in arguments:
            yield from _choices(member, serializers)
    elif origin in (Annotated, Required, NotRequired, Final) and arguments:
        hooks = [item for item in arguments[1:] if hasattr(item, "func")]
        serializers += [hook.func for hook in hooks if "Serializer" in type(hook).__name__]
        yield from _choices(arguments[0], serializers)
    elif target := alias_target(origin):
        yield from _choices(substituted(target, bound_variables(hint)), serializers)
    elif hint is not NoneType:
        yield hint


def _hints_of_part(hint: Any, container: type, selector: Any) -> list[Any]:
    """The annotation of a part, if `hint` describes its container and has one."""
    origin, arguments = get_origin(hint) or hint, get_args(hint)
    if not isinstance(origin, type) or not _describes(origin, container):
        return []
    if hasattr(origin, "model_fields") or is_record_type(origin):
        hints = _field_hints(origin)
        name = origin._fields[selector] if hasattr(origin, "_fields") else selector
        return [substituted(hints[name], bound_variables(hint))] if name in hints else []
    if issubclass(container, Mapping):
        at = 0 if selector is KEYS else 1
    else:
        at = selector if origin is tuple and ... not in arguments else 0
    return list(arguments[at : at + 1])


def _describes(origin: type, container: type) -> bool:
    if hasattr(origin, "__required_keys__"):
        return container is dict
    try:
        return issubclass(container, origin)
    except TypeError:  # a protocol
        return False


@lru_cache
def _field_hints(record: Any) -> dict[str, Any]:
    if fields := getattr(record, "model_fields", None) or getattr(record, "__pydantic_fields__", None):
        return {name: field.rebuild_annotation() for name, field in fields.items()}
    with suppress(NameError):  # only type checkers import it
        return get_type_hints(record, include_extras=True)
    return {}


def _serializer_of_field(decorators: Any, name: str) -> Any:
    """The decorated method of a Pydantic model that serializes one of its fields, or None."""
    hooks = list(decorators.model_serializers.values())
    hooks += [hook for hook in decorators.field_serializers.values() if {name, "*"}.intersection(hook.info.fields)]
    return hooks[-1].func if hooks else None


def _derives_from(hint: Any, kind: Any) -> bool:
    return kind == hint or kind in getattr(get_origin(hint) or hint, "__mro__", ())
