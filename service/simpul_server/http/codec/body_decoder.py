"""Decodes the JSON body of a POST into the request struct of its operation."""

import asyncio
from contextlib import suppress
from functools import cached_property
from typing import Any

import msgspec

from simpul_server.api.operation import Operation, Variant
from simpul_server.error_registry import BodyNotJson, BodyTooLarge, FieldInvalid
from simpul_server.http.codec.body import (
    FIELD_ERRORS,
    GOT_A_FRACTION,
    UNREADABLE,
    decode,
    finder,
    in_utf8,
    pause_after,
    refusal_of,
)
from simpul_server.http.codec.compression import holds_payloads, refuse_encoded
from simpul_server.http.codec.field_hints import FieldHints
from simpul_server.http.codec.loose_bodies import LooseFields, decoders_of_whole_numbers
from simpul_server.http.codec.text_count import TextCount
from simpul_server.http.problem import Headers

_MAY_FIT_OTHER_FORM = (msgspec.ValidationError, RecursionError)
"""Errors of the decoder for a body that may fit the other form of an operation."""


class BodyDecoder:
    """The decoder of one operation. Its methods raise BodyNotJson, or an error that names the invalid field."""

    def __init__(self, declared: Operation, body_bytes_max: int) -> None:
        self._declared = declared
        self._body_bytes_max = body_bytes_max
        self._decoder = msgspec.json.Decoder(declared.request)
        self._variant = _OtherForm(declared.variant) if declared.variant else None
        self.checks = TypeChecks(declared)

    def decode(self, body: bytes) -> Any:
        """Decode the body as the operation's usual request, or else as its variant."""
        try:
            return self._decoder.decode(body)
        except UNREADABLE as error:
            if not (isinstance(error, _MAY_FIT_OTHER_FORM) and self._variant and self._variant.matches(body)):
                raise refusal_of(error, body, self._declared.payload_field) from None
        return decode(self._variant.decoder, body, "body")

    async def decode_leniently(self, headers: Headers, body: bytes) -> Any:
        """Decode a body that `decode` has refused, this time by the lenient rules of loose_bodies.py."""
        try:
            await pause_after(body)
            body = self.checks.loose.normalized(in_utf8(body))
            await pause_after(body)
            try:
                return self.decode(body)
            except FieldInvalid as error:
                if not str(error.fields["reason"]).endswith(GOT_A_FRACTION):
                    raise
            strict = self._variant.decoder if self._variant and self._variant.matches(body) else self._decoder
            for decoder in decoders_of_whole_numbers(strict):
                await pause_after(body)
                request = decode(decoder, body, self._declared.payload_field)
        except BodyNotJson:
            refuse_encoded(headers)
            raise
        except FIELD_ERRORS as error:
            raise self.checks.hints.explained(error) from None
        return request

    async def check_long_body(self, headers: Headers, body: bytes) -> bytes:
        """Refuse a body that is too large or has too many strings (see text_count.py). Returns the body in UTF-8."""
        if len(body) > self._body_bytes_max:
            raise BodyTooLarge(limit_bytes=self._body_bytes_max)
        try:
            body = self._counted(body)
        except BodyNotJson:
            refuse_encoded(headers)
            raise
        await asyncio.sleep(0)  # other requests run before the body is decoded
        return body

    def _counted(self, body: bytes) -> bytes:
        """Check the number of strings, and return the body in UTF-8. A body that parses as it is is not copied."""
        with suppress(*UNREADABLE):
            self.checks.texts.check(body)
            return body
        body = in_utf8(body)
        try:
            self.checks.texts.check(body)
        except UNREADABLE as error:
            raise refusal_of(error, body, self._declared.payload_field) from None
        return body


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
        self._declared = declared

    @cached_property
    def texts(self) -> TextCount:
        return TextCount(*self._declared.requests)

    @cached_property
    def loose(self) -> LooseFields:
        return LooseFields(self._declared)

    @cached_property
    def hints(self) -> FieldHints:
        return FieldHints(*self._declared.requests)

    @cached_property
    def has_payloads(self) -> bool:
        """Whether a response can contain payloads of clients. Only such responses are compressed."""
        return holds_payloads(self._declared.replies)
