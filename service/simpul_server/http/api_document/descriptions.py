"""The descriptions of types and fields in the API document. They come from the docstrings below them in the source.

A name has the same meaning everywhere in a topic of the API. So it is described once, and again only where its meaning
differs. `fields.py` of each topic describes the names that many requests or responses have.
"""

import inspect
import sys
from collections.abc import Iterator
from functools import cache
from typing import Any, Literal, get_args, get_origin

import msgspec

from simpul_server.settings.docstrings import constant_texts, field_texts

Struct = type[msgspec.Struct]
Choices = dict[tuple[str, ...], tuple[str, str]]
"""Sets of possible values, with the name and the description of each set."""


def of_field(kind: Struct, field: str, of_its_type: str) -> str:
    """The description of a field by its name in JSON. `of_its_type` is the description in its annotation."""
    name = dict(zip(kind.__struct_encode_fields__, kind.__struct_fields__, strict=True)).get(field, field)
    bases = [base for base in kind.__mro__ if base.__module__.startswith("simpul_server.")]
    own = [field_texts(base).get(name) for base in bases]
    is_request = kind.__struct_config__.forbid_unknown_fields
    common = (text for base in bases for text in _elsewhere(base.__module__, name, is_request=is_request))
    return next((text for text in (*own, of_its_type, *common) if text), "")


def choices_in(kinds: list[Struct]) -> Choices:
    """Sets of values that have a name, such as `LockMode`. A value belongs to only one set, because Go makes a constant
    of each. MessageState comes first: generated clients have this name, and other sets have "dead", too.
    """
    modules = dict.fromkeys(base.__module__ for kind in kinds for base in kind.__mro__)
    named = [
        (name, get_args(value))
        for module in modules
        for name, value in vars(sys.modules[module]).items()
        if get_origin(value) is Literal and all(isinstance(word, str) for word in get_args(value))
    ]
    found: Choices = {}
    for name, words in sorted(named, key=lambda item: item[0] != "MessageState"):
        if not any(word in known for known in found for word in words):
            found[tuple(sorted(words))] = (name, _of_words(name))
    return found


def _of_words(name: str) -> str:
    """The description of a set of values, which may be imported where it is used."""
    modules = (module for module in sorted(sys.modules) if module.startswith("simpul_server."))
    return next((texts[name] for module in modules if name in (texts := constant_texts(module))), "")


def structs_in(kinds: list[Struct]) -> dict[str, Struct]:
    """These types and the types of their fields, by name."""
    found: dict[str, Struct] = {}

    def visit(kind: Any) -> None:
        if isinstance(kind, msgspec.inspect.StructType):
            if kind.cls.__name__ in found:
                return
            found[kind.cls.__name__] = kind.cls
            for field in kind.fields:
                visit(field.type)
        inner = [getattr(kind, name, None) for name in ("type", "item_type", "value_type")]
        for child in (*inner, *getattr(kind, "types", ())):
            if child is not None:
                visit(child)

    for kind in kinds:
        visit(msgspec.inspect.type_info(kind))
    return found


def _elsewhere(module: str, name: str, *, is_request: bool) -> Iterator[str]:
    """The description of a name from elsewhere: the one for the whole topic, else the first one in the module, else the
    common one of all other fields with this name. A response often repeats fields of its request."""
    noun = ".".join(module.split(".")[:2])
    fields = sys.modules.get(f"{noun}.fields")
    yield getattr(fields, "REQUEST_TEXTS" if is_request else "RESPONSE_TEXTS", {}).get(name, "")
    for modules in (frozenset([module]), _modules(noun)):
        for wanted in (is_request, True):
            texts = [field_texts(kind)[name] for kind in _structs(modules, wanted) if name in field_texts(kind)]
            if texts and (len(modules) == 1 or len(set(texts)) == 1):
                yield texts[0]


@cache
def _modules(noun: str) -> frozenset[str]:
    """The modules of a topic. All are imported by then, because operations are declared before the document is made."""
    return frozenset(module for module in sys.modules if module.startswith(f"{noun}."))


@cache
def _structs(modules: frozenset[str], is_request: bool) -> list[Struct]:
    """The structs for requests, or those for responses."""
    kinds = [kind for module in sorted(modules) for kind in vars(sys.modules[module]).values() if inspect.isclass(kind)]
    structs = [kind for kind in kinds if issubclass(kind, msgspec.Struct) and kind.__module__ in modules]
    return [kind for kind in structs if kind.__struct_config__.forbid_unknown_fields == is_request]
