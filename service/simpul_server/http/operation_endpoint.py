"""The endpoint of a POST operation: it decodes the body and the headers that stand for fields, and encodes the reply.

It uses none of Starlette's request wrappers, middleware and response classes, which cost more than the whole Lua call.
"""

import asyncio
from functools import cached_property, lru_cache
from typing import Any

import msgspec

from simpul_server.api.invoke import internal_error, invoke
from simpul_server.api.names import REQUEST_ID_MIN_TTL_MS, REQUEST_ID_TTL_MS
from simpul_server.api.operation import Operation, Services, Variant
from simpul_server.api.remote_caller import CallerGone, RemoteCaller
from simpul_server.error_registry import BodyNotJson, BodyTooLarge, FieldInvalid
from simpul_server.errors import SimpulError
from simpul_server.http.body import (
    FIELD_ERRORS,
    GOT_A_FRACTION,
    UNREADABLE,
    decode,
    finder,
    idempotency_key,
    refusal_of,
)
from simpul_server.http.combining import CombiningHandler
from simpul_server.http.compression import GZIP_BYTES_MIN, GZIPPED, gzipped, holds_payloads, refuse_encoded
from simpul_server.http.conditions import condition_of
from simpul_server.http.endpoint import Endpoint
from simpul_server.http.exchange import Exchange, RequestHandler
from simpul_server.http.field_hints import FieldHints
from simpul_server.http.loose_bodies import LooseFields, decoders_of_whole_numbers, in_utf8
from simpul_server.http.post_query import PostQuery, QueryRules, with_warning
from simpul_server.http.problem import Headers, HttpResponse, headers_of, problem
from simpul_server.http.text_count import TextCount
from simpul_server.limits import INTEGER_MAX
from simpul_server.settings.config import Config

LONG_BYTES = 256 * 1024
"""The size above which a body or response takes several event-loop iterations, so that other requests can run."""
_PACKAGES_WITH_FIXED_TTL = ("simpul_server.lock", "simpul_server.atomic")
"""The packages whose operations ignore the header Simpul-Request-Id-Ttl-Ms.

They keep a request's outcome for the full time, because a late duplicate must not grant or end a hold again.
"""
_REQUEST_ID_TTL_MS_MIN = 1_000
_MAY_FIT_OTHER_FORM = (msgspec.ValidationError, RecursionError)
"""Errors of the decoder for a body that may fit the other form of an operation."""


class _OtherForm:
    """Recognizes and decodes an operation's second request form, such as an acquire with `resources`."""

    def __init__(self, variant: Variant) -> None:
        self._variant = variant
        self._fields_in = finder(variant.field, variant.instead_of)
        self.decoder = msgspec.json.Decoder(variant.request)

    def matches(self, body: bytes) -> bool:
        """Whether a body has this form. Raises FieldInvalid if it has fields of both forms."""
        found = self._fields_in(body)
        if self._variant.field not in found:
            return False
        if self._variant.instead_of in found:
            reason = f"cannot be combined with {self._variant.instead_of}"
            raise FieldInvalid(field=self._variant.field, reason=reason)
        return True


class TypeChecks:
    """The checks that are derived from an operation's request and response types.

    Each is built on first use. Only long or unusual requests need them, and building all of them would take a fifth of
    a node's startup time.
    """

    def __init__(self, declared: Operation) -> None:
        self._requests = declared.requests
        self._replies = declared.replies
        self._ignores_request_id = declared.ignores_request_id

    @cached_property
    def texts(self) -> TextCount:
        return TextCount(*self._requests)

    @cached_property
    def loose(self) -> LooseFields:
        return LooseFields(*self._requests, ignores_request_id=self._ignores_request_id)

    @cached_property
    def hints(self) -> FieldHints:
        return FieldHints(*self._requests)

    @cached_property
    def may_be_long(self) -> bool:
        """Whether a response may be long enough for compression."""
        return holds_payloads(self._replies)


class OperationEndpoint(Endpoint):
    def __init__(self, declared: Operation, services: Services) -> None:
        super().__init__(declared, services)
        self._declared = declared
        self._short_bytes_max = min(self._body_bytes_max, LONG_BYTES)
        self._decoder = msgspec.json.Decoder(declared.request)
        self._encode = msgspec.json.Encoder().encode
        self._variant = _OtherForm(declared.variant) if declared.variant else None
        self._checks = TypeChecks(declared)
        takes_ttl = self.operation.takes_request_id and declared.package not in _PACKAGES_WITH_FIXED_TTL
        self._request_id_ttl_ms_max: int = services[Config].outcome_keep_ms if takes_ttl else 0
        # The result is cached, because a client sends the same header with every request.
        self._request_id_ttl_ms = lru_cache(maxsize=8)(self._parse_request_id_ttl_ms)
        self.with_query = _QueryHandler(self, self._checks, self._body_bytes_max)
        # A node with middleware accepts no combined requests, because they would bypass middleware that checks or
        # counts each call by its fields.
        if declared.combined_form and not services[Config].middleware:
            self.with_combining = CombiningHandler(self, declared.combined_form, services, self._request_id_ttl_ms)

    async def handle(self, exchange: Exchange, caller: RemoteCaller) -> HttpResponse:
        takes_gzip = exchange.head.takes_gzip  # read now, because the head is freed if the request waits
        try:
            reply = self._encode(await invoke(self.operation, exchange, caller))
            if len(reply) < GZIP_BYTES_MIN:
                return 200, None, reply
            return await _long_response(reply, asks_gzip=takes_gzip and self._checks.may_be_long)
        except SimpulError as error:
            return problem(error, dict(self._declared.refusal) if error.status in (409, 412) else None)
        except CallerGone:
            raise
        except Exception as error:
            return problem(internal_error(error, self._declared.path))

    async def decode(self, exchange: Exchange) -> Any:
        head, body = exchange.head, exchange.body
        if len(body) > self._short_bytes_max:
            if len(body) > self._body_bytes_max:
                raise BodyTooLarge(limit_bytes=self._body_bytes_max)
            body = in_utf8(body)
            await self._check_texts(head.headers, body)
        try:
            request = self._read(body)
        except (BodyNotJson, *FIELD_ERRORS):
            request = await self._read_loosely(head.headers, body)
        if head.has_fields:
            self._read_headers(head.headers, request)
        if head.request_id_ttl_ms is not None:
            REQUEST_ID_TTL_MS.set(self._request_id_ttl_ms(head.request_id_ttl_ms))
            if head.request_id_min_ttl_ms:
                REQUEST_ID_MIN_TTL_MS.set(head.request_id_min_ttl_ms)
        return request

    def _parse_request_id_ttl_ms(self, header: bytes) -> int:
        """Return how long the request's outcome is kept for retries, or 0 for the default. Raises FieldInvalid."""
        if not self._request_id_ttl_ms_max:
            return 0
        digits = header.strip()
        if not digits.isdigit() or len(digits) > len(str(INTEGER_MAX)):
            raise FieldInvalid(field="Simpul-Request-Id-Ttl-Ms", reason="is not a whole number of milliseconds")
        return min(max(int(digits), _REQUEST_ID_TTL_MS_MIN), self._request_id_ttl_ms_max)

    def _read_headers(self, headers: Headers, request: Any) -> None:
        """Adds the headers that stand for fields to the request. Raises FieldInvalid."""
        given = dict(headers)
        if b"idempotency-key" in given and self.operation.takes_request_id:
            _apply_idempotency_key(headers, request)
        if b"if-match" in given or b"if-none-match" in given:
            if not self._declared.takes_condition:
                field = "If-Match" if b"if-match" in given else "If-None-Match"
                raise FieldInvalid(field=field, reason="works only for a put of one value")
            _make_conditional(headers, request)

    def _read(self, body: bytes) -> Any:
        """Decode the body as the operation's usual request, or else as its variant. Raises the errors of `decode`."""
        try:
            return self._decoder.decode(body)
        except UNREADABLE as error:
            if not (isinstance(error, _MAY_FIT_OTHER_FORM) and self._variant and self._variant.matches(body)):
                raise refusal_of(error, body, self._declared.payload_field) from None
        return decode(self._variant.decoder, body, "body")

    async def _read_loosely(self, headers: Headers, body: bytes) -> Any:
        """Decode a body that `_read` has refused by the lenient rules of `loose_bodies`. Raises as `decode` does."""
        try:
            await _pause_after(body)
            body = self._checks.loose.normalized(in_utf8(body))
            await _pause_after(body)
            try:
                return self._read(body)
            except FieldInvalid as error:
                if not str(error.fields["reason"]).endswith(GOT_A_FRACTION):
                    raise
            strict = self._variant.decoder if self._variant and self._variant.matches(body) else self._decoder
            for decoder in decoders_of_whole_numbers(strict):
                await _pause_after(body)
                request = decode(decoder, body, self._declared.payload_field)
        except BodyNotJson:
            refuse_encoded(headers)
            raise
        except FIELD_ERRORS as error:
            raise self._checks.hints.explained(error) from None
        return request

    async def _check_texts(self, headers: Headers, body: bytes) -> None:
        """Refuse a long body with too many strings before it is decoded (see `text_count`). Raises as `decode` does."""
        try:
            self._checks.texts.check(body)
        except UNREADABLE as error:
            refusal = refusal_of(error, body, self._declared.payload_field)
            if isinstance(refusal, BodyNotJson):
                refuse_encoded(headers)
            raise refusal from None
        await asyncio.sleep(0)


class _QueryHandler:
    """Handles an operation's requests that have a query string, so that other requests skip the check of it."""

    def __init__(self, endpoint: OperationEndpoint, checks: TypeChecks, body_bytes_max: int) -> None:
        self.operation = endpoint.operation
        self.with_combining: RequestHandler = self
        self._endpoint = endpoint
        self._checks = checks
        self._body_bytes_max = body_bytes_max

    @cached_property
    def _rules(self) -> QueryRules:
        return QueryRules(self.operation.path, self._checks.hints)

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
        return await _long_response(
            reply, asks_gzip=takes_gzip and len(reply) >= GZIP_BYTES_MIN and self._checks.may_be_long
        )

    async def decode(self, exchange: Exchange) -> Any:
        if len(exchange.body) > self._body_bytes_max:
            raise BodyTooLarge(limit_bytes=self._body_bytes_max)
        query = PostQuery(self._rules, exchange.head.target, in_utf8(exchange.body))
        await _pause_after(exchange.body)
        try:
            request = await self._endpoint.decode(exchange)
            query.compare(request)
        finally:
            exchange.warning = query.warning
        return request


def _apply_idempotency_key(headers: Headers, request: Any) -> None:
    key = idempotency_key(headers)
    if request.request_id not in (None, key):
        raise FieldInvalid(field="request_id", reason="differs from the Idempotency-Key header")
    request.request_id = key


async def _pause_after(body: bytes) -> None:
    """Lets other requests run between two passes over a long body."""
    if len(body) > LONG_BYTES:
        await asyncio.sleep(0)


async def _long_response(reply: bytes, *, asks_gzip: bool) -> HttpResponse:
    if asks_gzip and (packed := await gzipped(reply)) is not None:
        return 200, [*headers_of(packed), *GZIPPED], packed
    if len(reply) > LONG_BYTES:
        await asyncio.sleep(0)  # other requests run first
    return 200, None, reply


def _make_conditional(headers: Headers, request: Any) -> None:
    if_version = condition_of(headers)
    if request.if_version not in (None, if_version):
        raise FieldInvalid(field="if_version", reason="differs from the If-Match or If-None-Match header")
    request.if_version = if_version
