"""Reads the reply of a script by the names in its header.

For each reply code of a script, a reader is generated once as Python source, because it runs with every call. Callers
use the names in the scripts of their own release, even if the script of another release replies.
"""

from collections.abc import Callable, Mapping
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
_READ = {"": "{}", "digits": "int({} or 0)", "text": "{}.decode()", "bytes": "{}", "array": "{}"}
"""How a value is read, by its kind."""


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
    wanted = sent if wanted is None else wanted
    names: dict[str, Any] = {"made": _class(code, wanted, Reply, {"code": code, "is_ok": code == OK})}
    sources = {value.name: f"reply[{at}]" for at, value in enumerate(sent, 1)}
    if sent and sent[-1].is_list:
        sources[sent[-1].name] = _REST  # its values are in the reply itself, one after the other
    read: ReadReply = eval(f"lambda reply: {_call('made', wanted, sent, sources, names)}", names)  # noqa: S307 - made of checked names
    absent = [0 if value.kind == "" else b"" for value in sent if value.is_optional]
    if not absent:
        return read
    least = 1 + len(sent) - sent[-1].is_list - len(absent)
    return lambda reply: read(reply + absent[len(reply) - least :])


_REST = "reply"


def _call(
    made: str, wanted: tuple[Value, ...], sent: tuple[Value, ...], sources: Mapping[str, str], names: dict[str, Any]
) -> str:
    """Python source that makes an object of the sent values. `names` gets the classes of records."""
    by_name = {value.name: value for value in sent}
    arguments = []
    for value in wanted:
        found = by_name.get(value.name)
        if found is None and value.is_optional:
            arguments.append('""' if value.kind == "text" else "b''" if value.kind == "bytes" else "0")
        elif found is None or found.is_list != value.is_list:
            raise Unfit(f"the value {value.name} of its reply")
        elif found.is_list:
            source = sources[value.name]
            arguments.append(_list(value, found, source, len(sent) if source == _REST else 0, names))
        else:
            arguments.append(_READ[found.kind].format(sources[value.name]))
    return f"{made}({', '.join(arguments)})"


def _list(wanted: Value, sent: Value, source: str, first: int, names: dict[str, Any]) -> str:
    """Python source for a list whose values begin at `first`."""
    record, size = wanted.name.capitalize(), len(sent.items) or 1
    if sent.items:
        names[record] = _class(record, wanted.items, Record, {})
    elif _READ[sent.kind] == "{}":
        return f"{source}[{first}:]"

    def element(at: str) -> str:
        if not sent.items:
            return _READ[sent.kind].format(f"{source}[{at}]")
        places = {item.name: f"{source}[{at} + {number}]" for number, item in enumerate(sent.items)}
        return _call(record, wanted.items, sent.items, places, names)

    # Most lists have one element. For that, a loop would cost more than everything else here.
    every = f"[{element('at')} for at in range({first}, len({source}), {size})]"
    return f"[{element(str(first))}] if len({source}) == {first + size} else {every}"


def _class(name: str, values: tuple[Value, ...], base: type, namespace: dict[str, Any]) -> type:
    fields = [(value.name, Any) for value in values]
    return msgspec.defstruct(name, fields, bases=(base,), namespace=namespace, gc=False)
