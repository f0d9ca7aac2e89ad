"""Checks the replies in Lua code against their declarations: each must have the declared number of values."""

import re
from collections.abc import Mapping

from simpul_server.store.lua_build.lua_header import BundleError, Reply, values_of

_REPLY = re.compile(r"\{ ([A-Z][A-Z_]+)\b(?!\s*=[^=])")
_OPEN_END = re.compile(r"[\s,;]*unpack\s*\(")


def check_replies(name: str, code: str, declared: Mapping[str, Reply]) -> None:
    """Check the replies in `code`, which has no strings and comments. Raises BundleError."""
    for found in _REPLY.finditer(code):
        reply = declared.get(found[1].lower())
        if reply is None:
            continue  # the header of the script declares OK for its modules
        values, (count, is_open) = values_of(reply.values), _count(code[found.end() :])
        is_listed = bool(values) and values[-1].is_list
        most = len(values) - is_listed
        is_right = most - sum(value.is_optional for value in values) <= count <= most and not is_open
        if is_listed and not is_right:  # a list may have any length, and is often added later
            is_right = is_open or (count >= most and (count - most) % (len(values[-1].items) or 1) == 0)
        if not is_right:
            near = code[found.start() :].partition("\n")[0]
            raise BundleError(f"{name}: replies {found[1]} with {count} values, declared is '{reply.values}'", near)


def _count(text: str) -> tuple[int, bool]:
    """Counts the values between the code and the brace that ends the reply, and returns whether the last ones are
    unpacked.
    """
    depth, count, last = 0, 0, 0
    for at, character in enumerate(text):
        if character in "({[":
            depth += 1
        elif character in ")}]":
            if depth == 0:
                return count, bool(_OPEN_END.match(text, last, at))
            depth -= 1
        elif character in ",;" and depth == 0:
            # A separator after the last value only ends the line.
            count, last = count + (text[at + 1 :].lstrip()[:1] != "}"), at
    return count, False
