"""The modules of the client that are generated: its requests and replies, and the blocking copies of async modules.

The client imports nothing from the service, so it needs its own copies of the API's types.
"""

import json
from collections.abc import Iterator
from typing import cast

import msgspec
from msgspec import inspect

from simpul_server import limits
from simpul_server.catalog import OPERATIONS
from simpul_server.queue.admin.settings import TopicSettings
from simpul_server.queue.listing.list_topics import TopicList
from simpul_server.queue.schedules.list_schedules import SchedulePage
from tools.generate import blocking_client

_DEFAULTS = "".join(
    f"    {json.dumps(name)}: {json.dumps(value) if isinstance(value, str) else value},\n"
    for name, value in msgspec.to_builtins(TopicSettings()).items()
)
_HEAD = f'''"""The client's request and response types. The fields are those of docs/reference/api.md.

A field that is None is not sent. Made from the operations of simpul_server/catalog.py by `make generate`; do not edit.
"""

from __future__ import annotations

from typing import ClassVar

from msgspec import UNSET, Raw, Struct, UnsetType


class Request(Struct, kw_only=True, omit_defaults=True):
    """Sent as the body of a POST to `path`."""

    path: ClassVar[str]


ACK_BATCH_MAX = {limits.ACK_BATCH_MAX}
BODY_BYTES_MAX = {limits.BODY_BYTES_MAX}
CACHE_TTL_MS_MAX = {limits.CACHE_TTL_MS_MAX}
CONCURRENCY_MAX = {limits.CONCURRENCY_MAX}
CONSUME_BATCH_MAX = {limits.CONSUME_BATCH_MAX}
CONSUME_WAIT_S_MAX = {limits.CONSUME_WAIT_MS_MAX / 1000}
MAX_DELIVERIES_MAX = {limits.MAX_DELIVERIES_MAX}
DELAY_S_MAX = {limits.DELAY_MS_MAX / 1000}
FILL_S_MAX = {limits.FILL_MS_MAX / 1000}
FILL_TOKEN_S = {limits.FILL_TOKEN_MS / 1000}
GET_MANY_MAX = {limits.MGET_MAX}
INVALIDATE_BATCH_MAX = {limits.INVALIDATE_BATCH_MAX}
LOCK_HOLD_MS_MAX = {limits.LOCK_HOLD_MS_MAX}
LOCK_WAIT_S_MAX = {limits.LOCK_WAIT_S_MAX}
NACK_ERROR_LENGTH_MAX = {limits.NACK_ERROR_LENGTH_MAX}
NAME_BYTES_MAX = {limits.NAME_BYTES_MAX}
PAYLOAD_DEPTH_MAX = {limits.PAYLOAD_DEPTH_MAX}
MESSAGE_HEADERS_MAX = {limits.HEADERS_MAX}
MESSAGE_HEADERS_BYTES_MAX = {limits.HEADERS_BYTES_MAX}
PROGRESS_BYTES_MAX = {limits.PROGRESS_BYTES_MAX}
STEP_BYTES_MAX = {limits.STEP_BYTES_MAX}
STEPS_MAX = {limits.STEPS_MAX}
JOURNAL_BYTES_MAX = {limits.JOURNAL_BYTES_MAX}
SENT_RECORDS_BYTES_MAX = {limits.SENT_RECORDS_BYTES_MAX}
STREAM_BYTES_MAX = {limits.STREAM_BYTES_MAX}
STREAM_VALUE_BYTES_MAX = {limits.STREAM_VALUE_BYTES_MAX}
RESULT_BYTES_MAX = {limits.PAYLOAD_BYTES_MAX}
HEARTBEAT_TOPICS_MAX = {limits.HEARTBEAT_TOPICS_MAX}
RATE_MAX = {limits.RATE_MAX}
PER_MS_MAX = {limits.PER_MS_MAX}
RESERVE_S_MAX = {limits.PER_MS_MAX / 1000}
PUT_MANY_MAX = {limits.MPUT_MAX}
PUBLISH_BATCH_MAX = {limits.PUBLISH_BATCH_MAX}
TRACEBACK_CHARS_MAX = {limits.TRACEBACK_CHARS_MAX}
TOPIC_LIST_MAX = {limits.TOPIC_LIST_MAX}
"""The longest waits of one request, and the most that it can hold."""

TOPIC_DEFAULTS = {{
{_DEFAULTS}}}
"""The settings of a topic for which nobody has chosen any."""
'''


def _api_types() -> str:
    parts, known = [_HEAD], set[type]()
    for operation in OPERATIONS:
        for kind in operation.requests:
            parts += _classes(kind, known, path=operation.path)
        for kind in operation.replies:
            parts += _classes(kind, known)
    for kind in (TopicList, SchedulePage):  # the replies to GET requests that the client decodes completely
        parts += _classes(kind, known)
    return "".join(parts)


def _classes(kind: type, known: set[type], path: str = "") -> Iterator[str]:
    """The code of a class, after the classes that it needs."""
    if kind in known:
        return
    known.add(kind)
    described = cast(inspect.StructType, inspect.type_info(kind))
    for part in _structs_in(described):
        yield from _classes(part, known)
    is_sent = bool(path) or described.forbid_unknown_fields
    options = ["Request"] if path else ["Struct", "kw_only=True", *(["omit_defaults=True"] if is_sent else [])]
    if described.tag_field:
        options += [f'tag_field="{described.tag_field}"', f'tag="{described.tag}"']
    yield f"\n\nclass {kind.__name__}({', '.join(options)}):\n"
    if path:
        yield f'    path = "{path}"\n'
    for field in described.fields:
        annotation, default = _annotation(field.type), ""
        if not field.required:
            annotation = annotation.removesuffix(" | None")
            # For raw JSON, a missing value could not be distinguished from a null.
            absent = ("UnsetType", "UNSET") if annotation == "Raw" else ("None", "None")
            annotation, default = f"{annotation} | {absent[0]}", f" = {absent[1]}"
        yield f"    {field.encode_name}: {annotation}{default}\n"
    if not described.fields and not path:
        yield "    pass\n"


def _structs_in(described: inspect.StructType) -> Iterator[type]:
    waiting: list[inspect.Type] = [field.type for field in described.fields]
    while waiting:
        info = waiting.pop(0)
        match info:
            case inspect.StructType():
                yield info.cls
            case inspect.Metadata():
                waiting.append(info.type)
            case inspect.ListType():
                waiting.append(info.item_type)
            case inspect.DictType():
                waiting.append(info.value_type)
            case inspect.UnionType():
                waiting += info.types


def _annotation(kind: inspect.Type) -> str:  # noqa: PLR0911 - a table
    match kind:
        case inspect.Metadata():
            return _annotation(kind.type)
        case inspect.UnionType():
            return " | ".join(sorted(map(_annotation, kind.types), key="None".__eq__))
        case inspect.ListType():
            return f"list[{_annotation(kind.item_type)}]"
        case inspect.DictType():
            return f"dict[{_annotation(kind.key_type)}, {_annotation(kind.value_type)}]"
        case inspect.StructType():
            return kind.cls.__name__
        case inspect.LiteralType():
            # A node of a newer release may respond with a new value.
            return type(kind.values[0]).__name__
    plain = {
        inspect.StrType: "str",
        inspect.IntType: "int",
        inspect.FloatType: "float",
        inspect.BoolType: "bool",
        inspect.NoneType: "None",
        inspect.RawType: "Raw",
    }
    return plain[type(kind)]


FILES = {"client/simpul/api_types.py": _api_types, **blocking_client.FILES}
