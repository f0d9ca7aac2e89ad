"""Converts the array that a script returns into an object whose attributes have the names in the script's header.

During an upgrade, the script that replies may be of another release. In this module, `sent` describes the values in
that script's header, and `wanted` describes those that this release's callers read. They are matched by name.
"""

from collections.abc import Callable, Iterable
from operator import itemgetter
from typing import TYPE_CHECKING, Any, ClassVar

import msgspec

from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.lua_build.lua_header import OK, Value, values_of


class Unfit(Exception):
    """A call does not work with this version of the script. The message says why."""


class Reply(msgspec.Struct, gc=False):
    """The reply of a script. Its values are attributes, with the names in the header."""

    code: ClassVar[str]
    is_ok: ClassVar[bool]

    if TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any: ...


class Record(msgspec.Struct, gc=False):
    """One entry of a list in a reply. Its values are attributes, with the names in the header."""

    if TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any: ...


ReadReply = Callable[[list[Any]], Reply]
_Getter = Callable[[list[Any]], Any]
"""Takes one value out of an array that Redis has sent."""

_CONVERTERS: dict[str, Callable[[Any], Any]] = {"digits": lambda digits: int(digits or 0), "text": bytes.decode}
"""The conversion for each type of value in a header. Values of other types stay as Redis sends them."""


def readers_of(own: LuaScript, active: LuaScript) -> dict[bytes, ReadReply]:
    """The readers by reply code. Raises Unfit.

    `own` is the script of this release, whose names callers use. `active` is the script that replies.
    """
    known = {reply.code: values_of(reply.values) for reply in own.replies}
    return {
        reply.code.encode(): _reader(reply.code, known.get(reply.code), values_of(reply.values))
        for reply in active.replies
    }


def _reader(code: str, wanted: tuple[Value, ...] | None, sent: tuple[Value, ...]) -> ReadReply:
    """Build the function that reads replies with this code. `wanted` is None if this release does not know the code."""
    wanted = sent if wanted is None else wanted
    reply_class = _class(code, wanted, Reply, {"code": code, "is_ok": code == OK})
    getters = [_getter(value, sent) for value in wanted]
    # A script may leave out optional values at the end.
    padding = [0 if value.kind == "" else b"" for value in sent if value.is_optional]
    ends_with_list = bool(sent) and sent[-1].is_list
    shortest = 1 + len(sent) - len(padding) - int(ends_with_list)

    def read(array: list[Any]) -> Reply:
        if padding:
            array = array + padding[len(array) - shortest :]
        values = []
        for get in getters:  # a loop is faster than a comprehension, which costs a function call
            values.append(get(array))
        reply: Reply = reply_class(*values)
        return reply

    return read


def _getter(wanted: Value, sent: tuple[Value, ...]) -> _Getter:
    """The function that takes one value out of a reply. Raises Unfit."""
    index = _index_of(wanted, sent)
    if index is None:
        return lambda _: _empty(wanted)
    value = sent[index]
    position = index + 1  # the code comes first
    if value.is_list:
        # The elements of a list at the end are in the reply itself. Any other list is an array of its own.
        return _list_getter(wanted, value, slice(position, None) if value is sent[-1] else position)
    convert = _CONVERTERS.get(value.kind)
    if convert is None:
        return itemgetter(position)
    return lambda array: convert(array[position])


def _list_getter(wanted: Value, sent: Value, position: int | slice) -> _Getter:
    if sent.items:
        return _records_getter(wanted, sent, position)
    convert = _CONVERTERS.get(sent.kind)
    if convert is None:
        return itemgetter(position)
    return lambda array: list(map(convert, array[position]))


def _records_getter(wanted: Value, sent: Value, position: int | slice) -> _Getter:
    """Build the function that takes a list of records out of a reply.

    The records arrive as one flat list. It is sliced into columns, so that a batch needs no Python loop over records.
    """
    record_class = _class(wanted.name.capitalize(), wanted.items, Record, {})
    columns = [_column_getter(item, sent.items) for item in wanted.items]
    size = len(sent.items)
    is_unchanged = wanted.items == sent.items and not any(item.kind in _CONVERTERS for item in sent.items)

    def get_records(array: list[Any]) -> list[Record]:
        values = array[position]
        if is_unchanged and len(values) == size:  # a fast path for one record, as in the read of one cache key
            return [record_class(*values)]
        if not values:
            return []
        if len(values) % size:
            raise IndexError(f"the last record of {sent.name} is incomplete")
        return list(map(record_class, *[get_column(values) for get_column in columns]))

    return get_records


def _column_getter(wanted: Value, sent: tuple[Value, ...]) -> Callable[[list[Any]], Iterable[Any]]:
    """The function that takes one value of each record out of the flat list. Raises Unfit."""
    index = _index_of(wanted, sent)
    if index is None:
        return lambda values: [_empty(wanted)] * (len(values) // len(sent))
    column = slice(index, None, len(sent))
    convert = _CONVERTERS.get(sent[index].kind)
    if convert is None:
        return itemgetter(column)
    return lambda values: map(convert, values[column])


def _index_of(wanted: Value, sent: tuple[Value, ...]) -> int | None:
    """The index of a value among the sent ones; None if it is optional and not sent. Raises Unfit."""
    index = {value.name: index for index, value in enumerate(sent)}.get(wanted.name)
    if index is None and wanted.is_optional:
        return None
    if index is None or sent[index].is_list != wanted.is_list:
        raise Unfit(f"the value {wanted.name} of its reply")
    return index


def _empty(value: Value) -> object:
    return {"text": "", "bytes": b""}.get(value.kind, 0)


def _class(name: str, values: tuple[Value, ...], base: type, namespace: dict[str, Any]) -> type:
    fields = [(value.name, Any) for value in values]
    return msgspec.defstruct(name, fields, bases=(base,), namespace=namespace, gc=False)
