"""Checks script replies against their headers, and decodes them as callers do."""

from collections.abc import Sequence
from functools import cache, lru_cache
from typing import Any

from simpul_server.store.lua_build.bundle import LuaScript, shipped
from simpul_server.store.lua_build.lua_header import Value, values_of
from simpul_server.store.scripts.script_call import Commands, commands_of
from simpul_server.store.scripts.script_reply import Reply

_values_of = cache(values_of)
_commands_of = lru_cache(maxsize=512)(commands_of)  # `make mutants` builds thousands of scripts


def kept_commands_of(own: LuaScript, active: LuaScript) -> Commands:
    """A cached `commands_of`. Generating the functions of a script takes longer than calling it."""
    made = _commands_of(own, active)
    return made._replace(readers=dict(made.readers))  # callers remove some


def read_reply(script_name: str, reply: list[Any]) -> Reply:
    """What `Scripts.call` returns when Redis replies this."""
    script = shipped().scripts[script_name]
    return _commands_of(script, script).readers[reply[0]](reply)


def check_reply(script: LuaScript, reply: list[Any]) -> None:
    """Each value is of the kind that the header says, and none is missing or too many."""
    code, *sent = reply
    declared = next((one for one in script.replies if one.code.encode() == code), None)
    assert declared, f"{script.name} replies {code}, which its header does not declare"
    values = _values_of(declared.values)
    try:
        _check(values, sent)
    except (AssertionError, ValueError) as error:
        raise AssertionError(f"{script.name} replies {reply[:20]}, declared is {declared.values}: {error}") from None


def _check(values: Sequence[Value], sent: list[Any]) -> None:
    if values and values[-1].is_list:
        places = len(values) - 1
        sent = [*sent[:places], sent[places:]]
    if values and values[-1].is_list and not sent[-1]:
        values, sent = values[:-1], sent[:-1]  # those before an empty list may be missing
    required = sum(not value.is_optional for value in values)
    assert required <= len(sent) <= len(values), f"{len(sent)} values"
    for value, one in zip(values, sent, strict=False):
        if value.items:
            assert len(one) % len(value.items) == 0, f"{len(one)} values in {value.name}"
            for at in range(0, len(one), len(value.items)):
                _check(value.items, one[at : at + len(value.items)])
        else:
            for each in one if value.is_list else [one]:
                assert _is_of_kind(value.kind, each), f"{value.name} is {each!r}"


def _is_of_kind(kind: str, value: Any) -> bool:
    if kind == "":
        return isinstance(value, int)
    if kind == "array":
        return isinstance(value, list)
    if not isinstance(value, bytes):
        return False
    return kind == "bytes" or (value.decode().isascii() if kind == "text" else value == b"" or int(value) is not None)
