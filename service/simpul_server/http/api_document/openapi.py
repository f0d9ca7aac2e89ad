"""The OpenAPI 3.1 document, generated from the operations and reads, their types, and the error registry."""

import asyncio
import re
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

import msgspec

from simpul_server import __version__
from simpul_server.api.operation import Example, Operation
from simpul_server.api.read import EventStream, Read, Text, Versioned, read
from simpul_server.api.response_guarantees import GROUP, READ, Guarantee
from simpul_server.api.scope import FOR_EVERYBODY, Needs, describe_needs
from simpul_server.error_registry import (
    BY_CODE,
    FieldInvalid,
    FieldUnknown,
    LockHeld,
    PathEscaped,
    PathNotUnicode,
    RequestIdReused,
)
from simpul_server.errors import SimpulError
from simpul_server.http.api_document import descriptions
from simpul_server.http.api_document.openapi_schemas import REF, Schema, any_of, any_response_of, components
from simpul_server.http.api_document.server_url import DOCUMENT_PATH, server_url
from simpul_server.http.codec.query import parameters_of
from simpul_server.http.endpoints.event_stream import CONTENT_TYPE as EVENT_STREAM
from simpul_server.http.problem import problem
from simpul_server.limits import BODY_BYTES_MAX, NAME_BYTES_MAX
from simpul_server.settings.config import Config


def _errors(codes: str) -> tuple[type[SimpulError], ...]:
    return tuple(BY_CODE[code] for code in codes.split())


_STORE_ERRORS = _errors(
    "store_unavailable store_busy store_loading store_out_of_memory store_read_only store_too_few_replicas "
    "store_disk_failed store_unsettled store_refused store_rights_missing store_unblessed node_removed node_moved "
    "cluster_foreign script_absent clock_ahead fence_missing fence_stale generation_delayed outcome_unknown "
    "internal_error"
)
_KEY_ERRORS = _errors("key_missing key_unknown key_expired scope_missing quota_exceeded keys_unconfirmed")
_ANY_ERRORS = _errors(
    "host_unknown origin_foreign request_malformed request_timeout head_too_large connections_full buffers_full"
)
_REQUEST_ERRORS = _errors("body_not_json encoding_unsupported body_too_large field_invalid field_missing field_unknown")

_ABOUT = f"""Locks, queues and caches. Any node handles any request.

* A request with an unknown field, or with a value outside its range, is refused.
* A null in a request means the same as a missing field. Only `changeTopicSettings` uses it, to reset a setting.
* An empty list means none.
* A refusal is a `Problem`. Its `retry` says whether to send the request again.
* The optional header `Simpul-Request-Id-Ttl-Ms` says for how many milliseconds a request id of a queue or cache
  operation is remembered. Send the time for which you retry, plus a minute. A node uses at least 1000, and at most
  `SIMPUL_OUTCOME_KEEP_MS`, which is also the default. Locks and atomic groups ignore it, so it can always be sent.
* A POST ignores its query. If the query names a field, any response may have the additional string `warning`.
* Later releases may add fields to responses.
* A request body is plain JSON of at most {BODY_BYTES_MAX} bytes, not compressed.
* Long responses are compressed if the client accepts that.
* Requests from pages of other sites are refused, and no CORS headers are sent. Call the API from a program, or from a
  page that the same host serves.
"""
"""New headers are described here. As parameters, they would change the signatures of generated Java methods."""


class Section(NamedTuple):
    """One topic of the API, which is a tag in the document."""

    name: str
    about: str
    operations: tuple[Operation, ...]
    reads: tuple[Read, ...]


_PROBLEM: Schema = {
    "type": "object",
    "description": "A refusal in the format of RFC 9457. Further fields have the values that `detail` mentions.",
    "properties": {
        "type": {"type": "string", "description": "Path of a page that explains this code."},
        "title": {"type": "string", "description": "Short name of the error."},
        "status": {"type": "integer", "format": "int64", "description": "HTTP status of the response."},
        "code": {"type": "string", "description": "Code of the error, for programs."},
        "detail": {"type": "string", "description": "What happened."},
        "action": {"type": "string", "description": "What to do now."},
        "retry": {"$ref": REF.format(name="Retry"), "description": "Whether to send the same request again."},
    },
    "required": ["type", "title", "status", "code", "detail", "action", "retry"],
    "additionalProperties": True,
    "examples": [msgspec.json.decode(problem(LockHeld(resource="r1", holder_count=1, waiters=0))[2])],
}
_RETRY: Schema = {
    "type": "string",
    "enum": ["no", "later", "same-id"],
    "description": "`no`: the same request would be refused again. `later`: nothing was changed, so "
    "it can be sent again later. `same-id`: it may have taken effect, so repeat it "
    "with its `request_id`.",
}
_SERVER_SENT: Schema = {
    "type": "object",
    "description": "One server-sent event.",
    "properties": {
        "id": {"type": "string", "description": "Send it as `Last-Event-ID` to continue after this event."},
        "event": {"type": "string", "description": "What happened."},
        "data": {
            "type": "string",
            "description": "JSON: a LockState for the event `state`, a reason for the "
            "event `gap`, otherwise a LockEvent.",
        },
    },
    "required": ["event", "data"],
}

_JOB_DATA: Schema = {
    "type": "object",
    "description": "The `data` of a message that is a job: which task a worker calls, and with which arguments.",
    "properties": {
        "task": {"type": "string", "description": "Name of the task."},
        "args": {
            "type": ["array", "null"],
            "items": {},
            "description": "Positional arguments. Null means none. A TypeScript producer with a transformer stores "
            'the object `{"$transformed": …}` instead. This schema does not cover such jobs.',
        },
        "kwargs": {
            "type": ["object", "null"],
            "additionalProperties": True,
            "description": "Arguments by name. Null means none.",
        },
    },
    "required": ["task"],
    "examples": [{"task": "add", "args": [1, 2]}],
}
_IGNORED_REQUEST_ID: Schema = {
    "type": "string",
    "minLength": 1,
    "maxLength": NAME_BYTES_MAX,
    "description": "Ignored, because a repeat of this request is harmless.",
}

_KEY = {
    "type": "http",
    "scheme": "bearer",
    "description": "A key from `simpul keys create`. Nodes that are open on their own machine need none.",
}
_IDEMPOTENCY_KEY = {
    "name": "Idempotency-Key",
    "in": "header",
    "description": "Replaces `request_id`: a repeat of the request gets the result of the first one.",
    "schema": {"type": "string", "minLength": 1, "maxLength": 512, "pattern": "^[!-~]+$"},
}

_IF_NONE_MATCH = {
    "name": "If-None-Match",
    "in": "header",
    "description": "ETag of the version that the caller already has.",
    "schema": {"type": "string", "minLength": 1, "pattern": '^(\\*|"[0-9]+")$'},
}
_ETAG = {"ETag": {"description": "The version, in quotes.", "schema": {"type": "string"}}}
_CONDITIONS = (
    {
        "name": "If-Match",
        "in": "header",
        "description": "ETag of the value to replace. It means the same as `if_version`.",
        "schema": {"type": "string", "pattern": '^"[1-9][0-9]{0,14}"$'},
    },
    {
        "name": "If-None-Match",
        "in": "header",
        "description": "`*` stores the value only if the key does not exist, like `if_version` 0.",
        "schema": {"type": "string", "pattern": "^\\*$"},
    },
)
_DOCUMENTED_ELSEWHERE = (GROUP.holds_while, READ.holds_while)
_LINK = re.compile(r"\[([^\]]+)\]\([^)]+\)")


class ApiDocument:
    """The document. It is made at the first request for it, because this takes longer than all the rest of a node's
    start.
    """

    def __init__(self, sections: Sequence[Section]) -> None:
        self._sections = sections
        self._making = asyncio.Lock()
        self._made: dict[str, msgspec.Raw] | None = None

    async def get(self) -> dict[str, msgspec.Raw]:
        """The top-level fields, already encoded."""
        async with self._making:
            if self._made is None:
                self._made = await asyncio.to_thread(self._encode)
        return self._made

    def _encode(self) -> dict[str, msgspec.Raw]:
        return {name: msgspec.Raw(msgspec.json.encode(part)) for name, part in document(self._sections).items()}


@read(DOCUMENT_PATH, name="getApiDocument", needs=FOR_EVERYBODY, example={"openapi": "3.1.0"}, asks_redis=False)
async def openapi(made: ApiDocument, config: Config) -> msgspec.Raw:
    """Describe this API as an OpenAPI 3.1 document."""
    server = {"url": server_url(config), "description": "The node that served this document."}
    return msgspec.Raw(msgspec.json.encode({**await made.get(), "servers": [server]}))


def document(sections: Sequence[Section]) -> dict[str, Any]:
    """The whole document as plain data."""
    operations = [operation for section in sections for operation in section.operations]
    reply_types = [kind for operation in operations for kind in operation.replies]
    reply_types += [
        declared.reply
        for section in sections
        for declared in section.reads
        if issubclass(declared.reply, msgspec.Struct)
    ]
    schemas = components([kind for operation in operations for kind in operation.requests], reply_types)
    for kind in (kind for operation in operations if operation.ignores_request_id for kind in operation.requests):
        schemas[kind.__name__]["properties"]["request_id"] = _IGNORED_REQUEST_ID
    schemas |= {"JobData": _JOB_DATA, "Problem": _PROBLEM, "Retry": _RETRY, "ServerSentEvent": _SERVER_SENT}
    paths: dict[str, Any] = {}
    for section in sections:
        tags = [section.name]
        paths |= {declared.path: {"post": {**_post(declared), "tags": tags}} for declared in section.operations}
        paths |= {declared.path: {"get": {**_get(declared), "tags": tags}} for declared in section.reads}
    return {
        "openapi": "3.1.0",
        "info": {
            "title": "Simpul",
            "version": __version__,
            "description": _ABOUT,
            "contact": {"name": "Whoever runs this cluster"},
        },
        "servers": [{"url": "http://127.0.0.1:8001", "description": "The first node of `make run`."}],
        "security": [{}, {"key": []}],
        "tags": [{"name": section.name, "description": section.about} for section in sections],
        "paths": paths,
        "components": {
            "schemas": schemas,
            "securitySchemes": {"key": _KEY},
        },
        # `data` may be any JSON, so no field refers to this schema.
        "x-job-data": {"$ref": REF.format(name="JobData")},
    }


def _describe_guarantee(guarantee: Guarantee, needs: Needs) -> str:
    """The guarantee of an operation. Its links are removed, because they lead to pages of the reference."""
    has_condition = guarantee.holds_while not in ("always", *_DOCUMENTED_ELSEWHERE)
    promised = _LINK.sub(r"\1", guarantee.promise) + f" This holds while {guarantee.holds_while}." * has_condition
    return f"{promised}\n\n{describe_needs(needs)}"


def _post(operation: Operation) -> dict[str, Any]:
    has_request_id = "request_id" in operation.request.__struct_fields__
    errors = (
        *operation.errors,
        *_ANY_ERRORS,
        *_REQUEST_ERRORS,
        *_KEY_ERRORS,
        *((RequestIdReused,) if has_request_id else ()),
        *_STORE_ERRORS,
    )
    examples = (*operation.examples, *(operation.variant.examples if operation.variant else ()))
    described: dict[str, Any] = {
        "operationId": operation.name,
        "summary": operation.summary,
        "description": _describe_guarantee(operation.guarantee, operation.needs),
        "requestBody": {
            "required": True,
            "content": {
                "application/json": {
                    "schema": any_of(operation.requests),
                    "examples": _numbered(example.request for example in examples),
                }
            },
        },
        "responses": _responses(_json_content(operation.replies, examples), errors),
    }
    if has_request_id:
        described["parameters"] = [_IDEMPOTENCY_KEY, *(_CONDITIONS if operation.takes_condition else ())]
    return described


def _json_content(kinds: tuple[type[msgspec.Struct], ...], examples: Iterable[Example]) -> dict[str, Any]:
    responses = (msgspec.json.decode(msgspec.json.encode(example.response)) for example in examples)
    return {"application/json": {"schema": any_response_of(kinds), "examples": _numbered(responses)}}


def _numbered(examples: Iterable[Any]) -> dict[str, Any]:
    """The examples, with the same number for a request and its response."""
    return {str(number): {"value": value} for number, value in enumerate(examples, 1)}


def _get(declared: Read) -> dict[str, Any]:
    in_query = parameters_of(declared)
    errors = (
        *declared.errors,
        *((PathEscaped, PathNotUnicode) if declared.name_field else ()),
        *((FieldInvalid, FieldUnknown) if in_query else ()),
        *_ANY_ERRORS,
        *(_KEY_ERRORS if declared.needs else ()),
        *(_STORE_ERRORS if declared.asks_redis else ()),
    )
    fields = {field.name: field.type for field in msgspec.structs.fields(declared.request)}
    described: dict[str, Any] = {
        "operationId": declared.name,
        "summary": declared.summary,
        "description": _describe_guarantee(declared.guarantee, declared.needs),
        "responses": _responses(_content_of(declared), errors),
        "parameters": [
            *(
                _parameter(declared, name, "path", msgspec.json.schema(fields[name]))
                for name in fields
                if name == declared.name_field
            ),
            *(_parameter(declared, name, "query", schema) for name, schema in in_query),
        ],
    }
    if not declared.needs:
        described["security"] = []
    if not described["parameters"]:
        del described["parameters"]
    if declared.reply is Versioned:
        described["parameters"].append(_IF_NONE_MATCH)
        described["responses"]["200"]["headers"] = _ETAG
        described["responses"]["304"] = {"description": "The caller already has this version.", "headers": _ETAG}
    return described


def _parameter(declared: Read, name: str, place: str, schema: Schema) -> dict[str, Any]:
    text = descriptions.of_field(declared.request, name, schema.pop("description", ""))
    return {"name": name, "in": place, "required": place == "path", "description": text, "schema": schema}


def _content_of(declared: Read) -> dict[str, Any]:
    if issubclass(declared.reply, EventStream):
        return {EVENT_STREAM: {"schema": {"$ref": REF.format(name="ServerSentEvent")}}}
    if issubclass(declared.reply, msgspec.Struct):
        return _json_content((declared.reply,), [Example({}, declared.example)])
    media, schema = {
        Text: ("text/plain", {"type": "string"}),
        Versioned: ("application/json", {}),
        msgspec.Raw: ("application/json", {"type": "object"}),
    }[declared.reply]
    return {media: {"schema": schema, "examples": _numbered([declared.example])}}


def _responses(ok: dict[str, Any], errors: Iterable[type[SimpulError]]) -> dict[str, Any]:
    """One entry for each status, with the error codes that have it."""
    found: dict[str, Any] = {"200": {"description": "Done.", "content": ok}}
    by_status: dict[int, list[str]] = {}
    for error in errors:
        by_status.setdefault(error.status, []).append(error.code)
    for status, codes in sorted(by_status.items()):
        found[str(status)] = {
            "description": "Refused: " + ", ".join(f"`{code}`" for code in codes) + ".",
            "content": {"application/problem+json": {"schema": {"$ref": REF.format(name="Problem")}}},
        }
    return found
