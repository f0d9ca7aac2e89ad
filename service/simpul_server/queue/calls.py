"""Read the call in a job's payload, for lists and searches. The payload is that of a task of Simpul, Django or Celery.

Arguments stay JSON text, because decoding would round numbers and be slow for large ones.
"""

import json
import re
from base64 import b64decode
from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple

import msgspec

_SHOWN_MAX = 500
_STRING = r""""(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?"""
_TOKEN = re.compile(rf"({_STRING})(: )?|[\[\](){{}}]|\b(?:true|false|null)\b")
_NON_ASCII = re.compile(r"\\\\|((?:\\u(?!00[0-7])[0-9a-fA-F]{4}|\\/)+)")
_CONSTANTS = {"true": "True", "false": "False", "null": "None"}
_decode_string = json.JSONDecoder(strict=False).decode


class Call(NamedTuple):
    text: str
    """For people: `fulfil(4711, express=True)`. A long one is cut."""
    parts: Iterator[str]
    """The task and all arguments, without the escapes of JSON; for Celery also the task's id. Computed lazily."""


class _CeleryHeaders(msgspec.Struct):
    task: str = ""
    id: str | None = None
    argsrepr: str | None = None
    kwargsrepr: str | None = None


class _CeleryBody(msgspec.Struct, array_like=True):
    args: msgspec.Raw
    kwargs: msgspec.Raw


class _Properties(msgspec.Struct):
    body_encoding: str


class _Envelope(msgspec.Struct):
    """A message of kombu."""

    headers: _CeleryHeaders
    body: str
    properties: _Properties


class _TaskCall(msgspec.Struct):
    task: str
    args: msgspec.Raw = msgspec.Raw(b"[]")
    kwargs: msgspec.Raw = msgspec.Raw(b"{}")


class _Job(_TaskCall, forbid_unknown_fields=True):
    """Data with further fields is no call, because the call would hide them."""


class _CeleryTask(_TaskCall):
    """The body in Celery's protocol 1."""

    id: str = ""


def call_of(data: msgspec.Raw) -> Call | None:
    """None if the payload is no call."""
    try:
        return _task_call(msgspec.json.decode(data, type=_Job))
    except ValueError:
        try:
            return _celery_call(msgspec.json.decode(data, type=_Envelope))
        except (ValueError, RecursionError):  # nothing limits the depth of an encoded body
            return None


def spaced(data: msgspec.Raw) -> str:
    """JSON on one line, with a space after each comma and colon."""
    return msgspec.json.format(data, indent=0).decode(errors="replace")


def unescaped(text: str) -> str:
    """JSON with each escape replaced by its character."""
    if "\\" not in text:
        return text
    escaped = text.replace("\\\\", "\\u005c").replace('\\"', '"').replace('"', '\\"')
    return str(_decode_string(f'"{escaped}"'))


def _task_call(call: _TaskCall, *other_parts: str) -> Call:
    args, kwargs = spaced(call.args), spaced(call.kwargs)
    return Call(_format(call.task, args, kwargs), chain((call.task, *other_parts), map(unescaped, (args, kwargs))))


def _celery_call(envelope: _Envelope) -> Call:
    """The text prefers the headers, in which a caller may have hidden secret arguments. They may be cut."""
    headers = envelope.headers
    encoded = b64decode(envelope.body) if envelope.properties.body_encoding == "base64" else envelope.body
    if not headers.task:
        task = msgspec.json.decode(encoded, type=_CeleryTask)
        return _task_call(task, task.id)
    try:
        body = msgspec.json.decode(encoded, type=_CeleryBody)
        args, kwargs = spaced(body.args), spaced(body.kwargs)
    except (ValueError, RecursionError):  # compressed, too deeply nested, or of another serializer
        args = kwargs = ""
    shown = headers.argsrepr or args, headers.kwargsrepr or kwargs
    parts = chain((headers.task, headers.id or "", *shown), map(unescaped, (args, kwargs)))
    return Call(_format(headers.task, *shown), parts)


def _format(task: str, args: str, kwargs: str) -> str:
    text = f"{task}({', '.join(filter(None, (_arguments(args), _arguments(kwargs))))})"
    return text if len(text) <= _SHOWN_MAX else text[: _SHOWN_MAX - 1] + "…"


def _arguments(container: str) -> str:
    """The items of a list or a dictionary, given as JSON or as Python's repr, as they are written in a call."""
    if container[:1] + container[-1:] in ("[]", "()", "{}"):
        container = container[1:-1].removesuffix(",")
    depth = 0

    def rewrite(token: re.Match[str]) -> str:
        nonlocal depth
        if token[1]:
            return f"{token[1][1:-1]}=" if token[2] and not depth else token[0]
        depth += (token[0] in "[({") - (token[0] in "])}")
        return _CONSTANTS.get(token[0], token[0])

    # The escapes of one character have up to 12 characters, and a name loses half of its characters at most.
    readable = _NON_ASCII.sub(_characters, container[: 24 * _SHOWN_MAX]) if "\\" in container else container
    return _TOKEN.sub(rewrite, readable[: 2 * _SHOWN_MAX])


def _characters(escapes: re.Match[str]) -> str:
    return unescaped(escapes[1]).encode(errors="replace").decode() if escapes[1] else escapes[0]
