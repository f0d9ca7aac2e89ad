"""Compares the query of a POST with its body. An operation takes its fields only from the body.

Messages never have a value from the query, because gateways put credentials there.
"""

import re
from contextlib import suppress
from functools import cached_property
from typing import Any
from urllib.parse import parse_qsl

import msgspec

from simpul_server.api.operation import Operation
from simpul_server.api.remote_caller import RemoteCaller
from simpul_server.error_registry import BodyNotJson, BodyTooLarge, FieldInvalid
from simpul_server.http.codec.body import UNREADABLE, finder, in_utf8, pause_after
from simpul_server.http.codec.body_decoder import TypeChecks
from simpul_server.http.codec.compression import GZIP_BYTES_MIN, long_response
from simpul_server.http.codec.field_hints import FieldHints
from simpul_server.http.exchange import Exchange, RequestHandler
from simpul_server.http.problem import HttpResponse

_DRY_RUN = re.compile(r"dry([-_]?run)?", re.IGNORECASE)
_FALSE_WORDS = ("false", "0", "no", "off", "none", "null")
_OTHER_NUMBER = {"key": "keys", "keys": "key"}
_LIST_INDEX = re.compile(r"(\[\d*\]|\.\d+)$")
"""HTTP libraries write the items of a list as `ids[]`, `ids[0]` or `ids.0`."""
_FINAL_WARNING = re.compile(rb',"warning":"(?:[^"\\]|\\.)*"}\Z')
_WARNING_BYTES_MAX = 1024


class QueryRules:
    """The rules of one operation."""

    def __init__(self, declared: Operation, hints: FieldHints) -> None:
        self.targets = declared.removal_targets
        self.dry_run_field = declared.dry_run_field
        self.hints = hints
        self.fields_in = finder(*hints.names)


class PostQuery:
    """The parameters of one request that name fields of its operation."""

    def __init__(self, rules: QueryRules, target: bytes, body: bytes) -> None:
        self._targets = rules.targets
        self._dry_run_field = rules.dry_run_field
        self._parameters = _parameters_of(target)
        fields = {name: field for name in self._parameters if (field := rules.hints.field_meant_by(name))}
        in_body: list[str] = []
        with suppress(BodyNotJson):  # the endpoint refuses such a body
            in_body = rules.fields_in(in_utf8(body)) if fields else []
        # Beside the field itself, a synonym such as `channel` probably means something else.
        self._fields = {name: field for name, field in fields.items() if name == field or field not in in_body}
        self._ignored = set(self._fields.values()).difference(in_body)

    def compare(self, request: msgspec.Struct) -> None:
        """Raises FieldInvalid if the request would remove something other than what the query names, or if only
        the query asks for a dry run."""
        if self._dry_run_field and not _value_of(request, self._dry_run_field) and self._asks_for_dry_run():
            reason = "only the query asks for a dry run. A POST ignores its query: put it in the body"
            raise FieldInvalid(field=self._dry_run_field, reason=reason)
        for name, field in self._fields.items():
            value, texts = _value_of(request, field), self._parameters[name]
            if _agrees(texts, value):
                continue
            self._ignored.add(field)
            if field in self._targets and any(texts):
                reason = "the query names another target than the body. A POST ignores its query: put it in the body"
                raise FieldInvalid(field=field, reason=reason)

    def _asks_for_dry_run(self) -> bool:
        """A parameter without a value asks for one, too."""
        names = (name for name in self._parameters if _DRY_RUN.fullmatch(name))
        return any(text.lower() not in _FALSE_WORDS for name in names for text in self._parameters[name])

    @property
    def warning(self) -> str | None:
        if not self._ignored:
            return None
        return f"The query of a POST is ignored: only the JSON body can set {', '.join(sorted(self._ignored))}."


def _parameters_of(target: bytes) -> dict[str, list[str]]:
    query = target.partition(b"?")[2].decode(errors="replace")
    parameters: dict[str, list[str]] = {}
    for name, text in parse_qsl(query, keep_blank_values=True):
        parameters.setdefault(_LIST_INDEX.sub("", name), []).append(text)
    return parameters


def _value_of(request: msgspec.Struct, field: str) -> Any:
    values = (getattr(request, name, None) for name in (field, _OTHER_NUMBER.get(field, field)))
    return next((value for value in values if value not in (None, msgspec.UNSET)), None)


def _agrees(texts: list[str], value: Any) -> bool:
    if isinstance(value, list):
        named = {*texts, *",".join(texts).split(",")}
        if all(isinstance(item, str | int) and str(item) in named for item in value):
            return True
    return all(_spells(text, value) for text in texts)


def _spells(text: str, value: Any) -> bool:
    if isinstance(value, str):
        return text in (value, value.replace("+", " "))  # a plus sign that was not escaped
    if isinstance(value, msgspec.Raw):
        return bytes(value) in (text.encode(), msgspec.json.encode(text))
    try:
        return bool(msgspec.json.decode(text.lower() if isinstance(value, bool) else text) == value)
    except UNREADABLE:
        return False


def with_warning(reply: bytes, warning: str) -> bytes:
    """A JSON object with one more field. It is not decoded, so its payloads stay byte for byte."""
    if _FINAL_WARNING.search(reply[-_WARNING_BYTES_MAX:]):  # the operation has a warning of its own
        return b"%b %b}" % (reply.removesuffix(b'"}'), msgspec.json.encode(warning).removeprefix(b'"'))
    separator = b"" if reply == b"{}" else b","
    return b'%b%b"warning":%b}' % (reply[:-1], separator, msgspec.json.encode(warning))


class QueryHandler:
    """Handles an operation's requests that have a query string, so that other requests skip the check of it."""

    def __init__(self, endpoint: RequestHandler, declared: Operation, checks: TypeChecks, body_bytes_max: int) -> None:
        self.operation = endpoint.operation
        self.with_combining: RequestHandler = self
        self._endpoint = endpoint
        self._declared = declared
        self._checks = checks
        self._body_bytes_max = body_bytes_max

    @cached_property
    def _rules(self) -> QueryRules:
        return QueryRules(self._declared, self._checks.hints)

    async def handle(self, exchange: Exchange, caller: RemoteCaller) -> HttpResponse:
        takes_gzip = exchange.head.takes_gzip
        # The response is compressed here rather than by the endpoint, because a warning may be added to it first.
        exchange.head = msgspec.structs.replace(exchange.head, takes_gzip=False)
        status, headers, reply = await self._endpoint.handle(exchange, caller)
        if exchange.warning:
            reply = with_warning(reply, exchange.warning)
        if headers is not None:
            resized = dict(headers) | {b"content-length": b"%d" % len(reply)}
            return status, list(resized.items()), reply
        return await long_response(
            reply, may_compress=takes_gzip and len(reply) >= GZIP_BYTES_MIN and self._checks.has_payloads
        )

    async def decode(self, exchange: Exchange) -> Any:
        if len(exchange.body) > self._body_bytes_max:
            raise BodyTooLarge(limit_bytes=self._body_bytes_max)
        query = PostQuery(self._rules, exchange.head.target, exchange.body)
        await pause_after(exchange.body)
        try:
            request = await self._endpoint.decode(exchange)
            query.compare(request)
        finally:
            exchange.warning = query.warning
        return request
